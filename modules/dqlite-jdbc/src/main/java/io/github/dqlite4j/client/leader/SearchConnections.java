package io.github.dqlite4j.client.leader;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.NodeConnection;
import org.jspecify.annotations.Nullable;

/**
 * The connections of one search: one to each node, however often it is asked or named. So
 * a search costs a node one TLS handshake. A handshake outlasts a question that is given
 * up, because it would be no faster if it began again. Thread-safe.
 */
final class SearchConnections {

	private final ReentrantLock lock = new ReentrantLock();

	private final Condition changed = this.lock.newCondition();

	private final Map<NodeAddress, Line> lines = new HashMap<>();

	private final Opener opener;

	private boolean closed;

	SearchConnections(Opener opener) {
		this.opener = opener;
	}

	/**
	 * Take the connection to a node, as soon as it is open and free. The caller must
	 * {@link #giveBack} any that does not end the search.
	 * @param wait how long to wait
	 * @param opening when to give up a new connection
	 */
	NodeConnection take(NodeAddress node, Deadline wait, Deadline opening) throws IOException {
		this.lock.lock();
		try {
			Line line = lineTo(node, opening);
			while (line.idle == null) {
				if (line.failure != null) {
					throw line.failure;
				}
				if (this.closed || wait.isOver()) {
					throw new SocketTimeoutException("The node " + node + " did not answer in time");
				}
				this.changed.await(wait.remainingMillis(), TimeUnit.MILLISECONDS);
				line = (line.failure != null) ? line : lineTo(node, opening);
			}
			NodeConnection connection = line.idle;
			line.idle = null;
			return connection;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new InterruptedIOException("the thread was interrupted");
		}
		finally {
			this.lock.unlock();
		}
	}

	private Line lineTo(NodeAddress node, Deadline opening) {
		return this.lines.computeIfAbsent(node, (key) -> {
			Line line = new Line();
			if (!this.closed) {
				LeaderSearch.inBackground(() -> open(node, line, opening));
			}
			return line;
		});
	}

	private void open(NodeAddress node, Line line, Deadline deadline) {
		IOException failure = new IOException("no connection to " + node + " could be made");
		try {
			giveBack(this.opener.open(node, deadline));
			failure = null;
		}
		catch (IOException ex) {
			failure = ex;
		}
		finally {
			if (failure != null) {
				IOException cause = failure;
				change(() -> {
					line.failure = cause;
					this.lines.remove(node);
				});
			}
		}
	}

	/**
	 * Return a connection for the next question, which opens another if this one is
	 * closed.
	 */
	void giveBack(NodeConnection connection) {
		change(() -> {
			Line line = this.lines.get(connection.address());
			if (line == null || this.closed || connection.isClosed()) {
				this.lines.remove(connection.address());
				connection.close();
			}
			else {
				line.idle = connection;
			}
		});
	}

	/**
	 * Close the connections that nobody has taken, also those that are still being made.
	 */
	void close() {
		change(() -> {
			this.closed = true;
			for (Line line : this.lines.values()) {
				if (line.idle != null) {
					line.idle.close();
					line.idle = null;
				}
			}
		});
	}

	private void change(Runnable change) {
		this.lock.lock();
		try {
			change.run();
			this.changed.signalAll();
		}
		finally {
			this.lock.unlock();
		}
	}

	@FunctionalInterface
	interface Opener {

		NodeConnection open(NodeAddress node, Deadline deadline) throws IOException;

	}

	/**
	 * A connection that is being made, is idle, or is taken.
	 */
	private static final class Line {

		private @Nullable NodeConnection idle;

		private @Nullable IOException failure;

	}

}
