package io.github.dqlite4j.chaos.workload;

import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

import io.github.dqlite4j.chaos.check.Access;
import io.github.dqlite4j.chaos.check.Access.Append;
import io.github.dqlite4j.chaos.check.Transaction;
import io.github.dqlite4j.chaos.history.History;
import io.github.dqlite4j.chaos.history.Operation;
import io.github.dqlite4j.chaos.history.Outcome;

/**
 * What the clients of the lists share: which lists are in use, and the history. Long
 * lists are replaced by new ones. Thread-safe.
 */
final class Lists {

	private static final int IN_USE = 4;

	private static final int LENGTH = 20;

	private final AtomicLong next = new AtomicLong();

	private final History<Transaction> history = new History<>();

	private volatile Acknowledged acknowledged = new Acknowledged(0, System.nanoTime());

	/**
	 * Return a new element for a list in use.
	 */
	Append nextAppend(Random random) {
		return new Append(inUse(random), this.next.incrementAndGet());
	}

	/**
	 * Return a list that may be about to change, or one that has just changed.
	 */
	int toRead(Random random) {
		return (random.nextInt(4) == 0) ? this.acknowledged.list() : inUse(random);
	}

	private int inUse(Random random) {
		return (int) (this.next.get() / (IN_USE * LENGTH)) * IN_USE + random.nextInt(IN_USE);
	}

	/**
	 * Return one of the last acknowledged appends.
	 */
	Acknowledged acknowledged() {
		return this.acknowledged;
	}

	void record(String client, long start, long end, Outcome outcome, List<? extends Access> accesses) {
		record(client, start, end, outcome, new Transaction(List.copyOf(accesses)));
	}

	void record(String client, long start, long end, Outcome outcome, Transaction transaction) {
		if (transaction.accesses().isEmpty() && transaction.glances().isEmpty()) {
			return;
		}
		this.history.add(new Operation<>(client, start, end, outcome, transaction));
		for (Access access : transaction.accesses()) {
			if (outcome == Outcome.OK && access instanceof Append) {
				this.acknowledged = new Acknowledged(access.list(), start);
			}
		}
	}

	List<Operation<Transaction>> history() {
		return this.history.operations();
	}

	/**
	 * An acknowledged append.
	 *
	 * @param list its list
	 * @param start the start of its transaction, as {@link System#nanoTime()}
	 */
	record Acknowledged(int list, long start) {

	}

}
