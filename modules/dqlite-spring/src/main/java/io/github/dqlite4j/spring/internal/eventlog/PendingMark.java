package io.github.dqlite4j.spring.internal.eventlog;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * Tells the other instances, without the write lock, that the log lacks an entry.
 * <p>
 * Take an eviction that must return while a transaction holds the lock. Its instance
 * gives the connection of its poller a known name, until the entry is committed. Nobody
 * counts as caught up who sees that name in the leader's list. If the connection is cut,
 * the mark does not vanish unnoticed: {@link InstanceWatch} reports a lost instance.
 * <p>
 * Only {@link #set} is for other threads than the poller's.
 */
final class PendingMark {

	/**
	 * For how long an instance relies on a list, and so how long a new mark takes to
	 * count.
	 */
	static final Duration LIST_VALIDITY = Duration.ofMillis(100);

	/**
	 * The application name of the connection, which all releases must keep.
	 */
	private static final String NAME = "pending cache invalidation";

	private final List<CompletableFuture<Boolean>> unconfirmed = new ArrayList<>();

	private final ConnectionOptions options;

	private final PollRequest request;

	private @Nullable Session marked;

	private boolean wanted;

	private volatile long countsFrom = System.nanoTime();

	PendingMark(ConnectionOptions options, Thread poller) {
		this.options = options;
		this.request = new PollRequest(poller);
	}

	/**
	 * Set the mark.
	 * @return {@code true} once every instance heeds it, or {@code false} if the engine
	 * lists no connections. It fails with an {@link IOException} if the leader has not
	 * got the mark in time, though the poller keeps trying
	 */
	CompletableFuture<Boolean> set() {
		return this.request.make()
			.copy()
			.orTimeout(LogPoller.TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
			.exceptionallyCompose((timeout) -> CompletableFuture.failedFuture(
					new IOException("The leader has not answered for " + LogPoller.TIMEOUT.toSeconds() + " s")))
			.thenCompose((shown) -> new CompletableFuture<Boolean>().completeOnTimeout(shown,
					this.countsFrom - System.nanoTime(), TimeUnit.NANOSECONDS));
	}

	/**
	 * Give the session of a poll the name that is wanted.
	 */
	void beforePoll(Session session, Deadline deadline) throws IOException {
		CompletableFuture<Boolean> waiting = this.request.take();
		if (waiting != null) {
			this.unconfirmed.add(waiting);
			this.wanted = true;
		}
		boolean shows = this.wanted && session.isBundledEngine();
		session.introduce(shows ? NAME : this.options.applicationName(), false, deadline);
		if (shows && this.marked != session) {
			this.countsFrom = System.nanoTime() + LIST_VALIDITY.toNanos();
		}
		this.marked = shows ? session : null;
	}

	/**
	 * Note that the poll was answered, which shows that its node is the leader.
	 */
	void afterPoll() {
		this.unconfirmed.forEach((waiting) -> waiting.complete(this.marked != null));
		this.unconfirmed.clear();
	}

	/**
	 * Let the next poll remove the mark, if nothing is pending.
	 */
	void removeIf(BooleanSupplier isAllCommitted) {
		this.wanted = this.wanted && !isAllCommitted.getAsBoolean();
	}

	/**
	 * Return whether a list has the mark of any instance. Our own counts too: the write
	 * that an eviction is meant for may commit after it.
	 */
	boolean isIn(List<OpenConnection> connections) {
		String database = this.options.database().toString();
		return connections.stream()
			.anyMatch((open) -> open.database().equals(database) && open.client().startsWith(NAME + ","));
	}

}
