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

	/** Transfers leadership several times in a row. */
	TRANSFER("transfers"),

	/** Transfers leadership during a slow query. */
	SLOW_QUERY("transfers during a slow query"),

	/** Kills an application that writes while it reads a large result. */
	KILLED_READER("killed application"),

	/** Drops all data between some nodes, and sometimes to clients. */
	PARTITION("partition"),

	/** Fills the disk of a node for a while. */
	DISK_FULL("disk full"),

	/** Removes a node and adds an empty one in its place. */
	MEMBERSHIP("membership change");

	private final String title;

	FaultKind(String title) {
		this.title = title;
	}

	@Override
	public String toString() {
		return this.title;
	}

}
