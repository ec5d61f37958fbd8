package io.github.dqlite4j.testing;

import java.sql.SQLException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.number;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Nodes}.
 */
@Tag("slow")
class NodesTests {

	@RegisterExtension
	private final Nodes nodes = new Nodes();

	@Test
	void killedAndStoppedNodesKeepTheirData() throws SQLException {
		NodeProcess node = this.nodes.single();
		String url = "jdbc:dqlite://" + node.address() + "/app";
		execute(url, "create table t (a)", "insert into t values (1)");
		node.kill();
		node.restart();
		execute(url, "insert into t values (2)");
		node.stop();
		node.restart();
		assertThat(number(url, "select count(*) from t")).isEqualTo(2);
	}

	@Test
	void pausedNodeContinues() throws SQLException {
		NodeProcess node = this.nodes.single();
		String url = "jdbc:dqlite://" + node.address() + "/app?readTimeout=60s";
		execute(url, "create table t (a)");
		node.pause();
		Thread resumer = new Thread(node::resume);
		resumer.start();
		execute(url, "insert into t values (1)");
		assertThat(number(url, "select count(*) from t")).isEqualTo(1);
	}

	@Test
	void clusterTransfersLeadership() throws SQLException {
		ClusterProcesses cluster = this.nodes.cluster();
		NodeProcess next = cluster.others(cluster.leader()).get(0);
		cluster.transferLeadershipTo(next);
		execute(cluster.url("app"), "create table t (a)", "insert into t values (1)");
		next.kill();
		assertThat(cluster.awaitOtherLeader(next)).isNotSameAs(next);
		assertThat(number(cluster.url("app"), "select count(*) from t")).isEqualTo(1);
	}

}
