package io.github.dqlite4j.node;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A database in which each transaction changes two tables, so that a lost one shows even
 * if later ones are there.
 */
final class Ledger {

	private Ledger() {
	}

	private static Connection connect(String addresses) throws SQLException {
		return DriverManager.getConnection("jdbc:dqlite://" + addresses + "/ledger");
	}

	static void create(String addresses) throws SQLException {
		try (Connection connection = connect(addresses)) {
			connection.setAutoCommit(false);
			// the engine keeps no more old entries than the size of the snapshot
			Sql.execute(connection, "CREATE TABLE ballast AS SELECT zeroblob(1000000) AS zeros",
					"CREATE TABLE account AS SELECT 0 AS total",
					"/* verbatim */ CREATE TABLE payment (id INTEGER PRIMARY KEY, text)");
			connection.commit();
		}
	}

	static void pay(String addresses, int count) throws SQLException {
		try (Connection connection = connect(addresses)) {
			connection.setAutoCommit(false);
			for (int i = 0; i < count; i++) {
				Sql.execute(connection, "UPDATE account SET total = total + 1",
						"INSERT INTO payment SELECT total, printf('%.300c', char(65 + total % 26)) FROM account");
				connection.commit();
			}
		}
	}

	/**
	 * Add 200 KB to the log. With three voters, a payment adds only its changed bytes.
	 */
	static void fillLog(String addresses) throws SQLException {
		try (Connection connection = connect(addresses)) {
			Sql.execute(connection, "UPDATE ballast SET zeros = randomblob(200000)");
		}
	}

	/**
	 * Check that the database is in a state that it once had.
	 * @return the number of payments
	 */
	static long payments(String addresses) throws SQLException {
		try (Connection connection = connect(addresses)) {
			assertThat(Sql.rows(connection, "PRAGMA integrity_check")).containsExactly("ok");
			if (Sql.number(connection, "SELECT count(*) FROM sqlite_schema") == 0) {
				return 0;
			}
			long total = Sql.number(connection, "SELECT total FROM account");
			assertThat(Sql.rows(connection,
					"SELECT count(*), coalesce(max(id), 0) FROM payment WHERE text = printf('%.300c', char(65 + id % 26))"))
				.containsExactly(total + "|" + total);
			return total;
		}
	}

}
