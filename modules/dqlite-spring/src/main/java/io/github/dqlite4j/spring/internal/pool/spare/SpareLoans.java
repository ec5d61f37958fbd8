package io.github.dqlite4j.spring.internal.pool.spare;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/**
 * Chooses the part of a spare pool that serves a borrower, so that borrowers never wait
 * for each other in a circle. Each part is a copy of the application's pool, which does
 * the waiting. A borrower is a thread, or the transaction context of a subscriber.
 * <p>
 * Take a pool of ten, whose threads each nest four transactions. The shared part has room
 * for their second and third connections. Then it is full, and if all waited for it, none
 * would return one. So the first to find it full goes on in the reserve, where it is
 * alone. When it ends, it frees two shared connections and the reserve for the next.
 * <p>
 * All of them may be waiting for the write lock, so its holder has a part of its own.
 * Holders of row locks are many, and could fill that part. They use the others, and the
 * overflow if the shared part is full.
 * <p>
 * While one holder keeps the writers waiting, the overflow makes up for the connections
 * that they occupy, in the pool or in the shared part. It is only chosen if it has room,
 * so nobody waits for its users. {@link PoolQueue} says how much room that is.
 */
public final class SpareLoans {

	/**
	 * How long a borrower waits for a part if the application's pool has no limit.
	 */
	public static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

	/**
	 * A small pool does not mean that its borrowers nest less.
	 */
	private static final int LEAST_DEPTH = 10;

	private final Lock lock = new ReentrantLock();

	private final List<Loan> loans = new ArrayList<>();

	private final String name;

	private final int poolSize;

	private final int overflowCopies;

	/**
	 * Create the loans of a spare pool.
	 * @param name the bean name of the application's pool
	 * @param poolSize its maximum size
	 * @param overflowCopies among how many copies the overflow is divided
	 */
	public SpareLoans(String name, int poolSize, int overflowCopies) {
		this.name = name;
		this.poolSize = poolSize;
		this.overflowCopies = overflowCopies;
	}

	/**
	 * Return the maximum size of each copy of a part.
	 */
	public int size(Part part) {
		return switch (part) {
			case SHARED -> (int) Math.min(2L * this.poolSize, Integer.MAX_VALUE);
			case OVERFLOW -> Math.ceilDiv(PoolQueue.roomBehindOneHolder(this.poolSize, 1), this.overflowCopies);
			case RESERVE, WRITER -> Math.max(this.poolSize, LEAST_DEPTH);
		};
	}

