package io.github.dqlite4j.node.internal.directory;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps data off file systems that vanish: those in memory, and the writable layer of a
 * container. A developer's container has such a layer too, so the callers only check a
 * node that looks deployed.
 */
public final class VolatileStorage {

	private static final Logger logger = LoggerFactory.getLogger(VolatileStorage.class);

	private static final String LAYER = "a container's layer, which is deleted with the container";

	private static final String DISPOSABLE = "If the data may be lost, as in a test, set"
			+ " spring.datasource.dqlite.node.disposable=true, or give the server --disposable true.";

	private VolatileStorage() {
	}

	/**
	 * Refuse a new database on such a file system. Changes nothing.
	 * @param directory the data directory, which need not exist
	 * @param deployment why the data is expected to last, as a clause such as "the node
	 * listens on 10.0.0.1:9001"
	 * @return a warning if the directory has data that will vanish, or else {@code null}
	 * @throws NodeStartException if it has no data yet, and would lose it
	 */
	public static @Nullable String check(Path directory, String deployment) throws NodeStartException {
		Path path = directory.toAbsolutePath().normalize();
		try {
			String fileSystem = describe(path);
			if (fileSystem == null) {
				return null;
			}
			String problem = "The data directory " + path + " is on " + fileSystem + ".";
			if (DataDirectory.isUnused(path)) {
				throw new NodeStartException(Reason.DATA_DIRECTORY_NOT_USABLE,
						problem + " No database was created there, because " + deployment + ".",
						"Mount a persistent volume there, or set data-dir to a directory on one. " + DISPOSABLE);
			}
			String warning = problem + " Stop the node, and move the directory to a persistent volume. " + DISPOSABLE;
			logger.warn("{}", warning);
			return warning;
		}
		catch (NodeStartException ex) {
			throw ex;
		}
		catch (IOException ex) {
			throw DataDirectory.notWritable(path, ex);
		}
	}

	private static @Nullable String describe(Path path) throws IOException {
		Path existing = path;
		while (!Files.exists(existing) && existing.getParent() != null) {
			existing = existing.getParent();
		}
		FileStore store = Files.getFileStore(existing);
		String kind = switch (store.type()) {
			case "tmpfs", "ramfs", "devtmpfs" -> "a file system in memory, which a restart empties";
			case "overlay", "fuse.fuse-overlayfs", "aufs" -> LAYER;
			// gVisor may give this type to the layer, but also gives it to volumes
			case "9p" -> store.equals(Files.getFileStore(Path.of("/"))) ? LAYER : null;
			default -> null;
		};
		return (kind != null) ? kind + " (" + store.type() + ")" : null;
	}

}
