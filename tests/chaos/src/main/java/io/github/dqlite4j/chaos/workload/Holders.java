package io.github.dqlite4j.chaos.workload;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import io.github.dqlite4j.chaos.check.Hold;
import io.github.dqlite4j.chaos.check.Hold.Use;
import io.github.dqlite4j.chaos.check.SetChecker;
import io.github.dqlite4j.chaos.check.SetInsert;
import io.github.dqlite4j.chaos.check.Violation;
import io.github.dqlite4j.chaos.history.History;
import io.github.dqlite4j.chaos.history.Operation;
import io.github.dqlite4j.chaos.history.Outcome;

/**
 * The history of transactions that take explicit locks. One that writes leaves a unique
 * receipt, which tells whether it was applied. One that only locks has committed if its
 * client was told so. Thread-safe.
 */
final class Holders {

	private final AtomicLong lastReceipt = new AtomicLong();

	private final History<Holder> history = new History<>();

	private final OpenWriters open = new OpenWriters();

	Holder next() {
		return new Holder(this.lastReceipt.incrementAndGet());
	}

	/**
	 * Compare the stored receipts with what the clients were told.
	 */
	List<Violation> checkReceipts(List<Long> stored) {
		return SetChecker.check(this.history.operations()
			.stream()
			.filter((operation) -> operation.value().writes)
			.map((operation) -> new Operation<>(operation.client(), operation.start(), operation.end(),
					operation.outcome(), new SetInsert(List.of(operation.value().receipt))))
			.toList(), stored);
	}

	/**
	 * Return the holds of the transactions that have committed.
	 * @param stored the stored receipts
	 */
	List<Hold> committed(Collection<Long> stored) {
		Set<Long> applied = Set.copyOf(stored);
		return this.history.operations()
			.stream()
			.filter((operation) -> operation.outcome() == Outcome.OK || applied.contains(operation.value().receipt))
			.flatMap((operation) -> operation.value().holds.stream())
			.toList();
	}

	/**
	 * Return the holds of all transactions, however they have ended.
	 */
	List<Hold> all() {
		return this.history.operations().stream().flatMap((operation) -> operation.value().holds.stream()).toList();
	}

	Stream<Outcome> outcomes() {
		return this.history.operations().stream().map(Operation::outcome);
	}

	/**
	 * Return the number of commits by the number of other holders that stayed open.
	 */
	Map<Integer, Long> overlaps() {
		return this.open.overlaps();
	}

	/**
	 * One transaction, which is tried once. Used by one thread.
	 */
	final class Holder {

		private final long receipt;

		private final List<Hold> holds = new ArrayList<>();

		private Set<Long> others = Set.of();

		private boolean writes;

		private Holder(long receipt) {
			this.receipt = receipt;
		}

		long receipt() {
			return this.receipt;
		}

		/**
		 * Note whether its commit leaves its receipt.
		 */
		void writes(boolean leavesReceipt) {
			this.writes = leavesReceipt;
		}

		/**
		 * Note that it is inside a lock from now on.
		 */
		void enters(String lock, Use use, long seen) {
			long now = System.nanoTime();
			this.holds.add(new Hold(this.receipt, lock, use, seen, now, now));
			Holders.this.open.hasWritten(this.receipt);
		}

		/**
		 * Run the transaction, and roll back one of ten.
		 * @param work returns false if it has rolled back itself
		 */
		void transact(Client client, Random random, Work<Boolean> work) {
			Work<Boolean> timed = (connection) -> {
				try {
					return work.run(connection);
				}
				finally {
					long now = System.nanoTime();
					this.holds.replaceAll((hold) -> hold.until(now));
					this.others = Holders.this.open.ends(this.receipt);
				}
			};
			record(client, (random.nextInt(10) == 0) ? client.attemptAndRollBack(Mode.READ_COMMITTED, timed)
					: client.attempt(Mode.READ_COMMITTED, timed));
		}

		/**
		 * Run a statement in auto-commit mode. Its client is never inside a lock.
		 */
		void autoCommit(Client client, Work<Boolean> work) {
			Attempt<Boolean> attempt = client.attempt(Mode.AUTOCOMMIT, work);
			Holders.this.open.ends(this.receipt);
			record(client, attempt);
		}

		private void record(Client client, Attempt<Boolean> attempt) {
			Outcome outcome = Boolean.FALSE.equals(attempt.value()) ? Outcome.ROLLED_BACK : attempt.outcome();
			if (outcome == Outcome.OK && !this.holds.isEmpty()) {
				Holders.this.open.committed(this.others);
			}
			Holders.this.history.add(new Operation<>(client.toString(), attempt.start(), attempt.end(), outcome, this));
		}

	}

}
