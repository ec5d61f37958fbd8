package io.github.dqlite4j.jdbc.internal.execution;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.syntax.Placeholders;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.transaction.RowLocks;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlStatement.Trait;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.ValueType;
import org.jspecify.annotations.Nullable;

/**
 * Runs a DELETE that {@linkplain Trait#CASCADES_TO_OWN_ROWS cascades to its own rows}.
 * Queries lock, count and return the rows before any of them is deleted. So
 * {@code DELETE FROM t WHERE n > 1 RETURNING name} becomes
 *
 * <pre>
 * SELECT count(*), json_group_array(_rowid_) FROM t WHERE n > 1   -- and locks them
 * SELECT name FROM t WHERE _rowid_ IN (SELECT value FROM json_each(?))
 * DELETE FROM t WHERE _rowid_ IN (SELECT value FROM json_each(?))
 * </pre>
 *
 * The condition is evaluated once, so it may be random or skip locked rows. Only if the
 * rowids don't fit into a message, the later statements repeat it.
 */
final class SelectedDelete {

	/**
	 * More bytes than any rowid takes in JSON.
	 */
	private static final int ROWID_LENGTH = 32;

	private final StatementExecutor executor;

	private final Cluster cluster;

	private final SqlStatement statement;

	private final Parameters parameters;

	private final Deadline deadline;

	private final String with;

	private final String table;

	private final String tableName;

	private final String returning;

	/**
	 * A query of the rowids.
	 */
	private String selection;

	private @Nullable String rowids;

	SelectedDelete(StatementExecutor executor, Cluster cluster, SqlStatement statement, Parameters parameters,
			Deadline deadline) throws SQLException {
		this.executor = executor;
		this.cluster = cluster;
		this.statement = statement;
		this.parameters = parameters;
		this.deadline = deadline;
		String sql = Placeholders.numbered(statement.sql(), false);
		SqlTokens tokens = new SqlTokens(sql);
		tokens.skipTo(Set.of("DELETE"));
		this.with = sql.substring(0, tokens.start());
		tokens.skip("DELETE", "FROM");
		int start = tokens.start();
		this.tableName = tokens.takeQualifiedName();
		this.table = tokens.since(start);
		tokens.skipTo(Set.of("RETURNING"));
		String rows = tokens.since(start);
		tokens.skip("RETURNING");
		start = tokens.start();
		tokens.skipTo(Set.of("ORDER", "LIMIT"));
		this.returning = sql.substring(start, tokens.start());
		this.selection = "SELECT _rowid_ AS dqlite_row FROM " + rows + " " + sql.substring(tokens.start()) + "\n";
	}

	Response.Result execute() throws SQLException {
		return Atomically.writing(this.executor, this.statement, false, this.deadline, () -> {
			long count = select();
			return new Response.Result(delete().lastInsertId(), count);
		});
	}

	RowStream query() throws SQLException {
		return Atomically.writing(this.executor, this.statement, false, this.deadline, () -> {
			select();
			Sent query = sent("SELECT " + this.returning + "\n" + selectedRows(), StatementKind.QUERY, Set.of());
			RowStream rows = this.executor.query(query.statement, query.values, this.deadline);
			this.executor.reading(() -> {
				rows.bufferWrite();
				return true;
			});
			delete();
			return rows;
		});
	}

	/**
	 * Lock the rows, and note which they are. {@code LIMIT -1} keeps the engine from
	 * locking a row before it has tested the condition.
	 * @return their number
	 */
	private long select() throws SQLException {
		boolean byRows = RowLocks.areOffered(this.cluster)
				&& (this.statement.has(Trait.NAMES_LOCKS) || !this.statement.has(Trait.LOCKS_ROWS));
		Sent query = sent(
				"SELECT count(*), CASE WHEN count(*) <= " + this.cluster.options().maxMessageSize() / ROWID_LENGTH
						+ " THEN json_group_array(dqlite_row) END FROM (SELECT * FROM (" + this.selection
						+ ") LIMIT -1 OFFSET 0)"
						+ (byRows ? " WHERE dqlite_lock_row('UPDATE', 'WAIT', " + Quoting.literal(this.tableName)
								+ ", dqlite_row)" : ""),
				StatementKind.QUERY, byRows ? Set.of(Trait.LOCKS_ROWS, Trait.NAMES_LOCKS) : Set.of(Trait.LOCKS_ROWS));
		return Objects.requireNonNull(this.executor.first(query.statement, query.values, this.deadline, (row) -> {
			if (row.type(1) != ValueType.NULL) {
				this.rowids = row.getText(1);
				this.selection = "SELECT value FROM json_each(?" + (this.parameters.count() + 1) + ")";
			}
			return row.getLong(0);
		}));
	}

	private Response.Result delete() throws SQLException {
		Sent delete = sent("DELETE " + selectedRows(), StatementKind.UPDATE, Set.of());
		return this.executor.execute(delete.statement, delete.values, this.deadline);
	}

	private String selectedRows() {
		return "FROM " + this.table + " WHERE _rowid_ IN (" + this.selection + ")";
	}

	/**
	 * Return a statement with those values that it uses.
	 */
	private Sent sent(String sql, StatementKind kind, Set<Trait> further) {
		List<Integer> used = new ArrayList<>();
		int count = this.parameters.count();
		String text = Placeholders.renumbered(this.with + sql, IntStream.rangeClosed(0, count).boxed().toList(), used);
		@Nullable Object[] values = new Object[used.size()];
		for (int i = 0; i < values.length; i++) {
			values[i] = (used.get(i) < count) ? this.parameters.value(used.get(i)) : this.rowids;
		}
		Set<Trait> traits = new HashSet<>(this.statement.traits());
		traits.remove(Trait.CASCADES_TO_OWN_ROWS);
		traits.addAll(further);
		List<String> words = (kind == StatementKind.QUERY) ? List.of("SELECT") : this.statement.words();
		return new Sent(new SqlStatement(text, kind, words, null, values.length, traits),
				Parameters.forSchema(this.parameters.schemaVersion(), values));
	}

	private record Sent(SqlStatement statement, Parameters values) {
	}

}
