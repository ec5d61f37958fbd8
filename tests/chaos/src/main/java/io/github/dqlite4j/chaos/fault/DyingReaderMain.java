package io.github.dqlite4j.chaos.fault;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;

/**
 * An application that writes, starts to read an endless result, and exits abruptly.
 */
final class DyingReaderMain {

	static final String ENDLESS_QUERY = "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n)"
			+ " SELECT i, hex(zeroblob(500)) FROM n";

	private DyingReaderMain() {
	}

	/**
	 * Run the application. Exits with status 0 after it has read the first row.
	 * @param args the URL of the database, the time to wait after the first row in
	 * milliseconds, and the password
	 * @throws SQLException if the database can't be written or read
	 * @throws InterruptedException if this thread is interrupted
	 */
	public static void main(String[] args) throws SQLException, InterruptedException {
		try (Connection connection = DriverManager.getConnection(args[0], "", args[2]);
				Statement statement = connection.createStatement()) {
			connection.setAutoCommit(false);
			statement.executeUpdate("UPDATE fence SET passed = passed + 1");
			try (ResultSet rows = statement.executeQuery(ENDLESS_QUERY)) {
				rows.next();
				TimeUnit.MILLISECONDS.sleep(Long.parseLong(args[1]));
				Runtime.getRuntime().halt(0);
			}
		}
	}

}
