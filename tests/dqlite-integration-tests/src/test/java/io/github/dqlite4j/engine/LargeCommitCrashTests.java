package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import java.util.concurrent.FutureTask;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sheets;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Kills nodes while a transaction changes all rows. Its parts span several snapshots.
 */
@Tag("slow")
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
class LargeCommitCrashTests {

	private static final int MEGABYTES = 16;

	private static final int ROWS = MEGABYTES * Sheets.PER_MEGABYTE;

	private static PagedNodes nodes;

	private static int version;

	@BeforeAll
	static void start(@TempDir Path directory) throws Exception {
		nodes = new PagedNodes(directory);
		nodes.start(3, MEGABYTES);
	}

	/**
	 * Only a leader shows its rows.
	 */
	@AfterAll
	static void compareNodes() throws Exception {
		try (PagedNodes all = nodes) {
			for (NodeProcess node : all.all) {
				all.lead(node);
				assertThat(storedVersion()).isEqualTo(version);
			}
		}
	}

	private static int storedVersion() throws Exception {
		try (Connection connection = nodes.connect("app")) {
			int stored = (int) Sql.number(connection, "SELECT max(version) FROM sheet");
			assertThat(Sheets.read(connection, "version = " + stored)).hasSize(ROWS);
			assertThat(Sql.rows(connection, "PRAGMA integrity_check")).containsExactly("ok");
			return stored;
		}
	}

	@ParameterizedTest
	@CsvSource({ "leader, open", "leader, parts", "leader, done", "follower, open", "follower, parts", "follower, done",
			"all, open", "all, parts", "all, done" })
	void isAllOrNothing(String victim, String phase) throws Exception {
		NodeProcess leader = nodes.leader();
		List<NodeProcess> victims = switch (victim) {
			case "leader" -> List.of(leader);
			case "follower" -> List.of(nodes.follower());
			default -> nodes.all;
		};
		String answer;
		try (RawClient client = new RawClient(leader.address()).open("app")) {
			assertThat(client.exec("BEGIN; " + Sheets.write(0, ROWS, 1, version + 1))).isEqualTo(WatchedNode.DONE);
			if (!phase.equals("open")) {
				client.sendExec("COMMIT");
				Awaiting.until(phase, () -> client.unread() > 0
						|| phase.equals("parts") && WatchedNode.status(leader, "parts_bytes") > 6 << 20);
			}
			victims.forEach(NodeProcess::kill);
			answer = answerTo(client, phase.equals("open"));
		}
		victims.forEach(NodeProcess::relaunch);
		victims.forEach(NodeProcess::awaitReady);
		int stored = storedVersion();
		if (answer.equals(WatchedNode.DONE) || victim.equals("follower")) {
			assertThat(stored).as(answer).isEqualTo(version + 1);
		}
		assertThat(stored).isBetween(version, phase.equals("open") && victims.contains(leader) ? version : version + 1);
		version = stored;
		nodes.awaitCaughtUp();
		for (NodeProcess node : nodes.all) {
			Awaiting.until(node + " has no draft", () -> WatchedNode.status(node, "draft_bytes") == 0);
		}
	}

	private static String answerTo(RawClient client, boolean commits) {
		try {
			return commits ? client.exec("COMMIT") : client.receive();
		}
		catch (IOException ex) {
			return ex.toString();
		}
	}

	/**
	 * The follower needs a snapshot, since the leader keeps less log than it has missed.
	 * It gets one with the draft, if it returns before the last part.
	 */
	@Test
	void followerThatReturnsDuringACommitGetsAllOfItWithoutAnElection() throws Exception {
		NodeProcess leader = nodes.leader();
		NodeProcess follower = nodes.follower();
		long term = WatchedNode.status(leader, "term");
		follower.kill();
		try (Connection connection = nodes.connect("app")) {
			Sql.execute(connection, Sheets.write(0, ROWS, 1, ++version));
			follower.relaunch();
			do {
				Sql.execute(connection, Sheets.write(0, ROWS, 1, ++version));
			}
			while (!follower.log().contains("ready "));
		}
		follower.awaitReady();
		nodes.awaitCaughtUp();
		assertThat(WatchedNode.status(leader, "term")).isEqualTo(term);
		nodes.lead(follower);
		assertThat(storedVersion()).isEqualTo(version);
	}

	@Test
	void leaderLogsThatItsTransactionsHaveEndedWithItsTerm() throws Exception {
		NodeProcess leader = nodes.leader();
		long term = WatchedNode.status(leader, "term");
		nodes.lead(nodes.follower());
		leader.awaitLog("has stopped leading after term " + term + ", and its open transactions");
	}

	@Test
	void driverAppliesItOnceAlthoughTheLeaderIsKilled() throws Exception {
		NodeProcess leader = nodes.leader();
		try (Connection connection = nodes.connect("app")) {
			FutureTask<Void> update = new FutureTask<>(() -> {
				Sql.execute(connection, "/* verbatim */ UPDATE sheet SET version = version + 1,"
						+ " body = printf('%-3900s', 'sheet ' || id || ' in version ' || (version + 1))");
				return null;
			});
			new Thread(update).start();
			Awaiting.until("parts are sent", () -> update.isDone() || WatchedNode.status(leader, "parts_bytes") > 0);
			leader.kill();
			update.get();
		}
		leader.restart();
		assertThat(storedVersion()).isEqualTo(++version);
	}

}
