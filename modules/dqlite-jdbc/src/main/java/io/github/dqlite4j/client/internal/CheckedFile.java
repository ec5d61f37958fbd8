package io.github.dqlite4j.client.internal;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

import org.jspecify.annotations.Nullable;

/**
 * A private file whose reads return what was written, or fail. Use it for everything with
 * rows that this process writes and reads back. A checksum that is computed from a plain
 * file would vouch for whatever the disk has made of it.
 * <p>
 * The checksum of each block is computed before the write, and stays in memory under the
 * number of the block. So it also exposes a block that is sound in itself: an older
 * version after a lost write, or one from another place. A block counts as filled up with
 * zeros, and one that was never written as all zeros, so holes take no memory.
 * <p>
 * {@link #close()} only frees the descriptor, and the next access opens the file again.
 * The owner deletes it. Not thread-safe.
 */
public final class CheckedFile implements Closeable {

	/** For access in any order. The checksums take 1 MB for each GB. */
	private static final int SMALL_BLOCK = 1 << 12;

	/** For streams. The checksums take 64 KB for each GB. */
	private static final int LARGE_BLOCK = 1 << 16;

	private static final int SUMS_PER_GROUP = 256;

	private final Path path;

	private final int blockSize;

	private final int sumOfZeros;

	private final Map<Long, int[]> sums = new HashMap<>();

	private long size;

	private @Nullable FileChannel channel;

	/** Holds one block while the file is open. */
	private byte[] buffer = {};

	/** The block whose content is in the buffer, or -1. A write need not read it. */
	private long buffered = -1;

	private CheckedFile(Path path, int blockSize) {
		this.path = path;
		this.blockSize = blockSize;
		this.sumOfZeros = crc(new byte[blockSize]);
	}

	/**
	 * Create or empty a file that is mostly written and read from start to end.
	 */
	public static CheckedFile create(Path path) throws IOException {
		createOrEmpty(path);
		return new CheckedFile(path, LARGE_BLOCK);
	}

	/**
	 * Create or empty a file for pages or small records in any order.
	 */
	public static CheckedFile createForPages(Path path) throws IOException {
		createOrEmpty(path);
		return new CheckedFile(path, SMALL_BLOCK);
	}

