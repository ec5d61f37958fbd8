package io.github.dqlite4j.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.leader.NoLeaderException;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that the driver does not connect to nodes outside of
 * {@link ConnectionOptions#allowList()}, and reports them at once.
 */
@Timeout(60)
class RedirectPolicyTests {

	private ScriptedServer given;

	private ScriptedServer other;

	@BeforeEach
	void start() throws IOException {
		this.given = ScriptedServer.start();
		this.other = ScriptedServer.start();
	}

	@AfterEach
	void stop() throws IOException {
		this.given.close();
		this.other.close();
	}

	private Cluster cluster(NodeAddress... allowed) {
		return cluster(Arrays.stream(allowed).map(NodeAddress::toString).collect(Collectors.joining(",")));
	}

	private Cluster cluster(String allowed) {
		return new Cluster(TestClusters.options(this.given.address()).set(OptionKey.ALLOWED_NODES, allowed).build());
	}

	private String refusal() {
		return "the address " + this.other.address()
				+ " is refused: add it to allowedNodes if it belongs to the cluster";
	}

	@Test
	void redirectToADisallowedNodeFailsAtOnce() {
		this.given.follow(this.other.address().toString());
		assertThatExceptionOfType(NoLeaderException.class)
			.isThrownBy(() -> cluster(NodeAddress.parse("db1")).openSession(Deadline.NEVER))
			.withMessage("No node of the cluster can be used, and a retry would not help. " + this.given.address()
					+ ": names a leader that is not allowed: " + refusal() + ".")
			.satisfies((ex) -> assertThat(ex.isPermanent()).isTrue());
		assertThat(this.other.accepted()).isZero();
	}

	@Test
	void redirectToAnAllowedNodeIsFollowed() throws IOException {
		this.given.follow(this.other.address().toString());
		try (Session session = cluster(this.other.address()).openSession(Deadline.NEVER)) {
			assertThat(session.node()).isEqualTo(this.other.address());
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "127.0.0.1", "127.0.0.0/8", "db1, 127.0.0.0/31," })
	void redirectToAnAllowedHostOrNetworkIsFollowedOnAnyPort(String allowed) throws IOException {
		this.given.follow(this.other.address().toString());
		try (Session session = cluster(allowed).openSession(Deadline.NEVER)) {
			assertThat(session.node()).isEqualTo(this.other.address());
		}
	}

	@Test
	void redirectToANameInAnAllowedNetworkIsFollowed() throws IOException {
		NodeAddress named = new NodeAddress("localhost", this.other.address().port());
		this.given.follow(named.toString());
		try (Session session = cluster("127.0.0.0/8").openSession(Deadline.NEVER)) {
			assertThat(session.node().port()).isEqualTo(named.port());
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "127.0.0.1:1", "127.0.0.2", "127.0.0.2/31", "::/0" })
	void redirectToAnotherPortHostOrNetworkFails(String allowed) {
		this.given.follow(this.other.address().toString());
		assertThatExceptionOfType(NoLeaderException.class)
			.isThrownBy(() -> cluster(allowed).openSession(Deadline.NEVER))
			.withMessageContaining(refusal());
		assertThat(this.other.accepted()).isZero();
	}

	@Test
	void configuredNodesAreAlwaysAllowed() throws IOException {
		try (Session session = cluster().openSession(Deadline.NEVER)) {
			assertThat(session.node()).isEqualTo(this.given.address());
		}
	}

	@Test
	void disallowedMembersAreNotContacted() throws IOException {
		this.given.always("CLUSTER",
				Answer.of(Reply.nodes(this.given.address().toString(), this.other.address().toString())));
		Cluster cluster = cluster();
		cluster.openSession(Deadline.NEVER).close();
		assertThat(cluster.knownNodes()).containsExactly(this.given.address(), this.other.address());
		this.given.follow(this.other.address().toString());
		assertThatExceptionOfType(NoLeaderException.class).isThrownBy(() -> cluster.openSession(Deadline.NEVER))
			.satisfies((ex) -> assertThat(ex.reasons()).containsEntry(this.other.address().toString(), refusal()));
		assertThat(this.other.accepted()).isZero();
	}

	@Test
	void disallowedVotersAreNotAskedForTheLeader() throws Exception {
		this.given.always("CLUSTER",
				Answer.of(Reply.nodes(this.given.address().toString(), this.other.address().toString())));
		Cluster cluster = cluster();
		List<IOException> failures = new ArrayList<>();
		try (Session session = cluster.openSession(Deadline.NEVER)) {
			long asked = this.given.count("LEADER");
			this.given.always("INSERT", Answer.stall());
			Thread writer = new Thread(() -> {
				try {
					session.execute("INSERT", Parameters.NONE, TestClusters.ample());
				}
				catch (IOException | EngineException ex) {
					failures.add(new IOException(ex));
				}
			});
			writer.start();
			Awaiting.until("the voters are asked", () -> this.given.count("LEADER") >= asked + 3);
			assertThat(this.other.accepted()).isZero();
			session.close();
			writer.join();
			assertThat(failures).hasSize(1);
		}
	}

	@Test
	void administrationUsesTheAllowedNodesOfItsCluster() {
		this.given.follow(this.other.address().toString());
		assertThatExceptionOfType(NoLeaderException.class)
			.isThrownBy(() -> new ClusterAdministration(cluster(), TestClusters.AMPLE).leader())
			.withMessageContaining(refusal());
		assertThat(this.other.accepted()).isZero();
	}

}
