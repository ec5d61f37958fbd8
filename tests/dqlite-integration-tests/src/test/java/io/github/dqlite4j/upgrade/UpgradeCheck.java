package io.github.dqlite4j.upgrade;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import com.sun.jna.Platform;
import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.LogFormat;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.DqliteNodeMain;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.internal.archive.Archive;
import io.github.dqlite4j.node.internal.archive.History;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Fixtures;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.LeashedMain;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sql;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Replaces instances of the previous version by this one while they write. The class name
 * excludes it from the usual tests, because {@code build/upgrade-check.sh} must build the
 * previous version first.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
class UpgradeCheck {

	private static final Logger logger = LoggerFactory.getLogger(UpgradeCheck.class);

	static final String PREVIOUS_VERSION = Stream.of(InstanceMain.class, HikariDataSource.class, LeashedMain.class)
		.map((type) -> type.getProtectionDomain().getCodeSource().getLocation().getPath())
		.reduce(System.getProperty("dqlite.test.previous") + "/*", (path, next) -> path + ":" + next);

	static final String THIS_VERSION = System.getProperty("java.class.path");

	/**
	 * Whether {@code PREVIOUS} names a release without secrets, archives and the log of
	 * alterations.
	 */
	static final boolean BEFORE_FOURTH_RELEASE = isBefore(Fixtures.FOURTH_RELEASE);

	/**
	 * Whether {@code PREVIOUS} names a release without receipts and events.
	 */
	static final boolean BEFORE_FIFTH_RELEASE = isBefore(Fixtures.FIFTH_RELEASE);

	/**
	 * Whether {@code PREVIOUS} names a release that only knows log format 1.
	 */
	private static final boolean BEFORE_SIXTH_RELEASE = isBefore(Fixtures.SIXTH_RELEASE);

	/**
	 * The keys of the driver that the previous release recommends for production.
	 */
	private static final String RECOMMENDED_SETTINGS = isBefore(Fixtures.SEVENTH_RELEASE) ? "strict"
			: "strict,abortOnError,rowLocks";

	/**
	 * The log format of a cluster that the previous release has founded.
	 */
	private static final long PREVIOUS_LOG_FORMAT = BEFORE_SIXTH_RELEASE ? 1 : 3;

	/**
	 * The exit status after SIGTERM.
	 */
	private static final int TERMINATED = 143;

	private final List<NodeProcess> instances = new ArrayList<>();

	private @Nullable ClusterSecret secret;

	/**
	 * Contains the records and logs.
	 */
	@TempDir(cleanup = CleanupMode.ON_SUCCESS)
	Path directory;

	private static boolean isBefore(String release) {
		return Fixtures.releases()
			.stream()
			.takeWhile((earlier) -> !earlier.equals(release))
			.anyMatch((earlier) -> System.getProperty("dqlite.test.previous", "").contains("/releases/" + earlier));
	}

	@AfterEach
	void end() {
		this.instances.forEach(NodeProcess::close);
	}

	@Test
	void readsDataOfThePreviousVersion() throws Exception {
		start(1);
		awaitProgress(500);
		NodeProcess instance = this.instances.get(0);
		upgrade(instance);
		awaitProgress(20);
		endWriters();
		compareWithRecords(rows(instance.address()));
	}

	@Test
	void refusesThePreviousVersionInANewCluster() throws Exception {
		assumeTrue(PREVIOUS_LOG_FORMAT < LogFormat.BUNDLED, "the previous release knows the log format");
		try (DqliteNode founder = DqliteNode.builder(this.directory.resolve("founder")).diskReserve(0).start()) {
			NodeProcess release = NodeProcess.launch(
					new NodeProcess.Program(List.of(), PREVIOUS_VERSION, List.of(DqliteNodeMain.class.getName())),
					this.directory.resolve("release"), List.of("--join", founder.address(), "--join-timeout", "5s"));
			this.instances.add(release);
			NodeProcess engine = NodeProcess.launch(this.directory.resolve("engine"), "--join", founder.address(),
					"--library", previousEngine().toString());
			this.instances.add(engine);
			this.instances.forEach(NodeProcess::awaitEnd);
			assertThat(release.log()).contains("could not join", "The cluster has switched to format 3");
			assertThat(engine.log()).contains("is too old for its cluster, which has switched to log format 3");
			assertThat(new ClusterAdministration(List.of(NodeAddress.parse(founder.address())), Duration.ofSeconds(30))
				.members()).hasSize(1);
		}
	}

