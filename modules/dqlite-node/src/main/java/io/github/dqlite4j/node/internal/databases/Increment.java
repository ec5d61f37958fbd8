package io.github.dqlite4j.node.internal.databases;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;

import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.node.internal.raft.Entry;
import io.github.dqlite4j.node.internal.raft.PageChange;

/**
 * Reads an incremental base, which {@link ChangedPages} writes: how each changed database
 * derives from those of an earlier base, and then the changed pages.
 */
public final class Increment {

	/** Stands in place of the number of a page if a {@link PageChange} follows. */
	static final int PARTIAL = 0;

	private Increment() {
	}

	/**
	 * Turn the databases of the earlier base into those of this one.
	 * @throws PageChange.MismatchException if it does not fit them
	 */
	public static void apply(CheckedFile file, DatabaseFiles files) throws IOException {
		try (InputStream stored = file.input(); DataInputStream in = open(stored)) {
			List<Change> changes = readChanges(in);
			files.derive(changes);
			byte[] page = new byte[Entry.PAGE_SIZE];
			for (Change change : changes) {
				for (int i = 0; i < change.pages(); i++) {
					int number = in.readInt();
					if (number == PARTIAL) {
						patch(files, change.name(), PageChange.read(in));
					}
					else {
						in.readFully(page);
						files.write(change.name(), number, page);
					}
				}
			}
		}
	}

	private static void patch(DatabaseFiles files, String name, PageChange change) throws IOException {
		files.patch(name, change);
		if (change.number() == 1) {
			files.resizeByFirstPage(name);
		}
	}

	/**
	 * Read all of an incremental base.
	 * @throws IOException if it is damaged
	 */
	public static void verify(CheckedFile file) throws IOException {
		try (InputStream stored = file.input(); DataInputStream in = open(stored)) {
			for (long left = readChanges(in).stream().mapToLong(Change::pages).sum(); left > 0; left--) {
				if (in.readInt() == PARTIAL) {
					PageChange.read(in);
				}
				else {
					in.skipNBytes(Entry.PAGE_SIZE);
				}
			}
			if (in.read() >= 0) {
				throw new IOException("An incremental base has more pages than it lists");
			}
		}
	}

	private static DataInputStream open(InputStream stored) throws IOException {
		return new DataInputStream(
				new BufferedInputStream(new GZIPInputStream(stored, EntryTarget.BUFFER), EntryTarget.BUFFER));
	}

	private static List<Change> readChanges(DataInputStream in) throws IOException {
		List<Change> changes = new ArrayList<>();
		for (int left = in.readInt(); left > 0; left--) {
			changes.add(new Change(in.readUTF(), in.readUTF(), in.readLong(), in.readLong(), in.readInt()));
		}
		return changes;
	}

	/**
	 * How a database derives from the earlier base.
	 *
	 * @param name its name
	 * @param origin the database there with which it begins, or an empty text
	 * @param kept how many of that one's pages it keeps at most
	 * @param size the pages to which it then grows with zeros, or -1
	 * @param pages the number of its changed pages
	 */
	record Change(String name, String origin, long kept, long size, int pages) {

		void write(DataOutputStream out) throws IOException {
			out.writeUTF(this.name);
			out.writeUTF(this.origin);
			out.writeLong(this.kept);
			out.writeLong(this.size);
			out.writeInt(this.pages);
		}

	}

}
