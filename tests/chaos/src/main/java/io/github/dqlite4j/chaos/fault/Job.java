package io.github.dqlite4j.chaos.fault;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

import io.github.dqlite4j.testing.Sql;

/**
 * What an application does with the {@link Cargo} when it is killed or paused.
 */
enum Job {

	/** An endless query in a transaction that has written. */
	QUERY(false),

	/** Reads a large result in a transaction that has written, and rolls back. */
	LARGE_RESULT(false),

	/** Reads twice from one snapshot, and waits in between. */
	READ(false),

	/** A write in auto-commit mode. */
	WRITE(true),

	/** A write in auto-commit mode that returns all rows. */
	RETURNING(true),

	/** A batch with a statement for each row. */
	BATCH(true),

	/** Rebuilds the table with an index, as a migration does. */
	DDL(true),

	/** Writes, waits, and commits. */
	COMMIT(true),

	/** Writes some rows, steps aside for an inner write, waits, and writes the rest. */
	ASIDE(true),

	/** Writes, waits and commits, while an outer transaction is aside. */
	INNER(true),

	/** Rewrites the database without changing a row. */
	VACUUM(false),

	/** A write while another connection has the write lock. */
	WAITING(true);

	private static final String PASS_FENCE = "UPDATE fence SET passed = passed + 1";

	private static final int FIRST_ROWS = 100;

	private final boolean commits;

	Job(boolean commits) {
		this.commits = commits;
	}

	/**
	 * Return whether the job leaves a new generation if it succeeds.
	 */
	boolean commits() {
		return this.commits;
	}

	/**
	 * Do the job.
	 * @param connector opens more connections like it
	 * @param generation the generation to write
	 * @param gate called once, right before the part that is to be disturbed
	 */
	void run(Connection connection, Connector connector, long generation, Runnable gate) throws SQLException {
		String update = Cargo.update(generation);
		switch (this) {
			case QUERY -> readAfter(connection, update, gate, Cargo.numbers(-1) + " SELECT count(*) FROM n");
			case LARGE_RESULT -> readAfter(connection, update, gate, Cargo.numbers(3) + " SELECT * FROM n, cargo");
			case READ -> readTwice(connection, gate);
			case WRITE, WAITING -> execute(connection, gate, update);
			case RETURNING -> {
				gate.run();
				read(connection, update + " RETURNING id, content");
			}
			case BATCH -> batch(connection, update, gate);
			case DDL -> {
				connection.setAutoCommit(false);
				execute(connection, gate, update, "CREATE TABLE cargo_new " + Cargo.COLUMNS,
						"INSERT INTO cargo_new SELECT * FROM cargo", "DROP TABLE cargo",
						"ALTER TABLE cargo_new RENAME TO cargo", "CREATE INDEX cargo_generation ON cargo (generation)");
				connection.commit();
			}
			case COMMIT -> {
				connection.setAutoCommit(false);
				Sql.execute(connection, update);
				gate.run();
				connection.commit();
			}
			case ASIDE -> {
				connection.setAutoCommit(false);
				Sql.execute(connection, update + " AND id <= " + FIRST_ROWS);
				try (Connection inner = connector.connect()) {
					Sql.execute(inner, PASS_FENCE);
				}
				execute(connection, gate, update + " AND id > " + FIRST_ROWS);
				connection.commit();
			}
			case INNER -> {
				connection.setAutoCommit(false);
				Sql.execute(connection, PASS_FENCE);
				try (Connection inner = connector.connect()) {
					COMMIT.run(inner, connector, generation, gate);
				}
			}
			case VACUUM -> execute(connection, gate, "VACUUM");
		}
	}

	private static void execute(Connection connection, Runnable gate, String... statements) throws SQLException {
		gate.run();
		Sql.execute(connection, statements);
	}

	private static void readAfter(Connection connection, String update, Runnable gate, String query)
			throws SQLException {
		connection.setAutoCommit(false);
		Sql.execute(connection, update);
		gate.run();
		read(connection, query);
		connection.rollback();
	}

	private static void read(Connection connection, String query) throws SQLException {
		try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(query)) {
			while (rows.next()) {
				rows.getString(1);
			}
		}
	}

	private static void readTwice(Connection connection, Runnable gate) throws SQLException {
		connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
		connection.setReadOnly(true);
		connection.setAutoCommit(false);
		String query = "SELECT sum(generation) FROM cargo";
		long first = Sql.number(connection, query);
		gate.run();
		long second = Sql.number(connection, query);
		if (first != second) {
			throw new IllegalStateException("One snapshot has the sums " + first + " and " + second);
		}
		connection.commit();
	}

	private static void batch(Connection connection, String update, Runnable gate) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(update + " AND id = ?")) {
			for (int id = 1; id <= Cargo.ROWS; id++) {
				statement.setInt(1, id);
				statement.addBatch();
			}
			gate.run();
			statement.executeBatch();
		}
	}

	@FunctionalInterface
	interface Connector {

		Connection connect() throws SQLException;

	}

}
