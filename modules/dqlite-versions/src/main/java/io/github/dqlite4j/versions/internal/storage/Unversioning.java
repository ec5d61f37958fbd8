package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.SqlState;

/**
 * Takes a table out of the versions of a branch, as if it had always been in
 * {@code dolt_ignore}. Its rows stay, and its history is deleted.
 *
 * @param repository the branch
 */
public record Unversioning(Repository repository) {

	/**
	 * Return whether any commit has the table.
	 */
	public boolean isNeeded(String table) throws SQLException {
		return this.repository.database()
			.exists("SELECT 1 FROM vc_schema WHERE type = 'table' AND name = ? COLLATE NOCASE", table);
	}

	/**
	 * Take the table out, in the open transaction.
	 * @return whether it had versions
	 */
	public boolean run(String table) throws SQLException {
		Database database = this.repository.database();
		Attachments attachments = new Attachments(database);
		List<Integer> histories = database.query((row) -> row.getInt(1),
				"SELECT DISTINCT history FROM vc_schema WHERE history > 0 AND name = ? COLLATE NOCASE", table);
		for (int history : histories) {
			// if the table was renamed, its earlier names leave too
			List<String> names = database.strings("SELECT DISTINCT name FROM vc_schema WHERE history = ?", history);
			if (database.exists("SELECT 1 FROM vc_live WHERE history = ? AND name <> ? COLLATE NOCASE", history,
					table)) {
				throw new SQLException("Table '" + table + "' was renamed: commit this, and use its new name",
						SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
			}
			attachments.drop(history);
			for (String name : names) {
				forget(name);
			}
		}
		forget(table);
		database
			.update("""
					INSERT OR REPLACE INTO dolt_ignore SELECT replace(replace(replace(name, '[', '[[]'), '*', '[*]'), '?', '[?]'), 1
					FROM (SELECT coalesce((SELECT name FROM sqlite_schema WHERE name = ?1 COLLATE NOCASE), ?1) AS name)""",
					table);
		attachments.recreateSummaries();
		return !histories.isEmpty();
	}

	private void forget(String table) throws SQLException {
		Database database = this.repository.database();
		database.update("DELETE FROM vc_schema WHERE tbl_name = ? COLLATE NOCASE", table);
		database.update("DELETE FROM vc_merged_table WHERE name = ? COLLATE NOCASE", table);
		this.repository.unstage(table);
	}

}
