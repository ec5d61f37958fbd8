package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the tables of a database while they are created, changed and dropped.
 * <p>
 * A table with a history is attached: its triggers store the old content of changed rows.
 * Before its definition is changed or it is dropped, the table is detached: all rows are
 * stored and the triggers dropped. The next commit compares the table with the stored
 * rows and attaches it again.
 */
public final class TrackedSchema {

	private static final Pattern LITERAL = Pattern.compile("[-+]?[0-9.]+|'([^']|'')*'|TRUE|FALSE",
			Pattern.CASE_INSENSITIVE);

	private static final Logger logger = LoggerFactory.getLogger(TrackedSchema.class);

	private final Database database;

	private final History history;

	TrackedSchema(Database database) {
		this.database = database;
		this.history = new History(database);
	}

	/**
	 * Return the current definitions.
	 */
	public Set<SchemaObject> live() throws SQLException {
		return new LinkedHashSet<>(this.database.query(SchemaObject::read, "SELECT * FROM vc_live"));
	}

	/**
	 * Detect changes of table definitions by clients without this module.
	 * @return the names of the tables whose definition has changed since the last commit
	 */
	Set<String> detectChanges() throws SQLException {
		Set<String> redefined = redefined();
		if (redefined.isEmpty()) {
			return redefined;
		}
		Map<String, SchemaObject> live = History.tables(live());
		for (SchemaObject former : this.history.tables(Long.MAX_VALUE).values()) {
			SchemaObject table = live.values()
				.stream()
				.filter((candidate) -> candidate.history() == former.history())
				.findFirst()
				.orElse(null);
			if (table == null) {
				discardIncompleteHistory(former);
			}
			// if columns were only added, the stored rows remain valid
			else if (!table.name().equals(former.name())
					|| !startsWith(TableShape.of(this.database, table.name()).columns(), knownColumns(former))) {
				detach(table);
			}
		}
		return redefined();
	}

	/**
	 * Return the names of the tables whose definition differs from the last commit.
	 */
	public Set<String> redefined() throws SQLException {
		return new HashSet<>(this.database.strings("SELECT name FROM vc_redefined"));
	}

	/**
	 * Discard the history of a table that was dropped without being detached. It is
	 * incomplete, because the last rows were not stored.
	 */
	private void discardIncompleteHistory(SchemaObject table) throws SQLException {
		if (this.database.exists("SELECT 1 FROM sqlite_schema WHERE name = ?", "vc_w_" + table.history())) {
			logger.warn("The history of table {} is lost: a client without versions=true has dropped the table",
					table.name());
			this.database.define(pastOf(table).detach());
			this.database.run("DROP TABLE vc_d_" + table.history(), "DROP TABLE vc_h_" + table.history());
			this.database.update("UPDATE vc_schema SET history = ? WHERE history = ?", History.LOST, table.history());
			recreateSummaries();
		}
	}

	/**
	 * Return the columns that the triggers of a table use, even if the table was renamed.
	 */
	private List<String> knownColumns(SchemaObject table) throws SQLException {
		return this.database.strings(
				"SELECT j.value FROM vc_schema s JOIN json_each(s.columns) j WHERE s.gone IS NULL AND s.history = ? "
						+ "ORDER BY j.key",
				table.history());
	}

	private static boolean startsWith(List<String> columns, List<String> beginning) {
		return columns.size() >= beginning.size() && columns.subList(0, beginning.size()).equals(beginning);
	}

	/**
	 * Store all rows of a table, and drop its triggers.
	 */
	public void detach(SchemaObject table) throws SQLException {
		List<String> known = knownColumns(table);
		// a client may have renamed columns, but their order is the same
		List<String> present = TableShape.of(this.database, table.name()).columns().subList(0, known.size());
		for (int i = 0; i < known.size(); i++) {
			if (!known.get(i).equals(present.get(i))) {
				new RenamedColumns(this.database).add(table.name(), known.get(i), present.get(i));
			}
		}
		this.database.run("INSERT INTO vc_d_" + table.history() + " (vc_old, " + Database.quote(known) + ") SELECT 1, "
				+ Database.quote(present) + " FROM " + Database.quote(table.name())
				+ " WHERE 1 ON CONFLICT DO NOTHING");
		HistoryTable past = pastOf(table);
		this.database.define(past.detach());
		this.database.define(past.showPast());
		recreateSummaries();
	}

	/**
	 * Return the SQL for a history that does not use the table itself, which may have
	 * been renamed.
	 */
	private HistoryTable pastOf(SchemaObject table) throws SQLException {
		String name = this.database.value(String.class,
				"SELECT name FROM vc_schema WHERE type = 'table' AND gone IS NULL AND history = ?", table.history());
		return sqlOf(table.history(), (name != null) ? name : table.name(),
				TableShape.ofPast(this.database, "vc_d_" + table.history()));
	}

