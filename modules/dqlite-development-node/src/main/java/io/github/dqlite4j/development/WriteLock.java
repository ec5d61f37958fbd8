package io.github.dqlite4j.development;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

import org.jspecify.annotations.Nullable;
import org.sqlite.core.Codes;

/**
 * The write lock of a database. Writers get it in the order of their arrival, and hold it
 * until their transaction has ended. As in the engine, a holder can reserve it under a
 * token. Then only clients that present this token get it.
 */
final class WriteLock {

	/** How long a writer waits whose client names no time, as in the engine. */
	static final int BUSY_TIMEOUT_MILLIS = 2000;

	private static final int LOST_RESERVATION = 25862;

	private final ReentrantLock guard = new ReentrantLock();

	private final Condition changed = this.guard.newCondition();

	private final List<Client> waiting = new ArrayList<>();

	private final Set<Client> reserving = new LinkedHashSet<>();

	private volatile @Nullable Client holder;

	/** Of the reservation, or 0. */
	private long token;

	boolean isHeldBy(Client client) {
		return this.holder == client;
	}

	/**
	 * Wait for the lock, unless the client already holds it.
	 */
	void acquire(Client client) throws RequestFailure {
		if (isHeldBy(client)) {
			return;
		}
		client.is("waiting for lock");
		long end = System.nanoTime()
				+ TimeUnit.MILLISECONDS.toNanos(Math.min(Integer.MAX_VALUE, client.lockWaitMillis()));
		long interval = TimeUnit.MILLISECONDS.toNanos(2L * ClientInput.INTERVAL_MILLIS);
		change(() -> this.waiting.add(client));
		try {
			while (!tryAcquire(client, Math.min(end - System.nanoTime(), interval))) {
				if (client.mustStop()) {
					client.requireNotEnded();
				}
				if (end - System.nanoTime() <= 0) {
					throw new RequestFailure(Codes.SQLITE_BUSY, "database is locked" + describe());
				}
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new RequestFailure(Codes.SQLITE_INTERRUPT, "interrupted");
		}
		finally {
			change(() -> this.waiting.remove(client));
		}
		client.holds("write");
	}

	private boolean tryAcquire(Client client, long nanos) throws InterruptedException, RequestFailure {
		this.guard.lock();
		try {
			if (client.token() != 0 && client.token() != this.token) {
				throw new RequestFailure(LOST_RESERVATION, "the transaction that has stepped aside for this write "
						+ "(REQUIRES_NEW) has lost the write lock, so nothing was executed. Repeat the outer transaction");
			}
			long left = nanos;
			while (!isNext(client)) {
				if (left <= 0) {
					return false;
				}
				left = this.changed.awaitNanos(left);
			}
			this.holder = client;
			return true;
		}
		finally {
			this.guard.unlock();
		}
	}

	private boolean isNext(Client client) {
		return this.holder == null && this.waiting.stream()
			.filter((each) -> each.token() == this.token)
			.findFirst()
			.orElse(null) == client;
	}

	private String describe() {
		this.guard.lock();
		try {
			if (!this.reserving.isEmpty()) {
				return " by " + this.reserving.iterator().next().asAside();
			}
			Client other = this.holder;
			return (other != null) ? " by " + other.asHolder() : "";
		}
		finally {
			this.guard.unlock();
		}
	}

	/**
	 * Release the lock, if the client holds it. A reservation stays.
	 */
	void release(Client client) {
		if (isHeldBy(client)) {
			change(() -> this.holder = null);
		}
	}

	/**
	 * Let a client present a token.
	 * @param presented the token, or 0
	 * @param reserves whether it keeps its reservation, or makes one if it holds the lock
	 * @return whether it has a reservation now
	 */
	boolean reserve(Client client, long presented, boolean reserves) {
		this.guard.lock();
		try {
			if (!reserves || presented != client.token()) {
				this.reserving.remove(client);
			}
			client.presents(presented);
			if (this.reserving.isEmpty()) {
				this.token = 0;
			}
			if (reserves && presented != 0 && isHeldBy(client) && (this.token == 0 || this.token == presented)) {
				this.token = presented;
				this.reserving.add(client);
			}
			this.changed.signalAll();
			return this.reserving.contains(client);
		}
		finally {
			this.guard.unlock();
		}
	}

	private void change(Runnable change) {
		this.guard.lock();
		try {
			change.run();
			this.changed.signalAll();
		}
		finally {
			this.guard.unlock();
		}
	}

}
