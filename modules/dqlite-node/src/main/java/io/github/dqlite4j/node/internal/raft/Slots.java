package io.github.dqlite4j.node.internal.raft;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * Reads the slots of a file of pages by their references. A reference is a word with the
 * slot's checksum in its upper half, then its number, and a set bit. 0 stands for a page
 * of zeros. The engine's side is in {@code page_file.h}.
 */
public final class Slots implements Closeable {

	/** The bytes of a slot. */
	public static final int SIZE = 4096;

	/** The pages of which a chunk has the references. */
	public static final int CHUNK_PAGES = SIZE / Long.BYTES;

	private final Path file;

	private @Nullable FileChannel channel;

	/**
	 * Name the file. The first read opens it.
	 */
	public Slots(Path file) {
		this.file = file;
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
		boolean isBlank = Arrays.equals(bytes, new byte[SIZE]);
		for (int bit = 0; !isBlank && bit < SIZE * Byte.SIZE; bit++) {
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
	public @Nullable ByteBuffer readUnchecked(long reference) throws IOException {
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
		checksum.update(content, 0, SIZE);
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
	 * Return the bytes of a slot, or {@code null} if it is beyond the end.
	 */
	public @Nullable ByteBuffer content(long reference) throws IOException {
		ByteBuffer slot = ByteBuffer.allocate(SIZE).order(ByteOrder.LITTLE_ENDIAN);
		while (reference != 0 && slot.hasRemaining()) {
			if (channel().read(slot, offset(reference) + slot.position()) < 0) {
				return null;
			}
		}
		return slot.clear();
	}

	/**
	 * Return the byte at which a slot begins.
	 */
	public static long offset(long reference) {
		return (long) slot(reference) * SIZE;
	}

	/**
	 * Return the length of the file.
	 */
	public long length() throws IOException {
		return channel().size();
	}

	private FileChannel channel() throws IOException {
		this.channel = (this.channel != null) ? this.channel : FileChannel.open(this.file);
		return this.channel;
	}

	@Override
	public void close() throws IOException {
		if (this.channel != null) {
			this.channel.close();
		}
	}

}
