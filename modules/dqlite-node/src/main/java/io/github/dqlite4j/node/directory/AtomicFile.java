package io.github.dqlite4j.node.directory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Replaces small files atomically. After a crash, either the old or the new file exists.
 */
public final class AtomicFile {

	private AtomicFile() {
	}

	/**
	 * Write a file. The content survives a power failure once this method returns.
	 * @param file the file
	 * @param text the content
	 * @throws IOException if it cannot be written; the old file is unchanged
	 */
	public static void write(Path file, String text) throws IOException {
		write(file, text.getBytes(StandardCharsets.UTF_8));
	}

	public static void write(Path file, byte[] bytes) throws IOException {
		Path temporary = file.resolveSibling(file.getFileName() + ".new");
		try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
				StandardOpenOption.TRUNCATE_EXISTING)) {
			ByteBuffer content = ByteBuffer.wrap(bytes);
			while (content.hasRemaining()) {
				channel.write(content);
			}
			channel.force(true);
		}
		Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
		// sync the directory, so that the rename survives a power failure
		try (FileChannel channel = FileChannel.open(file.resolveSibling("."), StandardOpenOption.READ)) {
			channel.force(true);
		}
	}

}
