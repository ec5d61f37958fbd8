package io.github.dqlite4j.node.internal.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

import io.github.dqlite4j.node.internal.raft.Segment.Rest;
import org.jspecify.annotations.Nullable;

/**
 * Reads a segment of a log: a format number, followed by batches of entries. A batch
 * consists of two checksums (of its header and of its data), the number of entries, a
 * term, type and length for each entry, and the data. The file of an open segment is
 * padded with zeros.
 */
final class SegmentReader {

	private static final int FORMAT = 1;

	private static final int WORD = 8;

	private static final int PREAMBLE = 2 * WORD;

	private static final int ENTRY_HEADER = 16;

	private static final int MAX_ENTRIES = 1 << 20;

	/**
	 * The type of an entry that changes the members, and the highest one.
	 */
	private static final int CHANGE = 3;

	/**
	 * The type of a command with pages of a database.
	 */
	private static final int PAGES = 2;

	/**
	 * The type of a command with a part of a large transaction.
	 */
	private static final int PART = 101;

	/**
	 * The type of a command with the changed bytes of pages.
	 */
	private static final int PAGE_CHANGES = 102;

	/**
	 * Follows the type of the first entry if a batch was written together with the one
	 * before it. The edit {@code log-progress} of the engine writes this.
	 */
	private static final int SAME_WRITE = 0xb59ec7;

	/**
	 * How much to read of a command: enough to find its database.
	 */
	private static final int HEAD = 256;

	private static final byte[] ZEROS = new byte[128 * 1024];

	private final FileChannel channel;

	private final long size;

	private final Checksum checksum = new Checksum();

	private final ByteBuffer window = ByteBuffer.allocate(ZEROS.length).order(ByteOrder.LITTLE_ENDIAN).limit(0);

	private final Set<String> databases = new HashSet<>();

	private long windowStart;

	private long position;

	private long entries;

	private long lastTerm;

	private long highestTerm;

	private Configuration configuration = Configuration.UNKNOWN;

	private long time;

	private @Nullable Segment withoutLastWrite;

	private SegmentReader(FileChannel channel) throws IOException {
		this.channel = channel;
		this.size = channel.size();
	}

	/**
	 * Read a segment.
	 * @param file the file
	 * @param reading decides what an error of a read means
	 * @return its readable beginning
	 * @throws IOException if it can't be opened or read, which says nothing about its
	 * content
	 */
	static Segment read(Path file, Reading reading) throws IOException {
		String name = file.getFileName().toString();
		try (FileChannel channel = FileChannel.open(file)) {
			SegmentReader reader = new SegmentReader(channel);
			Rest rest = reader.readBatches(file, reading);
			return reader.soFar(name, rest, reader.withoutLastWrite);
		}
		catch (NoSuchFileException ex) {
			// a running node has renamed or removed it
			return new Segment(name, 0, 0, 0, 0, Configuration.UNKNOWN, Set.of(), Rest.DAMAGED, 0, null);
		}
	}

	private Segment soFar(String name, Rest rest, @Nullable Segment shorter) {
		return new Segment(name, this.entries, this.position, this.lastTerm, this.highestTerm, this.configuration,
				this.databases, rest, this.time, shorter);
	}

	private boolean beginsWrite(long batch) throws IOException {
		return (int) word(batch + PREAMBLE + WORD) >>> Byte.SIZE != SAME_WRITE;
	}

	private Rest readBatches(Path file, Reading reading) throws IOException {
		String name = file.getFileName().toString();
		try {
			if (this.size >= WORD && word(0) == FORMAT) {
				this.position = WORD;
				for (long end = endOfBatch(WORD); end > 0 && hasSoundData(this.position, end); end = endOfBatch(end)) {
					if (beginsWrite(this.position)) {
						this.withoutLastWrite = soFar(name, Rest.NOTHING, null);
					}
					readEntries();
					this.position = end;
				}
			}
			return readRest();
		}
		catch (IOException ex) {
			reading.requireDamage(file, ex);
			return Rest.DAMAGED;
		}
	}

	private Rest readRest() throws IOException {
		if (this.position == this.size && this.position != WORD) {
			return Rest.NOTHING;
		}
		if (hasOnlyZerosFrom(this.position)) {
			return (this.size - this.position < PREAMBLE) ? Rest.PADDING : Rest.ZEROS;
		}
		boolean isFollowed = false;
		Configuration later = this.configuration;
		long at = this.position;
		while (at < this.size) {
			// a batch is skipped, because a stored value in it may look like another one
			long end = endOfBatch(at);
			if (end > 0 && hasSoundData(at, end)) {
				isFollowed |= beginsWrite(at);
				later = membersIn(at, this.entries, later);
			}
			at = (end > 0) ? end : at + WORD;
		}
		if (isFollowed) {
			// the node needs these members to get its data again
			this.configuration = later;
		}
		return isFollowed ? Rest.DAMAGED : Rest.UNFINISHED;
	}

