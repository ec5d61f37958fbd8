package io.github.dqlite4j.tool.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import io.github.dqlite4j.tool.cli.CommandFailure;

/**
 * Tells what a file is if it is no SQLite database, which is all that SQLite would say.
 */
final class FileKind {

	private static final String SQLITE = "SQLite format 3\0";

	private static final Map<String, String> COMPRESSIONS = Map.of("\u001f\u008b", "gzip", "BZh", "bzip2", "\u00fd7zXZ",
			"xz", "(\u00b5/\u00fd", "zstd");

	private static final int TAR_MARK = 257;

	private static final int HEAD = 512;

	private FileKind() {
	}

	/**
	 * Refuse all but a file that begins as a database, or is empty.
	 * @throws CommandFailure with what it seems to be, and the remedy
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
		try (InputStream in = Files.newInputStream(file)) {
			String head = new String(in.readNBytes(HEAD), StandardCharsets.ISO_8859_1);
			if (!head.isEmpty() && !head.startsWith(SQLITE)) {
				throw new CommandFailure(refusal + " is not a database, so it can't be a backup. It seems to be "
						+ describe(file, head));
			}
		}
	}

	static boolean isDatabase(Path file) throws IOException {
		try (InputStream in = Files.newInputStream(file)) {
			return SQLITE.equals(new String(in.readNBytes(SQLITE.length()), StandardCharsets.ISO_8859_1));
		}
	}

	private static String describe(Path file, String head) {
		for (Map.Entry<String, String> compression : COMPRESSIONS.entrySet()) {
			if (head.startsWith(compression.getKey())) {
				return "compressed with " + compression.getValue() + ". Unpack it, and name the result.";
			}
		}
		if (head.startsWith("PK\3\4")) {
			return "a ZIP archive. For FILE-branches.zip, name FILE; the restore finds the archive next to it."
					+ " Unpack any other archive, and name the database in it.";
		}
		if (head.startsWith("ustar", TAR_MARK)) {
			return "a tar archive. Unpack it, and name the database in it.";
		}
		if (head.chars().allMatch((c) -> c >= ' ' || Character.isWhitespace(c))) {
			return file.toString().endsWith(".sql") ? "a SQL script. Name a file that dqlite backup has written."
					: "text. If it is a SQL script to restore, give it a name that ends in .sql.";
		}
		return "encrypted, damaged or of another kind. Check the name, decrypt it, or use another backup.";
	}

}
