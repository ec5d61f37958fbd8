package io.github.dqlite4j.failover;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;

import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * URLs that only name a node that does not vote. A standby knows the members of its
 * cluster, an unused spare knows none.
 */
@Tag("slow")
class NonVotingNodeTests {

	@RegisterExtension
	static final Nodes nodes = new Nodes().roles(1, 1);

	private static ClusterProcesses cluster;

	@BeforeAll
	static void start() {
		cluster = nodes.cluster();
		cluster.awaitNode(NodeRole.STANDBY);
	}

	private static String url(NodeProcess node, String options) {
		return "jdbc:dqlite://" + node.address() + "/app?" + options;
	}

	@Test
	void standbyLeadsToTheLeader() throws SQLException {
		NodeProcess standby = cluster.awaitNode(NodeRole.STANDBY);
		try (Connection connection = DriverManager.getConnection(url(standby, ""));
				Statement statement = connection.createStatement()) {
			statement.execute("CREATE TABLE IF NOT EXISTS t (a)");
			assertThat(statement.executeUpdate("INSERT INTO t VALUES (1)")).isOne();
		}
	}

	@Test
	void leaderMustBeAnAllowedNode() {
		NodeProcess standby = cluster.awaitNode(NodeRole.STANDBY);
		String leader = cluster.awaitNode(NodeRole.VOTER).address();
		assertThatExceptionOfType(SQLTransientConnectionException.class)
			.isThrownBy(() -> DriverManager.getConnection(url(standby, "allowedNodes=&leaderTimeout=1s")))
			.withMessageContaining(standby.address() + ": does not vote and knows no leader. ")
			.withMessageContaining("the address " + leader + " is refused: add it to allowedNodes")
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("08001"));
	}

	@Test
	void reportsASpareThatKnowsNoMembers() {
		NodeProcess spare = cluster.awaitNode(NodeRole.SPARE);
		assertThatExceptionOfType(SQLTransientConnectionException.class)
			.isThrownBy(() -> DriverManager.getConnection(url(spare, "leaderTimeout=1s")))
			.withMessageContaining(spare.address() + ": knows no leader and no members, because it is a spare "
					+ "or was never added to a cluster: add the addresses of the voters. ")
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("08001"));
	}

}
