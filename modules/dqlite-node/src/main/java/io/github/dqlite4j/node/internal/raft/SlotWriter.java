package io.github.dqlite4j.node.internal.raft;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Writes a new {@linkplain Slots file of pages}. Each write returns the reference, whose
 * checksum guards the later read.
 */
public final class SlotWriter implements Closeable {

	private final FileChannel channel;

	private int slots;

	/**
	 * Create the file in a directory that has none.
	 */
	public SlotWriter(Path directory) throws IOException {
		this.channel = FileChannel.open(directory.resolve(RaftDirectory.PAGES),
				Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
				PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
	}

	/**
	 * Write a page to the slot after the last appended one.
	 */
	public long append(byte[] content) throws IOException {
		return write(this.slots++, content);
	}

	/**
	 * Write a page to a given slot.
	 */
	public long write(int slot, byte[] content) throws IOException {
		ByteBuffer rest = ByteBuffer.wrap(content);
		while (rest.hasRemaining()) {
			this.channel.write(rest, (long) slot * Entry.PAGE_SIZE + rest.position());
		}
		return Slots.reference(slot, content);
	}

	/**
	 * Wait until all pages are on the disk.
	 */
	public void sync() throws IOException {
		this.channel.force(true);
	}

	@Override
	public void close() throws IOException {
		this.channel.close();
	}

}
