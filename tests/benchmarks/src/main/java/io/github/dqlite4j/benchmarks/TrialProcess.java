package io.github.dqlite4j.benchmarks;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.DqliteDriver;

/**
 * Runs {@link Trial trials} on three nodes from a JVM of its own, so that driver and
 * engine can be those of another release.
 */
public final class TrialProcess implements AutoCloseable {

	/** What {@link #measure} returns, for one operation. */
	static final List<String> COSTS = List.of("µs each", "CPU µs of the clients", "CPU µs of the nodes");

	private static final Duration TIMEOUT = Duration.ofMinutes(4);

	private final ChildProcess process;

	TrialProcess(String classPath) throws IOException {
		// the optimizing compiler would still be working during the other side's turn
		List<String> command = ChildProcess.java(TrialProcess.class, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
				"-Xms512m", "-Xmx512m");
		command.set(command.indexOf("-cp") + 1, classPath);
		this.process = new ChildProcess(command);
	}

	/**
	 * Wait for the nodes.
	 * @return where the driver and the engine come from
	 */
	String awaitReady() throws IOException {
		return this.process.await("ready", TIMEOUT);
	}

	/**
	 * Run a round. A workload is prepared before its first one.
	 * @return the {@link #COSTS}
	 */
	double[] measure(String workload, Duration duration) throws IOException {
		this.process.send(workload + " " + duration);
		return Stream.of(this.process.await("costs", TIMEOUT).split(" ")).mapToDouble(Double::parseDouble).toArray();
	}

	@Override
	public void close() throws IOException {
		try (this.process) {
			this.process.send("");
			this.process.await("stopped", TIMEOUT);
		}
	}

	/**
	 * Start the nodes, and run a round for each line of the input, up to an empty one.
	 * @param args none
	 * @throws Exception if a node does not start or a workload fails
	 */
	public static void main(String[] args) throws Exception {
		PrintStream out = System.out;
		ChildProcess.stopAllAtExit();
		try (Servers servers = new Servers(Peer.JDBC, Duration.ZERO, "", Map.of())) {
			servers.fill();
			out.println("ready " + DqliteDriver.class.getProtectionDomain().getCodeSource().getLocation() + ", "
					+ ClassLoader.getSystemResource("io/github/dqlite4j/native/versions.txt"));
			serve(servers, new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)), out);
		}
		out.println("stopped");
	}

	private static void serve(Servers servers, BufferedReader in, PrintStream out) throws Exception {
		String line = in.readLine();
		while (line != null && !line.isEmpty()) {
			String workload = line.split(" ")[0];
			Trial trial = Trial.prepare(workload, servers);
			while (line != null && line.startsWith(workload + " ")) {
				out.println("costs " + run(trial, servers, Duration.parse(line.split(" ")[1])));
				line = in.readLine();
			}
			for (AutoCloseable resource : trial.resources()) {
				resource.close();
			}
		}
	}

	private static String run(Trial trial, Servers servers, Duration duration)
			throws SQLException, InterruptedException {
		double nodes = servers.cpuNanos();
		double clients = ownCpuNanos();
		Measurement measurement = trial.round().run(duration);
		servers.awaitQuiet();
		return 1e6 / measurement.perSecond() + " " + (ownCpuNanos() - clients) / 1e3 / measurement.operations() + " "
				+ (servers.cpuNanos() - nodes) / 1e3 / measurement.operations();
	}

	private static double ownCpuNanos() {
		return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
	}

}
