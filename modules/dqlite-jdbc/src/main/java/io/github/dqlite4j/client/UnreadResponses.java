package io.github.dqlite4j.client;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;

import io.github.dqlite4j.client.leader.LeaderSearch;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.client.net.UnsentException;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a session has yet to receive before the response to its next request: the rest of
 * an open result, and responses that no caller waits for.
 */
final class UnreadResponses {

	private static final Logger logger = LoggerFactory.getLogger(UnreadResponses.class);

	/**
	 * How long to wait for the remaining rows of a closed result.
	 */
	private static final Duration REMAINING_ROWS_TIMEOUT = Duration.ofSeconds(1);

	private final NodeConnection connection;

	private @Nullable RowStream openResult;

	private int unclaimed;

	private @Nullable Request postponed;

	UnreadResponses(NodeConnection connection) {
		this.connection = connection;
	}

	boolean hasOpenResult() {
		return this.openResult != null;
	}

	void opened(RowStream stream) {
		this.openResult = stream;
	}

	void finished(RowStream stream) {
		if (this.openResult == stream) {
			this.openResult = null;
		}
	}

	void addUnclaimed(int responses) {
		this.unclaimed += responses;
	}

	/**
	 * Set a request to run before the next one, or {@code null} because the end of the
	 * transaction makes it needless.
	 */
	void postpone(@Nullable Request request) {
		this.postponed = request;
	}

	/**
	 * Make the connection ready for the next request.
	 */
	void settle(Deadline deadline) throws UnsentException {
		bufferOpenResult();
		receiveUnclaimed(deadline);
		Request request = this.postponed;
		if (request != null) {
			this.postponed = null;
			try {
				// after a failure, the next statement gets the same one
				this.connection.exchange(request, deadline);
			}
			catch (IOException ex) {
				throw UnsentException.behind(this.connection.address(), ex);
			}
		}
	}

	void bufferOpenResult() {
		RowStream stream = this.openResult;
		if (stream != null) {
			this.openResult = null;
			stream.buffer();
		}
	}

	void receiveUnclaimed(Deadline deadline) throws UnsentException {
		while (this.unclaimed > 0) {
			Response response;
			try {
				response = this.connection.receive(deadline);
			}
			catch (IOException ex) {
				throw UnsentException.behind(this.connection.address(), ex);
			}
			this.unclaimed--;
			if (response instanceof Response.Failure failure) {
				this.connection.close();
				throw new UnsentException("Ending the previous read-only transaction failed: " + failure.message());
			}
		}
	}

	/**
	 * Close the connection after receiving the outstanding responses. Other engines than
	 * the bundled one keep the locks of an aborted result until their process ends, so
	 * their remaining rows are received in the background.
	 */
	void end(Deadline deadline) {
		RowStream unread = this.openResult;
		if (unread == null || this.connection.isClosed()) {
			end(() -> receiveUnclaimed(deadline));
		}
		else if (this.connection.isBundledEngine()) {
			this.connection.close();
		}
		else {
			LeaderSearch.inBackground(() -> end(() -> unread.close(Deadline.after(REMAINING_ROWS_TIMEOUT))));
		}
	}

	private void end(Closeable last) {
		try (this.connection) {
			if (!this.connection.isClosed()) {
				last.close();
			}
		}
		catch (IOException ex) {
			logger.debug("Did not receive the last response of {}: {}", this.connection.address(), ex.getMessage());
		}
	}

}
