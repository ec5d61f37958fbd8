package io.github.dqlite4j.node.internal.raft;

import java.io.IOException;

/**
 * Thrown when a file does not have the expected format.
 */
public final class FormatException extends IOException {

	private static final long serialVersionUID = 1L;

	/**
	 * Create an exception that says what is wrong.
	 */
	public FormatException(String message) {
		super(message);
	}

}
