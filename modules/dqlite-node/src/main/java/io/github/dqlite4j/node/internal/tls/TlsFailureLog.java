package io.github.dqlite4j.node.internal.tls;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.client.tls.TlsException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs failed TLS connections. The other side tries repeatedly, so the same failure is
 * logged as a warning only once per minute, and otherwise at debug level.
 */
final class TlsFailureLog {

	private static final Logger logger = LoggerFactory.getLogger(TlsFailureLog.class);

	private static final long INTERVAL = Duration.ofMinutes(1).toNanos();

	private static final int MAX_ENTRIES = 256;

	private final ReentrantLock lock = new ReentrantLock();

	private final Map<String, Long> reported = new LinkedHashMap<>() {

		@Override
		protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
			return size() > MAX_ENTRIES;
		}

	};

	/**
	 * Log a failure.
	 * @param peer the other side
	 * @param failure the problem and its remedy
	 */
	void report(String peer, IOException failure) {
		// the rest of the message may differ each time
		String kind = String.valueOf(failure.getMessage()).split(":", 2)[0];
		if (isNew(peer + kind)) {
			logger.warn("No TLS connection with {}: {}", peer, failure.getMessage());
		}
		else {
			logger.debug("No TLS connection with {}", peer, failure);
		}
	}

	/**
	 * Log why a connection has ended after its handshake.
	 */
	void reportEnd(String peer, Throwable cause) {
		if (!(cause instanceof IOException failure)) {
			report(peer, new IOException("its encryption has failed in this process: " + cause, cause));
		}
		else if (TlsException.explain(failure) instanceof TlsException refusal) {
			// with TLS 1.3, a server rejects a certificate only after the handshake
			report(peer, refusal);
		}
		else {
			logger.debug("The connection with {} has ended: {}", peer, failure.getMessage());
		}
	}

	private boolean isNew(String subject) {
		long now = System.nanoTime();
		this.lock.lock();
		try {
			Long before = this.reported.get(subject);
			if (before != null && now - before < INTERVAL) {
				return false;
			}
			this.reported.remove(subject);
			this.reported.put(subject, now);
			return true;
		}
		finally {
			this.lock.unlock();
		}
	}

}
