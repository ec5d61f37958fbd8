package io.github.dqlite4j.versions.internal.storage;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.SqlState;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state of tables at earlier points.
 */
public final class History {

	/**
	 * Marks a history as incomplete, in place of its number.
	 */
	static final int LOST = -1;

	/**
	 * The point before the first one, without tables.
	 */
	public static final long EMPTY = -1;

	/**
	 * Selects all tables for a comparison.
	 */
	public static final Predicate<String> ALL_TABLES = (table) -> true;

	private final Database database;

	History(Database database) {
		this.database = database;
	}

	/**
	 * Return the definitions at a point.
	 */
	public Set<SchemaObject> schema(long point) throws SQLException {
		return new LinkedHashSet<>(this.database.query(SchemaObject::read, "SELECT type, name, tbl_name, sql, history "
				+ "FROM vc_schema WHERE born <= ?1 AND (gone IS NULL OR gone > ?1)", point));
	}

	/**
	 * Return the tables at a point by name.
	 */
	public Map<String, SchemaObject> tables(long point) throws SQLException {
		return tables(schema(point));
	}

	/**
	 * Return the tables among some definitions, by name.
	 */
	public static Map<String, SchemaObject> tables(Set<SchemaObject> schema) {
		Map<String, SchemaObject> tables = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		schema.stream().filter(SchemaObject::isTable).forEach((table) -> tables.put(table.name(), table));
		return tables;
	}

	/**
	 * Return the columns that a table had at a point, by their present names.
	 */
	public List<String> columns(String table, long point) throws SQLException {
		return this.database.strings(
				"SELECT j.value FROM vc_schema s JOIN json_each(s.columns) j WHERE s.type = 'table' AND s.name = ?1 "
						+ "AND s.born <= ?2 AND (s.gone IS NULL OR s.gone > ?2) ORDER BY j.key",
				table, point);
	}

	/**
	 * Return whether any commit has had a column.
	 */
	public boolean everHad(String table, String column) throws SQLException {
		return this.database.exists(
				"SELECT 1 FROM vc_schema s JOIN json_each(s.columns) j WHERE s.name = ? AND j.value = ? COLLATE NOCASE",
				table, column);
	}

	/**
	 * Return the columns that a table has or had at last.
	 * @return the columns, or an empty list if there was no such table
	 */
	public List<String> lastColumns(String table) throws SQLException {
		return this.database.strings("""
				SELECT j.value FROM (SELECT columns FROM vc_schema WHERE type = 'table' AND name = ? COLLATE NOCASE
				ORDER BY born DESC LIMIT 1) JOIN json_each(columns) j WHERE j.value <> '_rowid_' ORDER BY j.key""",
				table);
	}

	/**
	 * Return the present names of the columns that a table had at a point, by the names
	 * that they had then.
	 */
	public Map<String, @Nullable String> definedColumns(String table, long point) throws SQLException {
		Map<String, @Nullable String> columns = new LinkedHashMap<>();
		this.database.query((row) -> columns.put(row.getString(1), row.getString(2)), """
				SELECT n.value, c.value FROM vc_schema s JOIN json_each(s.names) n JOIN json_each(s.columns) c
				ON c.key = n.key WHERE s.type = 'table' AND s.name = ?1 AND s.born <= ?2
				AND (s.gone IS NULL OR s.gone > ?2) ORDER BY n.key""", table, point);
		return columns;
	}

	/**
	 * Return the query for the rows of a table at a point.
	 * @param columns the present names of columns by their names in the result, or
	 * {@code null} for a column without values
	 * @throws SQLException if they are lost
	 */
	public static String rows(SchemaObject table, Map<String, @Nullable String> columns, long point)
			throws SQLException {
		return rows(table,
				columns.entrySet()
					.stream()
					.map((column) -> ((column.getValue() != null) ? "s." + Database.quote(column.getValue()) : "NULL")
							+ " AS " + Database.quote(column.getKey()))
					.collect(Collectors.joining(", ")),
				point);
	}

	/**
	 * Return the query for some columns of a table at a point.
	 */
	public static String rows(SchemaObject table, List<String> columns, long point) throws SQLException {
		return rows(table,
				columns.stream().map((column) -> "s." + Database.quote(column)).collect(Collectors.joining(", ")),
				point);
	}

