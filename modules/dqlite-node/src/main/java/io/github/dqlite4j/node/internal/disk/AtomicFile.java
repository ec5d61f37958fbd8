package io.github.dqlite4j.node.internal.disk;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Set;

/**
 * Replaces small files atomically. After a crash, either the old or the new file exists.
 */
public final class AtomicFile {

	private static final byte[] ZEROS = new byte[64 * 1024];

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
		try (FileChannel channel = FileChannel.open(temporary,
				Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING),
				OwnerOnly.file(temporary))) {
			ByteBuffer content = ByteBuffer.wrap(bytes);
			while (content.hasRemaining()) {
				channel.write(content);
			}
			channel.force(true);
		}
		replace(file, temporary);
	}

	/**
	 * Replace a file with a copy of itself, in which all bytes are written anew. Runs of
	 * zeros become holes, and a file that has nothing else is left as it is.
	 * @param file the file
	 * @throws IOException if it cannot be written; the old file is unchanged
	 */
	public static void writeAgain(Path file) throws IOException {
		// the engine deletes files with this prefix when it starts
		Path temporary = Files.createTempFile(file.resolveSibling(""), "tmp-", "");
		try (InputStream in = Files.newInputStream(file);
				RandomAccessFile out = new RandomAccessFile(temporary.toFile(), "rw")) {
			long size = 0;
			for (byte[] part = in.readNBytes(ZEROS.length); part.length > 0; part = in.readNBytes(ZEROS.length)) {
				if (!Arrays.equals(part, 0, part.length, ZEROS, 0, part.length)) {
					out.seek(size);
					out.write(part);
				}
				size += part.length;
			}
			if (out.length() > 0) {
				out.setLength(size);
				out.getChannel().force(true);
				replace(file, temporary);
			}
		}
		finally {
			Files.deleteIfExists(temporary);
		}
	}

	private static void replace(Path file, Path temporary) throws IOException {
		Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
		// sync the directory, so that the rename survives a power failure. Windows,
		// which only has the development node, opens no directory as a file.
		if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
			try (FileChannel channel = FileChannel.open(file.resolveSibling("."), StandardOpenOption.READ)) {
				channel.force(true);
			}
		}
	}

}
