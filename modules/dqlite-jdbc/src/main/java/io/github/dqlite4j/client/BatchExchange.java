package io.github.dqlite4j.client;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.ProtocolException;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;

/**
 * Sends the executions of a batch in a sliding window: each response allows one more
 * request. The window is limited in requests and in bytes. Without a limit, the server
 * stops reading requests when its responses are not read, and both sides block.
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
		while (outcomes.size() < batch.size()) {
			while (sent < batch.size() && outstanding.size() < WINDOW
					&& (outstanding.isEmpty() || outstandingBytes < WINDOW_BYTES)) {
				int before = this.connection.pendingBytes();
				append(Request.execute(statementId, batch.get(sent++)), outstanding.size(), deadline);
				int size = this.connection.pendingBytes() - before;
				outstanding.add(size);
				outstandingBytes += size;
			}
			if (this.connection.pendingBytes() > 0) {
				this.connection.send(deadline);
			}
			do {
				outcomes.add(outcome(this.connection.receive(deadline)));
				outstandingBytes -= outstanding.remove();
			}
			while (!outstanding.isEmpty() && this.connection.hasReceived());
		}
		return outcomes;
	}

	/**
	 * A value that can't be encoded ends the batch. The requests before it are still
	 * answered.
	 */
	private void append(Request request, int outstanding, Deadline deadline) throws IOException {
		try {
			this.connection.append(request);
		}
		catch (IllegalArgumentException ex) {
			if (this.connection.pendingBytes() > 0) {
				this.connection.send(deadline);
			}
			for (int i = 0; i < outstanding; i++) {
				this.connection.receive(deadline);
			}
			throw ex;
		}
	}

	private Response outcome(Response response) throws IOException {
		if (response instanceof Response.Result || response instanceof Response.Failure) {
			return response;
		}
		throw this.connection.broken(new ProtocolException("a batch execution was answered by " + response));
	}

}
