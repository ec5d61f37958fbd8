package io.github.dqlite4j.node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.directory.NodeIdentity.State;
import io.github.dqlite4j.node.internal.engine.EngineLoader;
import io.github.dqlite4j.node.internal.engine.NativeNode;
import io.github.dqlite4j.node.internal.transport.PlainTransport;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.RaftView;
import io.github.dqlite4j.testing.RawClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the part of the edit {@code leases} that needs a faster start than that of a
 * process. A slow machine can't make it fail.
 */
@Tag("slow")
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
class RestartedVoterTests {

	private static final Duration LONGEST_PROMISE = Duration.ofMillis(250);

	private static final int CONNECT = 11;

	private static final int REQUEST_VOTE = 3;

	private static final long LATER = 1000;

	@TempDir
	private Path directory;

	@Test
	@SuppressWarnings("try")
	void keepsThePromiseThatItMayHaveGivenBefore() throws Exception {
		String first = FreePort.address();
		String second = FreePort.address();
		try (NativeNode leader = launch(1, first); NativeNode voter = launch(2, second)) {
			ClusterAdministration administration = new ClusterAdministration(List.of(NodeAddress.parse(first)),
					Duration.ofSeconds(30));
			administration.add(2, NodeAddress.parse(second));
			administration.assign(2, NodeRole.VOTER);
		}
		long start = System.nanoTime();
		try (NativeNode voter = launch(2, second); RawClient candidate = new RawClient(second)) {
			candidate.send(CONNECT, RawClient.words(1), RawClient.text(first));
			Awaiting.until("it votes", () -> {
				// type and length; term, candidate, last index, last term and flags
				candidate.sendBytes(RawClient.words(REQUEST_VOTE, 40, LATER, 1, LATER, LATER - 1, 0));
				return RaftView.vote(this.directory.resolve("2")).equals(new RaftView.Vote(LATER, 1));
			});
			assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(LONGEST_PROMISE);
		}
	}

	private NativeNode launch(long id, String address) throws Exception {
		Path data = Files.createDirectories(this.directory.resolve(Long.toString(id)));
		return new NodeLauncher(EngineLoader.shared().load(null), NodeOptions.of(data), new PlainTransport())
			.launch(data, new NodeIdentity(id, address, false, State.MEMBER), TcpAddress.resolve(address));
	}

}