	@Test
	void supportsThePreviousVersionInANewCluster() throws Exception {
		assumeTrue(PREVIOUS_LOG_FORMAT == LogFormat.BUNDLED, "the previous release does not know the log format");
		try (DqliteNode founder = DqliteNode.builder(this.directory.resolve("founder")).diskReserve(0).start()) {
			Sql.execute("jdbc:dqlite://" + founder.address() + "/app", "CREATE TABLE t AS SELECT 7 AS id");
			this.instances.add(
					NodeProcess.launch(
							new NodeProcess.Program(List.of(), PREVIOUS_VERSION,
									List.of(DqliteNodeMain.class.getName())),
							this.directory.resolve("release"),
							List.of("--address", FreePort.address(), "--join", founder.address())));
			this.instances.add(NodeProcess.launch(this.directory.resolve("engine"), "--address", FreePort.address(),
					"--join", founder.address(), "--library", previousEngine().toString()));
			this.instances.forEach(NodeProcess::awaitReady);
			ClusterAdministration cluster = new ClusterAdministration(List.of(NodeAddress.parse(founder.address())),
					Duration.ofSeconds(30));
			assertThat(cluster.members()).hasSize(3);
			for (NodeInfo member : cluster.members()) {
				makeLeader(cluster, member);
				assertThat(Sql.rows("jdbc:dqlite://" + member.address() + "/app", "SELECT id FROM t"))
					.containsExactly("7");
			}
		}
	}

	private Path previousEngine() throws IOException {
		Path library = this.directory.resolve("libdqlite.so.0");
		try (Stream<Path> files = Files.list(Path.of(System.getProperty("dqlite.test.previous")));
				FileSystem jar = FileSystems
					.newFileSystem(files.filter((file) -> file.getFileName().toString().startsWith("dqlite-native-"))
						.findFirst()
						.orElseThrow())) {
			Files.copy(jar.getPath("io/github/dqlite4j/native", Platform.RESOURCE_PREFIX, "libdqlite.so.0"), library);
		}
		return library;
	}

	@Test
	void startsWithTheEngineOfThePreviousVersion() throws Exception {
		Path library = previousEngine();
		NodeProcess node = NodeProcess.launch(this.directory.resolve("node"), "--address", FreePort.address(),
				"--library", library.toString());
		this.instances.add(node);
		String url = "jdbc:dqlite://" + node.awaitReady().address() + "/shop";
		try (Connection connection = DriverManager.getConnection(url)) {
			Sql.execute(connection, "CREATE TABLE item (price NUMERIC(10,2))", "INSERT INTO item VALUES (0.1), (0.2)");
		}
		node.kill();
		node.restart();
		assertThat(Sql.rows(url, "SELECT sum(price) FROM item")).containsExactly("0.30");
		assertThat(Files.readString(Path.of("/proc/" + node.pid() + "/maps"))).contains(library.toString());
		if (BEFORE_FIFTH_RELEASE) {
			assertThat(node.log()).as("a warning of what the engine lacks").contains(library.toString());
		}
	}

	@Test
	void supportsARollingUpgrade() throws Exception {
		upgradeAll(start(3), false);
	}

	@Test
	void upgradesTheRecommendedConfiguration() throws Exception {
		upgradeRecommended(true);
	}

	@Test
	void leaderCanBeTheFirst() throws Exception {
		upgradeAll(start(3), true);
	}

	@Test
	void leaderOfTheRecommendedConfigurationCanBeTheLast() throws Exception {
		upgradeRecommended(false);
	}

