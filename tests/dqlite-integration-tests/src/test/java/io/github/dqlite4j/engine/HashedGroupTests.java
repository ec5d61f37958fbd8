package io.github.dqlite4j.engine;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for SQLite's edit {@code hashed-groups} on a node whose statements have 8 MB.
 * That is also the limit of a temporary file, and hash tables may borrow 1 MB.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class HashedGroupTests {

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static Connection connection;

	@BeforeAll
	static void createSales() throws SQLException {
		String address = nodes.launch("--statement-memory", "8MB").awaitReady().address();
		connection = DriverManager.getConnection("jdbc:dqlite://" + address + "/app");
		Sql.execute(connection, "CREATE TABLE sale (id INTEGER PRIMARY KEY, shop text, price numeric(10,2))",
				"INSERT INTO sale SELECT n, repeat('shop', 50) || n % 500, 1.25 FROM generate_series(1, 60000) s(n)");
	}

	@AfterAll
	static void disconnect() throws SQLException {
		connection.close();
	}

	/**
	 * Sorting the rows takes 12 MB. Each run borrows more than half of what there is, so
	 * it needs the one before to have paid back.
	 */
	@Test
	void groupsMoreRowsThanItCouldSort() throws SQLException {
		for (int run = 0; run < 5; run++) {
			assertThat(Sql.rows(connection, "SELECT sum(price), count(*), min(shop) = shop FROM sale GROUP BY shop"))
				.hasSize(500)
				.allMatch((row) -> row.startsWith("150.00|120|"));
		}
	}

	@Test
	void sortsTheGroupsThatHaveNoRoom() throws SQLException {
		assertThat(Sql.rows(connection, """
				SELECT count(*), min(total), max(total), sum(ids)
				FROM (SELECT sum(price) AS total, count(DISTINCT id) AS ids FROM sale GROUP BY id % 30000) AS pairs
				""")).containsExactly("30000|2.50|2.50|60000");
		assertThat(Sql.number(connection, "SELECT count(DISTINCT id % 50000) FROM sale")).isEqualTo(50_000);
	}

	/**
	 * All accumulators together would take 24 MB.
	 */
	@Test
	void sortsTheRowsOfAggregatesThatOutgrowTheirRoom() throws SQLException {
		assertThat(Sql.rows(connection, """
				SELECT length(string_agg(lpad(id::text, 400, 'x'), '')) FROM sale GROUP BY id % 100
				""")).hasSize(100).containsOnly("240000");
	}

	/**
	 * A sum of such long decimals takes 10 KB, which makes 20 MB.
	 */
	@Test
	void sortsTheRowsOfSumsThatOutgrowTheirRoom() throws SQLException {
		assertThat(Sql.rows(connection, """
				SELECT sum(price * 1.0000000000000000000001) FROM sale GROUP BY id % 2000
				""")).hasSize(2000).containsOnly("37.500000000000000000003750");
	}

}
