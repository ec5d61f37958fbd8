package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.versions.Conflict;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.merging.Decisions.Contested;
import io.github.dqlite4j.versions.internal.merging.Decisions.Decision;
import io.github.dqlite4j.versions.internal.storage.ColumnTypes;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.OwnTables;
import io.github.dqlite4j.versions.internal.storage.Row;
import io.github.dqlite4j.versions.internal.storage.TableShape;
import org.jspecify.annotations.Nullable;

/**
 * The conflicts of a failed merge, in tables where they can be resolved: the columns
 * {@code our_…} become the merged row, and a deleted conflict leaves the row as the table
 * has it. Nothing is merged until all conflicts are resolved.
 *
 * @param database the database of the current branch
 */
public record StoredConflicts(Database database) {

	private static final String PREFIX = "dolt_conflicts_";

	private static final String CONTESTED = "vc_contested";

	private static final List<String> SIDES = List.of("base_", "our_", "their_");

	/**
	 * Store conflicts. Rows that have been edited stay as they are if their conflict is
	 * still the same.
	 * @param label what is merged
	 */
	void keep(String label, List<Conflict> conflicts) throws SQLException {
		Map<String, Decision> decisions = storedRows();
		clear();
		new OwnTables(this.database).create(CONTESTED,
				"CREATE TABLE vc_contested (id TEXT NOT NULL, row_id TEXT NOT NULL, name TEXT)");
		Map<String, List<Conflict>> tables = conflicts.stream()
			.collect(Collectors.groupingBy(Conflict::table, LinkedHashMap::new, Collectors.toList()));
		for (Map.Entry<String, List<Conflict>> table : tables.entrySet()) {
			keep(label, table.getKey(), table.getValue(), decisions);
			keepContested(table.getKey(), table.getValue());
		}
	}

	private void keep(String label, String table, List<Conflict> conflicts, Map<String, Decision> decisions)
			throws SQLException {
		Set<String> names = new LinkedHashSet<>();
		conflicts.forEach((conflict) -> rows(conflict).forEach((row) -> names.addAll(row.keySet())));
		List<String> columns = new ArrayList<>(List.of("dolt_conflict_id", "from_root_ish"));
		boolean typed = !names.contains("diff_type");
		if (typed) {
			columns.addAll(List.of("our_diff_type", "their_diff_type"));
		}
		List<String> definitions = new ArrayList<>(List.of(Database.quote(columns)));
		ColumnTypes types = new ColumnTypes(this.database, table);
		for (String side : SIDES) {
			for (String name : names) {
				columns.add(side + name);
				definitions.add(types.inConflicts(name, conflicts).definition(side + name));
			}
		}
		List<List<@Nullable Object>> rows = new ArrayList<>();
		Set<String> key = key(table);
		for (Conflict conflict : conflicts) {
			String id = Decisions.id(conflict, key);
			List<@Nullable Object> values = new ArrayList<>(List.of(id, label));
			if (typed) {
				values.add(new RowChange(table, conflict.base(), conflict.ours()).type());
				values.add(new RowChange(table, conflict.base(), conflict.theirs()).type());
			}
			List<Map<String, @Nullable Object>> sides = new ArrayList<>(rows(conflict));
			Decision decision = decisions.get(id);
			if (decision != null) {
				sides.set(1, Decisions.orEmpty(decision.row(conflict)));
			}
			sides.forEach((row) -> names.forEach((name) -> values.add(row.get(name))));
			rows.add(values);
		}
		new OwnTables(this.database).create(PREFIX + table,
				"CREATE TABLE " + name(table) + " (" + String.join(", ", definitions) + ")");
		this.database.insert(name(table), columns, rows);
		this.database.insert("vc_conflict", List.of("id", "branch"),
				rows.stream().map((row) -> row.subList(0, 2)).toList());
		this.database.update("INSERT INTO dolt_conflicts VALUES (?, ?)", table, rows.size());
		columns.removeIf((column) -> column.startsWith("our_") && names.contains(column.substring("our_".length())));
		this.database.define(triggers(table, columns));
	}

	/**
	 * Return the triggers that count the open conflicts, and reject changes that would
	 * have no effect on the merge.
	 */
	private static List<String> triggers(String table, List<String> fixed) {
		String refusal = " BEGIN SELECT RAISE(ABORT, " + Quoting.literal("In " + PREFIX + table
				+ ", only the columns our_… can be changed, and rows can be deleted: they mark a conflict as resolved")
				+ "); END";
		String differs = fixed.stream()
			.map(Database::quote)
			.map((column) -> "new." + column)
			.collect(Collectors.joining(", ", "(", ")"));
		String same = fixed.stream()
			.map(Database::quote)
			.map((column) -> "old." + column)
			.collect(Collectors.joining(", ", "(", ")"));
		String row = " WHERE \"table\" = " + Quoting.literal(table);
		return List.of(
				"CREATE TRIGGER " + Database.quote("dolt_no_update_" + table) + " BEFORE UPDATE ON " + name(table)
						+ " WHEN " + differs + " IS NOT " + same + refusal,
				"CREATE TRIGGER " + Database.quote("dolt_no_insert_" + table) + " BEFORE INSERT ON " + name(table)
						+ refusal,
				"CREATE TRIGGER " + Database.quote("dolt_resolved_" + table) + " AFTER DELETE ON " + name(table)
						+ " BEGIN UPDATE dolt_conflicts SET num_conflicts = num_conflicts - 1" + row
						+ "; DELETE FROM dolt_conflicts" + row + " AND num_conflicts = 0; END");
	}

