package io.github.dqlite4j.tool.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import io.github.dqlite4j.tool.cli.CommandFailure;

/**
 * Tells a SQLite database from other files by its header.
 */
final class FileKind {

	/**
	 * What to do about a backup that is no database.
	 */
	static final String REMEDY = "Name the main file of a backup, such as app.db, and unpack or decrypt it first."
			+ " If it is damaged, use another backup.";

	private static final String SQLITE = "SQLite format 3\0";

	private FileKind() {
	}

	/**
	 * Refuse all but a file that begins as a database, or is empty.
	 * @throws CommandFailure with the remedy
	 */
	static void requireDatabase(Path file, String outcome) throws IOException {
		String refusal = outcome + file;
		if (Files.isDirectory(file)) {
			throw new CommandFailure(refusal + " is a directory. Name the file of a backup, such as app.db."
					+ " For the data directory of a node, use 'dqlite server' or 'dqlite recover'.");
		}
		if (!Files.exists(file)) {
			throw new CommandFailure(refusal + ": there is no such file. Check the name.");
		}
		if (!Files.isRegularFile(file)) {
			throw new CommandFailure(refusal + " is a pipe or device. Write its content to a file, and name that.");
		}
		if (Files.size(file) > 0 && !isDatabase(file)) {
			throw new CommandFailure(refusal + " is not a database, so it can't be a backup. " + REMEDY);
		}
	}

	static boolean isDatabase(Path file) throws IOException {
		try (InputStream in = Files.newInputStream(file)) {
			return SQLITE.equals(new String(in.readNBytes(SQLITE.length()), StandardCharsets.ISO_8859_1));
		}
	}

}
