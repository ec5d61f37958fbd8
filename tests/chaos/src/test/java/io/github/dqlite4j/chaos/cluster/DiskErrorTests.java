package io.github.dqlite4j.chaos.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.chaos.history.Outcome;
import io.github.dqlite4j.chaos.setup.Setup;
import io.github.dqlite4j.chaos.workload.ExceptionTable;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.internal.archive.Archive;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FailingDisk;
import io.github.dqlite4j.testing.FailingDisk.Call;
import io.github.dqlite4j.testing.FailingDisk.Effect;
import io.github.dqlite4j.testing.FailingDisk.Errno;
import io.github.dqlite4j.testing.FailingDisk.Fault;
import io.github.dqlite4j.testing.FailingDisk.Site;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.NodeProcess.Program;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that nodes outlive errors of their disks without help. The seeded tests let each
 * call of a single node, and ten calls in a cluster, fail with one error and effect.
 * {@code -Ddqlite.test.all-disk-errors=true} tries all of them, and
 * {@code -Ddqlite.test.seed} chooses others.
 */
@Tag("slow")
class DiskErrorTests {

	private static final Logger logger = LoggerFactory.getLogger(DiskErrorTests.class);

	private static final long SEED = Long.getLong("dqlite.test.seed", 1);

	private static final boolean TRIES_ALL = Boolean.getBoolean("dqlite.test.all-disk-errors");

	private static final Setup SETUP = new Setup(null, true, 0, true, 0, 1);

	/** Enough for a snapshot, and for the deletion of an old one and of old segments. */
	private static final int CYCLE = 20;

	private static final Fault STOPPING = Fault.of("data/open-*", Call.WRITE).only(0, 1);

	/**
	 * Calls whose failure need not be logged. A start tries what the file system can do,
	 * and deletes unused files. The archive logs only the first of several failures.
	 */
	private static final String UNLOGGED = "\\w+ (data/\\.probe|.*archive).*|DELETE (data/open-|.*tmp-).*";

	/** A node creates these files once, and the archive works at its own pace. */
	private static final String MAY_NOT_RECUR = "CREATE data/metadata.*|.*archive.*";

	private static final String FALSE_ALARM = "(is|was) damaged|commits that this node lacks|store is slow";

	private final Random random = new Random(SEED);

	private final List<Node> nodes = new ArrayList<>();

	private final Set<String> acknowledged = new TreeSet<>();

	private final Set<String> inDoubt = new TreeSet<>();

	private int rows;

	@TempDir
	private Path directory;

	@AfterEach
	void endNodes() {
		for (Node node : this.nodes) {
			logger.info("{}", node.process().log());
			node.process().close();
		}
	}

	@Test
	void singleNodeOutlivesAnErrorOfEachCall() throws Exception {
		Node node = start(1, withArchiveIn(this.directory.resolve("0"))).get(0);
		List<Site> sites = sitesOf(node);
		assertThat(sites).extracting(Site::call).contains(Call.changes());
		long descriptors = node.descriptors();
		List<Site> missed = new ArrayList<>();
		for (Site site : sites) {
			for (Fault fault : faultsAt(site)) {
				if (!survive(node, site, fault)) {
					missed.add(site);
				}
			}
		}
		logger.info("{} kinds of calls, of which these did not recur: {}", sites.size(), missed);
		assertThat(missed).allMatch((site) -> site.toString().matches(MAY_NOT_RECUR));
		assertThat(Awaiting.holdsWithin(Duration.ofSeconds(10), () -> node.descriptors() <= descriptors)).isTrue();
		assertArchiveIsWhole(this.directory.resolve("0"));
		assertRowsOutliveAKill();
	}

	/**
	 * A member also writes the leader's snapshot, which it needs after each stop.
	 */
	@Test
	void clusterOutlivesAnErrorOfEachCall() throws Exception {
		start(3, withArchiveIn(this.directory));
		List<Site> sites = new ArrayList<>(sitesOf(leader()));
		sites.removeIf((site) -> !TRIES_ALL && site.pattern().matches(".*(probe|archive).*"));
		Collections.shuffle(sites, this.random);
		sites = TRIES_ALL ? sites : sites.subList(0, 10);
		int reached = 0;
		for (Site site : sites) {
			for (Fault fault : faultsAt(site)) {
				reached += survive(this.random.nextBoolean() ? leader() : this.nodes.get(this.random.nextInt(3)), site,
						fault) ? 1 : 0;
			}
		}
		logger.info("{} faults at {} kinds of calls", reached, sites.size());
		assertThat(reached).isGreaterThan(sites.size() / 2);
		assertArchiveIsWhole(this.directory);
		assertRowsOutliveAKill();
	}

