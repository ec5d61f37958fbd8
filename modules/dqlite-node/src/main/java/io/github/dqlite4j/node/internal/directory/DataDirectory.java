package io.github.dqlite4j.node.internal.directory;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.disk.DiskProbe;
import io.github.dqlite4j.node.internal.disk.DiskReserve;
import io.github.dqlite4j.node.internal.disk.DiskSpace;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The locked data directory of a node. Holds the identity file and lock of this library,
 * and the engine's Raft log and snapshots.
 */
public final class DataDirectory implements AutoCloseable {

	/**
	 * The name of the file with the identity of the cluster.
	 */
	public static final String CLUSTER_FILE = "dqlite-node.cluster";

	private static final Logger logger = LoggerFactory.getLogger(DataDirectory.class);

	/**
	 * Term and vote, log segments, snapshots and their pages, temporary files, and the
	 * engine's lock and record of its progress.
	 */
	private static final Pattern ENGINE_FILE = Pattern.compile(
			"metadata[12]|open-\\d+|\\d{16}-\\d{16}|snapshot-.*|pages|tmp-.*|corrupt-.*|dqlite-lock|dqlite-node\\.progress");

	/** Exists in the directory of a development node, which keeps SQLite files. */
	private static final String DEVELOPMENT_NODE = "development-node.lock";

	/** Engine files that contain no log entries. */
	private static final Pattern WITHOUT_ENTRIES = Pattern
		.compile("metadata[12]|pages|tmp-.*|dqlite-lock|dqlite-node\\.progress");

	private final Path path;

	private final Deque<Path> createdDirectories;

	private volatile DirectoryLock lock;

	private final IdentityFile identityFile;

	private final MembersFile membersFile;

	/** Whether no other node knows this node yet. */
	private boolean fresh;

	private DataDirectory(Path path, Deque<Path> createdDirectories, DirectoryLock lock) throws IOException {
		this.path = path;
		this.createdDirectories = createdDirectories;
		this.lock = lock;
		this.identityFile = new IdentityFile(path);
		this.membersFile = new MembersFile(path);
		this.fresh = !Files.exists(path.resolve(IdentityFile.NAME)) && engineFiles().isEmpty();
		if (holdsDevelopmentNode(path)) {
			throw new NodeStartException(Reason.DATA_DIRECTORY_NOT_USABLE,
					"The data directory " + path + " holds the data of a development node, which a dqlite node cannot"
							+ " read.",
					"Choose another directory. To keep the data, copy it with 'dqlite backup' from a running"
							+ " development node and 'dqlite restore' to this one. Nothing was changed.");
		}
	}

	/**
	 * Return whether a development node has used a directory.
	 * @param directory the directory, which need not exist
	 * @return whether it has
	 */
	public static boolean holdsDevelopmentNode(Path directory) {
		return Files.exists(directory.resolve(DEVELOPMENT_NODE));
	}

	/**
	 * Return whether a directory belongs to a node that has founded or joined a cluster,
	 * or to a development node. Changes nothing.
	 * @param directory the directory, which need not exist
	 * @return {@code false} if a start in it may found a cluster
	 */
	public static boolean holdsNode(Path directory) {
		try {
			NodeIdentity identity = new IdentityFile(directory).read();
			return (identity != null) ? identity.state() != NodeIdentity.State.CREATED
					: Stream.of(DEVELOPMENT_NODE, MembersFile.NAME, "metadata1")
						.map(directory::resolve)
						.anyMatch(Files::exists);
		}
		catch (IOException ex) {
			// a start reports the identity that can't be read
			return true;
		}
	}

	/**
	 * Return whether no node has begun to use a directory. Changes nothing.
	 * @param directory the directory, which need not exist
	 * @return {@code false} if it has any file that a start would go on with
	 * @throws IOException if it can't be read
	 */
	public static boolean isUnused(Path directory) throws IOException {
		return !Files.isDirectory(directory) || !holdsNode(directory)
				&& !Files.exists(directory.resolve(IdentityFile.NAME)) && engineFiles(directory).isEmpty();
	}

	/**
	 * Open and lock a data directory. Creates it if necessary.
	 * @param configured the directory
	 * @return the directory
	 * @throws NodeStartException if it cannot be created or written, is locked, or
	 * belongs to a development node
	 */
	public static DataDirectory open(Path configured) throws NodeStartException {
		Path path = configured.toAbsolutePath().normalize();
		Deque<Path> created = new ArrayDeque<>();
		DirectoryLock lock = null;
		boolean opened = false;
		try {
			create(path, created);
			Path real = path.toRealPath();
			lock = DirectoryLock.acquire(real);
			DataDirectory directory = new DataDirectory(real, created, lock);
			opened = true;
			return directory;
		}
		catch (NodeStartException ex) {
			throw ex;
		}
		catch (IOException ex) {
			throw notWritable(path, ex);
		}
		finally {
			if (!opened) {
				discard(lock, created);
			}
		}
	}

	private static void create(Path path, Deque<Path> created) throws IOException {
		Deque<Path> missing = new ArrayDeque<>();
		for (Path each = path; each != null && !Files.exists(each); each = each.getParent()) {
			missing.push(each);
		}
		for (Path each : missing) {
			try {
				Files.createDirectory(each);
				created.push(each);
			}
			catch (FileAlreadyExistsException ex) {
				if (!Files.isDirectory(each)) {
					throw ex;
				}
				// another node of this application has created it concurrently
			}
		}
		if (!Files.isDirectory(path)) {
			throw new NotDirectoryException(path.toString());
		}
	}