	/**
	 * With the recommended settings, a secret and an archive, to which leaders of both
	 * versions write.
	 */
	private void upgradeRecommended(boolean leaderFirst) throws Exception {
		assumeFalse(BEFORE_FOURTH_RELEASE, "the previous release has no secrets");
		this.secret = ClusterSecret.generate();
		String url = "file:" + Files.createDirectory(this.directory.resolve("archive"));
		ClusterAdministration cluster = start(3, "--secret", this.secret.text(), "--archive", url, "--settings",
				RECOMMENDED_SETTINGS);
		// the first handshakes of this JVM can time out on a busy machine
		Awaiting.until("the cluster answers", () -> cluster.members().size() == 3);
		Archive archive = new Archive(ArchiveStore.open(url, Map.of()));
		awaitCommitAfter(Instant.now(), archive);
		Map<String, Integer> rows = upgradeAll(cluster, leaderFirst);
		Instant written = Instant.now();
		try (Connection connection = connect(cluster.leader().toString(), "app")) {
			Sql.execute(connection, "CREATE TABLE last_commit (id INT)");
		}
		awaitCommitAfter(written, archive);
		end();
		assertThat(archive.histories()).extracting(History::gaps).containsExactly(0);
		try (DqliteNode restored = DqliteNode.builder(this.directory.resolve("restored"))
			.diskReserve(0)
			.tls(this.secret.forNode(null))
			.setting(NodeKey.ARCHIVE, url)
			.setting(NodeKey.RESTORE, "latest")
			.start()) {
			assertThat(rows(restored.address())).isEqualTo(rows);
		}
	}

	private static void awaitCommitAfter(Instant time, Archive archive) {
		Awaiting.until("the commit is archived",
				() -> archive.histories()
					.stream()
					.flatMap((history) -> history.spans().stream())
					.anyMatch((span) -> span.to().isAfter(time)));
	}

	/**
	 * Upgrade one instance after the other, and check the rows of each.
	 * @return the number of rows by write
	 */
	private Map<String, Integer> upgradeAll(ClusterAdministration cluster, boolean leaderFirst) throws Exception {
		String leader = cluster.leader().toString();
		List<NodeProcess> order = new ArrayList<>(this.instances);
		order.sort(Comparator.comparing((instance) -> instance.address().equals(leader)));
		if (leaderFirst) {
			Collections.reverse(order);
		}
		for (NodeProcess instance : order) {
			awaitProgress(20);
			if (instance != order.get(0)) {
				assertThat(logFormat(cluster, order.get(0).address())).as("while a member is old")
					.isEqualTo(PREVIOUS_LOG_FORMAT);
			}
			upgrade(instance);
			if (instance == order.get(0) && !BEFORE_FOURTH_RELEASE) {
				assertReplayBetweenVersions(cluster, instance.address(), order.get(2).address());
			}
		}
		Awaiting.until("the cluster has switched", () -> logFormat(cluster, leader) == LogFormat.BUNDLED);
		awaitProgress(20);
		endWriters();
		Map<String, Integer> rows = rows(leader);
		compareWithRecords(new HashMap<>(rows));
		for (NodeInfo member : cluster.members()) {
			makeLeader(cluster, member);
			assertThat(rows(member.address())).as("rows at " + member).isEqualTo(rows);
		}
		commitAcrossATransfer(cluster, order.get(0).address(), order.get(1).address());
		try (Connection connection = connect(leader, "transfers")) {
			assertThat(Sql.rows(connection, "SELECT stage FROM note")).as("each replayed transaction, once")
				.isEqualTo(Collections.nCopies(BEFORE_FIFTH_RELEASE ? 1 : 3, "2"));
		}
		return rows;
	}

	private static long logFormat(ClusterAdministration cluster, String node) throws Exception {
		return cluster.status(NodeAddress.parse(node)).orElseThrow().format().current();
	}

