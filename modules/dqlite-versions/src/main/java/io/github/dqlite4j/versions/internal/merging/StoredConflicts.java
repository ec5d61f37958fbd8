package io.github.dqlite4j.versions.internal.merging;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.versions.Conflict;
import io.github.dqlite4j.versions.ConflictResolver;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Literals;
import io.github.dqlite4j.versions.internal.storage.Row;
import io.github.dqlite4j.versions.internal.storage.TableShape;

/**
 * The conflicts of a failed merge, in tables where they can be resolved: the columns
 * {@code our_…} become the merged row. Nothing is merged until all conflicts are
 * resolved.
 *
 * @param database the database of the current branch
 */
public record StoredConflicts(Database database) {

	private static final String PREFIX = "dolt_conflicts_";

	private static final List<String> SIDES = List.of("base_", "our_", "their_");

	/**
	 * Store the conflicts with a branch. Rows that have been edited stay as they are if
	 * their conflict is still the same.
	 * @throws SQLException if conflicts with another branch are not resolved yet
	 */
	public void keep(String branch, List<Conflict> conflicts) throws SQLException {
		String former = branch();
		if (former != null && !former.equals(branch)) {
			throw new SQLException(
					"The merge of '" + branch + "' has conflicts, but those with '" + former
							+ "' are not resolved yet: resolve them, or discard them with dolt_merge('--abort')",
					"55000");
		}
		Map<String, Decision> decisions = decisions();
		clear(branch);
		Map<String, List<Conflict>> tables = conflicts.stream()
			.collect(Collectors.groupingBy(Conflict::table, LinkedHashMap::new, Collectors.toList()));
		for (Map.Entry<String, List<Conflict>> table : tables.entrySet()) {
			Set<String> names = new LinkedHashSet<>();
			table.getValue().forEach((conflict) -> rows(conflict).forEach((row) -> names.addAll(row.keySet())));
			List<String> columns = new ArrayList<>(List.of("dolt_conflict_id", "from_root_ish"));
			boolean typed = !names.contains("diff_type");
			if (typed) {
				columns.addAll(List.of("our_diff_type", "their_diff_type"));
			}
			SIDES.forEach((side) -> names.forEach((name) -> columns.add(side + name)));
			List<List<@Nullable Object>> rows = new ArrayList<>();
			Set<String> key = key(table.getKey());
			for (Conflict conflict : table.getValue()) {
				String id = id(conflict, key);
				List<@Nullable Object> values = new ArrayList<>(List.of(id, branch));
				if (typed) {
					values.add(new RowChange(conflict.table(), conflict.base(), conflict.ours()).type());
					values.add(new RowChange(conflict.table(), conflict.base(), conflict.theirs()).type());
				}
				List<Map<String, @Nullable Object>> sides = new ArrayList<>(rows(conflict));
				if (decisions.containsKey(id)) {
					sides.set(1, Objects.requireNonNullElse(decisions.get(id).row(conflict), Map.of()));
				}
				sides.forEach((row) -> names.forEach((name) -> values.add(row.get(name))));
				rows.add(values);
			}
			this.database.run("CREATE TABLE " + name(table.getKey()) + " (" + Database.quote(columns) + ")");
			this.database.insert(name(table.getKey()), columns, rows);
			this.database.insert("vc_conflict", List.of("id", "branch"),
					rows.stream().map((row) -> row.subList(0, 2)).toList());
			this.database.update("INSERT INTO dolt_conflicts VALUES (?, ?)", table.getKey(), rows.size());
		}
	}

	private static String name(String table) {
		return Database.quote(PREFIX + table);
	}

	private static List<Map<String, @Nullable Object>> rows(Conflict conflict) {
		return List.of(orEmpty(conflict.base()), orEmpty(conflict.ours()), orEmpty(conflict.theirs()));
	}

	private static Map<String, @Nullable Object> orEmpty(@Nullable Map<String, @Nullable Object> row) {
		return (row != null) ? row : Map.<String, @Nullable Object>of();
	}

	private Set<String> key(String table) throws SQLException {
		return TableShape.of(this.database, table).key().keySet();
	}

	/**
	 * Return an ID of the conflict that depends on the key and the conflicting columns,
	 * or on all columns if one branch has deleted the row. If one of them changes, the
	 * conflict has to be resolved again.
	 */
	private static String id(Conflict conflict, Set<String> key) {
		StringBuilder text = new StringBuilder(conflict.table());
		for (Map<String, @Nullable Object> row : rows(conflict).subList(1, SIDES.size())) {
			Map<String, @Nullable Object> cells = new LinkedHashMap<>(row);
			if (!conflict.columns().isEmpty() && row.keySet().containsAll(key)) {
				cells.keySet().removeIf((column) -> !key.contains(column) && !conflict.columns().contains(column));
			}
			text.append(';').append(Literals.query(cells.keySet(), List.of(cells.values())));
		}
		return UUID.nameUUIDFromBytes(text.toString().getBytes(StandardCharsets.UTF_8)).toString();
	}

