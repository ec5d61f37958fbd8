package io.github.dqlite4j.benchmarks;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The write transactions, in SQL that both databases understand. Like Hibernate, they
 * prepare each statement anew and leave its reuse to the driver.
 */
enum Transaction {

	/**
	 * Inserts a row into a table with a primary key and two more indexes.
	 */
	SAVE(new Totals("person", List.of("person.team")), """
			DROP TABLE IF EXISTS person;
			CREATE TABLE person (id INTEGER PRIMARY KEY, email TEXT NOT NULL, name TEXT NOT NULL,
				team INTEGER NOT NULL);
			CREATE UNIQUE INDEX person_email ON person (email);
			CREATE INDEX person_team ON person (team)""") {

		@Override
		int execute(Connection connection, int id) throws SQLException {
			int team = ThreadLocalRandom.current().nextInt(TEAMS);
			update(connection, "INSERT INTO person (id, email, name, team) VALUES (?, ?, ?, ?)", id, email(id),
					"Person " + id, team);
			return team;
		}

	},

	/**
	 * Books an amount on an account, a teller and a branch, reads the balance and adds to
	 * the history. With 100 branches, 16 clients seldom wait for the same row.
	 */
	TPC_B(new Totals("history", List.of("history.amount", "account.balance", "teller.balance", "branch.balance")), """
			DROP TABLE IF EXISTS history;
			CREATE TABLE history (account INTEGER NOT NULL, teller INTEGER NOT NULL, branch INTEGER NOT NULL,
				amount INTEGER NOT NULL, booked BIGINT NOT NULL);
			""" + balances("account", Transaction.ACCOUNTS) + balances("teller", Transaction.TELLERS)
			+ balances("branch", Transaction.BRANCHES)) {

		@Override
		int execute(Connection connection, int id) throws SQLException {
			ThreadLocalRandom random = ThreadLocalRandom.current();
			int account = 1 + random.nextInt(ACCOUNTS);
			int teller = 1 + random.nextInt(TELLERS);
			int branch = 1 + random.nextInt(BRANCHES);
			int amount = random.nextInt(-5000, 5001);
			update(connection, "UPDATE account SET balance = balance + ? WHERE id = ?", amount, account);
			try (PreparedStatement select = connection.prepareStatement("SELECT balance FROM account WHERE id = ?")) {
				select.setInt(1, account);
				try (ResultSet balance = select.executeQuery()) {
					balance.next();
					balance.getLong(1);
				}
			}
			update(connection, "UPDATE teller SET balance = balance + ? WHERE id = ?", amount, teller);
			update(connection, "UPDATE branch SET balance = balance + ? WHERE id = ?", amount, branch);
			update(connection, "INSERT INTO history (account, teller, branch, amount, booked) VALUES (?, ?, ?, ?, ?)",
					account, teller, branch, amount, System.currentTimeMillis());
			return amount;
		}

	};

	static final int TEAMS = 1_000;

	private static final int ACCOUNTS = 100_000;

	private static final int TELLERS = 1_000;

	private static final int BRANCHES = 100;

	private final Totals totals;

	private final String schema;

	Transaction(Totals totals, String schema) {
		this.totals = totals;
		this.schema = schema;
	}

	private static String balances(String table, int rows) {
		return """
				DROP TABLE IF EXISTS %1$s;
				CREATE TABLE %1$s (id INTEGER PRIMARY KEY, balance INTEGER NOT NULL, filler TEXT NOT NULL);
				INSERT INTO %1$s WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < %2$s)
					SELECT i, 0, '%3$s' FROM n;
				""".formatted(table, rows, "x".repeat(84));
	}

	/**
	 * Return the address of a person, which has a random place in the index.
	 * @param number a number that no other person has
	 */
	static String email(int number) {
		return Integer.toHexString(ThreadLocalRandom.current().nextInt()) + "." + number + "@example.com";
	}

	/**
	 * Create and fill the tables, in place of those that exist.
	 */
	void createTables(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.execute(this.schema);
		}
	}

	Totals totals() {
		return this.totals;
	}

	/**
	 * Execute the statements, without the commit.
	 * @param connection a connection without auto-commit
	 * @param id a number that no other transaction on these tables has
	 * @return the amount that is added to each sum of {@link #totals()}
	 */
	abstract int execute(Connection connection, int id) throws SQLException;

	private static void update(Connection connection, String sql, Object... values) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(sql)) {
			for (int i = 0; i < values.length; i++) {
				statement.setObject(i + 1, values[i]);
			}
			int count = statement.executeUpdate();
			if (count != 1) {
				throw new IllegalStateException(sql + " has changed " + count + " rows instead of 1");
			}
		}
	}

}