	/**
	 * Create such a file that ends with {@link #close()}. On Unix it has no name, so it
	 * is gone after a crash too.
	 */
	public static CheckedFile createUnnamed(Path directory, String prefix) throws IOException {
		CheckedFile file = new CheckedFile(Files.createTempFile(directory, prefix, null), SMALL_BLOCK);
		file.open(Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE));
		return file;
	}

	/**
	 * Take over a file that was written in another way. This only ensures that later
	 * reads agree with this one, so the caller must check the content itself.
	 */
	public static CheckedFile of(Path path) throws IOException {
		return of(path, (bytes) -> {
		});
	}

	/**
	 * The same, and pass on the content for that check.
	 */
	public static CheckedFile of(Path path, Consumer<ByteBuffer> content) throws IOException {
		CheckedFile file = new CheckedFile(path, LARGE_BLOCK);
		byte[] block = new byte[LARGE_BLOCK];
		try (InputStream in = Files.newInputStream(path)) {
			int count;
			do {
				count = in.readNBytes(block, 0, LARGE_BLOCK);
				Arrays.fill(block, count, LARGE_BLOCK, (byte) 0);
				file.note(file.size / LARGE_BLOCK, block);
				file.size += count;
				content.accept(ByteBuffer.wrap(block, 0, count));
			}
			while (count == LARGE_BLOCK);
		}
		return file;
	}

	private static void createOrEmpty(Path path) throws IOException {
		if (Files.exists(path)) {
			Files.write(path, new byte[0]);
		}
		else {
			// on all systems, only its owner can read a temporary file
			Files.move(Files.createTempFile(path.resolveSibling("."), "tmp-", ""), path);
		}
	}

	/**
	 * Return the name of the file. What others read by it is not checked.
	 */
	public Path path() {
		return this.path;
	}

	/**
	 * Return the size that the file should have.
	 */
	public long size() {
		return this.size;
	}

	/**
	 * Fill a part of an array.
	 * @throws EOFException if the file is too short for that
	 * @throws DamagedException if the disk returns other bytes than were written
	 */
	public void read(long position, byte[] bytes, int offset, int length) throws IOException {
		if (position + length > this.size) {
			throw new EOFException("The file " + this.path + " ends before byte " + (position + length));
		}
		int done = 0;
		while (done < length) {
			int start = (int) ((position + done) % this.blockSize);
			int count = Math.min(length - done, this.blockSize - start);
			load((position + done) / this.blockSize);
			System.arraycopy(this.buffer, start, bytes, offset + done, count);
			done += count;
		}
	}

	/**
	 * Write a part of an array. A gap before it reads as zeros.
	 * @throws DamagedException if the rest of a block is not as it was written
	 */
	public void write(long position, byte[] bytes, int offset, int length) throws IOException {
		FileChannel file = channel();
		int done = 0;
		while (done < length) {
			long block = (position + done) / this.blockSize;
			int start = (int) ((position + done) % this.blockSize);
			int count = Math.min(length - done, this.blockSize - start);
			if (count < this.blockSize && this.buffered != block) {
				load(block);
			}
			System.arraycopy(bytes, offset + done, this.buffer, start, count);
			this.buffered = block;
			note(block, this.buffer);
			done += count;
		}
		this.size = (length > 0) ? Math.max(this.size, position + length) : this.size;
		ByteBuffer rest = ByteBuffer.wrap(bytes, offset, length).slice();
		while (rest.hasRemaining()) {
			file.write(rest, position + rest.position());
		}
	}

	/**
	 * Cut the file, or grow it with zeros.
	 */
	public void setSize(long bytes) throws IOException {
		if (bytes > this.size) {
			write(bytes - 1, new byte[1], 0, 1);
		}
		else if (bytes < this.size) {
			int rest = (int) Math.min(this.size - bytes, Math.floorMod(-bytes, this.blockSize));
			write(bytes, new byte[rest], 0, rest);
			for (long block = (bytes + this.blockSize - 1) / this.blockSize; block
					* this.blockSize < this.size; block++) {
				int[] group = this.sums.get(block / SUMS_PER_GROUP);
				if (group != null) {
					group[(int) (block % SUMS_PER_GROUP)] = 0;
				}
			}
			this.buffered = -1;
			this.size = bytes;
			channel().truncate(bytes);
		}
	}

	/**
	 * Return a stream that appends to the file, and closes it.
	 */
	public OutputStream output() {
		return new BufferedOutputStream(new Output(), LARGE_BLOCK);
	}

	/**
	 * Return a stream of the content, with a descriptor of its own. It passes on no byte
	 * before it has checked it.
	 */
	public InputStream input() throws IOException {
		return new Input(FileChannel.open(this.path));
	}

	/**
	 * Pass on the whole content.
	 */
	public void copyTo(OutputStream out) throws IOException {
		try (InputStream in = input()) {
			in.transferTo(out);
		}
	}

	/**
	 * Check the whole file, as after another program has read it by its name.
	 */
	public void verify() throws IOException {
		copyTo(OutputStream.nullOutputStream());
	}

	/**
	 * Wait until the content is on the disk.
	 */
	public void force() throws IOException {
		channel().force(true);
	}

	@Override
	public void close() throws IOException {
		FileChannel open = this.channel;
		this.channel = null;
		this.buffer = new byte[0];
		this.buffered = -1;
		if (open != null) {
			open.close();
		}
	}

	private FileChannel channel() throws IOException {
		return (this.channel != null) ? this.channel : open(Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE));
	}

	private FileChannel open(Set<OpenOption> options) throws IOException {
		this.buffer = new byte[this.blockSize];
		this.channel = FileChannel.open(this.path, options);
		return this.channel;
	}

	private void load(long block) throws IOException {
		FileChannel file = channel();
		this.buffered = -1;
		load(file, block, this.buffer);
		this.buffered = block;
	}

	/**
	 * Read and check a block, and return how many of its bytes belong to the file.
	 */
	private int load(FileChannel file, long block, byte[] content) throws IOException {
		long position = block * this.blockSize;
		int length = (int) Math.max(0, Math.min(this.blockSize, this.size - position));
		ByteBuffer target = ByteBuffer.wrap(content, 0, length);
		int count = 0;
		while (target.hasRemaining() && count >= 0) {
			count = file.read(target, position + target.position());
		}
		Arrays.fill(content, target.position(), this.blockSize, (byte) 0);
		int[] group = this.sums.get(block / SUMS_PER_GROUP);
		int expected = (group != null) ? group[(int) (block % SUMS_PER_GROUP)] : 0;
		if ((crc(content) ^ this.sumOfZeros) != expected) {
			throw new DamagedException(this.path, position);
		}
		return length;
	}

	private void note(long block, byte[] content) {
		int[] group = this.sums.computeIfAbsent(block / SUMS_PER_GROUP, (key) -> new int[SUMS_PER_GROUP]);
		group[(int) (block % SUMS_PER_GROUP)] = crc(content) ^ this.sumOfZeros;
	}

	private static int crc(byte[] content) {
		CRC32C crc = new CRC32C();
		crc.update(content);
		return (int) crc.getValue();
	}

	/**
	 * Thrown if a disk returns other bytes than it was given.
	 */
	public static final class DamagedException extends IOException {

		private static final long serialVersionUID = 1L;

		private DamagedException(Path file, long position) {
			super("The file " + file + " has changed by itself in the block at byte " + position
					+ ". Check the disk, and that no other program writes there");
		}

	}

	private final class Output extends OutputStream {

		@Override
		public void write(int value) throws IOException {
			write(new byte[] { (byte) value }, 0, 1);
		}

		@Override
		public void write(byte[] bytes, int offset, int length) throws IOException {
			CheckedFile.this.write(size(), bytes, offset, length);
		}

		@Override
		public void close() throws IOException {
			CheckedFile.this.close();
		}

	}

	private final class Input extends InputStream {

		private final FileChannel file;

		private final ByteBuffer block = ByteBuffer.allocate(CheckedFile.this.blockSize).limit(0);

		private long next;

		Input(FileChannel file) {
			this.file = file;
		}

		@Override
		public int read() throws IOException {
			return fill() ? Byte.toUnsignedInt(this.block.get()) : -1;
		}

		@Override
		public int read(byte[] bytes, int offset, int length) throws IOException {
			if (length > 0 && !fill()) {
				return -1;
			}
			int count = Math.min(length, this.block.remaining());
			this.block.get(bytes, offset, count);
			return count;
		}

		private boolean fill() throws IOException {
			if (!this.block.hasRemaining()) {
				int length = load(this.file, this.next, this.block.array());
				this.block.clear().limit(length);
				this.next++;
			}
			return this.block.hasRemaining();
		}

		@Override
		public void close() throws IOException {
			this.file.close();
		}

	}

}