	private List<String> tables() throws SQLException {
		return this.database.strings(
				"SELECT substr(name, 16) FROM sqlite_schema WHERE type = 'table' AND name GLOB 'dolt_conflicts_*'");
	}

	/**
	 * Mark the conflicts of some tables as resolved.
	 * @param tables the tables, or an empty collection for all
	 * @param theirs whether to use the rows of the other branch
	 * @return whether all conflicts are resolved
	 */
	public boolean resolve(Collection<String> tables, boolean theirs) throws SQLException {
		Collection<String> chosen = !tables.isEmpty() ? tables
				: this.database.strings("SELECT \"table\" FROM dolt_conflicts");
		for (String table : chosen) {
			if (this.database.update("DELETE FROM dolt_conflicts WHERE \"table\" = ? COLLATE NOCASE", table) == 0) {
				throw new SQLException("Table '" + table + "' has no unresolved conflicts: see dolt_conflicts",
						"55000");
			}
			if (theirs) {
				this.database.run("UPDATE " + name(table) + " SET " + columns(table).stream()
					.map((column) -> Database.quote("our_" + column) + " = " + Database.quote("their_" + column))
					.collect(Collectors.joining(", ")));
			}
		}
		return !this.database.exists("SELECT 1 FROM dolt_conflicts");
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
	 * Return the other branch of the failed merge, or {@code null} if there are no
	 * conflicts.
	 */
	public @Nullable String branch() throws SQLException {
		return this.database.value(String.class, "SELECT branch FROM vc_conflict LIMIT 1");
	}

	/**
	 * Return the stored rows by the ID of the conflict.
	 */
	private Map<String, Decision> decisions() throws SQLException {
		Map<String, Decision> decisions = new HashMap<>();
		for (String table : tables()) {
			List<String> columns = columns(table);
			List<String> cells = new ArrayList<>(List.of("dolt_conflict_id"));
			List.of("our_", "their_").forEach((side) -> columns.forEach((column) -> cells.add(side + column)));
			this.database.query(
					(row) -> decisions.put(row.getString(1),
							new Decision(Row.read(row, columns, 2), Row.read(row, columns, 2 + columns.size()))),
					"SELECT " + Database.quote(cells) + " FROM " + name(table));
		}
		return decisions;
	}

	/**
	 * Return a resolver that uses the stored rows, and the row of the current branch if
	 * the user has deleted the stored ones.
	 */
	public ConflictResolver resolver() throws SQLException {
		Map<String, Decision> decisions = decisions();
		Set<String> known = new HashSet<>(this.database.strings("SELECT id FROM vc_conflict"));
		Map<String, Set<String>> keys = new HashMap<>();
		for (String table : tables()) {
			keys.put(table, key(table));
		}
		return new ConflictResolver() {

			private String idOf(Conflict conflict) {
				return id(conflict, keys.getOrDefault(conflict.table(), Set.of()));
			}

			@Override
			public boolean supports(Conflict conflict) {
				return known.contains(idOf(conflict));
			}

			@Override
			public @Nullable Map<String, @Nullable Object> resolve(Conflict conflict) {
				Decision decision = decisions.get(idOf(conflict));
				return (decision != null) ? decision.row(conflict) : conflict.ours();
			}

		};
	}

	/**
	 * Discard the conflicts with a branch.
	 * @param branch the name of the branch, or {@code null} for any
	 */
	public void clear(@Nullable String branch) throws SQLException {
		String former = branch();
		if (former != null && (branch == null || former.equals(branch))) {
			this.database.run("DELETE FROM dolt_conflicts", "DELETE FROM vc_conflict");
			this.database.define(tables().stream().map((table) -> "DROP TABLE " + name(table)).toList());
		}
	}

	/**
	 * The stored rows of a conflict.
	 *
	 * @param ours the row that the merge uses
	 * @param theirs the row of the other branch
	 */
	private record Decision(Row ours, Row theirs) {

		/**
		 * Return the merged row, or {@code null} to delete it. Columns without a conflict
		 * have their current values, unless they were edited.
		 */
		@Nullable Map<String, @Nullable Object> row(Conflict conflict) {
			if (this.ours.values().stream().allMatch(Objects::isNull)) {
				return null;
			}
			Map<String, @Nullable Object> present = (conflict.ours() != null) ? conflict.ours() : conflict.theirs();
			Map<String, @Nullable Object> row = new LinkedHashMap<>(present);
			boolean deleted = conflict.columns().isEmpty();
			this.ours.forEach((column, value) -> {
				boolean edited = !Objects.deepEquals(value, this.theirs.get(column));
				if (deleted ? row.containsKey(column) : edited || conflict.columns().contains(column)) {
					row.put(column, value);
				}
			});
			return row;
		}

	}

}
