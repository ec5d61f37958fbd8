package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Attaches tables to their histories by triggers and views, and detaches them.
 *
 * @param database the database of the branch
 */
record Attachments(Database database) {

	private static final Logger logger = LoggerFactory.getLogger(Attachments.class);

	private HistoryColumns columns(int number) {
		return new HistoryColumns(this.database, number);
	}

	/**
	 * Adapt the history of an attached table to its columns.
	 * @param always whether to write the triggers and views even if no name has changed
	 */
	void follow(SchemaObject table, boolean always) throws SQLException {
		HistoryColumns columns = columns(table.history());
		TableShape shape = TableShape.of(this.database, table.name());
		List<String> known = columns.committed();
		Map<String, String> renamed = renamedColumns(table, known, shape);
		List<String> added = new ArrayList<>(shape.columns().subList(known.size(), shape.columns().size()));
		// the stored rows have NULL in a column that was dropped and added again
		if (!added.isEmpty()) {
			added.retainAll(this.database.strings("SELECT name FROM pragma_table_info(?) WHERE dflt_value IS NOT NULL",
					table.name()));
		}
		boolean reused = !added.isEmpty() && columns.everCommitted()
			.stream()
			.anyMatch((column) -> !renamed.containsKey(column) && added.stream().anyMatch(column::equalsIgnoreCase));
		if (reused || !renamed.isEmpty() && !renameAttached(table, renamed)) {
			detach(table);
		}
		else if (always || !renamed.isEmpty()) {
			connect(columns, table.name(), shape);
			recreateSummaries();
		}
	}

	/**
	 * Return the new names of the columns of an attached table, whose order is the same.
	 */
	private Map<String, String> renamedColumns(SchemaObject table, List<String> known, TableShape shape)
			throws SQLException {
		Map<String, String> renamed = new HashMap<>();
		for (int i = 0; i < known.size(); i++) {
			if (!known.get(i).equals(shape.columns().get(i))) {
				renamed.put(known.get(i), shape.columns().get(i));
				new RenamedColumns(this.database).add(table.name(), known.get(i), shape.columns().get(i));
			}
		}
		return renamed;
	}

	private boolean renameAttached(SchemaObject table, Map<String, String> renamed) throws SQLException {
		showPast(table.history());
		return rename(table.history(), table.name(), renamed);
	}

	boolean rename(int number, String table, Map<String, String> renamed) throws SQLException {
		try {
			columns(number).rename(renamed);
			return true;
		}
		catch (SQLSyntaxErrorException ex) {
			// the engine checks all views and triggers
			logger.warn(
					"The history of the columns {} of table {} starts over, because a view or trigger is invalid: {}",
					renamed.values(), table, ex.getMessage());
			return false;
		}
	}

	/**
	 * Drop all tables, views and triggers of a history.
	 */
	void drop(int number) throws SQLException {
		disconnect(number);
		this.database.run("DROP TABLE vc_d_" + number, "DROP TABLE vc_h_" + number,
				"DROP TABLE IF EXISTS vc_m_" + number);
		this.database.update("DELETE FROM vc_origin WHERE history = ?", number);
	}

	/**
	 * Drop the histories that neither a table nor a commit has.
	 */
	void dropUnused() throws SQLException {
		List<String> unused = new ArrayList<>(new OwnTables(this.database).named("vc_d_*"));
		unused.removeAll(this.database
			.strings("SELECT 'vc_d_' || history FROM vc_schema UNION SELECT 'vc_d_' || history FROM vc_live"));
		for (String table : unused) {
			drop(Integer.parseInt(table.substring("vc_d_".length())));
		}
		recreateSummaries();
	}

	/**
	 * Store all rows of a table, and drop its triggers.
	 */
	void detach(SchemaObject table) throws SQLException {
		HistoryColumns columns = columns(table.history());
		TableShape shape = TableShape.of(this.database, table.name());
		List<String> known = columns.committed();
		Map<String, String> renamed = renamedColumns(table, known, shape);
		List<String> earlier = columns.everCommitted();
		List<String> names = columns.names();
		String cells = names.stream()
			.map((column) -> (known.contains(column) || shape.columns().contains(column) && !earlier.contains(column))
					? Database.quote(renamed.getOrDefault(column, column)) : "NULL")
			.collect(Collectors.joining(", "));
		this.database.run("INSERT INTO vc_d_" + table.history() + " (vc_old, " + Database.quote(names) + ") SELECT 1, "
				+ cells + " FROM " + Database.quote(table.name()) + " WHERE 1 ON CONFLICT DO NOTHING");
		showPast(table.history());
	}

	/**
	 * Drop the triggers of a history, and let its views do without the table.
	 */
	private void showPast(int number) throws SQLException {
		disconnect(number);
		this.database.define(columns(number).sql().showPast());
		recreateSummaries();
	}

	/**
	 * Drop the triggers and views of a history. Those for users have the name that the
	 * table had when they were created.
	 */
	void disconnect(int number) throws SQLException {
		List<String> statements = new ArrayList<>(HistoryTable.detach(number));
		this.database.strings("""
				SELECT name FROM sqlite_schema WHERE type = 'view' AND (sql GLOB ('* vc_s_' || ?1 || ' *')
				AND (name GLOB 'dolt_history_*' OR name GLOB 'dolt_diff_*')
				OR sql GLOB ('* vc_h_' || ?1 || ' *') AND name GLOB 'dolt_blame_*')""", number)
			.forEach((view) -> statements.add("DROP VIEW " + Database.quote(view)));
		this.database.define(statements);
	}

