package io.github.dqlite4j.node.internal.log;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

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

	private static final String TEMPORARY = "tmp-";

	private static final String INCOMING = "incoming";

	private final Path dataDirectory;

	private final Path directory;

	/** Where the engine links committed segments before it deletes them. */
	private final Path incoming;

	private final long limit;

	private final long leaveFree;

	private final NavigableMap<LogFile, Long> sizes = new ConcurrentSkipListMap<>(
			Comparator.comparingLong(LogFile::last));

	/** The entry up to which the closed segments have been dealt with. */
	private long listed;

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
		Files.createDirectories(own);
		remove(dataDirectory, (path) -> path.startsWith(own) ? path.getFileName().toString().startsWith(TEMPORARY)
				: !own.startsWith(path) && !path.startsWith(this.incoming));
		Files.createDirectories(this.incoming);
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
		if (history != null && Files.isDirectory(incoming.resolveSibling(history))) {
			Files.createDirectories(incoming);
		}
		else if (Files.exists(incoming)) {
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
	 */
	public void update(long done, long committed) throws IOException {
		boolean hasRoom = hasRoomFor(0);
		for (LogFile segment : this.sizes.keySet()) {
			if (segment.last() <= done || !hasRoom) {
				this.sizes.remove(segment);
				Files.deleteIfExists(segment.path());
			}
		}
		takeIncoming(done, hasRoom);
		if (hasRoom && committed > Math.max(done, this.listed)
				&& keepAll(LogFile.segments(this.dataDirectory), done, committed)) {
			this.listed = committed;
		}
	}

	private void takeIncoming(long done, boolean hasRoom) throws IOException {
		createIfMissing(this.incoming);
		List<LogFile> segments = incomingSegments();
		try {
			if (hasRoom) {
				keepAll(segments, done, Long.MAX_VALUE);
			}
		}
		finally {
			for (LogFile segment : segments) {
				Files.deleteIfExists(segment.path());
			}
		}
	}

	/**
	 * Keep the segments that are needed, and return whether they all fit.
	 */
	private boolean keepAll(List<LogFile> segments, long done, long committed) throws IOException {
		for (LogFile segment : segments) {
			if (segment.last() > done && segment.last() <= committed && !this.sizes.containsKey(segment)
					&& !keep(segment)) {
				return false;
			}
		}
		return true;
	}

	private List<LogFile> incomingSegments() throws IOException {
		return Files.isDirectory(this.incoming) ? LogFile.segments(this.incoming) : List.of();
	}

	private void createIfMissing(Path folder) throws IOException {
		if (!Files.isDirectory(folder) && Files.isDirectory(this.dataDirectory)) {
			Files.createDirectories(folder);
		}
	}

	private boolean keep(LogFile segment) throws IOException {
		try {
			long size = Files.size(segment.path());
			if (bytes() + size > this.limit) {
				return false;
			}
			Path kept = Files.move(hold(segment.path()), this.directory.resolve(segment.path().getFileName()),
					StandardCopyOption.ATOMIC_MOVE);
			this.sizes.put(new LogFile(kept, segment.first(), segment.last()), size);
			return true;
		}
		catch (NoSuchFileException ex) {
			// the engine was quicker; the next update looks among the incoming ones
			return true;
		}
	}

	/**
	 * Give a file of the engine a second, temporary name, which the caller deletes.
	 */
	public Path hold(Path file) throws IOException {
		try {
			return Files.createLink(temporary(), file);
		}
		catch (FileSystemException | UnsupportedOperationException ex) {
			requireRoomFor(Files.size(file));
			return Files.copy(file, temporary(), StandardCopyOption.COPY_ATTRIBUTES);
		}
	}

	/**
	 * Return a new name for a file that the caller deletes, or else the next start.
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
					+ " MB of free space to prepare an upload");
		}
	}

	private boolean hasRoomFor(long bytes) {
		return this.dataDirectory.toFile().getUsableSpace() - bytes >= this.leaveFree;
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

}