	private static String rows(SchemaObject table, String cells, long point) throws SQLException {
		requireHistory(table);
		return "SELECT " + cells + " FROM vc_s_" + table.history() + " s WHERE vc_gen = " + point;
	}

	private static void requireHistory(@Nullable SchemaObject table) throws SQLException {
		if (table != null && table.history() == LOST) {
			throw new SQLException("The history of table " + table.name() + " is lost: a client without "
					+ "versions=true has dropped the table, or dqlite recover could not save all its rows. Commit the "
					+ "current state to start a new history. To merge or reset the other tables across the loss, "
					+ "first call dolt_rm('--cached', table). What branches have changed in this table is then not merged, "
					+ "and it has no versions until you delete its row in dolt_ignore",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
	}

	/**
	 * Return the rows that differ between two points, by table. If a table has the same
	 * history at both points, only the rows that were changed in between are compared.
	 */
	public Map<String, RowChanges> changes(long from, long to, Predicate<String> wanted) throws SQLException {
		return changes(tables(from), from, tables(to), to, wanted);
	}

	/**
	 * Return the rows that differ between two points, whose tables are known.
	 */
	public Map<String, RowChanges> changes(Map<String, SchemaObject> before, long from, Map<String, SchemaObject> after,
			long to, Predicate<String> wanted) throws SQLException {
		Map<String, RowChanges> changes = new LinkedHashMap<>();
		if (from > to) {
			changes(after, to, before, from, wanted).forEach((table, rows) -> changes.put(table, rows.inverse()));
		}
		if (from >= to) {
			return changes;
		}
		Map<Integer, String> shared = new HashMap<>();
		after.forEach((name, table) -> {
			if (before.containsKey(name) && before.get(name).history() == table.history() && table.history() != LOST) {
				shared.put(table.history(), name);
			}
		});
		Set<String> names = new TreeSet<>(before.keySet());
		names.addAll(after.keySet());
		names.removeIf(wanted.negate());
		names.removeAll(this.database.strings("SELECT NULL WHERE 0"
				+ VersionTables.unionAll(shared, "SELECT %2$s WHERE NOT EXISTS (SELECT 1 FROM vc_h_%1$d WHERE vc_gen > "
						+ from + " AND vc_gen <= " + to + ")")));
		for (String table : names) {
			changes.put(table, changes(table, before.get(table), after.get(table), from, to));
		}
		return changes;
	}

	private RowChanges changes(String table, @Nullable SchemaObject before, @Nullable SchemaObject after, long from,
			long to) throws SQLException {
		requireHistory(before);
		requireHistory(after);
		List<String> first = new ArrayList<>(columns(table, from));
		List<String> last = Objects.equals(before, after) ? first : columns(table, to);
		TableShape key = key((after != null) ? after : Objects.requireNonNull(before));
		boolean sameKey = before == null || after == null || before.history() == after.history()
				|| key.hasKeyOf(key(before));
		RowChanges changes = new RowChanges(table, sameKey ? List.copyOf(key.key().keySet()) : List.of(),
				this.database.scratch());
		List<String> names = new ArrayList<>(first.equals(last) ? first : renamed(table, first, last));
		boolean sameHistory = before != null && after != null && before.history() == after.history();
		if (sameHistory) {
			// earlier rows have the default values of columns that were added later
			List<String> added = last.stream().filter((column) -> !names.contains(column)).toList();
			first.addAll(added);
			names.addAll(added);
		}
		if (after != null && sameHistory && names.equals(first)) {
			addChanges(changes, first, last, "vc_c_" + after.history() + " WHERE vc_gen > " + from + " AND vc_gen <= "
					+ to + " ORDER BY vc_gen");
			return changes;
		}
		if (before != null) {
			this.database.forEach((row) -> changes.add(Row.read(row, names, 1), null), rows(before, first, from));
		}
		if (after != null) {
			this.database.forEach((row) -> changes.add(null, Row.read(row, last, 1)), rows(after, last, to));
		}
		return changes;
	}

	/**
	 * Return the columns of an earlier state with their later names.
	 */
	public List<String> renamed(String table, List<String> columns, List<String> later) throws SQLException {
		Map<String, String> names = new RenamedColumns(this.database).in(table, later);
		names.values().removeAll(columns);
		return columns.stream().map((column) -> names.getOrDefault(column, column)).toList();
	}

	/**
	 * Return the rows of a table that differ from the last commit.
	 */
	RowChanges uncommitted(SchemaObject table) throws SQLException {
		List<String> columns = new ArrayList<>(TableShape.of(this.database, table.name()).columns());
		columns.retainAll(new HistoryColumns(this.database, table.history()).names());
		RowChanges changes = new RowChanges(table.name(), List.copyOf(key(table).key().keySet()),
				this.database.scratch());
		addChanges(changes, columns, columns, "vc_u_" + table.history());
		return changes;
	}

	/**
	 * Return the columns in which the history of a table stores values of any type.
	 */
	public Set<String> untypedColumns(SchemaObject table) throws SQLException {
		return new HashSet<>(this.database.strings("SELECT name FROM pragma_table_info(?) WHERE type = ''",
				"vc_d_" + table.history()));
	}

	/**
	 * Return the literal that earlier rows have in a column that was added to a table.
	 */
	public String defaultOf(String table, String column) throws SQLException {
		return Objects.requireNonNullElse(this.database.value(String.class, """
				SELECT c.dflt_value FROM vc_schema s JOIN pragma_table_info('vc_d_' || s.history) c
				WHERE s.gone IS NULL AND s.type = 'table' AND s.name = ? AND c.name = ?""", table, column), "NULL");
	}

	/**
	 * Return what a table or view had changed between two points.
	 * @param name its name
	 * @param changed its changed rows, or {@code null} if there are none
	 */
	public MergedTable change(String name, long from, long to, @Nullable RowChanges changed) throws SQLException {
		SchemaObject table = tables(to).get(name);
		RowChanges rows = (changed != null) ? changed : new RowChanges(name,
				(table != null) ? List.copyOf(key(table).key().keySet()) : List.of(), this.database.scratch());
		Set<SchemaObject> before = definitions(name, from);
		Set<SchemaObject> after = definitions(name, to);
		Map<String, String> last = new LinkedHashMap<>(definedColumns(name, to));
		Map<String, String> first = new LinkedHashMap<>(definedColumns(name, from));
		if (!List.copyOf(first.values()).equals(List.copyOf(last.values()))) {
			Iterator<String> names = renamed(name, List.copyOf(first.values()), List.copyOf(last.values())).iterator();
			first.replaceAll((then, present) -> names.next());
		}
		List<String> added = last.values().stream().filter((column) -> !first.containsValue(column)).toList();
		Map<String, @Nullable Object> values = new LinkedHashMap<>();
		if (table != null && !added.isEmpty() && !first.isEmpty()) {
			String unchanged = new HistoryColumns(this.database, table.history()).sql()
				.fill(" AND NOT EXISTS (SELECT 1 FROM vc_h_{n} h WHERE {key and: h.# = s.#} AND h.vc_gen > ? AND h.vc_gen <= ?) LIMIT 1");
			this.database.forEach((row) -> values.putAll(Row.read(row, added, 1)), rows(table, added, to) + unchanged,
					from, to);
		}
		return new MergedTable(after, !before.equals(after), first, last, values, rows, rows.scratch().map());
	}

	private Set<SchemaObject> definitions(String table, long point) throws SQLException {
		return schema(point).stream()
			.filter((object) -> object.table().equalsIgnoreCase(table))
			.map(SchemaObject::withoutHistory)
			.collect(Collectors.toCollection(LinkedHashSet::new));
	}

	private void addChanges(RowChanges changes, List<String> first, List<String> last, String source)
			throws SQLException {
		List<String> cells = new ArrayList<>(List.of("vc_from"));
		first.forEach((column) -> cells.add("from_" + column));
		cells.add("vc_to");
		last.forEach((column) -> cells.add("to_" + column));
		this.database.forEach((row) -> changes.add(side(row, first, 1), side(row, last, first.size() + 2)),
				"SELECT " + Database.quote(cells) + " FROM " + source);
	}

	private static @Nullable Map<String, @Nullable Object> side(ResultSet row, List<String> columns, int place)
			throws SQLException {
		return row.getBoolean(place) ? Row.read(row, columns, place + 1) : null;
	}

	private TableShape key(SchemaObject table) throws SQLException {
		return TableShape.ofPast(this.database, "vc_d_" + table.history());
	}

}
