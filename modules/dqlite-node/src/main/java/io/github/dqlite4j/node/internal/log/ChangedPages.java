package io.github.dqlite4j.node.internal.log;

import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;

/**
 * Sums up the entries after a base as an {@link Increment}, without the content of that
 * base. The last version of each changed page lies in a sparse file of the spool, and
 * takes one bit of memory.
 */
public final class ChangedPages extends EntryTarget {

	private static final long ALL = 0xffffffffL;

	private final DatabaseFiles files;

	private final Map<String, Database> databases = new TreeMap<>();

	private final byte[] page = new byte[Entry.PAGE_SIZE];

	private long count;

	/**
	 * Begin without changes.
	 */
	public ChangedPages(Spool spool) throws IOException {
		this(spool.temporary().resolveSibling(""));
	}

	private ChangedPages(Path directory) {
		super(directory);
		this.files = new DatabaseFiles(directory);
	}

	/**
	 * Return the size of the changed pages, with those of unfinished transactions.
	 */
	public long bytes() throws IOException {
		return this.count * Entry.PAGE_SIZE + unfinishedBytes();
	}

	@Override
	void write(String name, int number, byte[] content) throws IOException {
		BitSet changed = database(name).changed;
		this.count += changed.get(number) ? 0 : 1;
		changed.set(number);
		this.files.write(name, number, content);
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
			this.files.read(source, number, this.page);
			write(target, number, this.page);
		}
	}

	private Database database(String name) {
		return this.databases.computeIfAbsent(name, Database::new);
	}

	private void replace(String name, Database database) throws IOException {
		Database old = this.databases.put(name, database);
		this.count -= (old != null) ? old.changed.cardinality() : 0;
		this.files.remove(name);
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
				this.files.read(each.getKey(), number, this.page);
				out.writeInt(number);
				out.write(this.page);
			}
		}
	}

	/**
	 * Delete all files.
	 */
	@Override
	public void close() throws IOException {
		super.close();
		for (String name : this.files.byName().keySet()) {
			this.files.remove(name);
		}
	}

	/**
	 * The fields are those of {@link Increment.Change}.
	 */
	private static final class Database {

		final String origin;

		final BitSet changed = new BitSet();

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
