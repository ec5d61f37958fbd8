package io.github.dqlite4j.client;

import java.io.IOException;
import java.util.Map;
import java.util.stream.IntStream;

import io.github.dqlite4j.client.leader.NoLeaderException;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Tests for finding the leader through a node that knows no leader but lists the members.
 */
@Timeout(60)
@Tag("slow")
class ListedMemberTests {

	private ScriptedServer given;

	private ScriptedServer other;

	@BeforeEach
	void start() throws IOException {
		this.given = ScriptedServer.start();
		this.other = ScriptedServer.start();
		this.given.follow("");
	}

	@AfterEach
	void stop() throws IOException {
		this.given.close();
		this.other.close();
	}

	private void list(String... addresses) {
		this.given.always("CLUSTER", Answer.of(Reply.nodes(addresses)));
	}

	private Cluster cluster(ConnectionOptions.Builder options) {
		return new Cluster(options.build());
	}

	private NoLeaderException search(ConnectionOptions.Builder options) {
		Cluster cluster = cluster(options.set(OptionKey.LEADER_TIMEOUT, "2s"));
		return catchThrowableOfType(NoLeaderException.class, () -> cluster.openSession(Deadline.NEVER));
	}

	@Test
	void listedMembersAreAsked() throws IOException {
		list(this.given.address().toString(), this.other.address().toString());
		try (Session session = cluster(TestClusters.options(this.given.address())).openSession(Deadline.NEVER)) {
			assertThat(session.node()).isEqualTo(this.other.address());
		}
		Awaiting.until("the connection to the given node is closed", Awaiting.SOON,
				() -> this.given.openConnections() == 0);
	}

	@Test
	void listedMemberMustConfirmItsLeadership() {
		list(this.other.address().toString());
		this.other.follow(this.given.address().toString());
		assertThat(search(TestClusters.options(this.given.address())).reasons()).containsEntry(
				this.other.address().toString(),
				"names the leader " + this.given.address() + ", which can't be reached: knows no leader");
		assertThat(this.given.count("OPEN") + this.other.count("OPEN")).isZero();
	}

	@Test
	void membersOutsideAllowedNodesAreNotContacted() {
		list(this.other.address().toString());
		assertThat(search(TestClusters.options(this.given.address()).set(OptionKey.ALLOWED_NODES, "")).reasons())
			.containsEntry(this.given.address().toString(), "knows no leader")
			.containsEntry(this.other.address().toString(), "the address " + this.other.address()
					+ " is refused: add it to allowedNodes if it belongs to the cluster");
		assertThat(this.other.accepted()).isZero();
	}

	@Test
	void nodeWithoutMembersIsReported() {
		list();
		NoLeaderException ex = search(TestClusters.options(this.given.address()));
		assertThat(ex.reasons()).isEqualTo(Map.of(this.given.address().toString(),
				"knows no leader and no members, because it is a spare or was never added to a cluster: "
						+ "add the addresses of the voters"));
	}

	@Test
	void membersWithInvalidAddressesAreReported() {
		list("@dqlite-1");
		assertThat(search(TestClusters.options(this.given.address())).reasons())
			.containsKey(this.given.address().toString())
			.hasEntrySatisfying(this.given.address() + " lists a member with an invalid address",
					(reason) -> assertThat(reason).contains("'@dqlite-1'"));
	}

	@Test
	void numberOfListedMembersIsLimited() {
		list(IntStream.rangeClosed(1, 1000).mapToObj((port) -> "127.255.0.1:" + port).toArray(String[]::new));
		NoLeaderException ex = search(TestClusters.options(this.given.address()));
		assertThat(ex.reasons()).hasSize(1 + 64);
	}

	@Test
	void refusalToListMembersIsReported() {
		this.given.always("CLUSTER", Answer.failure(1005, "unrecognized request type"));
		assertThat(search(TestClusters.options(this.given.address())).reasons())
			.containsValue("refuses to name the leader or the members: unrecognized request type");
	}

}
