package io.github.dqlite4j.node.internal.indexes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.node.internal.disk.OwnerOnly;
import io.github.dqlite4j.node.internal.disk.RepeatedWrites;

/**
 * The file in a data directory that names the SQLite with which the indexes were last
 * found correct. A file that is missing or damaged only causes another check.
 */
final class CheckedVersion {

	private static final String NAME = "dqlite-node.checked";

	private static final Pattern SQLITE = Pattern.compile("SQLite [0-9.]*[0-9]");

	private final Path file;

	private final String version;

	private final boolean namesSqlite;

	private final String platform;

	/**
	 * Create the file's handle.
	 * @param directory the data directory
	 * @param engineVersion the version of the node's engine. It stands for the version of
	 * SQLite if it does not name that one, as with a library of the system
	 * @param platform its processor and C library, on which the last digit of functions
	 * such as {@code sin} depends
	 */
	CheckedVersion(Path directory, String engineVersion, String platform) {
		// earlier releases name none, and read the file unchanged
		this.platform = platform.equals("linux-x86-64") ? "" : " on " + platform;
		Matcher sqlite = SQLITE.matcher(engineVersion);
		this.file = directory.resolve(NAME);
		this.namesSqlite = sqlite.find();
		this.version = this.namesSqlite ? sqlite.group() : "dqlite " + engineVersion;
	}

	/**
	 * Return whether a version of SQLite is that of this node, as far as it knows.
	 */
	boolean isOwn(String sqliteVersion) {
		return !this.namesSqlite || this.version.equals("SQLite " + sqliteVersion);
	}

	boolean isCurrent() {
		try {
			return Arrays.equals(Files.readAllBytes(this.file), content());
		}
		catch (IOException ex) {
			return false;
		}
	}

	void setCurrent(boolean current) {
		RepeatedWrites
			.write(this.file,
					() -> OwnerOnly.close(Files.write(this.file, current ? content() : new byte[0],
							StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE,
							StandardOpenOption.SYNC)));
	}

	private byte[] content() {
		return (this + "\n").getBytes(StandardCharsets.UTF_8);
	}

	@Override
	public String toString() {
		return this.version + this.platform;
	}

}
