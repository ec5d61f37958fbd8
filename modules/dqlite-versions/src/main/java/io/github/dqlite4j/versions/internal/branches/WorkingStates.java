package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.hook.TransactionState;
import io.github.dqlite4j.jdbc.internal.schema.StoredType;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.internal.merging.Difference;
import io.github.dqlite4j.versions.internal.storage.ColumnTypes;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Draft;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.Row;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import io.github.dqlite4j.versions.internal.storage.Staging;
import io.github.dqlite4j.versions.internal.storage.TableShape;

/**
 * Compares the states that have no commit yet. To know what a commit would contain, it
 * makes one and rolls it back, unless only rows have changed since the last one.
 *
 * @param present the current branch, as the connection sees it
 * @param branch its name
 * @param branches all branches
 */
record WorkingStates(Repository present, String branch, Branches branches) {

	static final String WORKING = "WORKING";

	static final String STAGED = "STAGED";

	private static final int MAX_ROWS = 100_000;

	static boolean isState(String name) {
		return name.equals(WORKING) || name.equals(STAGED);
	}

	/**
	 * Compare two states.
	 * @param from a hash, {@link #STAGED} or {@link #WORKING}
	 * @param to the same for the second state
	 */
	Difference difference(String from, String to) throws SQLException {
		if (to.equals(WORKING) && from.equals(this.present.log().head().hash())
				&& this.present.schema().redefined().isEmpty()) {
			Map<String, RowChanges> rows = new LinkedHashMap<>();
			this.present.uncommitted().forEach((changes) -> rows.put(changes.table(), changes));
			Set<SchemaObject> schema = this.present.history().schema(Long.MAX_VALUE);
			return new Difference(schema, schema, false, rows, List.of());
		}
		return withLock((repository) -> byCommitting(this.branches, repository, from, to, Staging.ALL));
	}

	private <T> T withLock(Database.SqlFunction<Repository, T> work) throws SQLException {
		return (this.present.database().transaction() == TransactionState.WRITING) ? work.apply(this.present)
				: new BranchChanges(this.branches, this.branch).change(work);
	}

	/**
	 * Return a query with the rows of {@code dolt_diff_…} for a table that gets this view
	 * only with the next commit, because it is new or was rebuilt.
	 */
	String diffView(String table) throws SQLException {
		return withLock((repository) -> rolledBack(repository.database(), () -> {
			Database database = repository.database();
			String before = repository.log().head().hash();
			String hash = commit(repository, Staging.ALL);
			String view = "dolt_diff_" + table;
			List<String> columns = database.strings("SELECT name FROM pragma_table_info(?) ORDER BY cid", view);
			List<Row> rows = database.query((row) -> Row.read(row, columns, 1),
					"SELECT * FROM " + Database.quote(view) + " LIMIT " + (MAX_ROWS + 1));
			if (rows.size() > MAX_ROWS) {
				throw new SQLException(
						"The definition of " + table + " is not committed, and " + view + " would have " + "more than "
								+ MAX_ROWS + " rows: commit first, or use dolt_diff('HEAD', 'WORKING', table)",
						SqlState.PROGRAM_LIMIT_EXCEEDED);
			}
			for (Row row : rows) {
				if (!hash.equals(before) && hash.equals(row.get("to_commit"))) {
					row.put("to_commit", WORKING);
					row.put("to_commit_date", null);
				}
			}
			ColumnTypes types = new ColumnTypes(database, table);
			Map<String, StoredType> typed = new LinkedHashMap<>();
			columns.forEach((column) -> typed.put(column, StoredType.ofCommit(column)));
			for (String column : TableShape.of(database, table).columns()) {
				for (String name : List.of(column, "to_" + column, "from_" + column)) {
					typed.computeIfPresent(name,
							(key, other) -> types.fitting(column, rows.stream().map((row) -> row.get(name)).toList()));
				}
			}
			return types.query(typed, rows.stream().map(Row::values).toList());
		}));
	}

	/**
	 * Compare two states in a transaction that has the write lock.
	 * @param working the tables that count for {@link #WORKING}
	 */
	static Difference byCommitting(Branches branches, Repository repository, String from, String to, Staging working)
			throws SQLException {
		return rolledBack(repository.database(), () -> {
			Map<String, String> hashes = new HashMap<>();
			if (from.equals(STAGED) || to.equals(STAGED)) {
				hashes.put(STAGED, commit(repository, Staging.ADDED));
			}
			if (from.equals(WORKING) || to.equals(WORKING)) {
				hashes.put(WORKING, commit(repository, working));
			}
			try (States states = new States(branches, repository)) {
				return states.difference(hashes.getOrDefault(from, from), hashes.getOrDefault(to, to));
			}
		});
	}

	private static String commit(Repository repository, Staging staging) throws SQLException {
		repository.commit(staging, Draft.of(new Author("dqlite", ""), "Comparison"));
		return repository.log().head().hash();
	}

	/**
	 * Run something in the open transaction, and undo it.
	 */
	static <T> T rolledBack(Database database, Database.Work<T> work) throws SQLException {
		return database.undoneOnFailure(() -> {
			database.run("SAVEPOINT vc_trial");
			T result = work.run();
			database.run("ROLLBACK TO vc_trial");
			return result;
		});
	}

}
