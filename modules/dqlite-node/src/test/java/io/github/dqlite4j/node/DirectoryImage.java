package io.github.dqlite4j.node;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The files of a data directory in memory, where a test damages them. The lock files and
 * the reserve hold no data, and are left out.
 */
final class DirectoryImage {

	static final String CLOSED = "\\d{16}-\\d{16}";

	static final String SNAPSHOT = "snapshot-[-\\d]+";

	private final Map<String, Content> files;

	private DirectoryImage(Map<String, Content> files) {
		this.files = files;
	}

	static DirectoryImage of(Path directory) throws IOException {
		Map<String, Content> files = new TreeMap<>();
		try (Stream<Path> all = Files.walk(directory)) {
			for (Path file : all.filter(Files::isRegularFile).toList()) {
				if (!file.toString().matches(".*(lock|reserve)")) {
					byte[] bytes = Files.readAllBytes(file);
					files.put(directory.relativize(file).toString(), Content.of(bytes, bytes.length));
				}
			}
		}
		catch (NoSuchFileException | UncheckedIOException ex) {
			if (!Files.isDirectory(directory)) {
				throw ex;
			}
			// a running node has renamed a file
			return of(directory);
		}
		return new DirectoryImage(files);
	}

	DirectoryImage copy() {
		return new DirectoryImage(new TreeMap<>(this.files));
	}

	/**
	 * Make the files of a directory those of this image.
	 */
	Path writeTo(Path directory) throws IOException {
		try (Stream<Path> old = Files.list(Files.createDirectories(directory))) {
			for (Path file : old.filter(Files::isRegularFile).toList()) {
				Files.delete(file);
			}
		}
		for (Map.Entry<String, Content> entry : this.files.entrySet()) {
			Files.createDirectories(directory.resolve(entry.getKey()).getParent());
			try (RandomAccessFile file = new RandomAccessFile(directory.resolve(entry.getKey()).toFile(), "rw")) {
				file.write(entry.getValue().used().array());
				file.setLength(entry.getValue().length());
			}
		}
		return directory;
	}

	Map<String, ?> files() {
		return this.files;
	}

	List<String> names(String pattern) {
		return this.files.keySet().stream().filter((name) -> name.matches(pattern)).toList();
	}

	/**
	 * Return the closed segment or the snapshot with the highest index.
	 */
	String newest(String pattern) {
		return names(pattern).stream().max((a, b) -> Long.compare(lastIndex(a), lastIndex(b))).orElseThrow();
	}

	static long lastIndex(String name) {
		return Long.parseLong(name.split("-")[name.startsWith("snapshot") ? 2 : 1]);
	}

	/**
	 * Return the open segment that has entries.
	 */
	String openSegment() {
		return names("open-\\d+").stream().filter((name) -> used(name) > 0).findFirst().orElseThrow();
	}

	/**
	 * Return the length of a file without the zeros at its end.
	 */
	int used(String name) {
		return this.files.get(name).used().capacity();
	}

	byte[] bytes(String name) {
		return Arrays.copyOf(this.files.get(name).used().array(), this.files.get(name).length());
	}

	/**
	 * Return where the batches of a segment begin, and where the last one ends.
	 */
	List<Integer> batches(String segment) {
		ByteBuffer bytes = ByteBuffer.wrap(bytes(segment)).order(ByteOrder.LITTLE_ENDIAN);
		List<Integer> starts = new ArrayList<>(List.of(8));
		for (int at = 8; at < used(segment); starts.add(at)) {
			int count = bytes.getInt(at + 8);
			int data = 0;
			for (int i = 0; i < count; i++) {
				data += bytes.getInt(at + 16 + 16 * i + 12);
			}
			at += 16 + 16 * count + data;
		}
		return starts;
	}

	/**
	 * Return where a batch begins; 1 stands for the last one.
	 */
	int batchFromEnd(String segment, int number) {
		List<Integer> starts = batches(segment);
		return starts.get(starts.size() - 1 - number);
	}

	DirectoryImage put(String name, byte[] bytes) {
		this.files.put(name, Content.of(bytes, bytes.length));
		return this;
	}

	DirectoryImage flip(String name, int position, int bit) {
		byte[] bytes = Arrays.copyOf(this.files.get(name).used().array(), Math.max(used(name), position + 1));
		bytes[position] ^= (byte) (1 << bit);
		this.files.put(name, Content.of(bytes, Math.max(bytes.length, this.files.get(name).length())));
		return this;
	}

	DirectoryImage flip(String name) {
		return flip(name, name.matches(SNAPSHOT) ? literalInTheMiddle(name) : used(name) / 2, 0);
	}

	/**
	 * Return the place of a byte that a compressed snapshot stores as it is. Other bytes
	 * say from where to repeat, and another place may have the same content.
	 */
	private int literalInTheMiddle(String snapshot) {
		// the header of the frame has 15 bytes
		ByteBuffer frame = ByteBuffer.wrap(bytes(snapshot)).order(ByteOrder.LITTLE_ENDIAN).position(15);
		while (true) {
			int header = frame.getInt();
			int end = frame.position() + (header & Integer.MAX_VALUE);
			while (frame.position() < end) {
				// a block with a negative header is not compressed
				int token = (header < 0) ? 0 : frame.get() & 0xff;
				int literals = (header < 0) ? end - frame.position() : length(frame, token >> 4);
				frame.position(frame.position() + literals);
				if (literals > 0 && frame.position() > frame.limit() / 2) {
					return frame.position() - 1;
				}
				if (frame.position() < end) {
					frame.getShort();
					length(frame, token & 0x0f);
				}
			}
		}
	}

	private static int length(ByteBuffer frame, int start) {
		int length = start;
		for (boolean continues = start == 0x0f; continues;) {
			int more = frame.get() & 0xff;
			length += more;
			continues = more == 0xff;
		}
		return length;
	}

	DirectoryImage zero(String name, int from, int to) {
		byte[] bytes = this.files.get(name).used().array().clone();
		Arrays.fill(bytes, Math.min(from, bytes.length), Math.min(to, bytes.length), (byte) 0);
		this.files.put(name, Content.of(bytes, this.files.get(name).length()));
		return this;
	}

	DirectoryImage cut(String name, int length) {
		this.files.put(name, Content.of(Arrays.copyOf(this.files.get(name).used().array(), length), length));
		return this;
	}

	DirectoryImage delete(String pattern) {
		names(pattern).forEach(this.files::remove);
		return this;
	}

	private record Content(ByteBuffer used, int length) {

		private static final byte[] ZEROS = new byte[4096];

		static Content of(byte[] bytes, int length) {
			int end = bytes.length;
			while (end >= ZEROS.length && Arrays.equals(bytes, end - ZEROS.length, end, ZEROS, 0, ZEROS.length)) {
				end -= ZEROS.length;
			}
			while (end > 0 && bytes[end - 1] == 0) {
				end--;
			}
			return new Content(ByteBuffer.wrap(Arrays.copyOf(bytes, end)), length);
		}

	}

}
