package io.github.dqlite4j.engine;

import java.sql.Connection;
import java.sql.SQLException;

import io.github.dqlite4j.testing.Sql;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A table of ordinary rows, which compress well, for the tests of memory.
 */
final class Orders {

	/**
	 * About 230 KB, with the index.
	 */
	static final int BATCH = 2000;

	static final String ADD = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < " + BATCH
			+ ") INSERT INTO orders (customer, note) SELECT i % 7, 'Deliver to the back door of number ' || i"
			+ " || ', Station Road, and ring twice between nine and five' FROM n";

	/**
	 * Builds a text, which can't go to the disk as a sort would.
	 */
	static final String RUNAWAY = "SELECT length(group_concat(a.note || b.note)) FROM orders a, orders b";

	private Orders() {
	}

	static void create(Connection connection) throws SQLException {
		Sql.execute(connection,
				"/* verbatim */ CREATE TABLE orders (id INTEGER PRIMARY KEY, customer INTEGER, note TEXT)",
				"CREATE INDEX by_customer ON orders (customer)");
	}

	static void add(Connection connection, int batches) throws SQLException {
		for (int i = 0; i < batches; i++) {
			Sql.execute(connection, ADD);
		}
	}

	/**
	 * Add rows until the database is full.
	 * @return the number of acknowledged rows
	 */
	static long fill(Connection connection) {
		long[] rows = { 0 };
		assertRefused("the database is full", () -> {
			for (; rows[0] < 1_000_000; rows[0] += BATCH) {
				add(connection, 1);
			}
		});
		return rows[0];
	}

	static long count(Connection connection) throws SQLException {
		return Sql.number(connection, "SELECT count(*) FROM orders");
	}

	static void assertRefused(String reason, ThrowingCallable statement) {
		assertThatExceptionOfType(SQLException.class).isThrownBy(statement)
			.withMessageContaining(reason)
			.returns("53100", SQLException::getSQLState);
	}

}
