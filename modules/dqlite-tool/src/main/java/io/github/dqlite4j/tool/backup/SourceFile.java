package io.github.dqlite4j.tool.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteJDBCLoader;

import io.github.dqlite4j.client.SequenceState;
import io.github.dqlite4j.client.backup.internal.VersionDatabases;
import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.jdbc.internal.backup.FileCheck;
import io.github.dqlite4j.jdbc.internal.sqlite.ScanningCheck;
import io.github.dqlite4j.jdbc.internal.sqlite.SchemaFunctions;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.node.internal.libraries.NativeDependency;
import io.github.dqlite4j.tool.backup.SchemaObject.Kind;

/**
 * A SQLite file, read by SQLite in one transaction, so that concurrent writes to the file
 * are not visible.
 */
public final class SourceFile implements Closeable {

	private static final List<String> ROW_ID_NAMES = List.of("rowid", "_rowid_", "oid");

	private static final String HAS_UNIQUE_INDEX_AND_LIKE = """
			SELECT EXISTS (SELECT 1 FROM pragma_index_list(%1$s) WHERE "unique")
				AND EXISTS (SELECT 1 FROM sqlite_schema
					WHERE tbl_name = %1$s AND type <> 'trigger' AND sql LIKE '%%like%%')""";

	/**
	 * A node may run on the same machine, so the check does not take all of many cores.
	 */
	private static final int CHECK_THREADS = Math.min(4, Runtime.getRuntime().availableProcessors());

	private final Path path;

	private final Connection connection;

	private boolean convertsDates;

	private SourceFile(Path path, Connection connection) {
		this.path = path;
		this.connection = connection;
	}

	/**
	 * Open a file.
	 * @param path the file
	 * @return the open file
	 * @throws IOException if it can't be read
	 * @throws SQLException if SQLite can't open it
	 */
	static SourceFile open(Path path) throws IOException, SQLException {
		return open(path, "Nothing was restored: ");
	}

	/**
	 * Open a file.
	 * @param outcome how the message begins if it is no database
	 */
	public static SourceFile open(Path path, String outcome) throws IOException, SQLException {
		FileKind.requireDatabase(path, outcome);
		NativeDependency.SQLITE_JDBC.load(path.toAbsolutePath().getParent(), SQLiteJDBCLoader::initialize);
		Connection connection = SchemaFunctions.openFile(path);
		boolean opened = false;
		try {
			connection.setAutoCommit(false);
			SourceFile file = new SourceFile(path, connection);
			file.number("PRAGMA schema_version");
			opened = true;
			return file;
		}
		finally {
			if (!opened) {
				connection.close();
			}
		}
	}

	/**
	 * Read dates and times through a {@link DateConversion}.
	 */
	void convertDates() throws SQLException {
		DateConversion.register(this.connection);
		this.convertsDates = true;
	}

	boolean convertsDates() {
		return this.convertsDates;
	}

	/**
	 * Return whether a file begins as a SQLite database.
	 */
	public static boolean isDatabase(Path file) throws IOException {
		return FileKind.isDatabase(file);
	}

	/**
	 * Return the file.
	 */
	public Path path() {
		return this.path;
	}

	/**
	 * Return the connection of SQLite's driver.
	 */
	public Connection connection() {
		return this.connection;
	}

	/**
	 * Check the pages, the rows and the entries of all indexes, of a file that is known
	 * to be a backup.
	 */
	FileCheck checkBackup() throws SQLException {
		return ScanningCheck.run(this.connection, this.path, CHECK_THREADS);
	}

	/**
	 * Return whether a table has a unique index, and its indexes were computed under
	 * {@code PRAGMA case_sensitive_like}. Its rows may not be unique otherwise.
	 */
	boolean needsCaseSensitiveLike(String table) throws SQLException {
		if (number(HAS_UNIQUE_INDEX_AND_LIKE.formatted(Quoting.literal(table))) == 0 || fitsItsIndexes(table)) {
			return false;
		}
		RestoreTarget.execute(this.connection, "PRAGMA case_sensitive_like = ON");
		try {
			return fitsItsIndexes(table);
		}
		finally {
			RestoreTarget.execute(this.connection, "PRAGMA case_sensitive_like = OFF");
		}
	}

	private boolean fitsItsIndexes(String table) throws SQLException {
		RestoreTarget.execute(this.connection, "PRAGMA ignore_check_constraints = ON");
		try {
			return numberIfComputable("SELECT count(*) FROM pragma_integrity_check(" + Quoting.literal(table)
					+ ") WHERE integrity_check <> 'ok'")
				.orElse(1) == 0;
		}
		finally {
			RestoreTarget.execute(this.connection, "PRAGMA ignore_check_constraints = OFF");
		}
	}

	/**
	 * Return the bytes that a table takes, without its indexes.
	 */
	long size(String table) throws SQLException {
		return number("SELECT pgsize FROM dbstat WHERE aggregate = TRUE AND name = " + Quoting.literal(table));
	}

