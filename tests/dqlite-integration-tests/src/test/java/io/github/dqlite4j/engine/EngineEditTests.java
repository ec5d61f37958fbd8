package io.github.dqlite4j.engine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.testing.RawClient.text;
import static io.github.dqlite4j.testing.RawClient.words;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the edits in {@code modules/dqlite-native/src/build/edits}: each fails on an
 * unchanged engine. The file {@code series} there names the tests of the other edits.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class EngineEditTests {

	private static final String MANY_ROWS = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n"
			+ " WHERE i < 1000000) SELECT i, 'some text' FROM n";

	private static final int APPEND_ENTRIES = 1;

	private static final long SIX_HUNDRED_MEGABYTES = 600L << 20;

	private static final AtomicInteger databases = new AtomicInteger();

	@RegisterExtension
	static final Nodes shared = new Nodes();

	private static NodeProcess node;

	@RegisterExtension
	final Nodes nodes = new Nodes();

	@BeforeAll
	static void startSharedNode() {
		node = shared.single();
	}

	/**
	 * Return the URL of an empty database on the shared node.
	 */
	private static String url() {
		return "jdbc:dqlite://" + node.address() + "/db" + databases.incrementAndGet();
	}

	/**
	 * kept-follower: otherwise a follower reads the whole schema for each write.
	 */
	@Test
	void followersUseLessCpuThanTheLeader() throws Exception {
		ClusterProcesses cluster = this.nodes.cluster();
		try (Connection connection = DriverManager.getConnection(cluster.url("app"));
				Statement statement = connection.createStatement()) {
			connection.setAutoCommit(false);
			for (int i = 0; i < 400; i++) {
				statement.executeUpdate(
						"/* verbatim */ CREATE TABLE t" + i + " (id INTEGER PRIMARY KEY, a TEXT, b TEXT UNIQUE)");
			}
			connection.commit();
			connection.setAutoCommit(true);
			NodeProcess leader = cluster.leader();
			NodeProcess follower = cluster.others(leader).get(0);
			long leaderBefore = leader.cpuTicks();
			long followerBefore = follower.cpuTicks();
			try (PreparedStatement insert = connection.prepareStatement("INSERT INTO t0 (a) VALUES (?)")) {
				for (int i = 0; i < 1000; i++) {
					insert.setInt(1, i);
					insert.executeUpdate();
				}
			}
			assertThat(follower.cpuTicks() - followerBefore).isLessThan(leader.cpuTicks() - leaderBefore);
		}
	}

	/**
	 * quick-connections: otherwise opening costs as much as reading the schema.
	 */
	@Test
	@Tag("cost")
	void openingAConnectionDoesNotReadTheSchema() throws Exception {
		NodeProcess node = this.nodes.single();
		String columns = IntStream.range(0, 200).mapToObj((i) -> "c" + i + " TEXT").collect(Collectors.joining(", "));
		try (RawClient client = new RawClient(node.address()).open("app")) {
			client.exec("BEGIN IMMEDIATE");
			for (int i = 0; i < 200; i++) {
				client.exec("CREATE TABLE t" + i + " (" + columns + ")");
			}
			client.exec("COMMIT");
		}
		long opening = 0;
		long reading = 0;
		for (int i = 0; i < 40; i++) {
			long start = node.cpuTicks();
			try (RawClient client = new RawClient(node.address()).open("app")) {
				long opened = node.cpuTicks();
				assertThat(client.values("SELECT count(*) FROM t199")).containsExactly(0L);
				opening += opened - start;
				reading += node.cpuTicks() - opened;
			}
		}
		assertThat(opening).isLessThan(reading);
	}

	/**
	 * quick-checksums: otherwise other builds could not read the log.
	 */
	@Test
	void writesTheChecksumsOfReleasedEngines() throws Exception {
		NodeProcess quiet = this.nodes.single();
		try (Connection connection = DriverManager.getConnection("jdbc:dqlite://" + quiet.address() + "/db");
				Statement statement = connection.createStatement()) {
			statement.executeUpdate("CREATE TABLE t (a)");
		}
		int longest = 0;
		try (Stream<Path> files = Files.list(quiet.directory())) {
			for (Path file : files.filter((path) -> path.getFileName().toString().matches("open-\\d+|\\d+-\\d+"))
				.toList()) {
				ByteBuffer log = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
				// behind the version of the format: two checksums, the number of entries,
				// what describes each, and all that they contain
				for (int start = 8; start + 16 < log.capacity() && log.getLong(start + 8) != 0;) {
					int description = 8 + 16 * (int) log.getLong(start + 8);
					int content = 0;
					for (int end = 16; end <= description - 8; end += 16) {
						content += log.getInt(start + 8 + end + 4);
					}
					assertThat(log.getInt(start)).isEqualTo(checksum(log, start + 8, description));
					assertThat(log.getInt(start + 4)).isEqualTo(checksum(log, start + 8 + description, content));
					longest = Math.max(longest, content);
					start += 8 + description + content;
				}
			}
		}
		assertThat(longest).isGreaterThan(4096);
	}

	private static int checksum(ByteBuffer log, int start, int length) {
		int checksum = 0;
		for (int i = start; i < start + length; i++) {
			checksum ^= log.get(i) << 24;
			for (int bit = 0; bit < 8; bit++) {
				checksum = (checksum << 1) ^ ((checksum < 0) ? 0x04c11db7 : 0);
			}
		}
		return checksum;
	}

	/**
	 * column-origins: the statement is only compiled, and rejected if compiling it could
	 * have an effect.
	 */
	@Test
	void readsColumnOriginsWithoutRunningTheStatement() throws Exception {
		try (Connection connection = DriverManager.getConnection(url());
				Statement statement = connection.createStatement()) {
			statement.executeUpdate("CREATE TABLE t (id INTEGER PRIMARY KEY, \"a\"\"\\b\")");
			String query = "SELECT dqlite_columns('%s'), (SELECT count(*) FROM t)";
			try (ResultSet rows = statement
				.executeQuery(query.formatted("INSERT INTO t VALUES (1, 2) RETURNING *, 1"))) {
				assertThat(rows.next()).isTrue();
				assertThat(rows.getString(1))
					.isEqualTo("[[\"main\",\"t\",\"id\"],[\"main\",\"t\",\"a\\u0022\\u005cb\"],null]");
				assertThat(rows.getInt(2)).isZero();
			}
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> statement.executeQuery(query.formatted("PRAGMA foreign_keys = OFF")))
				.withMessageContaining("dqlite_columns takes a SELECT");
		}
	}

	/**
	 * quick-statements: otherwise each statement costs three thread switches instead of
	 * one.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "SELECT ?", "INSERT INTO t (a) VALUES (?)", "UPDATE t SET a = ? WHERE id = 1",
			"INSERT INTO watched VALUES (?)", "INSERT INTO counted (a) VALUES (?)",
			"INSERT INTO counted (a) VALUES (?) RETURNING id", "UPDATE t SET a = ? WHERE id = 1 RETURNING a",
			"SELECT * FROM t WHERE id = ?", "/* verbatim */ SELECT t.* FROM t WHERE id = ?",
			"INSERT INTO counted (a) VALUES (?) RETURNING *",
			"UPDATE t SET a = dqlite_fit(dqlite_add(a, 2, ?, 0), 12, 2, 'exact', 'a') WHERE id = 1" })
	@Tag("cost")
	void quickStatementsNeedNoOtherThread(String sql) throws Exception {
		try (Connection connection = DriverManager.getConnection(url())) {
			// the trigger copies the row through a temporary table, because the log has a
			// trigger itself
			Sql.execute(connection, "/* verbatim */ CREATE TABLE t (id INTEGER PRIMARY KEY, a)",
					"CREATE TABLE watched (a)", "CREATE TABLE counted (id INTEGER PRIMARY KEY AUTOINCREMENT, a)",
					"CREATE TABLE log (a)", "CREATE TRIGGER logged BEFORE INSERT ON log BEGIN SELECT 1; END",
					"CREATE TRIGGER watch AFTER INSERT ON watched "
							+ "BEGIN INSERT INTO log SELECT a FROM t WHERE id = 1; END");
			connection.setAutoCommit(false);
			Sql.execute(connection, "INSERT INTO t VALUES (1, 0)");
			try (PreparedStatement quick = connection.prepareStatement(sql)) {
				long before = 0;
				for (int i = -100; i < 5000; i++) {
					if (i == 0) {
						before = node.threadSwitches();
					}
					quick.setInt(1, i);
					quick.execute();
				}
				assertThat(node.threadSwitches() - before).isLessThan(2 * 5000);
			}
		}
	}

	/**
	 * quick-statements: the indexes and checks of the usual columns call functions that
	 * search, and so do the usual lookups.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "update item set total = ? where id = 1", "update item set total = total + ? where id = 1",
			"insert into item (total) values (?)",
			"update item set email = 'a@b.c', ref = null, seen = now(), total = ? where id = 1",
			"select id from item where total = ?", "select id from item where id = ? order by total desc",
			"select trim(email), replace(email, 'a', 'b') from item where id = ? and email like '%b_c'" })
	@Tag("cost")
	void searchesInSmallValuesNeedNoOtherThread(String sql) throws Exception {
		try (Connection connection = DriverManager.getConnection(url())) {
			Sql.execute(connection, """
					create table item (id bigserial primary key, total numeric(38, 2) check (total > -10000), ref uuid,
					  seen timestamptz, doc jsonb, email text check (email like '%@%' and email ~ '^[a-z@.]+$'));
					create index on item (total); create index on item (ref); create index on item (seen);
					create unique index on item (lower(email));
					insert into item (total, email) values (1, 'a@b.c')""");
			connection.setAutoCommit(false);
			try (PreparedStatement quick = connection.prepareStatement(sql)) {
				long before = 0;
				for (int i = -100; i < 2000; i++) {
					if (i == 0) {
						before = node.threadSwitches();
					}
					quick.setInt(1, i);
					quick.execute();
				}
				assertThat(node.threadSwitches() - before).isLessThan(2 * 2000);
			}
		}
	}

	/**
	 * current-names: each leader has prepared the statement before the table changes.
	 */
	@Test
	void preparedStarHasTheNewColumnsOnTheNextLeader() throws Exception {
		ClusterProcesses cluster = this.nodes.cluster();
		cluster.awaitVoters();
		Sql.execute(cluster.url("app"), "create table t (id int primary key); insert into t values (1)");
		try (Connection connection = DriverManager.getConnection(cluster.url("app"));
				PreparedStatement star = connection.prepareStatement("select * from t")) {
			for (int columns = 1; columns <= 4; columns++) {
				for (int i = 0; i < 5; i++) {
					try (ResultSet rows = star.executeQuery()) {
						assertThat(rows.next()).isTrue();
						assertThat(rows.getMetaData().getColumnCount()).isEqualTo(columns);
						assertThat(rows.getObject(columns)).isEqualTo(columns);
					}
				}
				Sql.execute(cluster.url("app"), "alter table t add c%1$d int default %1$d".formatted(columns + 1));
				if (columns == 2) {
					cluster.transferLeadershipTo(cluster.followers().getFirst());
				}
			}
		}
	}

	/**
	 * large-batches: otherwise these rows cost more than 2,000 thread switches.
	 */
	@Test
	void sendsManyRowsInOneMessage() throws Exception {
		try (Connection connection = DriverManager.getConnection(url());
				PreparedStatement rows = connection.prepareStatement(MANY_ROWS.replace("1000000", "100000"))) {
			long before = node.threadSwitches();
			try (ResultSet result = rows.executeQuery()) {
				while (result.next()) {
					assertThat(result.getString(2)).isEqualTo("some text");
				}
			}
			assertThat(node.threadSwitches() - before).isLessThan(1000);
		}
	}

	/**
	 * quick-rows: the types of sixteen values share a word, and so do the bytes of a text
	 * or BLOB.
	 */
	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 15, 16, 17, 100, 1000 })
	void rowsOfAnyWidthArriveAsTheyAre(int width) throws Exception {
		List<Object> values = new ArrayList<>();
		for (int i = 0; i < width; i++) {
			String text = "some text of a length".substring(i % 21);
			values.add(switch (i % 5) {
				case 0 -> -1L - i;
				case 1 -> i + 0.5;
				case 2 -> text;
				case 3 -> text.getBytes(StandardCharsets.US_ASCII);
				default -> "";
			});
		}
		String query = "WITH n AS (VALUES (1), (2), (3)) SELECT NULL" + ", ?".repeat(width) + " FROM n";
		try (Connection connection = DriverManager.getConnection(url());
				PreparedStatement statement = connection.prepareStatement(query)) {
			for (int i = 0; i < width; i++) {
				statement.setObject(i + 1, values.get(i));
			}
			try (ResultSet rows = statement.executeQuery()) {
				for (int row = 0; row < 3; row++) {
					assertThat(rows.next()).isTrue();
					assertThat(rows.getObject(1)).isNull();
					for (int i = 0; i < width; i++) {
						assertThat(rows.getObject(i + 2)).isEqualTo(values.get(i));
					}
				}
				assertThat(rows.next()).isFalse();
			}
		}
	}

	/**
	 * private-headers: otherwise each commit costs eleven page faults.
	 */
	@Test
	@Tag("cost")
	void commitsDoNotRemapMemory() throws Exception {
		try (Connection connection = DriverManager.getConnection(url());
				Statement statement = connection.createStatement()) {
			statement.executeUpdate("CREATE TABLE t (a)");
			long before = 0;
			for (int i = -1000; i < 1000; i++) {
				if (i == 0) {
					before = node.pageFaults();
				}
				statement.executeUpdate("INSERT INTO t VALUES (1)");
			}
			assertThat(node.pageFaults() - before).isLessThan(4 * 1000);
		}
	}

	/**
	 * zeroed-segments: otherwise each commit costs four thread switches instead of two,
	 * once the first log files are full.
	 */
	@Test
	@Tag("cost")
	void commitsNeedNoOtherThread() throws Exception {
		NodeProcess node = this.nodes.single();
		try (Connection connection = DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/app");
				Statement statement = connection.createStatement()) {
			statement.executeUpdate("CREATE TABLE t (a)");
			for (int i = 0; i < 6; i++) {
				statement.executeUpdate("INSERT INTO t VALUES (zeroblob(6000000))");
			}
			long before = node.threadSwitches();
			write(statement, 1000);
			assertThat(node.threadSwitches() - before).isLessThan(3500);
		}
	}

	/**
	 * kept-contexts: otherwise all requests wait while the kernel destroys the context of
	 * the previous log file.
	 */
	@Test
	void logFilesShareTheirIoContexts() throws Exception {
		Path directory = Files.createDirectories(Path.of("target", "nodes", "kept-contexts"));
		try (DqliteNode node = DqliteNode.builder(Files.createTempDirectory(directory, "node")).start();
				Connection connection = DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/app");
				Statement statement = connection.createStatement()) {
			statement.executeUpdate("CREATE TABLE t (a)");
			List<String> contexts = writingContexts();
			write(statement, 1100);
			Awaiting.until("two files are full", () -> snapshots(node) == 2);
			assertThat(contexts).isNotEmpty();
			assertThat(writingContexts()).containsAll(contexts);
		}
		finally {
			TemporaryDirectory.remove(directory);
		}
	}

	private static List<String> writingContexts() throws IOException {
		return Files.readAllLines(Path.of("/proc/self/maps"))
			.stream()
			.filter((mapping) -> mapping.contains("/[aio]"))
			.toList();
	}

	/**
	 * rare-snapshots: otherwise the second snapshot follows after 512 more entries.
	 */
	@Test
	void snapshotsOfLargeDatabasesAreRare() throws Exception {
		Path directory = Files.createDirectories(Path.of("target", "nodes", "rare-snapshots"));
		try (DqliteNode node = DqliteNode.builder(Files.createTempDirectory(directory, "node")).start();
				Connection connection = DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/app");
				Statement statement = connection.createStatement()) {
			statement.executeUpdate("CREATE TABLE t (a)");
			statement.executeUpdate("INSERT INTO t VALUES (zeroblob(100000000))");
			write(statement, 520);
			Awaiting.until("the first snapshot exists", () -> snapshots(node) == 1);
			write(statement, 600);
			assertThat(snapshots(node)).isOne();
			statement.executeUpdate("INSERT INTO t VALUES (zeroblob(12500000))");
			Awaiting.until("the second snapshot exists", () -> snapshots(node) == 2);
		}
		finally {
			TemporaryDirectory.remove(directory);
		}
	}

	private static void write(Statement statement, int times) throws SQLException {
		for (int i = 0; i < times; i++) {
			statement.executeUpdate("INSERT INTO t VALUES (1)");
		}
	}

	private static long snapshots(DqliteNode node) {
		try (Stream<Path> files = Files.list(node.dataDirectory())) {
			return files.filter((file) -> file.getFileName().toString().matches("snapshot-[\\d-]+")).count();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * quick-statements: a statement that was always quick may be slow once.
	 */
	@ParameterizedTest
	@Tag("cost")
	@ValueSource(strings = { "SELECT count(*) FROM n", "INSERT INTO t SELECT i FROM n WHERE i < 0" })
	void slowStatementDoesNotBlockOthers(String sql) throws Exception {
		String url = url();
		try (Connection connection = DriverManager.getConnection(url);
				Connection other = DriverManager.getConnection(url);
				PreparedStatement select = other.prepareStatement("SELECT ?")) {
			Sql.execute(connection, "CREATE TABLE t (a)");
			try (PreparedStatement counting = connection.prepareStatement(sql.replace("SELECT",
					"WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?) SELECT"))) {
				for (int i = 0; i < 100; i++) {
					execute(counting, 10);
				}
				CompletableFuture<Void> slow = CompletableFuture.runAsync(() -> execute(counting, 10_000_000));
				int others = 0;
				while (!slow.isDone()) {
					execute(select, 7);
					others++;
				}
				slow.get();
				assertThat(others).as("other queries in the meantime").isGreaterThan(20);
			}
		}
	}

	private static void execute(PreparedStatement statement, int parameter) {
		try {
			statement.setInt(1, parameter);
			statement.execute();
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * unread-results: otherwise the database can't be written again.
	 */
	@Test
	void clientThatDisconnectsWithAnUnreadResultReleasesItsLock() throws Exception {
		NodeProcess node = this.nodes.single();
		try (RawClient client = new RawClient(node.address()).open("app")) {
			beginWithAnUnreadResult(client);
		}
		try (RawClient other = new RawClient(node.address()).open("app")) {
			assertThat(other.exec("INSERT INTO t VALUES (2)")).isEqualTo("type 6");
		}
		node.stop();
		assertThat(node.log()).doesNotContain("does not stop");
	}

	/**
	 * unread-results: otherwise the node waits for the client.
	 */
	@Test
	void nodeStopsDespiteAnUnreadResult() throws Exception {
		NodeProcess node = this.nodes.single();
		try (RawClient client = new RawClient(node.address()).open("app")) {
			beginWithAnUnreadResult(client);
			node.stop();
			assertThat(node.log()).doesNotContain("does not stop");
		}
	}

	private static void beginWithAnUnreadResult(RawClient client) throws IOException {
		client.exec("CREATE TABLE t (a)");
		client.exec("BEGIN IMMEDIATE");
		client.exec("INSERT INTO t VALUES (1)");
		client.send(9, words(0), text(MANY_ROWS));
		assertThat(client.isIdle()).isFalse();
	}

	/**
	 * failed-writes: otherwise the rows are not in the log, and the next write ends the
	 * node.
	 */
	@Test
	void insertOrFailKeepsItsFirstRowsOnce() throws Exception {
		NodeProcess node = this.nodes.single();
		String url = "jdbc:dqlite://" + node.address() + "/app";
		Sql.execute(url, "CREATE TABLE t (a INT UNIQUE)", "INSERT INTO t VALUES (2)");

		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> Sql.execute(url, "INSERT OR FAIL INTO t VALUES (1), (2), (3)"))
			.returns("23505", SQLException::getSQLState);
		Sql.execute(url, "INSERT INTO t VALUES (4)");

		assertThat(node.isAlive()).isTrue();
		node.kill();
		node.restart();
		assertThat(Sql.rows(url, "SELECT a FROM t ORDER BY a")).containsExactly("1", "2", "4");
	}

	/**
	 * log-index: otherwise the node crashes.
	 */
	@Test
	void connectionCanBeOpenedWhileTheWriteAheadLogIsLong() throws Exception {
		NodeProcess node = this.nodes.single();
		String url = "jdbc:dqlite://" + node.address() + "/app";
		try (Connection reader = DriverManager.getConnection(url);
				Connection writer = DriverManager.getConnection(url);
				Statement reading = reader.createStatement();
				Statement writing = writer.createStatement()) {
			writing.executeUpdate("CREATE TABLE t (a)");
			reader.setReadOnly(true);
			reader.setAutoCommit(false);
			reading.executeQuery("SELECT count(*) FROM t").close();
			for (int i = 0; i < 12; i++) {
				writing.executeUpdate("INSERT INTO t VALUES (zeroblob(4000000))");
			}
			assertThat(Sql.number(url, "SELECT count(*) FROM t WHERE length(a) > 0")).isEqualTo(12);
		}
	}

	/**
	 * A build option of SQLite: by default it would checkpoint before the commit is
	 * replicated.
	 */
	@Test
	void sqliteDoesNotCheckpointByItself() throws Exception {
		ConnectionOptions options = ConnectionOptions.builder()
			.nodes(List.of(NodeAddress.parse(node.address())))
			.database("app")
			.build();
		Deadline deadline = Deadline.after(Duration.ofSeconds(30));
		try (Session session = Cluster.shared(options).openSession(deadline);
				RowStream rows = session.query("PRAGMA wal_autocheckpoint", Parameters.NONE, () -> deadline)) {
			assertThat(rows.next()).isTrue();
			assertThat(rows.row().getLong(0)).isZero();
		}
	}

	/**
	 * large-databases: otherwise a joining node closes the connection when it receives a
	 * snapshot of more than 500 MiB.
	 */
	@Test
	void nodeAcceptsMessagesOfAnySize() throws Exception {
		NodeProcess node = this.nodes.single();
		try (RawClient client = new RawClient(node.address())) {
			client.send(11, words(2), text("127.0.0.1:1"));
			// size of the header, term, previous entry, commit index, number of entries,
			// then term, type and size of the entry
			client.sendBytes(words(APPEND_ENTRIES, 7 * Long.BYTES, 1, 0, 0, 0, 1, 1,
					APPEND_ENTRIES | SIX_HUNDRED_MEGABYTES << Integer.SIZE));
			assertThat(client.isIdle()).isTrue();
		}
	}

	/**
	 * compacted-entries: otherwise a follower ends when a leader sends it the log from
	 * the beginning, of which it has only kept the end.
	 */
	@Test
	void followerIgnoresEntriesThatItHasDeletedFromItsLog() throws Exception {
		NodeProcess node = this.nodes.single();
		String url = "jdbc:dqlite://" + node.address() + "/app";
		try (Connection connection = DriverManager.getConnection(url);
				Statement statement = connection.createStatement()) {
			statement.executeUpdate("CREATE TABLE t (a)");
			write(statement, 2500);
		}
		try (RawClient client = new RawClient(node.address())) {
			client.send(11, words(2), text("127.0.0.1:1"));
			client.sendBytes(words(APPEND_ENTRIES, 7 * Long.BYTES, 1000, 0, 0, 1, 1, 1,
					APPEND_ENTRIES | (long) Long.BYTES << Integer.SIZE, 0));
			assertThat(client.isIdle()).isTrue();
		}
		assertThat(node.isAlive()).isTrue();
		assertThat(Sql.number(url, "SELECT count(*) FROM t")).isEqualTo(2500);
	}

}
