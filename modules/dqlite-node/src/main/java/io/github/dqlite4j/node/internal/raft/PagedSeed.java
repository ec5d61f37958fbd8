package io.github.dqlite4j.node.internal.raft;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the files of an only member as {@link Seed} does, but with a file of pages. So
 * the pages can come in any order, and are written once. The engine loads them without
 * SQLite's check, which a database fails while its indexes are yet to be rebuilt.
 */
public final class PagedSeed implements Closeable {

	private final Path directory;

	private final SlotWriter slots;

	/** The chunks of the current database. */
	private final List<ByteBuffer> chunks = new ArrayList<>();

	private final ByteArrayOutputStream tables = new ByteArrayOutputStream();

	private int databases;

	/**
	 * Begin in a directory that has no files of the engine.
	 */
	public PagedSeed(Path directory) throws IOException {
		this.directory = directory;
		this.slots = new SlotWriter(directory);
	}

	/**
	 * Write a page of the current database. One that is left out has zeros.
	 */
	public void write(int number, byte[] page) throws IOException {
		int place = number - 1;
		chunk(place / Slots.CHUNK_PAGES).putLong(place % Slots.CHUNK_PAGES * Long.BYTES, this.slots.append(page));
	}

	private ByteBuffer chunk(int index) {
		while (this.chunks.size() <= index) {
			this.chunks.add(buffer(Entry.PAGE_SIZE));
		}
		return this.chunks.get(index);
	}

	/**
	 * Name the current database, and begin the next one.
	 */
	public void endDatabase(String name, int pages) throws IOException {
		int count = (pages + Slots.CHUNK_PAGES - 1) / Slots.CHUNK_PAGES;
		byte[] text = name.getBytes(StandardCharsets.UTF_8);
		int padded = (text.length / Long.BYTES + 1) * Long.BYTES;
		ByteBuffer table = buffer(padded + (2 + count) * Long.BYTES).put(text).position(padded);
		table.putLong((long) pages * Entry.PAGE_SIZE).putLong((long) count * Long.BYTES);
		for (int i = 0; i < count; i++) {
			table.putLong(this.slots.append(chunk(i).array()));
		}
		this.tables.writeBytes(table.array());
		this.chunks.clear();
		this.databases++;
	}

	/**
	 * Write the snapshot, its members and its term.
	 */
	public void finish(long nodeId, String address, LogPosition position) throws IOException {
		this.slots.sync();
		Seed.writePaged(this.directory, nodeId, address, position, this.databases, this.tables.toByteArray());
	}

	private static ByteBuffer buffer(int size) {
		return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
	}

	@Override
	public void close() throws IOException {
		this.slots.close();
	}

}
