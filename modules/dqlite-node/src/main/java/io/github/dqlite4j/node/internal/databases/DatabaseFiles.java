package io.github.dqlite4j.node.internal.databases;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.node.internal.raft.Entry;
import io.github.dqlite4j.node.internal.raft.PageChange;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;

/**
 * The databases of a cluster as SQLite files. The files have numbers, because the name of
 * a database need not be fit for a file.
 */
public final class DatabaseFiles extends EntryTarget {

	private static final int LOG_HEADER = 32;

	private static final int FRAME_HEADER = 24;

	private static final int MOST_OPEN = 32;

	private static final int PAGES_PER_REPORT = 1024;

	/** Until they are closed, also the drafts of a snapshot. */
	private final Map<String, CheckedFile> files = new TreeMap<>();

	private final Set<CheckedFile> open = new HashSet<>();

	private final byte[] page = new byte[Entry.PAGE_SIZE];

	/**
	 * Begin without databases.
	 */
	public DatabaseFiles(Path directory) {
		super(directory);
	}

	/**
	 * Write the databases of a snapshot.
	 * @param progress hears now and then how many of their bytes are written
	 */
	public void load(Path snapshot, LongConsumer progress) throws IOException {
		AtomicLong pages = new AtomicLong();
		RaftDirectory.readSnapshot(snapshot, (name, size, logSize, content) -> {
			for (int number = 1; number <= size / Entry.PAGE_SIZE; number++) {
				content.readFully(this.page);
				write(name, number, this.page);
				if (pages.incrementAndGet() % PAGES_PER_REPORT == 0) {
					progress.accept(pages.get() * Entry.PAGE_SIZE);
				}
			}
			// only old engines put a write-ahead log into a snapshot
			content.skipNBytes(Math.min(logSize, LOG_HEADER));
			for (long at = LOG_HEADER; at < logSize; at += FRAME_HEADER + Entry.PAGE_SIZE) {
				int number = content.readInt();
				content.skipNBytes(FRAME_HEADER - Integer.BYTES);
				content.readFully(this.page);
				write(name, number, this.page);
			}
			if (size > 0 && !RaftDirectory.isDraft(name)) {
				resizeByFirstPage(name);
			}
		});
	}

	/**
	 * Give the databases their origins and sizes in an increment, which has no drafts.
	 * Two databases may have swapped their content, so all copies are made first.
	 */
	void derive(List<Increment.Change> changes) throws IOException {
		close();
		List<Increment.Change> replaced = changes.stream()
			.filter((change) -> !change.origin().equals(change.name()))
			.toList();
		for (Increment.Change change : replaced) {
			copy(change.origin(), change.name() + RaftDirectory.DRAFT);
		}
		for (Increment.Change change : replaced) {
			remove(change.name());
			commitDraft(change.name());
		}
		for (Increment.Change change : changes) {
			if (this.files.containsKey(change.name()) && file(change.name()).size() > change.kept() * Entry.PAGE_SIZE) {
				resize(change.name(), change.kept());
			}
			if (change.size() >= 0) {
				resize(change.name(), change.size());
			}
		}
	}

	void read(String name, int number, byte[] content) throws IOException {
		file(name).read((number - 1L) * Entry.PAGE_SIZE, content, 0, content.length);
	}

	@Override
	void write(String name, int number, byte[] content) throws IOException {
		file(name).write((number - 1L) * Entry.PAGE_SIZE, content, 0, content.length);
	}

	@Override
	void patch(String name, PageChange change) throws IOException {
		if (!change.beginsAsZeros()) {
			try {
				read(name, change.number(), this.page);
			}
			catch (EOFException ex) {
				// the checksum decides whether the file is too short
				Arrays.fill(this.page, (byte) 0);
			}
		}
		change.apply(name, this.page);
		write(name, change.number(), this.page);
	}

	@Override
	void resizeByFirstPage(String name) throws IOException {
		read(name, 1, this.page);
		resize(name, sizeIn(this.page));
	}

	@Override
	void resize(String name, long pages) throws IOException {
		if (pages == 0) {
			remove(name);
		}
		else {
			file(name).setSize(pages * Entry.PAGE_SIZE);
		}
	}

	@Override
	void copy(String source, String target) throws IOException {
		remove(target);
		CheckedFile file = this.files.get(source);
		if (file != null) {
			try (OutputStream out = file(target).output()) {
				file.copyTo(out);
			}
		}
	}

	@Override
	boolean hasDraft(String name) {
		return this.files.containsKey(name + RaftDirectory.DRAFT);
	}

	@Override
	void commitDraft(String name) throws IOException {
		CheckedFile draft = this.files.get(name + RaftDirectory.DRAFT);
		if (draft != null) {
			remove(name);
			this.files.remove(name + RaftDirectory.DRAFT);
			this.files.put(name, draft);
		}
	}

	@Override
	void dropDraft(String name) throws IOException {
		remove(name + RaftDirectory.DRAFT);
	}

	private CheckedFile file(String name) throws IOException {
		CheckedFile file = this.files.get(name);
		if (file == null) {
			file = CheckedFile.createForPages(createFile());
			this.files.put(name, file);
		}
		if (this.open.size() == MOST_OPEN && !this.open.contains(file)) {
			closeFiles();
		}
		this.open.add(file);
		return file;
	}

	/**
	 * Delete a database if it exists.
	 */
	public void remove(String name) throws IOException {
		closeFiles();
		CheckedFile file = this.files.remove(name);
		if (file != null) {
			Files.delete(file.path());
		}
	}

	/**
	 * Return the file of each database, once they are closed.
	 */
	public Map<String, CheckedFile> byName() {
		return new TreeMap<>(this.files);
	}

	@Override
	public void close() throws IOException {
		closeFiles();
		super.close();
		for (String name : List.copyOf(this.files.keySet())) {
			if (RaftDirectory.isDraft(name)) {
				remove(name);
			}
		}
	}

	private void closeFiles() throws IOException {
		for (CheckedFile file : this.open) {
			file.close();
		}
		this.open.clear();
	}

}
