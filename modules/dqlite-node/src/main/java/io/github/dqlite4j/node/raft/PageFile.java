package io.github.dqlite4j.node.raft;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

import io.github.dqlite4j.node.raft.internal.XxHash;
import org.jspecify.annotations.Nullable;

/**
 * Reads the slots of the file {@code pages}. A paged snapshot has references to the
 * chunks of each database's table, and a chunk has those to 512 pages. A reference is a
 * word with the slot's checksum in its upper half, then its number, and a set bit. 0
 * stands for a page of zeros. The engine's side is in {@code page_file.h}.
 */
public final class PageFile implements Closeable {

	static final int SLOT = 4096;

	/** The pages of which a chunk has the references. */
	public static final int CHUNK_PAGES = SLOT / Long.BYTES;

	private final Path file;

	/** Branches, and the snapshots of a directory, share most of their chunks. */
	private final Map<Check, BitSet> checked = new HashMap<>();

	private @Nullable FileChannel channel;

	/**
	 * Name the file of a directory. The first read opens it.
	 */
	public PageFile(Path directory) {
		this.file = directory.resolve(RaftDirectory.PAGES);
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
		long end = channel().size();
		BitSet places = new BitSet(0);
		ByteBuffer chunk = check.isForEngine() ? read(check.chunk(), database, 0) : readIfSound(check.chunk());
		if (chunk == null) {
			places.set(0, CHUNK_PAGES);
			return places;
		}
		for (int place = 0; place < CHUNK_PAGES; place++) {
			long page = chunk.getLong(place * Long.BYTES);
			long number = check.first() + place;
			if (check.isForEngine() && (number == 1 || offset(page) + SLOT > end)) {
				read(page, database, number);
			}
			else if (page != 0 && check.readsPages() && readIfSound(page) == null) {
				places.set(place);
			}
		}
		return places;
	}

	/**
	 * Read a slot. An error of the disk counts like a wrong checksum here, so that a bad
	 * sector costs only its page.
	 * @return {@code null} if it is damaged
	 */
	public @Nullable ByteBuffer readIfSound(long reference) throws IOException {
		ByteBuffer slot = readUnchecked(reference);
		return (reference == 0 || slot != null && matches(reference, slot.array())) ? slot : null;
	}

	/**
	 * Read a slot in which one bit may have flipped. Other damage passes for such a bit
	 * in one of 130,000 cases, so this is only for slots whose structure is checked too.
	 * @return {@code null} if it has other damage
	 */
	public @Nullable ByteBuffer readMended(long reference) throws IOException {
		ByteBuffer slot = readUnchecked(reference);
		if (slot == null || reference == 0 || matches(reference, slot.array())) {
			return slot;
		}
		byte[] bytes = slot.array();
		boolean isBlank = Arrays.equals(bytes, new byte[SLOT]);
		for (int bit = 0; !isBlank && bit < SLOT * Byte.SIZE; bit++) {
			byte mask = (byte) (1 << bit % Byte.SIZE);
			bytes[bit / Byte.SIZE] ^= mask;
			if (matches(reference, bytes)) {
				return slot;
			}
			bytes[bit / Byte.SIZE] ^= mask;
		}
		return null;
	}

	/**
	 * Return whatever is in a slot, or {@code null} if the disk can't read it.
	 */
	@Nullable ByteBuffer readUnchecked(long reference) throws IOException {
		try {
			return content(reference);
		}
		catch (FileSystemException | ClosedChannelException ex) {
			// the file can't be opened, or the thread was interrupted
			throw ex;
		}
		catch (IOException ex) {
			return null;
		}
	}

	/**
	 * Return the reference to a slot with a content.
	 */
	public static long reference(int slot, byte[] content) {
		XxHash checksum = new XxHash();
		checksum.update(content, 0, SLOT);
		return (long) checksum.value() << Integer.SIZE | (long) slot << 1 | 1;
	}

	/**
	 * Return whether a content has the checksum in a reference.
	 */
	public static boolean matches(long reference, byte[] content) {
		return reference(0, content) >>> Integer.SIZE == reference >>> Integer.SIZE;
	}

	/**
	 * Return the number of the slot in a reference.
	 */
	public static int slot(long reference) {
		return (int) reference >>> 1;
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
		ByteBuffer slot = content(reference);
		if (slot == null) {
			throw damage(database, number, "is beyond the end");
		}
		if (reference != 0 && !matches(reference, slot.array())) {
			throw damage(database, number, "has a wrong checksum at byte " + offset(reference));
		}
		return slot;
	}

	/**
	 * Return the bytes of a slot, or {@code null} if it is beyond the end.
	 */
	private @Nullable ByteBuffer content(long reference) throws IOException {
		ByteBuffer slot = ByteBuffer.allocate(SLOT).order(ByteOrder.LITTLE_ENDIAN);
		while (reference != 0 && slot.hasRemaining()) {
			if (channel().read(slot, offset(reference) + slot.position()) < 0) {
				return null;
			}
		}
		return slot.clear();
	}

	private static FormatException damage(String database, long number, String finding) {
		return new FormatException(((number > 0) ? "page " + number : "the table of pages") + " of its database "
				+ database + " " + finding + " of the file " + RaftDirectory.PAGES);
	}

	private static long offset(long reference) {
		return (long) slot(reference) * SLOT;
	}

	private FileChannel channel() throws IOException {
		try {
			this.channel = (this.channel != null) ? this.channel : FileChannel.open(this.file);
			return this.channel;
		}
		catch (NoSuchFileException ex) {
			throw new FormatException("the file " + RaftDirectory.PAGES + " with its data is missing");
		}
	}

	@Override
	public void close() throws IOException {
		if (this.channel != null) {
			this.channel.close();
		}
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
