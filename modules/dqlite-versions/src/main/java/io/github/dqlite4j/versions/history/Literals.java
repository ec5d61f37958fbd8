package io.github.dqlite4j.versions.history;

import java.util.Collection;

import org.jspecify.annotations.Nullable;

/**
 * Converts values to SQL literals, for statements that contain rows of another database.
 *
 * @deprecated this is not API: use {@link io.github.dqlite4j.versions.Versions} or SQL
 */
@Deprecated
public final class Literals {

	private Literals() {
	}

	/**
	 * Return a value as a literal.
	 * @param value the value
	 * @return the literal
	 */
	public static String of(@Nullable Object value) {
		return io.github.dqlite4j.versions.internal.storage.Literals.of(value);
	}

	/**
	 * Return a text in lower case as the engine does it, which only converts ASCII
	 * letters.
	 * @param text the text
	 * @return the text in lower case
	 */
	public static String lowerCase(String text) {
		return io.github.dqlite4j.versions.internal.storage.Literals.lowerCase(text);
	}

	/**
	 * Return a query that returns rows.
	 * @param columns the names of the columns
	 * @param rows the values of each row
	 * @return the query
	 */
	public static String query(Collection<String> columns, Collection<? extends Collection<?>> rows) {
		return io.github.dqlite4j.versions.internal.storage.Literals.query(columns, rows);
	}

}
