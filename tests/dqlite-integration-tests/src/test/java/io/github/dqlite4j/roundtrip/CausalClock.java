package io.github.dqlite4j.roundtrip;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.testing.Awaiting;

/**
 * Counts sequential round trips. The clock advances when a response arrives, so requests
 * that are sent before it count as one. The result doesn't depend on the speed of the
 * machine, so the clock leaves out the two requests that the driver adds when time has
 * passed: for the leader, and for what is left of the wait for the write lock.
 */
final class CausalClock {

	private static final long NOT_COUNTED = -1;

	private final ReentrantLock lock = new ReentrantLock();

	private final Condition changed = this.lock.newCondition();

	private final List<Integer> requestTypes = new ArrayList<>();

	private long now;

	private int underWay;

	private int mostUnderWay;

	private boolean delaysNextResponse;

	/**
	 * Whether no further request has followed the one with the delayed response.
	 */
	private boolean delaysResponse;

	/**
	 * Record requests that were sent together, before they are forwarded.
	 */
	List<Stamp> requests(List<Integer> types) {
		this.lock.lock();
		try {
			this.requestTypes.addAll(types);
			this.underWay += types.size();
			this.mostUnderWay = Math.max(this.mostUnderWay, this.underWay);
			if (types.equals(List.of(Frames.LEADER)) || types.equals(List.of(Frames.INTRODUCE))) {
				return List.of(new Stamp(NOT_COUNTED, false));
			}
			this.delaysResponse = this.delaysNextResponse && types.size() == 1;
			this.delaysNextResponse = false;
			this.changed.signalAll();
			return Collections.nCopies(types.size(), new Stamp(this.now, this.delaysResponse));
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Record a response before it is forwarded, and delay it if requested.
	 * @param complete whether this is the last part of the response
	 */
	void answer(Stamp stamp, boolean complete) {
		this.lock.lock();
		try {
			while (stamp.delayed() && this.delaysResponse) {
				this.changed.awaitUninterruptibly();
			}
			this.now = Math.max(this.now, stamp.time() + 1);
			this.underWay -= complete ? 1 : 0;
			this.changed.signalAll();
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Record that a request will not be answered.
	 */
	void unanswered() {
		this.lock.lock();
		try {
			this.underWay--;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Delay the response to the next request until another request follows, unless they
	 * are sent together. A client that waits for it times out.
	 */
	void delayNextResponse() {
		this.lock.lock();
		try {
			this.delaysNextResponse = true;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Reset all counters.
	 */
	void reset() {
		this.lock.lock();
		try {
			this.now = 0;
			this.requestTypes.clear();
			this.mostUnderWay = 0;
		}
		finally {
			this.lock.unlock();
		}
	}

	long now() {
		this.lock.lock();
		try {
			return this.now;
		}
		finally {
			this.lock.unlock();
		}
	}

	int mostUnderWay() {
		this.lock.lock();
		try {
			return this.mostUnderWay;
		}
		finally {
			this.lock.unlock();
		}
	}

	List<Integer> requestTypes() {
		this.lock.lock();
		try {
			return List.copyOf(this.requestTypes);
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Wait until all requests are answered, so that they don't affect the next count.
	 */
	void awaitQuiet() {
		Awaiting.until("all requests are answered", () -> {
			this.lock.lock();
			try {
				return this.underWay == 0;
			}
			finally {
				this.lock.unlock();
			}
		});
	}

	/**
	 * Forward a delayed response.
	 */
	void release() {
		this.lock.lock();
		try {
			this.delaysResponse = false;
			this.changed.signalAll();
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * The time of a request.
	 *
	 * @param time the time of the clock
	 * @param delayed whether its response is delayed
	 */
	record Stamp(long time, boolean delayed) {

	}

}