	/**
	 * Return the last list of members in a sound batch, or else an earlier one.
	 */
	private Configuration membersIn(long batch, long entriesBefore, Configuration earlier) throws IOException {
		Configuration members = earlier;
		long data = dataOf(batch);
		for (long i = 0; i < word(batch + WORD); i++) {
			long typeAndLength = word(batch + PREAMBLE + i * ENTRY_HEADER + WORD);
			long length = typeAndLength >>> Integer.SIZE;
			if ((byte) typeAndLength == CHANGE) {
				members = new Configuration(entriesBefore + i + 1, ConfigurationDecoder.decode(bytes(data, length)));
			}
			data += length;
		}
		return members;
	}

	/**
	 * Return where the batch at a position ends, or 0 if there is no sound header.
	 */
	private long endOfBatch(long start) throws IOException {
		long count = (start + PREAMBLE <= this.size) ? word(start + WORD) : 0;
		if (count <= 0 || count > MAX_ENTRIES || start + PREAMBLE + count * ENTRY_HEADER > this.size) {
			return 0;
		}
		long data = start + PREAMBLE + count * ENTRY_HEADER;
		long end = data;
		for (long entry = start + PREAMBLE; entry < data; entry += ENTRY_HEADER) {
			long typeAndLength = word(entry + WORD);
			int type = (byte) typeAndLength;
			if (type < 1 || type > CHANGE) {
				return 0;
			}
			end += typeAndLength >>> Integer.SIZE;
		}
		return ((int) word(start) == checksum(start + WORD, data)) ? end : 0;
	}

	private boolean hasSoundData(long start, long end) throws IOException {
		return end <= this.size && (int) (word(start) >>> Integer.SIZE) == checksum(dataOf(start), end);
	}

	private long dataOf(long batch) throws IOException {
		return batch + PREAMBLE + word(batch + WORD) * ENTRY_HEADER;
	}

	private void readEntries() throws IOException {
		this.configuration = membersIn(this.position, this.entries, this.configuration);
		long data = dataOf(this.position);
		ByteBuffer headers = ByteBuffer.wrap(bytes(this.position + PREAMBLE, data - this.position - PREAMBLE))
			.order(ByteOrder.LITTLE_ENDIAN);
		while (headers.hasRemaining()) {
			this.lastTerm = headers.getLong();
			this.highestTerm = Math.max(this.highestTerm, this.lastTerm);
			this.entries++;
			boolean change = (byte) headers.getInt() == CHANGE;
			long length = Integer.toUnsignedLong(headers.getInt());
			if (!change) {
				rememberDatabase(bytes(data, Math.min(length, HEAD)));
			}
			data += length;
		}
	}

	/**
	 * Remember the database and the time of an entry. An entry with database pages starts
	 * with a word for its type, the NUL-terminated name, and a word for the time. Of a
	 * large transaction, only the part that commits creates a database.
	 */
	private void rememberDatabase(byte[] head) {
		if (head.length > WORD && head[0] == FORMAT
				&& (head[1] == PAGES || head[1] == PART || head[1] == PAGE_CHANGES)) {
			int end = WORD;
			while (end < head.length && head[end] != 0) {
				end++;
			}
			int afterName = end - end % WORD + WORD;
			int commits = afterName + WORD + Integer.BYTES;
			if (head[1] != PART || commits < head.length && head[commits] != 0) {
				this.databases.add(new String(head, WORD, end - WORD, StandardCharsets.UTF_8));
			}
			if (afterName + WORD <= head.length) {
				this.time = ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN).getLong(afterName);
			}
		}
	}

	private boolean hasOnlyZerosFrom(long start) throws IOException {
		for (long at = start; at < this.size; at += ZEROS.length) {
			int length = (int) Math.min(ZEROS.length, this.size - at);
			int offset = load(at, length);
			if (!Arrays.equals(this.window.array(), offset, offset + length, ZEROS, 0, length)) {
				return false;
			}
		}
		return true;
	}

	private int checksum(long start, long end) throws IOException {
		this.checksum.reset();
		for (long at = start; at < end; at += this.window.capacity()) {
			int length = (int) Math.min(this.window.capacity(), end - at);
			this.checksum.update(this.window.slice(load(at, length), length));
		}
		return this.checksum.value();
	}

	private byte[] bytes(long start, long count) throws IOException {
		byte[] bytes = new byte[Math.toIntExact(count)];
		for (int done = 0; done < count; done += this.window.capacity()) {
			int length = Math.min(this.window.capacity(), bytes.length - done);
			this.window.get(load(start + done, length), bytes, done, length);
		}
		return bytes;
	}

	private long word(long start) throws IOException {
		return this.window.getLong(load(start, WORD));
	}

	/**
	 * Bring bytes of the file into the window, and return where they are in it.
	 */
	private int load(long start, int length) throws IOException {
		if (start < this.windowStart || start + length > this.windowStart + this.window.limit()) {
			this.windowStart = start;
			this.window.clear();
			while (this.window.position() < length) {
				if (this.channel.read(this.window, start + this.window.position()) < 0) {
					throw new FormatException("it has become shorter");
				}
			}
			this.window.flip();
		}
		return (int) (start - this.windowStart);
	}

}
