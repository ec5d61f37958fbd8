package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.versions.internal.merging.PendingMerge.Operation;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.MergeOptions;
import io.github.dqlite4j.versions.internal.merging.Difference;
import io.github.dqlite4j.versions.internal.merging.Merge;
import io.github.dqlite4j.versions.internal.merging.Rehearsal;
import io.github.dqlite4j.versions.internal.merging.Sides;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Draft;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.Staging;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Rehearsal} in the tables and the transaction of a merge.
 *
 * @param ours the branch that is merged into
 * @param branch its name
 * @param states finds the states of commits
 * @param base the merge base
 */
record RolledBackRehearsal(Repository ours, String branch, States states, String base) implements Rehearsal {

	@Override
	public <T> @Nullable T run(String start, @Nullable String merged, List<String> statements,
			Database.SqlFunction<Database, T> result) throws SQLException {
		Database database = this.ours.database();
		try {
			return WorkingStates.rolledBack(database, () -> {
				goTo(start);
				if (merged != null) {
					Incoming incoming = new Incoming(this.states, this.base, merged);
					commit(incoming.difference(), incoming.checkedInto(this.ours, this.branch, Operation.MERGE,
							MergeOptions.DEFAULT.asForced()));
				}
				if (!statements.isEmpty()) {
					this.ours.schema().stopTracking();
					database.runTranslated(statements);
				}
				return result.apply(database);
			});
		}
		catch (SQLException ex) {
			// a failure that is suppressed has kept the rehearsal from being undone
			if (ex.getSuppressed().length > 0
					|| !String.valueOf(ex.getSQLState()).matches("(0A|2|3F|42|5[345]|P0).*")) {
				throw ex;
			}
			return null;
		}
	}

	private void goTo(String commit) throws SQLException {
		String head = this.ours.log().head().hash();
		if (!this.ours.tables(Staging.KNOWN).isEmpty()) {
			this.ours.reset(head);
		}
		if (!commit.equals(head)) {
			Incoming way = new Incoming(this.states, head, commit);
			commit(way.difference(), way.into(this.ours));
		}
	}

	private void commit(Difference difference, Sides sides) throws SQLException {
		Merge.apply(this.ours, difference, sides, null);
		this.ours.add(Draft.of(new Author("dqlite", ""), "Rehearsal"));
	}

}
