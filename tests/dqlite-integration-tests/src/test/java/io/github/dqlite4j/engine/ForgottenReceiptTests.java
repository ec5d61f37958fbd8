package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.node.ClusterRecovery;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Relay;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.engine.ReceiptTests.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * How far the receipts of a node reach. Beyond that, it must not say that a commit was
 * never applied.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class ForgottenReceiptTests {

	private static final int BUCKETS = 1024;

	private static final int SLOTS = 16;

	private static final int TRAILING = 64;

	@RegisterExtension
	final Nodes nodes = new Nodes();

	private final RequestTrap trap = new RequestTrap();

	private final Deadline deadline = Deadline.within(Awaiting.DEADLINE);

	private volatile NodeProcess node;

	private Relay<Relay.Link> relay;

	private String url;

	@BeforeEach
	void startNode() throws Exception {
		this.node = this.nodes.launch("--snapshot-threshold", "8", "--snapshot-trailing", "" + TRAILING).awaitReady();
		this.relay = Relay.to(this.node.address(), this.trap::link);
		this.url = "jdbc:dqlite://" + this.relay.address() + "/app?allowedNodes=";
		Sql.execute(this.url, "CREATE TABLE t (v)", "CREATE TABLE other (v)");
	}

	@AfterEach
	void stop() throws IOException {
		this.node.close();
		this.relay.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void restartedNodeSearchesTheEntriesBeforeItsSnapshot(boolean delivered) throws Exception {
		this.trap.lose("'a'", delivered, () -> {
			long index = appliedIndex();
			write(TRAILING / 2);
			Awaiting.until("a snapshot has the commit",
					() -> files("snapshot-\\d+-(\\d+)-\\d+").anyMatch((last) -> last > index));
			this.node.kill();
			// with the default threshold, no further snapshot compacts the log before the
			// driver asks
			this.node = NodeProcess.launch(this.node.directory(), "--address", this.node.address()).awaitReady();
		}, () -> insert(""));
		assertThat(Sql.rows(this.url, "SELECT v FROM t")).containsExactly("a");
	}

	@Test
	void restartedNodeHasForgottenWhatIsNoLongerInItsLog() throws Exception {
		assertFails("08007", "no longer has the receipts", () -> this.trap.lose("'a'", true, () -> {
			compactLog();
			restart();
		}, () -> insert("")));
		assertThat(Sql.rows(this.url, "SELECT v FROM t")).containsExactly("a");
	}

	@Test
	void connectionThatHasLongNotWrittenNeedsNoOldReceipts() throws Exception {
		try (Connection pooled = DriverManager.getConnection(this.url)) {
			compactLog();
			assertThat(pooled.isValid(0)).isTrue();
			this.trap.lose("'a'", false, this::restart,
					() -> pooled.createStatement().execute("INSERT INTO t VALUES ('a')"));
		}
		assertThat(Sql.rows(this.url, "SELECT v FROM t")).containsExactly("a");
	}

	@Test
	void receiptIsForgottenWhenOtherSessionsHaveTakenItsPlace() throws Exception {
		long before = appliedIndex();
		for (int i = 0; i < SLOTS; i++) {
			writeAs(1 + i * BUCKETS, "INSERT INTO t VALUES (1)");
		}
		assertThat(outcome(1, before)).isEqualTo("applied");
		writeAs(1 + SLOTS * BUCKETS, "INSERT INTO t VALUES (1)");
		assertThat(outcome(1, before)).isEqualTo("forgotten");
		assertThat(outcome(1, appliedIndex())).isEqualTo("never");
		assertThat(outcome(2, before)).isEqualTo("never");
	}

	@Test
	void requestThatGoesOnAfterItsCommitIsIncomplete() throws Exception {
		long before = appliedIndex();
		writeAs(1, "INSERT INTO t VALUES (1); INSERT INTO missing VALUES (2)");
		assertThat(outcome(1, before)).isEqualTo("incomplete");
	}

	@Test
	void withoutALeaderTheDoubtStays() {
		assertFails("08007", "no leader could be asked",
				() -> this.trap.lose("'a'", true, this.node::kill, () -> insert("&leaderTimeout=5s")));
	}

	@Test
	void recoveredClusterCannotTell() {
		NodeProcess lost = this.nodes.launch("--join", this.node.address()).awaitReady();
		assertFails("08007", "recovered or restored", () -> this.trap.lose("'a'", false, () -> {
			this.node.kill();
			lost.kill();
			try (ClusterRecovery recovery = ClusterRecovery.of(List.of(this.node.directory()))) {
				recovery.run(null);
			}
			this.node.restart();
		}, () -> insert("")));
	}

	@Test
	void earlierCopyOfTheDirectoryCannotTell() throws Exception {
		this.node.stop();
		Path copy = Files.createDirectory(this.node.directory().resolveSibling("copy"));
		try (Stream<Path> files = Files.list(this.node.directory())) {
			for (Path file : files.toList()) {
				Files.copy(file, copy.resolve(file.getFileName()));
			}
		}
		this.node.restart();
		write(20);
		assertFails("08007", "recovered or restored", () -> this.trap.lose("'a'", true, () -> {
			this.node.kill();
			TemporaryDirectory.remove(this.node.directory());
			Files.move(copy, this.node.directory());
			this.node.restart();
		}, () -> insert("")));
	}

	/**
	 * The node is back whenever the driver has learned the outcome.
	 */
	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void onlyAReceiptClearsAWriteDuringWhichTwoNodesWereLost(boolean applied) throws Exception {
		Future<RequestTrap.Caught> next = this.trap.next("'a'");
		Future<Boolean> write = RequestTrap.start(() -> insert("&leaderTimeout=4m&statementCacheSize=0"));
		for (int loss = 1; loss <= 2; loss++) {
			try (RequestTrap.Caught caught = RequestTrap.await(next)) {
				if (loss == 1) {
					next = this.trap.next("'a'");
				}
				else if (applied) {
					caught.deliver();
				}
				this.node.kill();
			}
			Awaiting.until("the driver asks", cluster("&leaderTimeout=4m&statementCacheSize=0")::isLookingForLeader);
			this.node.restart();
		}
		if (applied) {
			RequestTrap.await(write);
			insert("");
		}
		else {
			assertFails("58000", "probably ended 2 nodes", () -> RequestTrap.await(write));
		}
		assertThat(Sql.rows(this.url, "SELECT v FROM t")).hasSize(applied ? 2 : 0);
	}

	private boolean insert(String options) throws SQLException {
		Sql.execute(this.url + options, "INSERT INTO t VALUES ('a')");
		return true;
	}

	private void restart() {
		this.node.kill();
		this.node.restart();
	}

	private void write(int commits) throws SQLException {
		Sql.execute(this.url,
				Collections.nCopies(commits, "REPLACE INTO other (rowid, v) VALUES (1, randomblob(50000))")
					.toArray(String[]::new));
	}

	/**
	 * Write until the entries so far, and the next one, are deleted.
	 */
	private void compactLog() throws IOException {
		long index = appliedIndex();
		Awaiting.until("the log is compacted", () -> {
			write(TRAILING / 4);
			return files("(\\d+)-\\d+").min().orElse(0) > index + 1;
		});
	}

	/**
	 * Return a number from the names of the node's files.
	 */
	private LongStream files(String name) {
		return Stream.of(this.node.directory().toFile().list())
			.map(Pattern.compile(name)::matcher)
			.filter(Matcher::matches)
			.mapToLong((found) -> Long.parseLong(found.group(1)));
	}

	private Cluster cluster(String options) {
		return Cluster.shared(DqliteUrl.parse(this.url + options, new Properties()));
	}

	private long appliedIndex() throws IOException {
		try (Session session = cluster("").openSession(this.deadline)) {
			return session.appliedIndex();
		}
	}

	private void writeAs(long session, String sql) throws IOException {
		try (RawClient client = new RawClient(this.node.address()).open("app")) {
			client.request(108, RawClient.words(session));
			client.exec(sql);
		}
	}

	private Object outcome(long session, long after) throws IOException {
		try (RawClient client = new RawClient(this.node.address())) {
			return client.outcome(session, after).get(0);
		}
	}

}
