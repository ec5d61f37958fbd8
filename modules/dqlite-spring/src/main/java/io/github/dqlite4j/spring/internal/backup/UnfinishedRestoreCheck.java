package io.github.dqlite4j.spring.internal.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.protocol.DatabaseName;

/**
 * Rejects a backup that was taken during a restore. The table that marks such a database
 * is looked for in the
 * <a href="https://sqlite.org/fileformat2.html#b_tree_pages">pages</a> of a copy, because
 * SQLite may not be on the class path, and a query of the cluster would see another
 * moment.
 *
 * @param next checks the other copies
 */
record UnfinishedRestoreCheck(BackupListener next) implements BackupListener {

	private static final String TABLE = "dqlite_unfinished_restore";

	/** The columns type, name and tbl_name of its row in the schema. */
	private static final byte[] ROW = ("table" + TABLE + TABLE).getBytes(StandardCharsets.US_ASCII);

	private static final int FILE_HEADER = 100;

	private static final byte INTERIOR = 5;

	private static final byte LEAF = 13;

	@Override
	public void complete(DatabaseName database, Path file) throws IOException {
		try (FileChannel channel = FileChannel.open(file)) {
			if (isIn(channel)) {
				throw new IOException("The restore of database '" + database + "' was not finished: run it again");
			}
		}
		this.next.complete(database, file);
	}

	/**
	 * Return whether a SQLite file has the table. Finding damage is left to other checks.
	 */
	private static boolean isIn(FileChannel file) throws IOException {
		ByteBuffer header = ByteBuffer.allocate(FILE_HEADER);
		file.read(header, 0);
		int pageSize = (header.getChar(16) == 1) ? 65536 : header.getChar(16);
		Set<Integer> seen = new HashSet<>();
		Deque<Integer> pages = new ArrayDeque<>(List.of(1));
		while (!pages.isEmpty()) {
			int number = pages.remove();
			if (number > 0 && seen.add(number)) {
				ByteBuffer page = ByteBuffer.allocate(pageSize);
				file.read(page, (number - 1L) * pageSize);
				if (isIn(page, (number == 1) ? FILE_HEADER : 0, pages)) {
					return true;
				}
			}
		}
		return false;
	}

	private static boolean isIn(ByteBuffer page, int start, Deque<Integer> children) {
		try {
			byte type = page.get(start);
			if (type == INTERIOR) {
				children.add(page.getInt(start + 8));
			}
			for (int cell = 0; cell < page.getChar(start + 3); cell++) {
				if (type == INTERIOR) {
					children.add(page.getInt(page.getChar(start + 12 + 2 * cell)));
				}
				else if (type == LEAF && isMarker(page.array(), page.getChar(start + 8 + 2 * cell))) {
					return true;
				}
			}
			return false;
		}
		catch (IndexOutOfBoundsException ex) {
			return false;
		}
	}

	/**
	 * A cell has its size, its rowid, a header that begins with its own length, and
	 * values.
	 */
	private static boolean isMarker(byte[] page, int cell) {
		int header = afterVarint(page, afterVarint(page, cell));
		int values = header + page[header];
		return values + ROW.length <= page.length
				&& Arrays.equals(page, values, values + ROW.length, ROW, 0, ROW.length);
	}

	private static int afterVarint(byte[] page, int start) {
		int at = start;
		while (page[at] < 0) {
			at++;
		}
		return at + 1;
	}

}
