package io.github.dqlite4j.node.internal.store;

import java.io.IOException;
import java.util.Map;

import io.github.dqlite4j.node.archive.ArchiveStore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store of a node's archive.
 *
 * @param store the store, or {@code null} if the node has no archive
 * @param isOwn whether it was opened for the node, and ends with it
 */
public record NodeStore(@Nullable ArchiveStore store, boolean isOwn) implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(NodeStore.class);

	/**
	 * Take the application's store, or else open that of a URL.
	 * @param given the application's store, or {@code null}
	 * @param url the URL, or an empty text
	 * @throws IllegalArgumentException if the URL can't be used
	 */
	public static NodeStore of(@Nullable ArchiveStore given, String url) {
		return (given != null || url.isEmpty()) ? new NodeStore(given, false)
				: new NodeStore(ArchiveStore.open(url, Map.of()), true);
	}

	@Override
	public void close() {
		try {
			if (this.isOwn && this.store != null) {
				this.store.close();
			}
		}
		catch (IOException ex) {
			logger.warn("The archive {} can't be closed", this.store, ex);
		}
	}

}
