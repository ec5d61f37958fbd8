package io.github.dqlite4j.spring.internal.pool.spare;

import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

import io.github.dqlite4j.client.internal.BlockedWriters;
import io.github.dqlite4j.spring.internal.pool.spare.SpareLoans.Loan;
import org.jspecify.annotations.Nullable;

/**
 * The borrowers that ask the application's pool for their first connection. While the
 * pool is full and writers are blocked, they are sent to the overflow of the spare pool,
 * also those that are already waiting.
 * <p>
 * Writers are blocked if one holder keeps the lock for long. It is not enough that they
 * wait for long: in a queue that moves, the pool is what keeps it short, and more writers
 * would only make each other time out.
 */
public final class PoolQueue implements AutoCloseable {

	/**
	 * The default busy timeout. A holder blocks the others if a pool full of such writers
	 * would need all of it: with ten connections, after half a second.
	 */
	private static final Duration ALL_TURNS = BlockedWriters.DEFAULT_TIMEOUT;

	/**
	 * For how long a report holds. The next one may be late.
	 */
	private static final long REPORT_NANOS = BlockedWriters.INTERVAL.multipliedBy(3).toNanos();

	private final Lock lock = new ReentrantLock();

	private final Set<Place> places = new LinkedHashSet<>();

	private final SpareLoans loans;

	private final int poolSize;

	private final IntSupplier active;

	private final Runnable stopListening;

	private volatile long blockedUntil = System.nanoTime();

	/**
	 * Create the queue of a pool.
	 * @param loans the loans of its spare pool
	 * @param poolSize its maximum size
	 * @param active tells how many of its connections are in use
	 */
	public PoolQueue(SpareLoans loans, int poolSize, IntSupplier active) {
		this.loans = loans;
		this.poolSize = poolSize;
		this.active = active;
		this.stopListening = BlockedWriters.listen(this::lockIsHeldFor);
	}

	/**
	 * Return whether one holder of a write lock keeps writers of this process waiting.
	 */
	public boolean writersAreBlocked() {
		return this.blockedUntil - System.nanoTime() > 0;
	}

	/**
	 * Add a borrower, which must {@link Place#leave() leave} again.
	 * @param wakeUp ends its wait for the pool without blocking, or tells that it can't
	 */
	public Place enter(Object borrower, BooleanSupplier wakeUp) {
		this.lock.lock();
		try {
			boolean diverted = writersAreBlocked() && lacksRoomFor(this.places.size() + 1);
			Place place = new Place(borrower, wakeUp, diverted ? this.loans.beginOverflow(borrower) : null);
			if (place.asksPool) {
				this.places.add(place);
			}
			return place;
		}
		finally {
			this.lock.unlock();
		}
	}

	private void lockIsHeldFor(Duration age) {
		if (age.multipliedBy(this.poolSize).compareTo(ALL_TURNS) < 0) {
			return;
		}
		this.blockedUntil = System.nanoTime() + REPORT_NANOS;
		this.lock.lock();
		try {
			if (lacksRoomFor(this.places.size())) {
				divertAll();
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * A pool that has lent nothing is starting, and its borrowers are left alone.
	 */
	private boolean lacksRoomFor(int borrowers) {
		int lent = this.active.getAsInt();
		return lent > 0 && borrowers > this.poolSize - lent;
	}

	private void divertAll() {
		for (Iterator<Place> waiting = this.places.iterator(); waiting.hasNext();) {
			Place place = waiting.next();
			Loan loan = this.loans.beginOverflow(place.borrower);
			if (loan == null) {
				return;
			}
			if (place.wakeUp.getAsBoolean()) {
				place.overflow = loan;
				waiting.remove();
			}
			else {
				loan.stopWaiting();
			}
		}
	}

	@Override
	public void close() {
		this.stopListening.run();
	}

	/**
	 * The place of a borrower in the queue.
	 */
	public final class Place {

		private final Object borrower;

		private final BooleanSupplier wakeUp;

		private final boolean asksPool;

		private @Nullable Loan overflow;

		private Place(Object borrower, BooleanSupplier wakeUp, @Nullable Loan overflow) {
			this.borrower = borrower;
			this.wakeUp = wakeUp;
			this.asksPool = overflow == null;
			this.overflow = overflow;
		}

		/**
		 * Return whether the borrower asks the pool first, and may be woken up there.
		 */
		public boolean asksPool() {
			return this.asksPool;
		}

		/**
		 * Leave the queue. The borrower is not woken up after that.
		 * @return the loan of the overflow, if it has been sent there
		 */
		public @Nullable Loan leave() {
			PoolQueue.this.lock.lock();
			try {
				PoolQueue.this.places.remove(this);
				return this.overflow;
			}
			finally {
				PoolQueue.this.lock.unlock();
			}
		}

	}

}
