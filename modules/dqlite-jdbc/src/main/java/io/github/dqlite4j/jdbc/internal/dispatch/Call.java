package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Supplier;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.execution.Action;
import io.github.dqlite4j.jdbc.internal.session.Timeouts;
import io.github.dqlite4j.jdbc.internal.translation.Translation;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import org.jspecify.annotations.Nullable;

/**
 * What belongs to one execution besides its statements.
 *
 * @param origin who has sent them
 * @param arguments the values of the parameters
 * @param keys receives the generated keys
 * @param deadline when to give up
 * @param hook what sees the statements first, if anything
 * @param cursors opens the rows; {@code null} for a step, which has none
 */
public record Call(Origin origin, @Nullable Object[] arguments, GeneratedKeys keys, Deadline deadline,
		@Nullable HookedStatements hook, @Nullable Cursors cursors) {

	/**
	 * The arguments of a statement without parameters.
	 */
	public static final Object[] NO_ARGUMENTS = {};

	static Call ofStep(Deadline deadline) {
		return new Call(Origin.STEP, NO_ARGUMENTS, GeneratedKeys.none(), deadline, null, null);
	}

	Call with(@Nullable Object[] values) {
		return new Call(this.origin, values, this.keys, this.deadline, this.hook, this.cursors);
	}

	/**
	 * Return the call under {@code SET statement_timeout}. As for a cursor of PostgreSQL,
	 * that limits each further fetch, and not what the application does between them.
	 */
	Call limitedBy(Timeouts timeouts, int executions) {
		Deadline end = timeouts.ofStatements(this.deadline, executions);
		if (end == this.deadline) {
			return this;
		}
		Supplier<Deadline> fetches = () -> timeouts.ofExchange(timeouts.ofStatements(this.deadline, 1));
		return new Call(this.origin, this.arguments, this.keys, end, this.hook,
				(this.cursors != null) ? new LimitedCursors(this.cursors, fetches) : null);
	}

	Call withoutKeys() {
		return new Call(this.origin, this.arguments, GeneratedKeys.none(), this.deadline, this.hook, this.cursors);
	}

	Call from(Origin sender) {
		return new Call(sender, this.arguments, this.keys, this.deadline, this.hook, this.cursors);
	}

	/**
	 * Return the call for a query that a hook asks for itself.
	 */
	Call aside(@Nullable Object[] values) {
		return new Call(Origin.HOOK, values, GeneratedKeys.none(), Deadline.NEVER, null, this.cursors);
	}

	boolean isStep() {
		return this.origin == Origin.STEP;
	}

	/**
	 * Return the hook if it has to run a statement.
	 */
	@Nullable HookedStatements hookFor(SqlStatement statement) {
		return (this.hook != null && this.hook.concerns(statement)) ? this.hook : null;
	}

	/**
	 * Return whether the statements belong to a migration that the hook records.
	 */
	boolean isObserved() {
		return this.hook != null && this.hook.migrations() != null;
	}

	/**
	 * Run a statement, and tell the hook about it if it belongs to a migration.
	 */
	<T> T observe(SqlStatement statement, List<@Nullable Object[]> executions, Action<T> action) throws SQLException {
		MigrationStatements migrations = (this.hook != null) ? this.hook.migrations() : null;
		return (migrations != null) ? migrations.run(statement, executions, this.deadline, action) : action.run();
	}

	Result open(@Nullable Translation query, RowStream rows) throws SQLException {
		if (this.cursors == null) {
			throw new IllegalStateException("A step can't return rows");
		}
		return Result
			.of((this.origin == Origin.HOOK) ? this.cursors.openAside(query, rows) : this.cursors.open(query, rows));
	}

	private record LimitedCursors(Cursors cursors, Supplier<Deadline> fetches) implements Cursors {

		@Override
		public ResultSet open(@Nullable Translation query, RowStream rows) throws SQLException {
			rows.limitFetches(this.fetches);
			return this.cursors.open(query, rows);
		}

		@Override
		public ResultSet openAside(@Nullable Translation query, RowStream rows) throws SQLException {
			return this.cursors.openAside(query, rows);
		}

	}

	/**
	 * Who has sent a statement.
	 */
	public enum Origin {

		/**
		 * The application.
		 */
		APPLICATION,

		/**
		 * The application, with others that are committed together.
		 */
		BATCH,

		/**
		 * A WITH that writes, which must be undone if any row of its result fails.
		 */
		END_OF_WITH,

		/**
		 * A hook, which reads the rows itself.
		 */
		HOOK,

		/**
		 * A change of the schema.
		 */
		STEP

	}

}