	@Test
	void singleNodeWaitsForItsDiskAndTheClientWithIt() throws Exception {
		Node node = start(1).get(0);
		insert(3);
		node.disk().fail(Fault.of("*").with(Errno.EIO, Effect.ALL));
		Thread repair = new Thread(() -> {
			Awaiting.until("the node has tried its disk", () -> node.process().log().contains("still fails"));
			node.disk().recover();
		});
		repair.start();
		insert(3);
		repair.join();
		assertThat(this.acknowledged).hasSize(6);
		assertThat(node.process().log()).contains("could not write entries of its log");
		assertThat(node.disk().filesWithLostBytes()).isEmpty();
		assertRowsOutliveAKill();
	}

	/**
	 * What the system has in its cache is gone with the next power failure.
	 */
	@Test
	void nextProcessWritesAgainWhatAFailedSyncHasLost() throws Exception {
		Node node = start(1).get(0);
		insert(3);
		node.disk().fail(Fault.of("data/open-*", Call.WRITE).with(Errno.EIO, Effect.ALL));
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> Sql.execute(url() + "?leaderTimeout=200ms", "UPDATE t SET id = id + 0, text = 'other'"))
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("08007"));
		node.process().kill();
		assertThat(node.disk().filesWithLostBytes()).isNotEmpty();
		node.disk().recover();
		node.process().restart();
		assertThat(node.disk().filesWithLostBytes()).isEmpty();
		assertRowsOutliveAKill();
	}

	@Test
	void eachLeaderInTurnComesBack() throws Exception {
		start(3);
		for (int round = 0; round < 3; round++) {
			Node leader = leader();
			leader.disk().fail(Fault.of("*"));
			insert(CYCLE);
			assertThat(leader()).isNotSameAs(leader);
			leader.disk().recover();
			awaitEqualMembers();
		}
		assertThat(this.acknowledged).hasSize(3 * CYCLE);
	}

	/**
	 * Followers have confirmed entries that they have not applied yet.
	 */
	@Test
	void directoriesThatAreDeletedDuringWritesAreWrittenAgain() throws Exception {
		start(3);
		FutureTask<Void> writer = new FutureTask<>(() -> {
			insert(10 * CYCLE);
			return null;
		});
		new Thread(writer).start();
		Awaiting.until("there are snapshots", () -> Sql.number(url(), "SELECT count(*) FROM t") > 2 * CYCLE);
		for (Node node : this.nodes) {
			Awaiting.until("the directory is deleted", () -> {
				TemporaryDirectory.remove(node.process().directory());
				return true;
			});
		}
		writer.get();
		for (Node node : this.nodes) {
			Awaiting.until("the node has written its data", () -> node.process().log().contains("again from memory"));
		}
		awaitEqualMembers();
		assertRowsOutliveAKill();
	}

	/**
	 * The node's own test of the disk passes, so that each attempt reaches the engine.
	 */
	@Test
	void failedStartsOfTheEngineLeaveNothingOpen() throws Exception {
		Node node = start(1).get(0);
		sitesOf(node);
		long descriptors = node.descriptors();
		for (Fault fault : List.of(Fault.of("data/.probe", Call.CREATE), Fault.of("data/dqlite-lock", Call.CREATE),
				Fault.of("data/*.progress", Call.CREATE), Fault.of("data/metadata?", Call.SYNC))) {
			node.disk().fail(STOPPING);
			node.disk().fail(fault.only(0, 1));
			insert(2);
			node.disk().recover();
		}
		assertThat(node.process().log().split("can't be started again", -1)).hasSize(5);
		assertThat(Awaiting.holdsWithin(Duration.ofSeconds(10), () -> node.descriptors() <= descriptors)).isTrue();
	}

	@Test
	void failingSnapshotsEndWritesBeforeTheMemoryIsFull() throws Exception {
		Node node = start(1, "--log-size", "1MB").get(0);
		node.disk().fail(Fault.of("data/tmp-??????"));
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> update(1000))
			.withMessageContaining("can't write a snapshot")
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("53100"));
		assertThat(Sql.number(url(), "SELECT count(*) FROM large")).isEqualTo(1);
		Awaiting.until("the node warns", () -> node.process().log().contains("could not write a snapshot"));
		assertThat(node.process().directory().toFile().list()).hasSizeLessThan(30);
		node.disk().recover();
		Awaiting.until("the node has a snapshot", () -> node.process().log().contains("writes snapshots again"));
		update(100);
		assertThat(node.process().log()).doesNotContain("has stopped");
	}

	@Test
	void memberWithFailingSnapshotsStopsLeadingAndTakingEntries() throws Exception {
		start(3, "--log-size", "2MB", "--snapshot-threshold", "512", "--snapshot-trailing", "512");
		Node failing = leader();
		failing.disk().fail(Fault.of("data/tmp-??????"));
		Awaiting.until("another node leads", () -> {
			update(1);
			return leader() != failing;
		});
		update(200);
		try (Stream<Path> files = Files.list(failing.process().directory())) {
			assertThat(files.filter((file) -> file.getFileName().toString().startsWith("0"))
				.mapToLong((file) -> file.toFile().length())
				.sum()).isLessThan(6 << 20);
		}
		failing.disk().recover();
		awaitEqualMembers();
	}

	private void update(int times) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url())) {
			Sql.execute(connection, "CREATE TABLE IF NOT EXISTS large AS SELECT zeroblob(50000) AS bytes");
			for (int i = 0; i < times; i++) {
				Sql.execute(connection, "UPDATE large SET bytes = randomblob(50000)");
			}
		}
	}

	/**
	 * Return the calls of a node that commits, takes snapshots, stops and starts.
	 */
	private List<Site> sitesOf(Node node) throws Exception {
		insert(2 * CYCLE);
		node.disk().trace(true);
		insert(2 * CYCLE);
		node.stopAtNextWrite();
		insert(CYCLE);
		node.disk().recover();
		awaitEqualMembers();
		node.disk().trace(false);
		return node.disk().sites();
	}

	private List<Fault> faultsAt(Site site) {
		Fault fault = Fault.of(site.pattern(), site.call());
		List<Fault> faults = new ArrayList<>();
		for (Errno error : Errno.values()) {
			for (Effect effect : Effect.values()) {
				faults.add(fault.with(error, effect).only(this.random.nextInt(2), 1 + this.random.nextInt(2)));
			}
		}
		return TRIES_ALL ? faults : List.of(faults.get(this.random.nextInt(faults.size())));
	}

	/**
	 * Write until a fault has struck, and check the node when its disk has recovered.
	 * @return whether it has struck
	 */
	private boolean survive(Node node, Site site, Fault fault) throws Exception {
		logger.info("{} at {}", fault, node.process());
		long complaints = node.complaints();
		node.disk().fail(fault);
		int stops = 0;
		int attempts = (this.nodes.size() > 1 || site.toString().matches(MAY_NOT_RECUR)) ? 5 : 100;
		for (int attempt = 0; attempt < attempts && !node.disk().hasStruck(fault); attempt++) {
			// some calls are only made by a start
			if (attempt % 2 == 0 && attempt > 0) {
				node.stopAtNextWrite();
				stops++;
			}
			insert(CYCLE);
			awaitEqualMembers();
		}
		insert(2);
		boolean hasStruck = node.disk().hasStruck(fault);
		node.disk().recover();
		insert(1);
		awaitEqualMembers();
		if (hasStruck && !site.toString().matches(UNLOGGED)) {
			long expected = complaints + stops + 1;
			assertThat(Awaiting.holdsWithin(Duration.ofSeconds(20), () -> node.complaints() >= expected))
				.as("%s is logged. %s", fault, node.process().log())
				.isTrue();
		}
		Awaiting.until("snapshots work", node::writesSnapshots);
		Awaiting.until("all that " + fault + " has lost is written again",
				() -> node.disk().filesWithLostBytes().stream().allMatch((name) -> name.contains("tmp-")));
		assertRows();
		return hasStruck;
	}

	private void insert(int count) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url())) {
			for (int i = 0; i < count; i++) {
				String id = Integer.toString(++this.rows);
				try {
					Sql.execute(connection, "INSERT INTO t VALUES (" + id + ", 'row')");
					this.acknowledged.add(id);
				}
				catch (SQLException ex) {
					assertThat(ExceptionTable.outcome(ex, false)).as(ex.toString()).isEqualTo(Outcome.UNKNOWN);
					this.inDoubt.add(id);
					return;
				}
			}
		}
	}

	private void assertRows() throws SQLException {
		List<String> stored = new ArrayList<>(Sql.rows(url(), "SELECT id FROM t"));
		stored.removeAll(this.inDoubt);
		assertThat(stored).doesNotHaveDuplicates();
		assertThat(new TreeSet<>(stored)).isEqualTo(this.acknowledged);
	}

	private void assertRowsOutliveAKill() throws Exception {
		for (Node node : this.nodes) {
			assertThat(node.process().log()).doesNotContainPattern(FALSE_ALARM);
			node.process().kill();
		}
		this.nodes.forEach((node) -> node.process().relaunch());
		this.nodes.forEach((node) -> assertThat(node.process().awaitReady().log()).doesNotContainPattern(FALSE_ALARM));
		assertRows();
		logger.info("{} rows were acknowledged, and {} in doubt", this.acknowledged.size(), this.inDoubt.size());
	}

	private void assertArchiveIsWhole(Path parent) throws Exception {
		Instant beforeLastCommit = Instant.now();
		insert(1);
		ClusterArchive archive = new ClusterArchive(parent, SETUP);
		try (DqliteNode restored = archive.restore(beforeLastCommit)) {
			new Replicas(List.of(leader().process().address(), restored.address()), null).awaitEqual("test",
					Awaiting.DEADLINE);
		}
		if (this.nodes.size() == 1) {
			assertThat(new Archive(ArchiveStore.open(archive.url(), Map.of())).histories()).singleElement()
				.satisfies((history) -> assertThat(history.spans()).hasSize(1));
		}
	}

	private void awaitEqualMembers() {
		List<String> addresses = this.nodes.stream().map((node) -> node.process().address()).toList();
		Awaiting.until("all members have the same pages", () -> {
			Set<String> fingerprints = new TreeSet<>();
			for (String address : addresses) {
				try (NodeProbe probe = new NodeProbe(address, null)) {
					fingerprints.add(probe.fingerprint("test"));
				}
			}
			return fingerprints.size() == 1;
		});
	}

	private static String[] withArchiveIn(Path parent) {
		return new String[] { "--archive", new ClusterArchive(parent, SETUP).url(), "--archive-interval", "100ms" };
	}

	private List<Node> start(int size, String... settings) throws Exception {
		List<String> addresses = new ArrayList<>();
		while (addresses.size() < size) {
			addresses.add(FreePort.address());
		}
		for (String address : addresses) {
			FailingDisk disk = new FailingDisk(this.directory.resolve(Integer.toString(this.nodes.size())));
			List<String> arguments = new ArrayList<>(List.of("--address", address, "--join",
					String.join(",", addresses), "--snapshot-threshold", "16", "--snapshot-trailing", "16"));
			arguments.addAll(List.of(settings));
			this.nodes.add(new Node(
					NodeProcess.launch(Program.NODE.wrappedBy(disk.wrapper()), disk.root().resolve("data"), arguments),
					disk));
		}
		this.nodes.forEach((node) -> node.process().awaitReady());
		if (size == 1) {
			// a node whose members have changed begins a new term with each start
			administration().add(2, NodeAddress.parse(FreePort.address()));
			administration().remove(2);
		}
		Sql.execute(url(), "CREATE TABLE t (id INTEGER, text TEXT)");
		return this.nodes;
	}

	private String url() {
		return "jdbc:dqlite://"
				+ this.nodes.stream().map((node) -> node.process().address()).collect(Collectors.joining(","))
				+ "/test";
	}

	private ClusterAdministration administration() {
		return new ClusterAdministration(
				this.nodes.stream().map((node) -> NodeAddress.parse(node.process().address())).toList(),
				Awaiting.DEADLINE);
	}

	private Node leader() throws IOException {
		String address = administration().leader().toString();
		return this.nodes.stream().filter((node) -> node.process().address().equals(address)).findFirst().orElseThrow();
	}

	private record Node(NodeProcess process, FailingDisk disk) {

		/**
		 * Also leaves a segment that is still empty, as only some stops do by themselves.
		 */
		void stopAtNextWrite() throws IOException {
			Files.write(this.process.directory().resolve("open-999999"), new byte[0]);
			this.disk.fail(STOPPING);
		}

		long complaints() {
			return this.process.log().lines().filter((line) -> line.matches(".* (WARN|ERROR) .*")).count();
		}

		boolean writesSnapshots() {
			String log = this.process.log();
			return log.lastIndexOf("could not write a snapshot") <= Math.max(log.lastIndexOf("writes snapshots again"),
					log.lastIndexOf("has stopped replicating"));
		}

		long descriptors() {
			return Path.of("/proc/" + this.process.pid() + "/fd").toFile().list().length;
		}

	}

}
