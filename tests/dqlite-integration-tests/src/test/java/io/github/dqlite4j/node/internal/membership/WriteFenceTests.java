package io.github.dqlite4j.node.internal.membership;

import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.internal.transport.NodeEndpoint;
import io.github.dqlite4j.node.internal.transport.PlainTransport;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.ProxiedCluster;
import io.github.dqlite4j.testing.RaftView;
import io.github.dqlite4j.testing.RawClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link WriteFence}.
 */
@Tag("slow")
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
class WriteFenceTests {

	private static final List<DatabaseName> DATABASES = List.of(new DatabaseName("app"));

	@RegisterExtension
	final Nodes nodes = new Nodes().latency(200);

	@Test
	void waitsForACommitThatHasPassedItsLockOn() throws Exception {
		try (ProxiedCluster proxied = new ProxiedCluster(this.nodes, 2)) {
			NodeProcess leader = proxied.cluster().leader();
			NodeEndpoint endpoint = new PlainTransport().endpointOf(NodeAddress.parse(leader.address()));
			try (RawClient writer = new RawClient(leader.address()).open("app").introduce("writer", false, 0)) {
				writer.exec("CREATE TABLE t (v)");
				try (WriteFence fence = new WriteFence(endpoint, DATABASES, Duration.ofSeconds(30))) {
					assertThat(fence.isComplete()).isTrue();
					assertThat(writer.exec("INSERT INTO t VALUES (1)")).startsWith("failure 5 ");
				}
				Awaiting.until("the lock is free", () -> writer.exec("INSERT INTO t VALUES (1)").equals("type 6"));
				proxied.proxyOf(proxied.cluster().others(leader).get(0)).cut();
				writer.sendExec("INSERT INTO t VALUES (2)");
				Awaiting.holdsWithin(Duration.ofSeconds(1), () -> !RaftView.status(leader).lag().containsValue(0L));
				try (WriteFence fence = new WriteFence(endpoint, DATABASES, Duration.ofSeconds(1))) {
					assertThat(fence.isComplete()).isFalse();
				}
			}
		}
	}

}
