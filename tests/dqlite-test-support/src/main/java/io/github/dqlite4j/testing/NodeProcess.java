package io.github.dqlite4j.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * A node in a separate process, which can be killed, paused, stopped and restarted with
 * the same data. It never outlives this process.
 */
public final class NodeProcess implements AutoCloseable {

	private final Path directory;

	private final Path log;

	private final List<String> arguments;

	private Program program;

	private volatile JavaProcess process;

	private String address = "";

	private @Nullable MemoryLimit memoryLimit;

	private NodeProcess(Program program, Path directory, List<String> arguments) {
		this.program = program;
		this.directory = directory;
		this.log = directory.resolveSibling(directory.getFileName() + ".log");
		this.arguments = List.copyOf(arguments);
		this.process = launch(List.of());
	}

	/**
	 * Start a node without waiting for it.
	 * @param directory the data directory; the log is stored next to it
	 * @param arguments additional arguments for the node
	 * @return the process
	 */
	public static NodeProcess launch(Path directory, String... arguments) {
		return launch(Program.NODE, directory, List.of(arguments));
	}

	/**
	 * Start a node without waiting for it.
	 * @param program the program that runs the node
	 * @param directory the data directory; the log is stored next to it
	 * @param arguments additional arguments for the node
	 * @return the process
	 */
	public static NodeProcess launch(Program program, Path directory, List<String> arguments) {
		return new NodeProcess(program, directory, arguments);
	}

