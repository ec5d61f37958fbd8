package io.github.dqlite4j.node.failure;

import java.io.IOException;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a node could not be started. Nothing is left behind: no thread, socket or
 * lock, and no new file. The message consists of the {@linkplain #problem() problem} and
 * the {@linkplain #remedy() remedy}.
 */
public final class NodeStartException extends IOException {

	private static final long serialVersionUID = 1L;

	private final Reason reason;

	private final String problem;

	private final String remedy;

	/**
	 * Create the exception.
	 * @param reason the kind of failure
	 * @param problem what is wrong, in full sentences that include the value
	 * @param remedy what the user can do, in full sentences
	 * @param cause the cause, or {@code null} if a check failed
	 */
	public NodeStartException(Reason reason, String problem, String remedy, @Nullable Throwable cause) {
		super(problem + " " + remedy, cause);
		this.reason = Objects.requireNonNull(reason);
		this.problem = problem;
		this.remedy = remedy;
	}

	/**
	 * Create the exception for a failed check.
	 * @param reason the kind of failure
	 * @param problem what is wrong, in full sentences that include the value
	 * @param remedy what the user can do, in full sentences
	 */
	public NodeStartException(Reason reason, String problem, String remedy) {
		this(reason, problem, remedy, null);
	}

	/**
	 * Return the kind of failure.
	 * @return the kind
	 */
	public Reason reason() {
		return this.reason;
	}

	/**
	 * Return what is wrong.
	 * @return one or more sentences
	 */
	public String problem() {
		return this.problem;
	}

	/**
	 * Return what the user can do.
	 * @return one or more sentences
	 */
	public String remedy() {
		return this.remedy;
	}

	/**
	 * The kinds of failure.
	 */
	public enum Reason {

		/** The engine does not support this operating system. */
		UNSUPPORTED_PLATFORM,

		/** No engine was found that can be loaded. */
		ENGINE_NOT_AVAILABLE,

		/**
		 * The address is malformed, unknown, a wildcard, or not an address of this
		 * machine.
		 */
		ADDRESS_NOT_USABLE,

		/** Another socket is bound to the address. */
		ADDRESS_IN_USE,

		/** The data directory belongs to a node with another address. */
		ADDRESS_CHANGED,

		/** The data directory cannot be created or written. */
		DATA_DIRECTORY_NOT_WRITABLE,

		/** The data directory is in use by another node. */
		DATA_DIRECTORY_IN_USE,

		/**
		 * The data directory holds files that this library did not write or cannot read,
		 * or is on a file system that would lose the data.
		 */
		DATA_DIRECTORY_NOT_USABLE,

		/** The disk has too little space, or the reserve cannot be allocated. */
		DISK_FULL,

		/** The cluster could not be joined or founded in time. */
		JOIN_FAILED,

		/**
		 * The node was removed from its cluster, or has left it.
		 */
		NO_MEMBER,

		/**
		 * The certificate or another TLS setting of the node can't be used.
		 */
		TLS_NOT_USABLE,

		/** The node would listen beyond loopback without a secret or certificates. */
		NO_SECRET,

		/** The engine failed to start. */
		ENGINE_FAILED,

		/** A node that would found a cluster can't read its archive. */
		ARCHIVE_NOT_USABLE,

		/** A restore has failed, or the archive has data and no restore is configured. */
		NOT_RESTORED

	}

}
