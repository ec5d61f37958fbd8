package io.github.dqlite4j.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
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

import com.zaxxer.hikari.HikariDataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.DqliteNodeMain;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.internal.archive.Archive;
import io.github.dqlite4j.node.internal.archive.History;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.LeashedMain;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Replaces instances of the previous version by this one while they write, and while a
 * client of each version writes on its defaults. The class name excludes it from the
 * usual tests, because {@code build/upgrade-check.sh} must build the previous version
 * first.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
class UpgradeCheck {

	private static final Logger logger = LoggerFactory.getLogger(UpgradeCheck.class);

	static final String PREVIOUS_VERSION = Stream.of(InstanceMain.class, HikariDataSource.class, LeashedMain.class)
		.map((type) -> type.getProtectionDomain().getCodeSource().getLocation().getPath())
		.reduce(System.getProperty("dqlite.test.previous") + "/*", (path, next) -> path + ":" + next);

	static final String THIS_VERSION = System.getProperty("java.class.path");

	/**
	 * The keys of the driver that the previous release recommends for production. Its
	 * instances keep them when they are upgraded.
	 */
	private static final String RECOMMENDED_SETTINGS = "strict,abortOnError,rowLocks";

	/**
	 * The exit status after SIGTERM.
	 */
	private static final int TERMINATED = 143;

	private final List<NodeProcess> instances = new ArrayList<>();

	/**
	 * Instances without a node, which are never restarted.
	 */
	private final List<NodeProcess> clients = new ArrayList<>();

	private @Nullable ClusterSecret secret;

	/**
	 * Contains the records and logs.
	 */
	@TempDir(cleanup = CleanupMode.ON_SUCCESS)
	Path directory;

	@AfterEach
	void end() {
		this.clients.forEach(NodeProcess::close);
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
	void newClusterRefusesThePreviousVersion() throws Exception {
		try (DqliteNode founder = DqliteNode.builder(this.directory.resolve("founder")).diskReserve(0).start()) {
			assertRefusesThePreviousVersion(founder.address());
		}
	}

	@Test
	void supportsDefinitionsWithOurFunctionsAfterTheLastMember() throws Exception {
		ClusterAdministration cluster = start(3);
		String all = String.join(",", this.instances.stream().map(NodeProcess::address).toList());
		String index = SqlParser.verbatim("CREATE UNIQUE INDEX person_name ON person (dqlite_lower(name))");
		try (Connection connection = connect(all, "people")) {
			Sql.execute(connection, "CREATE TABLE person (name TEXT)", "INSERT INTO person VALUES ('émile')");
			upgrade(this.instances.get(0));
			upgrade(this.instances.get(1));
			for (NodeInfo member : cluster.members()) {
				makeLeader(cluster, member);
				assertThatThrownBy(() -> Sql.execute(connection, index)).as("while %s leads", member)
					.hasMessageContainingAll("dqlite_lower", "Finish the rolling upgrade first");
			}
			upgrade(this.instances.get(2));
			Awaiting.until("the definition is accepted", () -> {
				Sql.execute(connection, index);
				return true;
			});
			for (NodeInfo member : cluster.members()) {
				makeLeader(cluster, member);
				assertThatThrownBy(() -> Sql.execute(connection, "INSERT INTO person VALUES ('Émile')"))
					.isInstanceOf(SQLIntegrityConstraintViolationException.class);
			}
		}
		assertRefusesThePreviousVersion(all);
	}

	private void assertRefusesThePreviousVersion(String members) throws IOException {
		NodeProcess late = NodeProcess.launch(program(PREVIOUS_VERSION, DqliteNodeMain.class),
				this.directory.resolve("late"),
				List.of("--address", FreePort.address(), "--join", members, "--join-timeout", "10s"));
		this.instances.add(late);
		Awaiting.until("the previous version is refused", () -> late.log().contains("knows only the log format 3"));
	}

	@Test
	void supportsARollingUpgrade() throws Exception {
		upgradeAll(start(3), false);
	}

	/**
	 * The first of the three rounds is the upgrade itself.
	 */
	@Test
	void supportsClosingAnOpenCluster() throws Exception {
		start(3);
		String join = String.join(",", this.instances.stream().map(NodeProcess::address).toList());
		ClusterSecret next = ClusterSecret.generate();
		for (String round : List.of("plain," + next.text(), next.text() + ",plain", next.text())) {
			for (int i = 0; i < this.instances.size(); i++) {
				awaitProgress(20);
				NodeProcess old = this.instances.get(i);
				old.stop();
				this.instances.set(i,
						NodeProcess.launch(program(THIS_VERSION, InstanceMain.class),
								this.directory.resolve("instance" + i),
								List.of("--address", old.address(), "--join", join, "--secret", round)));
				this.instances.get(i).awaitReady();
			}
		}
		awaitProgress(20);
		endWriters();
		assertThatThrownBy(() -> connect(join, "app")).hasMessageContaining("give the secret");
		this.secret = next;
		compareWithRecords(rows(join));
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
		startClients();
		for (NodeProcess instance : order) {
			awaitProgress(20);
			upgrade(instance);
			if (instance == order.get(0)) {
				// each writer, and one open transaction, meets a leader of each version
				commitAcrossATransfer(cluster, order.get(2).address(), instance.address());
				awaitProgress(20);
				commitAcrossATransfer(cluster, instance.address(), order.get(2).address());
			}
		}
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
				.containsExactly("2", "2", "2");
		}
		return rows;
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

	private ClusterAdministration start(int number, String... options) throws IOException {
		List<String> addresses = new ArrayList<>();
		for (int i = 0; i < number; i++) {
			addresses.add(FreePort.address());
		}
		NodeProcess.Program previous = program(PREVIOUS_VERSION, InstanceMain.class);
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

	private void startClients() {
		List<String> arguments = new ArrayList<>(
				List.of("--join", String.join(",", this.instances.stream().map(NodeProcess::address).toList())));
		if (this.secret != null) {
			arguments.addAll(List.of("--secret", this.secret.text()));
		}
		for (String version : List.of(PREVIOUS_VERSION, THIS_VERSION)) {
			this.clients.add(NodeProcess.launch(program(version, InstanceMain.class),
					this.directory.resolve("client" + this.clients.size()), arguments));
		}
		this.clients.forEach(NodeProcess::awaitReady);
	}

	static NodeProcess.Program program(String version, Class<?> main) {
		return new NodeProcess.Program(List.of(), version, List.of(main.getName()));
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
		for (NodeProcess instance : Stream.concat(this.instances.stream(), this.clients.stream()).toList()) {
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
				ResultSet entries = statement.executeQuery("SELECT attempt, count(*) FILTER (WHERE content = "
						+ Writer.CONTENT + ") FROM entries GROUP BY attempt");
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
