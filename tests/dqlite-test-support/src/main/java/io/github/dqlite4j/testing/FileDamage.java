package io.github.dqlite4j.testing;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;

/**
 * Changes a file in place, as a bad disk does.
 */
public final class FileDamage {

	private FileDamage() {
	}

	/**
	 * Flip a bit in the middle of a file.
	 */
	public static void flip(Path file) throws IOException {
		flip(file, file.toFile().length() / 2);
	}

	/**
	 * Flip a bit in one byte of a file.
	 */
	public static void flip(Path file, long position) throws IOException {
		try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "rw")) {
			content.seek(position);
			int value = content.readByte();
			content.seek(position);
			content.write(value ^ 1);
		}
	}

}
