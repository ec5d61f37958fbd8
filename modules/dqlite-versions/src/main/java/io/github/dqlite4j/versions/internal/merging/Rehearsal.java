package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.versions.internal.storage.Database;
import org.jspecify.annotations.Nullable;

/**
 * Runs scripts on merged rows and takes that back, to see what they would have given. A
 * {@link MigrationTrace} only tells that a change may matter to a script. This tells
 * whether it does, but costs as much as the script, so it only settles what would
 * otherwise be refused.
 */
public interface Rehearsal {

	/**
	 * Go to a commit, merge another one, run statements, and look at the tables.
	 * @param start the commit to go to
	 * @param merged the commit whose changes since the merge base are added, if any
	 * @return the result, or {@code null} if a step has failed
	 */
	<T> @Nullable T run(String start, @Nullable String merged, List<String> statements,
			Database.SqlFunction<Database, T> result) throws SQLException;

}