	/**
	 * A transaction continues from an old leader on an upgraded one, and the other way
	 * round. If the old node keeps no receipts, it fails instead.
	 */
	private void assertReplayBetweenVersions(ClusterAdministration cluster, String upgraded, String old)
			throws Exception {
		for (List<String> way : List.of(List.of(old, upgraded), List.of(upgraded, old))) {
			if (BEFORE_FIFTH_RELEASE) {
				assertThatExceptionOfType(SQLTransactionRollbackException.class)
					.isThrownBy(() -> commitAcrossATransfer(cluster, way.get(0), way.get(1)))
					.withMessageContaining("does not run the bundled engine of this release");
			}
			else {
				commitAcrossATransfer(cluster, way.get(0), way.get(1));
			}
		}
	}

	private void commitAcrossATransfer(ClusterAdministration cluster, String from, String to) throws Exception {
		Map<String, NodeInfo> members = new HashMap<>();
		cluster.members().forEach((member) -> members.put(member.address(), member));
		makeLeader(cluster, members.get(from));
		try (Connection connection = connect(from, "transfers")) {
			Sql.execute(connection, "CREATE TABLE IF NOT EXISTS note (id BIGSERIAL PRIMARY KEY, stage INT)");
			connection.setAutoCommit(false);
			Sql.execute(connection, "INSERT INTO note (stage) VALUES (1)");
			makeLeader(cluster, members.get(to));
			Sql.execute(connection, "UPDATE note SET stage = 2");
			connection.commit();
		}
	}

	/**
	 * While two of three nodes are old, one of them may be elected.
	 */
	@Test
	void continuesAfterTheElectionOfAnOldNode() throws Exception {
		ClusterAdministration cluster = start(3);
		NodeProcess instance = this.instances.get(0);
		upgrade(instance);
		// by itself it only takes over from a leader of the first release
		for (NodeInfo member : cluster.members()) {
			if (member.address().equals(instance.address())) {
				makeLeader(cluster, member);
			}
		}
		assertThat(cluster.leader()).hasToString(instance.address());
		instance.pause();
		Awaiting.until("an old node leads", () -> !cluster.leader().toString().equals(instance.address()));
		instance.resume();
		awaitProgress(20);
		endWriters();
		compareWithRecords(rows(instance.address()));
	}

	/**
	 * A leader of 42fc9f2 prints numbers with 15 digits, also after a new one has led.
	 */
	@Test
	void rebuildsIndexesAfterEachOldLeader() throws Exception {
		ClusterAdministration cluster = start(3);
		NodeProcess instance = this.instances.get(0);
		String url = "jdbc:dqlite://" + instance.address() + "/readings";
		writeAtOldLeader(cluster, "CREATE TABLE t (v DOUBLE); CREATE INDEX t_text ON t (cast(v AS text));"
				+ " INSERT INTO t VALUES (1.0 / 3)");
		upgrade(instance);
		assertThat(Sql.rows(url, "PRAGMA integrity_check")).containsExactly("ok");
		instance.pause();
		Awaiting.until("an old node leads", () -> !cluster.leader().toString().equals(instance.address()));
		writeAtOldLeader(cluster, "INSERT INTO t VALUES (1.0 / 3)");
		instance.resume();
		Awaiting.until("the index has both rows",
				() -> Sql.number(url, "SELECT count(*) FROM t WHERE cast(v AS text) = cast(1e0 / 3 AS text)") == 2);
		assertThat(Sql.rows(url, "PRAGMA integrity_check")).containsExactly("ok");
	}

	/**
	 * A transfer fails while the member has not caught up.
	 */
	private static void makeLeader(ClusterAdministration cluster, NodeInfo member) {
		Awaiting.until(member + " leads", () -> {
			if (!cluster.leader().toString().equals(member.address())) {
				cluster.transferLeadership(member.id());
			}
			return cluster.leader().toString().equals(member.address());
		});
	}

	private static void writeAtOldLeader(ClusterAdministration cluster, String sql) throws Exception {
		try (RawClient client = new RawClient(cluster.leader().toString()).open("readings")) {
			client.exec(sql);
		}
	}

