package io.github.dqlite4j.versions;

import java.sql.BatchUpdateException;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for versions as a part of the driver's connection.
 */
@Tag("slow")
class HookTests {

	@RegisterExtension
	static final TestNode node = new TestNode();

	@Test
	void everyWayToTheConnectionKeepsTheVersions() throws SQLException {
		Shop shop = Shop.create(node);
		try (PreparedStatement statement = shop.main().prepareStatement("SELECT 1");
				ResultSet rows = statement.executeQuery();
				ResultSet tables = shop.main().getMetaData().getTables(null, null, "t", null)) {
			for (Connection reached : List.of(statement.getConnection(), rows.getStatement().getConnection(),
					tables.getStatement().getConnection(), shop.main().getMetaData().getConnection(),
					shop.main().unwrap(Connection.class))) {
				assertThat(reached).isSameAs(shop.main());
			}
			run(statement.getConnection(), "DROP TABLE t");
		}
		shop.run("CALL dolt_reset('--hard')");
		assertThat(shop.rows()).hasSize(2);
		try (Connection again = DriverManager.getConnection(shop.f().getMetaData().getURL())) {
			assertThat(query(again, "SELECT active_branch()")).containsExactly("f");
		}
	}

	@Test
	void checkoutKeepsSettingsAndStatements() throws SQLException {
		Shop shop = Shop.create(node);
		shop.commitOnBranch("UPDATE t SET a = 9");
		Connection main = shop.main();
		Versions versions = shop.versions();
		main.setNetworkTimeout(Runnable::run, 54_321);
		shop.run("PRAGMA foreign_keys=OFF");
		main.setAutoCommit(false);
		try (PreparedStatement statement = main.prepareStatement("UPDATE t SET a = a + 1")) {
			shop.run("CALL dolt_checkout('-b', 'g', 'f')");
			statement.executeUpdate();
		}
		Savepoint updated = main.setSavepoint();
		shop.assertRefused("CALL dolt_checkout('-b', 'h')", "in an open transaction");
		main.rollback(updated);
		main.commit();
		assertThat(shop.query("SELECT a FROM t")).containsExactly("10", "10");
		assertThat(main.getNetworkTimeout()).isEqualTo(54_321);
		assertThat(shop.query("PRAGMA foreign_keys")).containsExactly("0");
		assertThat(versions.branch()).isEqualTo("g");
		assertThat(shop.query("SELECT name FROM dolt_branches")).containsExactly("main", "f", "g");
		assertThat(query(node.connect(), "SELECT a FROM t")).containsExactly("1", "2");
	}

	@Test
	void mergeBeginsNoTransactionOfTheApplication() throws SQLException {
		Shop shop = Shop.create(node);
		String first = shop.versions().resolve("HEAD").hash();
		shop.main().setAutoCommit(false);
		for (int level : List.of(Connection.TRANSACTION_REPEATABLE_READ, Connection.TRANSACTION_SERIALIZABLE)) {
			shop.main().setTransactionIsolation(level);
			shop.commitOnBranch("UPDATE t SET a = " + level);
			shop.run("CALL dolt_merge(lower('F'))");
			assertThat(shop.query("SELECT DISTINCT a FROM t")).containsExactly("" + level);
			shop.main().commit();
			shop.versions().reset(first);
			assertThat(shop.query("SELECT a FROM t")).containsExactly("1", "2");
			shop.main().commit();
		}
	}

	@Test
	void callableStatementSaysWhatItLacks() throws SQLException {
		try (CallableStatement call = node.connect().prepareCall("{ call dolt_hashof(?) }")) {
			assertThatExceptionOfType(SQLFeatureNotSupportedException.class)
				.isThrownBy(() -> call.registerOutParameter(1, Types.VARCHAR))
				.withMessageContaining("OUT parameter");
			assertThatExceptionOfType(SQLFeatureNotSupportedException.class)
				.isThrownBy(() -> call.setString("ref", "HEAD"));
			call.setString(1, "HEAD");
			try (ResultSet rows = call.executeQuery()) {
				assertThat(rows.next()).isTrue();
				assertThat(rows.getString(1)).hasSize(32);
			}
		}
	}

	@Test
	void scriptsAndBatchesKeepTheHistory() throws SQLException {
		Shop shop = Shop.create(node);
		try (Statement statement = shop.main().createStatement()) {
			statement.execute("DELETE FROM t WHERE id = 1; CALL dolt_commit('-am', 'one'); SELECT active_branch()");
			assertThat(statement.getUpdateCount()).isOne();
			assertThat(statement.getMoreResults()).isTrue();
			assertThat(statement.getResultSet().getMetaData().getColumnLabel(1)).isEqualTo("hash");
			assertThat(statement.getMoreResults()).isTrue();
			assertThat(statement.getResultSet().getMetaData().getColumnLabel(1)).isEqualTo("active_branch()");
			statement.addBatch("DELETE FROM t");
			statement.addBatch("CALL dolt_branch('x')");
			assertThatExceptionOfType(BatchUpdateException.class).isThrownBy(statement::executeBatch)
				.withMessageContaining("can't be batched");
			statement.addBatch("DROP TABLE t");
			statement.executeBatch();
		}
		shop.run("CALL dolt_reset('--hard')");
		assertThat(shop.rows()).containsExactly("2 2 two");
	}

	@Test
	void metadataShowsTheSystemTables() throws SQLException {
		Connection connection = node.connect();
		assertThat(names(connection.getMetaData().getColumns(null, null, "dolt_log", null), "COLUMN_NAME"))
			.containsExactly("commit_hash", "committer", "email", "date", "message");
		Shop shop = Shop.create(node, "CREATE VIEW v AS SELECT 1", "CREATE SEQUENCE s");
		try (Connection tool = DriverManager
			.getConnection(connection.getMetaData().getURL().replaceFirst("\\?.*", ""))) {
			assertThat(names(tool.getMetaData().getTables(null, null, "%", new String[] { "TABLE", "VIEW" }),
					"TABLE_NAME"))
				.containsExactly("t", "v");
			assertThat(names(tool.getMetaData().getTables(null, null, "dolt_log", null), "TABLE_TYPE"))
				.containsExactly("SYSTEM VIEW");
		}
		assertThat(names(connection.getMetaData().getTables(null, null, "%", new String[] { "TABLE" }), "TABLE_NAME"))
			.containsExactly("t");
		assertThat(names(connection.getMetaData().getTables(null, null, "%", new String[] { "VIEW" }), "TABLE_NAME"))
			.containsExactly("v");
		assertThat(names(connection.getMetaData().getTables(null, null, "%", new String[] { "SYSTEM VIEW" }),
				"TABLE_NAME"))
			.contains("dolt_log", "dolt_branches");
		assertThat(names(connection.getMetaData().getColumns(null, null, "dolt\\_branches", "%_date"), "DATA_TYPE"))
			.containsExactly(String.valueOf(Types.TIMESTAMP));
		assertThat(names(connection.getMetaData().getColumns(null, null, "dolt_branches", null), "COLUMN_NAME"))
			.hasSize(8)
			.startsWith("name", "hash");
		assertThat(shop.query("SHOW TABLES")).containsExactly("t", "v");
		assertThat(shop.query("show full tables like 'v%'")).containsExactly("v VIEW");
		shop.assertRefused("SHOW DATABASES", "only SHOW [FULL] TABLES");
	}

	private static List<String> names(ResultSet rows, String column) throws SQLException {
		try (rows) {
			List<String> names = new ArrayList<>();
			while (rows.next()) {
				names.add(rows.getString(column));
			}
			return names;
		}
	}

}