	/**
	 * Return all objects of the schema that have a CREATE statement, in the order of
	 * their creation. Old events are left out, because nobody must get them again.
	 */
	public List<SchemaObject> objects() throws SQLException {
		Map<String, String> tableTypes = tableTypes();
		List<SchemaObject> objects = new ArrayList<>();
		try (Statement statement = this.connection.createStatement();
				ResultSet rows = statement.executeQuery(
						"SELECT type, name, tbl_name, sql FROM sqlite_schema" + " WHERE name <> '" + EventTable.NAME
								+ "' AND sql IS NOT NULL AND name NOT LIKE 'sqlite\\_%' ESCAPE '\\' ORDER BY rowid")) {
			while (rows.next()) {
				String name = rows.getString(2);
				Kind kind = switch (rows.getString(1)) {
					case "index" -> Kind.INDEX;
					case "view" -> Kind.VIEW;
					case "trigger" -> Kind.TRIGGER;
					default -> switch (tableTypes.getOrDefault(name, "table")) {
						case "virtual" -> Kind.VIRTUAL_TABLE;
						case "shadow" -> Kind.SHADOW_TABLE;
						default -> Kind.TABLE;
					};
				};
				objects.add(new SchemaObject(kind, name, rows.getString(3), rows.getString(4)));
			}
		}
		return objects;
	}

	private Map<String, String> tableTypes() throws SQLException {
		Map<String, String> types = new HashMap<>();
		try (Statement statement = this.connection.createStatement();
				ResultSet rows = statement.executeQuery("PRAGMA main.table_list")) {
			while (rows.next()) {
				types.put(rows.getString("name"), rows.getString("type"));
			}
		}
		return types;
	}

	/**
	 * Return the columns and the number of rows of a table.
	 * @param object a table, not a virtual one
	 */
	SourceTable table(SchemaObject object) throws SQLException {
		String quoted = Quoting.name(object.name());
		Set<String> all = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		List<String> columns = new ArrayList<>();
		Map<String, String> conversions = new HashMap<>();
		try (Statement statement = this.connection.createStatement();
				ResultSet rows = statement.executeQuery("PRAGMA main.table_xinfo(" + quoted + ")")) {
			while (rows.next()) {
				all.add(rows.getString("name"));
				if (rows.getInt("hidden") == 0) {
					columns.add(rows.getString("name"));
					String column = Quoting.name(rows.getString("name"));
					String conversion = this.convertsDates ? DateConversion.of(column, rows.getString("type")) : null;
					if (conversion != null) {
						conversions.put(column, conversion);
					}
				}
			}
		}
		String rowId = isWithoutRowId(object.name()) ? null
				: ROW_ID_NAMES.stream().filter((name) -> !all.contains(name)).findFirst().orElse(null);
		return new SourceTable(object.name(), columns, conversions, rowId,
				number("SELECT count(*) FROM main." + quoted), object.kind() == Kind.SHADOW_TABLE);
	}

	private boolean isWithoutRowId(String table) throws SQLException {
		try (Statement statement = this.connection.createStatement();
				ResultSet rows = statement.executeQuery("PRAGMA main.table_list(" + Quoting.name(table) + ")")) {
			return rows.next() && rows.getBoolean("wr");
		}
	}

	/**
	 * Return whether the database has versions.
	 */
	public boolean hasVersions() throws SQLException {
		return number("SELECT EXISTS (" + VersionDatabases.HAS_VERSIONS + ")") != 0;
	}

	/**
	 * Return whether the database was in the middle of a restore.
	 */
	public boolean isUnfinishedRestore() throws SQLException {
		return hasTable(RestoreTarget.JOURNAL);
	}

	/**
	 * Return the sequences with their counters.
	 * @param remedy what to say if the file with the counters is missing
	 */
	public List<SequenceState> sequences(Path counters, String remedy) throws IOException, SQLException {
		return SequencesRestore.states(this, counters, remedy);
	}

	/**
	 * Return whether there is a table of a name in lower case.
	 */
	public boolean hasTable(String name) throws SQLException {
		return texts("SELECT name FROM sqlite_schema WHERE type = 'table'").stream()
			.anyMatch((table) -> table.toLowerCase(Locale.ROOT).equals(name));
	}

	/**
	 * Return whether text is stored as UTF-8, so that its bytes can be copied unchanged.
	 */
	public boolean isUtf8() throws SQLException {
		return texts("PRAGMA encoding").equals(List.of("UTF-8"));
	}

	/**
	 * Return the first value of a query, or 0.
	 */
	public long number(String sql) throws SQLException {
		try (Statement statement = this.connection.createStatement(); ResultSet rows = statement.executeQuery(sql)) {
			return rows.next() ? rows.getLong(1) : 0;
		}
	}

	/**
	 * Run a query that may fail because of the schema or the rows.
	 * @return the number, or empty if the query fails in this way
	 */
	OptionalLong numberIfComputable(String sql) throws SQLException {
		try {
			return OptionalLong.of(number(sql));
		}
		catch (SQLException ex) {
			if (ex.getErrorCode() != SQLiteErrorCode.SQLITE_ERROR.code) {
				throw ex;
			}
			return OptionalLong.empty();
		}
	}

	/**
	 * Return the first column of a query.
	 */
	public List<String> texts(String sql) throws SQLException {
		return rows(sql).stream().map((row) -> row.get(0)).toList();
	}

	/**
	 * Return the rows of a query as texts.
	 */
	public List<List<String>> rows(String sql) throws SQLException {
		List<List<String>> texts = new ArrayList<>();
		try (Statement statement = this.connection.createStatement(); ResultSet rows = statement.executeQuery(sql)) {
			while (rows.next()) {
				List<String> row = new ArrayList<>();
				for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
					row.add(rows.getString(i));
				}
				texts.add(row);
			}
		}
		return texts;
	}

	@Override
	public void close() throws IOException {
		try {
			this.connection.close();
		}
		catch (SQLException ex) {
			throw new IOException("The file " + this.path + " can't be closed", ex);
		}
	}

}