	/**
	 * Recreate the views over all tables after these have changed.
	 */
	void recreateSummaries() throws SQLException {
		Map<Integer, String> histories = new TreeMap<>();
		live().stream()
			.filter((table) -> table.history() != 0)
			.forEach((table) -> histories.put(table.history(), table.name()));
		this.database.define(VersionTables.summaries(histories));
	}

	private List<String> columns(int number) throws SQLException {
		return this.database.strings("SELECT name FROM pragma_table_info(?) WHERE name <> 'vc_old' ORDER BY cid",
				"vc_d_" + number);
	}

	private HistoryTable sqlOf(int number, String table, TableShape shape) throws SQLException {
		List<String> columns = columns(number);
		Long born = this.database.value(Long.class, "SELECT min(born) FROM vc_schema WHERE history = ?", number);
		return new HistoryTable(number, table, shape, columns, (born != null) ? born : 0);
	}

	/**
	 * Attach a table to a history from a point on: that of an earlier table with the same
	 * name and key, or a new one.
	 */
	private int attach(SchemaObject table, long point) throws SQLException {
		TableShape shape = TableShape.of(this.database, table.name());
		requireKeys(table, shape);
		Integer former = this.database.value(Integer.class,
				"SELECT history FROM vc_schema WHERE type = 'table' AND name = ? AND history > 0 ORDER BY born DESC, history DESC LIMIT 1",
				table.name());
		if (former != null) {
			renameColumns(former, table.name(), shape);
		}
		if (former != null && shape.fits(TableShape.ofPast(this.database, "vc_d_" + former))) {
			addColumns(former, table.name(), shape);
			HistoryTable history = sqlOf(former, table.name(), shape);
			this.database.define(history.detach());
			if (table.history() == 0) {
				this.database.run(history.markNewRows());
			}
			this.database.define(history.attach());
			return former;
		}
		int number = Objects.requireNonNull(this.database.value(Integer.class,
				"SELECT coalesce(max(CAST(substr(name, 6) AS INTEGER)), 0) + 1 FROM sqlite_schema WHERE name GLOB 'vc_d_[0-9]*'"));
		HistoryTable history = new HistoryTable(number, table.name(), shape, shape.columns(), point);
		this.database.define(history.create());
		this.database.define(history.attach());
		return number;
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
					"23502");
		}
	}

	/**
	 * Rename columns of a history like those of its table, so that their rows can be
	 * compared.
	 */
	private void renameColumns(int number, String table, TableShape shape) throws SQLException {
		Map<String, String> names = new RenamedColumns(this.database).in(table, shape.columns());
		List<String> known = columns(number);
		for (String former : known) {
			String present = shape.columns()
				.stream()
				.filter(former::equalsIgnoreCase)
				.findFirst()
				.orElse(names.getOrDefault(former, former));
			if (!known.contains(present)) {
				try {
					alter(number, "RENAME COLUMN " + Database.quote(former) + " TO " + Database.quote(present));
				}
				catch (SQLSyntaxErrorException ex) {
					// the engine checks all views and triggers
					logger.warn(
							"The history of column {} of table {} starts over, because a view or trigger is invalid: {}",
							present, table, ex.getMessage());
					return;
				}
				this.database.update(
						"""
								UPDATE vc_schema SET columns = (SELECT json_group_array(name) FROM
									(SELECT CASE value WHEN ? THEN ? ELSE value END AS name FROM json_each(columns) ORDER BY key))
								WHERE history = ?""",
						former, present, number);
			}
		}
	}

	private void addColumns(int number, String table, TableShape shape) throws SQLException {
		Set<String> missing = new LinkedHashSet<>(shape.columns());
		missing.removeAll(columns(number));
		for (String column : missing) {
			String value = this.database.value(String.class,
					"SELECT dflt_value FROM pragma_table_info(?) WHERE name = ?", table, column);
			// existing rows have this value too
			String standard = (value != null && LITERAL.matcher(value).matches()) ? " DEFAULT " + value : "";
			alter(number, "ADD COLUMN " + shape.definition(column) + standard);
		}
	}

	private void alter(int number, String change) throws SQLException {
		this.database.run("ALTER TABLE vc_d_" + number + " " + change, "ALTER TABLE vc_h_" + number + " " + change);
	}

	/**
	 * Record the current state of tables as a new point.
	 * @param point the number of the new point
	 * @param tables the names of the tables
	 * @param redefined the names of all tables whose definition has changed
	 */
	public void record(long point, Collection<String> tables, Set<String> redefined) throws SQLException {
		Map<String, SchemaObject> before = this.history.tables(point);
		Map<String, SchemaObject> live = redefined.isEmpty() ? before : History.tables(live());
		for (String name : tables) {
			SchemaObject table = live.get(name);
			SchemaObject former = before.get(name);
			int history = (table != null) ? table.history() : 0;
			if (redefined.contains(name)) {
				history = (table != null) ? attach(table, point) : 0;
			}
			if (former != null && former.history() != history && former.history() != History.LOST) {
				move("vc_d_", former.history(), point);
			}
			if (history != 0) {
				move("vc_w_", history, point);
			}
		}
		if (!redefined.isEmpty()) {
			recordDefinitions(point, tables.stream().map(Literals::of).collect(Collectors.joining(", ", "(", ")")));
			recreateSummaries();
		}
	}

	/**
	 * Move stored rows to the history. Constraints can't fail here, so {@code OR FAIL} is
	 * safe, with which the engine writes no temporary file.
	 */
	private void move(String images, int history, long point) throws SQLException {
		this.database.update("INSERT OR FAIL INTO vc_h_" + history + " SELECT ?, * FROM " + images + history, point);
		this.database.run("DELETE FROM vc_d_" + history);
	}

	private void recordDefinitions(long point, String tables) throws SQLException {
		this.database.update("UPDATE vc_schema SET gone = ? WHERE gone IS NULL AND tbl_name COLLATE NOCASE IN " + tables
				+ """
						AND (type, name, tbl_name, sql, history) NOT IN (SELECT type, name, tbl_name, sql, history FROM vc_live)""",
				point);
		this.database.update(
				"""
						INSERT INTO vc_schema SELECT type, name, tbl_name, sql, history, columns, columns, ?, NULL FROM
							(SELECT l.*, CASE WHEN type = 'table' THEN (SELECT json_group_array(c) FROM (SELECT '_rowid_' AS c
									WHERE NOT EXISTS (SELECT 1 FROM pragma_table_info(l.name) WHERE pk > 0)
									UNION ALL SELECT name FROM pragma_table_xinfo(l.name) WHERE hidden = 0)) END AS columns
								FROM vc_live l WHERE tbl_name COLLATE NOCASE IN\s"""
						+ tables + " AND (type, name) NOT IN (SELECT type, name FROM vc_schema WHERE gone IS NULL))",
				point);
	}

	/**
	 * Replace the definitions of tables, indexes, views and triggers. Tables that differ
	 * are recreated with their rows at a point, and not attached yet. Tables that were
	 * never committed are kept.
	 * @param target the new definitions
	 * @param tables the tables that may change
	 * @param point the point
	 * @param replaced the tables that get none of their present rows
	 * @param rows changes further rows, while the user's triggers do not exist
	 * @return the names of the tables whose definition now differs from the last commit
	 */
	public Set<String> install(Set<SchemaObject> target, Set<String> tables, long point, Set<String> replaced,
			Database.Work<?> rows) throws SQLException {
		detectChanges();
		Set<String> names = new HashSet<>();
		target.forEach((object) -> names.add(object.name()));
		Set<SchemaObject> live = live();
		boolean dropped = false;
		for (SchemaObject object : live) {
			// if a table was renamed, its indexes still occupy their names
			boolean concerned = tables.contains(object.table()) || names.contains(object.name());
			if (concerned && !object.isTable() && (object.type().equals("trigger") || !target.contains(object))) {
				this.database.run(object.drop());
				dropped = true;
			}
		}
		for (SchemaObject table : live) {
			if (tables.contains(table.table()) && table.isTable() && !target.contains(table)) {
				if (table.history() != 0) {
					detach(table);
				}
				this.database.run(table.drop());
				dropped = true;
			}
		}
		List<SchemaObject> missing = new ArrayList<>(target);
		missing.removeAll(dropped ? live() : live);
		for (String type : List.of("table", "index", "view", "trigger")) {
			if (type.equals("trigger")) {
				rows.run();
			}
			for (SchemaObject object : missing) {
				if (object.type().equals(type)) {
					this.database.run(object.sql());
					if (!replaced.contains(object.name())) {
						fill(object, point);
					}
				}
			}
		}
		renewInsertTriggers();
		Set<String> redefined = redefined();
		redefined.retainAll(tables);
		return redefined;
	}

	/**
	 * Return the names of all tables that are part of the last commit or of other
	 * definitions.
	 */
	public Set<String> committedTables(Set<SchemaObject> others) throws SQLException {
		Set<String> tables = new HashSet<>(this.database.strings("SELECT tbl_name FROM vc_schema WHERE gone IS NULL"));
		others.forEach((object) -> tables.add(object.table()));
		return tables;
	}

	/**
	 * Let the triggers for new rows fire before those of the user, which may update the
	 * rows. The engine fires the newest trigger first.
	 */
	public void renewInsertTriggers() throws SQLException {
		for (SchemaObject table : this.database.query(SchemaObject::read, """
				SELECT * FROM vc_live WHERE history <> 0 AND name IN
				(SELECT tbl_name FROM vc_live WHERE type = 'trigger')""")) {
			this.database.define(sqlOf(table.history(), table.name(), TableShape.of(this.database, table.name()))
				.renewInsertTrigger());
		}
	}

	/**
	 * Check that all views and triggers refer to existing tables and columns. The engine
	 * checks views when a table is renamed, and triggers when they would fire.
	 */
	public void requireValid() throws SQLException {
		this.database.run("SAVEPOINT valid", "ALTER TABLE vc_staged RENAME TO vc_valid", "ROLLBACK TO valid",
				"RELEASE valid");
		for (String table : this.database.strings("""
				SELECT DISTINCT tbl_name FROM vc_live t WHERE type = 'trigger'
				AND EXISTS (SELECT 1 FROM vc_live l WHERE l.type = 'table' AND l.name = t.tbl_name)""")) {
			String name = Database.quote(table);
			String cells = this.database.strings("SELECT name FROM pragma_table_info(?)", table)
				.stream()
				.map((column) -> Database.quote(column) + " = NULL")
				.collect(Collectors.joining(", "));
			this.database.run("EXPLAIN DELETE FROM " + name, "EXPLAIN INSERT INTO " + name + " DEFAULT VALUES",
					"EXPLAIN UPDATE " + name + " SET " + cells);
		}
	}

	private void fill(SchemaObject table, long point) throws SQLException {
		SchemaObject former = table.isTable() ? this.history.tables(point).get(table.name()) : null;
		if (former != null) {
			TableShape shape = TableShape.of(this.database, table.name());
			List<String> columns = shape.columns();
			List<String> stored = this.history.columns(table.name(), point);
			List<String> names = this.history.renamed(table.name(), stored, columns);
			Map<String, String> sources = new LinkedHashMap<>();
			for (int i = 0; i < names.size(); i++) {
				sources.put(names.get(i), stored.get(i));
			}
			sources.keySet().retainAll(columns);
			Map<String, String> key = TableShape.ofPast(this.database, "vc_d_" + former.history()).key();
			if (!shape.isKeyless() && !shape.key()
				.entrySet()
				.stream()
				.allMatch((column) -> sources.containsKey(column.getKey())
						&& column.getValue().startsWith(key.getOrDefault(sources.get(column.getKey()), "")))) {
				throw new SQLException(
						"Nothing was changed: table '" + table.name() + "' was replaced by another one, whose key is "
								+ shape.key().keySet() + ". Rename or drop one of them, commit, and try again",
						"23000");
			}
			this.database.run("INSERT INTO " + Database.quote(table.name()) + " (" + Database.quote(sources.keySet())
					+ ") " + History.rows(former, List.copyOf(sources.values()), point));
		}
	}

	/**
	 * Restore the rows of some tables that were changed since a point.
	 */
	void restoreRows(long point, Set<String> tables) throws SQLException {
		for (SchemaObject table : live()) {
			if (table.history() != 0 && tables.contains(table.name())) {
				HistoryTable history = sqlOf(table.history(), table.name(), TableShape.of(this.database, table.name()));
				this.database.update(history.fill("""
						DELETE FROM {table} WHERE ({key: #}) IN (SELECT {key: #} FROM vc_h_{n} WHERE vc_gen > ?
							UNION ALL SELECT {key: #} FROM vc_d_{n})"""), point);
				this.database.update(
						history.fill("INSERT INTO {table} ({live: #}) SELECT {live: #} FROM vc_i_{n} WHERE vc_gen = ?"),
						point);
			}
		}
	}

	/**
	 * Attach tables that were reset to the last point, and delete the stored rows of
	 * their changes.
	 */
	void reattach(long point, Set<String> tables) throws SQLException {
		Map<String, SchemaObject> live = History.tables(live());
		Map<String, SchemaObject> committed = this.history.tables(point);
		committed.keySet().retainAll(tables);
		for (SchemaObject table : committed.values()) {
			SchemaObject present = live.get(table.name());
			if (present != null && present.history() == 0) {
				attach(present, point);
			}
			if (table.history() != History.LOST) {
				this.database.run("DELETE FROM vc_d_" + table.history());
			}
		}
		recreateSummaries();
	}

	/**
	 * Delete the history of rows and definitions before a point.
	 */
	public void deleteBefore(long point) throws SQLException {
		for (String images : this.database
			.strings("SELECT name FROM sqlite_schema WHERE type = 'table' AND name GLOB 'vc_h_[0-9]*'")) {
			this.database.update("DELETE FROM " + images + " WHERE vc_gen <= ?", point);
		}
		this.database.update("DELETE FROM vc_schema WHERE gone <= ?", point);
	}

}
