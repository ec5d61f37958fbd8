package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The logs that this node has uploaded and not yet merged, as far as they fit into a
 * little memory. They spare a quiet cluster one download for each upload. Thread-safe.
 */
final class RecentLogs {

	private static final long MOST_BYTES = 2 << 20;

	private static final int MOST_LOGS = 4096;

	private final Map<Item, byte[]> contents = new ConcurrentHashMap<>();

	void add(Item log, Path file) throws IOException {
		if (this.contents.size() < MOST_LOGS
				&& this.contents.keySet().stream().mapToLong(Item::size).sum() + log.size() <= MOST_BYTES) {
			this.contents.put(log, Files.readAllBytes(file));
		}
	}

	/**
	 * Write a log to a file, and return {@code false} if it is not here.
	 */
	boolean copy(Item log, Path file) throws IOException {
		byte[] content = this.contents.get(log);
		if (content != null) {
			Files.write(file, content);
		}
		return content != null;
	}

	void forget(long upTo) {
		this.contents.keySet().removeIf((log) -> log.last() <= upTo);
	}

}
