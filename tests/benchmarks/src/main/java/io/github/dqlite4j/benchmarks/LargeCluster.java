package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.testing.MemoryLimit;
import io.github.dqlite4j.testing.TemporaryDirectory;

/**
 * The nodes of {@link LargeDatabaseCheck}, and the tool that works on them. They have the
 * recommended configuration, and the budget of an application in 512 MB.
 */
final class LargeCluster implements AutoCloseable {

	private static final String TOOL = "io.github.dqlite4j.tool.DqliteTool";

	/**
	 * The nodes and the tool get the heap of a JVM in 512 MB, and the tuning of this JVM,
	 * with which tests start faster.
	 */
	private static final List<String> JVM_OPTIONS = Stream.concat(
			ManagementFactory.getRuntimeMXBean().getInputArguments().stream().filter((each) -> each.startsWith("-XX:")),
			Stream.concat(Stream.of("-XX:+UseSerialGC"), MemoryLimit.jvmOptions(512).stream()))
		.toList();

	private final TemporaryDirectory directory = TemporaryDirectory.create("large-nodes");

	private final LargeOptions options;

	private final List<NodeProcess> nodes = new ArrayList<>();

	private final String url;

	private long toolPeak;

	LargeCluster(LargeOptions options) throws IOException {
		this.options = options;
		try {
			List<String> addresses = NodeProcess.addresses().subList(0, options.nodes());
			this.url = "jdbc:dqlite://" + String.join(",", addresses) + "/" + Database.NAME + "?readTimeout=0"
					+ Setup.PRODUCTION.urlKeys();
			Map<String, String> settings = new LinkedHashMap<>(Map.of("memory", "128MB"));
			settings.putAll(options.nodeSettings());
			List<String> wrapper = new ArrayList<>(Setup.PRODUCTION.environment());
			wrapper.add("_JAVA_OPTIONS=" + String.join(" ", JVM_OPTIONS));
			wrapper.addAll(StorageComparison.CONTAINER.isEmpty() ? List.of()
					: List.of(StorageComparison.CONTAINER.split(" +")));
			this.nodes.addAll(NodeProcess.startCluster(this.directory.path(), addresses, addresses, wrapper, NodeProcess
				.flags(options.archive() ? Setup.PRODUCTION.nodeSettings(settings, this.directory.path()) : settings)));
		}
		catch (IOException | RuntimeException ex) {
			close();
			throw ex;
		}
	}

	/**
	 * Open a connection that waits for a statement as long as it takes.
	 * @param keys further keys of the URL, each after {@code &}
	 */
	Connection connect(String keys) throws SQLException {
		return connect("large", "1m", keys);
	}

	Connection connect(String name, String busyTimeout, String keys) throws SQLException {
		return Servers.connect(this.url + "&applicationName=" + name + "&busyTimeout=" + busyTimeout + keys);
	}

	List<Long> pids() {
		return this.nodes.stream().map(NodeProcess::pid).toList();
	}

	long term() throws IOException {
		Cluster cluster = new Cluster(DqliteUrl.parse(this.url)
			.withSecret(ClusterSecret.parse(Objects.requireNonNull(Setup.PRODUCTION.secret()))));
		try (Session session = cluster.openSession(Deadline.after(Duration.ofMinutes(5)))) {
			return session.term();
		}
	}

	/**
	 * Kill the leader, and wait until it has started again.
	 */
	void restartLeader() throws IOException {
		NodeProcess leader = NodeProcess.leader(this.nodes);
		leader.kill();
		leader.close();
		leader.restart();
	}

	/**
	 * Run a command of the tool, whose progress and errors go to our standard error.
	 * @throws IOException if it fails
	 */
	void tool(String... arguments) throws IOException, InterruptedException {
		String tool = this.options.tool();
		List<String> command = new ArrayList<>(Setup.PRODUCTION.environment());
		command.addAll(
				List.of("DQLITE_URL=" + this.url, Path.of(System.getProperty("java.home"), "bin", "java").toString(),
						"-Djava.io.tmpdir=" + this.directory.path()));
		command.addAll(JVM_OPTIONS);
		command.addAll(tool.contains(":") ? List.of("-cp", tool, TOOL) : List.of("-jar", tool));
		command.addAll(List.of(arguments));
		Process process = new ProcessBuilder(command).redirectOutput(ProcessBuilder.Redirect.DISCARD)
			.redirectError(ProcessBuilder.Redirect.INHERIT)
			.start();
		while (!process.waitFor(20, TimeUnit.MILLISECONDS)) {
			this.toolPeak = Math.max(this.toolPeak, peakMemory(process));
		}
		if (process.exitValue() != 0) {
			throw new IOException("the tool exited with " + process.exitValue());
		}
	}

	private static long peakMemory(Process process) {
		try {
			return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status"))
				.stream()
				.filter((line) -> line.startsWith("VmHWM:"))
				.mapToLong((line) -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
				.sum();
		}
		catch (IOException ex) {
			// it has just ended
			return 0;
		}
	}

	/**
	 * Return the peak memory of the tool in MB since the last call, or nothing.
	 */
	String takeToolMemory() {
		long peak = this.toolPeak;
		this.toolPeak = 0;
		return (peak > 0) ? Long.toString(peak >> 20) : "";
	}

	/**
	 * Wait until the nodes have finished their work, and return the peak memory of each
	 * in MB since the last call. A node that has ended is started again.
	 */
	String takeNodeMemory() throws IOException {
		try {
			NodeProcess.awaitQuiet(this.nodes, Duration.ofMillis(Math.min(2000, 100 + this.options.megabytes())));
		}
		catch (NoSuchElementException ex) {
			// a node has ended, and the others may follow
			LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
		}
		StringJoiner peaks = new StringJoiner(", ");
		for (NodeProcess node : this.nodes) {
			if (node.isAlive()) {
				peaks.add(Long.toString(node.takePeakMemory() >> 20));
			}
			else {
				peaks.add("ended");
				node.close();
				node.restart();
			}
		}
		return peaks.toString();
	}

	@Override
	public void close() throws IOException {
		// a handover would only take time
		this.nodes.forEach(NodeProcess::kill);
		this.nodes.forEach(NodeProcess::close);
		this.directory.close();
	}

}
