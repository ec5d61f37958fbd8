package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Parts;
import io.github.dqlite4j.versions.internal.storage.TableShape;
import org.jspecify.annotations.Nullable;

/**
 * Makes the changes of a merged table once more, in a copy that has only the changed rows
 * and the table's {@link Guard guards}. The merge itself can't fire them, because it
 * deletes and inserts rows that exchange unique values. The copy has no constraints, so
 * only a guard can refuse a change.
 * <p>
 * The caller must roll all of this back.
 */
final class GuardedTable {

	private static final List<String> VERBS = List.of("DELETE", "UPDATE", "INSERT");

	private final Database database;

	private final String name;

	private final TableShape shape;

	/**
	 * Has the old rows at first.
	 */
	private final String copy;

	/**
	 * Has the new rows.
	 */
	private final String next;

	/**
	 * The changes by their numbers, which both of these tables have as {@code vc_step}.
	 */
	private final List<RowChange> changes;

	private final List<Steps> steps = new ArrayList<>();

	private int triggers;

	/**
	 * Create the copy.
	 * @param number distinguishes it from those of other tables
	 */
	GuardedTable(Database database, int number, NetChanges net) throws SQLException {
		this.database = database;
		this.name = net.table();
		this.shape = net.shape();
		this.copy = "vc_guarded_" + number;
		this.next = this.copy + "_next";
		this.changes = database.scratch().list();
		database.define(List.of("CREATE TABLE " + this.copy + " (vc_step, vc_same, " + definitions() + ")",
				"CREATE INDEX " + this.copy + "_step ON " + this.copy + " (vc_step)", "CREATE TABLE " + this.next
						+ " (vc_step INTEGER PRIMARY KEY, vc_same, " + Database.quote(this.shape.columns()) + ")"));
		for (String verb : VERBS) {
			int first = this.changes.size();
			for (List<RowChange> some : Parts.of(net.changes())) {
				add(some.stream().filter((change) -> verb(change).equals(verb)).toList(), net);
			}
			if (this.changes.size() > first) {
				this.steps.add(new Steps(this, verb, first, this.changes.size() - 1));
			}
		}
	}

	private static String verb(RowChange change) {
		return (change.from() == null) ? "INSERT" : (change.to() == null) ? "DELETE" : "UPDATE";
	}

	/**
	 * Return the columns with all that decides how a trigger sees their values.
	 */
	private String definitions() throws SQLException {
		TableDefinition table = TableDefinition.parse(TableShape.storedSql(this.database, this.name));
		List<String> columns = new ArrayList<>(this.shape.isKeyless() ? List.of(TableShape.ROWID) : List.of());
		for (TableDefinition.Column column : table.columns()) {
			Expression generated = column.generated();
			columns.add(Database.quote(column.name()) + " " + SqlType.affinity(column.declaredType()) + " COLLATE "
					+ Database.quote(TableShape.collation(column))
					+ (column.equals(table.rowidAlias()) ? " PRIMARY KEY" : "")
					+ ((generated != null) ? " AS (" + generated.place().text() + ")" : ""));
		}
		return String.join(", ", columns);
	}

	private void add(List<RowChange> some, NetChanges net) throws SQLException {
		List<List<@Nullable Object>> before = new ArrayList<>();
		List<List<@Nullable Object>> after = new ArrayList<>();
		for (RowChange change : some) {
			boolean same = net.isAsOnOtherSide(change);
			addRow(before, change.from(), same);
			addRow(after, change.to(), same);
			this.changes.add(change);
		}
		List<String> columns = new ArrayList<>(List.of("vc_step", "vc_same"));
		columns.addAll(this.shape.columns());
		this.database.insert(this.copy, columns, before);
		this.database.insert(this.next, columns, after);
	}

	private void addRow(List<List<@Nullable Object>> rows, @Nullable Map<String, @Nullable Object> row, boolean same) {
		if (row != null) {
			List<@Nullable Object> values = new ArrayList<>(List.of(this.changes.size(), same ? 1 : 0));
			values.addAll(TableContent.values(this.shape.columns(), row));
			rows.add(values);
		}
	}

