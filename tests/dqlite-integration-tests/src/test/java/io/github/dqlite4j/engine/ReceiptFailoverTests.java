package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Properties;
import java.util.concurrent.Future;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.Resolution;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.engine.RequestTrap.await;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Writes whose outcome another leader tells. Each must be applied exactly once.
 */
@Tag("slow")
class ReceiptFailoverTests {

	private static final RequestTrap trap = new RequestTrap();

	private static final SlowLinkCluster cluster = new SlowLinkCluster().behind(trap);

	private static int databases;

	private String url;

	private NodeProcess leader;

	@BeforeAll
	static void startCluster(@TempDir Path directory) throws IOException {
		cluster.start(directory, "--latency", "50", "--snapshot-threshold", "8", "--snapshot-trailing", "64");
	}

	@AfterAll
	static void stopCluster() throws IOException {
		cluster.close();
	}

	@BeforeEach
	void createTable() throws Exception {
		Awaiting.until("all nodes vote",
				() -> cluster.administration().members().stream().allMatch((node) -> node.role() == NodeRole.VOTER));
		this.url = cluster.url("db" + databases++) + "&leaderTimeout=4m";
		Sql.execute(this.url, "/* verbatim */ CREATE TABLE t (id INTEGER PRIMARY KEY, v)",
				"INSERT INTO t VALUES (10, 'old')");
		this.leader = cluster.leader();
	}

	@AfterEach
	void writeWasAppliedOnce() throws SQLException {
		if (!this.leader.isAlive()) {
			this.leader.restart();
		}
		this.leader.resume();
		assertThat(Sql.rows(this.url, "SELECT v FROM t")).containsExactly("old", "a");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void leaderIsKilled(boolean delivered) throws Exception {
		assertThat(trap.lose("'a'", delivered, this.leader::kill, this::insert)).isEqualTo(11);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void leaderIsFrozen(boolean delivered) throws Exception {
		Future<RequestTrap.Caught> next = trap.next("'a'");
		Future<Long> write = RequestTrap.start(this::insert);
		try (RequestTrap.Caught caught = await(next)) {
			if (delivered) {
				caught.deliver();
			}
			this.leader.pause();
			assertThat(await(write)).isEqualTo(11);
			this.leader.resume();
			caught.deliver();
		}
	}

	@Test
	void requestReachesItsNodeWhenThatLeadsAgain() throws Exception {
		Future<RequestTrap.Caught> next = trap.next("'a'");
		Future<Long> write = RequestTrap.start(this::insert);
		try (RequestTrap.Caught caught = await(next)) {
			cluster.transferLeadershipTo(cluster.followers().get(0));
			assertThat(await(write)).isEqualTo(11);
			cluster.transferLeadershipTo(this.leader);
			caught.deliver();
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void nextLeaderHasJustRestarted(boolean delivered) throws Exception {
		NodeProcess next = cluster.followers().get(0);
		assertThat(trap.lose("'a'", delivered, () -> {
			next.kill();
			next.restart();
			cluster.transferLeadershipTo(next);
		}, this::insert)).isEqualTo(11);
	}

	@Test
	void nextLeaderHasReceivedTheCommitInASnapshot() throws Exception {
		NodeProcess next = cluster.followers().get(0);
		next.kill();
		Deadline deadline = Deadline.within(Awaiting.DEADLINE);
		try (Session session = new Cluster(DqliteUrl.parse(this.url, new Properties())).openSession(deadline)) {
			long before = session.appliedIndex();
			session.execute("INSERT INTO t (v) VALUES ('a')", Parameters.NONE, deadline);
			Sql.execute(this.url, "CREATE TABLE other (v)");
			Sql.execute(this.url, Collections.nCopies(400, "INSERT INTO other VALUES (1)").toArray(String[]::new));
			assertThat(session.outcomeAfter(before, deadline)).isInstanceOf(Resolution.Applied.class);
			next.restart();
			cluster.transferLeadershipTo(next);
			assertThat(session.outcomeAfter(before, deadline))
				.isEqualTo(new Resolution.Unknown("the leader no longer has the receipts of that time"));
		}
	}

	private long insert() throws SQLException {
		try (Connection connection = DriverManager.getConnection(this.url)) {
			Sql.execute(connection, "INSERT INTO t (v) VALUES ('a')");
			return Sql.number(connection, "SELECT last_insert_rowid()");
		}
	}

}
