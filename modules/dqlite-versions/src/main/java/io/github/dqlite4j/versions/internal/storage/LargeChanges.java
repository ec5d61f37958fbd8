package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The tables with many uncommitted rows, whose images a commit moves before it takes the
 * whole lock. Meanwhile it owns only these tables, so the writers of all others go on.
 * <p>
 * The version is still one cut, at the moment of the whole lock. The large tables have
 * not changed since their images were moved, and a transaction that needs one of them
 * can't have committed its other writes either. The number of the point stays free,
 * because the commit has {@linkplain Database#lockDefinitions locked the definitions}.
 * <p>
 * The tables are found before the transaction begins, since it would own each one that it
 * looks at. That answer may be outdated, which only costs time.
 *
 * @param database the database of the branch
 * @param histories the numbers of their histories
 */
record LargeChanges(Database database, List<Integer> histories) {

	/**
	 * Fewer images are moved within about a tenth of a second.
	 */
	static final int ROWS = 10_000;

	/**
	 * Find the tables. There are none for a commit in the application's transaction.
	 */
	static LargeChanges find(Database database) throws SQLException {
		Map<Integer, String> tables = new TreeMap<>();
		if (database.commitsEachStatement()) {
			database.forEach((row) -> tables.put(row.getInt(1), row.getString(2)),
					"SELECT history, name FROM vc_schema WHERE gone IS NULL AND history > 0");
		}
		String query = "SELECT 0 WHERE 0" + VersionTables.unionAll(tables,
				"SELECT %1$d WHERE (SELECT 1 FROM vc_d_%1$d LIMIT 1 OFFSET " + ROWS + ")");
		try {
			return new LargeChanges(database,
					tables.isEmpty() ? List.of() : database.query((row) -> row.getInt(1), query));
		}
		catch (SQLSyntaxErrorException ex) {
			// another client has just dropped a history
			return new LargeChanges(database, List.of());
		}
	}

	boolean isEmpty() {
		return this.histories.isEmpty();
	}

	/**
	 * Move the images of those tables that the commit includes, and then take the whole
	 * lock. A table with a new definition is left for later, because its history must
	 * follow that first.
	 * @return the tables that had changes, and now look as if they had none
	 */
	List<String> moveAndLockAll(TrackedSchema schema, CommitLog log, Staging staging) throws SQLException {
		List<String> moved = new ArrayList<>();
		for (int history : this.histories) {
			String table = this.database.value(String.class, """
					SELECT name FROM vc_live WHERE history = ? AND name NOT IN (SELECT name FROM vc_redefined)
					AND (? OR name IN (SELECT name FROM vc_staged))""", history, staging != Staging.ADDED);
			if (table != null && schema.move("vc_w_", history, log.lastPoint() + 1) > 0) {
				moved.add(table);
			}
		}
		if (!isEmpty()) {
			this.database.lockAll();
		}
		return moved;
	}

}
