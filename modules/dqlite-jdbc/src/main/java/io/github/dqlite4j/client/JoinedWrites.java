package io.github.dqlite4j.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import io.github.dqlite4j.client.internal.Write;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.ProtocolException;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * Sends writes of a transaction without waiting for each other's answers, and undoes all
 * of them unless each has the expected outcome.
 */
final class JoinedWrites {

	private static final Request RELEASE = Request.execute("RELEASE dqlite4j_writes", Parameters.NONE);

	private static final Request SAVEPOINT = Request.execute("SAVEPOINT dqlite4j_writes", Parameters.NONE);

	private static final Request UNDO = Request.execute("ROLLBACK TO dqlite4j_writes", Parameters.NONE);

	private final Session session;

	private final Introduction introduction;

	private final UnreadResponses unread;

	private final Supplier<Deadline> deadlines;

	JoinedWrites(Session session, Introduction introduction, UnreadResponses unread, Supplier<Deadline> deadlines) {
		this.session = session;
		this.introduction = introduction;
		this.unread = unread;
		this.deadlines = deadlines;
	}

	/**
	 * Run the writes.
	 * @param begin what begins the transaction, unless it is open
	 * @return their results, or none if they were undone
	 */
	List<Response.Result> run(@Nullable Request begin, List<Write> writes) throws IOException, EngineException {
		if (!Write.fitTogether(writes.stream().map(Write::parameters).toList())
				|| !send((begin != null) ? begin : SAVEPOINT, writes)) {
			return List.of();
		}
		List<Response> outcomes = receive(writes.size());
		for (int i = 0; i < writes.size(); i++) {
			if (!writes.get(i).accepts(outcomes.get(i))) {
				undo(begin != null, outcomes);
				return List.of();
			}
		}
		if (begin == null) {
			this.unread.postpone(RELEASE);
		}
		return outcomes.stream().map(Response.Result.class::cast).toList();
	}

	/**
	 * Only the first write may wait for the lock, or the waits would add up.
	 * @return {@code false} if nothing was sent, because a statement or value is wrong
	 */
	private boolean send(Request start, List<Write> writes) throws IOException, EngineException {
		StatementCache cache = this.session.preparedStatements();
		try {
			for (Write write : writes) {
				cache.prepareIfUsedAgain(write.sql(), this.session, this.deadlines.get());
			}
			List<Request> requests = new ArrayList<>(List.of(start));
			for (Write write : writes) {
				// preparing a later statement may have evicted it
				int id = cache.idOf(write.sql());
				requests.add((id >= 0) ? Request.execute(id, write.parameters())
						: Request.execute(write.sql(), write.parameters()));
			}
			String client = this.introduction.client();
			requests.add(2, Request.introduce(client, this.introduction.mayIdle(), 0));
			requests.add(Request.introduce(client, this.introduction.mayIdle(), this.introduction.lockWaitMillis()));
			this.unread.settle(this.deadlines.get());
			this.session.connection().append(requests);
		}
		catch (IllegalArgumentException ex) {
			return false;
		}
		catch (EngineException ex) {
			if (ex.kind() != FailureKind.STATEMENT) {
				throw ex;
			}
			return false;
		}
		this.session.connection().send(this.deadlines.get());
		return true;
	}

	private List<Response> receive(int writes) throws IOException, EngineException {
		Response started = next();
		List<Response> outcomes = new ArrayList<>(List.of(next()));
		next();
		while (outcomes.size() < writes) {
			outcomes.add(next());
		}
		next();
		if (started instanceof Response.Failure && outcomes.stream().anyMatch(Response.Result.class::isInstance)) {
			throw this.session.connection()
				.broken(new ProtocolException("a write was executed although its BEGIN had failed"));
		}
		this.session.expect(Response.Result.class, started);
		return outcomes;
	}

	private Response next() throws IOException, EngineException {
		Response response = this.session.receive(this.deadlines.get());
		if (response instanceof Response.Failure failure && FailureKind.of(failure).endsSession()) {
			throw this.session.failed(failure);
		}
		return response;
	}

	private void undo(boolean wholeTransaction, List<Response> outcomes) throws IOException, EngineException {
		if (wholeTransaction) {
			try {
				this.session.rollback(this.deadlines.get());
			}
			catch (EngineException ex) {
				// nobody else knows that the transaction has begun
				this.session.close();
				throw ex;
			}
		}
		else {
			for (Response outcome : outcomes) {
				if (outcome instanceof Response.Failure failure && FailureKind.of(failure).mayEndTransaction()) {
					throw this.session.failed(failure);
				}
			}
			for (Response response : this.session.pipeline(this.deadlines).exchange(List.of(UNDO, RELEASE))) {
				this.session.expect(Response.Result.class, response);
			}
		}
		if (outcomes.get(0) instanceof Response.Failure failure && FailureKind.of(failure) == FailureKind.BUSY) {
			throw this.session.failed(failure);
		}
	}

}
