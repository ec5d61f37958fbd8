package io.github.dqlite4j.engine;

import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.number;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for copies of databases, which the edit {@code copied-databases} adds to the
 * engine.
 */
@Tag("slow")
class DatabaseCopyTests {

	private static final DatabaseName SOURCE = new DatabaseName("app");

	private static final DatabaseName COPY = new DatabaseName("copy");

	private static final String TABLE = "CREATE TABLE t (a INTEGER PRIMARY KEY, b)";

	private static final String ROWS = "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 20000) "
			+ "INSERT INTO t SELECT i, 'row ' || i FROM n";

	@RegisterExtension
	final Nodes nodes = new Nodes();

	private static ClusterAdministration administration(List<NodeProcess> nodes) {
		return new ClusterAdministration(nodes.stream().map((node) -> NodeAddress.parse(node.address())).toList(),
				Duration.ofSeconds(10));
	}

	@Test
	void copyContainsAllCommittedTransactions() throws Exception {
		NodeProcess node = this.nodes.single();
		String url = "jdbc:dqlite://" + node.address() + "/";
		execute(url + SOURCE, TABLE, ROWS);
		execute(url + COPY, "CREATE TABLE old (a)");
		try (Connection writer = DriverManager.getConnection(url + SOURCE)) {
			writer.setAutoCommit(false);
			execute(writer, "DELETE FROM t");
			administration(List.of(node)).copy(SOURCE, COPY);
			writer.commit();
		}
		assertThat(number(url + COPY, "SELECT count(*) FROM t WHERE b = 'row ' || a")).isEqualTo(20000);
		assertThat(rows(url + COPY, "SELECT name FROM sqlite_schema")).containsExactly("t");
		execute(url + COPY, "INSERT INTO t VALUES (0, 'new')");
		assertThat(number(url + COPY, "SELECT count(*) FROM t")).isEqualTo(20001);
		assertThat(number(url + SOURCE, "SELECT count(*) FROM t")).isZero();
	}

	@Test
	@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
	void databaseInUseIsNotReplaced() throws Exception {
		NodeProcess node = this.nodes.single();
		String url = "jdbc:dqlite://" + node.address() + "/";
		execute(url + SOURCE, TABLE);
		try (Connection user = DriverManager.getConnection(url + COPY)) {
			execute(user, "CREATE TABLE mine (a)");
			assertThatExceptionOfType(EngineException.class)
				.isThrownBy(() -> administration(List.of(node)).copy(SOURCE, COPY))
				.withMessageContaining("in use");
			assertThat(number(user, "SELECT count(*) FROM mine")).isZero();
		}
	}

	@Test
	void lockedDatabaseIsNotReplaced() throws Exception {
		NodeProcess node = this.nodes.single();
		String url = "jdbc:dqlite://" + node.address() + "/";
		execute(url + SOURCE, TABLE);
		execute(url + COPY, "CREATE TABLE mine (a)");
		try (Connection writer = DriverManager.getConnection(url + COPY)) {
			writer.setAutoCommit(false);
			execute(writer, "INSERT INTO mine VALUES (1)");
			assertThatExceptionOfType(EngineException.class)
				.isThrownBy(() -> administration(List.of(node)).copy(SOURCE, COPY))
				.matches((ex) -> ex.kind() == FailureKind.BUSY);
			writer.commit();
		}
		assertThat(number(url + COPY, "SELECT count(*) FROM mine")).isOne();
	}

	@Test
	@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
	void allNodesHaveTheCopy() throws Exception {
		ClusterProcesses cluster = this.nodes.cluster();
		execute(cluster.url(SOURCE.value()), TABLE, ROWS);
		administration(cluster.nodes()).copy(SOURCE, COPY);
		execute(cluster.url(COPY.value()), "UPDATE t SET b = 'changed' WHERE a <= 100");
		for (NodeProcess former : cluster.nodes()) {
			former.stop();
			former.restart();
			former.awaitReady();
			assertThat(number(cluster.url(COPY.value()), "SELECT count(*) FROM t WHERE b = 'changed'")).isEqualTo(100);
			assertThat(number(cluster.url(COPY.value()), "SELECT count(*) FROM t")).isEqualTo(20000);
			assertThat(rows(cluster.url(COPY.value()), "PRAGMA integrity_check")).containsExactly("ok");
		}
	}

}
