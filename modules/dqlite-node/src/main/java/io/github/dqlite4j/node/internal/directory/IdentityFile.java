package io.github.dqlite4j.node.internal.directory;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Properties;
import java.util.zip.CRC32;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.internal.disk.AtomicFile;
import org.jspecify.annotations.Nullable;

/**
 * The file in a data directory that holds the {@link NodeIdentity}.
 */
public final class IdentityFile {

	public static final String NAME = "dqlite-node.properties";

	private final Path file;

	public IdentityFile(Path directory) {
		this.file = directory.resolve(NAME);
	}

	/**
	 * Read the identity.
	 * @return the identity, or {@code null} if there is no file
	 * @throws MalformedIdentityException if the file does not hold an identity
	 * @throws IOException if it cannot be read
	 */
	public @Nullable NodeIdentity read() throws IOException {
		if (!Files.exists(this.file)) {
			return null;
		}
		Properties properties = new Properties();
		try (Reader reader = Files.newBufferedReader(this.file, StandardCharsets.UTF_8)) {
			properties.load(reader);
			long id = Long.parseUnsignedLong(required(properties, "id"));
			if (id == 0) {
				throw new MalformedIdentityException("the id is 0", null);
			}
			NodeIdentity identity = new NodeIdentity(id, NodeAddress.parse(required(properties, "address")).toString(),
					Boolean.parseBoolean(required(properties, "automatic-address")),
					NodeIdentity.State.valueOf(required(properties, "state").toUpperCase(Locale.ROOT)));
			// earlier releases write no checksum
			if (!properties.getProperty("checksum", checksum(identity)).equals(checksum(identity))) {
				throw new MalformedIdentityException("its checksum is wrong", null);
			}
			return identity;
		}
		catch (IllegalArgumentException | CharacterCodingException ex) {
			throw new MalformedIdentityException(String.valueOf(ex.getMessage()), ex);
		}
	}

	private static String required(Properties properties, String key) throws MalformedIdentityException {
		String value = properties.getProperty(key);
		if (value == null || value.isBlank()) {
			throw new MalformedIdentityException("it has no " + key, null);
		}
		return value.strip();
	}

	/**
	 * Write the identity. It survives a power failure once this method returns.
	 * @param identity the identity
	 * @throws IOException if it cannot be written; the old file is unchanged
	 */
	public void write(NodeIdentity identity) throws IOException {
		String text = """
				# The identity of the dqlite node in this directory. Do not change it.
				id=%s
				address=%s
				automatic-address=%s
				state=%s
				checksum=%s
				""".formatted(identity.displayId(), identity.address(), identity.automatic(),
				identity.state().name().toLowerCase(Locale.ROOT), checksum(identity));
		AtomicFile.write(this.file, text);
	}

	private static String checksum(NodeIdentity identity) {
		CRC32 crc = new CRC32();
		crc.update((identity.displayId() + " " + NodeAddress.parse(identity.address()) + " " + identity.automatic()
				+ " " + identity.state())
			.getBytes(StandardCharsets.UTF_8));
		return Long.toHexString(crc.getValue());
	}

	public void delete() throws IOException {
		Files.deleteIfExists(this.file);
	}

	/**
	 * The file exists but does not hold an identity.
	 */
	public static final class MalformedIdentityException extends IOException {

		private static final long serialVersionUID = 1L;

		MalformedIdentityException(String message, @Nullable Throwable cause) {
			super(message, cause);
		}

	}

}
