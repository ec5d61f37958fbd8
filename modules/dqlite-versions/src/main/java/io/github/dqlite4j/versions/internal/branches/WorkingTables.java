package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.util.Collection;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.Staging;

/**
 * Stages, restores and drops the tables of a branch that have uncommitted changes.
 *
 * @param branches all branches
 * @param present opens the branch as the connection sees it
 * @param changes returns what changes the branch, and fails on a read-only connection
 */
public record WorkingTables(Branches branches, Database.Work<Repository> present,
		Database.Work<BranchChanges> changes) {

	/**
	 * Stage a table for the next commit.
	 */
	public void add(String table) throws SQLException {
		this.present.run().add(table);
	}

	/**
	 * Stage all changed tables.
	 */
	public void addAll() throws SQLException {
		this.present.run().add(Staging.ALL);
	}

	/**
	 * Unstage a table.
	 * @throws SQLException if it is not staged
	 */
	public void unstage(String table) throws SQLException {
		if (this.present.run().unstage(table) == 0) {
			throw new SQLException(
					"Table '" + table + "' is not staged. To reset all tables to a commit, use the option --hard",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
	}

	/**
	 * Unstage all tables.
	 */
	public void unstageAll() throws SQLException {
		this.present.run().unstage();
	}

	/**
	 * Return whether a name means a table of the last commit, and no branch.
	 */
	public boolean isTable(String name) throws SQLException {
		return !this.branches.names().contains(name) && isCommitted(name);
	}

	/**
	 * Discard the uncommitted changes of some tables.
	 * @throws SQLException if the last commit lacks one of them
	 */
	public void restore(List<String> tables) throws SQLException {
		for (String table : tables) {
			if (!isCommitted(table)) {
				throw new SQLException("Nothing was changed: the last commit has no table '" + table + "'",
						SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
			}
		}
		this.changes.run().restore(tables);
	}

	/**
	 * Restore tables, unless the last commit lacks one, or a branch has the name of the
	 * first.
	 * @return whether they were restored
	 */
	public boolean restoreIfTables(List<String> tables) throws SQLException {
		if (this.branches.names().contains(tables.get(0))) {
			return false;
		}
		for (String table : tables) {
			if (!isCommitted(table)) {
				return false;
			}
		}
		this.changes.run().restore(tables);
		return true;
	}

	private boolean isCommitted(String table) throws SQLException {
		return this.present.run()
			.database()
			.exists("SELECT 1 FROM vc_schema WHERE gone IS NULL AND tbl_name = ? COLLATE NOCASE", table);
	}

	/**
	 * Drop tables and views that were never committed.
	 * @param names their names, or an empty collection for all
	 */
	public void dropNew(Collection<String> names) throws SQLException {
		Repository repository = this.present.run();
		repository.database().atomically(() -> {
			repository.dropNew(names);
			return true;
		});
	}

}