	/**
	 * Let a history record a table, whose columns have the same names.
	 */
	HistoryTable connect(HistoryColumns columns, String table, TableShape shape) throws SQLException {
		columns.add(table, shape);
		disconnect(columns.number());
		columns.loosen(shape);
		HistoryTable history = columns.sql(table, shape);
		this.database.define(history.attach(new DisplacedRows(this.database, table), columns.mixedDecimals(history)));
		return history;
	}

	/**
	 * Attach a table to a history from a point on: its own, that of an earlier table with
	 * the same name and key, or a new one.
	 * @param taken the histories that belong to other tables
	 */
	HistoryTable attach(SchemaObject table, long point, Set<Integer> taken) throws SQLException {
		TableShape shape = TableShape.of(this.database, table.name());
		requireKeys(table, shape);
		if (table.history() != 0) {
			return connect(columns(table.history()), table.name(), shape);
		}
		Integer former = this.database.value(Integer.class,
				"SELECT history FROM vc_schema WHERE type = 'table' AND name = ? COLLATE NOCASE AND history > 0 ORDER BY born DESC, history DESC LIMIT 1",
				table.name());
		if (former != null && !taken.contains(former)) {
			renameColumns(former, table.name(), shape);
			if (shape.hasKeyOf(columns(former).stored())) {
				HistoryTable history = connect(columns(former), table.name(), shape);
				this.database.run(history.markNewRows());
				return history;
			}
		}
		requireOneCollation(table, shape);
		int number = new OwnTables(this.database).nextHistory();
		// a client of format 1 leaves these behind when it discards a history
		this.database.run("DROP TABLE IF EXISTS vc_m_" + number, "DELETE FROM vc_origin WHERE history = " + number);
		Set<String> untyped = new TreeSet<>(shape.columns());
		untyped.removeIf((column) -> !shape.definition(column).endsWith(" "));
		HistoryTable history = new HistoryTable(number, table.name(), shape, shape.columns(), point, untyped);
		this.database.define(history.create());
		this.database.define(history.attach(new DisplacedRows(this.database, table.name()), List.of()));
		return history;
	}

	/**
	 * Reject rows without a key. The engine allows them in a {@code TEXT PRIMARY KEY}.
	 */
	private void requireKeys(SchemaObject table, TableShape shape) throws SQLException {
		if (this.database.exists("SELECT 1 FROM " + Database.quote(table.name()) + " WHERE "
				+ shape.key().keySet().stream().map(Database::quote).collect(Collectors.joining(" IS NULL OR "))
				+ " IS NULL")) {
			throw new SQLException(
					"Table '" + table.name() + "' can't be versioned, because its key " + shape.key().keySet()
							+ " is NULL in some rows: set their keys, or exclude the table with dolt_ignore",
					SqlState.NOT_NULL_VIOLATION);
		}
	}

	/**
	 * Reject a key such as {@code PRIMARY KEY (n COLLATE NOCASE)}. A reset or a merge
	 * would look for its rows by the collation of the column, and find the wrong ones.
	 */
	private void requireOneCollation(SchemaObject table, TableShape shape) throws SQLException {
		for (TableDefinition.Column column : TableDefinition.parse(table.sql()).columns()) {
			if (shape.hasOwnCollationFor(column)) {
				throw new SQLException(
						"Table '" + table.name()
								+ "' can't be versioned, because its primary key has another collation than the column "
								+ column.name() + ": declare it for the column, or exclude the table with dolt_ignore",
						SqlState.NOT_SUPPORTED);
			}
		}
	}

	/**
	 * Rename columns of a history like those of its detached table, so that their rows
	 * can be compared.
	 */
	private void renameColumns(int number, String table, TableShape shape) throws SQLException {
		Map<String, String> names = new RenamedColumns(this.database).in(table, shape.columns());
		List<String> known = columns(number).names();
		List<String> committed = columns(number).committed();
		Map<String, String> renamed = new HashMap<>();
		for (String former : known) {
			String present = shape.columns()
				.stream()
				.filter(former::equalsIgnoreCase)
				.findFirst()
				.orElse(names.getOrDefault(former, former));
			boolean free = !known.contains(present) || committed.contains(former) && !committed.contains(present);
			if (free && !renamed.containsValue(present)) {
				renamed.put(former, present);
			}
		}
		rename(number, table, renamed);
	}

	/**
	 * Recreate the views over all tables after these have changed.
	 */
	void recreateSummaries() throws SQLException {
		Map<Integer, String> histories = new TreeMap<>();
		this.database.query(SchemaObject::read, "SELECT * FROM vc_live")
			.stream()
			.filter((table) -> table.history() != 0)
			.forEach((table) -> histories.put(table.history(), table.name()));
		Map<Integer, String> all = new TreeMap<>();
		this.database.forEach((row) -> all.put(row.getInt(1), row.getString(2)), """
				SELECT history, name FROM vc_schema WHERE history > 0
				AND 'vc_s_' || history IN (SELECT name FROM sqlite_schema)""");
		this.database.define(VersionTables.summaries(histories, all));
	}

}
