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
final class PageFile implements Closeable {

	private static final int SLOT = 4096;

	private static final int CHUNK_PAGES = SLOT / Long.BYTES;

	private final Path file;

	/** Branches, and the snapshots of a directory, share most of their chunks. */
	private final Map<Check, BitSet> checked = new HashMap<>();

	private @Nullable FileChannel channel;

	PageFile(Path directory) {
		this.file = directory.resolve(RaftDirectory.PAGES);
	}

	/**
	 * Check a database. The engine only loads it if it can read its table and its first
	 * page, and if no page is beyond the end of the file.
	 * @param size its bytes
	 * @param chunks the references to its chunks
	 * @param readsPages whether to read the other pages too
	 * @param damaged receives those of them that are damaged
	 * @throws FormatException if the engine would not load it
	 */
	void verify(String database, long size, DataInputStream chunks, boolean readsPages, DamagedPages damaged)
			throws IOException {
		for (long first = 1; first <= size / SLOT; first += CHUNK_PAGES) {
			Check check = new Check(Long.reverseBytes(chunks.readLong()), first, readsPages);
			BitSet places = this.checked.get(check);
			if (places == null) {
				places = damagedPlaces(database, check);
				this.checked.put(check, places);
			}
			places.stream().forEach((place) -> damaged.add(database, check.first() + place));
		}
	}

	private BitSet damagedPlaces(String database, Check check) throws IOException {
		LongBuffer pages = read(check.chunk(), database, 0).asLongBuffer();
		long end = channel().size();
		BitSet places = new BitSet(0);
		for (int place = 0; place < CHUNK_PAGES; place++) {
			long page = pages.get(place);
			long number = check.first() + place;
			if (number == 1 || offset(page) + SLOT > end) {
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
	@Nullable ByteBuffer readIfSound(long reference) throws IOException {
		try {
			return read(reference, "", 0);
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
		ByteBuffer slot = ByteBuffer.allocate(SLOT).order(ByteOrder.LITTLE_ENDIAN);
		if (reference == 0) {
			return slot;
		}
		while (slot.hasRemaining()) {
			if (channel().read(slot, offset(reference) + slot.position()) < 0) {
				throw damage(database, number, "is beyond the end");
			}
		}
		XxHash checksum = new XxHash();
		checksum.update(slot.array(), 0, SLOT);
		if (checksum.value() != (int) (reference >>> Integer.SIZE)) {
			throw damage(database, number, "has a wrong checksum at byte " + offset(reference));
		}
		return slot.flip();
	}

	private static FormatException damage(String database, long number, String finding) {
		return new FormatException(((number > 0) ? "page " + number : "the table of pages") + " of its database "
				+ database + " " + finding + " of the file " + RaftDirectory.PAGES);
	}

	private static long offset(long reference) {
		return (long) ((int) reference >>> 1) * SLOT;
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

	private record Check(long chunk, long first, boolean readsPages) {

	}

}
