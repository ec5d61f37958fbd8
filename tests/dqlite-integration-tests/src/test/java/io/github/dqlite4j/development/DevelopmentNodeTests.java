package io.github.dqlite4j.development;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.RawClient;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.testing.RawClient.text;
import static io.github.dqlite4j.testing.RawClient.words;
import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.number;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link DevelopmentNode}. Most tests of the driver also run on it.
 */
class DevelopmentNodeTests {

	@TempDir
	Path directory;

	@Test
	void dataSurvivesARestart() throws Exception {
		try (DevelopmentNode node = DevelopmentNode.start(this.directory)) {
			execute(url(node, "app"), "CREATE TABLE t (a)", "INSERT INTO t VALUES (7)");
			assertThat(openFiles()).isNotEmpty();
		}
		try (DevelopmentNode node = DevelopmentNode.start(this.directory)) {
			assertThat(number(url(node, "app"), "SELECT a FROM t")).isEqualTo(7);
		}
	}

	@Test
	void databaseNamesAreCaseSensitive() throws Exception {
		try (DevelopmentNode node = DevelopmentNode.start(this.directory)) {
			execute(url(node, "app"), "CREATE TABLE t (a)");
			execute(url(node, "App"), "CREATE TABLE t (a)");
		}
		assertThat(files().stream().map((name) -> name.toLowerCase(Locale.ROOT))).doesNotHaveDuplicates().hasSize(4);
	}

	@Test
	void closingReleasesFilesAndThreadsOfConnectedClients() throws Exception {
		DevelopmentNode node = DevelopmentNode.start(this.directory);
		try (Connection connection = DriverManager.getConnection(url(node, "app"));
				Statement statement = connection.createStatement()) {
			statement.executeUpdate("CREATE TABLE t (a)");
			connection.setAutoCommit(false);
			statement.executeUpdate("INSERT INTO t VALUES (1)");
			node.close();
			assertThat(files()).containsExactlyInAnyOrder("app.sqlite", "development-node.lock", "dqlite-node.cluster");
			Awaiting.until("the threads have ended", () -> threads().isEmpty());
			assertThat(openFiles()).as("files that Windows could not delete").isEmpty();
		}
		try (DevelopmentNode again = DevelopmentNode.start(this.directory)) {
			assertThat(number(url(again, "app"), "SELECT count(*) FROM t")).isZero();
		}
	}

	@Test
	void closingInterruptsARunningStatement() throws Exception {
		DevelopmentNode node = DevelopmentNode.start(this.directory);
		try (RawClient client = new RawClient(node.address())) {
			client.open("app");
			client.sendQuery("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT count(*) FROM n");
			Awaiting.until("the statement runs",
					() -> threads().stream()
						.anyMatch((thread) -> Stream.of(thread.getStackTrace())
							.anyMatch((frame) -> frame.getMethodName().equals("step"))));
			node.close();
			Awaiting.until("the threads have ended", () -> threads().isEmpty());
		}
	}

	@Test
	void transactionOfADisconnectedClientIsRolledBack() throws Exception {
		try (DevelopmentNode node = DevelopmentNode.start(this.directory)) {
			execute(url(node, "app"), "CREATE TABLE t (a)");
			try (RawClient client = new RawClient(node.address())) {
				client.open("app");
				assertThat(client.request(8, words(0), text("BEGIN; INSERT INTO t VALUES (1)"))).isEqualTo("type 6");
			}
			execute(url(node, "app"), "INSERT INTO t VALUES (2)");
			assertThat(number(url(node, "app"), "SELECT sum(a) FROM t")).isEqualTo(2);
		}
	}

