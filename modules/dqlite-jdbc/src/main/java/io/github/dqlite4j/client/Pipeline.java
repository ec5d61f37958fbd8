package io.github.dqlite4j.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.ProtocolException;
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
	 * Run a BEGIN and a write that returns no rows. A write that is repeated for the lock
	 * has its transaction already.
	 */
	Response.Result execute(Request begin, Request write) throws IOException, EngineException {
		return this.session.expect(Response.Result.class, firstWrite(() -> {
			if (this.session.isInTransaction()) {
				return this.session.exchange(write, this.deadlines.get());
			}
			List<Response> responses = exchange(List.of(begin, write));
			if (responses.get(0) instanceof Response.Failure && responses.get(1) instanceof Response.Result) {
				throw this.connection
					.broken(new ProtocolException("a write was executed although its BEGIN had failed"));
			}
			this.session.expect(Response.Result.class, responses.get(0));
			this.session.setInTransaction(true);
			return responses.get(1);
		}));
	}

	/**
	 * Run a BEGIN and a write that returns rows.
	 */
	RowStream write(String sql, boolean star, Parameters parameters) throws IOException, EngineException {
		Request write = query(sql, star, parameters);
		return this.session.stream(firstWrite(() -> afterBegin(write)), this.deadlines);
	}

	/**
	 * Run a write that returns rows once its transaction has begun.
	 */
	RowStream writeAfter(String begin, String sql, boolean star, Parameters parameters)
			throws IOException, EngineException {
		Request write = query(sql, star, parameters);
		return this.session.stream(firstWrite(() -> {
			if (!this.session.isInTransaction()) {
				this.session.begin(begin, this.deadlines.get());
			}
			return this.session.exchange(write, this.deadlines.get());
		}), this.deadlines);
	}

	private Request query(String sql, boolean star, Parameters parameters) throws IOException, EngineException {
		if (star && !this.session.sendsCurrentNames()) {
			this.session.checkSchema(this.deadlines.get());
			return Request.query(sql, parameters);
		}
		int id = this.session.preparedStatements().prepareIfUsedAgain(sql, this.session, this.deadlines.get());
		return (id >= 0) ? Request.query(id, parameters) : Request.query(sql, parameters);
	}

	/**
	 * A first write that meets a new schema ends its transaction. Reading the schema
	 * inside it would take a snapshot before the lock, and the next commit of another
	 * writer would make the write fail.
	 */
	private Response firstWrite(Attempt attempt) throws IOException, EngineException {
		Response response = attempt.run();
		if (Session.mayHaveOutdatedSchema(response)) {
			rollBackIfBegun();
			this.session.checkSchema(this.deadlines.get());
			response = attempt.run();
		}
		if (response instanceof Response.Failure failure && failure.code() == FailureKind.SCHEMA_CHANGED_CODE) {
			rollBackIfBegun();
		}
		return response;
	}

	private void rollBackIfBegun() throws IOException, EngineException {
		if (this.session.isInTransaction()) {
			this.session.rollback(this.deadlines.get());
		}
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

	@FunctionalInterface
	private interface Attempt {

		Response run() throws IOException, EngineException;

	}

}
