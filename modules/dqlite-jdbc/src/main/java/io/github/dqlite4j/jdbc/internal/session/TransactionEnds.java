package io.github.dqlite4j.jdbc.internal.session;

import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

/**
 * Tells listeners how the transactions of one connection have ended. Each hears of an end
 * once.
 */
public final class TransactionEnds {

	private Consumer<Outcome> atEach = (outcome) -> {
	};

	private @Nullable Consumer<Outcome> atNext;

	private Outcome outcome = Outcome.ROLLED_BACK;

	private long commits;

	/**
	 * Set the listener for all transactions.
	 */
	public void atEach(Consumer<Outcome> listener) {
		this.atEach = listener;
	}

	/**
	 * Set the listener for the open transaction.
	 */
	public void atNext(Consumer<Outcome> listener) {
		this.atNext = listener;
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
		Consumer<Outcome> next = this.atNext;
		this.outcome = Outcome.ROLLED_BACK;
		this.atNext = null;
		this.atEach.accept(told);
		if (next != null) {
			next.accept(told);
		}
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
