package io.github.dqlite4j.node;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.JavaProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a running node does not keep its JVM from ending.
 */
@Tag("slow")
public class ProcessExitTests {

	private static final int STATUS = 7;

	@Test
	void jvmEndsWhileTheEngineDialsAPeer(@TempDir Path directory) throws Exception {
		try (JavaProcess process = JavaProcess.start(ProcessExitTests.class, directory.toString())) {
			String output = process.awaitEnd();
			assertThat(process.exitStatus()).as(output).isEqualTo(STATUS);
		}
	}

	public static void main(String[] arguments) throws Exception {
		ClusterSecret secret = ClusterSecret.generate();
		DqliteNode node = DqliteNode.builder(Path.of(arguments[0])).tls(secret.forNode(null)).start();
		try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
			ClusterAdministration cluster = new ClusterAdministration(NodeAddress.parseList(node.address()),
					Awaiting.DEADLINE, new ClientTls(secret.forClient(null)));
			cluster.add(2, NodeAddress.parse("127.0.0.1:" + silent.getLocalPort()));
			new Thread(new FutureTask<>(() -> {
				cluster.assign(2, NodeRole.STANDBY);
				return true;
			})).start();
			Awaiting.until("the engine dials",
					() -> Thread.getAllStackTraces()
						.keySet()
						.stream()
						.anyMatch((thread) -> thread.getName().equals("dqlite-dial")));
			Runtime.getRuntime().halt(STATUS);
		}
	}

}
