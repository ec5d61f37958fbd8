package io.github.dqlite4j.node.internal.tls;

import java.nio.file.Path;
import java.util.List;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.client.net.NodeConnector;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests for the relay, which a node with an application's context uses.
 */
@Tag("slow")
@Timeout(120)
class EngineFeedTests {

	private static final String ENDLESS_WRITE = "INSERT INTO t WITH RECURSIVE n (i) AS"
			+ " (SELECT 1 UNION ALL SELECT i FROM n) SELECT count(*) FROM n";

	@Test
	void endOfTheStreamOvertakesWhatTheEngineDoesNotRead(@TempDir Path directory) throws Exception {
		TlsOptions options = TlsOptions.of(ClusterSecret.generate().forNode(null).sslContext().get());
		ClientTls tls = new ClientTls(options);
		try (DqliteNode node = DqliteNode.builder(directory).diskReserve(0).tls(options).start()) {
			NodeAddress address = NodeAddress.parse(node.address());
			ClusterAdministration cluster = new ClusterAdministration(List.of(address), Awaiting.DEADLINE, tls);
			try (NodeConnection client = new NodeConnector(1 << 20, tls, null).connect(address, Deadline.NEVER)) {
				client.exchange(Request.open(new DatabaseName("app")), Deadline.NEVER);
				client.exchange(Request.execute("CREATE TABLE t (a)", Parameters.NONE), Deadline.NEVER);
				client.append(Request.execute(ENDLESS_WRITE, Parameters.NONE));
				client.append(Request.execute("INSERT INTO t VALUES (?)", Parameters.of("x".repeat(800_000))));
				client.send(Deadline.NEVER);
				Awaiting.until("the statement runs",
						() -> cluster.connections()
							.stream()
							.anyMatch((each) -> each.database().equals("app") && each.state().equals("running")));
			}
			Awaiting.until("the statement has ended with its connection",
					() -> cluster.connections().stream().noneMatch((each) -> each.database().equals("app")));
		}
	}

}
