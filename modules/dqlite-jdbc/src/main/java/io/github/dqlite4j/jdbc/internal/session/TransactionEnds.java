package io.github.dqlite4j.jdbc.internal.session;

import java.util.function.Consumer;

/**
 * Tells listeners how the transactions of one connection have ended. Each hears of an end
 * once.
 */
public final class TransactionEnds {

	private Consumer<Outcome> atEach = (outcome) -> {
	};

	private Outcome outcome = Outcome.ROLLED_BACK;

	private long commits;

	/**
	 * Add a listener for all transactions.
	 */
	public void atEach(Consumer<Outcome> listener) {
		this.atEach = this.atEach.andThen(listener);
	}

	/**
	 * Return how many transactions the connection has committed.
	 */
	public long commits() {
		return this.commits;
	}

	/**
	 * Note that the open transaction is committed. Its end follows.
	 */
	public void committed() {
		this.outcome = Outcome.COMMITTED;
		this.commits++;
	}

	/**
	 * Tell the listeners that the open transaction has ended.
	 * @return how
	 */
	public Outcome ended() {
		Outcome told = this.outcome;
		this.outcome = Outcome.ROLLED_BACK;
		this.atEach.accept(told);
		return told;
	}

	/**
	 * How a transaction has ended.
	 */
	public enum Outcome {

		/** It was committed. */
		COMMITTED,

		/** It was rolled back, or the application was told that its commit has failed. */
		ROLLED_BACK

	}

}
