package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;

/**
 * Thrown if several states of an archive could be the one that was asked for. The message
 * lists them, and says how to choose.
 */
public final class AmbiguousRestoreException extends IOException {

	private static final long serialVersionUID = 1L;

	AmbiguousRestoreException(String message) {
		super(message);
	}

}
