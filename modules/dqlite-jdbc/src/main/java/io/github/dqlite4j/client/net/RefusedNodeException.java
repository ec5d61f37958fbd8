package io.github.dqlite4j.client.net;

import java.io.IOException;

import io.github.dqlite4j.client.ConnectionOptions;

/**
 * Thrown when a node is not in {@link ConnectionOptions#allowList()}. A retry does not
 * help.
 */
public final class RefusedNodeException extends IOException {

	private static final long serialVersionUID = 1L;

	/**
	 * Create the exception.
	 * @param message the refused node and the remedy
	 */
	public RefusedNodeException(String message) {
		super(message);
	}

}
