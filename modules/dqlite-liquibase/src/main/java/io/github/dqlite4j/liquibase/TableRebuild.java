package io.github.dqlite4j.liquibase;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.GeneratedIds;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Changes a table in ways that {@code ALTER TABLE} does not support: creates it again
 * with its rows, indexes and triggers, within the transaction.
 * <p>
 * SQLite can't disable foreign keys in a transaction. Instead, they are checked at its
 * end, and triggers protect rows of other tables from {@code ON DELETE} actions while the
 * table does not exist. The rows are copied to a new table with the old name, because
 * only this resolves the violations that SQLite has counted.
 */
final class TableRebuild {

	private static final String COPY = "liquibase_copy";

	/**
	 * SQLite searches for the referring rows of each row, which requires an index.
	 */
	private static final String INDEX = "CREATE INDEX liquibase_index_%1$d ON %2$s (%3$s)";

	private static final List<String> PROTECT = List.of(INDEX,
			"CREATE TRIGGER liquibase_delete_%1$d BEFORE DELETE ON %2$s BEGIN SELECT RAISE(IGNORE); END",
			"CREATE TRIGGER liquibase_update_%1$d BEFORE UPDATE ON %2$s BEGIN SELECT RAISE(IGNORE); END");

	private static final List<String> UNPROTECT = List.of("DROP INDEX IF EXISTS liquibase_index_%1$d",
			"DROP TRIGGER IF EXISTS liquibase_delete_%1$d", "DROP TRIGGER IF EXISTS liquibase_update_%1$d");

	private final Connection connection;

	private final String table;

	/**
	 * Create a rebuild.
	 * @param connection the connection, to read the schema
	 * @param table the name of the table
	 */
	TableRebuild(Connection connection, String table) {
		this.connection = connection;
		this.table = table;
	}

	/**
	 * Return the definition of the table.
	 * @return the definition, or {@code null} if there is no such table
	 */
	@Nullable CreateTable definition() throws SQLException {
		List<String[]> rows = query("SELECT sql FROM sqlite_schema WHERE type = 'table' AND name = ? COLLATE NOCASE",
				this.table);
		return rows.isEmpty() ? null : new CreateTable(rows.get(0)[0]);
	}

	boolean hasIndex(String name) throws SQLException {
		return !query("SELECT 1 FROM sqlite_schema WHERE type = 'index' AND name = ? COLLATE NOCASE", name).isEmpty();
	}

	/**
	 * Return the names of other tables with foreign keys to this one.
	 */
	List<String> referrers() throws SQLException {
		return names("""
				SELECT DISTINCT s.name FROM sqlite_schema s, pragma_foreign_key_list(s.name) k
				WHERE s.type = 'table' AND k."table" = ? COLLATE NOCASE AND s.name <> ? COLLATE NOCASE""", this.table,
				this.table);
	}

	/**
	 * Return the names of the indexes that contain a column.
	 */
	List<String> indexesOf(String column) throws SQLException {
		return names("""
				SELECT DISTINCT s.name FROM sqlite_schema s, pragma_index_info(s.name) i
				WHERE s.type = 'index' AND s.tbl_name = ? COLLATE NOCASE AND i.name = ? COLLATE NOCASE""", this.table,
				column);
	}

	private List<String> names(String sql, String... parameters) throws SQLException {
		return query(sql, parameters).stream().map((row) -> row[0]).toList();
	}

