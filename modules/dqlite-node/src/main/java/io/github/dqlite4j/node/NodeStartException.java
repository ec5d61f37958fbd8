package io.github.dqlite4j.node;

import java.io.IOException;

import org.jspecify.annotations.Nullable;

/**
 * The former name of the exception for a node that could not be started. It is the
 * superclass of the present one, so that either can be caught. Only the present one has
 * {@code reason()}, because a method can't return the enums of both.
 *
 * @deprecated use {@link io.github.dqlite4j.node.failure.NodeStartException}
 */
@Deprecated
public abstract class NodeStartException extends IOException {

	private static final long serialVersionUID = 1L;

	/**
	 * Create the exception.
	 * @param message the problem and the remedy
	 * @param cause the cause, or {@code null}
	 */
	protected NodeStartException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

	/**
	 * Return what is wrong.
	 * @return one or more sentences
	 */
	public abstract String problem();

	/**
	 * Return what the user can do.
	 * @return one or more sentences
	 */
	public abstract String remedy();

}
