package io.github.dqlite4j.jdbc.internal.sqlite;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

import io.github.dqlite4j.client.internal.RecordFormat;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Checks what no query shows of an index: that the sizes in the header of each entry add
 * up to the entry's size.
 * <p>
 * A query reads the keys from the beginning of an entry, and the rowid from its end. If a
 * size is wrong, they overlap, and may still have the right values: the rowid
 * {@code 0x62} reads the same in three bytes if the key before it ends with two zeros. A
 * search reads the rowid from the beginning too, and would miss that entry.
 */
final class IndexPages {

	private static final int CELL_COUNT = 3;

	private static final int LEAF_HEADER = 8;

	private static final int CHILD_POINTER = 4;

	private IndexPages() {
	}

	/**
	 * Return whether all entries of an index are well-formed.
	 * @param values the number of values in an entry, with the rowid
	 */
	static boolean areWellFormed(Connection sqlite, Path file, String index, int values)
			throws SQLException, IOException {
		try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "r");
				Statement statement = sqlite.createStatement();
				ResultSet pages = statement.executeQuery("SELECT pgoffset, pgsize, pagetype = 'leaf' FROM dbstat"
						+ " WHERE pagetype <> 'overflow' AND name = " + Quoting.literal(index))) {
			while (pages.next()) {
				byte[] page = new byte[pages.getInt(2)];
				bytes.seek(pages.getLong(1));
				bytes.readFully(page);
				if (!isWellFormed(ByteBuffer.wrap(page), pages.getBoolean(3), values)) {
					return false;
				}
			}
			return true;
		}
	}

	/**
	 * A page above the leaves has a pointer to a child at the end of its header, and at
	 * the beginning of each cell. A header that continues on an overflow page is misread,
	 * which only costs the time of SQLite's own check.
	 */
	private static boolean isWellFormed(ByteBuffer page, boolean leaf, int values) {
		int pointer = leaf ? 0 : CHILD_POINTER;
		try {
			for (int cell = 0; cell < page.getChar(CELL_COUNT); cell++) {
				page.position(page.getChar(LEAF_HEADER + pointer + cell * Character.BYTES) + pointer);
				long size = RecordFormat.readVarint(page);
				int start = page.position();
				long header = RecordFormat.readVarint(page);
				long body = 0;
				for (int i = 0; i < values; i++) {
					body += RecordFormat.sizeOf(RecordFormat.readVarint(page));
				}
				if (page.position() - start != header || header + body != size) {
					return false;
				}
			}
			return true;
		}
		catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException ex) {
			return false;
		}
	}

}
