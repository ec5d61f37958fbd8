package io.github.dqlite4j.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.internal.transport.NodeClient;
import io.github.dqlite4j.node.internal.transport.PlainTransport;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a voter can be stopped as soon as the one before it has started.
 */
@Tag("slow")
@Timeout(180)
class RollingRestartTests {

	@TempDir
	private Path directory;

	@Test
	void voterStaysUntilTheLeaderHasReachedTheRestartedOne() throws Exception {
		List<String> addresses = List.of(FreePort.address(), FreePort.address(), FreePort.address());
		try (DqliteNode leader = start(addresses, 0);
				DqliteNode first = start(addresses, 1);
				DqliteNode second = start(addresses, 2)) {
			Awaiting.until("all nodes vote",
					() -> client(first).leader().isKnown() && client(second).leader().isKnown());
			first.close();
			// the leader finds the connection broken, and pauses before it dials again
			Ledger.create(leader.address());
			Ledger.pay(leader.address(), 3);
			try (DqliteNode restarted = start(addresses, 1)) {
				second.close();
				assertThat(client(restarted).leader().isKnown()).isTrue();
			}
		}
	}

	private DqliteNode start(List<String> addresses, int i) throws IOException {
		return DqliteNode.builder(this.directory.resolve("node" + i))
			.diskReserve(0)
			.address(addresses.get(i))
			.join(addresses.subList(0, i))
			.start();
	}

	private static NodeClient client(DqliteNode node) throws IOException {
		return new NodeClient(new PlainTransport().endpointOf(NodeAddress.parse(node.address())), Awaiting.DEADLINE);
	}

}
