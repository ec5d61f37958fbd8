package io.github.dqlite4j.jdbc.internal.session;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.client.net.Deadline;

/**
 * The pauses between the attempts to run a statement, and their time limits.
 */
public final class Backoff {

	private static final long MAX_MICROS = 5_000;

	private final Deadline leader;

	/**
	 * Create the pauses for one statement.
	 * @param leader when to stop looking for a leader
	 */
	public Backoff(Deadline leader) {
		this.leader = leader;
	}

	/**
	 * Pause because another process holds the write lock.
	 * @param until when to give up
	 * @return whether there is time for another attempt
	 * @throws InterruptedException if the thread was interrupted
	 */
	public boolean awaitLock(Deadline until) throws InterruptedException {
		if (until.isOver()) {
			return false;
		}
		TimeUnit.MICROSECONDS.sleep(ThreadLocalRandom.current().nextLong(MAX_MICROS));
		return true;
	}

	/**
	 * Pause because the leader was lost. During a handover, a node may claim to be the
	 * leader but reject requests, or close every connection.
	 * @return whether there is time for another attempt
	 * @throws InterruptedException if the thread was interrupted
	 */
	public boolean awaitLeader() throws InterruptedException {
		if (this.leader.isOver()) {
			return false;
		}
		TimeUnit.MICROSECONDS.sleep(MAX_MICROS);
		return true;
	}

	/**
	 * Return when to stop looking for a leader.
	 */
	public Deadline leader() {
		return this.leader;
	}

}
