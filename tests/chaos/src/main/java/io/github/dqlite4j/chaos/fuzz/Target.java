package io.github.dqlite4j.chaos.fuzz;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.NodeProcess.Program;
import io.github.dqlite4j.testing.TemporaryDirectory;
import org.jspecify.annotations.Nullable;

/**
 * The node that gets the statements, in a process of its own with limited memory.
 */
final class Target implements AutoCloseable {

	private static final int MOST_MEGABYTES = 2048;

	private static final int MILLISECONDS_PER_TICK = 10;

	private final Path directory;

	private final NodeProcess node;

	/**
	 * Start a node.
	 * @param parent where its files are kept until it is closed
	 * @param sanitized the directory of the engine with sanitizers, or {@code null} for
	 * the usual engine
	 */
	Target(Path parent, @Nullable Path sanitized) throws IOException {
		this.directory = Files.createTempDirectory(Files.createDirectories(parent), "node").toAbsolutePath();
		List<String> arguments = new ArrayList<>(List.of("--statement-memory", "64MB", "--transaction-size", "16MB"));
		List<String> wrapper = List.of("sh", "-c", "ulimit -d " + MOST_MEGABYTES * 1024 + " && exec \"$@\"", "sh");
		if (sanitized != null) {
			// AddressSanitizer reserves more than any ulimit allows. The JVM handles some
			// signals itself.
			String options = "log_path=" + this.directory.resolve("report") + ":halt_on_error=1:abort_on_error=1"
					+ ":print_stacktrace=1:detect_leaks=0:handle_segv=0:handle_sigbus=0:handle_sigfpe=0"
					+ ":quarantine_size_mb=64:hard_rss_limit_mb=" + MOST_MEGABYTES;
			wrapper = List.of("env", "ASAN_OPTIONS=" + options, "UBSAN_OPTIONS=" + options,
					"LD_PRELOAD=" + sanitized.resolve("libasan.so") + ":" + sanitized.resolve("libubsan.so"));
			arguments.addAll(List.of("--library", sanitized.resolve("libdqlite.so.0").toString()));
		}
		this.node = NodeProcess.launch(Program.NODE.wrappedBy(wrapper), this.directory.resolve("data"), arguments)
			.awaitReady();
	}

	String address() {
		return this.node.address();
	}

	boolean isAlive() {
		return this.node.isAlive();
	}

	/**
	 * Return the processor time that the node has used, which says more than the clock of
	 * a busy machine. It is zero once the node has ended.
	 */
	Duration work() {
		try {
			return Duration.ofMillis(this.node.cpuTicks() * MILLISECONDS_PER_TICK);
		}
		catch (IOException ex) {
			return Duration.ZERO;
		}
	}

	/**
	 * Return the beginning of each report of a sanitizer or the JVM, and the end of the
	 * node's log.
	 */
	String lastWords() throws IOException {
		List<String> lines = new ArrayList<>();
		try (DirectoryStream<Path> reports = Files.newDirectoryStream(this.directory, "{report.*,*.crash-*}")) {
			for (Path report : reports) {
				new String(Files.readAllBytes(report), StandardCharsets.UTF_8).lines().limit(50).forEach(lines::add);
			}
		}
		List<String> log = this.node.log().lines().toList();
		lines.addAll(log.subList(Math.max(0, log.size() - 15), log.size()));
		return String.join("\n", lines);
	}

	@Override
	public void close() throws IOException {
		this.node.close();
		TemporaryDirectory.remove(this.directory);
	}

}