	/**
	 * Choose a part for a borrower that holds a connection or the write lock, and count
	 * it as its user from now on.
	 * @param holdsWholeLock whether it keeps all other writers out
	 * @param room how many may use the overflow now
	 */
	public Loan begin(Object borrower, boolean holdsWholeLock, int room) {
		this.lock.lock();
		try {
			this.loans.removeIf(Loan::isOver);
			return add(borrower, choose(borrower, holdsWholeLock, room));
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Count a borrower as a user of the overflow.
	 * @param room how many may use it now
	 * @return the loan, or {@code null} if the overflow is full
	 */
	@Nullable Loan beginOverflow(Object borrower, int room) {
		this.lock.lock();
		try {
			this.loans.removeIf(Loan::isOver);
			return (count(Part.OVERFLOW) < room) ? add(borrower, Part.OVERFLOW) : null;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * The copy with the fewest users has room if the part has.
	 */
	private Loan add(Object borrower, Part part) {
		int copy = IntStream.range(0, (part == Part.OVERFLOW) ? this.overflowCopies : 1)
			.boxed()
			.min(Comparator.comparingLong((index) -> count(new Copy(part, index))))
			.orElseThrow();
		Loan loan = new Loan(borrower, new Copy(part, copy));
		this.loans.add(loan);
		return loan;
	}

	/**
	 * A borrower never goes back to an earlier part, whose users may be waiting for it.
	 * And it enters the reserve only with a shared connection, because its return is what
	 * wakes those that wait.
	 */
	private Part choose(Object borrower, boolean holdsWholeLock, int room) {
		if (holdsWholeLock || uses(borrower, Part.WRITER)) {
			return Part.WRITER;
		}
		if (isFull(Part.SHARED) && count(Part.OVERFLOW) < room) {
			return Part.OVERFLOW;
		}
		boolean entersReserve = isFull(Part.SHARED) && count(Part.RESERVE) == 0 && uses(borrower, Part.SHARED);
		return (entersReserve || uses(borrower, Part.RESERVE)) ? Part.RESERVE : Part.SHARED;
	}

	private boolean uses(Object borrower, Part part) {
		return this.loans.stream().anyMatch((loan) -> loan.part() == part && loan.borrower == borrower);
	}

	private boolean isFull(Part part) {
		return count(part) >= size(part);
	}

	private long count(Part part) {
		return this.loans.stream().filter((loan) -> loan.part() == part).count();
	}

	private long count(Copy copy) {
		return this.loans.stream().filter((loan) -> loan.copy.equals(copy)).count();
	}

	/**
	 * Explain why a loan got no connection.
	 * @return the message, or {@code null} if its part has room
	 */
	public @Nullable String describeExhaustion(Loan failed) {
		this.lock.lock();
		try {
			List<Loan> lent = this.loans.stream().filter((loan) -> loan.returned != null && !loan.isOver()).toList();
			if (lent.stream().filter((loan) -> loan.copy.equals(failed.copy)).count() < size(failed.part())) {
				return null;
			}
			return "The spare pool of " + this.name + " is exhausted: the caller already holds "
					+ lent.stream().filter((loan) -> loan.borrower == failed.borrower).count()
					+ " of its connections, and all " + size(failed.part()) + " " + failed.part().purpose
					+ " stayed in use. Nothing was executed. Close connections that are no longer needed, "
					+ "nest fewer transactions, or raise the pool's maximum size of " + this.poolSize;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * A part of a spare pool.
	 */
	public enum Part {

		/** For all that hold a connection. */
		SHARED("-spare", "for inner transactions"),

		/** For one borrower at a time, while the shared part is full. */
		RESERVE("-spare-reserve", "for deeper transactions"),

		/** For the holder of the write lock. */
		WRITER("-spare-writer", "for the holder of the write lock"),

		/** For all, in place of the connections whose writers are blocked. */
		OVERFLOW("-spare-overflow", "for the time when writers are blocked");

		private final String suffix;

		private final String purpose;

		Part(String suffix, String purpose) {
			this.suffix = suffix;
			this.purpose = purpose;
		}

		/**
		 * Return when an unused connection is closed, or {@code null} to do as the pool
		 * does. The overflow takes connections that another instance may need next.
		 */
		public @Nullable Duration longestIdle() {
			return (this == OVERFLOW) ? Duration.ofSeconds(20) : null;
		}

	}

	/**
	 * One of the pools of which a part consists.
	 */
	record Copy(Part part, int index) {

		String suffix() {
			return this.part.suffix + ((this.index > 0) ? "-" + (this.index + 1) : "");
		}

	}

	/**
	 * A connection that a borrower waits for or has.
	 */
	public static final class Loan {

		private final Object borrower;

		private final Copy copy;

		private volatile @Nullable BooleanSupplier returned;

		private volatile boolean waiting = true;

		private Loan(Object borrower, Copy copy) {
			this.borrower = borrower;
			this.copy = copy;
		}

		/**
		 * Return the part to borrow from.
		 */
		public Part part() {
			return this.copy.part();
		}

		Copy copy() {
			return this.copy;
		}

		/**
		 * Note that the borrower has got its connection.
		 * @param returned tells whether it has been closed, by any thread
		 */
		public void lent(BooleanSupplier returned) {
			this.returned = returned;
		}

		/**
		 * Note that the borrower no longer waits, with or without a connection.
		 */
		public void stopWaiting() {
			this.waiting = false;
		}

		private boolean isOver() {
			boolean stillWaiting = this.waiting;
			BooleanSupplier closed = this.returned;
			return (closed != null) ? closed.getAsBoolean() : !stillWaiting;
		}

	}

}
