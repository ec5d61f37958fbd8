package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.node.DqliteNodeMain;
import io.github.dqlite4j.testing.FreePort;

/**
 * A node in a separate process.
 */
final class NodeProcess implements AutoCloseable {

	private final ChildProcess process;

	private final String address;

	private NodeProcess(ChildProcess process, String address) {
		this.process = process;
		this.address = address;
	}

	/**
	 * Start a node on a free port of the loopback interface.
	 * @param directory the data directory
	 * @throws IOException if it does not start
	 */
	static NodeProcess start(Path directory) throws IOException {
		return ready(launch("--data-dir", directory.toString()));
	}

	/**
	 * Start a cluster of three nodes.
	 * @param directory the directory for the data directories
	 * @param settings further arguments of each node
	 * @throws IOException if a node does not start
	 */
	static List<NodeProcess> startCluster(Path directory, String... settings) throws IOException {
		List<String> addresses = List.of(FreePort.address(), FreePort.address(), FreePort.address());
		List<ChildProcess> processes = new ArrayList<>();
		for (String address : addresses) {
			List<String> arguments = new ArrayList<>(List.of(settings));
			arguments.addAll(List.of("--data-dir", directory.resolve(address.replace(':', '-')).toString()));
			arguments.addAll(List.of("--address", address, "--join", String.join(",", addresses)));
			processes.add(launch(arguments.toArray(String[]::new)));
		}
		List<NodeProcess> nodes = new ArrayList<>();
		for (ChildProcess process : processes) {
			nodes.add(ready(process));
		}
		return nodes;
	}

	private static ChildProcess launch(String... arguments) throws IOException {
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
						System.getProperty("java.class.path"), DqliteNodeMain.class.getName()));
		command.addAll(List.of(arguments));
		return new ChildProcess(command);
	}

	private static NodeProcess ready(ChildProcess process) throws IOException {
		try {
			return new NodeProcess(process, process.await("ready ", Duration.ofMinutes(1)));
		}
		catch (IOException ex) {
			process.close();
			throw ex;
		}
	}

	String address() {
		return this.address;
	}

	/**
	 * Return the CPU clock of the node.
	 */
	CpuClock cpuClock() {
		return new CpuClock(this.process.pid());
	}

	/**
	 * Return the CPU time of the node, including threads that have ended.
	 */
	Duration cpuTime() {
		return ProcessHandle.of(this.process.pid()).flatMap((node) -> node.info().totalCpuDuration()).orElseThrow();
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
