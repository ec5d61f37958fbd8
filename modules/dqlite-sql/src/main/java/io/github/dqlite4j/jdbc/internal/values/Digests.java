package io.github.dqlite4j.jdbc.internal.values;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The digests that SQLite lacks.
 */
public final class Digests {

	private Digests() {
	}

	/**
	 * Return the MD5 of bytes, or of any other value as a text, in hexadecimal.
	 */
	public static String md5(Object value) {
		return HexFormat.of().formatHex(digest("MD5", value));
	}

	/**
	 * Return the SHA-256 of bytes, or of any other value as a text.
	 */
	public static byte[] sha256(Object value) {
		return digest("SHA-256", value);
	}

	private static byte[] digest(String algorithm, Object value) {
		byte[] bytes = (value instanceof byte[] given) ? given : value.toString().getBytes(StandardCharsets.UTF_8);
		try {
			return MessageDigest.getInstance(algorithm).digest(bytes);
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
