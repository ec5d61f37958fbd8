package io.github.dqlite4j.versions.internal.merging;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.versions.Conflict;
import io.github.dqlite4j.versions.ConstraintViolation;
import io.github.dqlite4j.versions.MergeOptions;
import io.github.dqlite4j.versions.internal.storage.ColumnTypes;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.OwnTables;
import io.github.dqlite4j.jdbc.internal.schema.SystemTables;
import org.jspecify.annotations.Nullable;

/**
 * What a branch knows about a merge that is not complete. Its tables exist only as long
 * as that: {@code vc_merge} for the {@link PendingMerge}, {@code vc_merge_table} for the
 * tables that it has changed, {@link StoredConflicts}, and the rows that have violated
 * constraints.
 *
 * @param database the database of the branch
 */
public record MergeState(Database database) {

	/**
	 * The beginning of the names of the tables with violations.
	 */
	public static final String VIOLATIONS = "dolt_constraint_violations_";

	/**
	 * Return the pending merge, or {@code null} if there is none.
	 */
	public @Nullable PendingMerge pending() throws SQLException {
		List<String> signs = this.database.strings("SELECT 'conflicts ' || branch FROM (SELECT branch FROM vc_conflict "
				+ "LIMIT 1) UNION ALL SELECT name FROM sqlite_schema WHERE name = 'vc_merge' AND "
				+ SystemTables.CONDITION);
		PendingMerge stored = signs.contains("vc_merge")
				? this.database.first(MergeState::read, "SELECT * FROM vc_merge") : null;
		if (stored != null && (stored.isApplied() || signs.contains("conflicts " + stored.label()))) {
			return stored;
		}
		// an earlier release knows only vc_conflict
		String branch = signs.isEmpty() ? null : new StoredConflicts(this.database).label();
		return (branch != null)
				? new PendingMerge(PendingMerge.Operation.MERGE, branch, null, MergeOptions.DEFAULT, null) : null;
	}

	/**
	 * Return whether the pending merge is a revert or cherry-pick that nobody has begun
	 * to resolve. A program may take its failure for its end, so it holds nothing up.
	 */
	public boolean isOnlyReported(PendingMerge merge) throws SQLException {
		return merge.operation() != PendingMerge.Operation.MERGE && new StoredConflicts(this.database).areAllOpen();
	}

	private static PendingMerge read(ResultSet row) throws SQLException {
		// the table of an earlier release ends before this column
		boolean forced = row.getMetaData().getColumnCount() > row.findColumn("fingerprint") && row.getBoolean("forced");
		MergeOptions options = new MergeOptions(null, row.getString("message"), row.getBoolean("fast_forward"),
				row.getBoolean("squash"), false, null, false, row.getBoolean("commits"), forced);
		return new PendingMerge(PendingMerge.Operation.valueOf(row.getString("operation")), row.getString("source"),
				row.getString("hash"), options, row.getString("fingerprint"));
	}

	private void write(PendingMerge merge) throws SQLException {
		tables().drop("vc_merge");
		tables().create("vc_merge", """
				CREATE TABLE vc_merge (operation TEXT NOT NULL, source TEXT NOT NULL, hash TEXT, message TEXT,
					fast_forward INTEGER NOT NULL, squash INTEGER NOT NULL, commits INTEGER NOT NULL, fingerprint TEXT,
					forced INTEGER NOT NULL)""");
		MergeOptions options = merge.options();
		this.database.update("INSERT INTO vc_merge VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)", merge.operation().name(),
				merge.source(), merge.commit(), options.message(), options.fastForward(), options.squash(),
				options.commits(), merge.fingerprint(), options.forced());
	}

	/**
	 * Store conflicts.
	 * @throws SQLException if another merge is pending
	 */
	public void keep(PendingMerge merge, List<Conflict> conflicts) throws SQLException {
		displaceOther(merge, "has conflicts");
		new StoredConflicts(this.database).keep(merge.label(), conflicts);
		write(merge);
	}

