package io.github.dqlite4j.node.internal.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Reads a paged snapshot with any damage in the file of pages.
 * <p>
 * A damaged chunk would cost 512 pages, and the first chunk or page of a database also
 * its schema. These are mended if their checksum proves the result. Otherwise, their
 * pages are guessed: by the references that the chunk still has, or by those of the older
 * snapshot. A guessed page is sound in itself, but may be an earlier version. That holds
 * for the chunk's own references too, because a lost write leaves an earlier chunk.
 */
public final class DamagedSnapshot {

	private final Slots pages;

	private final Visitor visitor;

	private final Map<String, Chunks> older;

	private DamagedSnapshot(Slots pages, Visitor visitor, Map<String, Chunks> older) {
		this.pages = pages;
		this.visitor = visitor;
		this.older = older;
	}

	/**
	 * Pass on each page of each database and draft.
	 * @param index the last entry of the snapshot
	 * @param pages the file of pages beside it
	 */
	public static void read(Path snapshot, long index, Slots pages, Visitor visitor) throws IOException {
		Map<String, Chunks> older = readOlder(RaftDirectory.snapshotBefore(snapshot.resolveSibling(""), index));
		DamagedSnapshot reader = new DamagedSnapshot(pages, visitor, older);
		for (Map.Entry<String, Chunks> database : readChunks(snapshot).entrySet()) {
			for (int chunk = 0; chunk < database.getValue().references().length; chunk++) {
				reader.readChunk(database.getKey(), database.getValue(), chunk);
			}
		}
	}

	private static Map<String, Chunks> readOlder(@Nullable Path snapshot) throws IOException {
		try {
			return (snapshot != null) ? readChunks(snapshot) : Map.of();
		}
		catch (FileSystemException | ClosedChannelException ex) {
			// the file can't be opened, or the thread was interrupted
			throw ex;
		}
		catch (IOException ex) {
			return Map.of();
		}
	}

	private static Map<String, Chunks> readChunks(Path snapshot) throws IOException {
		// its checksum is at its end, and must vouch for the sizes
		RaftDirectory.verifySnapshot(snapshot);
		Map<String, Chunks> databases = new HashMap<>();
		RaftDirectory.readChunks(snapshot, (name, size, length, content) -> {
			long[] references = new long[Math.toIntExact(length / Long.BYTES)];
			for (int i = 0; i < references.length; i++) {
				references[i] = Long.reverseBytes(content.readLong());
			}
			databases.put(name, new Chunks(Math.toIntExact(size / Slots.SIZE), references));
		});
		return databases;
	}

	private void readChunk(String database, Chunks chunks, int chunk) throws IOException {
		long reference = chunks.references()[chunk];
		ByteBuffer references = this.pages.readMended(reference);
		boolean isGuessed = false;
		if (references == null) {
			references = guess(reference, olderChunk(database, chunk));
			isGuessed = !Slots.matches(reference, references.array());
		}
		int first = chunk * Slots.CHUNK_PAGES + 1;
		for (int number = first; number <= chunks.pages() && references.hasRemaining(); number++) {
			long page = references.getLong();
			if (isSound(page) || page == 0 && !isGuessed) {
				this.visitor.found(database, number, page, isGuessed);
			}
			else {
				this.visitor.lost(database, number, isGuessed ? 0 : page);
				if (number == 1) {
					replaceFirstPage(database, isGuessed ? 0 : page);
				}
			}
		}
	}

	private ByteBuffer guess(long chunk, ByteBuffer earlier) throws IOException {
		ByteBuffer references = orZeros(this.pages.readUnchecked(chunk));
		for (int at = 0; at < Slots.SIZE; at += Long.BYTES) {
			if (!isSound(references.getLong(at))) {
				references.putLong(at, earlier.getLong(at));
			}
		}
		return references;
	}

	private void replaceFirstPage(String database, long reference) throws IOException {
		ByteBuffer mended = (reference != 0) ? this.pages.readMended(reference) : null;
		long earlier = olderChunk(database, 0).getLong(0);
		if (mended != null) {
			this.visitor.mended(database, 1, mended.array());
		}
		else if (isSound(earlier)) {
			this.visitor.found(database, 1, earlier, true);
		}
	}

	private boolean isSound(long reference) throws IOException {
		return (reference & 1) != 0 && this.pages.readIfSound(reference) != null;
	}

	private ByteBuffer olderChunk(String database, int chunk) throws IOException {
		Chunks chunks = this.older.get(database);
		return orZeros((chunks != null && chunk < chunks.references().length)
				? this.pages.readIfSound(chunks.references()[chunk]) : null);
	}

	private static ByteBuffer orZeros(@Nullable ByteBuffer slot) {
		return (slot != null) ? slot : ByteBuffer.allocate(Slots.SIZE).order(ByteOrder.LITTLE_ENDIAN);
	}

	/**
	 * Receives the pages of a snapshot. A lost first page may be followed by its
	 * replacement.
	 */
	public interface Visitor {

		/**
		 * Take a page that can be read.
		 */
		void found(String database, int number, long reference, boolean isGuessed) throws IOException;

		/**
		 * Take a page that can't be read.
		 * @param reference has the checksum that it should have, or is 0 if that is
		 * unknown
		 */
		void lost(String database, int number, long reference) throws IOException;

		/**
		 * Take the right content of a page that is damaged in the file.
		 */
		void mended(String database, int number, byte[] content) throws IOException;

	}

	private record Chunks(int pages, long[] references) {

	}

}
