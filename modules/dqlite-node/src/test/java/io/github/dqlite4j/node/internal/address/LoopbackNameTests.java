package io.github.dqlite4j.node.internal.address;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.DqliteNodeMain;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.JavaProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link LoopbackName}, with the hosts file of a Debian machine.
 */
@Tag("slow")
class LoopbackNameTests {

	private static final String PROBLEM = "db1 resolves to the loopback address 127.0.1.1";

	@TempDir
	private Path directory;

	@Test
	void failedJoinOfAnotherMachineNamesTheAddress() throws IOException {
		AdvertisedAddress address = new AdvertisedAddress(NodeAddress.parse("db1:9001"),
				TcpAddress.bind("127.0.1.1:9001"));
		// the check opens no connection
		List<NodeAddress> remote = List.of(NodeAddress.parse("203.0.113.2:9001"));
		for (String bind : Arrays.asList(null, "db1:9001")) {
			LoopbackName name = LoopbackName.of(address, bind);
			assertThatNoException().isThrownBy(() -> name.check(remote));
			assertThat(name.explain(new NodeStartException(Reason.JOIN_FAILED, "No answer.", "Start all."), remote))
				.hasMessageContainingAll(PROBLEM, "'bind' to 0.0.0.0:9001");
		}
		assertThat(LoopbackName.of(address, "127.0.1.1:9001")).isNull();
		assertThat(LoopbackName.of(address, "localhost:9001")).isNull();
	}

	@Test
	void failedJoinNamesTheAddressWhileThePeerDoesNotResolve() throws IOException {
		try (JavaProcess node = start("--join", "db9:" + FreePort.next(), "--join-timeout", "1s")) {
			assertThat(node.awaitLine("The name ")).contains(PROBLEM, "'bind'", "db9 cannot be resolved");
		}
	}

	@Test
	void peersOnLoopbackAreNoProblem() throws IOException {
		try (JavaProcess node = start("--join", "db2:" + FreePort.next(), "--join-timeout", "1s")) {
			assertThat(node.awaitEnd()).contains("did not answer").doesNotContain(PROBLEM);
		}
	}

	@Test
	void singleNodeStartsWithAWarning() throws IOException {
		try (JavaProcess node = start()) {
			node.awaitLine("ready ");
			assertThat(node.output()).contains(PROBLEM);
		}
	}

	private JavaProcess start(String... options) throws IOException {
		Path hosts = Files.writeString(this.directory.resolve("hosts"), "127.0.1.1 db1\n127.0.0.1 db2\n");
		List<String> program = new ArrayList<>(List.of("-Djdk.net.hosts.file=" + hosts, "-cp",
				System.getProperty("java.class.path"), DqliteNodeMain.class.getName(), "--data-dir",
				this.directory.resolve("data").toString(), "--address", "db1:" + FreePort.next()));
		program.addAll(List.of(options));
		return JavaProcess.start(this.directory.resolve("log"), List.of(), program);
	}

}
