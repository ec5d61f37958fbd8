package io.github.dqlite4j.node.archive.internal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The checksum with which the name of a base, log or gap ends. It covers the rest of the
 * name, and then the content.
 * <p>
 * A store reads the file of an upload once more, possibly hours later or in another
 * process. It compares what it has read with the name before the object becomes visible,
 * because the cluster drops its log once the upload has succeeded.
 */
public final class NameChecksum {

	private static final Pattern NAME = Pattern.compile("(.+/(?:base|log|gap)/(?:\\d+-){5})([0-9a-f]{8})");

	private final CRC32C crc;

	private final String expected;

	/**
	 * Begin to check the content of an object. Any content fits a name without a
	 * checksum.
	 */
	public NameChecksum(String name) {
		Matcher parts = NAME.matcher(name);
		boolean hasChecksum = parts.matches();
		this.crc = begin(hasChecksum ? parts.group(1) : "");
		this.expected = hasChecksum ? parts.group(2) : "";
	}

	/**
	 * Return a checksum that lacks only the content.
	 * @param stem the name up to its last dash
	 */
	public static CRC32C begin(String stem) {
		CRC32C crc = new CRC32C();
		crc.update(stem.getBytes(StandardCharsets.US_ASCII));
		return crc;
	}

	/**
	 * Return what the content is to be added to.
	 */
	public CRC32C content() {
		return this.crc;
	}

	/**
	 * Compare the content with the name.
	 * @param file from where the content was read
	 * @throws IOException if they differ
	 */
	public void verify(Path file) throws IOException {
		if (!this.expected.isEmpty() && HexFormat.fromHexDigits(this.expected) != (int) this.crc.getValue()) {
			throw new IOException(
					"The file " + file + " no longer matches its checksum, and was not stored. Check the disk");
		}
	}

}
