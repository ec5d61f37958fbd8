package io.github.dqlite4j.jdbc.internal.transaction;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.LockMode;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.jdbc.internal.replay.Exchanges;
import io.github.dqlite4j.jdbc.internal.replay.NotRepeatableException;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.jdbc.type.SqlExceptions;

/**
 * Runs the statements that look for a violated constraint, in a transaction that has
 * begun to write. They leave nothing behind for the application's next statement, so
 * neither a replay nor the state of the session knows of them.
 *
 * @param sessions has the session of the transaction
 * @param transaction the transaction, which fails if one of them does
 * @param deadline when to give up
 */
public record ViolationSearch(SessionHolder sessions, Transaction transaction, Deadline deadline) {

	/**
	 * Run statements that change only temporary objects.
	 */
	public void run(List<String> statements) throws SQLException {
		run(this.transaction.rowLocks().mode(), (exchanges) -> {
			exchanges.run(statements);
			return true;
		});
	}

	/**
	 * Return the rows of a query as texts.
	 */
	public List<List<String>> rows(String query) throws SQLException {
		return run(this.transaction.rowLocks().mode(), (exchanges) -> exchanges.rows(query));
	}

	<T> T run(LockMode mode, Step<T> step) throws SQLException {
		try {
			Session session = Objects.requireNonNull(this.sessions.current());
			session.lockAs(mode, this.sessions.timeouts().ofExchange(this.deadline));
			return step.run(new Exchanges(session, () -> this.sessions.timeouts().ofExchange(this.deadline)));
		}
		catch (EngineException | IOException | NotRepeatableException | RuntimeException ex) {
			// the write must never be committed
			this.sessions.discard();
			throw this.transaction
				.broken(SqlExceptions.restart("it ended in the search for a violated constraint", ex));
		}
	}

	@FunctionalInterface
	interface Step<T> {

		T run(Exchanges exchanges) throws IOException, EngineException, NotRepeatableException;

	}

}
