package io.github.dqlite4j.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.RowBatch;
import org.jspecify.annotations.Nullable;

/**
 * Sends several requests of a session in one round trip.
 */
final class Pipeline {

	private final Session session;

	private final NodeConnection connection;

	private final UnreadResponses unread;

	private final Supplier<Deadline> deadlines;

	Pipeline(Session session, UnreadResponses unread, Supplier<Deadline> deadlines) {
		this.session = session;
		this.connection = session.connection();
		this.unread = unread;
		this.deadlines = deadlines;
	}

	/**
	 * Run a {@link SchemaCheck} and a query on one snapshot.
	 * @param begin the request that begins the transaction of the session, or
	 * {@code null}
	 */
	RowStream readWithSchemaCheck(@Nullable Request begin, Request query) throws IOException, EngineException {
		if (begin != null) {
			return read(List.of(begin, SchemaCheck.request(), query), 0);
		}
		return this.session.isInTransaction() ? read(List.of(SchemaCheck.request(), query), 0)
				: read(List.of(Session.BEGIN, SchemaCheck.request(), query, Session.COMMIT), 1);
	}

	/**
	 * Send read-only requests, one of which returns the rows. They may be sent before all
	 * outstanding responses were received. If one of those is a failure, the session is
	 * closed, which loses nothing.
	 * @param requests an optional BEGIN, other requests, the query, and its followers
	 * @param followers the number of requests after the query, for which no caller waits
	 */
	RowStream read(List<Request> requests, int followers) throws IOException, EngineException {
		Deadline deadline = this.deadlines.get();
		this.unread.bufferOpenResult();
		this.connection.append(requests);
		this.connection.send(deadline);
		this.unread.receiveUnclaimed(deadline);
		EngineException failure = null;
		for (int i = 0; i < requests.size() - 1 - followers; i++) {
			Response response = this.connection.receive(deadline);
			if (response instanceof RowBatch none) {
				new RowStream(this.session, none, this.deadlines).close();
			}
			else if (response instanceof Response.Failure refused) {
				failure = (failure != null) ? failure : this.session.failed(refused);
			}
			else {
				this.session.expect(Response.Result.class, response);
				this.session.setInTransaction(followers == 0);
			}
		}
		Response rows = this.session.receive(deadline);
		this.unread.addUnclaimed(followers);
		if (failure != null) {
			if (rows instanceof RowBatch batch) {
				new RowStream(this.session, batch, this.deadlines).close();
			}
			throw failure;
		}
		return this.session.stream(rows, this.deadlines);
	}

	/**
	 * Send requests and wait for their responses.
	 */
	List<Response> exchange(List<Request> requests) throws IOException {
		send(requests);
		List<Response> responses = new ArrayList<>(requests.size());
		for (int i = 0; i < requests.size(); i++) {
			// each response gets the deadline that it would have alone
			responses.add(this.session.receive(this.deadlines.get()));
		}
		return responses;
	}

	/**
	 * Run a BEGIN and a write that returns rows. The schema is checked outside of the
	 * transaction, whose snapshot must not be older than its lock.
	 */
	RowStream write(String sql, boolean star, Parameters parameters) throws IOException, EngineException {
		Deadline deadline = this.deadlines.get();
		if (star) {
			this.session.checkSchema(deadline);
		}
		int id = star ? -1 : this.session.preparedStatements().prepareIfUsedAgain(sql, this.session, deadline);
		Request request = (id >= 0) ? Request.query(id, parameters) : Request.query(sql, parameters);
		Response response = afterBegin(request);
		if (Session.mayHaveOutdatedSchema(response)) {
			if (this.session.isInTransaction()) {
				this.session.rollback(deadline);
			}
			this.session.checkSchema(deadline);
			response = afterBegin(request);
		}
		return this.session.stream(response, this.deadlines);
	}

	private Response afterBegin(Request request) throws IOException {
		send(List.of(Session.BEGIN, request));
		this.session.setInTransaction(this.session.receive(this.deadlines.get()) instanceof Response.Result);
		return this.session.receive(this.deadlines.get());
	}

	private void send(List<Request> requests) throws IOException {
		Deadline deadline = this.deadlines.get();
		this.unread.settle(deadline);
		this.connection.append(requests);
		this.connection.send(deadline);
	}

}
