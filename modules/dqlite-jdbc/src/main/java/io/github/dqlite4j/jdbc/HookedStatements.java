package io.github.dqlite4j.jdbc;

import java.sql.BatchUpdateException;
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
import io.github.dqlite4j.jdbc.DqliteStatement.StatementResult;
import io.github.dqlite4j.jdbc.internal.columns.TypedText;
import io.github.dqlite4j.jdbc.internal.hook.Execution;
import io.github.dqlite4j.jdbc.internal.hook.NoNamedParameters;
import io.github.dqlite4j.jdbc.internal.hook.NoOutParameters;
import io.github.dqlite4j.jdbc.internal.hook.StatementHook;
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
final class HookedStatements {

	private final StatementHook hook;

	/**
	 * Whether the hook is running a statement, whose steps it must not see.
	 */
	private boolean running;

	HookedStatements(StatementHook hook) {
		this.hook = hook;
	}

	StatementHook hook() {
		return this.hook;
	}

	boolean concerns(SqlStatement statement) {
		return !this.running && this.hook.concerns(statement);
	}

	/**
	 * Remove the braces of the JDBC escape for a call of a procedure.
	 */
	static String withoutCallEscape(String sql) {
		List<SqlToken> tokens = (sql.indexOf('{') >= 0) ? SqlTokens.all(sql) : List.of();
		int last = tokens.size() - 1;
		last -= (last > 0 && tokens.get(last).is(';')) ? 1 : 0;
		boolean call = last > 1 && tokens.get(0).is('{') && tokens.get(1).is("CALL") && tokens.get(last).is('}');
		return call ? sql.substring(tokens.get(1).start(), tokens.get(last).start()) : sql;
	}

	/**
	 * Let the hook run a statement.
	 */
	StatementResult run(DqliteStatement owner, SqlStatement statement, @Nullable Object[] arguments, boolean batch)
			throws SQLException {
		this.running = true;
		try {
			Run run = new Run(owner, statement, arguments, batch);
			this.hook.execute(run);
			return Objects.requireNonNull(run.result, "The hook has given no result");
		}
		finally {
			this.running = false;
		}
	}

	/**
	 * Run the executions of a prepared batch one by one.
	 */
	static long[] runEach(DqliteStatement owner, List<SqlStatement> statement, List<@Nullable Object[]> executions,
			GeneratedKeys keys) throws SQLException {
		long[] counts = new long[executions.size()];
		for (int i = 0; i < counts.length; i++) {
			try {
				owner.run(statement, executions.get(i), keys);
				counts[i] = owner.updateCount();
			}
			catch (SQLException ex) {
				throw new BatchUpdateException("Execution " + (i + 1) + " of the batch failed: " + ex.getMessage(),
						ex.getSQLState(), ex.getErrorCode(), Arrays.copyOf(counts, i), ex);
			}
		}
		return counts;
	}

	/**
	 * An execution as the hook sees it.
	 */
	private static final class Run implements Execution {

		private final DqliteStatement owner;

		private final SqlStatement statement;

		private final @Nullable Object[] arguments;

		private final boolean batch;

		private @Nullable StatementResult result;

		Run(DqliteStatement owner, SqlStatement statement, @Nullable Object[] arguments, boolean batch) {
			this.owner = owner;
			this.statement = statement;
			this.arguments = arguments;
			this.batch = batch;
		}

		@Override
		public SqlStatement statement() {
			return this.statement;
		}

		@Override
		public boolean isBatch() {
			return this.batch;
		}

		@Override
		public @Nullable Object parameter(int number) throws SQLException {
			Object value = arguments(number)[number - 1];
			if (value instanceof TypedText typed) {
				return (typed.instant() != null) ? typed.instant() : typed.text();
			}
			return value;
		}

		private @Nullable Object[] arguments(int count) throws SQLException {
			if (count > this.arguments.length) {
				throw SqlExceptions.state("The parameter " + count + " has no value: use a PreparedStatement", "07001");
			}
			return Arrays.copyOf(this.arguments, count);
		}

		@Override
		public ResultSet query(String sql) throws SQLException {
			DqliteStatement query = this.owner.connection().createStatement().unwrap(DqliteStatement.class);
			try {
				SqlStatement parsed = parse(sql);
				query.closeOnCompletion();
				query.run(List.of(parsed), arguments(parsed.parameterCount()), GeneratedKeys.none());
				return query.rows();
			}
			catch (SQLException ex) {
				query.close();
				throw ex;
			}
		}

		private SqlStatement parse(String sql) {
			return SqlParser.parse(this.statement.has(SqlStatement.Trait.VERBATIM) ? SqlParser.verbatim(sql) : sql)
				.get(0);
		}

		@Override
		public void proceed() throws SQLException {
			this.result = this.owner.continueWith(this.statement, this.arguments);
		}

		@Override
		public void proceed(String sql) throws SQLException {
			SqlStatement parsed = parse(sql);
			if (this.statement.has(SqlStatement.Trait.LOCKS_ROWS)) {
				// the text no longer has the clause
				Set<SqlStatement.Trait> traits = EnumSet.of(SqlStatement.Trait.LOCKS_ROWS);
				traits.addAll(parsed.traits());
				parsed = new SqlStatement(parsed.sql(), parsed.kind(), parsed.words(), parsed.pragma(),
						parsed.parameterCount(), traits, this.statement.lockTimeout());
			}
			this.result = this.owner.continueWith(parsed, arguments(parsed.parameterCount()));
		}

		@Override
		public void returnRows(List<String> columns, List<? extends Collection<?>> rows) throws SQLException {
			List<@Nullable Object[]> values = new ArrayList<>();
			rows.forEach((row) -> values.add(row.toArray()));
			this.result = StatementResult.of(this.owner.open(null, RowStream.of(RowsEncoder.encode(columns, values)),
					this.owner.getLargeMaxRows()));
		}

		@Override
		public void returnCount(long count) {
			this.result = StatementResult.of(count);
		}

	}

	/**
	 * A call of a procedure of the hook.
	 */
	public static final class Call extends DqlitePreparedStatement implements NoOutParameters, NoNamedParameters {

		Call(DqliteConnection connection, SqlStatement statement, boolean scrollable) {
			super(connection, statement, scrollable, GeneratedKeys.none());
		}

	}

}
