package io.github.dqlite4j.node.internal.directory;

import java.util.concurrent.ThreadLocalRandom;

/**
 * The identity of the node in a data directory.
 *
 * @param id the id, unsigned and not 0; never changes
 * @param address the {@code host:port} that is, or is about to be, written to the Raft
 * log
 * @param automatic whether this library chose the address, and can choose another one
 * @param state the state of the node's membership
 */
public record NodeIdentity(long id, String address, boolean automatic, State state) {

	/**
	 * The id of the node that founds a cluster. The engine only bootstraps a directory
	 * for this id.
	 */
	public static final long FOUNDER = 1;

	/**
	 * Upper limit for generated ids, so that programs that store numbers as doubles show
	 * them correctly.
	 */
	public static final long ID_LIMIT = 1L << 53;

	/**
	 * Return a random id for a node that joins a cluster.
	 */
	public static long newId() {
		return ThreadLocalRandom.current().nextLong(FOUNDER + 1, ID_LIMIT);
	}

	/**
	 * Return whether the address can change while the node is the only member.
	 * @return whether the address was chosen automatically, or a change was interrupted
	 */
	public boolean mayMove() {
		return this.automatic || this.state == State.MOVING;
	}

	public NodeIdentity in(State newState) {
		return new NodeIdentity(this.id, this.address, this.automatic, newState);
	}

	public String displayId() {
		return Long.toUnsignedString(this.id);
	}

	/**
	 * The state of the node's membership. Written before each step that a crash could
	 * interrupt.
	 */
	public enum State {

		/** The node has not yet been seen as a member of its cluster. */
		CREATED,

		/**
		 * The node is the only member of its cluster and changes to the address in this
		 * identity.
		 */
		MOVING,

		/** The node is a member of its cluster. */
		MEMBER,

		/** The node has permanently left its cluster. */
		LEFT

	}

}
