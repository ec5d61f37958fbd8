package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if a store works, but lacks what a moment needs.
 */
public final class UnreachableMomentException extends IOException {

	private static final long serialVersionUID = 1L;

	private final @Nullable Instant lastReachable;

	UnreachableMomentException(String message, @Nullable Instant lastReachable) {
		super(message);
		this.lastReachable = lastReachable;
	}

	/**
	 * Return the last earlier moment that can be restored, or {@code null} if there is
	 * none.
	 */
	public @Nullable Instant lastReachable() {
		return this.lastReachable;
	}

}
