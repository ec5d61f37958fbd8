package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Finds the exact copies of a table that is about to be dropped. Scripts for SQLite
 * change a table by such a copy, and a merge has nothing to repeat for it.
 *
 * @param database the database of the branch
 */
record TableCopies(Database database) {

	private static final String CANDIDATES = """
			SELECT name FROM sqlite_schema WHERE type = 'table' AND rootpage > 0 AND name <> ? COLLATE NOCASE
			AND name NOT GLOB 'vc_*' AND (name = ? COLLATE NOCASE OR name NOT IN (SELECT name FROM vc_schema WHERE gone IS NULL))""";

	/**
	 * Return the tables that have the rows of one. They may lack columns, and have
	 * further ones with their defaults. A table without rows tells nothing, and has no
	 * copies.
	 * @param committed the one name of the last commit that a copy may have
	 */
	List<String> of(String table, String committed) throws SQLException {
		List<String> copies = new ArrayList<>();
		long rows = count(table);
		for (String candidate : this.database.strings(CANDIDATES, table, committed)) {
			if (rows > 0 && count(candidate) == rows && hasRowsOf(candidate, table)) {
				copies.add(candidate);
			}
		}
		return copies;
	}

	private long count(String table) throws SQLException {
		return Objects.requireNonNull(this.database.value(Long.class, "SELECT count(*) FROM " + Database.quote(table)));
	}

	private boolean hasRowsOf(String copy, String table) throws SQLException {
		List<String> columns = new ArrayList<>();
		List<String> expected = new ArrayList<>();
		this.database.forEach((row) -> {
			String column = Database.quote(row.getString(1));
			String added = HistoryColumns.LITERAL.matcher(row.getString(2)).matches() ? row.getString(2) : "NULL";
			columns.add(column);
			expected.add(row.getBoolean(3) ? column : added);
		}, """
				SELECT name, ifnull(dflt_value, ''), name COLLATE NOCASE IN (SELECT name FROM pragma_table_info(?))
				FROM pragma_table_info(?)""", table, copy);
		return digest(copy, columns).equals(digest(table, expected));
	}

	private String digest(String table, List<String> values) throws SQLException {
		return RowsDigest.of(this.database, table,
				values.stream().map((value) -> "CAST(" + value + " AS BLOB)").toList());
	}

}
