package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.DqliteNodeMain;
import io.github.dqlite4j.testing.FreePort;

/**
 * A node in a separate process.
 */
final class NodeProcess implements AutoCloseable {

	private final List<String> wrapper;

	private final List<String> arguments;

	private ChildProcess process;

	private String address = "";

	private NodeProcess(List<String> wrapper, List<String> arguments) throws IOException {
		this.wrapper = wrapper;
		this.arguments = arguments;
		this.process = launch();
	}

	/**
	 * Start a node on a free port of the loopback interface.
	 * @param directory the data directory
	 * @throws IOException if it does not start
	 */
	static NodeProcess start(Path directory) throws IOException {
		NodeProcess node = new NodeProcess(List.of(), List.of("--data-dir", directory.toString()));
		node.awaitReady();
		return node;
	}

	/**
	 * Start a cluster of three nodes.
	 * @param directory the directory for the data directories
	 * @param settings further arguments of each node
	 * @throws IOException if a node does not start
	 */
	static List<NodeProcess> startCluster(Path directory, String... settings) throws IOException {
		List<String> addresses = addresses();
		return startCluster(directory, addresses, addresses, List.of(), settings);
	}

	/**
	 * Start three nodes with the secret of {@link Setup#PRODUCTION}.
	 * @param directory the directory for the data directories
	 * @param settings the settings of each node
	 * @throws IOException if a node does not start
	 */
	static List<NodeProcess> startWithSecret(Path directory, Map<String, String> settings) throws IOException {
		List<String> addresses = addresses();
		return startCluster(directory, addresses, addresses, Setup.PRODUCTION.environment(), flags(settings));
	}

	/**
	 * Return the administration of nodes that have the secret of
	 * {@link Setup#PRODUCTION}.
	 */
	static ClusterAdministration administration(List<NodeProcess> nodes) throws IOException {
		ClusterSecret secret = ClusterSecret.parse(Objects.requireNonNull(Setup.PRODUCTION.secret()));
		return new ClusterAdministration(nodes.stream().map((node) -> NodeAddress.parse(node.address)).toList(),
				Duration.ofMinutes(1), new ClientTls(Objects.requireNonNull(secret.forClient(null))));
	}

	/**
	 * Return the leader of such nodes.
	 */
	static NodeProcess leader(List<NodeProcess> nodes) throws IOException {
		String address = administration(nodes).leader().toString();
		return nodes.stream().filter((node) -> node.address.equals(address)).findFirst().orElseThrow();
	}

	/**
	 * Return the addresses of the nodes, separated by commas.
	 */
	static String hosts(List<NodeProcess> nodes) {
		return nodes.stream().map(NodeProcess::address).collect(Collectors.joining(","));
	}

	/**
	 * Start a cluster.
	 * @param directory the directory for the data directories
	 * @param addresses the addresses at which the nodes reach each other
	 * @param binds the addresses where they listen
	 * @param wrapper the command prefix of each node, which may be empty
	 * @param settings further arguments of each node
	 * @throws IOException if a node does not start
	 */
	static List<NodeProcess> startCluster(Path directory, List<String> addresses, List<String> binds,
			List<String> wrapper, String... settings) throws IOException {
		List<NodeProcess> nodes = new ArrayList<>();
		try {
			for (int i = 0; i < addresses.size(); i++) {
				List<String> arguments = new ArrayList<>(List.of(settings));
				arguments.addAll(List.of("--data-dir", directory.resolve("node-" + i).toString()));
				arguments.addAll(List.of("--address", addresses.get(i), "--bind", binds.get(i)));
				arguments.addAll(List.of("--join", String.join(",", addresses)));
				nodes.add(new NodeProcess(wrapper, arguments));
			}
			for (NodeProcess node : nodes) {
				node.awaitReady();
			}
			return nodes;
		}
		catch (IOException ex) {
			nodes.forEach(NodeProcess::close);
			throw ex;
		}
	}

	/**
	 * Return free addresses for three nodes.
	 */
	static List<String> addresses() throws IOException {
		return List.of(FreePort.address(), FreePort.address(), FreePort.address());
	}

	/**
	 * Return the arguments for settings of a node.
	 */
	static String[] flags(Map<String, String> settings) {
		return settings.entrySet()
			.stream()
			.flatMap((setting) -> Stream.of("--" + setting.getKey(), setting.getValue()))
			.toArray(String[]::new);
	}

	/**
	 * Wait until the followers have applied everything, and snapshots are written.
	 * @param quiet for how long the nodes must use less than a tenth of a core
	 */
	static void awaitQuiet(List<NodeProcess> nodes, Duration quiet) {
		double before;
		do {
			before = cpuNanos(nodes);
			LockSupport.parkNanos(quiet.toNanos());
		}
		while (cpuNanos(nodes) - before > quiet.toNanos() / 10.0);
	}

	static double cpuNanos(List<NodeProcess> nodes) {
		return nodes.stream().mapToDouble((node) -> node.cpuTime().toNanos()).sum();
	}

	private ChildProcess launch() throws IOException {
		List<String> command = ChildProcess.java(DqliteNodeMain.class, "--enable-native-access=ALL-UNNAMED");
		command.addAll(0, this.wrapper);
		command.addAll(this.arguments);
		return new ChildProcess(command);
	}

	private void awaitReady() throws IOException {
		try {
			this.address = this.process.await("ready ", Duration.ofMinutes(4));
		}
		catch (IOException ex) {
			this.process.close();
			throw ex;
		}
	}

	/**
	 * Start the node again after {@link #close()}.
	 * @throws IOException if it does not start
	 */
	void restart() throws IOException {
		this.process = launch();
		awaitReady();
	}

	/**
	 * Send SIGKILL, without waiting for the end of the process.
	 */
	void kill() {
		this.process.kill();
	}

	boolean isAlive() {
		return ProcessHandle.of(this.process.pid()).isPresent();
	}

	long pid() {
		return this.process.pid();
	}

	String address() {
		return this.address;
	}

	/**
	 * Return the CPU time of the node, including threads that have ended.
	 */
	Duration cpuTime() {
		return ProcessHandle.of(this.process.pid()).flatMap((node) -> node.info().totalCpuDuration()).orElseThrow();
	}

	/**
	 * Return the resident memory of the node in bytes.
	 */
	long memory() throws IOException {
		return Files.readAllLines(Path.of("/proc", Long.toString(this.process.pid()), "status"))
			.stream()
			.filter((line) -> line.startsWith("VmRSS:"))
			.mapToLong((line) -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
			.sum();
	}

	/**
	 * Return the number of the node's file descriptors, without those of connections.
	 */
	long openFiles() throws IOException {
		try (Stream<Path> files = Files.list(Path.of("/proc", Long.toString(this.process.pid()), "fd"))) {
			return files.filter(NodeProcess::isFile).count();
		}
	}

	private static boolean isFile(Path descriptor) {
		try {
			return !Files.readSymbolicLink(descriptor).toString().startsWith("socket:");
		}
		catch (IOException ex) {
			// closed in the meantime
			return false;
		}
	}

	/**
	 * Return the most resident memory that the node has had since the last call.
	 * @return the memory in bytes
	 * @throws IOException if the process has ended
	 */
	long takePeakMemory() throws IOException {
		Path process = Path.of("/proc", Long.toString(this.process.pid()));
		String kilobytes = Files.readString(process.resolve("status")).replaceFirst("(?s).*VmHWM:\\s*(\\d+).*", "$1");
		Files.writeString(process.resolve("clear_refs"), "5");
		return 1024 * Long.parseLong(kilobytes);
	}

	@Override
	public void close() {
		this.process.close();
	}

}