	/**
	 * Return the statements that change the definition of the table.
	 */
	List<String> script(CreateTable definition) throws SQLException {
		String name = Quoting.name(this.table);
		String columns = names("SELECT name FROM pragma_table_xinfo(?) WHERE hidden = 0 ORDER BY cid", this.table)
			.stream()
			.filter(definition::hasColumn)
			.map(Quoting::name)
			.collect(Collectors.joining(", "));
		List<String[]> references = query("""
				SELECT s.name, group_concat('"' || replace(k."from", '"', '""') || '"', ', '),
					group_concat(k."from", char(10))
				FROM sqlite_schema s, pragma_foreign_key_list(s.name) k
				WHERE s.type = 'table' AND k."table" = ? COLLATE NOCASE
				GROUP BY s.name, k.id""", this.table);
		List<String> script = new ArrayList<>();
		script.add("PRAGMA defer_foreign_keys = ON");
		addForEach(references, PROTECT, (row) -> true, script);
		script.add(SqlParser.verbatim("CREATE TABLE " + COPY + " AS SELECT " + columns + " FROM " + name));
		script.add("DROP TABLE " + name);
		script.add(definition.toString());
		addForEach(references, List.of(INDEX),
				(row) -> row[0].equalsIgnoreCase(this.table) && row[2].lines().allMatch(definition::hasColumn), script);
		// a foreign key can refer to a unique index
		addObjects("index", definition, script);
		script
			.add(SqlParser.verbatim("INSERT INTO " + name + " (" + columns + ") SELECT " + columns + " FROM " + COPY));
		script.add("DROP TABLE " + COPY);
		addForEach(references, UNPROTECT, (row) -> true, script);
		if (SqlTokens.all(definition.toString())
			.stream()
			.anyMatch((token) -> token.is("AUTOINCREMENT") || token.is("IDENTITY"))) {
			addLastId(GeneratedIds.firstId(definition.toString()) - 1, script);
		}
		addObjects("trigger", definition, script);
		return script;
	}

	private static void addForEach(List<String[]> references, List<String> templates, Predicate<String[]> condition,
			List<String> script) {
		for (int i = 0; i < references.size(); i++) {
			String[] row = references.get(i);
			if (condition.test(row)) {
				int number = i;
				templates.forEach((template) -> script.add(template.formatted(number, Quoting.name(row[0]), row[1])));
			}
		}
	}

	/**
	 * Create the indexes and triggers again, except for indexes of removed columns.
	 */
	private void addObjects(String type, CreateTable definition, List<String> script) throws SQLException {
		for (String[] object : query("SELECT sql, name FROM sqlite_schema WHERE tbl_name = ? COLLATE NOCASE "
				+ "AND type = ? AND sql IS NOT NULL ORDER BY rowid", this.table, type)) {
			if (names("SELECT name FROM pragma_index_info(?) WHERE name IS NOT NULL", object[1]).stream()
				.allMatch(definition::hasColumn)) {
				script.add(SqlParser.verbatim(object[0]));
			}
		}
	}

	/**
	 * Keep the last ID, so that IDs of deleted rows are not used again.
	 */
	private void addLastId(long least, List<String> script) throws SQLException {
		if (query("SELECT 1 FROM sqlite_schema WHERE name = ?", "sqlite_sequence").isEmpty()) {
			return;
		}
		for (String[] row : query("SELECT quote(name), seq FROM sqlite_sequence WHERE name = ? COLLATE NOCASE",
				this.table)) {
			script.add("DELETE FROM sqlite_sequence WHERE name = " + row[0]);
			script.add("INSERT INTO sqlite_sequence (name, seq) VALUES (" + row[0] + ", max(" + row[1] + ", " + least
					+ "))");
		}
	}

	private List<String[]> query(String sql, String... parameters) throws SQLException {
		try (PreparedStatement statement = this.connection.prepareStatement(SqlParser.verbatim(sql))) {
			for (int i = 0; i < parameters.length; i++) {
				statement.setString(i + 1, parameters[i]);
			}
			List<String[]> rows = new ArrayList<>();
			try (ResultSet result = statement.executeQuery()) {
				int columns = result.getMetaData().getColumnCount();
				while (result.next()) {
					String[] row = new String[columns];
					for (int i = 0; i < columns; i++) {
						row[i] = result.getString(i + 1);
					}
					rows.add(row);
				}
			}
			return rows;
		}
	}

}
