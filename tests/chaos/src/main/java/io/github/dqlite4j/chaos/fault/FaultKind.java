package io.github.dqlite4j.chaos.fault;

/**
 * The kinds of faults.
 */
public enum FaultKind {

	/** Kills a node with SIGKILL and restarts it. */
	KILL("kill"),

	/** Kills all nodes with SIGKILL at the same time and restarts them. */
	KILL_ALL("kill all"),

	/** Stops a node with SIGTERM and restarts it. */
	STOP("stop"),

	/** Pauses a node with SIGSTOP and resumes it. */
	PAUSE("pause"),

	/**
	 * Leaves all nodes little CPU time while the clients are busy, and may kill the
	 * leader.
	 */
	LITTLE_CPU("little CPU time"),

	/** Transfers leadership several times in a row. */
	TRANSFER("transfers"),

	/** Transfers leadership during a slow query. */
	SLOW_QUERY("transfers during a slow query"),

	/** Kills an application that writes while it reads a large result. */
	KILLED_READER("killed application"),

	/** Drops all data between some nodes, and sometimes to clients. */
	PARTITION("partition"),

	/** Lets only clients reach the leader. */
	ISOLATED_LEADER("isolated leader"),

	/** Pauses the leader, and lets it go on where only clients reach it. */
	SLEEPING_LEADER("paused and isolated leader"),

	/** Kills the leader while all clients are busy. */
	KILLED_LEADER("killed leader"),

	/** Pauses the leader while all clients are busy, until it has a successor. */
	FROZEN_LEADER("frozen leader"),

	/** Cuts the leader off while all clients are busy, until it has a successor. */
	CUT_OFF_LEADER("cut-off leader"),

	/** Kills, pauses or cuts off the leader, and then its successor. */
	TWO_LEADERS("two leaders in a row"),

	/** Breaks the connections of clients between a request and its response. */
	CUT_CLIENTS("cut connections"),

	/** Breaks the connections of clients, and delivers their last requests later. */
	LATE_REQUESTS("late requests"),

	/** Fills the disk of a node for a while. */
	DISK_FULL("disk full"),

	/** Lets calls to the disks of nodes fail for a while. */
	DISK_ERRORS("disk errors"),

	/** Lets reads fail or give wrong bytes for a while, on one node or all. */
	READ_ERRORS("errors of reads"),

	/** Loses writes of pages or of temporary files on one node, without an error. */
	LOST_WRITES("lost writes"),

	/** Damages different pages on two nodes or all. */
	BAD_PAGES("different bad pages"),

	/** Delays syncs and synchronous writes, alone and during half of the other faults. */
	SLOW_DISK("slow disks"),

	/** Removes a node and adds an empty one in its place. */
	MEMBERSHIP("membership change"),

	/** Flips a bit of a file, cuts it or deletes it, on a minority. */
	DAMAGE("damaged files"),

	/** Damages one of the nodes that have the last commits, and starts it first. */
	DAMAGED_QUORUM("damage to the last commits"),

	/** Kills all nodes, and loses what they had not synced. */
	POWER("power failure"),

	/** Silences a node and an application that writes, and loses what was not synced. */
	LOST_MACHINE("power failure of one machine"),

	/** Runs statements that never end or need too much memory. */
	RUNAWAY("runaway statements"),

	/** Pauses an application that has the write lock or a snapshot. */
	PAUSED_CLIENT("paused application"),

	/** Kills applications at random points of all kinds of statements. */
	KILLED_CLIENT("applications killed anywhere"),

	/** Changes many megabytes in each of several transactions. */
	LARGE_TRANSACTION("large transactions");

	private final String title;

	FaultKind(String title) {
		this.title = title;
	}

	/**
	 * Return whether the fault can't do without ending the process of a node.
	 */
	boolean endsNodes() {
		return switch (this) {
			case KILL, KILL_ALL, KILLED_LEADER, TWO_LEADERS, STOP, KILLED_READER, DISK_FULL, MEMBERSHIP, DAMAGE,
					DAMAGED_QUORUM, LOST_WRITES, BAD_PAGES, POWER, LOST_MACHINE ->
				true;
			default -> false;
		};
	}

	@Override
	public String toString() {
		return this.title;
	}

}
