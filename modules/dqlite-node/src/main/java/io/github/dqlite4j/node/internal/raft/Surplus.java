package io.github.dqlite4j.node.internal.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Estimates the disk space of a stopped node that only its engine can free: a long log,
 * and the draft of a large transaction.
 */
final class Surplus {

	private static final Pattern CLOSED_SEGMENT = Pattern.compile("\\d+-\\d+");

	/** A running node keeps about so much log, however full its disk is. */
	private static final long ORDINARY_LOG = 8L << 20;

	private Surplus() {
	}

	/**
	 * Return the bytes in a data directory, or 0 if its files can't be read.
	 */
	static long of(Path directory) {
		try (Stream<Path> files = Files.list(directory)) {
			List<String> names = files.map((file) -> file.getFileName().toString()).toList();
			long log = names.stream()
				.filter(CLOSED_SEGMENT.asMatchPredicate())
				.mapToLong((name) -> directory.resolve(name).toFile().length())
				.sum();
			Path newest = new Snapshots(directory, names).newestFile();
			return Math.max(log - ORDINARY_LOG, 0) + ((newest != null) ? draftIn(newest) : 0);
		}
		catch (IOException ex) {
			return 0;
		}
	}

	/**
	 * A draft is about as large as its database.
	 */
	private static long draftIn(Path snapshot) throws IOException {
		boolean hasDraft = RaftDirectory.isPaged(snapshot)
				&& RaftDirectory.snapshotDatabases(snapshot).stream().anyMatch(RaftDirectory::isDraft);
		return hasDraft ? RaftDirectory.snapshotContentSize(snapshot) / 2 : 0;
	}

}
