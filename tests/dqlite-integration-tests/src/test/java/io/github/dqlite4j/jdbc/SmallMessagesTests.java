package io.github.dqlite4j.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLDataException;
import java.sql.SQLException;

import io.github.dqlite4j.testing.InProcessNode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.number;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the smallest {@code maxMessageSize}, which is less than the engine's batches
 * of rows.
 */
class SmallMessagesTests {

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private Connection connection;

	@BeforeEach
	void connect() throws SQLException {
		this.connection = node.connect("?maxMessageSize=65536");
		execute(this.connection, "CREATE TABLE t (x TEXT)");
	}

	private void insert(int count, String value) throws SQLException {
		try (PreparedStatement insert = this.connection.prepareStatement("INSERT INTO t (x) VALUES (?)")) {
			for (int i = 0; i < count; i++) {
				insert.setString(1, value);
				insert.addBatch();
			}
			insert.executeBatch();
		}
	}

	@Test
	void batchesAndResultsMayBeLargerThanTheLimit() throws SQLException {
		insert(1000, "a".repeat(600));
		insert(10, "b".repeat(60_000));
		assertThat(rows(this.connection, "SELECT x FROM t")).hasSize(1010).last().isEqualTo("b".repeat(60_000));
	}

	@Test
	void scriptMayBeLargerThanTheLimit() throws SQLException {
		this.connection.setAutoCommit(false);
		insert(1, "a");
		String columns = " (x TEXT DEFAULT '" + "ä".repeat(20_000) + "');";
		execute(this.connection, "CREATE TABLE a" + columns + "CREATE TABLE b" + columns);
		assertThat(number(this.connection, "SELECT count(*) FROM sqlite_schema WHERE name IN ('a', 'b')")).isEqualTo(2);
	}

	@Test
	void largerValueIsNotSent() throws SQLException {
		assertThatExceptionOfType(SQLDataException.class)
			.isThrownBy(() -> execute(this.connection, "INSERT INTO t VALUES ('" + "a".repeat(70_000) + "')"))
			.withMessageContaining("limit of 65536 bytes");
		assertThat(number(this.connection, "SELECT count(*) FROM t")).isZero();
	}

}