	private ClusterAdministration start(int number, String... options) throws IOException {
		List<String> addresses = new ArrayList<>();
		for (int i = 0; i < number; i++) {
			addresses.add(FreePort.address());
		}
		NodeProcess.Program previous = new NodeProcess.Program(List.of(), PREVIOUS_VERSION,
				List.of(InstanceMain.class.getName()));
		for (String address : addresses) {
			List<String> arguments = new ArrayList<>(
					List.of("--address", address, "--join", String.join(",", addresses)));
			arguments.addAll(List.of(options));
			this.instances.add(NodeProcess.launch(previous, this.directory.resolve("instance" + this.instances.size()),
					arguments));
		}
		this.instances.forEach(NodeProcess::awaitReady);
		return new ClusterAdministration(addresses.stream().map(NodeAddress::parse).toList(), Duration.ofSeconds(30),
				(this.secret != null) ? new ClientTls(this.secret.forClient(null)) : null);
	}

	private Connection connect(String address, String database) throws SQLException {
		return DriverManager.getConnection("jdbc:dqlite://" + address + "/" + database, null,
				(this.secret != null) ? this.secret.text() : null);
	}

	private static void upgrade(NodeProcess instance) {
		instance.stop();
		assertThat(instance.exitStatus()).as(instance.log()).isEqualTo(TERMINATED);
		instance.restartOn(THIS_VERSION);
	}

	/**
	 * Wait for more writes of each writer.
	 */
	private void awaitProgress(int writes) throws IOException {
		Map<Path, Long> goals = new HashMap<>();
		for (Path file : records()) {
			goals.put(file, acknowledged(file) + writes);
		}
		goals.forEach((file, goal) -> Awaiting.until(file + " continues", () -> acknowledged(file) >= goal));
	}

	private static long acknowledged(Path file) throws IOException {
		return Files.readAllLines(file).stream().filter((line) -> line.endsWith(Writer.ACKNOWLEDGED)).count();
	}

	private List<Path> records() throws IOException {
		try (Stream<Path> files = Files.list(this.directory)) {
			return files.filter((file) -> file.toString().endsWith(Writer.RECORD)).toList();
		}
	}

	private void endWriters() throws IOException {
		Files.createFile(this.directory.resolve(InstanceMain.END));
		for (NodeProcess instance : this.instances) {
			Awaiting.until("the writers of " + instance + " stop",
					() -> instance.log().endsWith("\n" + InstanceMain.END + "\n"));
		}
	}

	/**
	 * Read all databases.
	 * @return the number of valid rows by write
	 */
	private Map<String, Integer> rows(String address) throws SQLException {
		Map<String, Integer> rows = new HashMap<>();
		for (String database : InstanceMain.DATABASES) {
			try (Connection connection = connect(address, database);
					Statement statement = connection.createStatement()) {
				ResultSet entries = statement.executeQuery(
						"SELECT attempt, sum(content = " + Writer.CONTENT + ") FROM entries GROUP BY attempt");
				while (entries.next()) {
					rows.put(entries.getString(1), entries.getInt(2));
				}
			}
		}
		return rows;
	}

	private void compareWithRecords(Map<String, Integer> rows) throws IOException {
		Map<String, Integer> outcomes = new TreeMap<>();
		for (Path file : records()) {
			for (String line : Files.readAllLines(file)) {
				String[] entry = line.split(" ");
				Integer present = rows.remove(entry[0]);
				Integer whole = Integer.valueOf(entry[1]);
				switch (entry[2]) {
					case Writer.ACKNOWLEDGED -> assertThat(present).as(line).isEqualTo(whole);
					case "08007" -> assertThat(present).as(line).isIn(null, whole);
					default -> assertThat(present).as(line).isNull();
				}
				outcomes.merge(entry[2], 1, Integer::sum);
			}
		}
		assertThat(rows).as("unexpected rows").isEmpty();
		logger.info("Writes by outcome: {}", outcomes);
	}

}
