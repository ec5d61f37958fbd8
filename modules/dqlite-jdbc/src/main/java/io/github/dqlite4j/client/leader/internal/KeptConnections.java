package io.github.dqlite4j.client.leader.internal;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * The connections of a caller that polls a cluster: one to the leader, and one to each
 * node. Without them, each search for the leader of three nodes costs five TLS
 * handshakes. Thread-safe.
 * <p>
 * A connection has a limited lifetime, because only a new one shows that a certificate
 * has expired, or that a node no longer accepts clients.
 */
public final class KeptConnections implements AutoCloseable {

	private static final String LEADER = "leader";

	private final Map<String, Loan> idle = new ConcurrentHashMap<>();

	private final Duration lifetime;

	private volatile boolean closed;

	/**
	 * Create an instance without connections.
	 * @param lifetime for how long a connection is used again; zero to keep none
	 */
	public KeptConnections(Duration lifetime) {
		this.lifetime = lifetime;
	}

	/**
	 * Borrow the connection to the last leader if it still leads, or else a new one.
	 */
	public Loan toLeader(Deadline deadline, Opener search) throws IOException {
		return borrow(LEADER, deadline, search, (connection, named) -> named.equals(connection.identity()));
	}

	/**
	 * Borrow the connection to a node if it still answers, or else a new one.
	 */
	public Loan toNode(NodeAddress node, Deadline deadline, Opener opener) throws IOException {
		return borrow(node.toString(), deadline, opener, (connection, named) -> true);
	}

	private Loan borrow(String key, Deadline deadline, Opener opener, BiPredicate<NodeConnection, Response> fits)
			throws IOException {
		closeExpired();
		Loan kept = this.idle.remove(key);
		if (kept != null) {
			Response named = askForLeader(kept.connection, deadline);
			if (named != null && fits.test(kept.connection, named)) {
				return kept;
			}
			kept.connection.close();
		}
		return new Loan(key, opener.open());
	}

	/**
	 * A lost machine stays silent, so most of the time is left for a new connection.
	 */
	private static @Nullable Response askForLeader(NodeConnection connection, Deadline deadline) {
		try {
			return connection.exchange(Request.leaderAndCluster(),
					Deadline.within(Duration.ofMillis(deadline.remainingMillis() / 8)));
		}
		catch (IOException ex) {
			return null;
		}
	}

	private void closeExpired() {
		this.idle.forEach((key, loan) -> {
			if ((this.closed || loan.expiry.isOver()) && this.idle.remove(key, loan)) {
				loan.connection.close();
			}
		});
	}

	/**
	 * Close the idle connections now, and the others when they are given back.
	 */
	@Override
	public void close() {
		this.closed = true;
		closeExpired();
	}

	/**
	 * A connection that one thread uses until it closes the loan.
	 */
	public final class Loan implements AutoCloseable {

		private final Deadline expiry = Deadline.within(KeptConnections.this.lifetime);

		private final String key;

		private final NodeConnection connection;

		private Loan(String key, NodeConnection connection) {
			this.key = key;
			this.connection = connection;
		}

		/**
		 * Return the connection, on which no database may be opened.
		 */
		public NodeConnection connection() {
			return this.connection;
		}

		@Override
		public void close() {
			if (this.expiry.isOver() || KeptConnections.this.idle.putIfAbsent(this.key, this) != null) {
				this.connection.close();
			}
			closeExpired();
		}

	}

	/**
	 * Opens a new connection.
	 */
	@FunctionalInterface
	public interface Opener {

		/**
		 * Open the connection within the deadline of the loan.
		 */
		NodeConnection open() throws IOException;

	}

}
