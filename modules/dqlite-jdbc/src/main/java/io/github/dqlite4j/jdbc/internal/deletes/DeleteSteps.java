package io.github.dqlite4j.jdbc.internal.deletes;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

import io.github.dqlite4j.jdbc.internal.syntax.Placeholders;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlStatement.Trait;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.StatementKind;

/**
 * The statements that stand for a translated DELETE that {@code OwnCascades} affect.
 * {@code DELETE FROM t WHERE n > 1 RETURNING name} becomes
 *
 * <pre>
 * SELECT count(*), json_group_array(_rowid_) FROM t WHERE n > 1   -- and locks them
 * SELECT name FROM t WHERE _rowid_ IN (SELECT value FROM json_each(?))
 * DELETE FROM t WHERE _rowid_ IN (SELECT value FROM json_each(?))
 * </pre>
 *
 * The condition is evaluated once, so it may be random or skip locked rows. Only if there
 * are too many rowids, the later statements repeat it.
 */
public final class DeleteSteps {

	private final SqlStatement statement;

	private final String with;

	private final String table;

	private final String tableName;

	private final String returning;

	/**
	 * A query of the rowids.
	 */
	private final String selection;

	/**
	 * Take a DELETE apart, as it would be sent.
	 */
	public DeleteSteps(SqlStatement statement) throws SQLException {
		this.statement = statement;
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

	/**
	 * Return the query that locks the rows, and selects their number and their rowids.
	 * {@code LIMIT -1} keeps the engine from locking a row before it has tested the
	 * condition.
	 * @param rowLocks whether the node can lock single rows
	 * @param most the number of rows above which the rowids are NULL
	 */
	public Step select(boolean rowLocks, int most) {
		boolean byRows = rowLocks && (this.statement.has(Trait.NAMES_LOCKS) || !this.statement.has(Trait.LOCKS_ROWS));
		return step(
				"SELECT count(*), CASE WHEN count(*) <= " + most
						+ " THEN json_group_array(dqlite_row) END FROM (SELECT * FROM (" + this.selection
						+ ") LIMIT -1 OFFSET 0)"
						+ (byRows ? " WHERE dqlite_lock_row('UPDATE', 'WAIT', " + Quoting.literal(this.tableName)
								+ ", dqlite_row)" : ""),
				StatementKind.QUERY, byRows ? Set.of(Trait.LOCKS_ROWS, Trait.NAMES_LOCKS) : Set.of(Trait.LOCKS_ROWS));
	}

	/**
	 * Return the query of what RETURNING asks for.
	 * @param listed whether the rowids are known
	 */
	public Step returned(boolean listed) {
		return step("SELECT " + this.returning + "\n" + selectedRows(listed), StatementKind.QUERY, Set.of());
	}

	/**
	 * Return the DELETE.
	 * @param listed whether the rowids are known
	 */
	public Step delete(boolean listed) {
		return step("DELETE " + selectedRows(listed), StatementKind.UPDATE, Set.of());
	}

	private String selectedRows(boolean listed) {
		return "FROM " + this.table + " WHERE _rowid_ IN (" + (listed
				? "SELECT value FROM json_each(?" + (this.statement.parameterCount() + 1) + ")" : this.selection) + ")";
	}

	private Step step(String sql, StatementKind kind, Set<Trait> further) {
		List<Integer> used = new ArrayList<>();
		String text = Placeholders.renumbered(this.with + sql,
				IntStream.rangeClosed(0, this.statement.parameterCount()).boxed().toList(), used);
		Set<Trait> traits = new HashSet<>(this.statement.traits());
		traits.remove(Trait.CASCADES_TO_OWN_ROWS);
		traits.addAll(further);
		List<String> words = (kind == StatementKind.QUERY) ? List.of("SELECT") : this.statement.words();
		return new Step(new SqlStatement(text, kind, words, null, used.size(), traits), used);
	}

	/**
	 * One of the statements.
	 *
	 * @param statement what to send
	 * @param values for each of its parameters, the index among the values of the DELETE.
	 * The one behind them means the rowids
	 */
	public record Step(SqlStatement statement, List<Integer> values) {
	}

}
