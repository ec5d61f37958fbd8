package io.github.dqlite4j.node.internal.spool;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.github.dqlite4j.node.internal.disk.OwnerOnly;
import io.github.dqlite4j.node.internal.raft.LogFile;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the closed segments that an archive lacks, after the engine has deleted them.
 * They are hard links, so keeping them costs no reading or writing. One thread calls
 * {@link #update}; the other methods are thread-safe.
 */
public final class Spool {

	/**
	 * The folder in a data directory. It has a folder for the current history.
	 */
	public static final String NAME = "archive-spool";

	public static final String TEMPORARY = "tmp-";

	private static final String INCOMING = "incoming";

	/**
	 * A large spool counts as filling at this size. Later commits are uploaded behind
	 * what it has, so more would soon raise the alarm of a lagging archive.
	 */
	private static final long FILLING = 128L << 20;

	private final Path dataDirectory;

	private final @Nullable Object dataDirectoryKey;

	private final Path directory;

	/** Where the engine links committed segments before it deletes them. */
	private final Path incoming;

	private final long limit;

	private final long leaveFree;

	private final NavigableMap<LogFile, Long> sizes = new ConcurrentSkipListMap<>(
			Comparator.comparingLong(LogFile::last));

	/** Temporary files whose deletion has failed. */
	private final Set<Path> leftovers = ConcurrentHashMap.newKeySet();

	/** The entry up to which the closed segments have been dealt with. */
	private long listed;

	private volatile boolean isFilling;

	/**
	 * Open the spool of a history, and remove those of others.
	 * @param limit the most bytes to keep
	 * @param leaveFree the free bytes of the disk below which nothing is kept
	 */
	public Spool(Path dataDirectory, String history, long limit, long leaveFree) throws IOException {
		Path own = dataDirectory.resolve(NAME).resolve(history);
		this.dataDirectory = dataDirectory;
		this.directory = own;
		this.incoming = own.resolveSibling(INCOMING);
		this.limit = limit;
		this.leaveFree = leaveFree;
		prepareIncoming(dataDirectory, history);
		Files.createDirectories(own, OwnerOnly.directory(own));
		this.dataDirectoryKey = keyOf(dataDirectory);
		remove(dataDirectory, (path) -> path.startsWith(own) ? path.getFileName().toString().startsWith(TEMPORARY)
				: !own.startsWith(path) && !path.startsWith(this.incoming));
		Files.createDirectories(this.incoming, OwnerOnly.directory(this.incoming));
		for (LogFile segment : LogFile.segments(own)) {
			this.sizes.put(segment, Files.size(segment.path()));
		}
	}

	/**
	 * Before the engine starts, let it go on with the spool of its history. What it has
	 * linked for another history is removed: those entries may have the same numbers.
	 * @param history the history to archive, or {@code null} if there is none yet
	 */
	public static void prepareIncoming(Path dataDirectory, @Nullable String history) throws IOException {
		Path incoming = dataDirectory.resolve(NAME).resolve(INCOMING);
		if (history != null && !Files.notExists(incoming.resolveSibling(history))) {
			Files.createDirectories(incoming, OwnerOnly.directory(incoming));
		}
		else if (!Files.notExists(incoming)) {
			remove(dataDirectory, (path) -> path.startsWith(incoming));
		}
	}

	/**
	 * Remove the spool of a node that no longer has an archive.
	 */
	public static void remove(Path dataDirectory) throws IOException {
		if (Files.exists(dataDirectory.resolve(NAME))) {
			remove(dataDirectory, (path) -> true);
		}
	}

	private static void remove(Path dataDirectory, Predicate<Path> which) throws IOException {
		try (Stream<Path> paths = Files.walk(dataDirectory.resolve(NAME))) {
			for (Path path : paths.filter(which).sorted(Comparator.reverseOrder()).toList()) {
				Files.deleteIfExists(path);
			}
		}
	}

	/**
	 * Drop what is no longer needed, and keep new segments. A full spool keeps its oldest
	 * ones, because only those continue the archive.
	 * @param done the last entry that is not needed
	 * @param committed an entry in a closed segment that was committed before this call;
	 * the engine may still replace later ones
	 * @throws IOException if a step has failed. No needed segment is lost by that, and
	 * the next call repeats the step
	 */
	public void update(long done, long committed) throws IOException {
		boolean hasRoom = hasRoomFor(0);
		List<IOException> failures = new ArrayList<>();
		for (LogFile segment : this.sizes.keySet()) {
			if (segment.last() <= done || !hasRoom) {
				attempt(failures, () -> {
					Files.deleteIfExists(segment.path());
					this.sizes.remove(segment);
				});
			}
		}
		for (Path file : this.leftovers) {
			attempt(failures, () -> {
				Files.deleteIfExists(file);
				this.leftovers.remove(file);
			});
		}
		attempt(failures, () -> createIfMissing(this.directory));
		attempt(failures, () -> createIfMissing(this.incoming));
		takeIncoming(hasRoom ? done : Long.MAX_VALUE, failures);
		if (!failures.isEmpty()) {
			throw failures.get(0);
		}
		boolean fits = true;
		if (hasRoom && committed > Math.max(done, this.listed)) {
			fits = keepClosed(done, committed);
			this.listed = fits ? committed : this.listed;
		}
		long bytes = bytes();
		this.isFilling = !fits || bytes > Math.min(FILLING, this.limit / 2) || bytes > 0 && !hasRoomFor(bytes);
	}

	/**
	 * Return whether the last update has found that the spool should be drained: it has
	 * 128 MB, or half of what its limit or the disk allows, or the next segment does not
	 * fit.
	 */
	public boolean isFilling() {
		return this.isFilling;
	}

	/**
	 * A file that can't be changed must not keep the spool from dealing with the others,
	 * or it would grow beyond its limit.
	 */
	private static void attempt(List<IOException> failures, Step step) {
		try {
			step.run();
		}
		catch (IOException ex) {
			failures.add(ex);
		}
	}

	/**
	 * A needed segment counts as kept before it is moved. So a reader finds it in either
	 * place, and one that can't be moved yet counts against the limit.
	 */
	private void takeIncoming(long done, List<IOException> failures) throws IOException {
		boolean fits = true;
		for (LogFile segment : incomingSegments()) {
			LogFile kept = inSpool(segment);
			boolean isNeeded = segment.last() > done;
			if (isNeeded && fits && !this.sizes.containsKey(kept)) {
				long size = Files.size(segment.path());
				fits = bytes() + size <= this.limit;
				if (fits) {
					this.sizes.put(kept, size);
				}
			}
			attempt(failures, () -> {
				if (isNeeded && this.sizes.containsKey(kept)) {
					Files.move(segment.path(), kept.path(), StandardCopyOption.ATOMIC_MOVE);
				}
				// a move onto another link to the same file leaves both names
				Files.deleteIfExists(segment.path());
			});
		}
	}

	/**
	 * Keep the engine's segments that are needed, and return whether they all fit.
	 */
	private boolean keepClosed(long done, long committed) throws IOException {
		for (LogFile segment : LogFile.segments(this.dataDirectory)) {
			if (segment.last() > done && segment.last() <= committed && !this.sizes.containsKey(segment)
					&& !keep(segment)) {
				return false;
			}
		}
		return true;
	}

	private LogFile inSpool(LogFile segment) {
		return new LogFile(this.directory.resolve(segment.path().getFileName()), segment.first(), segment.last());
	}

	private List<LogFile> incomingSegments() throws IOException {
		try {
			return LogFile.segments(this.incoming);
		}
		catch (NoSuchFileException | NotDirectoryException ex) {
			return List.of();
		}
	}

	/**
	 * The mount point of a missing volume must stay empty.
	 */
	private void createIfMissing(Path folder) throws IOException {
		if (!Files.isDirectory(folder) && Files.isDirectory(this.dataDirectory)
				&& Objects.equals(keyOf(this.dataDirectory), this.dataDirectoryKey)) {
			Files.createDirectories(folder, OwnerOnly.directory(folder));
		}
	}

	private static @Nullable Object keyOf(Path directory) throws IOException {
		return Files.readAttributes(directory, BasicFileAttributes.class).fileKey();
	}

	private boolean keep(LogFile segment) throws IOException {
		try {
			long size = Files.size(segment.path());
			if (bytes() + size > this.limit) {
				return false;
			}
			LogFile kept = inSpool(segment);
			Path held = hold(segment.path());
			try {
				Files.move(held, kept.path(), StandardCopyOption.ATOMIC_MOVE);
			}
			finally {
				discard(held);
			}
			this.sizes.put(kept, size);
			return true;
		}
		catch (NoSuchFileException ex) {
			if (!Files.notExists(segment.path())) {
				throw ex;
			}
			// the engine was quicker; the next update looks among the incoming ones
			return true;
		}
	}

	/**
	 * Give a file of the engine a second, temporary name, which the caller discards.
	 */
	public Path hold(Path file) throws IOException {
		try {
			return Files.createLink(temporary(), file);
		}
		catch (FileSystemException | UnsupportedOperationException ex) {
			requireRoomFor(Files.size(file));
			return copy(file);
		}
	}

	private Path copy(Path file) throws IOException {
		Path copy = temporary();
		try (FileChannel channel = FileChannel.open(Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES))) {
			channel.force(true);
			return copy;
		}
		catch (IOException ex) {
			discard(copy);
			throw ex;
		}
	}

	/**
	 * Delete a temporary file. If that fails, {@link #update} repeats it, and reports it.
	 */
	public void discard(Path file) {
		try {
			Files.deleteIfExists(file);
		}
		catch (IOException ex) {
			this.leftovers.add(file);
		}
	}

	/**
	 * Return a new name for a file that the caller discards, or else the next start.
	 */
	public Path temporary() throws IOException {
		createIfMissing(this.directory);
		return file(TEMPORARY + UUID.randomUUID());
	}

	/**
	 * Return the path of a file that lasts as long as the spool.
	 */
	public Path file(String name) {
		return this.directory.resolve(name);
	}

	/**
	 * Check that a large file would not bring the node near its stop for a full disk.
	 */
	public void requireRoomFor(long bytes) throws IOException {
		if (!hasRoomFor(bytes)) {
			throw new IOException("The disk of " + this.dataDirectory + " needs " + ((this.leaveFree + bytes) >> 20)
					+ " MB of free space to prepare an upload. Free some, or enlarge the disk");
		}
	}

	/**
	 * Return whether that check would pass.
	 */
	public boolean hasRoomFor(long bytes) throws IOException {
		// the cheap call returns 0 for an error too, which must not empty the spool
		long free = this.dataDirectory.toFile().getUsableSpace();
		return ((free > 0) ? free : Files.getFileStore(this.dataDirectory).getUsableSpace()) - bytes >= this.leaveFree;
	}

	/**
	 * Return the size of the kept segments.
	 */
	public long bytes() {
		return this.sizes.values().stream().mapToLong(Long::longValue).sum();
	}

	List<LogFile> segments() throws IOException {
		List<LogFile> segments = new ArrayList<>(incomingSegments());
		segments.addAll(this.sizes.keySet());
		return segments;
	}

	/**
	 * Return where a segment may be by now, in the order in which it moves.
	 */
	List<Path> locations(LogFile segment) {
		Path name = segment.path().getFileName();
		return List.of(segment.path(), this.incoming.resolve(name), this.directory.resolve(name));
	}

	@FunctionalInterface
	private interface Step {

		void run() throws IOException;

	}

}