	public static NodeStartException notWritable(Path path, IOException ex) {
		String why = String.valueOf(ex.getMessage());
		if (ex instanceof NotDirectoryException || ex instanceof FileAlreadyExistsException) {
			why = why + " is not a directory";
		}
		else if (ex instanceof AccessDeniedException) {
			why = "permission denied on " + why;
		}
		else if (ex instanceof FileSystemException failure && failure.getReason() != null) {
			why = failure.getReason() + ": " + failure.getFile();
		}
		return new NodeStartException(Reason.DATA_DIRECTORY_NOT_WRITABLE,
				"The data directory " + path + " cannot be created or written: " + why + ".",
				"Choose a directory that this process may write to.", ex);
	}

	public Path path() {
		return this.path;
	}

	/**
	 * Return whether the directory held no node when it was opened, and no other node
	 * knows this one.
	 */
	public boolean isFresh() {
		return this.fresh;
	}

	/**
	 * Return whether the path still leads to the directory that was locked.
	 * @throws IOException if the disk does not tell
	 */
	public boolean isInPlace() throws IOException {
		return this.lock.isInPlace();
	}

	/**
	 * Return whether a directory that is not in its place was moved or unmounted, and not
	 * deleted.
	 * @throws IOException if the disk does not tell
	 */
	public boolean existsElsewhere() throws IOException {
		return this.lock.existsAnywhere();
	}

	/**
	 * Lock the directory that has taken the place of this one. Creates it if necessary.
	 * @throws IOException if it cannot be created, or is locked
	 */
	public void lockAgain() throws IOException {
		Files.createDirectories(this.path);
		this.lock = this.lock.renew();
	}

	/**
	 * Try whether the disk works.
	 * @throws IOException if a file cannot be written
	 */
	public void probe() throws IOException {
		DiskProbe.run(this.path);
	}

	public MembersFile membersFile() {
		return this.membersFile;
	}

	public @Nullable NodeIdentity readIdentity() throws NodeStartException {
		try {
			return this.identityFile.read();
		}
		catch (IOException ex) {
			throw notWritable(this.path, ex);
		}
	}

	public void writeIdentity(NodeIdentity identity) throws NodeStartException {
		try {
			this.identityFile.write(identity);
		}
		catch (IOException ex) {
			throw notWritable(this.path, ex);
		}
	}

	public List<Path> engineFiles() throws IOException {
		return engineFiles(this.path);
	}

	private static List<Path> engineFiles(Path directory) throws IOException {
		try (Stream<Path> files = Files.list(directory)) {
			return files.filter((file) -> ENGINE_FILE.matcher(file.getFileName().toString()).matches())
				.sorted()
				.toList();
		}
	}

	/**
	 * Remove the files of a first start that was killed before the log had its first
	 * entry. The engine would otherwise wait to be added to a cluster.
	 * @return {@code true} if there was no log entry, so no cluster was founded
	 * @throws NodeStartException if a file cannot be removed
	 */
	public boolean removeUnfinishedBootstrap() throws NodeStartException {
		try {
			List<Path> files = engineFiles();
			if (!files.stream().allMatch((file) -> WITHOUT_ENTRIES.matcher(file.getFileName().toString()).matches())) {
				return false;
			}
			for (Path file : files) {
				Files.delete(file);
			}
			return true;
		}
		catch (IOException ex) {
			throw notWritable(this.path, ex);
		}
	}

	/**
	 * Reserve disk space, or delete the reserve if none is configured.
	 * @param size the size in bytes; 0 for none
	 * @param disks finds the disk
	 * @param surplus gives the bytes that the node frees once it runs
	 * @return the reserve, or {@code null} for none
	 * @throws NodeStartException if there is not enough space
	 */
	public @Nullable DiskReserve reserve(long size, DiskSpace.Finder disks, LongSupplier surplus)
			throws NodeStartException {
		try {
			DiskReserve reserve = new DiskReserve(this.path, size, disks.find(this.path), surplus);
			if (size == 0) {
				reserve.release();
				return null;
			}
			reserve.take();
			return reserve;
		}
		catch (NodeStartException ex) {
			throw ex;
		}
		catch (IOException ex) {
			throw notWritable(this.path, ex);
		}
	}

	/**
	 * Keep the directory even if the start fails, because other nodes may know this node.
	 */
	public void keep() {
		this.fresh = false;
	}

	/**
	 * Release the directory after a failed start. If the directory held no node before,
	 * also remove the files of this start.
	 */
	public void discard() {
		try {
			if (this.fresh) {
				this.identityFile.delete();
				this.membersFile.delete();
				Files.deleteIfExists(this.path.resolve(CLUSTER_FILE));
				Files.deleteIfExists(this.path.resolve(DiskReserve.NAME));
				for (Path file : engineFiles()) {
					Files.delete(file);
				}
			}
		}
		catch (IOException ex) {
			logger.warn("The start of a node in {} failed, and its files there cannot be removed", this.path, ex);
		}
		discard(this.lock, this.createdDirectories);
	}

	private static void discard(@Nullable DirectoryLock lock, Deque<Path> created) {
		try {
			if (lock != null) {
				lock.discard();
			}
			for (Path directory : created) {
				Files.delete(directory);
			}
		}
		catch (IOException ex) {
			logger.warn("The start of a node failed, and the directories it created cannot be removed: {}", created,
					ex);
		}
	}

	/**
	 * Release the directory after the node has stopped.
	 */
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
