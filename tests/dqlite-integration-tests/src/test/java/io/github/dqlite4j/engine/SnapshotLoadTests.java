package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.raft.Seed;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Snapshots that dqlite itself would not load.
 */
@Tag("slow")
class SnapshotLoadTests {

	private static final int THRESHOLD = 8;

	@TempDir
	private Path directory;

	@ParameterizedTest
	@ValueSource(strings = {
			"PRAGMA case_sensitive_like = ON; CREATE TABLE t (b CHECK (b NOT LIKE 'a%')); INSERT INTO t VALUES ('Abc')",
			// as if another version of SQLite had computed a value for the column
			"CREATE TABLE t (b, c AS (NULL)); INSERT INTO t VALUES ('Abc'); PRAGMA writable_schema = ON;"
					+ " UPDATE sqlite_schema SET sql = 'CREATE TABLE t (b, c AS (NULL) NOT NULL)'",
			"CREATE TABLE t (b); CREATE VIRTUAL TABLE f USING fts4(content=t, b); INSERT INTO t VALUES ('Abc')",
			"CREATE TABLE t (b); INSERT INTO t VALUES ('Abc'); ALTER TABLE t ADD c TEXT AS (json_extract(b, '$.c'))",
			// as if another build had these collations and functions
			"CREATE TABLE t (b); INSERT INTO t VALUES ('Abc'); CREATE TABLE u (a); CREATE INDEX i ON u (a);"
					+ " PRAGMA writable_schema = ON;"
					+ " UPDATE sqlite_schema SET sql = 'CREATE INDEX i ON u (a COLLATE other)' WHERE name = 'i'",
			"CREATE TABLE t (b); INSERT INTO t VALUES ('Abc'); CREATE TABLE u (a); PRAGMA writable_schema = ON;"
					+ " UPDATE sqlite_schema SET sql = 'CREATE TABLE u (a, c TEXT AS (other(a)))' WHERE name = 'u'" })
	void loadsRowsThatWereValidWhenTheyWereWritten(String statements) throws Exception {
		writeSnapshotAfter(statements);
		try (DqliteNode node = start()) {
			assertThat(Sql.number(url(node), "SELECT count(*) FROM t WHERE b = 'Abc'")).isOne();
		}
	}

	@Test
	void loadsARowWhoseTimeHasPassed() throws Exception {
		writeSnapshotAfter("CREATE TABLE booking (until CHECK (until > current_timestamp));"
				+ " INSERT INTO booking VALUES (datetime('now', '+2 seconds'))");
		Instant expired = Instant.now().plusSeconds(2);
		Awaiting.until("the booking has expired", () -> Instant.now().isAfter(expired));
		try (DqliteNode node = start()) {
			assertThat(Sql.number(url(node), "SELECT +until <= current_timestamp FROM booking")).isOne();
		}
	}

	@Test
	void joiningNodeLoadsRowsThatNoLongerPassTheirChecks(@TempDir Path other) throws Exception {
		writeSnapshotAfter("PRAGMA case_sensitive_like = ON; CREATE TABLE t (b CHECK (b NOT LIKE 'a%'));"
				+ " INSERT INTO t VALUES ('Abc'); ALTER TABLE t ADD c TEXT AS (json_extract(b, '$.c'))");
		try (DqliteNode first = start();
				DqliteNode second = DqliteNode.builder(other).join(List.of(first.address().toString())).start()) {
			ClusterAdministration cluster = new ClusterAdministration(
					List.of(NodeAddress.parse(first.address().toString())), Awaiting.DEADLINE);
			Awaiting.until("the second node leads", () -> {
				NodeInfo joined = cluster.members().get(1);
				if (joined.role() != NodeRole.VOTER) {
					cluster.assign(joined.id(), NodeRole.VOTER);
				}
				cluster.transferLeadership(joined.id());
				return cluster.leader().toString().equals(joined.address());
			});
			assertThat(snapshots(other)).isPositive();
			assertThat(Sql.rows(url(second), "SELECT b FROM t")).containsExactly("Abc");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "INSERT INTO t VALUES ('Abc'); ALTER TABLE t ADD c TEXT AS (json(b));" })
	void refusesAWholeSnapshotWithDamagedPagesAndNamesThem(String failingExpression) throws Exception {
		writeSnapshotAfter("CREATE TABLE t (b); CREATE TABLE u (b);" + failingExpression
				+ " PRAGMA writable_schema = ON; UPDATE sqlite_schema SET rootpage = 2 WHERE name = 'u'");
		Seed.replacePagedSnapshots(this.directory);
		assertThatExceptionOfType(NodeStartException.class).isThrownBy(this::start)
			.withMessageContainingAll("The database app of the snapshot can't be loaded", "page 2");
	}

	/**
	 * The reader prevents the checkpoint.
	 */
	@Test
	@Tag("cost")
	void loadsADatabaseThatHasPassedOneGigabyteSinceItsLastCheckpoint() throws Exception {
		String[] settings = { "--log-size", "1100MB", "--reader-backlog", "0" };
		try (NodeProcess node = NodeProcess.launch(this.directory.resolve("node"), settings).awaitReady()) {
			String url = "jdbc:dqlite://" + node.address() + "/app";
			Sql.execute(url, "CREATE TABLE t (b)");
			try (Connection reader = DriverManager.getConnection(url)) {
				reader.setReadOnly(true);
				reader.setAutoCommit(false);
				assertThat(Sql.number(reader, "SELECT count(*) FROM t")).isZero();
				for (int i = 0; i < 12; i++) {
					Sql.execute(url, "INSERT INTO t VALUES (zeroblob(100000000))");
				}
				Awaiting.until("there is a snapshot", () -> !node.isAlive() || snapshots(node.directory()) > 0);
			}
			assertThat(node.isAlive()).isTrue();
			node.kill();
			node.restart();
			assertThat(Sql.number(url, "SELECT sum(length(b)) FROM t")).isEqualTo(1_200_000_000);
		}
	}

	private DqliteNode start() throws NodeStartException {
		return DqliteNode.builder(this.directory).snapshots(THRESHOLD, 2 * THRESHOLD).start();
	}

	private void writeSnapshotAfter(String statements) throws Exception {
		try (DqliteNode node = start()) {
			try (RawClient client = new RawClient(node.address().toString()).open("app")) {
				for (String statement : statements.split(";")) {
					assertThat(client.exec(statement)).isEqualTo("type 6");
				}
			}
			try (Connection other = DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/other")) {
				for (int i = 0; i < 4 * THRESHOLD; i++) {
					Sql.execute(other, "CREATE TABLE t" + i + " (a)");
				}
			}
			Awaiting.until("there is a snapshot", () -> snapshots(this.directory) > 0);
		}
	}

	private static long snapshots(Path directory) throws IOException {
		try (Stream<Path> files = Files.list(directory)) {
			return files.filter((file) -> file.getFileName().toString().matches("snapshot-[\\d-]+")).count();
		}
	}

	private static String url(DqliteNode node) {
		return "jdbc:dqlite://" + node.address() + "/app";
	}

}
