package io.github.dqlite4j.node.internal.supervisor;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.node.archive.ArchiveStatus;
import io.github.dqlite4j.node.archive.ArchiveStore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * A process of a node, as seen by the application. Forwards its log messages to the
 * application's loggers of the same name.
 */
final class ChildProcess {

	private static final String MAIN_CLASS = "io.github.dqlite4j.node.supervisor.ChildMain";

	private static final Logger logger = LoggerFactory.getLogger(ChildProcess.class);

	/**
	 * Environment variables with JVM options of the application, such as an agent or a
	 * debugger port, which must not apply to the node.
	 */
	private static final List<String> FOREIGN_OPTIONS = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS",
			"_JAVA_OPTIONS");

	private static final List<String> PASSED_PROPERTIES = List.of("dqlite.library.", "jna.", "jdk.net.hosts.file");

	private static final int LAST_LINES = 10;

	private static final int SIGNAL = 128;

	private final Process process;

	private final long startNanos = System.nanoTime();

	private final CompletableFuture<Message> answer = new CompletableFuture<>();

	private final Deque<String> lastLines = new ConcurrentLinkedDeque<>();

	private final BackgroundTask reading;

	private final BackgroundTask storeCalls = new BackgroundTask("dqlite-archive-store");

	/** Stands for the threads in the process. */
	private final BackgroundTask threads = new BackgroundTask("dqlite-node-process");

	private final Thread reader;

	/** A line that the reader lacked the memory for. The node may await its answer. */
	private @Nullable String unhandled;

	private volatile @Nullable String problem;

	private volatile @Nullable String diskWarning;

	private final @Nullable ArchiveStore store;

	private volatile @Nullable ArchiveStatus archiveStatus;

	private ChildProcess(Process process, @Nullable ArchiveStore store) {
		this.store = store;
		this.process = process;
		this.reading = new BackgroundTask("dqlite-node-output-" + process.pid());
		this.reader = this.reading.thread(this::read);
		this.reader.start();
	}

	/**
	 * Start a process and send it its settings. Does not wait for the node to start.
	 * @param java the Java executable
	 * @param classPath the class path of the process
	 * @param settings the settings of the node
	 * @return the process
	 * @throws IOException if it can't be started
	 */
	static ChildProcess launch(Path java, ChildClassPath classPath, ChildSettings settings) throws IOException {
		Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
		if (!Files.isWritable(temporary)) {
			temporary = settings.node().dataDirectory().toAbsolutePath();
		}
		List<String> command = new ArrayList<>(List.of(java.toString(), "-Xmx128m", "-XX:+UseSerialGC",
				"-Djava.io.tmpdir=" + temporary, "-XX:ErrorFile=" + temporary + "/dqlite-node-crash-%p.log",
				"-Dslf4j.provider=" + ForwardingServiceProvider.class.getName(), "-Dslf4j.internal.verbosity=WARN"));
		if (settings.tls() == null && (settings.secret() == null || settings.secret().isPlain())) {
			// only the full compiler uses the processor's instructions for AES
			command.add("-XX:TieredStopAtLevel=1");
		}
		command.add("--enable-native-access=ALL-UNNAMED");
		System.getProperties()
			.stringPropertyNames()
			.stream()
			.filter((name) -> PASSED_PROPERTIES.stream().anyMatch(name::startsWith))
			.forEach((name) -> command.add("-D" + name + "=" + System.getProperty(name)));
		Path copies = classPath.directory();
		if (copies != null) {
			command.add("-D" + ChildNode.COPIES_PROPERTY + "=" + copies);
		}
		command.addAll(List.of("-cp", classPath.toString(), MAIN_CLASS));
		ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
		Map<String, String> environment = builder.environment();
		FOREIGN_OPTIONS.forEach(environment::remove);
		Process process = builder.start();
		try {
			ChildProcess child = new ChildProcess(process, settings.archive().store());
			child.send(settings.message());
			return child;
		}
		catch (RuntimeException | Error ex) {
			process.destroyForcibly();
			throw ex;
		}
	}

	private void read() {
		// the same reader at each call, which must stay open after a failed round
		BufferedReader output = this.process.inputReader(StandardCharsets.UTF_8);
		try {
			String line = (this.unhandled != null) ? this.unhandled : output.readLine();
			this.unhandled = null;
			while (line != null) {
				takeOrKeep(line);
				line = output.readLine();
			}
			output.close();
		}
		catch (IOException ex) {
			logger.debug("The output of the dqlite node process {} can't be read", pid(), ex);
		}
		this.answer.completeExceptionally(new IOException("its process ended"));
	}

	private void takeOrKeep(String line) {
		try {
			take(line);
		}
		catch (OutOfMemoryError ex) {
			this.unhandled = line;
			throw ex;
		}
	}

	private void take(String line) {
		Message message = Message.parse(line);
		if (message == null) {
			remember(line);
			logger.warn("[dqlite node {}] {}", pid(), line);
		}
		else if (message.kind() == Message.Kind.LOG) {
			remember(message.field(2));
			LoggerFactory.getLogger(message.field(1))
				.atLevel(Level.valueOf(message.field(0)))
				.log("[dqlite node {}] {}", pid(), message.field(2));
		}
		else if (message.kind() == Message.Kind.PROBLEM) {
			this.problem = message.field(0).isEmpty() ? null : message.field(0);
			this.diskWarning = message.field(1).isEmpty() ? null : message.field(1);
		}
		else if (message.kind() == Message.Kind.ARCHIVE) {
			this.archiveStatus = new ArchiveStatus(Duration.parse(message.field(0)), Long.parseLong(message.field(1)),
					Long.parseLong(message.field(2)), message.field(3).isEmpty() ? null : message.field(3));
		}
		else if (message.kind() == Message.Kind.STORE_CALL) {
			serve(message);
		}
		else if (message.kind() == Message.Kind.DEAD_THREADS) {
			this.threads.report(message.fields());
		}
		else {
			this.answer.complete(message);
		}
	}

	private void serve(Message call) {
		try {
			this.storeCalls.thread(() -> send(ParentStore.serve(Objects.requireNonNull(this.store), call))).start();
		}
		catch (OutOfMemoryError ex) {
			send(ParentStore.failure(call, ex));
		}
	}

	private void remember(String line) {
		this.lastLines.add(line);
		while (this.lastLines.size() > LAST_LINES) {
			this.lastLines.poll();
		}
	}

	/**
	 * Wait until the node has started or failed to start.
	 * @param timeout how long to wait while the process uses no processor time. A restore
	 * may take any time, and the node has its own limits for what it waits for
	 * @return its answer; empty if the process ended without one or did not answer in
	 * time
	 */
	Optional<Message> awaitAnswer(Duration timeout) throws InterruptedException {
		while (true) {
			Optional<Duration> used = this.process.info().totalCpuDuration();
			try {
				return Optional.of(this.answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS));
			}
			catch (ExecutionException | TimeoutException ex) {
				if (ex instanceof ExecutionException || used.equals(this.process.info().totalCpuDuration())) {
					logger.debug("The dqlite node process {} has not answered", pid(), ex);
					return Optional.empty();
				}
			}
		}
	}

	/**
	 * Send a message to the process. Does nothing if the process has ended.
	 * @param message the message
	 */
	void send(Message message) {
		try {
			OutputStream input = this.process.getOutputStream();
			input.write((message.line() + "\n").getBytes(StandardCharsets.UTF_8));
			input.flush();
		}
		catch (IOException ex) {
			logger.debug("The dqlite node process {} does not accept messages", pid(), ex);
		}
	}

	/**
	 * Wait until the process has ended.
	 * @throws InterruptedException if this thread is interrupted
	 */
	void awaitEnd() throws InterruptedException {
		this.process.waitFor();
		// the last lines of its output may still be on the way
		this.reader.join(TimeUnit.SECONDS.toMillis(1));
		closeTasks();
	}

	/**
	 * Wait until the process has ended, or the timeout expires.
	 * @param timeout how long to wait
	 * @return whether it has ended
	 * @throws InterruptedException if this thread is interrupted
	 */
	boolean awaitEnd(Duration timeout) throws InterruptedException {
		return this.process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
	}

	/**
	 * Kill the process with SIGKILL.
	 */
	void kill() {
		this.process.destroyForcibly();
		closeTasks();
	}

	private void closeTasks() {
		this.reading.close();
		this.storeCalls.close();
		this.threads.close();
	}

	/**
	 * Return why the node in the process is suspended.
	 * @return a description of the problem, or {@code null} if there is none
	 */
	@Nullable String problem() {
		return this.problem;
	}

	@Nullable String diskWarning() {
		return this.diskWarning;
	}

	@Nullable ArchiveStatus archiveStatus() {
		ArchiveStatus last = this.archiveStatus;
		return (last == null || isAlive()) ? last : new ArchiveStatus(last.lag(), last.spoolBytes(), last.gaps(),
				"The process of the node is not running.");
	}

	long pid() {
		return this.process.pid();
	}

	boolean isAlive() {
		return this.process.isAlive();
	}

	/**
	 * Return how long the process has been running.
	 */
	Duration age() {
		return Duration.ofNanos(System.nanoTime() - this.startNanos);
	}

	/**
	 * Describe how the process ended, with the last lines of its output.
	 * @return the end of a sentence, and further sentences
	 */
	String end() {
		int status = this.process.exitValue();
		String how = (status > SIGNAL) ? "by signal " + (status - SIGNAL) : "with status " + status;
		List<String> words = new ArrayList<>(new ArrayDeque<>(this.lastLines));
		return words.isEmpty() ? how + " without any output."
				: how + ". Its last output:" + System.lineSeparator() + String.join(System.lineSeparator(), words);
	}

}
