package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.versions.ConstraintViolation;
import io.github.dqlite4j.versions.ConstraintViolationException;
import io.github.dqlite4j.versions.Versions;
import io.github.dqlite4j.versions.internal.merging.Violations;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.Row;
import org.jspecify.annotations.Nullable;

/**
 * Checks the foreign keys after a change that has run without them.
 *
 * @param branches all branches
 * @param branch the name of the branch
 */
record ForeignKeys(Branches branches, String branch) {

	private static final int MAX_SHOWN = 10;

	private static final int VIOLATED = 787;

	/**
	 * Reject a result that violates foreign keys more often than before. On branches,
	 * references to tables without versions do not count, because these are empty.
	 */
	void require(Repository result) throws SQLException {
		Map<String, Broken> broken = broken(result);
		if (!broken.isEmpty()) {
			this.branches.read(this.branch, this::broken)
				.forEach((reference, before) -> broken.computeIfPresent(reference,
						(same, now) -> (now.count() > before.count()) ? now : null));
		}
		if (broken.isEmpty()) {
			return;
		}
		List<ConstraintViolation> violations = new ArrayList<>();
		for (Broken reference : broken.values().stream().limit(Violations.MOST).toList()) {
			violations.addAll(reference.rows(result.database()));
		}
		throw new ConstraintViolationException(
				"Nothing was changed, because rows would be missing that others refer to: "
						+ broken.keySet().stream().limit(MAX_SHOWN).collect(Collectors.joining(", "))
						+ ". Correct these rows, and try again",
				SqlState.INTEGRITY_CONSTRAINT_VIOLATION, VIOLATED, violations);
	}

	private Map<String, Broken> broken(Repository repository) throws SQLException {
		String empty = this.branch.equals(Versions.MAIN) ? "" : Repository.UNVERSIONED_TABLES;
		Map<String, Broken> broken = new TreeMap<>();
		repository.database()
			.forEach(
					(row) -> broken.put(row.getString(1),
							new Broken(row.getString(2), row.getObject(3, Long.class), row.getString(4), row.getInt(5),
									row.getLong(6))),
					"SELECT \"table\" || coalesce(' ' || rowid, '') || ' refers to ' || parent, \"table\", rowid, parent, "
							+ "fkid, count(*) FROM pragma_foreign_key_check WHERE parent COLLATE NOCASE NOT IN ("
							+ empty + ") GROUP BY 1");
		return broken;
	}

	/**
	 * References to missing rows.
	 *
	 * @param table the table that refers to them
	 * @param rowId its row, or {@code null} if it has no row IDs
	 * @param parent the table that lacks them
	 * @param key the number of the foreign key
	 * @param count the number of references
	 */
	private record Broken(String table, @Nullable Long rowId, String parent, int key, long count) {

		List<ConstraintViolation> rows(Database database) throws SQLException {
			List<String> columns = database.strings("SELECT name FROM pragma_table_info(?) ORDER BY cid", this.table);
			String condition = (this.rowId != null) ? "_rowid_ = " + this.rowId : lacksParent(database);
			return database.query(
					(row) -> new ConstraintViolation(this.table, "foreign key", Row.read(row, columns, 1),
							"It refers to a row that " + this.parent + " does not have"),
					"SELECT " + Database.quote(columns) + " FROM " + Database.quote(this.table) + " c WHERE "
							+ condition + " LIMIT " + Violations.MOST);
		}

		private String lacksParent(Database database) throws SQLException {
			List<String> filled = new ArrayList<>();
			List<String> equal = new ArrayList<>();
			database.forEach((row) -> {
				filled.add("c." + Database.quote(row.getString(1)) + " IS NOT NULL");
				if (row.getString(2) != null) {
					equal.add("p." + Database.quote(row.getString(2)) + " = c." + Database.quote(row.getString(1)));
				}
			}, """
					SELECT f."from", (SELECT name FROM pragma_table_info(f."table")
						WHERE iif(f."to" IS NULL, pk = f.seq + 1, name = f."to" COLLATE NOCASE))
					FROM pragma_foreign_key_list(?) f WHERE id = ?""", this.table, this.key);
			if (!equal.isEmpty()) {
				filled.add("NOT EXISTS (SELECT 1 FROM " + Database.quote(this.parent) + " p WHERE "
						+ String.join(" AND ", equal) + ")");
			}
			return String.join(" AND ", filled);
		}

	}

}
