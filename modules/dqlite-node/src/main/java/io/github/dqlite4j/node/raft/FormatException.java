package io.github.dqlite4j.node.raft;

import java.io.IOException;

/**
 * Thrown when a file does not have the expected format.
 */
final class FormatException extends IOException {

	private static final long serialVersionUID = 1L;

	FormatException(String message) {
		super(message);
	}

}
