package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.RowsDigest;

/**
 * Reads a digest of each of some tables, by which the results of a {@link Rehearsal} are
 * compared. A missing table has an empty one.
 *
 * @param tables the tables
 * @param ignored the columns that do not count, as {@link UndoneScripts#name} has them
 */
record TableDigests(Set<String> tables,
		Set<String> ignored) implements Database.SqlFunction<Database, Map<String, String>> {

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
			digests.put(table, columns.isEmpty() ? "" : columns + RowsDigest.of(state, table, columns));
		}
		return digests;
	}

}
