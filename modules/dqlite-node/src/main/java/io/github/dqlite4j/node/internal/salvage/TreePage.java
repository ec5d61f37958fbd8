package io.github.dqlite4j.node.internal.salvage;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.client.internal.RecordFormat;
import io.github.dqlite4j.node.internal.raft.Entry;
import org.jspecify.annotations.Nullable;

/**
 * A page of one of SQLite's B-trees. A tree with row IDs has its rows in the leaves, and
 * only keys above them. The tree of an index or of a table WITHOUT ROWID has a row in
 * each cell of each page. What a cell has no room for is in a chain of overflow pages,
 * each of which begins with the number of the next.
 *
 * @param number its place in the database
 * @param hasRowIds the kind of its tree
 * @param isLeaf whether it has no children
 * @param cells its cells, in order
 * @param lastChild the child after the last cell
 */
record TreePage(int number, boolean hasRowIds, boolean isLeaf, List<Cell> cells, int lastChild) {

	static final int SIZE = Entry.PAGE_SIZE;

	/** What comes before the tree's header in page 1. */
	static final int FILE_HEADER = 100;

	/** The bytes of a row in an overflow page. */
	static final int OVERFLOW = SIZE - Integer.BYTES;

	static final int COUNT_OFFSET = 3;

	static final int LAST_CHILD_OFFSET = 8;

	private static final int INDEX = 2;

	private static final int TABLE = 5;

	private static final int LEAF = 8;

	static byte type(boolean hasRowIds, boolean isLeaf) {
		return (byte) ((hasRowIds ? TABLE : INDEX) | (isLeaf ? LEAF : 0));
	}

	static int headerSize(boolean isLeaf) {
		return LAST_CHILD_OFFSET + (isLeaf ? 0 : Integer.BYTES);
	}

	/**
	 * Return how many bytes of a row are in its cell, by the rule of SQLite's file
	 * format.
	 */
	static int localSize(long size, boolean hasRowIds) {
		int most = hasRowIds ? SIZE - 35 : (SIZE - 12) * 64 / 255 - 23;
		int least = (SIZE - 12) * 32 / 255 - 23;
		long filling = least + (size - least) % OVERFLOW;
		return (int) ((size <= most) ? size : (filling <= most) ? filling : least);
	}

	/**
	 * Parse a page.
	 * @return {@code null} if it is none of a B-tree
	 */
	static @Nullable TreePage parse(int number, byte[] content) {
		ByteBuffer bytes = ByteBuffer.wrap(content);
		int start = (number == 1) ? FILE_HEADER : 0;
		int kind = content[start] & ~LEAF;
		if (kind != INDEX && kind != TABLE) {
			return null;
		}
		boolean isLeaf = (content[start] & LEAF) != 0;
		List<Cell> cells = new ArrayList<>();
		try {
			for (int i = 0; i < bytes.getChar(start + COUNT_OFFSET); i++) {
				bytes.position(bytes.getChar(start + headerSize(isLeaf) + i * Character.BYTES));
				cells.add(readCell(bytes, kind == TABLE, isLeaf));
			}
		}
		catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException ex) {
			// a free page may have any content
			return null;
		}
		return new TreePage(number, kind == TABLE, isLeaf, cells, isLeaf ? 0 : bytes.getInt(start + LAST_CHILD_OFFSET));
	}

	private static Cell readCell(ByteBuffer bytes, boolean hasRowIds, boolean isLeaf) {
		int child = isLeaf ? 0 : bytes.getInt();
		long size = (isLeaf || !hasRowIds) ? RecordFormat.readVarint(bytes) : 0;
		long key = hasRowIds ? RecordFormat.readVarint(bytes) : 0;
		int local = localSize(size, hasRowIds);
		return new Cell(child, key, size, bytes.slice(bytes.position(), local),
				(local < size) ? bytes.getInt(bytes.position() + local) : 0);
	}

	boolean hasRows() {
		return this.isLeaf || !this.hasRowIds;
	}

	/**
	 * A cell.
	 *
	 * @param child the page with the rows before it, or 0
	 * @param key its row ID, or the highest one that its child may have, or 0
	 * @param size the bytes of its row
	 * @param local the beginning of the row
	 * @param overflow the page on which the row continues, or 0
	 */
	record Cell(int child, long key, long size, ByteBuffer local, int overflow) {

		long overflowPages() {
			return (this.size - this.local.limit() + OVERFLOW - 1) / OVERFLOW;
		}

	}

}
