package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What Linux counts for some processes and their descendants.
 */
final class ProcessCounters {

	private static final Pattern FIRST = Pattern.compile("(\\d+)");

	private static final Pattern WRITTEN = Pattern.compile("(?m)^write_bytes: (\\d+)");

	private static final Pattern RECEIVED = Pattern.compile("bytes_received:(\\d+)");

	private static final Pattern SOCKET = Pattern
		.compile(":(?<port>\\d+) +\\S+:(?<peer>\\d+) +users:.*?pid=(?<pid>\\d+).*");

	private final List<Long> pids;

	ProcessCounters(List<Long> parents) {
		this.pids = parents.stream()
			.map((pid) -> ProcessHandle.of(pid).orElseThrow())
			.flatMap((parent) -> Stream.concat(Stream.of(parent), parent.descendants()))
			.map(ProcessHandle::pid)
			.toList();
	}

	/**
	 * Return the bytes written to disk, without the file system's journal. They are one
	 * counter, because a parent inherits the count of a child that ends.
	 * <p>
	 * This is an upper bound. For a write through the page cache, Linux counts the whole
	 * folio, which can have megabytes, although only the changed blocks reach the disk.
	 */
	Map<String, Long> bytesToDisk() throws IOException {
		long sum = 0;
		for (long pid : this.pids) {
			sum += number(WRITTEN, readUnlessEnded(Path.of("/proc/" + pid + "/io")));
		}
		return Map.of("all", sum);
	}

	/**
	 * Return the bytes received by each open TCP socket whose other end also belongs to
	 * these processes. They include the overhead of TLS, but not that of TCP.
	 */
	Map<String, Long> bytesBetween() throws IOException {
		Map<String, Long> received = new HashMap<>();
		List<String> otherEnds = new ArrayList<>();
		Process ss = new ProcessBuilder("ss", "--tcp", "--info", "--numeric", "--processes", "--oneline")
			.redirectError(ProcessBuilder.Redirect.INHERIT)
			.start();
		try (InputStream output = ss.getInputStream()) {
			Matcher socket = SOCKET.matcher(new String(output.readAllBytes(), StandardCharsets.UTF_8));
			while (socket.find()) {
				if (this.pids.contains(Long.valueOf(socket.group("pid")))) {
					received.put(socket.group("port") + " " + socket.group("peer"), number(RECEIVED, socket.group()));
					otherEnds.add(socket.group("peer") + " " + socket.group("port"));
				}
			}
		}
		received.keySet().retainAll(otherEnds);
		return received;
	}

	/**
	 * Return the CPU time of each thread of the JIT compilers in nanoseconds.
	 */
	Map<String, Long> compilerNanos() throws IOException {
		Map<String, Long> nanos = new HashMap<>();
		for (long pid : this.pids) {
			try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
				for (Path thread : threads) {
					if (readUnlessEnded(thread.resolve("comm")).contains("Compiler")) {
						nanos.put(thread.toString(), number(FIRST, readUnlessEnded(thread.resolve("schedstat"))));
					}
				}
			}
			catch (NoSuchFileException ex) {
				// the process has ended
			}
		}
		return nanos;
	}

	private static long number(Pattern pattern, String text) {
		Matcher matcher = pattern.matcher(text);
		return matcher.find() ? Long.parseLong(matcher.group(1)) : 0;
	}

	private static String readUnlessEnded(Path file) throws IOException {
		try {
			return Files.readString(file);
		}
		catch (IOException ex) {
			if (Files.exists(file.getParent())) {
				throw ex;
			}
			return "";
		}
	}

}
