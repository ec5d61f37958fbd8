package io.github.dqlite4j.jdbc.internal.transaction;

import java.io.IOException;
import java.security.SecureRandom;

import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import org.jspecify.annotations.Nullable;

/**
 * The claim of a connection to the write lock while its transaction is aside. The node
 * gives the lock only to sessions that present the token. The claim belongs to one
 * session, and ends with it.
 */
final class Reservation {

	/**
	 * The code of the node for a write with the token of a reservation that has ended.
	 */
	static final int LOST = 25862;

	private final SessionHolder sessions;

	private @Nullable Session session;

	private volatile long token;

	Reservation(SessionHolder sessions) {
		this.sessions = sessions;
	}

	/**
	 * Return the token, or 0 if nothing is reserved.
	 */
	long token() {
		return this.token;
	}

	/**
	 * Reserve the lock, if the session has it.
	 * @param outer the token of an outer transaction, or 0
	 */
	void take(Session holder, long outer, Deadline deadline) throws IOException, EngineException {
		long chosen = (outer != 0) ? outer : Tokens.next();
		if (holder.reserve(chosen, true, deadline)) {
			this.session = holder;
			this.token = chosen;
		}
	}

	/**
	 * Fail if there was a reservation, and it has ended.
	 */
	void confirm(Deadline deadline) throws IOException, EngineException {
		Session holder = this.session;
		if (holder != null && (holder.isClosed()
				|| !holder.reserve(this.token, true, this.sessions.timeouts().ofExchange(deadline)))) {
			throw new IOException("its connection is closed");
		}
	}

	void release() {
		if (this.session != null) {
			this.session = null;
			this.token = 0;
			this.sessions.present(0, Deadline.NEVER);
		}
	}

	/**
	 * Seeds a generator only in processes that need one.
	 */
	private static final class Tokens {

		private static final SecureRandom random = new SecureRandom();

		static long next() {
			return random.nextLong() | 1;
		}

	}

}
