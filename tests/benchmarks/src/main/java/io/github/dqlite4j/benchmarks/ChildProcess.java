package io.github.dqlite4j.benchmarks;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * A child process with a line-based protocol.
 */
final class ChildProcess implements AutoCloseable {

	private static final String LIBRARY = "dqlite.library.path";

	private final String name;

	private final Process process;

	private final BufferedWriter in;

	private final BufferedReader out;

	/**
	 * Start a process. Its standard error is forwarded to ours.
	 * @param command the program and its arguments
	 * @throws IOException if there is no such program
	 */
	ChildProcess(List<String> command) throws IOException {
		this.name = command.get(0);
		this.process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
		this.in = this.process.outputWriter(StandardCharsets.UTF_8);
		this.out = this.process.inputReader(StandardCharsets.UTF_8);
	}

	/**
	 * Return the command that runs a class of this class path, with the engine that the
	 * system property names for this process.
	 * @param main the main class
	 * @param options further options of the JVM
	 * @return the command, to which arguments can be added
	 */
	static List<String> java(Class<?> main, String... options) {
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
						System.getProperty("java.class.path")));
		String library = System.getProperty(LIBRARY);
		if (library != null) {
			command.add("-D" + LIBRARY + "=" + library);
		}
		command.addAll(List.of(options));
		command.add(main.getName());
		return command;
	}

	/**
	 * Stop the remaining child processes when this process ends, such as by a signal.
	 */
	static void stopAllAtExit() {
		Runtime.getRuntime()
			.addShutdownHook(new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroy)));
	}

	long pid() {
		return this.process.pid();
	}

	void send(String line) throws IOException {
		this.in.write(line + "\n");
		this.in.flush();
	}

	/**
	 * Wait for a line.
	 * @param prefix the expected prefix
	 * @param timeout the time limit, after which the process is killed
	 * @return the rest of the line
	 * @throws IOException if the process prints another line or none
	 */
	String await(String prefix, Duration timeout) throws IOException {
		CompletableFuture<Boolean> watchdog = new CompletableFuture<Boolean>().completeOnTimeout(Boolean.TRUE,
				timeout.toMillis(), TimeUnit.MILLISECONDS);
		watchdog.thenRun(this.process::destroyForcibly);
		try {
			String line = this.out.readLine();
			if (line == null || !line.startsWith(prefix)) {
				throw new IOException("The process " + this.name + " should print '" + prefix + "' within "
						+ timeout.toSeconds() + " s, but printed " + line);
			}
			return line.substring(prefix.length()).trim();
		}
		finally {
			watchdog.cancel(false);
		}
	}

	/**
	 * Send SIGKILL, without waiting for the end of the process.
	 */
	void kill() {
		this.process.toHandle().destroyForcibly();
	}

	/**
	 * Stop the process and wait for its end.
	 */
	@Override
	public void close() {
		close(Duration.ofSeconds(10));
	}

	/**
	 * Stop the process, and kill it if it has not ended in time.
	 */
	void close(Duration timeout) {
		this.process.destroy();
		try {
			this.process.onExit().orTimeout(timeout.toSeconds(), TimeUnit.SECONDS).join();
		}
		catch (CompletionException ex) {
			this.process.destroyForcibly();
		}
		try {
			this.in.close();
			this.out.close();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
