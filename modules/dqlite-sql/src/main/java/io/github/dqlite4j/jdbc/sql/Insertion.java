package io.github.dqlite4j.jdbc.sql;

import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * The target of an INSERT or REPLACE.
 *
 * @param schema the schema before the name, or {@code null}
 * @param table the name of the table, without quotes and schema
 * @param singleRow whether the statement inserts at most one row and never updates one,
 * so that the rowid of the last insert is that of its row
 */
public record Insertion(@Nullable String schema, String table, boolean singleRow) {

	private static final Set<String> INTO = Set.of("INTO");

	/**
	 * Keywords that can lead to several rows, or to an update.
	 */
	private static final Set<String> OTHERS = Set.of("SELECT", "UPDATE");

	/**
	 * Return the target of a statement.
	 * @param statement the statement
	 * @return the insertion, or {@code null} if the statement does not insert or has a
	 * RETURNING clause
	 */
	public static @Nullable Insertion of(SqlStatement statement) {
		if (statement.kind() != StatementKind.INSERT) {
			return null;
		}
		SqlTokens tokens = new SqlTokens(statement.sql());
		tokens.skipTo(INTO);
		tokens.skipOne();
		String schema = null;
		String table = tokens.takeName();
		if (tokens.skip('.')) {
			schema = table;
			table = tokens.takeName();
		}
		while (!tokens.isAtEndOfItem() && !tokens.isAny(OTHERS)) {
			tokens.skipOne();
		}
		return new Insertion(schema, table, tokens.isAtEnd());
	}

}
