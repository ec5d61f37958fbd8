package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.client.internal.NodeReport.Raft;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.engine.ScriptedPeer.Ballot;
import io.github.dqlite4j.engine.ScriptedPeer.Entry;
import io.github.dqlite4j.engine.ScriptedPeer.Message;
import io.github.dqlite4j.engine.ScriptedPeer.Position;
import io.github.dqlite4j.engine.ScriptedPeer.Role;
import io.github.dqlite4j.node.internal.raft.LogPosition;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.raft.RaftState;
import io.github.dqlite4j.node.internal.transport.NodeClient;
import io.github.dqlite4j.node.internal.transport.PlainTransport;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.RaftView;
import io.github.dqlite4j.testing.RawClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import static io.github.dqlite4j.engine.ScriptedCluster.member;
import static io.github.dqlite4j.testing.RawClient.text;
import static io.github.dqlite4j.testing.RawClient.words;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the edits {@code single-votes}, {@code sole-voters}, {@code early-changes},
 * {@code stuck-elections}, {@code replaced-entries}, {@code disk-errors},
 * {@code slow-voters} and {@code conflicting-logs}, with a forced order of messages.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class RaftRuleTests {

	private static final int ADD = 12;

	private static final int ASSIGN = 13;

	private static final int REMOVE = 14;

	private static final int TRANSFER = 17;

	private static final int VOTER = 0;

	private static final int SPARE = 2;

	@TempDir
	private Path directory;

	private ScriptedCluster cluster;

	private ScriptedPeer a;

	private ScriptedPeer b;

	private ScriptedPeer c;

	private void start(int latency) throws IOException {
		this.cluster = new ScriptedCluster(this.directory, latency);
		this.a = this.cluster.a;
		this.b = this.cluster.b;
		this.c = this.cluster.c;
	}

	@AfterEach
	void stop() throws IOException {
		this.cluster.close();
	}

	/**
	 * The first candidate has got the request of an earlier handover late.
	 */
	@Test
	void leaderThatHandsOverVotesOnceInATerm() throws Exception {
		try (RawClient operator = handOverToTheFirstPeer()) {
			assertThat(this.b.ask(Ballot.AFTER_HANDOVER, 4, new Position(3, 3)).grantsVote()).isTrue();
			assertThat(this.a.ask(Ballot.AFTER_HANDOVER, 4, new Position(3, 3)).grantsVote()).isFalse();
			assertThat(RaftView.vote(this.cluster.node.directory())).isEqualTo(new RaftView.Vote(4, this.b.id()));
			assertThat(this.a.ask(Ballot.AFTER_HANDOVER, 5, new Position(3, 3)).grantsVote()).isTrue();
			this.a.append(5, new Position(3, 3), 3);
			assertThat(operator.receive()).isEqualTo("type 8");
		}
	}

	@Test
	void nodeThatIsElectedDuringItsOwnHandoverLeads() throws Exception {
		try (RawClient operator = handOverToTheFirstPeer()) {
			assertThat(this.b.append(4, new Position(3, 3), 3, Entry.empty(4)).confirmed()).isEqualTo(4);
			this.b.send(ScriptedPeer.TAKE_OVER, 4, 4, 4);
			this.b.vote();
			assertThat(operator.receive()).isEqualTo("type 8");
			Awaiting.until("the election has ended", () -> RaftView.status(this.cluster.node).raft() != Raft.CANDIDATE);
			assertThat(RaftView.status(this.cluster.node).raft()).isEqualTo(Raft.LEADER);
			assertThat(this.b.await(Message::hasEntries).entries()).containsExactly(5L);
		}
	}

	private RawClient handOverToTheFirstPeer() throws Exception {
		start(ScriptedCluster.PATIENT);
		this.cluster.follow(this.cluster.voters(1, this.a, this.b));
		this.cluster.elect(this.a);
		this.a.confirm(3, 3);
		RawClient operator = this.cluster.client();
		operator.send(TRANSFER, words(this.a.id()));
		this.a.await(ScriptedPeer.TAKE_OVER);
		return operator;
	}

	/**
	 * The entry of the new leader has reached one of the three other voters. With that
	 * one alone, it could commit the demotion of another.
	 */
	@Test
	void newLeaderChangesTheMembershipOnlyAfterACommitOfItsTerm() throws Exception {
		start(ScriptedCluster.PATIENT);
		this.cluster.follow(this.cluster.voters(1, this.a, this.b, this.c));
		this.cluster.elect(this.b, this.c);
		this.c.confirm(3, 3);
		try (RawClient operator = this.cluster.client()) {
			assertThat(operator.request(ASSIGN, words(this.a.id(), SPARE))).startsWith("failure 5 ");
			assertThat(operator.request(REMOVE, words(this.a.id()))).startsWith("failure 5 ");
			assertThat(operator.request(ADD, words(14), text("127.0.0.1:1"))).startsWith("failure 5 ");
		}
		// as the tool and a joining node ask
		FutureTask<Boolean> demotion = new FutureTask<>(() -> {
			this.cluster.administration().assign(this.a.id(), NodeRole.SPARE);
			return true;
		});
		new Thread(demotion).start();
		assertThat(members()).extracting(NodeInfo::role).containsOnly(NodeRole.VOTER);
		this.b.confirm(3, 3);
		this.c.await((message) -> message.hasEntries() && message.lastIndex() == 4);
		this.c.confirm(3, 4);
		assertThat(demotion.get(Awaiting.DEADLINE.toSeconds(), TimeUnit.SECONDS)).isTrue();
		assertThat(members()).extracting(NodeInfo::role).containsOnlyOnce(NodeRole.SPARE);
	}

	/**
	 * It confirms later than an election timeout, and a write has come meanwhile. That is
	 * how it always goes with a slow disk and steady writes.
	 */
	@Test
	void thirdMemberGetsItsVoteAlthoughItStaysBehind() throws Exception {
		start(200);
		this.cluster.follow(Entry.membership(1, this.cluster.self(Role.VOTER), member(this.a, Role.VOTER),
				member(this.b, Role.STANDBY)));
		this.cluster.elect(this.a);
		this.a.confirm(3, 3);
		try (RawClient writer = this.cluster.client().open("app");
				RawClient operator = this.cluster.client();
				RawClient other = this.cluster.client()) {
			Awaiting.until("the entry is committed", () -> RaftView.status(this.cluster.node).applied() == 3);
			operator.send(ASSIGN, words(this.b.id(), VOTER));
			Awaiting.until("the promotion has begun",
					() -> other.request(ASSIGN, words(this.a.id(), VOTER)).startsWith("failure 5 "));
			FutureTask<String> write = new FutureTask<>(() -> writer.exec("CREATE TABLE t (v)"));
			new Thread(write).start();
			this.a.confirm(3, this.a.await((message) -> message.lastIndex() > 3 && message.hasEntries()).lastIndex());
			assertThat(write.get(Awaiting.DEADLINE.toSeconds(), TimeUnit.SECONDS)).isEqualTo(WatchedNode.DONE);
			Callable<Boolean> allVote = () -> members().stream().allMatch((member) -> member.role() == NodeRole.VOTER);
			assertThat(Awaiting.holdsWithin(Duration.ofSeconds(4), allVote)).isFalse();
			this.b.confirm(3, 3);
			Awaiting.until("all vote", allVote);
		}
	}

	/**
	 * The first promotion ends after 50 seconds.
	 */
	@Test
	void repeatedPromotionAsksForNoMoreThanTheFirst() throws Exception {
		start(200);
		this.cluster.follow(Entry.membership(1, this.cluster.self(Role.VOTER), member(this.a, Role.VOTER),
				member(this.b, Role.STANDBY)));
		this.cluster.elect(this.a);
		this.a.confirm(3, 3);
		try (RawClient operator = this.cluster.client().timeout((int) Awaiting.DEADLINE.toMillis())) {
			Awaiting.until("the entry is committed", () -> RaftView.status(this.cluster.node).applied() == 3);
			assertThat(operator.request(ASSIGN, words(this.b.id(), VOTER))).startsWith("failure");
			try (RawClient writer = this.cluster.client().open("app"); RawClient other = this.cluster.client()) {
				writer.sendExec("CREATE TABLE t (v)");
				this.a.confirm(3,
						this.a.await((message) -> message.lastIndex() > 3 && message.hasEntries()).lastIndex());
				assertThat(writer.receive()).isEqualTo(WatchedNode.DONE);
				operator.send(ASSIGN, words(this.b.id(), VOTER));
				Awaiting.until("the promotion has begun",
						() -> other.request(ASSIGN, words(this.a.id(), VOTER)).startsWith("failure 5 "));
			}
			this.b.confirm(3, 3);
			Awaiting.until("all vote", () -> members().stream().allMatch((member) -> member.role() == NodeRole.VOTER));
		}
	}

	/**
	 * The former leader may have more entries of its term, and so may a standby after a
	 * crash of the sole voter.
	 */
	@Test
	void soleVoterLeadsInATermOfItsOwn() throws Exception {
		start(50);
		this.cluster.follow(this.cluster.voters(1, this.a));
		this.a.append(2, new Position(2, 2), 2,
				Entry.membership(2, this.cluster.self(Role.VOTER), member(this.a, Role.STANDBY)));
		Message first = this.a.await(ScriptedPeer.APPEND);
		assertThat(first.term()).isEqualTo(3);
		assertThat(first.entries()).containsExactly(3L);
		this.cluster.node.kill();
		this.a.disconnect();
		this.cluster.node.restart();
		assertThat(this.a.await((message) -> message.hasEntries() && message.term() > 3).entries()).endsWith(4L);
		this.cluster.administration().remove(this.a.id());
		assertThat(members()).hasSize(1);
	}

	@Test
	void refusedTrialTellsTheHigherTerm() throws Exception {
		start(ScriptedCluster.PATIENT);
		this.cluster.follow(this.cluster.voters(1, this.a, this.b));
		assertThat(this.a.ask(Ballot.AFTER_HANDOVER, 7, new Position(2, 2)).grantsVote()).isTrue();
		Message answer = this.b.ask(Ballot.TRIAL, 3, new Position(3, 2));
		assertThat(answer.grantsVote()).isFalse();
		assertThat(answer.term()).isEqualTo(7);
	}

	/**
	 * The leader has promoted the node to the fourth voter, and failed before the node
	 * got that entry. The two others need its vote.
	 */
	@Test
	void memberThatHasMissedItsPromotionVotes() throws Exception {
		start(50);
		this.cluster.follow(Entry.membership(1, this.cluster.self(Role.STANDBY), member(this.a, Role.VOTER),
				member(this.b, Role.VOTER), member(this.c, Role.VOTER)));
		Awaiting.until("the trial succeeds", () -> this.b.ask(Ballot.TRIAL, 3, new Position(3, 2)).grantsVote());
		assertThat(this.b.ask(Ballot.ORDINARY, 3, new Position(3, 2)).grantsVote()).isTrue();
		assertThat(this.c.ask(Ballot.ORDINARY, 3, new Position(3, 2)).grantsVote()).isFalse();
	}

	/**
	 * A leader of term 3 has reached only the node. The leader of term 4 has committed
	 * entry 3 of term 2 instead.
	 */
	@Test
	void snapshotReplacesAnEntryOfALaterTerm() throws Exception {
		start(ScriptedCluster.PATIENT);
		Entry membership = this.cluster.voters(1, this.a, this.b);
		this.cluster.follow(membership);
		this.b.append(3, new Position(2, 2), 2, Entry.empty(3));
		this.a.sendSnapshot(4, new Position(3, 2), membership, words(1, 0));
		assertThat(this.a.awaitAnswerToSnapshot().confirmed()).isEqualTo(3);
		assertThat(this.a.append(4, new Position(3, 2), 3, Entry.empty(4)).confirmed()).isEqualTo(4);
	}

	/**
	 * The sender leads again in the term of the answer, and would count it.
	 */
	@Test
	void refusalOfAnOldMessageConfirmsNothing() throws Exception {
		start(ScriptedCluster.PATIENT);
		Entry membership = this.cluster.voters(1, this.a, this.b);
		this.cluster.follow(membership);
		this.b.append(3, new Position(2, 2), 2, Entry.empty(3));
		this.a.ask(Ballot.AFTER_HANDOVER, 4, new Position(2, 2));
		assertThat(this.a.append(2, Position.START, 0, membership).confirmed()).isNegative();
	}

	/**
	 * The node has applied neither change, as when a statement delays it.
	 */
	@Test
	void replacedChangeOfMembershipLeavesTheOneBeforeIt() throws Exception {
		start(ScriptedCluster.PATIENT);
		this.cluster.follow(this.cluster.voters(1, this.a, this.b));
		this.a.append(2, new Position(2, 2), 2, this.cluster.voters(2, this.a, this.b, this.c),
				this.cluster.voters(2, this.a, this.c));
		assertThat(this.b.append(3, new Position(3, 2), 4, Entry.empty(3)).confirmed()).isEqualTo(4);
		assertThat(members()).extracting(NodeInfo::id)
			.containsExactly(ScriptedCluster.NODE, this.a.id(), this.b.id(), this.c.id());
	}

	/**
	 * It would otherwise count votes by a membership that no log may have.
	 */
	@Test
	void leaderThatCannotWriteAChangeOfMembershipStops() throws Exception {
		start(ScriptedCluster.PATIENT);
		this.cluster.follow(this.cluster.voters(1, this.a, this.b));
		this.cluster.elect(this.a);
		this.a.confirm(3, 3);
		Awaiting.until("the entry of the leader is committed", () -> RaftView.status(this.cluster.node).applied() == 3);
		// term and vote fit into this size of a file, but no block of the log does
		assertThat(new ProcessBuilder("prlimit", "--pid", Long.toString(this.cluster.node.pid()), "--fsize=64").start()
			.waitFor()).isZero();
		try (RawClient operator = this.cluster.client()) {
			assertThat(operator.request(REMOVE, words(this.b.id()))).startsWith("failure ");
		}
		assertThat(RaftView.status(this.cluster.node).raft()).isEqualTo(Raft.STOPPED);
	}

	/**
	 * The node can't delete what it takes for its oldest segment, and so gets no further
	 * than a node that is killed at this point.
	 */
	@Test
	void nodeStartsAfterItHasStoredASnapshotButNotDeletedItsConflictingLog() throws Exception {
		start(ScriptedCluster.PATIENT);
		Entry membership = this.cluster.voters(1, this.a, this.b);
		this.cluster.follow(membership);
		this.b.append(3, new Position(2, 2), 2, Entry.empty(3), this.cluster.voters(3, this.b));
		Path data = this.cluster.node.directory();
		Path obstacle = Files.createDirectory(data.resolve("0000000000000000-0000000000000000"));
		this.a.sendSnapshot(4, new Position(3, 2), membership, words(1, 0));
		this.cluster.node.awaitLog("could not delete the files that a snapshot has replaced");
		this.cluster.node.kill();
		this.cluster.node.awaitEnd();
		this.a.disconnect();
		Files.delete(obstacle);
		// as the check before each start of a whole node does
		RaftState state = RaftDirectory.read(data);
		for (RaftState.Step step : state.findings().steps()) {
			Files.delete(data.resolve(step.file()));
		}
		this.cluster.node.restart();
		assertThat(this.a.append(4, new Position(3, 2), 3, Entry.empty(4)).confirmed()).isEqualTo(4);
		assertThat(members()).hasSize(3);
		assertThat(state.problems()).isEmpty();
		assertThat(state.last()).isEqualTo(state.snapshot()).isEqualTo(new LogPosition(2, 3));
	}

	private List<NodeInfo> members() throws IOException {
		return new NodeClient(new PlainTransport().endpointOf(NodeAddress.parse(this.cluster.node.address())),
				Awaiting.DEADLINE)
			.members();
	}

}
