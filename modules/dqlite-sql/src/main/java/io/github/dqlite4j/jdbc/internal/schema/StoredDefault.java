package io.github.dqlite4j.jdbc.internal.schema;

import org.jspecify.annotations.Nullable;

/**
 * A default that is stored in another form than it was written. The schema has an
 * expression for the engine, behind a comment with the original one. The driver adds the
 * original to each INSERT, and shows it.
 */
public final class StoredDefault {

	private static final String START = "(/* means ";

	private static final String END = " */ ";

	private StoredDefault() {
	}

	/**
	 * Return what follows DEFAULT in the schema.
	 * @param original an expression without a comment or a user's text
	 * @param portable the same for the engine
	 */
	public static String of(String original, String portable) {
		return START + original + END + portable + ")";
	}

	/**
	 * Return the expression that a default stands for.
	 * @param stored what follows DEFAULT in the schema, with its parentheses
	 * @return the original, or {@code null} if the default stands for itself
	 */
	public static @Nullable String original(String stored) {
		int end = stored.indexOf(END, START.length());
		return (stored.startsWith(START) && end > 0) ? stored.substring(START.length(), end) : null;
	}

}
