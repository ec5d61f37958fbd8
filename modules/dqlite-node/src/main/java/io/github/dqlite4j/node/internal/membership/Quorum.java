package io.github.dqlite4j.node.internal.membership;

/**
 * The number of voters, and how many of them are online.
 *
 * @param voters the number of voters
 * @param online how many of them answer
 */
record Quorum(int voters, int online) {

	/**
	 * Return whether the cluster can elect a leader and write.
	 * @return whether more than half of the voters answer
	 */
	boolean isReached() {
		return this.online > this.voters / 2;
	}

	/**
	 * Return the quorum after an online voter has stopped without giving up its vote.
	 */
	Quorum withoutAnswer() {
		return new Quorum(this.voters, this.online - 1);
	}

	/**
	 * Return the quorum after an online voter has given up its vote.
	 */
	Quorum withoutVote() {
		return new Quorum(this.voters - 1, this.online - 1);
	}

}
