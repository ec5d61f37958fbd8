package io.github.dqlite4j.node.internal.log;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

import io.github.dqlite4j.node.raft.RaftDirectory;
import io.github.dqlite4j.node.raft.internal.Slots;

/**
 * Writes a new {@linkplain Slots file of pages}. Each write returns the reference, whose
 * checksum guards the later read.
 */
final class SlotWriter implements Closeable {

	private final FileChannel channel;

	private int slots;

	SlotWriter(Path directory) throws IOException {
		this.channel = FileChannel.open(directory.resolve(RaftDirectory.PAGES),
				Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
				PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
	}

	long append(byte[] content) throws IOException {
		return write(this.slots++, content);
	}

	long write(int slot, byte[] content) throws IOException {
		ByteBuffer rest = ByteBuffer.wrap(content);
		while (rest.hasRemaining()) {
			this.channel.write(rest, (long) slot * Entry.PAGE_SIZE + rest.position());
		}
		return Slots.reference(slot, content);
	}

	void sync() throws IOException {
		this.channel.force(true);
	}

	@Override
	public void close() throws IOException {
		this.channel.close();
	}

}