	/**
	 * Give the copy a guard.
	 * @param trusted whether it has passed the changes that the other side has made alike
	 */
	void install(Guard guard, boolean trusted) throws SQLException {
		String untried = trusted ? "NOT " + (guard.verb().equals("DELETE") ? "old" : "new") + ".vc_same AND " : "";
		createTrigger((guard.after() ? "AFTER " : "BEFORE ") + guard.verb(), untried + guard.condition(),
				guard.queries());
	}

	/**
	 * Give the table its old rows, and let it follow the copy, because guards read it.
	 * This must come after {@link #install}, since the engine fires the newest trigger
	 * first.
	 */
	void rewind() throws SQLException {
		String table = Database.quote(this.name);
		String columns = Database.quote(this.shape.columns());
		String key = Database.quote(this.shape.key().keySet());
		for (String trigger : this.database
			.strings("SELECT name FROM vc_live WHERE type = 'trigger' AND tbl_name = ? COLLATE NOCASE", this.name)) {
			this.database.run("DROP TRIGGER " + Database.quote(trigger));
		}
		this.database.run("DELETE FROM %1$s WHERE (%2$s) IN (SELECT %2$s FROM %3$s)".formatted(table, key, this.next),
				"INSERT OR IGNORE INTO %1$s (%2$s) SELECT %2$s FROM %3$s".formatted(table, columns, this.copy));
		String delete = "DELETE FROM %s WHERE (%s) = (%s);".formatted(table, key,
				cells("old", this.shape.key().keySet()));
		// a row that is displaced here has its own change still to come
		String insert = "REPLACE INTO %s (%s) VALUES (%s);".formatted(table, columns,
				cells("new", this.shape.columns()));
		createTrigger("AFTER DELETE", "1", delete);
		createTrigger("AFTER UPDATE", "1", delete + insert);
		createTrigger("AFTER INSERT", "1", insert);
	}

	private static String cells(String row, Collection<String> columns) {
		return columns.stream().map((column) -> row + "." + Database.quote(column)).collect(Collectors.joining(", "));
	}

	private void createTrigger(String event, String condition, String body) throws SQLException {
		this.database.run("CREATE TRIGGER %1$s_%2$s %3$s ON %1$s WHEN %4$s BEGIN %5$s END".formatted(this.copy,
				this.triggers++, event, condition, body));
	}

	/**
	 * Return all changes.
	 */
	List<Steps> steps() {
		return this.steps;
	}

	/**
	 * Some changes of one kind.
	 *
	 * @param table whose they are
	 * @param verb their kind
	 * @param first the number of the first one
	 * @param last that of the last one
	 */
	record Steps(GuardedTable table, String verb, int first, int last) {

		/**
		 * Make the changes, all or none.
		 */
		void run() throws SQLException {
			String sql = switch (this.verb) {
				case "DELETE" -> "DELETE FROM %1$s";
				case "UPDATE" -> "UPDATE %1$s SET (%3$s) = (SELECT %3$s FROM %2$s n WHERE n.vc_step = %1$s.vc_step)";
				default -> "INSERT INTO %1$s (vc_step, vc_same, %3$s) SELECT * FROM %2$s";
			};
			this.table.database
				.update(sql.formatted(this.table.copy, this.table.next, Database.quote(this.table.shape.columns()))
						+ " WHERE vc_step BETWEEN ? AND ?", this.first, this.last);
		}

		List<Steps> halves() {
			int middle = (this.first + this.last) >>> 1;
			return List.of(new Steps(this.table, this.verb, this.first, middle),
					new Steps(this.table, this.verb, middle + 1, this.last));
		}

		boolean includes(Steps part) {
			return this.table == part.table && this.first <= part.first && part.last <= this.last;
		}

		String tableName() {
			return this.table.name;
		}

		/**
		 * Return the row of the first change, as it would be unless it is deleted.
		 */
		Map<String, @Nullable Object> row() {
			RowChange change = this.table.changes.get(this.first);
			return NetChanges.withoutRowid(Objects.requireNonNull((change.to() != null) ? change.to() : change.from()));
		}

	}

}
