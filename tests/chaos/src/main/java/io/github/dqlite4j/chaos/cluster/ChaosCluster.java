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
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.ViolationException;
import io.github.dqlite4j.chaos.setup.Setup;
import io.github.dqlite4j.chaos.workload.ExceptionTable;
import io.github.dqlite4j.chaos.workload.Work;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.BareNodeMain;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.internal.repair.StoppedNode;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FailingDisk;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.PreloadedLibrary;
import io.github.dqlite4j.testing.Sql;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A cluster of voters, each in a separate process.
 */
public final class ChaosCluster implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(ChaosCluster.class);

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	private static final Duration LATENCY = Duration.ofMillis(30);

	/** A transaction above the log's size is committed in parts. */
	private static final List<String> SMALL_LIMITS = List.of("--idle-transaction-timeout", "3s", "--reader-backlog",
			"8MB", "--statement-memory", "128MB", "--transaction-size", "80MB", "--log-size", "8MB");

	/** Far above {@link #PATIENCE}, so that no check has to measure a short time. */
	private static final List<String> LATE_LIMITS = List.of("--idle-transaction-timeout", "10m", "--keepalive", "10m");

	/** How long a transaction may fail while a majority is running. */
	private static final Duration PATIENCE = Duration.ofSeconds(90);

	/** Less than a node with default limits needs to end an idle transaction. */
	private static final Duration LOCK_PATIENCE = Duration.ofSeconds(25);

	/** A small database that only the faults write. */
	private static final String MARKS = "marks";

	private final Setup setup;

	private final Path directory;

	private final int size;

	private final Topology topology;

	private final List<String> databases;

	private final List<Member> members = new ArrayList<>();

	private final List<SmallDisk> disks = new ArrayList<>();

	private final List<WriteCache> caches = new ArrayList<>();

	private final List<FailingDisk> failingDisks = new ArrayList<>();

	private final List<SlowDisk> slowDisks = new ArrayList<>();

	/** Where the members listen, if they are behind proxies. */
	private final List<NodeAddress> binds = new ArrayList<>();

	private final Links links = new Links(this::pids);

	private final List<String> writePathWrapper;

	private int launched;

	private long transfers;

	private ChaosCluster(Setup setup, Topology topology, int size, List<String> databases, Path directory)
			throws IOException {
		this.setup = setup;
		this.writePathWrapper = setup.writePath().wrapper(directory);
		this.size = size;
		this.topology = topology;
		this.databases = databases;
		this.directory = directory;
	}

	/**
	 * Start the nodes and wait until all of them are voters.
	 * @param setup the configuration of nodes and clients
	 * @param topology the topology of the nodes
	 * @param size the number of nodes
	 * @param databases the names of the databases
	 * @param slowDisks whether the disks can be slowed down
	 * @param directory the directory for data and logs
	 * @throws IOException if something can't be started
	 */
	public static ChaosCluster start(Setup setup, Topology topology, int size, List<String> databases,
			boolean slowDisks, Path directory) throws IOException {
		ChaosCluster cluster = new ChaosCluster(setup, topology, size, databases, Files.createDirectories(directory));
		boolean started = false;
		try {
			if (slowDisks) {
				cluster.createSlowDisks();
			}
			for (int number = 0; number < size; number++) {
				cluster.members.add(cluster.launch(number));
			}
			cluster.members.forEach((member) -> member.process().awaitReady());
			cluster.awaitVoters();
			if (cluster.isBare()) {
				BareNodeMain.switchLogFormat(cluster.leader().address());
			}
			started = true;
			return cluster;
		}
		finally {
			if (!started) {
				cluster.close();
			}
		}
	}

	private void createSlowDisks() throws IOException {
		Path library = PreloadedLibrary.compile("slow-disk", this.directory);
		for (int number = 0; number < this.size; number++) {
			this.slowDisks.add(new SlowDisk(library, this.directory.resolve("delay" + number)));
		}
	}

	private Member launch(int number) throws IOException {
		List<String> arguments = new ArrayList<>(options(number));
		if (this.topology == Topology.PROXIED || this.topology == Topology.FAILOVER || this.topology == Topology.SOAK) {
			NodeAddress bind = new NodeAddress("127.0.0.1", FreePort.next());
			this.binds.add(bind);
			arguments.addAll(List.of("--address", this.links.add(bind)));
		}
		if (isBare()) {
			arguments.addAll(List.of("--id", Long.toString(Links.id(number))));
		}
		else if (number > 0) {
			arguments.addAll(List.of("--join", this.members.get(0).process().awaitReady().address()));
		}
		if (this.topology == Topology.SMALL_DISKS) {
			this.disks.add(SmallDisk.mount(Files.createDirectories(place(number))));
		}
		if (this.topology == Topology.FAILING_DISKS) {
			this.failingDisks.add(new FailingDisk(place(number)));
		}
		if (this.topology == Topology.WRITE_CACHES) {
			Path library = PreloadedLibrary.compile("write-cache", Files.createDirectories(place(number)));
			this.caches.add(new WriteCache(library, nextDirectory(number)));
		}
		return new Member(number, launch(number, arguments), this.setup);
	}

	private NodeProcess launch(int number, List<String> arguments) {
		List<String> wrapper = new ArrayList<>(switch (this.topology) {
			case SMALL_DISKS -> this.disks.get(number).wrapper();
			case FAILING_DISKS -> this.failingDisks.get(number).wrapper();
			case WRITE_CACHES -> this.caches.get(number).wrapper();
			default -> List.<String>of();
		});
		if (!this.slowDisks.isEmpty()) {
			wrapper.addAll(this.slowDisks.get(number).wrapper());
		}
		wrapper.addAll(this.writePathWrapper);
		ClusterSecret secret = this.setup.secret();
		if (secret != null) {
			wrapper.addAll(List.of("env", "DQLITE_SECRET=" + secret.text()));
		}
		if (!this.binds.isEmpty()) {
			arguments.addAll(List.of(isBare() ? "--listen" : "--bind", this.binds.get(number).toString()));
		}
		Path data = nextDirectory(number);
		this.launched++;
		NodeProcess.Program program = isBare() ? BareNodeMain.PROGRAM : NodeProcess.Program.NODE;
		return NodeProcess.launch(program.wrappedBy(wrapper).limitedTo(this.setup.megabytes()), data, arguments);
	}

	private boolean isBare() {
		return this.topology == Topology.PROXIED && this.setup.secret() == null;
	}

	private boolean hasArchive() {
		return this.setup.archive() && !isBare();
	}

	private Path nextDirectory(int number) {
		return place(number).resolve("node" + (this.launched + 1));
	}

	/**
	 * Return whether the nodes are to have more data than memory. Small disks are on
	 * tmpfs.
	 */
	public boolean hasBallast() {
		return this.setup.dataMegabytes() > 0 && this.topology != Topology.SMALL_DISKS;
	}

	private List<String> options(int number) {
		List<String> options = new ArrayList<>(
				List.of("--latency", Long.toString(this.setup.deadline(LATENCY).toMillis()), "--database",
						String.join(",", this.databases), "--voters", Integer.toString(this.size | 1)));
		if (this.topology == Topology.SMALL_LIMITS || this.topology == Topology.SOAK) {
			options.addAll(SMALL_LIMITS);
		}
		if (this.topology == Topology.WRITE_CACHES) {
			options.addAll(LATE_LIMITS);
		}
		if (number % 2 == 1) {
			// with the default, a short round of small commits would have no snapshot
			options.addAll(List.of("--snapshot-threshold", "500"));
		}
		if (this.topology == Topology.FAILING_DISKS) {
			options.addAll(List.of("--memory", "32MB"));
		}
		else if (hasBallast()) {
			// the cache gets three tenths of the budget
			options.addAll(List.of("--memory", this.setup.dataMegabytes() / 3 + "MB"));
		}
		if (hasArchive()) {
			options.addAll(List.of("--archive", new ClusterArchive(this.directory, this.setup).url()));
		}
		return options;
	}

	private Path place(int number) {
		return this.directory.resolve("place" + number);
	}

	/**
	 * Add every node that is not a member, and make every member a voter.
	 */
	private void awaitVoters() {
		Awaiting.until("all nodes are voters", () -> {
			ClusterAdministration administration = administration();
			List<NodeInfo> known = administration.members();
			for (Member member : this.members) {
				NodeInfo info = find(known, member);
				if (info == null) {
					administration.add(Links.id(member.number()), NodeAddress.parse(member.address()));
				}
				else if (info.role() != NodeRole.VOTER) {
					administration.assign(info.id(), NodeRole.VOTER);
				}
			}
			return known.size() == this.members.size()
					&& known.stream().allMatch((node) -> node.role() == NodeRole.VOTER);
		});
	}

	/**
	 * Wait until every node has started, has all earlier commits and is a voter. The
	 * nodes get no help.
	 * @throws IOException if a node does not answer
	 */
	public void awaitWhole() throws IOException {
		this.members.forEach((member) -> member.process().awaitReady());
		mark();
		new Replicas(addresses(), this.setup.tls()).awaitEqual(MARKS, this.setup.deadline(PATIENCE));
		Awaiting.until("all nodes are voters again", () -> {
			List<NodeInfo> known = administration().members();
			return known.size() == this.size && known.stream().allMatch((node) -> node.role() == NodeRole.VOTER);
		});
	}

	/**
	 * Wait until a member has mended its pages, and the cluster is whole. Otherwise the
	 * next fault could damage the last sound copy of a page. The member is killed to
	 * check its files, and a start also makes it look for damage that it has not met yet.
	 * @param member a running member
	 * @throws ViolationException if the damage stays
	 */
	public void awaitMended(Member member) throws IOException, InterruptedException {
		long end = System.nanoTime() + this.setup.deadline(PATIENCE).toNanos();
		for (int seconds = 0;; seconds = 2 * seconds + 1) {
			awaitWhole();
			TimeUnit.SECONDS.sleep(seconds);
			member.kill();
			List<String> problems = StoppedNode.read(member.process().directory()).problems();
			if (problems.isEmpty()) {
				break;
			}
			logger.info("The files of {} have problems: {}", member, problems);
			member.launchDamaged();
			if (System.nanoTime() > end) {
				throw new ViolationException(Anomaly.NODE_NOT_BACK, member + " does not mend its files: " + problems);
			}
		}
		member.launch();
		awaitWhole();
	}

	/**
	 * Compare the databases of all members and of their archive. No client may be
	 * writing.
	 * @throws IOException if a node does not answer
	 */
	public void compareReplicas() throws IOException {
		logger.info("Comparing the members");
		Instant beforeMark = Instant.now();
		awaitWhole();
		for (String database : this.databases) {
			new Replicas(addresses(), this.setup.tls()).awaitEqual(database, this.setup.deadline(TIMEOUT));
		}
		logger.info("All members have the same pages");
		if (hasArchive()) {
			try (DqliteNode restored = new ClusterArchive(this.directory, this.setup).restore(beforeMark)) {
				for (String database : this.databases) {
					new Replicas(List.of(addresses().get(0), restored.address()), this.setup.tls()).awaitEqual(database,
							this.setup.deadline(TIMEOUT));
				}
			}
			logger.info("The archive has the same pages");
		}
	}

	/**
	 * Return how many members may fail.
	 */
	public int largestMinority() {
		return (this.size - 1) / 2;
	}

	private static @Nullable NodeInfo find(List<NodeInfo> known, Member member) {
		return known.stream().filter((node) -> node.address().equals(member.address())).findFirst().orElse(null);
	}

	private ClusterAdministration administration() {
		return new ClusterAdministration(
				this.members.stream().map((member) -> NodeAddress.parse(member.address())).toList(),
				this.setup.deadline(TIMEOUT), this.setup.tls());
	}

	/**
	 * Return the configuration of nodes and clients.
	 */
	public Setup setup() {
		return this.setup;
	}

	/**
	 * Return the ID of each member's last process.
	 */
	public List<Long> pids() {
		return this.members.stream().map((member) -> member.process().pid()).toList();
	}

	/**
	 * Return the members, sorted by number.
	 */
	public List<Member> members() {
		return Collections.unmodifiableList(this.members);
	}

	/**
	 * Return the leader. Waits until there is one.
	 * @throws IOException if there is no leader in time
	 */
	public Member leader() throws IOException {
		String address = administration().leader().toString();
		return this.members.stream()
			.filter((member) -> member.address().equals(address))
			.findFirst()
			.orElseThrow(() -> new IOException("The leader " + address + " is not one of " + this.members));
	}

	/**
	 * Wait for a leader of a later term. A former leader that returns may claim to lead
	 * for a moment. Unlike {@link #mark()}, this commits nothing.
	 * @param term the earlier term of Raft, or 0 for any leader
	 */
	public Leadership awaitLeaderAfter(long term) {
		List<Leadership> found = new ArrayList<>();
		Awaiting.until("there is a leader after term " + term, () -> {
			Member leader = leader();
			try (NodeProbe probe = new NodeProbe(leader.address(), this.setup.tls())) {
				long own = probe.termAsLeader();
				return own > term && found.add(new Leadership(leader, own));
			}
		});
		return found.get(0);
	}

	/**
	 * Return what the connections of an application do on a member, such as
	 * {@code waiting for lock}.
	 * @param member the member
	 * @param application the {@code applicationName}
	 * @return the states; none if the member does not tell them
	 */
	public List<String> states(Member member, String application) {
		try {
			return administration().connections(NodeAddress.parse(member.address()))
				.stream()
				.filter((connection) -> connection.client().startsWith(application))
				.map(OpenConnection::state)
				.toList();
		}
		catch (IOException | EngineException ex) {
			return List.of();
		}
	}

	/**
	 * Transfer leadership to another voter.
	 * @param random chooses the voter
	 * @throws IOException if no leader can be reached
	 */
	public void transferLeadership(Random random) throws IOException {
		ClusterAdministration administration = administration();
		NodeAddress leader = administration.leader();
		try {
			List<NodeInfo> others = administration.members()
				.stream()
				.filter((node) -> node.role() == NodeRole.VOTER && !node.address().equals(leader.toString()))
				.toList();
			NodeInfo next = others.get(random.nextInt(others.size()));
			administration.transferLeadership(next.id());
			this.transfers++;
			logger.info("{} has transferred leadership to {}", leader, next.address());
		}
		catch (IOException | EngineException ex) {
			// The new leader has not caught up, or there was an election.
			logger.info("{} did not transfer leadership: {}", leader, ex.getMessage());
		}
	}

	/**
	 * Return the number of requested leadership transfers.
	 */
	public long transfers() {
		return this.transfers;
	}

	/**
	 * Remove a stopped member and start an empty node in its place, with the same
	 * address.
	 * @param member the member
	 */
	public void replace(Member member) {
		Awaiting.until(member + " is removed", () -> {
			ClusterAdministration administration = administration();
			NodeInfo info = find(administration.members(), member);
			if (info != null) {
				administration.remove(info.id());
			}
			return find(administration.members(), member) == null;
		});
		String others = this.members.stream()
			.filter((other) -> other != member)
			.map(Member::address)
			.collect(Collectors.joining(","));
		List<String> arguments = new ArrayList<>(options(member.number()));
		arguments.addAll(List.of("--address", member.address(), "--join", others));
		member.replaceBy(launch(member.number(), arguments));
		member.process().awaitReady();
		awaitVoters();
	}

	/**
	 * Return the small file system of a member.
	 * @param member the member
	 * @throws IndexOutOfBoundsException if the topology has no small disks
	 */
	public SmallDisk disk(Member member) {
		return this.disks.get(member.number());
	}

	/**
	 * Return the delay of a member's disk.
	 * @param member the member
	 * @throws IndexOutOfBoundsException if the disks can't be slowed down
	 */
	public SlowDisk slowDisk(Member member) {
		return this.slowDisks.get(member.number());
	}

	/**
	 * Return the errors of a member's disk.
	 * @param member the member
	 * @throws IndexOutOfBoundsException if the topology has no failing disks
	 */
	public FailingDisk failingDisk(Member member) {
		return this.failingDisks.get(member.number());
	}

	/**
	 * Return the unsynced writes of a member.
	 * @param member the member
	 * @throws IndexOutOfBoundsException if the topology has no write caches
	 */
	public WriteCache cache(Member member) {
		return this.caches.get(member.number());
	}

	/**
	 * Return the links between the members, which can be cut if the topology has proxies.
	 */
	public Links links() {
		return this.links;
	}

	/**
	 * Return the names of the databases.
	 */
	public List<String> databases() {
		return this.databases;
	}

	/**
	 * Return the URL of a database.
	 * @param database its name
	 */
	public String url(String database) {
		return this.setup.url(addresses(), database) + "&busyTimeout=25s";
	}

	/**
	 * Write to the database of a workload with the whole lock, so after all open writers.
	 * @param database its name
	 */
	public void write(String database) {
		repeat(database, LOCK_PATIENCE, "BEGIN", "SELECT 1 FOR UPDATE", "UPDATE fence SET passed = passed + 1",
				"COMMIT");
	}

	/**
	 * Commit a change that no workload sees.
	 */
	public void mark() {
		repeat(MARKS, PATIENCE, "CREATE TABLE IF NOT EXISTS mark AS SELECT 0 AS number",
				"UPDATE mark SET number = number + 1");
	}

	private void repeat(String database, Duration patience, String... statements) {
		repeat(database, patience, (connection) -> {
			Sql.execute(connection, statements);
			return true;
		});
	}

	/**
	 * Do something on a new connection until it succeeds.
	 * @param database the name of the database
	 * @param work what to do; it may have been applied when it is repeated
	 * @throws ViolationException if it keeps failing, or fails in an undocumented way
	 */
	public void repeat(String database, Work<?> work) {
		repeat(database, PATIENCE, work);
	}

	private void repeat(String database, Duration usualPatience, Work<?> work) {
		Duration patience = this.setup.deadline(usualPatience);
		long end = System.nanoTime() + patience.toNanos();
		while (true) {
			try (Connection connection = DriverManager.getConnection(url(database), "", this.setup.password())) {
				work.run(connection);
				return;
			}
			catch (SQLException ex) {
				if (ExceptionTable.outcome(ex, false) == null) {
					throw new ViolationException(Anomaly.UNEXPECTED_EXCEPTION, "in the database " + database, ex);
				}
				if (System.nanoTime() > end) {
					throw new ViolationException(Anomaly.HANG,
							"no commit in the database " + database + " for " + patience.toSeconds() + " s", ex);
				}
				logger.info("Repeating after {}: {}", ex.getSQLState(), ex.getMessage());
			}
		}
	}

	/**
	 * Return the addresses of all members.
	 */
	public List<String> addresses() {
		return this.members.stream().map(Member::address).toList();
	}

	@Override
	public void close() throws IOException {
		this.members.forEach((member) -> member.process().close());
		this.disks.forEach(SmallDisk::close);
		this.links.close();
	}

	/**
	 * A leader and its term of Raft, which rises with each election.
	 */
	public record Leadership(Member member, long term) {
	}

}
