package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;
import org.jspecify.annotations.Nullable;

/**
 * The dqlite nodes or PostgreSQL servers of a {@link Setup}, and the relays that lead to
 * them.
 */
final class Servers implements Deployment {

	private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

	private final Setup setup;

	private final Map<String, String> settings;

	private final Peer peer;

	private final Path directory = Files.createTempDirectory("replicated-comparison");

	private final Map<Route, List<String>> addresses = new EnumMap<>(Route.class);

	private final Deque<Runnable> stops = new ArrayDeque<>();

	private final List<NodeProcess> nodes = new ArrayList<>();

	private final List<Long> pids = new ArrayList<>();

	/**
	 * Start the servers.
	 * @param peer the database
	 * @param betweenNodes the round trip between two servers; zero for no relay
	 * @param script the script that starts PostgreSQL
	 * @param nodeSettings the settings of dqlite nodes
	 * @throws IOException if a server does not start
	 */
	Servers(Peer peer, Duration betweenNodes, String script, Map<String, String> nodeSettings) throws IOException {
		this(peer, Setup.PLAIN_CLUSTER, betweenNodes, script, nodeSettings);
	}

	Servers(Peer peer, Setup setup, Duration betweenNodes, String script, Map<String, String> nodeSettings)
			throws IOException {
		this.peer = peer;
		this.setup = setup;
		this.settings = setup.nodeSettings(nodeSettings, this.directory);
		try {
			List<String> direct = (peer == Peer.POSTGRESQL || setup.single()) ? List.of(FreePort.address())
					: NodeProcess.addresses();
			List<String> forServers = betweenNodes.isZero() ? direct : relay(betweenNodes, direct);
			if (peer == Peer.POSTGRESQL) {
				ChildProcess postgresql = new ChildProcess(List.of("sh", script, RelayProcess.port(direct.get(0)),
						setup.single() ? "" : RelayProcess.port(forServers.get(0)),
						(setup.secret() != null) ? "tls" : "", setup.recommended() ? "archive" : ""));
				this.stops.push(postgresql::close);
				Stream.of(postgresql.await("ready", START_TIMEOUT).split(" "))
					.map(Long::valueOf)
					.forEach(this.pids::add);
			}
			else if (setup.single()) {
				this.stops.push(embed(direct.get(0))::close);
			}
			else {
				this.nodes.addAll(NodeProcess.startCluster(this.directory, forServers, direct, setup.environment(),
						NodeProcess.flags(this.settings)));
				this.nodes.forEach((node) -> this.stops.push(node::close));
				this.nodes.forEach((node) -> this.pids.add(node.pid()));
				// a handover would only take time
				this.nodes.forEach((node) -> this.stops.push(node::kill));
			}
			for (Route route : setup.single() ? List.of(Route.DIRECT) : List.of(Route.values())) {
				this.addresses.put(route, (route == Route.DIRECT) ? direct : relay(route.roundTrip(), direct));
			}
		}
		catch (IOException | RuntimeException ex) {
			close();
			throw ex;
		}
	}

	private DqliteNode embed(String address) throws IOException {
		DqliteNode.Builder builder = DqliteNode.builder(this.directory.resolve("node"))
			.setting(NodeKey.ADDRESS, address);
		this.settings.forEach((name, value) -> builder.setting(nodeKey(name), value));
		String secret = this.setup.secret();
		return builder.tls((secret != null) ? ClusterSecret.parse(secret).forNode(null) : null).start();
	}

	private static NodeKey nodeKey(String name) {
		return Stream.of(NodeKey.values())
			.filter((key) -> key.flags().contains("--" + name))
			.findFirst()
			.orElseThrow(
					() -> Arguments.invalid("--node", name, "a setting of an embedded node, or --topologies cluster"));
	}

	private List<String> relay(Duration roundTrip, List<String> targets) throws IOException {
		RelayProcess relay = new RelayProcess(this.directory, roundTrip, targets);
		this.stops.push(relay::close);
		return relay.addresses();
	}

	/**
	 * Return the URL for a client.
	 * @param route its way to the servers
	 * @param process the index of the process that it stands for
	 */
	String url(Route route, int process) {
		String hosts = String.join(",", Objects.requireNonNull(this.addresses.get(route)));
		if (this.peer == Peer.POSTGRESQL) {
			return "jdbc:postgresql://" + hosts + "/" + Database.NAME + "?user=benchmark&reWriteBatchedInserts=true"
					+ ((this.setup.secret() != null) ? "&sslmode=require" : "");
		}
		// without allowedNodes, the driver would leave the route for the address that the
		// leader advertises
		return Database.url(hosts, process) + "&allowedNodes=" + this.setup.urlKeys();
	}

	@Override
	public void checkSetup() throws IOException, SQLException {
		if (this.peer == Peer.POSTGRESQL) {
			SetupCheck.postgresql(url(Route.DIRECT, 0), this.setup.servers() - 1);
		}
		else {
			SetupCheck.dqlite(url(Route.DIRECT, 0), Objects.requireNonNull(this.addresses.get(Route.DIRECT)),
					this.settings);
		}
	}

	/**
	 * Use up the first log files, which a node prepares in another way than all later
	 * ones.
	 */
	void fill() throws SQLException {
		try (Connection connection = connect(url(Route.DIRECT, 0))) {
			Sql.execute(connection, "CREATE TABLE ballast (id INTEGER PRIMARY KEY, content BLOB)");
			for (int i = 0; i < 32; i++) {
				Sql.execute(connection, "INSERT OR REPLACE INTO ballast VALUES (0, randomblob(1000000))");
			}
		}
	}

	/**
	 * Wait until the dqlite nodes have finished their work.
	 */
	void awaitQuiet() {
		NodeProcess.awaitQuiet(this.nodes, Duration.ofMillis(100));
	}

	/**
	 * Write the files of all servers to the disk, and take them out of the system's
	 * cache.
	 */
	void emptySystemCache() throws IOException, InterruptedException {
		List<String> command = new ArrayList<>(List.of("find"));
		if (this.peer == Peer.POSTGRESQL) {
			this.pids.forEach((pid) -> command.add("/proc/" + pid + "/cwd/base"));
		}
		else {
			command.add(this.directory.toString());
		}
		command.addAll(List.of("-ignore_readdir_race", "-type", "f", "-size", "+1M", "-exec", "dd", "if=/dev/null",
				"of={}", "oflag=nocache", "conv=nocreat,notrunc,fdatasync", "count=0", "status=none", ";"));
		if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
			throw new IOException("The cache could not be emptied by " + command);
		}
	}

	/**
	 * Return the counters of the servers that have their own processes.
	 */
	ProcessCounters counters() {
		return new ProcessCounters(this.pids);
	}

	/**
	 * Return the CPU time of all dqlite nodes.
	 */
	double cpuNanos() {
		return NodeProcess.cpuNanos(this.nodes);
	}

	@Override
	public void close() throws IOException {
		this.stops.forEach(Runnable::run);
		TemporaryDirectory.remove(this.directory);
	}

	static Connection connect(String url) throws SQLException {
		return DriverManager.getConnection(url, null, password(url));
	}

	static @Nullable String password(String url) {
		return url.startsWith("jdbc:dqlite:") ? Setup.secretFor(url) : null;
	}

}
