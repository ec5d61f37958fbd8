package io.github.dqlite4j.versions.internal.branches;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.StoredFormat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the triggers of earlier formats on a branch, before a new connection writes.
 * Each commit does that too, but an inner transaction can't change definitions without
 * failing itself or its outer one.
 */
public final class TriggerUpgrade {

	private static final Logger logger = LoggerFactory.getLogger(TriggerUpgrade.class);

	/**
	 * Other writers queue behind this wait, and so does the caller of the pool.
	 */
	private static final int LOCK_WAIT_MILLIS = 1_000;

	private TriggerUpgrade() {
	}

	/**
	 * Renew the triggers if there are such. If that fails, the connection can still be
	 * used, and the next one tries again.
	 * @param branches opens the connection that writes
	 * @param branch the name of the branch
	 * @param opened the new connection to it
	 */
	public static void attempt(Branches branches, String branch, Database opened) {
		try {
			if (!opened.withoutBeginning(() -> StoredFormat.withEarlierTriggers(opened)).isEmpty()) {
				renew(branches, branch);
			}
		}
		catch (SQLException ex) {
			logger.warn("The triggers of the versions are from an earlier release, and could not be renewed yet. "
					+ "The next connection or commit does that: {}", ex.getMessage());
		}
	}

	private static void renew(Branches branches, String branch) throws SQLException {
		try (Connection connection = branches.connectAlone(branch);
				Statement statement = connection.createStatement()) {
			statement.execute("PRAGMA busy_timeout = " + LOCK_WAIT_MILLIS);
			Database database = new Database(connection);
			database.atomically(() -> Repository.open(database).schema().detectChanges());
		}
	}

}
