package io.github.dqlite4j.client.net;

import java.io.IOException;

/**
 * Thrown when the connection was closed before the request was sent. The request was not
 * executed.
 */
public class UnsentException extends IOException {

	private static final long serialVersionUID = 1L;

	/**
	 * Create the exception.
	 * @param message the reason
	 */
	public UnsentException(String message) {
		super(message);
	}

	/**
	 * Return the exception for a statement that was not sent because an earlier request
	 * broke the connection.
	 * @param node the connected node
	 * @param cause the failure of the earlier request
	 */
	public static UnsentException behind(NodeAddress node, IOException cause) {
		if (cause instanceof UnsentException unsent) {
			return unsent;
		}
		UnsentException unsent = new UnsentException(
				"The connection to " + node + " broke before the statement was sent: " + cause.getMessage());
		unsent.initCause(cause);
		return unsent;
	}

}
