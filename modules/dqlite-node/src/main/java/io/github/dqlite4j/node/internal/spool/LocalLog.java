package io.github.dqlite4j.node.internal.spool;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

import io.github.dqlite4j.node.internal.raft.Entry;
import io.github.dqlite4j.node.internal.raft.FormatException;
import io.github.dqlite4j.node.internal.raft.LogFile;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.raft.SegmentEntries;
import org.jspecify.annotations.Nullable;

/**
 * The log of a running node, in its data directory and its spool. Callers ask only for
 * committed entries, which never change, though the engine renames and deletes their
 * files at any time. Thread-safe.
 */
public final class LocalLog {

	private static final int PROGRESS_ATTEMPTS = 10;

	private final Path directory;

	private final Spool spool;

	/**
	 * Name the log of a data directory.
	 */
	public LocalLog(Path directory, Spool spool) {
		this.directory = directory;
		this.spool = spool;
	}

	/**
	 * Return the newest snapshot. The node has all entries after it.
	 */
	public Optional<LogFile> snapshot() throws IOException {
		return LogFile.newestSnapshot(this.directory);
	}

	/**
	 * Return the last entry of the newest snapshot, or 0.
	 */
	public long snapshotIndex() throws IOException {
		return snapshot().map(LogFile::last).orElse(0L);
	}

	/**
	 * Return the oldest entry that the node has, or will have.
	 */
	public long first() throws IOException {
		long afterSnapshot = snapshotIndex() + 1;
		return files().stream().mapToLong(LogFile::first).reduce(afterSnapshot, Math::min);
	}

	/**
	 * Return the last entry on the disk, which may not be committed.
	 */
	public long written() throws IOException {
		return progress().last();
	}

	/**
	 * Return the last entry in a closed segment or a snapshot, which may not be
	 * committed.
	 */
	public long closed() throws IOException {
		return progress().closed();
	}

	/**
	 * Pass on entries in their order. This ends early at one that can't be found: it is
	 * gone if a snapshot had it before this call, and is otherwise still being written.
	 * @throws FormatException if a segment is damaged; what was passed on is then void
	 */
	public void read(long from, long to, Entry.Visitor visitor) throws IOException {
		long next = from;
		while (next <= to) {
			long reached = readSegment(next, to, visitor);
			if (reached < next) {
				return;
			}
			next = reached + 1;
		}
	}

	/**
	 * Return the last entry that was read, or 0 to end.
	 */
	private long readSegment(long from, long to, Entry.Visitor visitor) throws IOException {
		for (LogFile file : files()) {
			try (InputStream in = file.has(from) ? open(file) : null) {
				if (in != null) {
					long last = Math.min(to, file.last());
					return new SegmentEntries(in).read(file.first(), from, last, visitor) ? last : 0;
				}
			}
			catch (EOFException | FormatException ex) {
				throw new FormatException("The segment " + file.path() + " is damaged: "
						+ Objects.toString(ex.getMessage(), "it ends early"));
			}
		}
		return 0;
	}

	private @Nullable InputStream open(LogFile file) throws IOException {
		for (Path path : this.spool.locations(file)) {
			try {
				return Files.newInputStream(path);
			}
			catch (NoSuchFileException ex) {
				// the engine has just renamed or deleted it
			}
		}
		return null;
	}

	/**
	 * Only the record of progress says where an open segment begins.
	 */
	private List<LogFile> files() throws IOException {
		RaftDirectory.Extent progress = progress();
		List<LogFile> files = new ArrayList<>(LogFile.segments(this.directory));
		if (progress.openFirst() > 0) {
			files.add(new LogFile(progress.open(), progress.openFirst(), progress.last()));
		}
		files.addAll(this.spool.segments());
		return files;
	}

	private RaftDirectory.Extent progress() throws IOException {
		for (int attempt = 1;; attempt++) {
			try {
				return RaftDirectory.extent(this.directory);
			}
			catch (FormatException ex) {
				// the engine overwrites the file in place
				if (attempt == PROGRESS_ATTEMPTS) {
					throw new IOException("The file " + RaftDirectory.PROGRESS + " can't be read", ex);
				}
			}
		}
	}

}
