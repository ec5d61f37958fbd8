package io.github.dqlite4j.node.internal.raft;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * Reads the databases in the file {@code pages}. A paged snapshot has {@linkplain Slots
 * references} to the chunks of each database's table, and a chunk has those to 512 pages.
 */
final class PageFile implements Closeable {

	private static final int SLOT = Slots.SIZE;

	private static final int CHUNK_PAGES = Slots.CHUNK_PAGES;

	private final Slots slots;

	/** Branches, and the snapshots of a directory, share most of their chunks. */
	private final Map<Check, BitSet> checked = new HashMap<>();

	PageFile(Path directory) {
		this.slots = new Slots(directory.resolve(RaftDirectory.PAGES));
	}

	/**
	 * Check a database. The engine only loads it if it can read its table and its first
	 * page, and if no page is beyond the end of the file.
	 * @param size its bytes
	 * @param chunks the references to its chunks
	 * @param readsPages whether to read the other pages too
	 * @param damaged receives the pages that are damaged
	 * @throws FormatException if the engine would not load it, unless that is tolerated
	 */
	void verify(String database, long size, DataInputStream chunks, boolean readsPages, Tolerance tolerance,
			DamagedPages damaged) throws IOException {
		for (long first = 1; first <= size / SLOT; first += CHUNK_PAGES) {
			Check check = new Check(Long.reverseBytes(chunks.readLong()), first, readsPages,
					tolerance != Tolerance.ANY_SLOT);
			BitSet places = this.checked.get(check);
			if (places == null) {
				places = damagedPlaces(database, check);
				this.checked.put(check, places);
			}
			places.stream()
				.mapToLong((place) -> check.first() + place)
				.filter((number) -> number <= size / SLOT)
				.forEach((number) -> damaged.add(database, number));
		}
	}

	private BitSet damagedPlaces(String database, Check check) throws IOException {
		long end = length();
		BitSet places = new BitSet(0);
		ByteBuffer chunk = check.isForEngine() ? read(check.chunk(), database, 0)
				: this.slots.readIfSound(check.chunk());
		if (chunk == null) {
			places.set(0, CHUNK_PAGES);
			return places;
		}
		for (int place = 0; place < CHUNK_PAGES; place++) {
			long page = chunk.getLong(place * Long.BYTES);
			long number = check.first() + place;
			if (check.isForEngine() && (number == 1 || Slots.offset(page) + SLOT > end)) {
				read(page, database, number);
			}
			else if (page != 0 && check.readsPages() && this.slots.readIfSound(page) == null) {
				places.set(place);
			}
		}
		return places;
	}

	/**
	 * Return the bytes of a database, of which the caller reads as many as it has.
	 */
	InputStream content(String database, DataInputStream chunks) {
		return new InputStream() {

			private LongBuffer pages = LongBuffer.allocate(0);

			private ByteBuffer page = ByteBuffer.allocate(0);

			private long number;

			@Override
			public int read() throws IOException {
				return rest().get() & 0xff;
			}

			@Override
			public int read(byte[] bytes, int start, int most) throws IOException {
				int count = (most > 0) ? Math.min(most, rest().remaining()) : 0;
				this.page.get(bytes, start, count);
				return count;
			}

			private ByteBuffer rest() throws IOException {
				if (!this.page.hasRemaining()) {
					if (!this.pages.hasRemaining()) {
						this.pages = PageFile.this.read(Long.reverseBytes(chunks.readLong()), database, 0)
							.asLongBuffer();
					}
					this.page = PageFile.this.read(this.pages.get(), database, ++this.number);
				}
				return this.page;
			}

		};
	}

	/**
	 * Read a slot.
	 * @param number the page in it, or 0 for a chunk
	 */
	private ByteBuffer read(long reference, String database, long number) throws IOException {
		ByteBuffer slot;
		try {
			slot = this.slots.content(reference);
		}
		catch (NoSuchFileException ex) {
			throw missing();
		}
		if (slot == null) {
			throw damage(database, number, "is beyond the end");
		}
		if (reference != 0 && !Slots.matches(reference, slot.array())) {
			throw damage(database, number, "has a wrong checksum at byte " + Slots.offset(reference));
		}
		return slot;
	}

	private long length() throws IOException {
		try {
			return this.slots.length();
		}
		catch (NoSuchFileException ex) {
			throw missing();
		}
	}

	private static FormatException missing() {
		return new FormatException("the file " + RaftDirectory.PAGES + " with its data is missing");
	}

	private static FormatException damage(String database, long number, String finding) {
		return new FormatException(((number > 0) ? "page " + number : "the table of pages") + " of its database "
				+ database + " " + finding + " of the file " + RaftDirectory.PAGES);
	}

	@Override
	public void close() throws IOException {
		this.slots.close();
	}

	/**
	 * The damage in this file in spite of which a snapshot is used.
	 */
	enum Tolerance {

		/** None at all. */
		NONE,

		/** Pages that the engine does not need to load the snapshot. */
		DATA_PAGES,

		/** Also first pages, chunks and a lost end, which only a recovery gets around. */
		ANY_SLOT

	}

	private record Check(long chunk, long first, boolean readsPages, boolean isForEngine) {

	}

}
