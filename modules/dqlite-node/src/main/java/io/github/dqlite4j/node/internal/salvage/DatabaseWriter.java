package io.github.dqlite4j.node.internal.salvage;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.node.internal.raft.PagedSeed;

/**
 * Writes a new SQLite database from rows that come in their order. Each tree is built
 * from its leaves upwards, and only the last page of each level is in memory.
 */
final class DatabaseWriter {

	private static final int CONTENT_OFFSET = 5;

	private static final int SMALLEST_CELL = 4;

	private final PagedSeed seed;

	/** Page 1 is kept for the root of the schema. */
	private int pages = 1;

	DatabaseWriter(PagedSeed seed) {
		this.seed = seed;
	}

	TreeWriter beginTree(boolean hasRowIds) {
		return new TreeWriter(hasRowIds);
	}

	/**
	 * Write the first page. If the header leaves it too little room for the root of the
	 * schema, it has that as its only child, as in SQLite.
	 */
	void finish(String name, TreeWriter schema, FileHeader header) throws IOException {
		Level root = schema.finishBelowRoot();
		if (root.size + TreePage.FILE_HEADER > TreePage.SIZE) {
			int child = write(root);
			root = new Level(true, false);
			root.lastChild = child;
		}
		byte[] first = root.encode(TreePage.FILE_HEADER);
		header.writeTo(first, this.pages);
		this.seed.write(1, first);
		this.seed.endDatabase(name, this.pages);
	}

	private int allocate() {
		this.pages += (this.pages + 1 == Survey.LOCK_PAGE) ? 2 : 1;
		return this.pages;
	}

	private int write(Level level) throws IOException {
		int number = allocate();
		this.seed.write(number, level.encode(0));
		return number;
	}

	/**
	 * Write a chain of overflow pages, and return the first.
	 */
	private int writeOverflow(long size, InputStream rest) throws IOException {
		int first = allocate();
		int number = first;
		for (long left = size; left > 0; left -= TreePage.OVERFLOW) {
			int next = (left > TreePage.OVERFLOW) ? allocate() : 0;
			this.seed.write(number,
					ByteBuffer.allocate(TreePage.SIZE)
						.putInt(next)
						.put(rest.readNBytes((int) Math.min(left, TreePage.OVERFLOW)))
						.array());
			number = next;
		}
		return first;
	}

	/**
	 * Writes one tree.
	 */
	final class TreeWriter implements Survey.Rows {

		private final boolean hasRowIds;

		/** The leaves first. */
		private final List<Level> levels = new ArrayList<>();

		private long rows;

		private long lastKey;

		private TreeWriter(boolean hasRowIds) {
			this.hasRowIds = hasRowIds;
			this.levels.add(new Level(hasRowIds, true));
		}

		long rows() {
			return this.rows;
		}

		/**
		 * Append a row with the next row ID.
		 */
		void append(List<Records.Value> values) throws IOException {
			byte[] record = Records.encode(values);
			take(this.rows + 1, record.length, new ByteArrayInputStream(record));
		}

		@Override
		public void take(long key, long size, InputStream record) throws IOException {
			ByteArrayOutputStream cell = new ByteArrayOutputStream();
			cell.writeBytes(Records.varint(size));
			if (this.hasRowIds) {
				cell.writeBytes(Records.varint(key));
			}
			int local = TreePage.localSize(size, this.hasRowIds);
			cell.writeBytes(record.readNBytes(local));
			if (local < size) {
				cell.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(writeOverflow(size - local, record)).array());
			}
			add(0, new Cell(0, cell.toByteArray()));
			this.lastKey = key;
			this.rows++;
		}

		/**
		 * If the page is full, its last cell moves up and separates it from the next
		 * page, which begins with the new cell. So no page is empty. Of a leaf with row
		 * IDs, only a copy of the last key moves up.
		 */
		private void add(int height, Cell cell) throws IOException {
			if (height == this.levels.size()) {
				this.levels.add(new Level(this.hasRowIds, false));
			}
			Level level = this.levels.get(height);
			if (level.size + level.sizeOf(cell) > TreePage.SIZE) {
				Cell separator = (level.isLeaf && this.hasRowIds) ? new Cell(0, Records.varint(this.lastKey))
						: level.cells.remove(level.cells.size() - 1);
				level.lastChild = separator.child();
				add(height + 1, new Cell(write(level), separator.content()));
				level = new Level(this.hasRowIds, level.isLeaf);
				this.levels.set(height, level);
			}
			level.cells.add(cell);
			level.size += level.sizeOf(cell);
		}

		private Level finishBelowRoot() throws IOException {
			for (int height = 1; height < this.levels.size(); height++) {
				this.levels.get(height).lastChild = write(this.levels.get(height - 1));
			}
			return this.levels.get(this.levels.size() - 1);
		}

		/**
		 * Write the last pages, and return the root.
		 */
		int finish() throws IOException {
			return write(finishBelowRoot());
		}

	}

	/**
	 * The page that is being filled on one level of a tree.
	 */
	private static final class Level {

		private final boolean hasRowIds;

		private final boolean isLeaf;

		private final List<Cell> cells = new ArrayList<>();

		private int size;

		private int lastChild;

		Level(boolean hasRowIds, boolean isLeaf) {
			this.hasRowIds = hasRowIds;
			this.isLeaf = isLeaf;
			this.size = TreePage.headerSize(isLeaf);
		}

		/**
		 * Return the bytes of a cell with its pointer.
		 */
		int sizeOf(Cell cell) {
			return Character.BYTES + Math.max(SMALLEST_CELL, cell.content().length + (this.isLeaf ? 0 : Integer.BYTES));
		}

		byte[] encode(int start) {
			ByteBuffer page = ByteBuffer.allocate(TreePage.SIZE);
			int pointer = start + TreePage.headerSize(this.isLeaf);
			int content = TreePage.SIZE;
			for (Cell cell : this.cells) {
				content -= sizeOf(cell) - Character.BYTES;
				page.putChar(pointer, (char) content).position(content);
				pointer += Character.BYTES;
				if (!this.isLeaf) {
					page.putInt(cell.child());
				}
				page.put(cell.content());
			}
			if (!this.isLeaf) {
				page.putInt(start + TreePage.LAST_CHILD_OFFSET, this.lastChild);
			}
			return page.put(start, TreePage.type(this.hasRowIds, this.isLeaf))
				.putChar(start + TreePage.COUNT_OFFSET, (char) this.cells.size())
				.putChar(start + CONTENT_OFFSET, (char) content)
				.array();
		}

	}

	private record Cell(int child, byte[] content) {

	}

}
