package io.github.dqlite4j.types;

import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicLong;

import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a translation is dropped when the schema changes.
 */
@Tag("slow")
class ChangedSchemaTests {

	private static final String[] AS_DECIMAL = { "DROP TABLE t", "CREATE TABLE t (v NUMERIC(10,2))",
			"INSERT INTO t VALUES (5)" };

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static final AtomicLong databases = new AtomicLong();

	private static String address;

	private final String database = "schema" + databases.incrementAndGet();

	private Connection connection;

	@BeforeAll
	static void start() {
		address = nodes.single().address();
	}

	@BeforeEach
	void connect() throws SQLException {
		this.connection = DriverManager.getConnection("jdbc:dqlite://" + address + "/" + this.database);
		Sql.execute(this.connection, "CREATE TABLE t (v INTEGER)", "INSERT INTO t VALUES (5)");
	}

	@AfterEach
	void close() throws SQLException {
		this.connection.close();
	}

	@Test
	void queryFollowsAnotherProcess() throws Exception {
		assertThat(half()).isEqualByComparingTo("2");
		assertThat(half()).isEqualByComparingTo("2");
		changeElsewhere();
		assertThat(half()).isEqualByComparingTo("2.5");
	}

	@ParameterizedTest
	@CsvSource({ "true, 0", "false, 0", "true, 1", "false, 5", "true, 200" })
	void writeFollowsAnotherProcessAndRunsOnce(boolean autoCommit, int batch) throws Exception {
		try (PreparedStatement insert = this.connection.prepareStatement("INSERT INTO t VALUES (?)")) {
			insert.setBigDecimal(1, new BigDecimal("1.255"));
			insert.executeUpdate();
			changeElsewhere();
			this.connection.setAutoCommit(autoCommit);
			for (int i = 0; i < batch; i++) {
				insert.addBatch();
			}
			assertThat((batch > 0) ? insert.executeBatch() : new int[] { insert.executeUpdate() }).containsOnly(1);
			this.connection.setAutoCommit(true);
		}
		assertThat(Sql.rows(this.connection, "SELECT v FROM t WHERE v < 5")).hasSize(Math.max(batch, 1))
			.containsOnly("1.26");
	}

	@Test
	void valueIsNotRefusedForAColumnThatHasChanged() throws Exception {
		try (PreparedStatement insert = this.connection.prepareStatement("INSERT INTO t VALUES (?)");
				RawClient other = new RawClient(address).open(this.database)) {
			insert.setBigDecimal(1, BigDecimal.ONE);
			insert.executeUpdate();
			other.exec("DROP TABLE t; CREATE TABLE t (v DECIMAL_TEXT(38,2))");
			insert.setBigDecimal(1, new BigDecimal("123456789012345678901.5"));
			insert.executeUpdate();
		}
		assertThat(Sql.rows(this.connection, "SELECT v FROM t")).containsExactly("123456789012345678901.50");
	}

	@Test
	void ownDefinitionsAreForgottenWithTheirTransaction() throws SQLException {
		this.connection.setAutoCommit(false);
		Sql.execute(this.connection, "CREATE TEMP TABLE t (v NUMERIC(10,2))", "INSERT INTO t VALUES (7)");
		assertThat(half()).isEqualByComparingTo("3.5");
		this.connection.rollback();
		assertThat(half()).isEqualByComparingTo("2");
		Savepoint before = this.connection.setSavepoint();
		Sql.execute(this.connection, AS_DECIMAL);
		assertThat(half()).isEqualByComparingTo("2.5");
		this.connection.rollback(before);
		assertThat(half()).isEqualByComparingTo("2");
	}

	@Test
	void snapshotKeepsItsSchema() throws Exception {
		this.connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
		this.connection.setAutoCommit(false);
		assertThat(half()).isEqualByComparingTo("2");
		changeElsewhere();
		assertThat(half()).isEqualByComparingTo("2");
		this.connection.commit();
		assertThat(half()).isEqualByComparingTo("2.5");
	}

	@Test
	void keysComeFromTheStatementsOwnReturning() throws SQLException {
		try (PreparedStatement insert = this.connection.prepareStatement("INSERT INTO t VALUES (42) RETURNING v",
				Statement.RETURN_GENERATED_KEYS)) {
			assertThat(insert.executeUpdate()).isOne();
			ResultSet keys = insert.getGeneratedKeys();
			assertThat(keys.next()).isTrue();
			assertThat(keys.getLong("v")).isEqualTo(42);
		}
	}

	private void changeElsewhere() throws IOException {
		try (RawClient other = new RawClient(address).open(this.database)) {
			assertThat(other.exec(String.join(";", AS_DECIMAL))).isEqualTo("type 6");
		}
	}

	private BigDecimal half() throws SQLException {
		return new BigDecimal(Sql.rows(this.connection, "SELECT v / 2 FROM t").get(0));
	}

}
