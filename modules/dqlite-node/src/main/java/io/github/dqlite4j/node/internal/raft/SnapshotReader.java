package io.github.dqlite4j.node.internal.raft;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Reads a snapshot, which may be compressed: a format number, the number of databases,
 * and for each one its name, the sizes of its two files, and their content. In a paged
 * snapshot, the second size is that of references to the {@link PageFile}, which follow
 * in place of the content.
 */
final class SnapshotReader {

	private static final int FORMAT = 1;

	private static final int PAGED = 2;

	private static final int WORD = 8;

	private static final int LONGEST_NAME = 1 << 16;

	private static final RaftDirectory.Databases SKIP = (name, size, logSize, content) -> content
		.skipNBytes(size + logSize);

	private SnapshotReader() {
	}

	/**
	 * Return the names of the databases in a snapshot.
	 */
	static List<String> databases(Path file) throws IOException {
		List<String> names = new ArrayList<>();
		read(file, (name, size, logSize, content) -> {
			names.add(name);
			content.skipNBytes(size + logSize);
		}, (name, size, length, chunks) -> {
			names.add(name);
			chunks.skipNBytes(length);
		});
		return names;
	}

	static boolean isPaged(Path file) throws IOException {
		try (InputStream stored = new BufferedInputStream(Files.newInputStream(file))) {
			return readWord(open(stored)) == PAGED;
		}
		catch (EOFException ex) {
			throw new FormatException("it is truncated");
		}
	}

	/**
	 * Return the size of a snapshot with all its pages, without reading these.
	 */
	static long contentSize(Path file) throws IOException {
		long[] sum = new long[1];
		if (isPaged(file)) {
			read(file, SKIP, (name, size, length, chunks) -> {
				sum[0] += size - length;
				chunks.skipNBytes(length);
			});
		}
		try (InputStream stored = new BufferedInputStream(Files.newInputStream(file))) {
			return sum[0] + (isCompressed(stored) ? new Lz4Input(stored).contentSize() : Files.size(file));
		}
	}

	/**
	 * Read the file of a snapshot. Only a compressed one has a checksum.
	 * @throws IOException if it is damaged
	 */
	static void verify(Path file) throws IOException {
		databases(file);
	}

	/**
	 * Read a snapshot with its tables.
	 * @param mostBytes up to which size of the data its pages are read too
	 * @return the damaged pages
	 * @throws FormatException if it has other damage
	 */
	static DamagedPages verify(Path file, PageFile pages, long mostBytes, PageFile.Tolerance tolerance)
			throws IOException {
		boolean readsPages = contentSize(file) <= mostBytes;
		DamagedPages damaged = new DamagedPages();
		read(file, SKIP,
				(name, size, length, chunks) -> pages.verify(name, size, chunks, readsPages, tolerance, damaged));
		return damaged;
	}

	/**
	 * Pass on each database of a snapshot.
	 * @throws IOException if the snapshot is damaged, which may only show at its end
	 */
	static void read(Path file, RaftDirectory.Databases databases) throws IOException {
		try (PageFile pages = new PageFile(file.resolveSibling(""))) {
			read(file, databases, (name, size, length, chunks) -> databases.take(name, size, 0,
					new DataInputStream(pages.content(name, chunks))));
		}
	}

	/**
	 * Pass on each database of a paged snapshot, with the references to its chunks in
	 * place of its content.
	 */
	static void readChunks(Path file, RaftDirectory.Databases databases) throws IOException {
		read(file, SKIP, databases);
	}

	private static void read(Path file, RaftDirectory.Databases ifWhole, RaftDirectory.Databases ifPaged)
			throws IOException {
		try (InputStream stored = new BufferedInputStream(Files.newInputStream(file))) {
			DataInputStream content = open(stored);
			long format = readWord(content);
			if (format != FORMAT && format != PAGED) {
				throw new FormatException("its format is " + format + " instead of " + FORMAT + " or " + PAGED);
			}
			for (long left = readWord(content); left > 0; left--) {
				((format == PAGED) ? ifPaged : ifWhole).take(readName(content), readWord(content), readWord(content),
						content);
			}
			content.transferTo(OutputStream.nullOutputStream());
		}
		catch (EOFException ex) {
			throw new FormatException("it is truncated");
		}
	}

	/**
	 * Return the members in the file that accompanies a snapshot: a format number, a
	 * checksum, the index of the members, their length, and the members.
	 */
	static Configuration configuration(Path meta) throws IOException {
		byte[] bytes = Files.readAllBytes(meta);
		ByteBuffer content = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
		if (bytes.length < 4 * WORD || content.getLong(3 * WORD) != bytes.length - 4 * WORD) {
			throw new FormatException("its length is wrong");
		}
		if (content.getLong(0) != FORMAT) {
			throw new FormatException("its format is unknown");
		}
		if (Integer.toUnsignedLong(Checksum.of(bytes, 2 * WORD, bytes.length - 2 * WORD)) != content.getLong(WORD)) {
			throw new FormatException("its checksum is wrong");
		}
		return new Configuration(content.getLong(2 * WORD),
				ConfigurationDecoder.decode(Arrays.copyOfRange(bytes, 4 * WORD, bytes.length)));
	}

	private static DataInputStream open(InputStream stored) throws IOException {
		return new DataInputStream(isCompressed(stored) ? new Lz4Input(stored) : stored);
	}

	private static boolean isCompressed(InputStream stored) throws IOException {
		stored.mark(Integer.BYTES);
		int magic = Integer.reverseBytes(new DataInputStream(stored).readInt());
		stored.reset();
		return magic == Lz4Input.MAGIC;
	}

	private static long readWord(DataInputStream content) throws IOException {
		return Long.reverseBytes(content.readLong());
	}

	/**
	 * Read a text that ends with NUL and is padded to whole words.
	 */
	private static String readName(DataInputStream content) throws IOException {
		ByteArrayOutputStream name = new ByteArrayOutputStream();
		for (byte next = content.readByte(); next != 0; next = content.readByte()) {
			if (name.size() == LONGEST_NAME) {
				throw new FormatException("the name of a database has no end");
			}
			name.write(next);
		}
		content.skipNBytes(WORD - 1 - name.size() % WORD);
		return name.toString(StandardCharsets.UTF_8);
	}

}
