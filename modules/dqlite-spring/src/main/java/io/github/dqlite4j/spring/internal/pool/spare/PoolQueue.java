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
import io.github.dqlite4j.client.internal.BlockedWriters.Report;
import io.github.dqlite4j.spring.internal.pool.spare.SpareLoans.Loan;
import org.jspecify.annotations.Nullable;

/**
 * The borrowers that ask the application's pool for their first connection. While the
 * pool is full and writers wait for a holder, they are sent to the overflow of the spare
 * pool, also those that are already waiting.
 * <p>
 * Nobody knows which borrowers will only read. So the overflow lets in as many as could
 * all be writers, which is this process's share of what the leader can keep waiting:
 * <ul>
 * <li>At first, the holder may be one of a queue that moves, where further writers could
 * make each other time out. But the first 32 don't, and a pool full of others moves up
 * among those in time.
 * <li>Once a holder is too slow for that, a short queue helps nobody. Then the bound is
 * the leader's connections.
 * </ul>
 */
public final class PoolQueue implements BlockedWriters.Listener, AutoCloseable {

	/**
	 * The default busy timeout. A holder blocks the others if a pool full of such writers
	 * would need all of it: with ten connections, after half a second.
	 */
	private static final Duration ALL_TURNS = BlockedWriters.DEFAULT_TIMEOUT;

	/**
	 * How many writers of all processes may wait for one holder. A node does not tell its
	 * limit, whose default is at least 185. The rest is for spare pools and events.
	 */
	private static final int MOST_BLOCKED = 128;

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

	private volatile Room room = new Room(0, System.nanoTime());

	private volatile boolean hasPlaces;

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
		this.stopListening = BlockedWriters.listen(this);
	}

	/**
	 * Return how many borrowers may use the overflow now.
	 * @param holdsWriteLock whether the users of other parts may be waiting for the
	 * borrower that asks
	 */
	public int room(boolean holdsWriteLock) {
		return Math.max(this.room.now(), holdsWriteLock ? roomBehindOneHolder(this.poolSize, 0) : 0);
	}

	/**
	 * A leader of many instances, or of large pools, has more connections than we can
	 * know. So the room never falls below a number that follows the pool's size.
	 */
	static int roomBehindOneHolder(int poolSize, double share) {
		long least = 3L * poolSize + BlockedWriters.MOST_PATIENT;
		return Math.clamp(Math.max(least, Math.round(share * MOST_BLOCKED) - poolSize), 0, Integer.MAX_VALUE);
	}

	private int roomFor(Report report) {
		if (report.lockAge().multipliedBy(this.poolSize).compareTo(ALL_TURNS) >= 0) {
			return roomBehindOneHolder(this.poolSize, report.share());
		}
		if (!report.arePatient() || report.lockAge().compareTo(BlockedWriters.MOMENT) < 0) {
			return 0;
		}
		long writers = Math.round(report.share() * (BlockedWriters.MOST_PATIENT + (long) this.poolSize));
		return (int) Math.max(writers - this.poolSize, 0);
	}

	@Override
	public boolean hasBorrowersWaiting() {
		return this.hasPlaces;
	}

	/**
	 * Add a borrower, which must {@link Place#leave() leave} again.
	 * @param wakeUp ends its wait for the pool without blocking, or tells that it can't
	 */
	public Place enter(Object borrower, BooleanSupplier wakeUp) {
		this.lock.lock();
		try {
			int size = this.room.now();
			boolean diverted = size > 0 && lacksRoomFor(this.places.size() + 1);
			Place place = new Place(borrower, wakeUp, diverted ? this.loans.beginOverflow(borrower, size) : null);
			if (place.asksPool) {
				this.places.add(place);
				this.hasPlaces = true;
			}
			return place;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Another database may have reported more room, which holds until it expires.
	 */
	@Override
	public void writersWait(Report report) {
		int size = roomFor(report);
		if (size == 0) {
			return;
		}
		this.lock.lock();
		try {
			if (size >= this.room.now()) {
				this.room = new Room(size, System.nanoTime() + REPORT_NANOS);
			}
			if (lacksRoomFor(this.places.size())) {
				divertAll(size);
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

	private void divertAll(int size) {
		for (Iterator<Place> waiting = this.places.iterator(); waiting.hasNext();) {
			Place place = waiting.next();
			Loan loan = this.loans.beginOverflow(place.borrower, size);
			if (loan == null) {
				return;
			}
			if (place.wakeUp.getAsBoolean()) {
				place.overflow = loan;
				waiting.remove();
				this.hasPlaces = !this.places.isEmpty();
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
	 * The size of the overflow until a time of {@link System#nanoTime()}.
	 */
	private record Room(int size, long until) {

		int now() {
			return (this.until - System.nanoTime() > 0) ? this.size : 0;
		}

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
				PoolQueue.this.hasPlaces = !PoolQueue.this.places.isEmpty();
				return this.overflow;
			}
			finally {
				PoolQueue.this.lock.unlock();
			}
		}

	}

}
