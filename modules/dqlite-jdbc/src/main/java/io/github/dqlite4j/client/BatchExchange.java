package io.github.dqlite4j.client;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.ProtocolException;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;

/**
 * Sends the executions of a batch in a sliding window: each response allows one more
 * request. The window is limited in requests and in bytes. Without a limit, the server
 * stops reading requests when its responses are not read, and both sides block.
 * <p>
 * Nothing more is sent after a failure that may have ended the transaction. The remaining
 * executions get that failure. Nor is anything sent from a value on that can't be
 * encoded. The outcomes then end before it, so that the caller knows what was applied.
 */
final class BatchExchange {

	private static final int WINDOW = 64;

	private static final int WINDOW_BYTES = 64 * 1024;

	private final NodeConnection connection;

	BatchExchange(NodeConnection connection) {
		this.connection = connection;
	}

	List<Response> run(int statementId, List<Parameters> batch, Deadline deadline) throws IOException {
		List<Response> outcomes = new ArrayList<>(batch.size());
		Queue<Integer> outstanding = new ArrayDeque<>(WINDOW);
		int outstandingBytes = 0;
		int sent = 0;
		int end = batch.size();
		Response fatal = null;
		while (outcomes.size() < ((fatal != null) ? sent : end)) {
			while (fatal == null && sent < end && outstanding.size() < WINDOW && (outstanding.isEmpty()
					|| outstandingBytes < WINDOW_BYTES && batch.get(sent).length() < WINDOW_BYTES)) {
				int before = this.connection.pendingBytes();
				if (!append(Request.execute(statementId, batch.get(sent)), sent == 0)) {
					end = sent;
					break;
				}
				sent++;
				int size = this.connection.pendingBytes() - before;
				outstanding.add(size);
				outstandingBytes += size;
			}
			if (this.connection.pendingBytes() > 0) {
				this.connection.send(deadline);
			}
			if (outstanding.isEmpty()) {
				break;
			}
			do {
				Response outcome = outcome(this.connection.receive(deadline));
				if (fatal == null && outcome instanceof Response.Failure failure
						&& FailureKind.of(failure).mayEndTransaction()) {
					fatal = failure;
				}
				outcomes.add(outcome);
				outstandingBytes -= outstanding.remove();
			}
			while (!outstanding.isEmpty() && this.connection.hasReceived());
		}
		if (fatal != null) {
			outcomes.addAll(Collections.nCopies(batch.size() - sent, fatal));
		}
		return outcomes;
	}

	/**
	 * Add a request to the send buffer, and return whether it could be encoded.
	 * @throws IllegalArgumentException if it could not, and is the first one
	 */
	private boolean append(Request request, boolean first) {
		try {
			this.connection.append(request);
			return true;
		}
		catch (IllegalArgumentException ex) {
			if (first) {
				throw ex;
			}
			return false;
		}
	}

	private Response outcome(Response response) throws IOException {
		if (response instanceof Response.Result || response instanceof Response.Failure) {
			return response;
		}
		throw this.connection.broken(new ProtocolException("a batch execution was answered by " + response));
	}

}