	private void keepContested(String table, List<Conflict> conflicts) throws SQLException {
		Set<String> key = key(table);
		List<List<@Nullable Object>> rows = new ArrayList<>();
		for (Conflict conflict : conflicts) {
			String id = Decisions.id(conflict, key);
			String rowId = Decisions.rowId(table, Decisions.anyRow(conflict), key);
			List<String> columns = conflict.columns();
			for (int i = 0; i < Math.max(1, columns.size()) && !rowId.isEmpty(); i++) {
				List<@Nullable Object> row = new ArrayList<>(List.of(id, rowId));
				row.add(columns.isEmpty() ? null : columns.get(i));
				rows.add(row);
			}
		}
		this.database.insert(CONTESTED, List.of("id", "row_id", "name"), rows);
	}

	private static String name(String table) {
		return Database.quote(PREFIX + table);
	}

	private static List<Map<String, @Nullable Object>> rows(Conflict conflict) {
		return List.of(Decisions.orEmpty(conflict.base()), Decisions.orEmpty(conflict.ours()),
				Decisions.orEmpty(conflict.theirs()));
	}

	private Set<String> key(String table) throws SQLException {
		return TableShape.of(this.database, table).key().keySet();
	}

	private List<String> tables() throws SQLException {
		return new OwnTables(this.database).named(PREFIX + "*")
			.stream()
			.map((name) -> name.substring(PREFIX.length()))
			.toList();
	}

	/**
	 * Return the tables whose conflicts are not all resolved.
	 */
	public List<String> open() throws SQLException {
		List<String> open = new ArrayList<>();
		// the tables of an earlier release do not count their rows
		for (String table : this.database.strings("SELECT \"table\" FROM dolt_conflicts")) {
			if (this.database.exists("SELECT 1 FROM " + name(table))) {
				open.add(table);
			}
		}
		return open;
	}

	/**
	 * Return whether no conflict has been marked as resolved.
	 */
	boolean areAllOpen() throws SQLException {
		return this.database.exists(
				"SELECT 1 WHERE (SELECT count(*) FROM vc_conflict) = (SELECT sum(num_conflicts) FROM dolt_conflicts)");
	}

	/**
	 * Mark the conflicts of some tables as resolved.
	 * @param tables the tables, or an empty collection for all
	 * @param theirs whether to use the rows of the other branch
	 * @return whether all conflicts are resolved
	 */
	public boolean resolve(Collection<String> tables, boolean theirs) throws SQLException {
		List<String> known = tables();
		for (String table : !tables.isEmpty() ? tables : open()) {
			if (known.stream().noneMatch(table::equalsIgnoreCase)) {
				throw new SQLException("Table '" + table + "' has no unresolved conflicts: see dolt_conflicts",
						SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
			}
			this.database.update("DELETE FROM dolt_conflicts WHERE \"table\" = ? COLLATE NOCASE", table);
			if (theirs) {
				this.database.run("UPDATE " + name(table) + " SET " + columns(table).stream()
					.map((column) -> Database.quote("our_" + column) + " = " + Database.quote("their_" + column))
					.collect(Collectors.joining(", ")));
			}
		}
		return open().isEmpty();
	}

	/**
	 * Return the columns of a table with conflicts. The column {@code our_diff_type}
	 * before them is none.
	 */
	private List<String> columns(String table) throws SQLException {
		return this.database.strings(
				"SELECT substr(name, 5) FROM pragma_table_info(?) WHERE name GLOB 'our_*' AND cid > 2 ORDER BY cid",
				PREFIX + table);
	}

	/**
	 * Return what is merged, or {@code null} if there are no conflicts.
	 */
	@Nullable String label() throws SQLException {
		return this.database.value(String.class, "SELECT branch FROM vc_conflict LIMIT 1");
	}

	private Map<String, Decision> storedRows() throws SQLException {
		Map<String, Decision> decisions = new HashMap<>();
		for (String table : tables()) {
			List<String> columns = columns(table);
			List<String> cells = new ArrayList<>(List.of("dolt_conflict_id"));
			List.of("our_", "their_").forEach((side) -> columns.forEach((column) -> cells.add(side + column)));
			this.database.forEach(
					(row) -> decisions.put(row.getString(1),
							new Decision(Row.read(row, columns, 2), Row.read(row, columns, 2 + columns.size()))),
					"SELECT " + Database.quote(cells) + " FROM " + name(table));
		}
		return decisions;
	}

	/**
	 * Return what the user has decided.
	 * @param sameSource whether the other side is still at the commit of the conflicts
	 */
	public Decisions decisions(boolean sameSource) throws SQLException {
		Map<String, Set<String>> keys = new HashMap<>();
		for (String table : tables()) {
			keys.put(table, key(table));
		}
		Map<String, Contested> contested = new HashMap<>();
		if (new OwnTables(this.database).has(CONTESTED)) {
			this.database.forEach((row) -> {
				Contested first = new Contested(row.getString(1), new ArrayList<>());
				List<String> columns = contested.computeIfAbsent(row.getString(2), (rowId) -> first).columns();
				if (row.getString(3) != null) {
					columns.add(row.getString(3));
				}
			}, "SELECT id, row_id, name FROM vc_contested WHERE id IN (SELECT id FROM vc_conflict)");
		}
		return new Decisions(keys, new HashSet<>(this.database.strings("SELECT id FROM vc_conflict")), storedRows(),
				contested, sameSource);
	}

	/**
	 * Discard the conflicts.
	 */
	void clear() throws SQLException {
		if (new OwnTables(this.database).drop(PREFIX + "*", CONTESTED)) {
			this.database.run("DELETE FROM dolt_conflicts", "DELETE FROM vc_conflict");
		}
	}

}
