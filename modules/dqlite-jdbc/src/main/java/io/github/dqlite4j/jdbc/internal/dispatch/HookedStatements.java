package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.execution.Action;
import io.github.dqlite4j.jdbc.internal.hook.Execution;
import io.github.dqlite4j.jdbc.internal.hook.MigrationObserver;
import io.github.dqlite4j.jdbc.internal.hook.StatementHook;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.protocol.RowsEncoder;
import org.jspecify.annotations.Nullable;

/**
 * Passes the statements of a connection to its {@link StatementHook}. The caller holds
 * the lock of the connection while they run.
 */
public final class HookedStatements {

	private final StatementHook hook;

	/**
	 * Whether the hook is running a statement, whose steps it must not see.
	 */
	private boolean running;

	private @Nullable MigrationStatements migrations;

	/**
	 * Create the statements of a connection with a hook.
	 */
	public HookedStatements(StatementHook hook) {
		this.hook = hook;
	}

	/**
	 * Return the hook.
	 */
	public StatementHook hook() {
		return this.hook;
	}

	/**
	 * Begin or end to tell the hook what migrations read and write.
	 */
	public void migrating(Runner runner, boolean migrating) {
		if (migrating && this.migrations != null) {
			this.migrations.observer().rolledBack();
			return;
		}
		MigrationObserver observer = this.hook.migrating(migrating);
		this.migrations = (observer != null) ? new MigrationStatements(runner, observer) : null;
	}

	/**
	 * Return what has to see the statements of the application, or {@code null}.
	 */
	@Nullable MigrationStatements migrations() {
		return this.running ? null : this.migrations;
	}

	void beforeConverting(String table) throws SQLException {
		boolean before = this.running;
		this.running = true;
		try {
			this.hook.beforeConverting(table);
		}
		finally {
			this.running = before;
		}
	}

	boolean concerns(SqlStatement statement) {
		return !this.running && this.hook.concerns(statement);
	}

	/**
	 * Return whether a statement has rows, by its kind or because the hook gives it some.
	 */
	public boolean returnsRows(SqlStatement statement) {
		return statement.kind().returnsRows() || this.hook.returnsRows(statement);
	}

	/**
	 * Remove the braces of the JDBC escape for a call of a procedure.
	 */
	public static String withoutCallEscape(String sql) {
		List<SqlToken> tokens = (sql.indexOf('{') >= 0) ? SqlTokens.all(sql) : List.of();
		int last = tokens.size() - 1;
		last -= (last > 0 && tokens.get(last).is(';')) ? 1 : 0;
		boolean call = last > 1 && tokens.get(0).is('{') && tokens.get(1).is("CALL") && tokens.get(last).is('}');
		return call ? sql.substring(tokens.get(1).start(), tokens.get(last).start()) : sql;
	}

	/**
	 * Let the hook run a statement.
	 */
	Result run(Runner runner, SqlStatement statement, Call call) throws SQLException {
		return run(runner, statement, call, () -> runner.dispatch(statement, call));
	}

	/**
	 * Let the hook run a statement.
	 * @param unchanged runs it as it is
	 */
	Result run(Runner runner, SqlStatement statement, Call call, Action<Result> unchanged) throws SQLException {
		this.running = true;
		try {
			Run run = new Run(runner, statement, call, unchanged);
			this.hook.execute(run);
			Result result = Objects.requireNonNull(run.result, "The hook has given no result");
			return (run.warning != null) ? new Result(result.rows(), result.updateCount(), run.warning) : result;
		}
		finally {
			this.running = false;
		}
	}

	/**
	 * An execution as the hook sees it.
	 */
	private static final class Run implements Execution {

		private final Runner runner;

		private final SqlStatement statement;

		private final Call call;

		private final Action<Result> unchanged;

		private @Nullable Result result;

		private @Nullable String warning;

		Run(Runner runner, SqlStatement statement, Call call, Action<Result> unchanged) {
			this.runner = runner;
			this.statement = statement;
			this.call = call;
			this.unchanged = unchanged;
		}

		@Override
		public SqlStatement statement() {
			return this.statement;
		}

		@Override
		public boolean isBatch() {
			return this.call.origin() == Call.Origin.BATCH;
		}

		@Override
		public @Nullable Object parameter(int number) throws SQLException {
			Object value = arguments(number)[number - 1];
			if (value instanceof TypedText typed) {
				return (typed.instant() != null) ? typed.instant() : TypedText.plain(typed);
			}
			return value;
		}

		private @Nullable Object[] arguments(int count) throws SQLException {
			if (count > this.call.arguments().length) {
				throw SqlExceptions.state("The parameter " + count + " has no value: use a PreparedStatement",
						SqlState.WRONG_NUMBER_OF_PARAMETERS);
			}
			return Arrays.copyOf(this.call.arguments(), count);
		}

		@Override
		public ResultSet query(String sql) throws SQLException {
			SqlStatement parsed = parse(sql);
			Result rows = this.runner.dispatch(parsed, this.call.aside(arguments(parsed.parameterCount())));
			return Objects.requireNonNull(rows.rows());
		}

		private SqlStatement parse(String sql) {
			return SqlParser.parse(this.statement.has(SqlStatement.Trait.VERBATIM) ? SqlParser.verbatim(sql) : sql)
				.get(0);
		}

		@Override
		public void proceed() throws SQLException {
			this.result = this.unchanged.run();
		}

		@Override
		public void proceed(String sql) throws SQLException {
			SqlStatement parsed = parse(sql);
			if (this.statement.has(SqlStatement.Trait.LOCKS_ROWS) && !parsed.has(SqlStatement.Trait.LOCKS_ROWS)) {
				// a verbatim text no longer has the clause
				Set<SqlStatement.Trait> traits = EnumSet.of(SqlStatement.Trait.LOCKS_ROWS);
				traits.addAll(parsed.traits());
				parsed = new SqlStatement(parsed.sql(), parsed.kind(), parsed.words(), parsed.pragma(),
						parsed.parameterCount(), traits, this.statement.lockTimeout());
			}
			this.result = this.runner.dispatch(parsed, this.call.with(arguments(parsed.parameterCount())));
		}

		@Override
		public void returnRows(List<String> columns, List<? extends Collection<?>> rows) throws SQLException {
			List<@Nullable Object[]> values = new ArrayList<>();
			rows.forEach((row) -> values.add(row.toArray()));
			this.result = this.call.open(null, RowStream.of(RowsEncoder.encode(columns, values)));
		}

		@Override
		public void returnCount(long count) {
			this.result = Result.of(count);
		}

		@Override
		public void warn(String warning) {
			this.warning = (this.warning != null) ? this.warning + " " + warning : warning;
		}

	}

}
