package io.github.dqlite4j.engine;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.Awaiting;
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
 * The limits of a node on the memory, the idle time and the reads of its clients.
 */
@Tag("slow")
class ConnectionLimitTests {

	private static final String WITHOUT_END = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) ";

	private static final String SORT = WITHOUT_END + "SELECT i, zeroblob(1000) FROM n ORDER BY -i";

	private static final String TOO_MUCH_MEMORY = "failure 25869 ";

	private static final Duration LONGER_THAN_IDLE = Duration.ofMillis(600);

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static NodeProcess process;

	private WatchedNode node;

	@BeforeAll
	static void startNode() {
		process = nodes
			.launch("--statement-memory", "32MB", "--idle-transaction-timeout", "300ms", "--reader-backlog", "4MB")
			.awaitReady();
	}

	@BeforeEach
	void createDatabase() throws Exception {
		this.node = new WatchedNode(process);
	}

	@ParameterizedTest
	@ValueSource(strings = { SORT, WITHOUT_END + "SELECT count(DISTINCT i || hex(zeroblob(500))) FROM n",
			WITHOUT_END + "INSERT INTO t (v) SELECT zeroblob(1000) FROM n ORDER BY -i",
			"SELECT length(randomblob(900000000))", "INSERT INTO t VALUES (2, 0) RETURNING zeroblob(900000000)",
			"CREATE TEMP TABLE huge AS " + WITHOUT_END + "SELECT zeroblob(1000) FROM n" })
	void statementThatTakesTooMuchMemoryFailsAlone(String sql) throws Exception {
		try (RawClient client = this.node.client("greedy")) {
			assertThat(client.query(sql)).startsWith(TOO_MUCH_MEMORY).contains("32 MB", "statement-memory");
			assertThat(client.exec("UPDATE t SET v = 7")).isEqualTo(DONE);
			assertThat(client.query(numbers(10_000) + "SELECT i, zeroblob(1000) FROM n ORDER BY -i")).isEqualTo(ROWS);
		}
		assertThat(this.node.number("SELECT sum(v) FROM t")).isEqualTo(7);
		this.node.awaitLog("(greedy, from 127.0.0.1:");
	}

	@Test
	void temporaryTablesAreLimitedAcrossStatements() throws Exception {
		String fill = numbers(3000) + "INSERT INTO scratch SELECT zeroblob(4000) FROM n";
		try (RawClient client = this.node.client("hoarding")) {
			assertThat(client.exec("CREATE TEMP TABLE scratch (v)")).isEqualTo(DONE);
			assertThat(client.exec(fill)).isEqualTo(DONE);
			assertThat(client.exec(fill)).isEqualTo(DONE);
			assertThat(client.exec(fill)).startsWith("failure 13 ").contains("temporary tables", "statement-memory");
			assertThat(client.exec("UPDATE t SET v = 7")).isEqualTo(DONE);
			assertThat(client.exec("DELETE FROM scratch")).isEqualTo(DONE);
			assertThat(client.exec(fill)).isEqualTo(DONE);
		}
	}

	@Test
	void transactionIsWholeOrLostWhenTemporaryTablesAreFull() throws Exception {
		try (RawClient client = this.node.client("hoarding in a transaction").introduce("hoarding", false, 0)) {
			client.exec("BEGIN; INSERT INTO t VALUES (2, 0); CREATE TEMP TABLE scratch (v)");
			String answer = DONE;
			for (int i = 0; i < 40 && answer.equals(DONE); i++) {
				answer = client.exec("INSERT INTO scratch VALUES (zeroblob(1000000))");
			}
			assertThat(answer).startsWith("failure 13 ");
			client.exec("INSERT INTO t VALUES (3, 0)");
			assertThat(client.exec("ROLLBACK")).isEqualTo(DONE);
		}
		assertThat(Sql.rows(this.node.url(), "SELECT id FROM t")).containsExactly("1");
	}

	@Test
	void requestsBehindOneThatLostItsTransactionDoNotCommitAlone() throws Exception {
		try (RawClient client = this.node.client("batch")) {
			client.exec("BEGIN; INSERT INTO t VALUES (2, 0)");
			client.sendExec(WITHOUT_END + "INSERT INTO t (v) SELECT group_concat(hex(zeroblob(1000))) FROM n");
			client.sendExec("INSERT INTO t VALUES (3, 0)");
			client.sendExec("COMMIT");
			for (int i = 0; i < 3; i++) {
				assertThat(client.receive()).startsWith(TOO_MUCH_MEMORY);
			}
			assertThat(client.exec("ROLLBACK")).isEqualTo(DONE);
			assertThat(client.exec("INSERT INTO t VALUES (4, 0)")).isEqualTo(DONE);
		}
		assertThat(Sql.rows(this.node.url(), "SELECT id FROM t")).containsExactly("1", "4");
	}

	@Test
	void idleTransactionThatBlocksAWriterIsRolledBack() throws Exception {
		try (RawClient idle = this.node.client("forgetful")) {
			idle.exec("BEGIN; INSERT INTO t VALUES (2, 'secret')");
			Sql.execute(this.node.url(), "INSERT INTO t VALUES (3, 0)");
			assertThat(idle.exec("INSERT INTO t VALUES (4, 0)")).startsWith("failure 25865 ");
			assertThat(idle.exec("COMMIT")).startsWith("failure 25865 ").contains("idle-transaction-timeout is 300 ms");
			this.node.awaitLog("(forgetful, from 127.0.0.1:" + idle.localPort() + ")");
		}
		assertThat(Sql.rows(this.node.url(), "SELECT id FROM t")).containsExactly("1", "3");
		assertThat(process.log()).contains("INSERT INTO t VALUES (?, ?)").doesNotContain("secret");
	}

	@Test
	void writerThatDoesNotReadItsResultIsIdle() throws Exception {
		try (RawClient paused = this.node.client("paused")) {
			paused.exec("BEGIN; INSERT INTO t VALUES (2, 0)");
			paused.sendQuery(WITHOUT_END + "SELECT zeroblob(1000) FROM n");
			Sql.execute(this.node.url(), "INSERT INTO t VALUES (3, 0)");
		}
		assertThat(Sql.rows(this.node.url(), "SELECT id FROM t")).containsExactly("1", "3");
	}

	@Test
	void idleTransactionThatBlocksNobodyIsKept() throws Exception {
		try (RawClient idle = this.node.client("alone")) {
			idle.exec("BEGIN; INSERT INTO t VALUES (2, 0)");
			this.node.awaitState("alone", "idle in transaction", LONGER_THAN_IDLE);
			assertThat(idle.exec("COMMIT")).isEqualTo(DONE);
		}
	}

	@Test
	void migrationMayBeIdle() throws Exception {
		try (RawClient migration = this.node.client("migration").introduce("migration", true, 0);
				RawClient waiter = this.node.client("waiter")) {
			migration.exec("BEGIN; INSERT INTO t VALUES (2, 0)");
			waiter.sendExec("INSERT INTO t VALUES (3, 0)");
			this.node.awaitState("migration", "idle in transaction", LONGER_THAN_IDLE);
			assertThat(migration.exec("COMMIT")).isEqualTo(DONE);
		}
	}

	@Test
	void runningStatementIsNotIdle() throws Exception {
		try (RawClient busy = this.node.client("busy"); RawClient waiter = this.node.client("waiter")) {
			busy.sendExec("UPDATE t SET v = " + ENDLESS);
			this.node.awaitState("busy", "running", Duration.ofMillis(50));
			waiter.sendExec("INSERT INTO t VALUES (3, 0)");
			this.node.awaitState("busy", "running", LONGER_THAN_IDLE);
			busy.hangUp();
			assertThat(busy.receive()).startsWith("failure 26633 ");
		}
	}

	@Test
	void readerThatKeepsTheLogFromShrinkingIsEnded() throws Exception {
		try (RawClient reader = this.node.client("old reader"); RawClient writer = this.node.client("writer")) {
			reader.exec("BEGIN");
			reader.query("SELECT * FROM t");
			while (this.node.connection("old reader").isPresent()) {
				assertThat(writer.exec("UPDATE t SET v = randomblob(100000)")).isEqualTo(DONE);
			}
			assertThat(reader.query("SELECT * FROM t")).startsWith("failure 26121 ").contains("reader-backlog is 4 MB");
		}
		this.node.awaitLog("was ended, because it kept");
		assertThat(process.log()).containsPattern("old reader.* keeps the old pages of \\d+ MB of later changes");
	}

	@Test
	void oneLargeCommitDoesNotEndAReader() throws Exception {
		try (RawClient reader = this.node.client("report")) {
			reader.exec("BEGIN");
			reader.query("SELECT * FROM t");
			this.node.awaitState("report", "idle in transaction", Duration.ofMillis(250));
			Sql.execute(this.node.url(), "UPDATE t SET v = zeroblob(10000000)");
			this.node.awaitLog("(report, from");
			assertThat(reader.query("SELECT * FROM t")).isEqualTo(ROWS);
		}
	}

	/**
	 * generations: two readers take turns, so that one of them reads at every commit.
	 */
	@Test
	void readsThatAlwaysOverlapLetTheLogShrink() throws Exception {
		try (RawClient first = this.node.client("first");
				RawClient second = this.node.client("second");
				RawClient writer = this.node.client("writer")) {
			List<RawClient> readers = List.of(first, second);
			second.exec("BEGIN");
			second.query("SELECT id FROM t");
			long largest = 0;
			for (int i = 0; this.node.status("write_ahead_bytes") >= largest; i++) {
				assertThat(i).as("commits without a merge of the log").isLessThan(1000);
				largest = Math.max(largest, this.node.status("write_ahead_bytes"));
				assertThat(writer.exec("UPDATE t SET v = randomblob(50000)")).isEqualTo(DONE);
				RawClient next = readers.get(i % 2);
				next.exec("BEGIN");
				assertThat(next.query("SELECT id FROM t")).isEqualTo(ROWS);
				assertThat(readers.get(1 - i % 2).exec("COMMIT")).isEqualTo(DONE);
			}
		}
	}

	@Test
	void socketsOfClientsHaveAKeepaliveTimer() throws Exception {
		try (RawClient client = this.node.client("kept alive")) {
			String ends = ":%04X \\S+:%04X ".formatted(this.node.address().port(), client.localPort());
			// the state, the queues, and the timer 02
			Awaiting.until("the system has the timer", () -> {
				try (Stream<String> sockets = Files.lines(Path.of("/proc/net/tcp"))) {
					return sockets.anyMatch((socket) -> socket.matches(".*" + ends + "01 \\S+ 02:.*"));
				}
			});
			assertThat(client.query("SELECT 1")).isEqualTo(ROWS);
		}
	}

	@Test
	void zeroLiftsTheLimits() throws Exception {
		WatchedNode unlimited = new WatchedNode(
				nodes.launch("--statement-memory", "0", "--idle-transaction-timeout", "0", "--reader-backlog", "0")
					.awaitReady());
		try (RawClient reader = unlimited.client("reader");
				RawClient idle = unlimited.client("idle");
				RawClient waiter = unlimited.client("waiter")) {
			assertThat(reader.query("SELECT length(randomblob(600000000))")).isEqualTo(ROWS);
			reader.exec("BEGIN");
			reader.query("SELECT * FROM t");
			idle.exec("BEGIN IMMEDIATE");
			assertThat(waiter.exec("UPDATE t SET v = 1")).startsWith("failure 5 ");
			assertThat(idle.exec("UPDATE t SET v = zeroblob(1000000); COMMIT")).isEqualTo(DONE);
			assertThat(reader.exec("COMMIT")).isEqualTo(DONE);
		}
	}

	@Test
	@Tag("cost")
	void idleTransactionIsRolledBackByDefault() throws Exception {
		WatchedNode usual = new WatchedNode(nodes.single());
		try (RawClient idle = usual.client("forgetful")) {
			idle.exec("BEGIN; INSERT INTO t VALUES (2, 0)");
			Sql.execute(usual.url() + "?busyTimeout=1m", "INSERT INTO t VALUES (3, 0)");
			assertThat(idle.exec("COMMIT")).startsWith("failure 25865 ").contains("timeout is 30000 ms");
		}
	}

	@Test
	@Tag("cost")
	void runawayIsStoppedByDefault() throws Exception {
		try (RawClient client = new WatchedNode(nodes.single()).client("runaway")) {
			assertThat(client.query(SORT)).startsWith(TOO_MUCH_MEMORY).contains("512 MB");
		}
	}

}
