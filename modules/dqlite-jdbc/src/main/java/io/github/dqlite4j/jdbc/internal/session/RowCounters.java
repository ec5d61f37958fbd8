package io.github.dqlite4j.jdbc.internal.session;

import java.io.IOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.jdbc.internal.replay.Exchanges;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the values of {@code last_insert_rowid()} and {@code changes()} for a
 * connection. The engine counts per session, so its values are wrong after a session was
 * lost, and after a transaction has stepped aside. The driver then replaces the calls in
 * the SQL text with the correct values.
 */
public final class RowCounters {

	private long rowid;

	private boolean rowidWrongInSession;

	private Response.@Nullable Result lastInsert;

	private long changes;

	private boolean changesWrongInSession;

	/**
	 * The part of {@code total_changes()} that comes from stepping aside.
	 */
	private long surplus;

	/**
	 * Update the counters after a statement.
	 * @param statement the statement
	 * @param result the result
	 */
	public void ran(SqlStatement statement, Response.Result result) {
		if (statement.kind().countsRows()) {
			count(statement, result);
			this.changesWrongInSession = false;
			this.rowidWrongInSession &= !hasInserted(statement, result);
		}
	}

	/**
	 * Update the counters after a statement that returned rows or ran as a batch. The
	 * session then has the correct values.
	 * @param statement the statement
	 */
	public void ran(SqlStatement statement) {
		if (statement.kind().writes()) {
			this.changesWrongInSession = false;
			if (!statement.words().contains("UPDATE") && !statement.words().contains("DELETE")) {
				this.rowidWrongInSession = false;
			}
		}
	}

	/**
	 * Keep the values of a session that was lost after a commit.
	 * @param receipt its values after that commit
	 */
	void sessionLost(Response.Result receipt) {
		set(this.rowidWrongInSession ? this.rowid : receipt.lastInsertId(),
				this.changesWrongInSession ? this.changes : receipt.rowsAffected());
	}

	private void count(SqlStatement statement, Response.Result result) {
		this.changes = result.rowsAffected();
		if (hasInserted(statement, result)) {
			this.rowid = result.lastInsertId();
			this.lastInsert = result;
		}
	}

	/**
	 * Note that a replay has given an INSERT another rowid.
	 */
	public void moved(Response.Result before, Response.Result now) {
		if (before == this.lastInsert) {
			this.lastInsert = now;
			this.rowid = now.lastInsertId();
		}
	}

	private static boolean hasInserted(SqlStatement statement, Response.Result result) {
		return statement.kind() == StatementKind.INSERT && result.rowsAffected() > 0;
	}

	/**
	 * Return what the application would be told now.
	 */
	public Values read(Exchanges exchanges) throws IOException, EngineException {
		String sql = answer(SqlStatement.ofCatalog("SELECT last_insert_rowid(), changes(), total_changes()", 0))
			.statement()
			.sql();
		try (RowStream rows = exchanges.session().queryAfterSchemaCheck(sql, Parameters.NONE, exchanges.deadlines())) {
			rows.next();
			return new Values(rows.row().getLong(0), rows.row().getLong(1), rows.row().getLong(2));
		}
	}

	/**
	 * Hide the writes of the session since the values were read.
	 */
	public void restore(Values values, Exchanges exchanges) throws IOException, EngineException {
		this.surplus = 0;
		this.surplus = read(exchanges).total() - values.total();
		set(values.rowid(), values.changes());
	}

	void keepChanges(Values values) {
		this.changes = values.changes();
		this.changesWrongInSession = true;
	}

	private void set(long rowid, long changes) {
		this.rowid = rowid;
		this.changes = changes;
		this.rowidWrongInSession = true;
		this.changesWrongInSession = true;
	}

	/**
	 * Replace the calls with the given values.
	 */
	public static SqlStatement answer(SqlStatement statement, long rowid, long changes) {
		RowCounters counters = new RowCounters();
		counters.set(rowid, changes);
		return counters.answer(statement).statement();
	}

	/**
	 * Replace the calls for which the session would return wrong values.
	 * @param statement the statement
	 * @return the statement and its replaced calls, possibly none
	 */
	public Answers answer(SqlStatement statement) {
		String sql = statement.sql();
		SqlTokens tokens = new SqlTokens(sql);
		StringBuilder rewritten = new StringBuilder();
		int copied = 0;
		Map<String, String> calls = new HashMap<>();
		while (!tokens.isAtEnd()) {
			int start = tokens.start();
			String function = tokens.name(tokens.position()).toUpperCase(Locale.ROOT);
			tokens.next();
			Object number = numberOf(function);
			if (number != null && tokens.skip('(') && tokens.skip(')')) {
				String replacement = "( " + number + " )";
				rewritten.append(sql, copied, start).append(replacement);
				copied = tokens.previousEnd();
				calls.put(replacement, sql.substring(start, copied));
			}
		}
		return new Answers(statement.withSql(rewritten.append(sql, copied, sql.length()).toString()), calls);
	}

	private @Nullable Object numberOf(String function) {
		if (function.equals("TOTAL_CHANGES")) {
			// a new session counts from zero
			return (this.surplus != 0) ? "max(total_changes() - " + this.surplus + ", 0)" : null;
		}
		if (function.equals("LAST_INSERT_ROWID")) {
			return this.rowidWrongInSession ? this.rowid : null;
		}
		return (function.equals("CHANGES") && this.changesWrongInSession) ? this.changes : null;
	}

	/**
	 * The results of the three functions.
	 *
	 * @param rowid {@code last_insert_rowid()}
	 * @param changes {@code changes()}
	 * @param total {@code total_changes()}
	 */
	public record Values(long rowid, long changes, long total) {

		public Values withRowid(long other) {
			return new Values(other, this.changes, this.total);
		}

	}

	/**
	 * A statement with replaced calls.
	 *
	 * @param statement the statement to run
	 * @param calls the original calls by their replacements
	 */
	public record Answers(SqlStatement statement, Map<String, String> calls) {

		/**
		 * Restore the column names of the original statement.
		 */
		public void restoreNames(RowStream rows) {
			if (!this.calls.isEmpty()) {
				rows.rename(this::restored);
			}
		}

		private String restored(String column) {
			String name = column;
			for (Map.Entry<String, String> call : this.calls.entrySet()) {
				name = name.replace(call.getKey(), call.getValue());
			}
			return name;
		}

	}

}
