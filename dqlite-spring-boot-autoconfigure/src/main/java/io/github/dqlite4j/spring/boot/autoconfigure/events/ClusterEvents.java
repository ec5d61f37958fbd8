package io.github.dqlite4j.spring.boot.autoconfigure.events;

/**
 * Publishes events to the {@code @EventListener} methods of all running instances,
 * including this one.
 */
@FunctionalInterface
public interface ClusterEvents {

	/**
	 * Publish an event when the current JDBC or JPA transaction commits, or at once if
	 * there is none. This is a write, and fails like any other.
	 * @param event a {@link ClusterWide} record
	 * @throws IllegalArgumentException if its type is not declared, or its JSON is too
	 * large or can't be read back
	 */
	void publish(Object event);

}
