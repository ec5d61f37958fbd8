package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.versions.internal.storage.Alteration;
import io.github.dqlite4j.versions.internal.storage.Draft;
import io.github.dqlite4j.versions.internal.storage.MigrationRecord;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.Staging;

/**
 * Commits what the scripts since the last commit have done, and leaves the changes of
 * other clients uncommitted. These may have written since the first script.
 * <p>
 * Suppose that a script has added a column to {@code orders}, and another instance has
 * then inserted an order. The commit gets the column, and not the order. If the script
 * has also updated orders, the rows can't be told apart. Its record then says so, for
 * {@link MixedCommit}.
 *
 * @param repository the branch
 */
public record MigrationCommit(Repository repository) {

	/**
	 * Make the commit if there were scripts. The first one of a database, and one for
	 * scripts without a record, takes all changes.
	 */
	public boolean make(Draft draft) throws SQLException {
		return this.repository.database().atomically(() -> {
			this.repository.alterations().discardOutdated();
			List<MigrationRecord> records = this.repository.alterations().uncommittedMigrations();
			if (!records.isEmpty()) {
				commit(records, draft);
				return true;
			}
			return (this.repository.log().head().parents().isEmpty() || hasUnrecordedScripts())
					&& this.repository.commit(Staging.ALL, draft).isPresent();
		});
	}

	private boolean hasUnrecordedScripts() throws SQLException {
		LibraryTables library = new LibraryTables(this.repository);
		for (String table : this.repository.tables(Staging.ALL)) {
			if (library.isHistory(table)) {
				return true;
			}
		}
		return false;
	}

	private void commit(List<MigrationRecord> records, Draft draft) throws SQLException {
		MigrationRecord last = records.get(records.size() - 1);
		Set<String> written = MigrationRecord.writtenBy(MigrationRecord.steps(records));
		ScriptChanges changes = new ScriptChanges(this.repository.database(), last, List.of());
		LibraryTables library = new LibraryTables(this.repository);
		List<String> tables = new ArrayList<>();
		Set<String> rowsLeft = new HashSet<>();
		for (String table : this.repository.tables(Staging.ALL)) {
			if (library.contains(table) || table.equals(MigrationRecorder.SEQUENCES)
					|| table.equals(Alteration.TYPES)) {
				tables.add(table);
			}
			else if (last.changes().containsKey(table)) {
				tables.add(table);
				changes.check(List.of(table));
				if (!written.contains(table)) {
					rowsLeft.add(table);
				}
			}
		}
		if (!changes.digests().equals(last.changes())) {
			this.repository.alterations().replaceLastMigration(last.withChanges(changes.digests()));
		}
		this.repository.commit(tables, rowsLeft, draft);
	}

}
