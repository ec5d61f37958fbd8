package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.RowChanges;

/**
 * The table in which Flyway records its migrations. Its key is their order, so that two
 * branches use the same key for different migrations.
 *
 * @param database the database of the current branch
 * @param table the name of the table
 */
record AppliedMigrations(Database database, String table) {

	/**
	 * The key, by which the table is recognized.
	 */
	static final String RANK = "installed_rank";

	private static final String SCRIPT = "script";

	/**
	 * Let the new migrations of another branch follow those of this one, if both have
	 * some. Those that were run on both are left out.
	 */
	void arrange(RowChanges theirs) throws SQLException {
		TreeMap<Long, Object> ours = new TreeMap<>();
		this.database.query((row) -> ours.put(row.getLong(1), row.getString(2)),
				"SELECT " + RANK + ", " + SCRIPT + " FROM " + Database.quote(this.table));
		List<Map<String, @Nullable Object>> added = theirs.rows()
			.values()
			.stream()
			.filter((change) -> change.from() == null)
			.map(RowChange::to)
			.sorted(Comparator.comparing(AppliedMigrations::rank))
			.toList();
		if (added.stream().map(AppliedMigrations::rank).noneMatch(ours::containsKey)) {
			return;
		}
		theirs.rows().values().removeIf((change) -> change.from() == null);
		long rank = ours.lastKey();
		for (Map<String, @Nullable Object> migration : added) {
			if (!ours.containsValue(migration.get(SCRIPT))) {
				Map<String, @Nullable Object> next = new LinkedHashMap<>(migration);
				next.put(RANK, ++rank);
				theirs.add(null, next);
			}
		}
	}

	private static Long rank(Map<String, @Nullable Object> migration) {
		return (Long) Objects.requireNonNull(migration.get(RANK));
	}

}
