package io.github.dqlite4j.jdbc.internal.values;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The digests that the engine can't calculate.
 */
public final class Digests {

	private Digests() {
	}

	/**
	 * Return the MD5 of bytes, or of any other value as a text, in hexadecimal.
	 */
	public static String md5(Object value) {
		byte[] bytes = (value instanceof byte[] given) ? given : value.toString().getBytes(StandardCharsets.UTF_8);
		try {
			return HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(bytes));
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