	private JavaProcess launch(List<String> more) {
		List<String> command = new ArrayList<>(List.of("-Xmx64m", "-XX:ErrorFile=" + this.log + ".crash-%p"));
		if (System.getenv("DQLITE_SECRET") != null
				|| this.program.wrapper().stream().anyMatch((word) -> word.startsWith("DQLITE_SECRET="))) {
			// as in production: only the full compiler encrypts quickly
			command.add("-XX:TieredStopAtLevel=4");
		}
		int megabytes = this.program.megabytes();
		if (megabytes > 0) {
			command.addAll(MemoryLimit.jvmOptions(megabytes));
		}
		command.addAll(SharedClasses.options(this.program.classPath()));
		command.add(LeashedMain.class.getName());
		command.addAll(this.program.main());
		command.addAll(List.of("--data-dir", this.directory.toString()));
		command.addAll(this.arguments);
		command.addAll(more);
		try {
			Files.createDirectories(this.directory.toAbsolutePath().getParent());
			if (Files.exists(this.log)) {
				// the old log contains the ready line of the previous process
				Files.move(this.log, this.log.resolveSibling(this.log.getFileName() + "." + System.nanoTime()));
			}
			JavaProcess started = JavaProcess.start(this.log, this.program.wrapper(), command);
			this.memoryLimit = (megabytes > 0) ? started.limitMemory(megabytes) : null;
			return started;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Wait until the node is ready.
	 * @return this process
	 */
	public NodeProcess awaitReady() {
		this.address = this.process.awaitLine("ready ");
		return this;
	}

	/**
	 * Wait until the log of the node contains a text.
	 */
	public void awaitLog(String text) {
		Awaiting.until("the log has: " + text, () -> log().contains(text));
	}

	/**
	 * Return the address of the node.
	 * @return {@code host:port}; empty before the node is ready
	 */
	public String address() {
		return this.address;
	}

	/**
	 * Return the data directory.
	 */
	public Path directory() {
		return this.directory;
	}

	/**
	 * Return the ID of the process.
	 */
	public long pid() {
		return this.process.pid();
	}

	/**
	 * Return the memory limit of the process that was started last.
	 * @see Program#limitedTo(int)
	 */
	public MemoryLimit memoryLimit() {
		return Objects.requireNonNull(this.memoryLimit, "The program of the node has no memory limit");
	}

	/**
	 * Return the CPU time of the process.
	 * @return the time in clock ticks of the system
	 */
	public long cpuTicks() throws IOException {
		return statistic(11) + statistic(12);
	}

	/**
	 * Return the number of page faults of the process.
	 */
	public long pageFaults() throws IOException {
		return statistic(7);
	}

	private long statistic(int field) throws IOException {
		return Long.parseLong(Files.readString(Path.of("/proc/" + this.process.pid() + "/stat"))
			.replaceFirst(".*\\) ", "")
			.split(" ")[field]);
	}

	/**
	 * Return the number of voluntary context switches of all threads.
	 */
	public long threadSwitches() throws IOException {
		long switches = 0;
		try (DirectoryStream<Path> tasks = Files.newDirectoryStream(Path.of("/proc/" + this.process.pid() + "/task"))) {
			for (Path task : tasks) {
				switches += switchesOf(task);
			}
		}
		return switches;
	}

	private static long switchesOf(Path task) throws IOException {
		try {
			return Files.readAllLines(task.resolve("status"))
				.stream()
				.filter((line) -> line.startsWith("voluntary_ctxt_switches:"))
				.mapToLong((line) -> Long.parseLong(line.replaceAll("\\D", "")))
				.sum();
		}
		catch (IOException ex) {
			if (Files.exists(task)) {
				throw ex;
			}
			// the thread has ended since it was listed
			return 0;
		}
	}

	/**
	 * Return whether the process is running.
	 */
	public boolean isAlive() {
		return this.process.isAlive();
	}

	/**
	 * Wait until the process has ended.
	 */
	public void awaitEnd() {
		this.process.awaitEnd();
	}

	/**
	 * Return the exit status of the process: 143 after SIGTERM, 134 after an abort.
	 */
	public int exitStatus() {
		return this.process.exitStatus();
	}

	/**
	 * Kill the process with SIGKILL.
	 */
	public void kill() {
		this.process.kill();
	}

	/**
	 * Stop the process with SIGTERM, so that the node hands over and closes its files.
	 */
	public void stop() {
		resume();
		this.process.terminate();
		awaitEnd();
	}

	/**
	 * Restart the node with the same data and address.
	 */
	public void restart() {
		relaunch();
		awaitReady();
	}

	/**
	 * Restart the node with the same data and address, without waiting for it.
	 */
	public void relaunch() {
		if (this.process.isAlive()) {
			throw new IllegalStateException("The node " + this.address + " is running");
		}
		this.process = launch(this.arguments.contains("--address") ? List.of() : List.of("--address", this.address));
	}

	/**
	 * Restart the node with another class path.
	 * @param classPath the class path
	 */
	public void restartOn(String classPath) {
		this.program = new Program(this.program.wrapper(), classPath, this.program.main(), this.program.megabytes());
		restart();
	}

	/**
	 * Pause the process with SIGSTOP.
	 */
	public void pause() {
		this.process.pause();
	}

	/**
	 * Let the process run only for so many of each 100 ms.
	 */
	public void throttle(int millis) {
		this.process.throttle(millis);
	}

	/**
	 * Resume a paused or throttled process.
	 */
	public void resume() {
		this.process.resume();
	}

	/**
	 * Return the output of the process since its last start.
	 */
	public String log() {
		String memory = (this.memoryLimit != null) ? "; " + this.memoryLimit : "";
		return "Log of the node " + this.address + " (" + this.log + memory + "):\n" + this.process.output();
	}

	@Override
	public void close() {
		this.process.close();
	}

	@Override
	public String toString() {
		return this.address;
	}

	/**
	 * A program that runs a node. It prints {@code ready} and the address when the node
	 * is ready.
	 *
	 * @param wrapper a command that executes the following one in the same process, so
	 * that signals reach the node; may be empty
	 * @param classPath the class path, which must include this module
	 * @param main the main class, followed by its first arguments
	 * @param megabytes the {@link MemoryLimit}, or 0 for none
	 */
	public record Program(List<String> wrapper, String classPath, List<String> main, int megabytes) {

		/**
		 * The main class of the module {@code dqlite-node}.
		 */
		public static final Program NODE = of("io.github.dqlite4j.node.DqliteNodeMain");

		/**
		 * Create a program without a memory limit.
		 */
		public Program(List<String> wrapper, String classPath, List<String> main) {
			this(wrapper, classPath, main, 0);
		}

		/**
		 * Return a program with the class path of this process.
		 * @param main the main class, followed by its first arguments
		 */
		public static Program of(String... main) {
			return new Program(List.of(), System.getProperty("java.class.path"), List.of(main));
		}

		/**
		 * Return the same program with a wrapper.
		 * @param command a command that executes the following one in the same process
		 */
		public Program wrappedBy(List<String> command) {
			return new Program(command, this.classPath, this.main, this.megabytes);
		}

		/**
		 * Return the same program as if in a container: its JVM is told the limit, and is
		 * killed above it.
		 * @param megabytes the {@link MemoryLimit}, or 0 for none
		 */
		public Program limitedTo(int megabytes) {
			return new Program(this.wrapper, this.classPath, this.main, megabytes);
		}

	}

}
