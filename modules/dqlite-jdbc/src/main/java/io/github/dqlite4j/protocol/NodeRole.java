package io.github.dqlite4j.protocol;

/**
 * The role of a node in its cluster.
 */
public enum NodeRole {

	/**
	 * Replicates all data and votes.
	 */
	VOTER,

	/**
	 * Replicates all data but does not vote.
	 */
	STANDBY,

	/**
	 * Has no data and does not vote.
	 */
	SPARE;

	private static final NodeRole[] BY_CODE = values();

	/**
	 * Return the code of this role in the protocol.
	 * @return 0, 1 or 2
	 */
	public int code() {
		return ordinal();
	}

	/**
	 * Return the role with a code.
	 * @param code the number
	 * @return the role
	 * @throws ProtocolException if the code is unknown
	 */
	static NodeRole ofCode(long code) throws ProtocolException {
		if (code < 0 || code >= BY_CODE.length) {
			throw new ProtocolException("a node has the unknown role " + code);
		}
		return BY_CODE[(int) code];
	}

}
