package io.github.dqlite4j.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.engine.WatchedNode.DONE;
import static io.github.dqlite4j.engine.WatchedNode.ENDLESS;
import static io.github.dqlite4j.engine.WatchedNode.ROWS;
import static io.github.dqlite4j.engine.WatchedNode.numbers;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Statements end with their clients, and are applied whole or not at all.
 */
@Tag("slow")
class EndedStatementTests {

	private static final String CANCELLED = "failure 26633 ";

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static NodeProcess process;

	@RegisterExtension
	final Nodes otherNodes = new Nodes();

	private WatchedNode node;

	@BeforeAll
	static void startNode() {
		process = nodes.single();
	}

	@BeforeEach
	void createDatabase() throws Exception {
		this.node = new WatchedNode(process);
	}

	@ParameterizedTest
	@ValueSource(strings = { "SELECT " + ENDLESS, "UPDATE t SET v = " + ENDLESS + " RETURNING v" })
	void statementEndsWhenItsClientDisconnects(String sql) throws Exception {
		try (RawClient client = this.node.client("gone")) {
			client.exec("BEGIN; INSERT INTO t VALUES (2, 0)");
			client.sendQuery(sql);
			this.node.awaitState("gone", "running");
		}
		this.node.awaitGone("gone");
		Sql.execute(this.node.url(), "INSERT INTO t VALUES (3, 0)");
		assertThat(this.node.number("SELECT sum(id + v) FROM t")).isEqualTo(4);
	}

	/**
	 * SQLite only calls its progress handler after hundreds of steps. Those would take
	 * hours here, because each row takes four times as long as the one before.
	 */
	@Test
	void statementWithSlowStepsEndsWhenItsClientDisconnects() throws Exception {
		try (RawClient client = this.node.client("gone")) {
			client.sendExec(numbers(9) + "INSERT INTO t (v) SELECT " + slowStep("25000 << i") + " FROM n");
			this.node.awaitState("gone", "running", Duration.ofMillis(300));
		}
		this.node.awaitGone("gone");
		assertThat(this.node.number("SELECT count(*) FROM t")).isOne();
	}

	/**
	 * The old statement keeps its lock for some seconds, so the node can't apply the
	 * insert of the other leader. No later entry comes that would make it try again.
	 */
	@Test
	@Tag("cost")
	void returningLeaderCatchesUpWhenItsOldStatementHasEnded() throws Exception {
		ClusterProcesses cluster = this.otherNodes.cluster();
		NodeProcess first = cluster.leader();
		WatchedNode watched = new WatchedNode(first);
		try (RawClient old = watched.client("old")) {
			old.sendExec("UPDATE t SET v = " + slowStep("250000"));
			watched.awaitState("old", "running");
			cluster.transferLeadershipTo(cluster.others(first).get(0));
			Sql.execute(watched.url(), "INSERT INTO t VALUES (2, 5)");
			cluster.transferLeadershipTo(first);
			try (RawClient reader = watched.client("reader").timeout((int) Awaiting.DEADLINE.toMillis())) {
				assertThat(reader.values("SELECT sum(v) FROM t")).containsExactly(5L);
			}
		}
	}

	/**
	 * Return a call that gives 0, can't be interrupted, and takes quadratic time.
	 */
	private static String slowStep(String size) {
		return "instr(hex(zeroblob(2 * (%1$s))), hex(zeroblob(%1$s)) || '1')".formatted(size);
	}

	@Test
	void clientThatHangsUpLearnsThatNothingWasApplied() throws Exception {
		try (RawClient client = this.node.client("cancelled")) {
			client.exec("BEGIN; INSERT INTO t VALUES (2, 0)");
			client.sendExec("UPDATE t SET v = " + ENDLESS);
			client.sendExec("INSERT INTO t VALUES (3, 0)");
			client.sendExec("COMMIT");
			client.hangUp();
			for (int i = 0; i < 3; i++) {
				assertThat(client.receive()).startsWith(CANCELLED);
			}
		}
		assertThat(this.node.number("SELECT count(*) FROM t")).isOne();
	}

	@Test
	void writeThatWaitsForTheLockIsNotAppliedAfterItsClientHasHungUp() throws Exception {
		try (RawClient holder = this.node.client("holder"); RawClient waiter = this.node.client("waiter")) {
			holder.exec("BEGIN IMMEDIATE");
			waiter.sendQuery("INSERT INTO t VALUES (2, 0) RETURNING id");
			waiter.hangUp();
			assertThat(waiter.receive()).startsWith(CANCELLED);
			assertThat(holder.exec("COMMIT")).isEqualTo(DONE);
		}
		assertThat(this.node.number("SELECT count(*) FROM t")).isOne();
	}

