package io.github.dqlite4j.spring.internal.node;

import org.jspecify.annotations.Nullable;

/**
 * Status of the embedded node.
 */
@FunctionalInterface
public interface NodeStatus {

	/**
	 * Describe where the node runs and whether it is running.
	 * @return the description
	 */
	String describe();

	/**
	 * Return whether the node has a secret, but also admits those who have none.
	 * @return whether the change to a secret is unfinished
	 */
	default boolean stillAcceptsPlainText() {
		return false;
	}

	/**
	 * Return what the node can't write to its disk while it runs, or a risk in how its
	 * data is kept.
	 * @return a description of the failure or risk, or {@code null} if there is none
	 */
	default @Nullable String diskWarning() {
		return null;
	}

}
