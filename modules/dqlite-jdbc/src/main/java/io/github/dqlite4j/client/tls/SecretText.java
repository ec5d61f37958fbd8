package io.github.dqlite4j.client.tls;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.zip.CRC32;

/**
 * The written form of a secret: a prefix, then 32 random bytes and their CRC-32 in
 * hexadecimal digits. Messages never contain the text.
 */
final class SecretText {

	static final String PREFIX = "dqsec1_";

	private static final int BYTES = 32;

	private static final int LENGTH = PREFIX.length() + 2 * (BYTES + Integer.BYTES);

	private SecretText() {
	}

	static String generate() {
		byte[] bytes = new byte[BYTES];
		new SecureRandom().nextBytes(bytes);
		return encode(bytes);
	}

	private static String encode(byte[] bytes) {
		return PREFIX + HexFormat.of().formatHex(bytes) + checksum(bytes);
	}

	static String checksum(byte[] bytes) {
		CRC32 checksum = new CRC32();
		checksum.update(bytes);
		return HexFormat.of().toHexDigits((int) checksum.getValue());
	}

	static byte[] decode(String text) {
		if (text.isEmpty() || text.startsWith("${")) {
			throw new IllegalArgumentException(
					"the secret is empty, or a variable that is not set: give that of the cluster."
							+ " For a new cluster, create one with 'dqlite secret'");
		}
		if (!text.startsWith(PREFIX)) {
			throw new IllegalArgumentException("the secret does not begin with " + PREFIX
					+ ": create one with 'dqlite secret', because a self-made one could be guessed");
		}
		if (text.length() != LENGTH) {
			throw new IllegalArgumentException(
					"the secret has " + text.length() + " characters instead of " + LENGTH + ": copy it again");
		}
		if (text.chars().skip(PREFIX.length()).allMatch(HexFormat::isHexDigit)) {
			byte[] bytes = HexFormat.of().parseHex(text, PREFIX.length(), PREFIX.length() + 2 * BYTES);
			if (encode(bytes).equals(text)) {
				return bytes;
			}
		}
		throw new IllegalArgumentException("the checksum of the secret is wrong, so it is mistyped: copy it again");
	}

}
