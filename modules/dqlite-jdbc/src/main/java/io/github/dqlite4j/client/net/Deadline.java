package io.github.dqlite4j.client.net;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

/**
 * The time by which a whole operation must end, including all its steps.
 */
public final class Deadline {

	/**
	 * A deadline that never passes.
	 */
	public static final Deadline NEVER = new Deadline(0, true, null);

	private volatile long nanoTime;

	private final boolean never;

	/**
	 * How far the deadline can be postponed, or {@code null} if it is fixed.
	 */
	private final @Nullable Deadline latest;

	private final @Nullable Renewal renewal;

	private Deadline(long nanoTime, boolean never, @Nullable Deadline latest) {
		this(nanoTime, never, latest, null);
	}

	private Deadline(long nanoTime, boolean never, @Nullable Deadline latest, @Nullable Renewal renewal) {
		this.renewal = renewal;
		this.nanoTime = nanoTime;
		this.never = never;
		this.latest = latest;
	}

	/**
	 * Return a deadline that passes after a timeout.
	 * @param timeout the timeout; zero means never
	 * @return the deadline
	 */
	public static Deadline after(Duration timeout) {
		return timeout.isZero() ? NEVER : within(timeout);
	}

	/**
	 * Return a deadline that passes after a timeout.
	 * @param timeout the timeout; zero means now
	 * @return the deadline
	 */
	public static Deadline within(Duration timeout) {
		return new Deadline(System.nanoTime() + timeout.toNanos(), false, null);
	}

	/**
	 * Return the deadline for a response that is part of this operation. The time for
	 * which the node is seen to keep the request in its queue of writers is not counted.
	 * @param readTimeout how long the node may take; zero means for ever
	 * @param busyTimeout the longest wait for the write lock that is not counted
	 * @return a deadline that never passes later than this one
	 */
	public Deadline forResponse(Duration readTimeout, Duration busyTimeout) {
		return forResponse(readTimeout, busyTimeout, false);
	}

	/**
	 * Like {@link #forResponse(Duration, Duration)}.
	 * @param renewable whether the read timeout can {@linkplain #renew() start again}
	 */
	public Deadline forResponse(Duration readTimeout, Duration busyTimeout, boolean renewable) {
		Deadline own = earlier(after(readTimeout));
		return (own == this) ? this
				: new Deadline(own.nanoTime, false,
						earlier(new Deadline(own.nanoTime + busyTimeout.toNanos(), false, null)),
						renewable ? new Renewal(readTimeout, this) : null);
	}

	/**
	 * Postpone a deadline {@linkplain #forResponse for a response}. Others are fixed.
	 */
	void postpone(long nanos) {
		if (this.latest != null) {
			this.nanoTime += Math.max(0, Math.min(nanos, this.latest.nanoTime - this.nanoTime));
		}
	}

	/**
	 * Return whether this deadline can be renewed, and has used a third of its time.
	 */
	public boolean needsRenewal() {
		return this.renewal != null && this.nanoTime != this.renewal.whole().nanoTime
				&& remainingMillis() < this.renewal.timeout().toMillis() * 2 / 3;
	}

	/**
	 * Start the read timeout again, if it is renewable. The deadline of the whole
	 * operation still holds.
	 */
	public void renew() {
		if (this.renewal != null) {
			this.nanoTime = this.renewal.whole().earlier(within(this.renewal.timeout())).nanoTime;
		}
	}

	/**
	 * Return the earlier of two deadlines.
	 * @param other the other one
	 * @return this or the other
	 */
	public Deadline earlier(Deadline other) {
		if (this.never) {
			return other;
		}
		return (other.never || this.nanoTime - other.nanoTime <= 0) ? this : other;
	}

	/**
	 * Return whether the deadline has passed.
	 */
	public boolean isOver() {
		return !this.never && this.nanoTime - System.nanoTime() <= 0;
	}

	/**
	 * Return the remaining time.
	 * @return the milliseconds, rounded up; 0 if the deadline has passed,
	 * {@link Long#MAX_VALUE} if it never does
	 */
	public long remainingMillis() {
		if (this.never) {
			return Long.MAX_VALUE;
		}
		long remaining = this.nanoTime - System.nanoTime();
		return (remaining <= 0) ? 0 : TimeUnit.NANOSECONDS.toMillis(remaining + 999_999);
	}

	/**
	 * Return the deadline in terms of {@link System#nanoTime()}.
	 * @return the nanoseconds, or 0 if the deadline never passes
	 */
	long nanoTime() {
		if (this.never) {
			return 0;
		}
		return (this.nanoTime != 0) ? this.nanoTime : 1;
	}

	private record Renewal(Duration timeout, Deadline whole) {

	}

}
