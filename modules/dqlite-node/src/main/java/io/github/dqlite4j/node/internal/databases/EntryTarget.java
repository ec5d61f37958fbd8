package io.github.dqlite4j.node.internal.databases;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.node.internal.raft.Entry;
import io.github.dqlite4j.node.internal.raft.FormatException;
import io.github.dqlite4j.node.internal.raft.PageChange;
import io.github.dqlite4j.node.internal.spool.Spool;

/**
 * Databases to which entries are applied as the engine does.
 * <p>
 * The engine writes the parts of a large transaction to a draft, which is a copy of the
 * database. Here they are appended to a scratch file, which the last part applies. So a
 * transaction costs in proportion to its own size.
 */
public abstract class EntryTarget implements Closeable {

	static final int BUFFER = 1 << 16;

	private final Path directory;

	/** The scratch file of each database with an unfinished transaction. */
	private final Map<String, CheckedFile> parts = new HashMap<>();

	private final byte[] page = new byte[Entry.PAGE_SIZE];

	EntryTarget(Path directory) {
		this.directory = directory;
	}

	/**
	 * Apply the next entry.
	 * @throws FormatException if it is a part of a transaction whose beginning is unknown
	 * @throws PageChange.MismatchException if it does not fit the pages; the databases
	 * then have a part of it, and must be dropped
	 */
	public void apply(Entry entry, Entry.Pages pages) throws IOException {
		Entry.Part part = entry.part();
		if (part != null) {
			applyPart(entry, part, pages);
			return;
		}
		if (entry.kind() == Entry.Kind.CHANGES) {
			applyChanges(entry, pages);
			return;
		}
		if (entry.kind() == Entry.Kind.COPY && !entry.source().equals(entry.database())) {
			copy(entry.source(), entry.database());
		}
		long size = -1;
		for (int i = 0; i < entry.pages(); i++) {
			int number = pages.next(this.page);
			write(entry.database(), number, this.page);
			size = (number == 1) ? sizeIn(this.page) : size;
		}
		if (size >= 0) {
			resize(entry.database(), size);
		}
	}

	static long sizeIn(byte[] firstPage) {
		return Integer.toUnsignedLong(ByteBuffer.wrap(firstPage).getInt(Entry.SIZE_OFFSET));
	}

	private void applyChanges(Entry entry, Entry.Pages pages) throws IOException {
		boolean hasFirstPage = false;
		for (int i = 0; i < entry.pages(); i++) {
			PageChange change = pages.nextChange();
			patch(entry.database(), change);
			hasFirstPage |= change.number() == 1;
		}
		if (hasFirstPage) {
			resizeByFirstPage(entry.database());
		}
	}

	private void applyPart(Entry entry, Entry.Part part, Entry.Pages pages) throws IOException {
		String name = entry.database();
		if (part.isFirst() || entry.pages() == 0) {
			dropParts(name);
			dropDraft(name);
		}
		if (entry.pages() == 0) {
			return;
		}
		CheckedFile file = this.parts.get(name);
		if (file == null) {
			if (!part.isFirst() && !hasDraft(name)) {
				throw new FormatException("The entry " + entry.index() + " continues a transaction of the database "
						+ name + " whose first part is missing");
			}
			file = CheckedFile.create(createFile());
			this.parts.put(name, file);
		}
		append(file, entry.pages(), pages);
		if (part.isLast()) {
			commitDraft(name);
			resize(name, part.size());
			writeAll(file, name, part.size());
			dropParts(name);
		}
	}

	private void append(CheckedFile file, int count, Entry.Pages pages) throws IOException {
		try (DataOutputStream out = new DataOutputStream(file.output())) {
			for (int i = 0; i < count; i++) {
				out.writeInt(pages.next(this.page));
				out.write(this.page);
			}
		}
	}

	private void writeAll(CheckedFile file, String name, long size) throws IOException {
		try (DataInputStream in = new DataInputStream(file.input())) {
			for (long left = file.size(); left > 0; left -= Integer.BYTES + Entry.PAGE_SIZE) {
				int number = in.readInt();
				in.readFully(this.page);
				if (Integer.toUnsignedLong(number) <= size) {
					write(name, number, this.page);
				}
			}
		}
	}

	private void dropParts(String name) throws IOException {
		CheckedFile file = this.parts.remove(name);
		if (file != null) {
			Files.delete(file.path());
		}
	}

	long unfinishedBytes() throws IOException {
		long bytes = 0;
		for (CheckedFile file : this.parts.values()) {
			bytes += file.size();
		}
		return bytes;
	}

	/**
	 * In a spool, the next start removes files of such names.
	 */
	Path createFile() throws IOException {
		return Files.createTempFile(this.directory, Spool.TEMPORARY, ".db");
	}

	abstract void write(String name, int number, byte[] content) throws IOException;

	abstract void patch(String name, PageChange change) throws IOException;

	/**
	 * Give a database the size in its page 1. SQLite may leave the last pages unwritten.
	 */
	abstract void resizeByFirstPage(String name) throws IOException;

	/**
	 * Cut a database, or grow it with zeros. Without pages, it is deleted.
	 */
	abstract void resize(String name, long pages) throws IOException;

	/**
	 * Replace a database by another, or delete it if that one does not exist.
	 */
	abstract void copy(String source, String target) throws IOException;

	/**
	 * Return whether a snapshot has brought a draft with the earlier parts.
	 */
	boolean hasDraft(String name) {
		return false;
	}

	/**
	 * Replace a database by such a draft, if it has one.
	 */
	void commitDraft(String name) throws IOException {
	}

	void dropDraft(String name) throws IOException {
	}

	/**
	 * Drop the unfinished transactions.
	 */
	@Override
	public void close() throws IOException {
		for (String name : List.copyOf(this.parts.keySet())) {
			dropParts(name);
		}
	}

}
