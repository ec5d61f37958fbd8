package io.github.dqlite4j.chaos.cluster;

/**
 * Which nodes have the setting {@code shared-commit}.
 */
public enum SharedCommit {

	/** All nodes, as by default. */
	ON(""),

	/** Every second node, so that it comes and goes with the leader. */
	MIXED(" (shared-commit mixed)"),

	/** No node. */
	OFF(" (shared-commit off)");

	private static final int PERIOD = 9;

	private final String remark;

	SharedCommit(String remark) {
		this.remark = remark;
	}

	/**
	 * Return the setting for a round. Two of nine rounds differ from the default, so that
	 * this meets all topologies and sizes in turn.
	 * @param round the number of the round, from 0
	 */
	public static SharedCommit ofRound(int round) {
		return switch (round % PERIOD) {
			case PERIOD / 2 -> MIXED;
			case PERIOD - 1 -> OFF;
			default -> ON;
		};
	}

	boolean isOff(int member) {
		return this == OFF || (this == MIXED && member % 2 == 1);
	}

	/**
	 * Return what to append to the name of a round.
	 */
	public String remark() {
		return this.remark;
	}

}
