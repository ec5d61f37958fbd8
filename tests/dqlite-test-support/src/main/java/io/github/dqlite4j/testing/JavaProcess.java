package io.github.dqlite4j.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

/**
 * A Java program in a separate process. Its output is written to a file.
 */
public final class JavaProcess implements AutoCloseable {

	private static final String END_OF_THREAD_DUMP = "JNI global refs";

	private final Path log;

	private final boolean logIsTemporary;

	private final Process process;

	private @Nullable Process pause;

	private JavaProcess(Path log, boolean logIsTemporary, List<String> command) throws IOException {
		this.log = log;
		this.logIsTemporary = logIsTemporary;
		this.process = new ProcessBuilder(command).redirectErrorStream(true)
			.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
			.start();
	}

	/**
	 * Start a program with the class path of this process.
	 * @param main the main class
	 * @param arguments the arguments
	 * @return the process
	 */
	public static JavaProcess start(Class<?> main, String... arguments) throws IOException {
		String classPath = System.getProperty("java.class.path");
		boolean runsNode = main.getPackageName().equals("io.github.dqlite4j.node");
		List<String> command = command();
		command.addAll(runsNode ? SharedClasses.options(classPath) : List.of("-cp", classPath));
		command.add(main.getName());
		command.addAll(List.of(arguments));
		return new JavaProcess(Files.createTempFile(main.getSimpleName(), ".log"), true, command);
	}

	/**
	 * Start a program.
	 * @param log the file to which the output is appended; it is not deleted
	 * @param wrapper a command that executes the following one in the same process, so
	 * that signals reach the program; may be empty
	 * @param program the options of the JVM, the main class and its arguments
	 * @return the process
	 */
	public static JavaProcess start(Path log, List<String> wrapper, List<String> program) throws IOException {
		List<String> command = new ArrayList<>(wrapper);
		command.addAll(command(program.toArray(String[]::new)));
		return new JavaProcess(log, false, command);
	}

	/**
	 * Start a program that needs no JVM.
	 * @param log the file to which the output is appended; it is not deleted
	 * @param command the program and its arguments
	 * @return the process
	 */
	static JavaProcess startNative(Path log, List<String> command) throws IOException {
		return new JavaProcess(log, false, command);
	}

	/**
	 * Return the command for a short-lived program that runs concurrently with many
	 * others.
	 * @param program the options of the JVM, the main class and its arguments
	 * @return the command, to which arguments can be added
	 */
	public static List<String> command(String... program) {
		List<String> command = new ArrayList<>(List.of(
				Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx160m",
				"-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:+UnlockDiagnosticVMOptions",
				"-XX:-BytecodeVerificationRemote", "-XX:MetaspaceSize=256m", "--enable-native-access=ALL-UNNAMED"));
		// in a pod of Kubernetes, an application in a jar would count as deployed
		command.add("-Dspring.main.cloud-platform=none");
		command.addAll(List.of(program));
		return command;
	}

	/**
	 * Kill the process when its resident memory passes a limit. To tell its JVM the
	 * limit, start it with {@link MemoryLimit#jvmOptions(int)}.
	 * @param megabytes the limit
	 * @return the limit, which knows the peak
	 */
	public MemoryLimit limitMemory(int megabytes) {
		return MemoryLimit.watch(this.process.toHandle(), megabytes);
	}

	/**
	 * Wait until the program writes a line.
	 * @param prefix the beginning of the line
	 * @return the rest of the line
	 * @throws AssertionError if the program ends without this line
	 */
	public String awaitLine(String prefix) {
		Awaiting.until("process " + pid() + " writes '" + prefix + "' or ends",
				() -> !isAlive() || find(prefix).isPresent());
		return find(prefix)
			.orElseThrow(() -> new AssertionError("The process ended without writing '" + prefix + "':\n" + output()));
	}

	private Optional<String> find(String prefix) {
		String output = output();
		// the last line may not be complete
		return output.substring(0, output.lastIndexOf('\n') + 1)
			.lines()
			.filter((line) -> line.startsWith(prefix))
			.map((line) -> line.substring(prefix.length()))
			.findFirst();
	}

	/**
	 * Wait until the program has ended.
	 * @return its output
	 */
	public String awaitEnd() {
		try {
			Awaiting.until("process " + pid() + " ends", () -> !isAlive());
		}
		catch (AssertionError ex) {
			throw new AssertionError(ex.getMessage() + ". Its threads and its output:\n" + dumpThreads(), ex);
		}
		return output();
	}

