package io.github.dqlite4j.versions.internal.storage;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.internal.Sha256;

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
		return checksum(copy, columns) == checksum(table, expected);
	}

	/**
	 * The sum does not depend on the order of the rows. Sorting them could exceed the
	 * memory that a node allows a statement.
	 */
	private long checksum(String table, List<String> values) throws SQLException {
		MessageDigest digest = Sha256.newDigest();
		LongAdder sum = new LongAdder();
		String cells = values.stream().map((value) -> "CAST(" + value + " AS BLOB)").collect(Collectors.joining(", "));
		this.database.forEach((row) -> {
			for (int i = 1; i <= values.size(); i++) {
				byte[] value = row.getBytes(i);
				digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, (value != null) ? value.length : -1));
				if (value != null) {
					digest.update(value);
				}
			}
			sum.add(ByteBuffer.wrap(digest.digest()).getLong());
		}, "SELECT " + cells + " FROM " + Database.quote(table));
		return sum.sum();
	}

}