	@Test
	void clientThatDiesDuringReturningLeavesNothing() throws Exception {
		Sql.execute(this.node.url(), numbers(12_000) + "INSERT INTO t SELECT i + 1, zeroblob(1000) FROM n");
		try (RawClient client = this.node.client("dying")) {
			client.sendQuery("UPDATE t SET v = randomblob(1000) RETURNING id, v");
			this.node.awaitState("dying", "sending");
		}
		this.node.awaitGone("dying");
		assertThat(this.node.number("SELECT count(*) FROM t WHERE v = zeroblob(1000)")).isEqualTo(12_000);
	}

	/**
	 * interrupted-checkpoints: such a commit is followed by a checkpoint.
	 */
	@Test
	void commitThatIsUnderWayIsAnsweredAndKept() throws Exception {
		try (RawClient client = this.node.client("committing")) {
			boolean wasCommitting = false;
			for (int rows = 1; !wasCommitting; rows += 5000) {
				assertThat(this.node.number("SELECT count(*) FROM t")).isEqualTo(rows);
				client.exec("BEGIN;" + numbers(5000) + "INSERT INTO t (v) SELECT zeroblob(4000) FROM n");
				long id = this.node.connection("committing").orElseThrow().id();
				client.sendExec("COMMIT");
				String state = "running";
				while (state.equals("running") || state.equals("idle in transaction")) {
					state = this.node.connection("committing").orElseThrow().state();
				}
				wasCommitting = state.equals("committing");
				if (wasCommitting) {
					this.node.administration().endConnection(this.node.address(), id);
				}
				boolean applied = client.receive().equals(DONE);
				assertThat(this.node.number("SELECT count(*) FROM t")).isEqualTo(applied ? rows + 5000 : rows);
			}
		}
	}

	@Test
	void slowQueriesLeaveRoomForCommits() throws Exception {
		List<RawClient> clients = new ArrayList<>();
		try {
			for (int i = 0; i < 40; i++) {
				clients.add(this.node.client("slow"));
			}
			for (RawClient client : clients) {
				client.sendQuery("SELECT " + ENDLESS);
			}
			Awaiting.until("all run",
					() -> this.node.connections("slow").stream().allMatch((slow) -> slow.state().equals("running")));
			for (int i = 0; i < 10; i++) {
				Sql.execute(this.node.url(), "UPDATE t SET v = v + 1");
			}
			assertThat(this.node.number("SELECT v FROM t")).isEqualTo(10);
		}
		finally {
			for (RawClient client : clients) {
				client.close();
			}
		}
		this.node.awaitGone("slow");
	}

	@Test
	void answerSaysWhetherAnEndedWriteWasApplied() throws Exception {
		endAtRandomTimes(25);
	}

	@Test
	void answerSaysWhetherAnEndedWriteWasAppliedInManyRounds() throws Exception {
		endAtRandomTimes(250 * Integer.getInteger("dqlite.test.repetitions", 1));
	}

	/**
	 * The model counts the writes that were answered with success.
	 */
	private void endAtRandomTimes(int rounds) throws Exception {
		Sql.execute(this.node.url(), numbers(1500) + "INSERT INTO t SELECT i + 1, 0 FROM n",
				"ALTER TABLE t ADD padding", "UPDATE t SET padding = zeroblob(900)");
		Random random = new Random(rounds);
		long applied = 0;
		for (int round = 0; round < rounds; round++) {
			String update = "UPDATE t SET v = v + 1";
			try (RawClient client = this.node.client("round " + round)) {
				long id = this.node.connection("round " + round).orElseThrow().id();
				switch (random.nextInt(3)) {
					case 0 -> client.sendExec(update);
					case 1 -> client.sendQuery(update + " RETURNING v, substr(padding, 600)");
					default -> client.sendExec("BEGIN; " + update + "; COMMIT");
				}
				LockSupport.parkNanos(random.nextInt(10_000_000));
				this.node.administration().endConnection(this.node.address(), id);
				String answer = client.receive();
				assertThat(answer).as("round " + round).matches(DONE + "|" + ROWS + "|failure 26377 .*");
				applied += answer.startsWith("type") ? 1 : 0;
			}
			assertThat(this.node.number("SELECT sum(v) FROM t")).as("round " + round).isEqualTo(applied * 1501);
		}
	}

}