	private String dumpThreads() {
		signal("QUIT");
		Awaiting.until("process " + pid() + " writes a thread dump",
				() -> !isAlive() || find(END_OF_THREAD_DUMP).isPresent());
		return output();
	}

	/**
	 * Return the output of the program so far, including the previous content of the
	 * file.
	 */
	public String output() {
		try {
			return new String(Files.readAllBytes(this.log), StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Write a line to the standard input of the program.
	 * @param line the line
	 */
	public void send(String line) throws IOException {
		this.process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
		this.process.getOutputStream().flush();
	}

	/**
	 * Return whether the process is running.
	 */
	public boolean isAlive() {
		return this.process.isAlive();
	}

	/**
	 * Return the id of the process.
	 */
	public long pid() {
		return this.process.pid();
	}

	/**
	 * Return the exit status of the process: 143 after SIGTERM, 137 after SIGKILL, 134
	 * after an abort.
	 */
	public int exitStatus() {
		return this.process.exitValue();
	}

	/**
	 * Send a signal.
	 * @param name the name of the signal without SIG
	 */
	public void signal(String name) {
		run(List.of("kill", "-s", name, Long.toString(pid())));
	}

	private static void run(List<String> command) {
		try {
			await(new ProcessBuilder(command).inheritIO().start(), String.join(" ", command));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static void await(Process process, String name) {
		try {
			if (!process.waitFor(Awaiting.DEADLINE.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
				throw new IllegalStateException("'" + name + "' failed");
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("Interrupted while waiting for '" + name + "'", ex);
		}
	}

	/**
	 * Ask the process to end with SIGTERM.
	 */
	public void terminate() {
		this.process.toHandle().destroy();
	}

	/**
	 * Kill the process with SIGKILL and wait until it has ended. If it is paused, it does
	 * not run again.
	 */
	public void kill() {
		this.process.toHandle().destroyForcibly();
		Process helper = this.pause;
		if (helper != null) {
			this.pause = null;
			helper.destroyForcibly();
		}
		Awaiting.until("process " + pid() + " is gone", () -> !isAlive());
	}

	/**
	 * Pause the process with SIGSTOP until {@link #resume()}, or until this process ends.
	 */
	public void pause() {
		try {
			Process helper = new ProcessBuilder("sh", "-c", "kill -STOP $1 && echo stopped && cat && kill -CONT $1",
					"sh", Long.toString(pid()))
				.start();
			if (helper.getInputStream().read() != 's') {
				throw new IllegalStateException("Process " + pid() + " can't be paused");
			}
			this.pause = helper;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		// one thread takes the signal, and the others go on until that one gets a core
		Awaiting.until("all threads of process " + pid() + " have stopped", () -> !isAlive() || isStopped());
	}

	/**
	 * Let the process run only for a part of each 100 ms, as a limit of its CPU time
	 * would. That lasts until {@link #resume()}, or until this process ends.
	 * @param millis the part
	 */
	public void throttle(int millis) {
		String script = """
				while kill -STOP $1 && sleep $2e-3 && kill -CONT $1 && sleep $3e-3; do :; done &
				cat; kill $!; wait; kill -CONT $1""";
		try {
			this.pause = new ProcessBuilder("sh", "-c", script, "sh", Long.toString(pid()),
					Integer.toString(100 - millis), Integer.toString(millis))
				.start();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private boolean isStopped() throws IOException {
		try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + pid() + "/task"))) {
			for (Path thread : threads) {
				if (!Files.readString(thread.resolve("status")).contains("(stopped)")) {
					return false;
				}
			}
		}
		return true;
	}

	/**
	 * Resume a paused or throttled process. Does nothing if it is neither.
	 */
	public void resume() {
		Process helper = this.pause;
		if (helper == null) {
			return;
		}
		this.pause = null;
		try {
			helper.getOutputStream().close();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		await(helper, "kill -CONT " + pid());
	}

	/**
	 * Kill the process if it is still running, and those that it has started. An isolated
	 * node would otherwise still write to its directory while the test deletes it.
	 */
	@Override
	public void close() {
		resume();
		List<ProcessHandle> descendants = isAlive() ? this.process.descendants().toList() : List.of();
		kill();
		descendants.forEach(ProcessHandle::destroyForcibly);
		// an orphan counts as alive until it is reaped, but it no longer has a command
		Awaiting.until("the descendants of process " + pid() + " are gone",
				() -> descendants.stream().allMatch((orphan) -> orphan.info().command().isEmpty()));
		if (this.logIsTemporary) {
			try {
				Files.deleteIfExists(this.log);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}
	}

}
