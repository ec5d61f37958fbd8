package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.definitions.rebuild.TableEdit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the tables of a database while they are created, changed and dropped.
 * <p>
 * A table with a history is attached: its triggers store the old content of changed rows.
 * A new definition that keeps the values only changes the triggers and views. Before
 * another one, or before it is dropped, the table is detached: all rows are stored and
 * the triggers dropped. The next commit compares the table with the stored rows and
 * attaches it again.
 */
public final class TrackedSchema {

	private static final Logger logger = LoggerFactory.getLogger(TrackedSchema.class);

	private final Database database;

	private final History history;

	private final Attachments attachments;

	TrackedSchema(Database database) {
		this.database = database;
		this.history = new History(database);
		this.attachments = new Attachments(database);
	}

	/**
	 * Return the current definitions.
	 */
	public Set<SchemaObject> live() throws SQLException {
		return new LinkedHashSet<>(this.database.query(SchemaObject::read, "SELECT * FROM vc_live"));
	}

	/**
	 * Detect changes of table definitions by clients without this module, and renew the
	 * triggers and summaries of earlier formats. Each commit, merge and reset begins with
	 * this, while nobody else can change a definition.
	 * @return the names of the tables whose definition has changed since the last commit
	 */
	public Set<String> detectChanges() throws SQLException {
		Set<String> redefined = redefined();
		if (!redefined.isEmpty()) {
			follow(redefined, false);
			redefined = redefined();
		}
		List<Integer> earlier = StoredFormat.withEarlierTriggers(this.database);
		for (int history : earlier) {
			for (String table : this.database.strings("SELECT name FROM vc_live WHERE history = ?", history)) {
				renewTriggers(table, history);
			}
		}
		if (!earlier.isEmpty()) {
			this.attachments.recreateSummaries();
		}
		return redefined;
	}

	private void renewTriggers(String table, int history) throws SQLException {
		this.database.define(columns(history).sql(table, TableShape.of(this.database, table))
			.renewTriggers(new DisplacedRows(this.database, table)));
	}

	/**
	 * Adapt the triggers and views after a statement has changed a definition.
	 */
	public void followChanges() throws SQLException {
		follow(redefined(), true);
		renewInsertTriggers();
	}

	/**
	 * Write the triggers and views of all tables in the current format.
	 */
	void renewViews() throws SQLException {
		follow(this.history.tables(Long.MAX_VALUE).keySet(), true);
		this.attachments.recreateSummaries();
	}

	/**
	 * Drop the triggers and views of all histories, so that any statement can change the
	 * tables. The transaction must not be committed afterwards.
	 */
	public void stopTracking() throws SQLException {
		for (int history : this.database.query((row) -> row.getInt(1),
				"SELECT history FROM vc_live WHERE history <> 0")) {
			this.attachments.disconnect(history);
		}
		this.database.run("DROP VIEW dolt_status", "DROP VIEW dolt_diff");
	}

