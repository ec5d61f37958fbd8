package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.IdCounters;
import org.jspecify.annotations.Nullable;

/**
 * Prevents branches from generating the same IDs. The engine continues after the highest
 * ID that a table has had. Therefore, each branch gets its own range for each table, and
 * a new one when a merge has added rows from the range of another branch. This needs no
 * lock, and holds for all clients. {@link IdRanges} keeps the ranges from running into
 * each other.
 */
final class GeneratedIds {

	/**
	 * Selects the name of each table that has given IDs, and the highest one.
	 */
	private static final String GIVEN_IDS = "SELECT name, dqlite_given_id(name) AS id FROM main.sqlite_schema "
			+ "WHERE type = 'table' AND id IS NOT NULL";

	/**
	 * How many rows the other branches can add to a table before they reach the range of
	 * the newest one. A column of 32 bits has space for thousands of ranges.
	 */
	static final long RANGE = 100_000;

	private GeneratedIds() {
	}

	/**
	 * Return the last ID of each table that generates them.
	 */
	static Map<String, Long> last(Database database) throws SQLException {
		Map<String, Long> last = new TreeMap<>();
		database.query((row) -> last.put(row.getString(1), 0L),
				"SELECT name FROM sqlite_schema WHERE type = 'table' AND sql LIKE '%AUTOINCREMENT%'");
		// the engine creates this table with the first one that needs it
		if (last.isEmpty() || !database.exists("SELECT 1 FROM sqlite_schema WHERE name = 'sqlite_sequence'")) {
			last.clear();
		}
		else {
			// earlier releases have left rows there that belong to no table
			database.query((row) -> last.replace(row.getString(1), row.getLong(2)),
					"SELECT name, seq FROM sqlite_sequence");
			if (database.knowsGivenIds()) {
				database.forEach((row) -> {
					long given = row.getLong(2);
					last.computeIfPresent(row.getString(1), (name, stored) -> Math.max(stored, given));
				}, GIVEN_IDS);
			}
		}
		return last;
	}

	/**
	 * Assign new ranges to tables that are new or have rows from another branch. Tables
	 * that were recreated keep their range.
	 * @param branches all branches
	 * @param branch the name of the changed branch
	 * @param database the database of the changed branch
	 * @param before the last IDs before the change
	 */
	static void separate(Branches branches, String branch, Database database, Map<String, Long> before)
			throws SQLException {
		Map<String, Long> changed = last(database);
		IdCounters counters = new IdCounters(database);
		for (Map.Entry<String, Long> table : before.entrySet()) {
			IdCounters.Table recreated = changed.containsKey(table.getKey()) ? null : counters.find(table.getKey());
			if (recreated != null) {
				counters.set(recreated, Math.max(table.getValue(), counters.last(recreated)));
			}
		}
		changed.entrySet().removeAll(before.entrySet());
		if (changed.isEmpty()) {
			return;
		}
		Map<String, Map<String, Long>> all = new HashMap<>();
		for (String name : branches.mainAndNewest()) {
			try {
				all.put(name, branches.read(name, (repository) -> last(repository.database())));
			}
			catch (SQLException ex) {
				branches.rethrowUnlessDeleted(name, ex);
			}
		}
		List<List<@Nullable Object>> ranges = new ArrayList<>();
		for (Map.Entry<String, Long> table : changed.entrySet()) {
			Long former = before.get(table.getKey());
			long last = table.getValue();
			if (former != null && former > last) {
				last = former;
			}
			else if (!all.keySet().equals(Set.of(branch)) && counters.find(table.getKey()) != null) {
				long highest = Math.max(last,
						all.values().stream().mapToLong((ids) -> ids.getOrDefault(table.getKey(), 0L)).max().orElse(0));
				last = branches.reserveIds(table.getKey(), highest, RANGE);
			}
			ranges.add(List.of(table.getKey(), last));
		}
		database.update("DELETE FROM sqlite_sequence WHERE name IN ("
				+ String.join(", ", Collections.nCopies(ranges.size(), "?")) + ")", changed.keySet().toArray());
		database.insert("sqlite_sequence", List.of("name", "seq"), ranges);
	}

}