	@Test
	void rejectsMalformedRequests() throws Exception {
		try (DevelopmentNode node = DevelopmentNode.start(this.directory);
				RawClient client = new RawClient(node.address())) {
			assertThat(client.query("SELECT 1")).isEqualTo("failure 12 no database opened");
			assertThat(client.request(3, text("../app"))).startsWith("failure 1 the database name '../app'");
			client.open("app");
			assertThat(client.request(3, text("app"), words(0))).startsWith("failure 5 ");
			assertThat(client.request(99, words(0))).isEqualTo("failure 1005 unrecognized request type");
			assertThat(client.request(9, words(0), words(-1))).startsWith("failure 1005 ");
			assertThat(client.request(8, words(0), text("SELECT ?"), words(0x0401), words(1L << 40)))
				.startsWith("failure 1005 ");
			assertThat(client.request(8, words(0), text("SELECT ?"), words(0x0701), words(1)))
				.startsWith("failure 1005 ");
			assertThat(client.request(5, words(77L << 32))).isEqualTo("failure 12 no statement with the given id");
			assertThat(client.request(15, text("other"))).startsWith("failure 1002 ");
			assertThat(client.request(12, words(2), text("127.0.0.1:9"))).startsWith("failure 1 a development node");
			assertThat(client.query(" ; -- nothing")).isEqualTo("failure 0 empty statement");
			assertThat(client.query(";; SELECT 1; -- one")).isEqualTo("type 7");
		}
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "SELECT 1; SELECT 2", "SELECT ';'; -- x\n SELECT 2", "/* ; */ SELECT 1 /* ; */;;SELECT 2" })
	void rejectsAQueryWithSeveralStatements(String sql) throws Exception {
		try (DevelopmentNode node = DevelopmentNode.start(this.directory);
				RawClient client = new RawClient(node.address())) {
			client.open("app");
			assertThat(client.query(sql)).isEqualTo("failure 1 nonempty statement tail");
			assertThat(client.request(4, words(0), text(sql))).isEqualTo("failure 1 nonempty statement tail");
		}
	}

	@Test
	void executesAScriptWithATrigger() throws Exception {
		try (DevelopmentNode node = DevelopmentNode.start(this.directory);
				RawClient client = new RawClient(node.address())) {
			client.open("app");
			assertThat(client.request(8, words(0),
					text("CREATE TABLE t (a); CREATE TRIGGER r AFTER INSERT ON t WHEN new.a < 3 BEGIN "
							+ "INSERT INTO t VALUES (new.a + 1); SELECT 1; END; INSERT INTO t VALUES (1); -- end")))
				.isEqualTo("type 6");
			assertThat(number(url(node, "app"), "SELECT group_concat(a, '') FROM t")).isEqualTo(12);
		}
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "PRAGMA busy_timeout", "pragma main.journal_mode = delete", "PRAGMA /* x */ [synchronous](0)",
					"EXPLAIN PRAGMA wal_checkpoint", "ATTACH ':memory:' AS x", ";PRAGMA \"locking_mode\"=exclusive" })
	void rejectsStatementsThatTheEngineRejects(String sql) throws Exception {
		try (DevelopmentNode node = DevelopmentNode.start(this.directory);
				RawClient client = new RawClient(node.address())) {
			client.open("app");
			assertThat(client.query(sql)).isEqualTo("failure 23 not authorized");
			assertThat(client.query("PRAGMA journal_mode")).isEqualTo("type 7");
		}
	}

	@Test
	void failsWhenTheDirectoryIsInUse() throws Exception {
		try (DevelopmentNode node = DevelopmentNode.start(this.directory)) {
			assertThatExceptionOfType(NodeStartException.class).isThrownBy(() -> DevelopmentNode.start(this.directory))
				.withMessageContaining(node.dataDirectory().toString())
				.satisfies((ex) -> assertThat(ex.reason()).isEqualTo(Reason.DATA_DIRECTORY_IN_USE));
		}
	}

	@Test
	void failsWhenTheDirectoryBelongsToTheOtherKindOfNode() throws Exception {
		Path real = this.directory.resolve("real");
		Path development = this.directory.resolve("development");
		DqliteNode.builder(real).start().close();
		DevelopmentNode.start(development).close();
		List<String> before = List.of(real.toFile().list());
		assertDirectoryNotUsable(() -> DevelopmentNode.start(real));
		assertDirectoryNotUsable(() -> DqliteNode.builder(development).start());
		assertThat(real.toFile().list()).containsExactlyInAnyOrderElementsOf(before);
		assertThat(development.toFile().list()).containsExactlyInAnyOrder("development-node.lock",
				"dqlite-node.cluster");
	}

	private static void assertDirectoryNotUsable(ThrowingCallable start) {
		assertThatExceptionOfType(NodeStartException.class).isThrownBy(start)
			.withMessageContainingAll("dqlite backup", "dqlite restore")
			.satisfies((ex) -> assertThat(ex.reason()).isEqualTo(Reason.DATA_DIRECTORY_NOT_USABLE));
	}

	@Test
	void reportsAnUnusableAddress() throws Exception {
		Path unused = this.directory.resolve("unused");
		try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			for (String address : List.of("127.0.0.1:" + other.getLocalPort(), "127.0.0.1", "9001", "127.0.0.1:x",
					"127.0.0.1:70000")) {
				assertThatExceptionOfType(NodeStartException.class)
					.isThrownBy(() -> DevelopmentNode.start(unused, address, null))
					.withMessageContaining("'" + address + "'")
					.satisfies((ex) -> assertThat(ex.reason()).isEqualTo(Reason.ADDRESS_NOT_USABLE));
			}
		}
		assertThat(unused).doesNotExist();
	}

	private List<String> files() throws IOException {
		try (Stream<Path> files = Files.list(this.directory)) {
			return files.map((file) -> file.getFileName().toString()).toList();
		}
	}

	private List<String> openFiles() throws IOException {
		Path directory = this.directory.toRealPath();
		try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
			return descriptors.map((descriptor) -> {
				try {
					return Files.readSymbolicLink(descriptor).toString();
				}
				catch (IOException ex) {
					// closed meanwhile
					return "";
				}
			}).filter((file) -> file.startsWith(directory.toString())).toList();
		}
	}

	private static List<Thread> threads() {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> thread.getName().startsWith("dqlite-development-client"))
			.toList();
	}

	private static String url(DevelopmentNode node, String database) {
		return "jdbc:dqlite://" + node.address() + "/" + database;
	}

}