	/**
	 * Adapt the history of tables to their definitions.
	 * @param tables the names of the tables in the last commit
	 * @param always whether to write the triggers and views even if no name has changed
	 */
	private void follow(Set<String> tables, boolean always) throws SQLException {
		Map<String, SchemaObject> live = History.tables(live());
		Map<String, SchemaObject> committed = this.history.tables(Long.MAX_VALUE);
		for (SchemaObject former : committed.values()) {
			if (tables.stream().noneMatch(former.name()::equalsIgnoreCase)) {
				continue;
			}
			SchemaObject table = live.values()
				.stream()
				.filter((candidate) -> candidate.history() == former.history())
				.findFirst()
				.orElse(null);
			if (table == null) {
				discardIncompleteHistory(former);
			}
			else if (table.name().equals(former.name())) {
				this.attachments.follow(table, always);
			}
			// if one of the names has another table, the history stays with the name
			else if (live.containsKey(former.name()) || committed.containsKey(table.name())) {
				this.attachments.detach(table);
			}
			else {
				this.attachments.follow(table, true);
			}
		}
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
			this.attachments.drop(table.history());
			this.database.update("UPDATE vc_schema SET history = ? WHERE history = ?", History.LOST, table.history());
			this.attachments.recreateSummaries();
		}
	}

	private HistoryColumns columns(int number) {
		return new HistoryColumns(this.database, number);
	}

	/**
	 * Return some tables together with the other names of those that were renamed, which
	 * can only be committed together.
	 */
	Set<String> withOtherNames(Collection<String> tables) throws SQLException {
		Set<String> all = new LinkedHashSet<>(tables);
		this.database.forEach((row) -> {
			List<String> names = List.of(row.getString(1), row.getString(2));
			if (!Collections.disjoint(names, tables)) {
				all.addAll(names);
			}
		}, "SELECT s.name, l.name FROM vc_schema s JOIN vc_live l USING (history) WHERE history > 0 AND s.gone IS NULL");
		return all;
	}

	/**
	 * Record the current state of tables as a new point.
	 * @param point the number of the new point
	 * @param tables the names of the tables
	 * @param redefined the names of all tables whose definition has changed
	 */
	public void record(long point, Collection<String> tables, Set<String> redefined) throws SQLException {
		record(point, tables, redefined, Set.of());
	}

	/**
	 * Record a new point.
	 * @param rowsLeft the tables of which only the definition counts if they are attached
	 */
	void record(long point, Collection<String> tables, Set<String> redefined, Set<String> rowsLeft)
			throws SQLException {
		Map<String, SchemaObject> before = this.history.tables(point);
		Map<String, SchemaObject> live = redefined.isEmpty() ? before : History.tables(live());
		Set<Integer> ended = new TreeSet<>();
		Set<Integer> continued = new TreeSet<>();
		for (String name : tables) {
			SchemaObject table = live.get(name);
			SchemaObject former = before.get(name);
			boolean hadHistory = former != null && former.history() != History.LOST;
			if (former != null && hadHistory) {
				ended.add(former.history());
			}
			if (table != null && redefined.contains(name)) {
				Set<Integer> taken = new HashSet<>(continued);
				before.values()
					.stream()
					.filter((other) -> other != former
							&& (live.containsKey(other.name()) || !tables.contains(other.name())))
					.forEach((other) -> taken.add(other.history()));
				HistoryTable history = this.attachments.attach(table, point, taken);
				continued.add(history.number());
				if (former != null && hadHistory) {
					new Origins(this.database).carry(former.history(), history, point);
				}
			}
			else if (table != null && table.history() != 0) {
				continued.add(table.history());
			}
		}
		ended.removeAll(continued);
		rowsLeft.stream().map(live::get).filter(Objects::nonNull).forEach((table) -> continued.remove(table.history()));
		for (int history : ended) {
			move("vc_d_", history, point);
		}
		for (int history : continued) {
			move("vc_w_", history, point);
		}
		if (!redefined.isEmpty()) {
			recordDefinitions(point, tables.stream().map(Literals::of).collect(Collectors.joining(", ", "(", ")")));
			this.attachments.recreateSummaries();
		}
	}

	/**
	 * Move stored rows to the history. Constraints can't fail here, so {@code OR FAIL} is
	 * safe, with which the engine writes no temporary file.
	 * @return their number
	 */
	int move(String images, int history, long point) throws SQLException {
		int moved = this.database
			.update("INSERT OR FAIL INTO vc_h_" + history + " SELECT ?, * FROM " + images + history, point);
		this.database.run("DELETE FROM vc_d_" + history);
		return moved;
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
	 * are edited in place, or else recreated with their rows at a point, and not attached
	 * yet. Tables that were never committed are kept.
	 * @param target the new definitions
	 * @param tables the tables that may change
	 * @param point the point
	 * @param replaced the tables that get none of their present rows
	 * @param tentative whether to fail at once if present rows violate a definition
	 * @param rows changes further rows, while the user's triggers do not exist
	 * @return the names of the tables whose definition now differs from the last commit
	 */
	public Set<String> install(Set<SchemaObject> target, Set<String> tables, long point, Set<String> replaced,
			boolean tentative, Database.Work<?> rows) throws SQLException {
		detectChanges();
		for (SchemaObject renamed : this.database.query(SchemaObject::read, """
				SELECT * FROM vc_live WHERE history <> 0
				AND name NOT IN (SELECT name FROM vc_schema WHERE gone IS NULL)""")) {
			this.attachments.detach(renamed);
		}
		Set<String> names = new HashSet<>();
		target.forEach((object) -> names.add(object.name()));
		Set<SchemaObject> live = live();
		Set<SchemaObject> keepers = new VirtualTables(this.database).keepers(target);
		boolean dropped = false;
		for (SchemaObject object : live) {
			// if a table was renamed, its indexes still occupy their names
			boolean concerned = tables.contains(object.table()) || names.contains(object.name());
			if (concerned && !object.isTable() && !keepers.contains(object)
					&& (object.type().equals("trigger") || !target.contains(object))) {
				this.database.run(object.drop());
				dropped = true;
			}
		}
		List<SchemaObject> missing = new ArrayList<>(target);
		for (SchemaObject table : live) {
			if (tables.contains(table.table()) && table.isTable() && !target.contains(table)) {
				SchemaObject next = History.tables(target).get(table.name());
				if (next != null && !replaced.contains(table.name()) && edit(table, next, point, tentative)) {
					missing.remove(next);
					continue;
				}
				if (table.history() != 0) {
					this.attachments.detach(table);
				}
				if (keepers.stream()
					.anyMatch((trigger) -> trigger.table().equalsIgnoreCase(table.name()) && live.contains(trigger))) {
					this.database.run("DELETE FROM " + Database.quote(table.name()));
				}
				this.database.run(table.drop());
				dropped = true;
			}
		}
		missing.removeAll(dropped ? live() : live);
		keepers.retainAll(missing);
		missing.removeAll(keepers);
		for (String type : List.of("table", "index", "view", "trigger")) {
			if (type.equals("trigger")) {
				for (SchemaObject keeper : keepers) {
					this.database.run(keeper.sql());
				}
				rows.run();
			}
			for (SchemaObject object : missing) {
				if (object.type().equals(type)) {
					this.database.run(object.sql());
					createOn(object.name(), keepers);
					if (!replaced.contains(object.name())) {
						fill(object, point);
					}
				}
			}
		}
		followKeys(missing);
		renewInsertTriggers();
		Set<String> redefined = redefined();
		redefined.retainAll(tables);
		return redefined;
	}

	/**
	 * Adapt the triggers of attached tables to those of some new definitions that decide
	 * their {@link DisplacedRows}: indexes, and triggers that write to their own table.
	 */
	private void followKeys(List<SchemaObject> created) throws SQLException {
		Set<String> tables = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		created.stream()
			.filter((object) -> object.type().equals("index") || object.type().equals("trigger")
					&& VirtualTable.writtenBy(object.sql()).stream().anyMatch(object.table()::equalsIgnoreCase))
			.forEach((object) -> tables.add(object.table()));
		for (SchemaObject table : tables.isEmpty() ? Set.<SchemaObject>of() : live()) {
			if (table.history() != 0 && tables.contains(table.name())) {
				renewTriggers(table.name(), table.history());
			}
		}
	}

	/**
	 * Give an attached table another definition without touching its rows, if it has the
	 * same columns as at a point. Rows that violate the definition may be those that are
	 * about to change, so they only stop a tentative edit.
	 * @return whether that was possible
	 */
	private boolean edit(SchemaObject table, SchemaObject next, long point, boolean tentative) throws SQLException {
		SchemaObject former = this.history.tables(point).get(table.name());
		List<String> columns = TableShape.of(this.database, table.name()).columns();
		if (table.history() == 0 || former == null || former.history() != table.history()
				|| !next.name().equals(table.name()) || !this.history.columns(former.name(), point).equals(columns)) {
			return false;
		}
		String stored = TableShape.storedSql(this.database, table.name());
		TableEdit edit = TableEdit.of(this.database.statements(), table.name(), stored,
				IdCounters.keepingCounter(stored, next.sql()));
		try {
			if (!this.database.undoneOnFailure(edit::run)) {
				return false;
			}
		}
		catch (SQLIntegrityConstraintViolationException ex) {
			if (tentative) {
				throw ex;
			}
			return false;
		}
		this.attachments.follow(table, true);
		return true;
	}

	/**
	 * Create those of some triggers that belong to a table, and remove them from the set.
	 */
	private void createOn(String table, Set<SchemaObject> triggers) throws SQLException {
		for (SchemaObject trigger : List.copyOf(triggers)) {
			if (trigger.table().equalsIgnoreCase(table)) {
				this.database.run(trigger.sql());
				triggers.remove(trigger);
			}
		}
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
			this.database.define(columns(table.history()).sql(table.name(), TableShape.of(this.database, table.name()))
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
			List<String> columns = this.database.strings("SELECT name FROM pragma_table_info(?)", table);
			String cells = columns.stream()
				.map((column) -> Database.quote(column) + " = NULL")
				.collect(Collectors.joining(", "));
			// no default is compiled, because only the driver knows nextval
			this.database.run("EXPLAIN DELETE FROM " + name,
					"EXPLAIN INSERT INTO " + name + " VALUES (NULL" + ", NULL".repeat(columns.size() - 1) + ")",
					"EXPLAIN UPDATE " + name + " SET " + cells);
		}
	}

	private void fill(SchemaObject table, long point) throws SQLException {
		SchemaObject former = table.isTable() ? this.history.tables(point).get(table.name()) : null;
		if (former != null) {
			TableShape shape = TableShape.of(this.database, table.name());
			List<String> columns = shape.columns();
			List<String> stored = this.history.columns(table.name(), point);
			List<String> names = former.sql().equals(table.sql())
					? List.copyOf(this.history.definedColumns(table.name(), point).keySet())
					: this.history.renamed(table.name(), stored, columns);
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
				throw new RefusedChangeException(
						"Nothing was changed: table '" + table.name() + "' was replaced by another one, whose key is "
								+ shape.key().keySet() + ". Rename or drop one of them, commit, and try again");
			}
			this.database
				.run("INSERT OR ABORT INTO " + Database.quote(table.name()) + " (" + Database.quote(sources.keySet())
						+ ") " + History.rows(former, List.copyOf(sources.values()), point));
		}
	}

	/**
	 * Restore the rows of some tables that were changed since a point.
	 */
	void restoreRows(long point, Set<String> tables) throws SQLException {
		for (SchemaObject table : live()) {
			if (table.history() != 0 && tables.contains(table.name())) {
				HistoryTable history = columns(table.history()).sql(table.name(),
						TableShape.of(this.database, table.name()));
				this.database.update(history.fill("""
						DELETE FROM {table} WHERE ({key: #}) IN (SELECT * FROM (SELECT {key: #} FROM vc_h_{n}
							WHERE vc_gen > ? UNION ALL SELECT {key: #} FROM vc_d_{n}))"""), point);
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
			if (present != null && present.history() == 0 && table.history() != History.LOST) {
				Map<String, String> names = new HashMap<>();
				this.history.definedColumns(table.name(), point).forEach((name, stored) -> names.put(stored, name));
				this.attachments.rename(table.history(), table.name(), names);
				this.attachments.connect(columns(table.history()), present.name(),
						TableShape.of(this.database, present.name()));
			}
			if (table.history() != History.LOST) {
				this.database.run("DELETE FROM vc_d_" + table.history());
			}
		}
		this.attachments.recreateSummaries();
	}

}
