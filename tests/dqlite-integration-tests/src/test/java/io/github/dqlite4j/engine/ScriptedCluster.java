package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.engine.ScriptedPeer.Entry;
import io.github.dqlite4j.engine.ScriptedPeer.Member;
import io.github.dqlite4j.engine.ScriptedPeer.Position;
import io.github.dqlite4j.engine.ScriptedPeer.Role;
import io.github.dqlite4j.node.BareNodeMain;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.RawClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One real node with an empty log, and three {@link ScriptedPeer scripted peers}.
 */
final class ScriptedCluster implements AutoCloseable {

	static final long NODE = 2;

	/**
	 * A latency with which no timeout ends while a script runs on a busy machine.
	 */
	static final int PATIENT = 1000;

	final NodeProcess node;

	final ScriptedPeer a;

	final ScriptedPeer b;

	final ScriptedPeer c;

	ScriptedCluster(Path directory, int latency, String... settings) throws IOException {
		this(List.of(), directory, latency, settings);
	}

	ScriptedCluster(List<String> wrapper, Path directory, int latency, String... settings) throws IOException {
		String address = FreePort.address();
		List<String> arguments = new ArrayList<>(List.of("--id", Long.toString(NODE), "--address", address, "--listen",
				address, "--latency", Integer.toString(latency)));
		arguments.addAll(List.of(settings));
		this.a = new ScriptedPeer(11, address);
		this.b = new ScriptedPeer(12, address);
		this.c = new ScriptedPeer(13, address);
		this.node = NodeProcess.launch(BareNodeMain.PROGRAM.wrappedBy(wrapper), directory.resolve("node"), arguments)
			.awaitReady();
	}

	Member self(Role role) {
		return new Member(NODE, this.node.address(), role);
	}

	static Member member(ScriptedPeer peer, Role role) {
		return new Member(peer.id(), peer.address(), role);
	}

	/**
	 * Return a membership in which the node and these peers vote.
	 */
	Entry voters(long term, ScriptedPeer... peers) {
		return Entry.membership(term,
				Stream.concat(Stream.of(self(Role.VOTER)), Stream.of(peers).map((peer) -> member(peer, Role.VOTER)))
					.toArray(Member[]::new));
	}

	/**
	 * Let the first peer lead term 2, and commit the membership and one more entry.
	 */
	void follow(Entry membership) throws Exception {
		assertThat(this.a.append(2, Position.START, 2, membership, Entry.empty(2)).confirmed()).isEqualTo(2);
	}

	/**
	 * Let the first peer hand over after {@link #follow}. The node then leads term 3, and
	 * has appended entry 3, which nobody has confirmed.
	 */
	void elect(ScriptedPeer... voters) throws Exception {
		this.a.send(ScriptedPeer.TAKE_OVER, 2, 2, 2);
		for (ScriptedPeer voter : voters) {
			voter.vote();
		}
		assertThat(this.a.await(ScriptedPeer.Message::hasEntries).entries()).containsExactly(3L);
	}

	RawClient client() throws IOException {
		return new RawClient(this.node.address());
	}

	ClusterAdministration administration() {
		return new ClusterAdministration(List.of(NodeAddress.parse(this.node.address())), Awaiting.DEADLINE);
	}

	@Override
	public void close() throws IOException {
		this.node.close();
		for (ScriptedPeer peer : List.of(this.a, this.b, this.c)) {
			peer.close();
		}
	}

}
