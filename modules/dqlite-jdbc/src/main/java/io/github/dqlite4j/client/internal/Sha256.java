package io.github.dqlite4j.client.internal;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * SHA-256 without the checked exception that no JVM throws for it.
 */
public final class Sha256 {

	private Sha256() {
	}

	/**
	 * Return a new digest.
	 */
	public static MessageDigest newDigest() {
		try {
			return MessageDigest.getInstance("SHA-256");
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("Every JVM has SHA-256", ex);
		}
	}

}
