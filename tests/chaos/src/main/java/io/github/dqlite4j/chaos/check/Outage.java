package io.github.dqlite4j.chaos.check;

/**
 * What has really failed during a fault. A busy machine adds elections of its own.
 *
 * @param elections by how much the term of Raft has risen
 * @param brokenConnections whether connections of clients were broken, each once
 */
public record Outage(long elections, boolean brokenConnections) {

	/**
	 * Return whether no operation can have met two failures.
	 */
	public boolean isSingle() {
		return this.elections + (this.brokenConnections ? 1 : 0) <= 1;
	}

	@Override
	public String toString() {
		if (!isSingle()) {
			return "several failures";
		}
		if (this.brokenConnections) {
			return "a broken connection";
		}
		return (this.elections == 1) ? "one lost leader" : "no failure";
	}

}
