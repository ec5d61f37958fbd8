package io.github.dqlite4j.versions.sql;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.internal.DataUsage;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.changes.AffectedTables;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.hook.Execution;
import io.github.dqlite4j.jdbc.internal.schema.EnumColumn;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.versions.history.TableChange;
import io.github.dqlite4j.versions.internal.storage.AlterationLog;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Repository;

/**
 * Runs the statements that change or drop a table, or give it a trigger or a unique
 * index, so that its history stays complete.
 *
 * @param connection a connection to the branch
 * @param listener is told what happens to each table
 */
record TableChanges(Connection connection, BiConsumer<String, ColumnChange> listener) {

	private static final String ENUMS = "SELECT t.name, c.type FROM sqlite_schema t CROSS JOIN pragma_table_info(t.name) c "
			+ "WHERE t.type = 'table' AND instr(t.sql, '%1$s') AND c.type GLOB '%1$s *'".formatted(EnumColumn.TYPE);

	static boolean concern(SqlStatement statement) {
		List<String> words = statement.words();
		return words.size() > 1 && switch (words.get(0)) {
			case "ALTER", "DROP", "RENAME" -> words.get(1).equals("TABLE") || words.get(1).equals("TYPE");
			case "CREATE" -> words.get(1).equals("UNIQUE") || words.get(1).equals("TRIGGER")
					|| words.size() > 3 && words.subList(1, 4).equals(List.of("OR", "REPLACE", "TRIGGER"));
			default -> false;
		};
	}

	void run(SqlText text, Execution execution) throws SQLException {
		AffectedTables affected = AffectedTables.of(execution.statement());
		try {
			run(text, execution, affected);
		}
		catch (SQLException ex) {
			if (!text.has(0, "drop", "table") || !SqlState.DISK_FULL.equals(ex.getSQLState())) {
				throw ex;
			}
			String calls = affected.tables()
				.stream()
				.map((table) -> "CALL dolt_rm('--cached', " + Quoting.literal(table) + ")")
				.collect(Collectors.joining("; "));
			throw new SQLException(
					"There is no room to keep the dropped rows in the history. To give up their history, first run "
							+ calls + ". The cause: " + ex.getMessage(),
					SqlState.DISK_FULL, ex.getErrorCode(), ex);
		}
	}

	private void run(SqlText text, Execution execution, AffectedTables affected) throws SQLException {
		try (TableChange change = new TableChange(this.connection)) {
			Database database = new Database(this.connection);
			AlterationLog log = ((text.has(0, "alter") || text.has(0, "drop", "table"))
					&& Repository.isInitialized(database)) ? new AlterationLog(database) : null;
			if (log != null && text.has(0, "drop")) {
				// the rows move to the history before their pages are free
				database.atomically(() -> database.strings(DataUsage.MAINTENANCE));
			}
			if (log != null) {
				log.discardOutdated();
			}
			Collection<String> tables = text.has(1, "type") ? beforeChangeOfEnum(text) : affected.tables();
			for (String table : affected.tables()) {
				if (affected.takesValues()) {
					TableChange.saveRows(this.connection, table);
				}
				for (Map.Entry<String, String> column : affected.renamedColumns().entrySet()) {
					TableChange.recordRename(this.connection, table, column.getKey(), column.getValue());
				}
			}
			if (log != null) {
				log.observe(execution, tables, this.listener);
			}
			else {
				execution.proceed();
			}
			change.complete();
		}
	}

	/**
	 * Return the tables with an enum that a statement names, because the driver changes
	 * them with it. Their rows are saved if it may drop a column.
	 */
	private Set<String> beforeChangeOfEnum(SqlText text) throws SQLException {
		Set<String> tables = new LinkedHashSet<>();
		try (Statement statement = this.connection.createStatement(); ResultSet rows = statement.executeQuery(ENUMS)) {
			while (rows.next()) {
				String type = EnumColumn.name(rows.getString(2));
				if (SqlTokens.all(text.sql()).stream().anyMatch((token) -> token.name().equalsIgnoreCase(type))) {
					tables.add(rows.getString(1));
				}
			}
		}
		if (text.has(0, "drop")) {
			for (String table : tables) {
				TableChange.saveRows(this.connection, table);
			}
		}
		return tables;
	}

}
