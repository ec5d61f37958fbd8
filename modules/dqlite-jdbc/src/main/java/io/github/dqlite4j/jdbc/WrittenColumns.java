package io.github.dqlite4j.jdbc;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.github.dqlite4j.jdbc.metadata.CatalogColumn;
import io.github.dqlite4j.jdbc.metadata.CatalogColumns;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Finds the columns to which parameters are written unchanged, as in {@code INSERT INTO
 * t (…) VALUES (?, …)} and {@code SET column = ?}. Parameters in expressions are not
 * included.
 */
final class WrittenColumns {

	private static final Set<String> VERBS = Set.of("INTO", "UPDATE");

	private static final Set<String> SET = Set.of("SET");

	private static final Set<String> CLAUSES = Set.of("FROM", "WHERE", "RETURNING");

	private final SqlTokens tokens;

	private final Map<String, CatalogColumn> columns = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	private final Map<Integer, CatalogColumn> written = new HashMap<>();

	private WrittenColumns(SqlTokens tokens) {
		this.tokens = tokens;
	}

	/**
	 * Find the columns.
	 * @param sql a statement that writes
	 * @param connection the connection that reads the table's definition
	 * @return the columns by parameter number, starting at 1
	 * @throws SQLException if the table's definition can't be read
	 */
	static Map<Integer, CatalogColumn> find(String sql, DqliteConnection connection) throws SQLException {
		WrittenColumns columns = new WrittenColumns(new SqlTokens(sql));
		columns.read(connection);
		return columns.written;
	}

	private void read(DqliteConnection connection) throws SQLException {
		this.tokens.skipTo(VERBS);
		this.tokens.skipOne();
		if (this.tokens.skip("OR")) {
			this.tokens.skipOne();
		}
		String table = this.tokens.takeQualifiedName();
		List<CatalogColumn> all = table.isEmpty() ? List.of() : CatalogColumns.described(connection, table);
		all.forEach((column) -> this.columns.put(column.name(), column));
		if (this.tokens.skip("AS")) {
			this.tokens.takeName();
		}
		List<String> names = this.tokens.is('(') ? this.tokens.takeNames()
				: all.stream().filter((column) -> !column.generated()).map(CatalogColumn::name).toList();
		if (this.tokens.skip("VALUES")) {
			while (this.tokens.skip('(')) {
				row(names);
			}
		}
		this.tokens.skipTo(SET);
		while (this.tokens.skip("SET") || this.tokens.skip(',')) {
			String name = this.tokens.takeName();
			value(this.tokens.skip('=') ? name : "");
		}
	}

	private void row(List<String> names) {
		int index = 0;
		do {
			value((index < names.size()) ? names.get(index) : "");
			index++;
		}
		while (this.tokens.skip(','));
		this.tokens.skip(')');
		this.tokens.skip(',');
	}

	/**
	 * Store the column if its value is only a parameter, and move past the value.
	 */
	private void value(String column) {
		int parameter = this.tokens.takeParameter();
		CatalogColumn target = this.columns.get(column);
		if (parameter > 0 && target != null && (this.tokens.isAtEndOfItem() || this.tokens.isAny(CLAUSES))) {
			this.written.put(parameter, target);
		}
		while (!this.tokens.isAtEndOfItem()) {
			this.tokens.skipOne();
		}
	}

}
