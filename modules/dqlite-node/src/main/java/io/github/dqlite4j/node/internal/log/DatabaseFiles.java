package io.github.dqlite4j.node.internal.log;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

import io.github.dqlite4j.node.raft.RaftDirectory;

/**
 * The databases of a cluster as SQLite files, to which entries are applied as the engine
 * does. The files have numbers, because the name of a database need not be fit for a
 * file.
 */
public final class DatabaseFiles implements Closeable {

	/** Where the first page has the number of pages, which is 0 after a deletion. */
	static final int SIZE_OFFSET = 28;

	private static final int LOG_HEADER = 32;

	private static final int FRAME_HEADER = 24;

	private static final int MOST_OPEN = 32;

	private final Path directory;

	private final Map<String, Path> files = new TreeMap<>();

	private final Map<String, RandomAccessFile> open = new HashMap<>();

	private final byte[] page = new byte[Entry.PAGE_SIZE];

	/**
	 * Begin without databases.
	 */
	public DatabaseFiles(Path directory) {
		this.directory = directory;
	}

	/**
	 * Write the databases of a snapshot.
	 */
	public void load(Path snapshot) throws IOException {
		RaftDirectory.readSnapshot(snapshot, (name, size, logSize, content) -> {
			for (int number = 1; number <= size / Entry.PAGE_SIZE; number++) {
				content.readFully(this.page);
				write(name, number);
			}
			// only old engines put a write-ahead log into a snapshot
			content.skipNBytes(Math.min(logSize, LOG_HEADER));
			for (long at = LOG_HEADER; at < logSize; at += FRAME_HEADER + Entry.PAGE_SIZE) {
				int number = content.readInt();
				content.skipNBytes(FRAME_HEADER - Integer.BYTES);
				content.readFully(this.page);
				write(name, number);
			}
			if (size > 0) {
				resize(name);
			}
		});
	}

	/**
	 * Apply the next entry.
	 */
	public void apply(Entry entry, Entry.Pages pages) throws IOException {
		if (entry.kind() == Entry.Kind.COPY && !entry.source().equals(entry.database())) {
			remove(entry.database());
			Path source = this.files.get(entry.source());
			if (source != null) {
				Files.copy(source, path(entry.database()), StandardCopyOption.REPLACE_EXISTING);
			}
		}
		boolean hasHeader = false;
		for (int i = 0; i < entry.pages(); i++) {
			int number = pages.next(this.page);
			write(entry.database(), number);
			hasHeader |= number == 1;
		}
		if (hasHeader) {
			resize(entry.database());
		}
	}

	private void write(String name, int number) throws IOException {
		RandomAccessFile file = file(name);
		file.seek((number - 1L) * Entry.PAGE_SIZE);
		file.write(this.page);
	}

	private void resize(String name) throws IOException {
		RandomAccessFile file = file(name);
		file.seek(SIZE_OFFSET);
		file.readFully(this.page, 0, Integer.BYTES);
		long size = Integer.toUnsignedLong(ByteBuffer.wrap(this.page).getInt()) * Entry.PAGE_SIZE;
		if (size == 0) {
			remove(name);
		}
		else if (size != file.length()) {
			file.setLength(size);
		}
	}

	private RandomAccessFile file(String name) throws IOException {
		RandomAccessFile file = this.open.get(name);
		if (file == null) {
			if (this.open.size() == MOST_OPEN) {
				close();
			}
			file = new RandomAccessFile(path(name).toFile(), "rw");
			this.open.put(name, file);
		}
		return file;
	}

	private Path path(String name) throws IOException {
		Path path = this.files.get(name);
		if (path == null) {
			path = Files.createTempFile(this.directory, "database-", ".db");
			this.files.put(name, path);
		}
		return path;
	}

	/**
	 * Delete a database if it exists.
	 */
	public void remove(String name) throws IOException {
		close();
		Path path = this.files.remove(name);
		if (path != null) {
			Files.delete(path);
		}
	}

	/**
	 * Return the file of each database.
	 */
	public Map<String, Path> byName() {
		return new TreeMap<>(this.files);
	}

	@Override
	public void close() throws IOException {
		for (RandomAccessFile file : this.open.values()) {
			file.close();
		}
		this.open.clear();
	}

}
