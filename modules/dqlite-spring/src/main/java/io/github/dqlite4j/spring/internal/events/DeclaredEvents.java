package io.github.dqlite4j.spring.internal.events;

import org.jspecify.annotations.Nullable;

/**
 * The records that an application has declared as events, with their names in the log.
 */
public interface DeclaredEvents {

	/**
	 * Return whether the application has declared none.
	 */
	boolean isEmpty();

	/**
	 * Return the record with a name, or {@code null} if there is none.
	 */
	@Nullable Class<?> find(String name);

	/**
	 * Return the name of a record.
	 * @throws IllegalArgumentException if it is not declared
	 */
	String nameOf(Class<?> type);

}
