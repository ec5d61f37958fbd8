package io.github.dqlite4j.versions.internal.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A temporary file that hands out regions. On Unix it has no name, so it is gone after a
 * crash too.
 */
final class ScratchFile {

	private final Path directory;

	private final FileChannel channel;

	private final ScratchCodec codec = new ScratchCodec();

	/**
	 * The start of the next region. Position 0 means none.
	 */
	private long end = 1;

	ScratchFile(Path directory) throws IOException {
		this.directory = directory;
		this.channel = FileChannel.open(Files.createTempFile(directory, "dqlite-merge-", null), StandardOpenOption.READ,
				StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
	}

	ScratchCodec codec() {
		return this.codec;
	}

	/**
	 * Return the position of a new region, which is filled with zeros.
	 */
	long reserve(long length) {
		this.end += length;
		return this.end - length;
	}

	ByteBuffer read(long position, int length) {
		ByteBuffer bytes = ByteBuffer.allocate(length);
		try {
			// a region at the end may not have been written yet
			int count = 0;
			while (bytes.hasRemaining() && count >= 0) {
				count = this.channel.read(bytes, position + bytes.position());
			}
			return bytes.clear();
		}
		catch (IOException ex) {
			throw new ScratchException(this.directory, ex);
		}
	}

	/**
	 * Write a whole buffer, whatever its position is.
	 */
	void write(long position, ByteBuffer bytes) {
		try {
			bytes.clear();
			while (bytes.hasRemaining()) {
				this.channel.write(bytes, position + bytes.position());
			}
		}
		catch (IOException ex) {
			throw new ScratchException(this.directory, ex);
		}
	}

	void close() {
		try {
			this.channel.close();
		}
		catch (IOException ex) {
			// nobody needs the content, and the merge may be committed
		}
	}

}
