package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.RowsDigest;
import org.jspecify.annotations.Nullable;

/**
 * Reads a digest of each of some tables, by which the results of a {@link Rehearsal} are
 * compared. A missing table has an empty one.
 *
 * @param tables the tables
 * @param ignored the columns that do not count, as {@link UndoneScripts#name} has them
 * @param firstRows for some tables, how many rows count
 */
record TableDigests(Set<String> tables, Set<String> ignored,
		Map<String, Long> firstRows) implements Database.SqlFunction<Database, Map<String, String>> {

	TableDigests(Set<String> tables, Set<String> ignored) {
		this(tables, ignored, Map.of());
	}

	@Override
	public Map<String, String> apply(Database state) throws SQLException {
		Map<String, String> digests = new TreeMap<>();
		for (String table : this.tables) {
			List<String> columns = state.columns(table)
				.stream()
				.filter((column) -> !this.ignored.contains(UndoneScripts.name(table, column)))
				.sorted()
				.map(Database::quote)
				.toList();
			digests.put(table, columns.isEmpty() ? ""
					: columns + RowsDigest.ofFirst(this.firstRows.getOrDefault(table, -1L), state, table, columns));
		}
		return digests;
	}

	/**
	 * Return the tables in which statements give the rows of a commit once more.
	 * @param before the commit from which they run
	 * @param after the commit that has their first run
	 * @param merged the commit whose changes are added to both, if any
	 * @return {@code null} if there are no statements, or a step has failed
	 */
	@Nullable Set<String> repeatedBy(Rehearsal rehearsal, List<String> statements, String before, String after,
			@Nullable String merged) throws SQLException {
		Map<String, String> run = statements.isEmpty() ? null : rehearsal.run(before, merged, statements, this);
		Map<String, String> committed = (run != null) ? rehearsal.run(after, merged, List.of(), this) : null;
		if (run == null || committed == null) {
			return null;
		}
		run.entrySet().retainAll(committed.entrySet());
		return run.keySet();
	}

}
