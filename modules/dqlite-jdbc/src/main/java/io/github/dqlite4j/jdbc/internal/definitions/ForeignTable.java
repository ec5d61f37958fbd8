package io.github.dqlite4j.jdbc.internal.definitions;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.schema.SchemaSession;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.TableDefinition;

/**
 * A CREATE TABLE in the spelling of SQLite. Its expressions are not yet translated.
 * Columns keep their order, and constraints follow them.
 *
 * @param sql the statement
 * @param before the statements to run before it, for the sequences of its columns
 * @param after those to run afterwards, for its indexes and triggers
 */
public record ForeignTable(String sql, List<String> before, List<String> after) {

	/**
	 * Words before TABLE that only say where the rows are kept.
	 */
	private static final Set<String> STORAGE = Set.of("UNLOGGED", "CACHED", "MEMORY", "GLOBAL", "LOCAL");

	/**
	 * Translate a statement without running anything.
	 * @param createTable the statement as PostgreSQL, MySQL, H2 or SQLite writes it
	 * @param session reads the enums and sequences
	 * @throws SQLException if it has a construct without an equivalent
	 */
	public static ForeignTable of(String createTable, SchemaSession session) throws SQLException {
		return of(createTable, Surroundings.of(session));
	}

	/**
	 * Return whether an item of a table is a constraint or one of MySQL's indexes.
	 */
	public static boolean isConstraint(String item) {
		return ForeignConstraint.isOne(item);
	}

	static ForeignTable of(String sql, Surroundings surroundings) throws SQLException {
		SqlTokens tokens = new SqlTokens(sql);
		Edits edits = new Edits(sql);
		String name = takeHead(tokens, edits);
		if (tokens.isAt("SELECT")) {
			// MySQL needs no AS
			edits.replace(tokens.start(), tokens.start(), "AS");
		}
		if (tokens.skip("AS")) {
			Views.takeQuery(tokens, edits);
		}
		if (!tokens.is('(')) {
			return new ForeignTable(edits.text(), List.of(), List.of());
		}
		TableDefinition table = TableDefinition.parse(sql);
		int end = table.body().end();
		if (end == sql.length() || lacksItem(sql, table, surroundings)) {
			// the engine names the mistake
			return new ForeignTable(sql, List.of(), List.of());
		}
		List<String> key = primaryKey(sql, table);
		TableParts parts = new TableParts(name, TableOptions.of(sql.substring(end + 1)), surroundings, key,
				new ArrayList<>(), new ArrayList<>());
		String head = edits.text();
		head = head.substring(0, head.length() - (sql.length() - table.body().start()));
		return new ForeignTable(head + body(sql, table, parts) + ")" + parts.options().kept(), parts.before(),
				parts.after());
	}

	/**
	 * Return whether a comma has nothing before or behind it. H2 used to allow one at the
	 * end.
	 */
	private static boolean lacksItem(String sql, TableDefinition table, Surroundings surroundings) {
		List<String> items = table.items().stream().map((item) -> item.span().of(sql)).toList();
		int empty = items.indexOf("");
		return empty >= 0 && (empty == 0 || empty < items.size() - 1 || surroundings.isStrict());
	}

	private static String takeHead(SqlTokens tokens, Edits edits) throws SQLException {
		while (!tokens.isAtEnd() && !tokens.skip("TABLE")) {
			int start = tokens.start();
			if (tokens.skipAny(STORAGE)) {
				edits.remove(start, tokens.previousEnd());
			}
			else {
				tokens.next();
			}
		}
		tokens.skip("IF", "NOT", "EXISTS");
		String name = ForeignColumn.takeName(tokens, edits);
		while (tokens.skip('.')) {
			name = ForeignColumn.takeName(tokens, edits);
		}
		if (tokens.isAt("PARTITION", "OF")) {
			throw Refusals.unsupported("PARTITION OF", "a table has no partitions: keep all rows in one table");
		}
		int position = tokens.position();
		boolean listed = tokens.skip('(');
		if (tokens.skip("LIKE") && (!listed || ColumnType.take(tokens).listed() == null)) {
			throw Refusals.unsupported("CREATE TABLE with LIKE", "repeat the columns, or copy them without their "
					+ "constraints: CREATE TABLE name AS SELECT * FROM other WHERE false");
		}
		tokens.returnTo(position);
		return name;
	}

	private static List<String> primaryKey(String sql, TableDefinition table) {
		for (TableDefinition.Item item : table.items()) {
			String text = item.span().of(sql);
			SqlTokens tokens = new SqlTokens(text);
			String name = tokens.takeName();
			ColumnType.take(tokens);
			while (!tokens.isAtEnd() && !tokens.isAt("PRIMARY") && !tokens.isAt("KEY")) {
				if (!tokens.skip("UNIQUE", "KEY") && !tokens.skip("REFERENCES", "KEY")
						&& !tokens.skip("CONSTRAINT", "KEY") && !tokens.skip("DEFAULT", "KEY")) {
					tokens.skipOne();
				}
			}
			List<String> key = ForeignConstraint.isOne(text) ? ForeignConstraint.primaryKey(text)
					: tokens.isAtEnd() ? List.of() : List.of(name);
			if (!key.isEmpty()) {
				return key;
			}
		}
		return List.of();
	}

	private static String body(String sql, TableDefinition table, TableParts parts) throws SQLException {
		List<String> columns = new ArrayList<>();
		List<String> constraints = new ArrayList<>();
		for (TableDefinition.Item item : table.items()) {
			String text = item.span().of(sql);
			boolean constraint = ForeignConstraint.isOne(text);
			String translated = constraint ? ForeignConstraint.translate(text, parts)
					: ForeignColumn.translate(text, parts);
			if (!translated.isBlank()) {
				(constraint ? constraints : columns).add(sql.substring(item.padded().start(), item.span().start())
						+ translated + sql.substring(item.span().end(), item.padded().end()));
			}
		}
		columns.addAll(constraints);
		return String.join(",", columns);
	}

}
