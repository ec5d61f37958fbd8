package io.github.dqlite4j.transaction;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;

import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.testing.Sql.number;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The leader changes during a transaction that is not replayed. The driver must not send
 * later statements to the new leader, where they would commit immediately.
 */
@Tag("slow")
class LeaderLostInTransactionTests {

	@RegisterExtension
	final Nodes nodes = new Nodes();

	@Test
	void rejectsStatementsAfterATransfer() throws Exception {
		ClusterProcesses cluster = this.nodes.cluster();
		assertRejectedAfter(cluster, () -> {
			NodeProcess leader = cluster.leader();
			cluster.transferLeadershipTo(cluster.others(leader).get(0));
			cluster.awaitOtherLeader(leader);
		});
	}

	@Test
	void rejectsStatementsAfterACrash() throws Exception {
		ClusterProcesses cluster = this.nodes.cluster();
		assertRejectedAfter(cluster, () -> {
			NodeProcess leader = cluster.leader();
			leader.kill();
			cluster.awaitOtherLeader(leader);
		});
	}

	private static void assertRejectedAfter(ClusterProcesses cluster, LeaderChange change) throws Exception {
		String url = cluster.url("db") + "?replay=false";
		try (Connection connection = DriverManager.getConnection(url);
				Statement statement = connection.createStatement()) {
			statement.executeUpdate("CREATE TABLE t (a)");
			connection.setAutoCommit(false);
			statement.executeUpdate("INSERT INTO t VALUES (1)");
			change.happen();
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> statement.executeUpdate("INSERT INTO t VALUES (2)"))
				.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("40001"));
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> statement.executeUpdate("INSERT INTO t VALUES (3)"))
				.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("25P02"));
			assertThatExceptionOfType(SQLTransactionRollbackException.class).isThrownBy(connection::commit);
			assertThat(number(url, "SELECT count(*) FROM t")).isZero();
			statement.executeUpdate("INSERT INTO t VALUES (4)");
			connection.commit();
			assertThat(number(url, "SELECT count(*) FROM t")).isOne();
		}
	}

	@FunctionalInterface
	private interface LeaderChange {

		void happen() throws Exception;

	}

}