	/**
	 * Note that tables contain merged rows that are not committed.
	 */
	public void keepApplied(PendingMerge merge, Collection<String> tables) throws SQLException {
		displaceOther(merge, "would stay uncommitted");
		clear();
		write(merge);
		tables().create("vc_merge_table", "CREATE TABLE vc_merge_table (name TEXT NOT NULL)");
		for (String table : tables) {
			this.database.update("INSERT INTO vc_merge_table VALUES (?)", table);
		}
		stageApplied();
	}

	private void displaceOther(PendingMerge merge, String why) throws SQLException {
		PendingMerge former = pending();
		if (former == null || former.label().equals(merge.label())) {
			return;
		}
		if (!isOnlyReported(former)) {
			throw new SQLException(
					"The " + merge.operation().noun() + " of '" + merge.source() + "' " + why + ", but those with '"
							+ former.source() + "' are not resolved yet: " + former.remedy(),
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		clear();
	}

	/**
	 * Return the tables that a merge without a commit has changed.
	 */
	public List<String> appliedTables() throws SQLException {
		return this.database.strings("SELECT name FROM vc_merge_table");
	}

	/**
	 * Stage the tables that a merge without a commit has changed.
	 */
	public void stageApplied() throws SQLException {
		this.database.run("INSERT OR IGNORE INTO vc_staged SELECT name FROM vc_merge_table");
	}

	/**
	 * Prepare for a merge, revert or cherry-pick: forget earlier attempts of it.
	 * @throws SQLException if another merge waits for its commit
	 */
	public void begin(PendingMerge merge) throws SQLException {
		PendingMerge former = pending();
		if (former != null && former.isApplied()) {
			throw new SQLException("Nothing was changed: the merge of '" + former.source() + "' is not committed yet: "
					+ former.remedy(), SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		if (former != null && former.label().equals(merge.label())) {
			clear();
		}
		else {
			tables().drop(VIOLATIONS + "*");
		}
	}

	/**
	 * Store the rows that have made a merge fail, until the next attempt.
	 */
	public void keepViolations(String source, List<ConstraintViolation> violations) throws SQLException {
		tables().drop(VIOLATIONS + "*");
		Map<String, List<ConstraintViolation>> tables = new LinkedHashMap<>();
		violations.forEach((each) -> tables.computeIfAbsent(each.table(), (name) -> new ArrayList<>()).add(each));
		for (Map.Entry<String, List<ConstraintViolation>> table : tables.entrySet()) {
			Set<String> cells = new LinkedHashSet<>();
			table.getValue().forEach((violation) -> cells.addAll(violation.row().keySet()));
			cells.removeAll(List.of("from_root_ish", "violation_type", "violation_info"));
			List<String> columns = new ArrayList<>(List.of("from_root_ish", "violation_type"));
			columns.addAll(cells);
			columns.add("violation_info");
			List<List<@Nullable Object>> rows = new ArrayList<>();
			for (ConstraintViolation violation : table.getValue()) {
				List<@Nullable Object> row = new ArrayList<>(List.of(source, violation.type()));
				cells.forEach((column) -> row.add(violation.row().get(column)));
				row.add(violation.description());
				rows.add(row);
			}
			String name = Database.quote(VIOLATIONS + table.getKey());
			ColumnTypes types = new ColumnTypes(this.database, table.getKey());
			List<String> definitions = new ArrayList<>();
			for (String column : columns) {
				int index = definitions.size();
				definitions
					.add(types.fitting(column, rows.stream().map((row) -> row.get(index)).toList()).definition(column));
			}
			tables().create(VIOLATIONS + table.getKey(),
					"CREATE TABLE " + name + " (" + String.join(", ", definitions) + ")");
			this.database.insert(name, columns, rows);
		}
	}

	/**
	 * Return the tables that have stored violations.
	 */
	public List<String> tablesWithViolations() throws SQLException {
		return tables().named(VIOLATIONS + "*").stream().map((name) -> name.substring(VIOLATIONS.length())).toList();
	}

	/**
	 * Forget everything.
	 */
	public void clear() throws SQLException {
		new StoredConflicts(this.database).clear();
		tables().drop("vc_merge", "vc_merge_table", VIOLATIONS + "*");
	}

	private OwnTables tables() {
		return new OwnTables(this.database);
	}

}
