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

import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;
import io.github.dqlite4j.testing.WritePath;
import org.jspecify.annotations.Nullable;

/**
 * Three dqlite nodes, or PostgreSQL with two standbys, and the relays that lead to them.
 */
final class Servers implements AutoCloseable {

	private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

	/**
	 * The nodes inherit the variable. If it is set, PostgreSQL uses TLS too.
	 */
	private static final @Nullable String SECRET = System.getenv("DQLITE_SECRET");

	private final Peer peer;

	private final Path directory = Files.createTempDirectory("replicated-comparison");

	private final Map<Route, List<String>> addresses = new EnumMap<>(Route.class);

	private final Deque<Runnable> stops = new ArrayDeque<>();

	private final List<NodeProcess> nodes = new ArrayList<>();

	/**
	 * Start the servers.
	 * @param peer the database
	 * @param betweenNodes the round trip between two servers; zero for no relay
	 * @param script the script that starts PostgreSQL
	 * @param nodeSettings the settings of dqlite nodes
	 * @throws IOException if a server does not start
	 */
	Servers(Peer peer, Duration betweenNodes, String script, Map<String, String> nodeSettings) throws IOException {
		this(peer, betweenNodes, script, nodeSettings, WritePath.USUAL);
	}

	Servers(Peer peer, Duration betweenNodes, String script, Map<String, String> nodeSettings, WritePath path)
			throws IOException {
		this.peer = peer;
		try {
			List<String> direct = (peer == Peer.POSTGRESQL) ? List.of(FreePort.address()) : NodeProcess.addresses();
			List<String> forServers = betweenNodes.isZero() ? direct : relay(betweenNodes, direct);
			if (peer == Peer.POSTGRESQL) {
				ChildProcess postgresql = new ChildProcess(List.of("sh", script, RelayProcess.port(direct.get(0)),
						RelayProcess.port(forServers.get(0)), (SECRET != null) ? "tls" : ""));
				this.stops.push(postgresql::close);
				postgresql.await("ready", START_TIMEOUT);
			}
			else {
				this.nodes.addAll(NodeProcess.startCluster(this.directory, forServers, direct,
						path.wrapper(this.directory), NodeProcess.flags(nodeSettings)));
				this.nodes.forEach((node) -> this.stops.push(node::close));
				// a handover would only take time
				this.nodes.forEach((node) -> this.stops.push(node::kill));
			}
			for (Route route : Route.values()) {
				this.addresses.put(route, (route == Route.DIRECT) ? direct : relay(route.roundTrip(), direct));
			}
		}
		catch (IOException ex) {
			close();
			throw ex;
		}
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
					+ ((SECRET != null) ? "&sslmode=require" : "");
		}
		// without allowedNodes, the driver would leave the route for the address that the
		// leader advertises
		return Database.url(hosts, process) + "&allowedNodes=";
	}

	/**
	 * Add further tables and megabytes, and use up the first log files, which a node
	 * prepares in another way than all later ones.
	 */
	void fill(int tables, int megabytes) throws SQLException {
		try (Connection connection = connect(url(Route.DIRECT, 0))) {
			connection.setAutoCommit(false);
			for (int i = 0; i < tables; i++) {
				Sql.execute(connection, "CREATE TABLE other" + i + " (id INTEGER PRIMARY KEY, a TEXT, b TEXT UNIQUE)");
			}
			connection.setAutoCommit(true);
			Sql.execute(connection, "CREATE TABLE ballast (id INTEGER PRIMARY KEY, content BLOB)");
			for (int i = 0; i < Math.max(32, megabytes); i++) {
				Sql.execute(connection,
						"INSERT OR REPLACE INTO ballast VALUES (" + Math.min(i, megabytes) + ", randomblob(1000000))");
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
	 * Return the CPU time of all dqlite nodes.
	 */
	double cpuNanos() {
		return NodeProcess.cpuNanos(this.nodes);
	}

	/**
	 * Return the resident memory of all dqlite nodes in bytes.
	 */
	long memory() throws IOException {
		long sum = 0;
		for (NodeProcess node : this.nodes) {
			sum += node.memory();
		}
		return sum;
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
		return url.startsWith("jdbc:dqlite:") ? SECRET : null;
	}

}
