package io.github.dqlite4j.jdbc.internal.session;

import java.time.Duration;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.net.Deadline;

/**
 * How long one connection waits for a response, for a leader and for other writers.
 */
public final class Timeouts {

	private final ReadTimeout read;

	private final Duration leaderTimeout;

	private Duration busy;

	private Duration keptBusy;

	private Duration waited = Duration.ZERO;

	Timeouts(ConnectionOptions options) {
		this.read = new ReadTimeout(options);
		this.leaderTimeout = options.leaderTimeout();
		this.busy = options.busyTimeout();
		this.keptBusy = this.busy;
	}

	/**
	 * Return how long to wait for a response.
	 */
	public Duration read() {
		return this.read.time();
	}

	public void setRead(Duration time) {
		this.read.set(time);
	}

	/**
	 * Return whether the connection has the read timeout of the data source.
	 */
	public boolean hasDefaultRead() {
		return this.read.isOfDataSource();
	}

	/**
	 * Return how long to wait for other writers.
	 */
	public Duration busy() {
		return this.busy;
	}

	public void setBusy(Duration time) {
		this.busy = time;
	}

	/**
	 * Return the deadline of one exchange: that of the whole operation or the read
	 * timeout, whichever is earlier.
	 * @param whole the deadline of the whole operation
	 * @return the deadline
	 */
	public Deadline ofExchange(Deadline whole) {
		return this.read.ofExchange(whole, this.busy);
	}

	/**
	 * Return the deadline of the search for a leader: that of the whole operation or the
	 * leader timeout, whichever is earlier.
	 * @param whole the deadline of the whole operation
	 * @return the deadline
	 */
	public Deadline ofLeaderSearch(Deadline whole) {
		return whole.earlier(Deadline.after(this.leaderTimeout));
	}

	/**
	 * Return the deadline of the wait for other writers: that of the whole operation or
	 * the busy timeout, whichever is earlier.
	 * @param whole the deadline of the whole operation
	 * @return the deadline
	 */
	public Deadline ofLockWait(Deadline whole) {
		return whole.earlier(Deadline.within(this.busy));
	}

	/**
	 * Record a wait for other writers, which counts towards the busy timeout of the next
	 * exchange.
	 */
	public void waitedForWriters(Duration time) {
		this.waited = time;
	}

	/**
	 * Start to wait for the write lock on the node, and return when to give up.
	 */
	public Deadline beginLockWait() {
		Deadline busy = Deadline.within(this.busy.minus(this.waited));
		this.waited = Duration.ZERO;
		return busy;
	}

	/**
	 * Take the present settings as those that {@link #reset()} returns to.
	 */
	void keep() {
		this.read.keep();
		this.keptBusy = this.busy;
	}

	void reset() {
		this.read.reset();
		this.busy = this.keptBusy;
	}

}
