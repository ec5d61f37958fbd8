package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.github.dqlite4j.client.internal.CheckedFile;
import org.jspecify.annotations.Nullable;

/**
 * The logs that this node has uploaded and not yet merged, as far as they fit into a
 * little memory. They spare a quiet cluster one download for each upload. Thread-safe.
 */
final class RecentLogs {

	private static final long MOST_BYTES = 2 << 20;

	private static final int MOST_LOGS = 4096;

	private final Map<Item, byte[]> contents = new ConcurrentHashMap<>();

	void add(Item log, CheckedFile file) throws IOException {
		if (this.contents.size() < MOST_LOGS
				&& this.contents.keySet().stream().mapToLong(Item::size).sum() + log.size() <= MOST_BYTES) {
			try (InputStream in = file.input()) {
				this.contents.put(log, in.readAllBytes());
			}
		}
	}

	/**
	 * Write a log to a file, or return {@code null} if it is not here.
	 */
	@Nullable CheckedFile copy(Item log, Path file) throws IOException {
		byte[] content = this.contents.get(log);
		if (content == null) {
			return null;
		}
		try (CheckedFile copy = CheckedFile.create(file)) {
			copy.write(0, content, 0, content.length);
			return copy;
		}
	}

	void forget(long upTo) {
		this.contents.keySet().removeIf((log) -> log.last() <= upTo);
	}

}
