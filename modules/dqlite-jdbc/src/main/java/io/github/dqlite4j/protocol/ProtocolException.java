package io.github.dqlite4j.protocol;

import java.io.IOException;

/**
 * Thrown when the other side sent an invalid message. The connection must not be used
 * again.
 */
public class ProtocolException extends IOException {

	private static final long serialVersionUID = 1L;

	/**
	 * Create the exception.
	 * @param message what is wrong with the message
	 */
	public ProtocolException(String message) {
		super(message);
	}

}
