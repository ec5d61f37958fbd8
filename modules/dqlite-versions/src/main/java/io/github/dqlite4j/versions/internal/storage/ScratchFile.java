package io.github.dqlite4j.versions.internal.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

import io.github.dqlite4j.client.internal.CheckedFile;

/**
 * A temporary file that hands out regions. On Unix it has no name, so it is gone after a
 * crash too.
 */
final class ScratchFile {

	private final Path directory;

	private final CheckedFile file;

	private final ScratchCodec codec = new ScratchCodec();

	/**
	 * The start of the next region. Position 0 means none.
	 */
	private long end = 1;

	ScratchFile(Path directory) throws IOException {
		this.directory = directory;
		this.file = CheckedFile.createUnnamed(directory, "dqlite-merge-");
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
			long written = Math.max(0, Math.min(length, this.file.size() - position));
			if (written > 0) {
				this.file.read(position, bytes.array(), 0, (int) written);
			}
			return bytes;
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
			this.file.write(position, bytes.array(), 0, bytes.capacity());
		}
		catch (IOException ex) {
			throw new ScratchException(this.directory, ex);
		}
	}

	void close() {
		try {
			this.file.close();
		}
		catch (IOException ex) {
			// nobody needs the content, and the merge may be committed
		}
	}

}
