package io.github.dqlite4j.node.internal.databases;

import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.github.dqlite4j.node.internal.raft.Entry;
import io.github.dqlite4j.node.internal.raft.PageChange;
import io.github.dqlite4j.node.internal.spool.Spool;

/**
 * Sums up the entries after a base as an {@link Increment}, without the content of that
 * base. The last version of each changed page lies in a sparse file of the spool, and
 * takes two bits of memory.
 * <p>
 * A page is partial if the entries have only changed some bytes of it. A second sparse
 * file then has its mask: the last checksum, and a bit for each byte that is known. The
 * increment gets one {@link PageChange} with these bytes, which only a restore can check.
 */
public final class ChangedPages extends EntryTarget {

	private static final long ALL = 0xffffffffL;

	private final DatabaseFiles files;

	private final DatabaseFiles masks;

	private final Map<String, Database> databases = new TreeMap<>();

	private final byte[] page = new byte[Entry.PAGE_SIZE];

	private final byte[] mask = new byte[Integer.BYTES + Entry.PAGE_SIZE / Byte.SIZE];

	private long count;

	/** A mask keeps its block of the disk when its page becomes whole. */
	private long masksWritten;

	/**
	 * Begin without changes.
	 */
	public ChangedPages(Spool spool) throws IOException {
		this(spool.temporary().resolveSibling(""));
	}

	private ChangedPages(Path directory) {
		super(directory);
		this.files = new DatabaseFiles(directory);
		this.masks = new DatabaseFiles(directory);
	}

	/**
	 * Return the size of the changed pages, with those of unfinished transactions.
	 */
	public long bytes() throws IOException {
		return this.count * Entry.PAGE_SIZE + unfinishedBytes();
	}

	/**
	 * Return the most that the files take on the disk.
	 */
	public long diskBytes() throws IOException {
		return bytes() + this.masksWritten * Entry.PAGE_SIZE;
	}

	/**
	 * Return whether the increment has only some bytes of any page.
	 */
	public boolean hasPartialPages() {
		return this.databases.values().stream().anyMatch((database) -> !database.partial.isEmpty());
	}

	@Override
	void write(String name, int number, byte[] content) throws IOException {
		BitSet changed = database(name).changed;
		this.count += changed.get(number) ? 0 : 1;
		changed.set(number);
		database(name).partial.clear(number);
		this.files.write(name, number, content);
	}

	@Override
	void patch(String name, PageChange change) throws IOException {
		Database database = database(name);
		int number = change.number();
		boolean isStored = database.changed.get(number);
		if (isStored) {
			this.files.read(name, number, this.page);
		}
		if (change.beginsAsZeros() || isStored && !database.partial.get(number)) {
			change.apply(name, this.page);
			write(name, number, this.page);
			return;
		}
		BitSet known = change.copyRuns(this.page);
		if (isStored) {
			known.or(BitSet.valueOf(readMask(name, number).position(Integer.BYTES)));
		}
		else {
			this.masksWritten++;
		}
		Arrays.fill(this.mask, (byte) 0);
		ByteBuffer.wrap(this.mask).putInt(change.checksum()).put(known.toByteArray());
		this.masks.write(name, number, this.mask);
		this.files.write(name, number, this.page);
		this.count += isStored ? 0 : 1;
		database.changed.set(number);
		database.partial.set(number);
	}

	/**
	 * A partial page 1 may have only a byte of the size. {@link Increment} then resizes.
	 */
	@Override
	void resizeByFirstPage(String name) throws IOException {
		if (!database(name).partial.get(1)) {
			this.files.read(name, 1, this.page);
			resize(name, sizeIn(this.page));
		}
	}

	private ByteBuffer readMask(String name, int number) throws IOException {
		this.masks.read(name, number, this.mask);
		return ByteBuffer.wrap(this.mask);
	}

	private PageChange readPartial(String name, int number) throws IOException {
		this.files.read(name, number, this.page);
		ByteBuffer stored = readMask(name, number);
		int checksum = stored.getInt();
		return PageChange.of(number, checksum, this.page, BitSet.valueOf(stored));
	}

	@Override
	void resize(String name, long pages) throws IOException {
		if (pages == 0) {
			replace(name, new Database(""));
			return;
		}
		Database database = database(name);
		database.kept = Math.min(database.kept, pages);
		database.size = pages;
		BitSet changed = database.changed;
		if (changed.length() > pages + 1) {
			this.count -= changed.get((int) pages + 1, changed.length()).cardinality();
			changed.clear((int) pages + 1, changed.length());
			database.partial.and(changed);
			this.files.resize(name, pages);
		}
	}

	@Override
	void copy(String source, String target) throws IOException {
		Database original = this.databases.getOrDefault(source, new Database(source));
		Database copy = new Database(original.origin);
		copy.kept = original.kept;
		copy.size = original.size;
		replace(target, copy);
		for (int number = original.next(0); number > 0; number = original.next(number)) {
			if (original.partial.get(number)) {
				patch(target, readPartial(source, number));
			}
			else {
				this.files.read(source, number, this.page);
				write(target, number, this.page);
			}
		}
	}

	private Database database(String name) {
		return this.databases.computeIfAbsent(name, Database::new);
	}

	private void replace(String name, Database database) throws IOException {
		Database old = this.databases.put(name, database);
		this.count -= (old != null) ? old.changed.cardinality() : 0;
		this.files.remove(name);
		this.masks.remove(name);
	}

	/**
	 * Write the content of the increment, before its compression.
	 */
	public void writeTo(DataOutputStream out) throws IOException {
		out.writeInt(this.databases.size());
		for (Map.Entry<String, Database> each : this.databases.entrySet()) {
			Database database = each.getValue();
			new Increment.Change(each.getKey(), database.origin, database.kept, database.size,
					database.changed.cardinality())
				.write(out);
		}
		for (Map.Entry<String, Database> each : this.databases.entrySet()) {
			for (int number = each.getValue().next(0); number > 0; number = each.getValue().next(number)) {
				if (each.getValue().partial.get(number)) {
					out.writeInt(Increment.PARTIAL);
					readPartial(each.getKey(), number).write(out);
				}
				else {
					this.files.read(each.getKey(), number, this.page);
					out.writeInt(number);
					out.write(this.page);
				}
			}
		}
	}

	/**
	 * Delete all files.
	 */
	@Override
	public void close() throws IOException {
		super.close();
		for (DatabaseFiles each : List.of(this.files, this.masks)) {
			for (String name : each.byName().keySet()) {
				each.remove(name);
			}
		}
	}

	/**
	 * The fields are those of {@link Increment.Change}.
	 */
	private static final class Database {

		final String origin;

		final BitSet changed = new BitSet();

		/** Those of the changed pages that have a mask. */
		final BitSet partial = new BitSet();

		long kept = ALL;

		long size = -1;

		Database(String origin) {
			this.origin = origin;
		}

		int next(int number) {
			return this.changed.nextSetBit(number + 1);
		}

	}

}
