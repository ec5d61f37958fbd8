package io.github.dqlite4j.node.internal.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A segment or a snapshot.
 *
 * @param path the file
 * @param first its first entry, which is 1 for a snapshot
 * @param last its last entry
 */
public record LogFile(Path path, long first, long last) {

	private static final Pattern CLOSED = Pattern.compile("\\d{16}-\\d{16}");

	private static final Pattern SNAPSHOT = Pattern.compile("snapshot(-\\d{1,18}){3}");

	/**
	 * Return the closed segments in a directory, oldest first.
	 */
	public static List<LogFile> segments(Path directory) throws IOException {
		return list(directory, CLOSED).map((name) -> new LogFile(directory.resolve(name), part(name, 0), part(name, 1)))
			.toList();
	}

	/**
	 * Return the snapshot with the latest entry in a directory.
	 */
	public static Optional<LogFile> newestSnapshot(Path directory) throws IOException {
		return snapshots(directory).stream().max(Comparator.comparingLong(LogFile::last));
	}

	static List<LogFile> snapshots(Path directory) throws IOException {
		return list(directory, SNAPSHOT).map((name) -> new LogFile(directory.resolve(name), 1, part(name, 2))).toList();
	}

	private static Stream<String> list(Path directory, Pattern kind) throws IOException {
		try (Stream<Path> files = Files.list(directory)) {
			return files.map((file) -> file.getFileName().toString())
				.filter(kind.asMatchPredicate())
				.sorted()
				.toList()
				.stream();
		}
	}

	private static long part(String name, int place) {
		return Long.parseLong(name.split("-")[place]);
	}

	/**
	 * Return whether the file covers an entry.
	 */
	public boolean has(long index) {
		return this.first <= index && index <= this.last;
	}

}
