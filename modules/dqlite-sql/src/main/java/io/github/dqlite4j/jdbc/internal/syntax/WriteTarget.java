package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.Set;

import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import org.jspecify.annotations.Nullable;

/**
 * The table that an INSERT, REPLACE, UPDATE or DELETE writes.
 *
 * @param schema the schema before the name, or {@code null}
 * @param table the name of the table, without quotes and schema
 * @param singleRow whether the statement inserts at most one row and never updates one,
 * so that the rowid of the last insert is that of its row
 */
public record WriteTarget(@Nullable String schema, String table, boolean singleRow) {

	private static final Set<String> BEFORE_TABLE = Set.of("INTO", "UPDATE", "FROM");

	/**
	 * Keywords that can lead to several rows, or to an update.
	 */
	private static final Set<String> OTHERS = Set.of("SELECT", "UPDATE");

	/**
	 * Return the target of a statement.
	 * @param statement the statement
	 * @return the target, or {@code null} if the statement writes no rows or has a
	 * RETURNING clause
	 */
	public static @Nullable WriteTarget of(SqlStatement statement) {
		boolean inserts = statement.kind() == StatementKind.INSERT;
		if (!inserts && statement.kind() != StatementKind.UPDATE) {
			return null;
		}
		SqlTokens tokens = new SqlTokens(statement.sql());
		tokens.skipTo(BEFORE_TABLE);
		tokens.skipOne();
		if (tokens.skip("OR")) {
			tokens.skipOne();
		}
		String schema = null;
		String table = tokens.takeName();
		if (tokens.skip('.')) {
			schema = table;
			table = tokens.takeName();
		}
		while (inserts && !tokens.isAtEndOfItem() && !tokens.isAny(OTHERS)) {
			tokens.skipOne();
		}
		return new WriteTarget(schema, table, inserts && tokens.isAtEnd());
	}

}
