package io.github.dqlite4j.node.raft;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a snapshot, which may be compressed: a format number, the number of databases,
 * and for each one its name, the sizes of its two files, and their content.
 */
final class SnapshotReader {

	private static final int FORMAT = 1;

	private static final int WORD = 8;

	private SnapshotReader() {
	}

	/**
	 * Return the names of the databases in a snapshot.
	 */
	static List<String> databases(Path file) throws IOException {
		try (InputStream stored = new BufferedInputStream(Files.newInputStream(file))) {
			DataInputStream content = new DataInputStream(isCompressed(stored) ? new Lz4Input(stored) : stored);
			long format = readWord(content);
			if (format != FORMAT) {
				throw new FormatException("its format is " + format + " instead of " + FORMAT);
			}
			List<String> names = new ArrayList<>();
			for (long left = readWord(content); left > 0; left--) {
				names.add(readName(content));
				if (left > 1) {
					content.skipNBytes(readWord(content) + readWord(content));
				}
			}
			return names;
		}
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
			name.write(next);
		}
		content.skipNBytes(WORD - 1 - name.size() % WORD);
		return name.toString(StandardCharsets.UTF_8);
	}

}
