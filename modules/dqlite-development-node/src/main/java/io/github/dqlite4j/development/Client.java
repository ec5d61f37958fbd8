package io.github.dqlite4j.development;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

/**
 * Who a client is, what it does, and whether its session was ended. Changed by the thread
 * of its connection; any thread can describe it or end it.
 */
final class Client {

	static final List<String> COLUMNS = List.of("id", "client", "address", "database", "age_ms", "state", "state_ms",
			"lock", "lock_ms", "statement");

	private static final int ENDED_BY_OPERATOR = 26377;

	private static final int CANCELLED = 26633;

	private final long id;

	private final String address;

	private final BooleanSupplier hasLeft;

	private final long connectedAt = System.nanoTime();

	private final AtomicReference<@Nullable RequestFailure> end = new AtomicReference<>();

	private volatile String name = "";

	private volatile @Nullable String database;

	private volatile String statement = "";

	private volatile Phase state = new Phase("idle");

	private volatile Phase lock = new Phase("none");

	private long lockWaitMillis = WriteLock.BUSY_TIMEOUT_MILLIS;

	private volatile long token;

	Client(long id, String address, BooleanSupplier hasLeft) {
		this.id = id;
		this.address = address;
		this.hasLeft = hasLeft;
	}

	long id() {
		return this.id;
	}

	void introduce(String name, long lockWaitMillis) {
		this.name = name;
		this.lockWaitMillis = (lockWaitMillis >= 0) ? lockWaitMillis : WriteLock.BUSY_TIMEOUT_MILLIS;
	}

	long lockWaitMillis() {
		return this.lockWaitMillis;
	}

	/**
	 * Return the token of a reservation of the write lock that it presents, or 0.
	 */
	long token() {
		return this.token;
	}

	void presents(long token) {
		this.token = token;
	}

	/**
	 * Record the open database, or {@code null} after it was closed.
	 */
	void uses(@Nullable String database) {
		this.database = database;
	}

	void runs(String sql) {
		this.statement = sql;
	}

	void is(String state) {
		this.state = this.state.become(state);
	}

	void holds(String lock) {
		this.lock = this.lock.become(lock);
	}

	void endByOperator() {
		this.end.compareAndSet(null, new RequestFailure(ENDED_BY_OPERATOR,
				"an operator has ended the connection, and its transaction is rolled back"));
	}

	/**
	 * Return the failure of all further statements, or {@code null} if the session goes
	 * on.
	 */
	@Nullable RequestFailure end() {
		return this.end.get();
	}

	/**
	 * Return whether the running request must stop, also because the client has left.
	 */
	boolean mustStop() {
		if (end() == null && this.hasLeft.getAsBoolean()) {
			this.end.compareAndSet(null,
					new RequestFailure(CANCELLED, "the statement was cancelled, and its transaction is rolled back"));
		}
		return end() != null;
	}

	void requireNotEnded() throws RequestFailure {
		RequestFailure failure = end();
		if (failure != null) {
			throw failure;
		}
	}

	/**
	 * Return the values of the {@link #COLUMNS}, or {@code null} without an open
	 * database.
	 */
	Object @Nullable [] row() {
		String opened = this.database;
		Phase doing = this.state;
		Phase held = this.lock;
		return (opened != null) ? new Object[] { this.id, this.name, this.address, opened,
				millisSince(this.connectedAt), doing.name(), millisSince(doing.since()), held.name(),
				held.name().equals("none") ? 0L : millisSince(held.since()), SqlText.withoutValues(this.statement) }
				: null;
	}

	/**
	 * Describe this client to one that waits for its write lock.
	 */
	String asHolder() {
		return withLock() + "; its last statement: " + SqlText.withoutValues(this.statement);
	}

	/**
	 * Describe this client to one that waits for the end of its reservation.
	 */
	String asAside() {
		return withLock() + ", which has stepped aside for its inner transactions (REQUIRES_NEW)";
	}

	private String withLock() {
		return "connection " + this.id + " (" + (this.name.isEmpty() ? "no name" : this.name) + ", from " + this.address
				+ ") for " + millisSince(this.lock.since()) + " ms";
	}

	private static long millisSince(long nanoTime) {
		return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanoTime);
	}

	private record Phase(String name, long since) {

		Phase(String name) {
			this(name, System.nanoTime());
		}

		Phase become(String next) {
			return next.equals(this.name) ? this : new Phase(next);
		}

	}

}
