package io.github.dqlite4j.jdbc.internal.session;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeoutException;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.internal.BlockedWriters;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.jdbc.internal.session.TransactionalSettings.Setting;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * How long one connection waits for a response, for a leader and for other writers.
 */
public final class Timeouts {

	private final ReadTimeout read;

	private final Duration leaderTimeout;

	private Duration busy;

	private Duration keptBusy;

	/**
	 * The value of {@code SET lock_timeout}; zero for none.
	 */
	private final Setting<Duration> lock;

	private Duration keptLock = Duration.ZERO;

	private @Nullable Duration lockOfStatement;

	/**
	 * The value of {@code SET statement_timeout}; zero for none.
	 */
	private final Setting<Duration> statement;

	private Duration keptStatement = Duration.ZERO;

	/**
	 * Whether a lock timeout has its own SQLState. That follows the option and not the
	 * leader, so that an application gets the same error from each engine.
	 */
	private final boolean reportsLockTimeout;

	private Duration waited = Duration.ZERO;

	Timeouts(ConnectionOptions options, TransactionalSettings settings) {
		this.lock = settings.add(Duration.ZERO);
		this.statement = settings.add(Duration.ZERO);
		this.read = new ReadTimeout(options);
		this.leaderTimeout = options.leaderTimeout();
		this.busy = options.busyTimeout();
		this.keptBusy = this.busy;
		this.reportsLockTimeout = options.rowLocks();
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
	 * Return how long to wait for other writers.
	 */
	public Duration busy() {
		return Objects.requireNonNullElse(lock(), this.busy);
	}

	/**
	 * Return whether a wait for other writers lasts while they work. It does unless the
	 * application has set a limit for it, or for any response.
	 */
	public boolean followProgress() {
		return hasDefaultLockWait() && !this.read.isFixed();
	}

	/**
	 * Return whether the application has set neither a lock timeout nor a busy timeout.
	 */
	public boolean hasDefaultLockWait() {
		return lock() == null && this.busy.equals(BlockedWriters.DEFAULT_TIMEOUT);
	}

	public void setBusy(Duration time) {
		this.busy = time;
	}

	/**
	 * Return the lock timeout that replaces the busy timeout, if there is one.
	 */
	public @Nullable Duration lock() {
		Duration set = this.lock.get();
		return (this.lockOfStatement != null || set.isZero()) ? this.lockOfStatement : set;
	}

	/**
	 * Set the time of {@code FOR UPDATE WAIT}, or remove it after its statement.
	 */
	public void setLockOfStatement(@Nullable Duration time) {
		this.lockOfStatement = time;
	}

	public Setting<Duration> lockSetting() {
		return this.lock;
	}

	public Setting<Duration> statementSetting() {
		return this.statement;
	}

	/**
	 * Return the deadline of statements that start now: that of the whole operation or of
	 * {@code SET statement_timeout}, whichever is earlier.
	 * @param count how many are sent together, so that their times can't be told apart
	 */
	public Deadline ofStatements(Deadline whole, int count) {
		Duration each = this.statement.get();
		return each.isZero() ? whole : whole
			.earlier(Deadline.after(Duration.ofMillis(Math.min(each.toMillis() * count, Integer.MAX_VALUE))));
	}

	/**
	 * Return the exception for a statement that the engine has rejected, or that has
	 * waited too long.
	 */
	public SQLException refused(EngineException ex) {
		boolean hasWaited = ex.kind() == FailureKind.BUSY || ex.code() == FailureKind.ROW_TIMEOUT_CODE;
		return (hasWaited && hasLockTimeout()) ? SqlExceptions.lockTimeout(busy(), ex)
				: SqlExceptions.refused(ex, busy());
	}

	/**
	 * Return the exception for a statement that has waited too long in the write queue.
	 */
	SQLException queuedTooLong(TimeoutException ex) {
		return hasLockTimeout() ? SqlExceptions.lockTimeout(busy(), ex) : SqlExceptions.locked(busy().toMillis(), ex);
	}

	private boolean hasLockTimeout() {
		return lock() != null && this.reportsLockTimeout;
	}

	/**
	 * Return the deadline of one exchange: that of the whole operation or the read
	 * timeout, whichever is earlier.
	 * @param whole the deadline of the whole operation
	 * @return the deadline
	 */
	public Deadline ofExchange(Deadline whole) {
		return this.read.ofExchange(whole, busy());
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
		return whole.earlier(Deadline.within(busy()));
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
		Deadline busy = Deadline.within(busy().minus(this.waited));
		this.waited = Duration.ZERO;
		return busy;
	}

	/**
	 * Take the present settings as those that {@link #reset()} returns to.
	 */
	void keep() {
		this.read.keep();
		this.keptLock = this.lock.lasting();
		this.keptStatement = this.statement.lasting();
		this.keptBusy = this.busy;
	}

	void reset() {
		this.read.reset();
		this.busy = this.keptBusy;
		this.lock.reset(this.keptLock);
		this.statement.reset(this.keptStatement);
	}

}
