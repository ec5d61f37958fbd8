package io.github.dqlite4j.node.internal.transport;

import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.internal.engine.EngineLoader;
import io.github.dqlite4j.node.internal.engine.NativeNode;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

class FailedDialTests {

	/**
	 * This is what the engine sees of a callback that throws.
	 */
	@Test
	void successWithoutASocketIsDialedAgain(@TempDir Path directory) throws Exception {
		String address = "127.0.0.1:" + FreePort.next();
		Queue<Integer> descriptors = new ConcurrentLinkedQueue<>();
		try (NativeNode node = NativeNode.create(EngineLoader.shared().load(null), 1, address, directory)) {
			node.connectBy((argument, peer, descriptor) -> {
				descriptors.add(descriptor.getInt(0));
				// a failing test must not close a file of this JVM
				descriptor.setInt(0, -1);
				return 0;
			});
			node.bind(address);
			node.start();
			ClusterAdministration cluster = new ClusterAdministration(List.of(NodeAddress.parse(address)),
					Awaiting.DEADLINE);
			cluster.add(2, NodeAddress.parse("127.0.0.1:" + FreePort.next()));
			cluster.assign(2, NodeRole.STANDBY);
			Awaiting.until("the engine dials again", () -> descriptors.size() > 1);
			assertThat(descriptors).containsOnly(-1);
		}
	}

}
