package io.github.dqlite4j.client;

import java.time.Duration;

/**
 * The time by which an operation of {@link Sequences} must end.
 *
 * @deprecated everything else takes {@link io.github.dqlite4j.client.net.Deadline}
 */
@Deprecated
public final class Deadline {

	/**
	 * A deadline that never passes.
	 */
	public static final Deadline NEVER = new Deadline(io.github.dqlite4j.client.net.Deadline.NEVER);

	private final io.github.dqlite4j.client.net.Deadline moved;

	private Deadline(io.github.dqlite4j.client.net.Deadline moved) {
		this.moved = moved;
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
		return new Deadline(io.github.dqlite4j.client.net.Deadline.within(timeout));
	}

	/**
	 * Return the earlier of two deadlines.
	 * @param other the other one
	 * @return this or the other
	 */
	public Deadline earlier(Deadline other) {
		return (this.moved.earlier(other.moved) == this.moved) ? this : other;
	}

	/**
	 * Return whether the deadline has passed.
	 * @return whether it has
	 */
	public boolean isOver() {
		return this.moved.isOver();
	}

	/**
	 * Return the remaining time.
	 * @return the milliseconds, rounded up; 0 if the deadline has passed,
	 * {@link Long#MAX_VALUE} if it never does
	 */
	public long remainingMillis() {
		return this.moved.remainingMillis();
	}

	io.github.dqlite4j.client.net.Deadline moved() {
		return this.moved;
	}

}
