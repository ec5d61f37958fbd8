package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.jdbc.ConnectionExtension.Databases;
import io.github.dqlite4j.versions.internal.storage.Database;

/**
 * The databases of branches. The engine can't delete a database, so that of a deleted
 * branch is emptied and used for the next one. The engine refuses both while a session is
 * open on it. All methods that take the registry need its write lock.
 *
 * @param databases opens and copies databases
 * @param main the name of the database of the main branch
 */
record BranchDatabases(Databases databases, String main) {

	/**
	 * The result code of the engine if the target of a copy is in use.
	 */
	private static final int BUSY = 5;

	/**
	 * How often to try to empty a database whose last session was just closed.
	 */
	private static final int ATTEMPTS = 3;

	private static final Duration PAUSE = Duration.ofMillis(10);

	String name(int number) {
		return ".branch-" + number + "-" + this.main;
	}

	String registry() {
		return ".versions-" + this.main;
	}

	/**
	 * Copy a database to one that no branch and no session uses.
	 * @return its number
	 */
	int copy(String source, Database registry) throws SQLException {
		for (int number : registry.query((row) -> row.getInt(1),
				"SELECT number FROM branch WHERE NOT ready ORDER BY number IN (SELECT number FROM occupied) DESC, number")) {
			if (replace(source, number)) {
				registry.update("DELETE FROM occupied WHERE number = ?", number);
				return number;
			}
		}
		int number = Objects
			.requireNonNull(registry.value(Integer.class, "SELECT coalesce(max(number), 0) + 1 FROM branch"));
		this.databases.copy(source, name(number));
		return number;
	}

	/**
	 * Free the memory of the deleted branches that no session uses any more. Dropping
	 * their tables is not enough, so they are replaced by the registry, which is small.
	 * @param deleted the number of the branch that was just deleted
	 * @return whether its memory was freed
	 */
	boolean empty(int deleted, Database registry) throws SQLException {
		boolean freed = true;
		for (int number : registry.query((row) -> row.getInt(1),
				"SELECT number FROM occupied JOIN branch USING (number) WHERE NOT ready")) {
			boolean emptied = replace(registry(), number);
			for (int attempt = 1; !emptied && number == deleted && attempt < ATTEMPTS; attempt++) {
				LockSupport.parkNanos(PAUSE.toNanos());
				emptied = replace(registry(), number);
			}
			if (emptied) {
				registry.update("DELETE FROM occupied WHERE number = ?", number);
			}
			freed &= emptied || number != deleted;
		}
		return freed;
	}

	private boolean replace(String source, int number) throws SQLException {
		try {
			this.databases.copy(source, name(number));
			return true;
		}
		catch (SQLException ex) {
			if ((ex.getErrorCode() & 0xff) == BUSY) {
				return false;
			}
			throw ex;
		}
	}

}
