package io.github.dqlite4j.node.internal.directory;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Properties;

import io.github.dqlite4j.node.internal.disk.AtomicFile;
import org.jspecify.annotations.Nullable;

/**
 * Marks a data directory whose list of members was overwritten, to prevent a second
 * recovery.
 *
 * @param at the time of the recovery
 * @param index the last index of the log before the recovery
 * @param done whether the recovery was completed; otherwise it can be repeated
 */
public record RecoveryMarker(Instant at, long index, boolean done) {

	public static final String NAME = "dqlite-node.recovered";

	public static @Nullable RecoveryMarker read(Path directory) throws IOException {
		Path file = directory.resolve(NAME);
		if (!Files.exists(file)) {
			return null;
		}
		Properties properties = new Properties();
		try (Reader reader = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
			properties.load(reader);
			return new RecoveryMarker(Instant.parse(properties.getProperty("at", "")),
					Long.parseLong(properties.getProperty("index", "")),
					Boolean.parseBoolean(properties.getProperty("done")));
		}
		catch (IllegalArgumentException | DateTimeException ex) {
			// a damaged marker still shows that there was a recovery
			return new RecoveryMarker(Files.getLastModifiedTime(file).toInstant(), 0, true);
		}
	}

	/**
	 * Write the marker. It survives a power failure once this method returns.
	 */
	public void write(Path directory) throws IOException {
		String text = "# The members in the log of this node were overwritten after a lost quorum.\nat=" + this.at
				+ "\nindex=" + this.index + "\ndone=" + this.done + "\n";
		AtomicFile.write(directory.resolve(NAME), text.replace(":", "\\:"));
	}

}
