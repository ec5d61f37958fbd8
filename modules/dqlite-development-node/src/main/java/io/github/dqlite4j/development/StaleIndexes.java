package io.github.dqlite4j.development;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rebuilds indexes whose entries another version of SQLite has computed differently. The
 * application chooses that version, and the databases of a development node are small, so
 * each one is checked when it is first used.
 */
final class StaleIndexes {

	private static final Logger logger = LoggerFactory.getLogger(StaleIndexes.class);

	private StaleIndexes() {
	}

	static void rebuild(Connection connection, Path file) {
		try (Statement statement = connection.createStatement()) {
			if (check(statement).equals("ok")) {
				return;
			}
			statement.executeUpdate("REINDEX");
			logger.info("Rebuilt the indexes of {}, which did not pass the integrity check", file);
			String result = check(statement);
			if (!result.equals("ok")) {
				throw new SQLException(result);
			}
		}
		catch (SQLException ex) {
			logger.error("The database {} does not pass the integrity check: {}. Queries may miss rows. Correct the"
					+ " rows at fault, and run REINDEX", file, ex.getMessage());
		}
	}

	private static String check(Statement statement) throws SQLException {
		try (ResultSet rows = statement.executeQuery("PRAGMA integrity_check(1)")) {
			rows.next();
			return rows.getString(1);
		}
	}

}
