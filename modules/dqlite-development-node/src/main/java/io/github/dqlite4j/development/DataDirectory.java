package io.github.dqlite4j.development;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.directory.ClusterFile;
import io.github.dqlite4j.node.internal.disk.OwnerOnly;
import io.github.dqlite4j.protocol.DatabaseName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The locked directory of a development node, with a SQLite file for each database.
 */
final class DataDirectory implements AutoCloseable {

	/** Also tells other kinds of nodes to whom the directory belongs. */
	private static final String LOCK = "development-node.lock";

	/** The identity file of a node with the dqlite engine. */
	private static final String ENGINE_IDENTITY = "dqlite-node.properties";

	private static final String SUFFIX = ".sqlite";

	private static final Logger logger = LoggerFactory.getLogger(DataDirectory.class);

	private final Path path;

	private final FileChannel lock;

	private final Map<DatabaseName, Database> databases = new ConcurrentHashMap<>();

	private final long cluster;

	private DataDirectory(Path path, FileChannel lock, long cluster) {
		this.cluster = cluster;
		this.path = path;
		this.lock = lock;
	}

	static DataDirectory open(Path configured) throws NodeStartException {
		Path path = configured.toAbsolutePath().normalize();
		if (Files.exists(path.resolve(ENGINE_IDENTITY))) {
			throw new NodeStartException(Reason.DATA_DIRECTORY_NOT_USABLE,
					"The data directory " + path + " holds the data of a dqlite node, which a development node cannot"
							+ " read.",
					"Choose another directory. To keep the data, copy it with 'dqlite backup' from a running node"
							+ " and 'dqlite restore' to this one. Nothing was changed.");
		}
		try {
			Files.createDirectories(path);
			FileChannel lock = FileChannel.open(path.resolve(LOCK),
					Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE), OwnerOnly.file(path));
			if (!acquire(lock)) {
				lock.close();
				throw new NodeStartException(Reason.DATA_DIRECTORY_IN_USE,
						"The data directory " + path + " is in use by another development node.",
						"Stop the other node, or give this one its own data directory.");
			}
			try {
				OwnerOnly.closeDataDirectory(path);
				return new DataDirectory(path.toRealPath(), lock, new ClusterFile(path).readOrFound());
			}
			catch (IOException ex) {
				lock.close();
				throw ex;
			}
		}
		catch (NodeStartException ex) {
			throw ex;
		}
		catch (IOException ex) {
			throw new NodeStartException(Reason.DATA_DIRECTORY_NOT_WRITABLE,
					"The data directory " + path + " cannot be created or written: " + ex + ".",
					"Choose a directory that this process may write to.", ex);
		}
	}

	private static boolean acquire(FileChannel lock) throws IOException {
		try {
			return lock.tryLock() != null;
		}
		catch (OverlappingFileLockException ex) {
			// held by a node of this process
			return false;
		}
	}

	long cluster() {
		return this.cluster;
	}

	Path path() {
		return this.path;
	}

	/**
	 * Return a database. The first connection creates its file.
	 */
	Database database(DatabaseName name) {
		return this.databases.computeIfAbsent(name, (key) -> new Database(file(key)));
	}

	/**
	 * Return the names of the databases that have a file.
	 */
	List<String> names() throws IOException {
		try (Stream<Path> files = Files.list(this.path)) {
			return files.map((file) -> file.getFileName().toString())
				.filter((file) -> file.endsWith(SUFFIX))
				.map((file) -> file.substring(0, file.length() - SUFFIX.length()).replace("^", ""))
				.toList();
		}
	}

	/**
	 * Return the file of a database. Names that differ only in case get different files,
	 * even if the file system ignores case.
	 */
	private Path file(DatabaseName name) {
		return this.path.resolve(name.value().replaceAll("[A-Z]", "^$0") + SUFFIX);
	}

	@Override
	public void close() {
		try {
			this.lock.close();
		}
		catch (IOException ex) {
			logger.warn("The lock of the data directory {} cannot be released", this.path, ex);
		}
	}

}
