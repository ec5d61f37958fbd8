package io.github.dqlite4j.node.internal.archive;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

import io.github.dqlite4j.node.internal.raft.Entry;

/**
 * Writes a page as its differences from an earlier one. A commit changes few bytes of
 * each page, and finding them is much cheaper than compressing the page. Writer and
 * reader of a log keep the same slots, which begin as zeros.
 */
final class PageImages {

	private static final int SLOTS = 2048;

	/** A run of changed bytes ends at so many equal ones. */
	private static final int STEP = 8;

	private final byte[][] slots = new byte[SLOTS][];

	private final ByteBuffer encoded = ByteBuffer.allocate(2 * Entry.PAGE_SIZE);

	void write(String database, int number, byte[] page, OutputStream out) throws IOException {
		int slot = Math.floorMod(database.hashCode() + number, SLOTS);
		byte[] image = image(slot);
		ByteBuffer before = ByteBuffer.wrap(image);
		ByteBuffer after = ByteBuffer.wrap(page);
		this.encoded.clear().putInt(number).putShort((short) slot);
		int end = 0;
		int equal = Arrays.mismatch(page, image);
		while (equal >= 0) {
			int start = end + equal;
			end = start - start % STEP;
			while (end < page.length && before.getLong(end) != after.getLong(end)) {
				end += STEP;
			}
			this.encoded.putShort((short) (end - start)).putShort((short) equal).put(page, start, end - start);
			equal = Arrays.mismatch(page, end, page.length, image, end, page.length);
		}
		this.encoded.putShort((short) 0);
		out.write(this.encoded.array(), 0, this.encoded.position());
		before.put(page);
	}

	/**
	 * Read a page, and return its number.
	 */
	int read(DataInputStream in, byte[] page) throws IOException {
		int number = in.readInt();
		byte[] image = image(in.readUnsignedShort());
		int at = 0;
		for (int length = in.readUnsignedShort(); length > 0; length = in.readUnsignedShort()) {
			at += in.readUnsignedShort();
			in.readFully(image, at, length);
			at += length;
		}
		System.arraycopy(image, 0, page, 0, page.length);
		return number;
	}

	private byte[] image(int slot) {
		if (this.slots[slot] == null) {
			this.slots[slot] = new byte[Entry.PAGE_SIZE];
		}
		return this.slots[slot];
	}

}
