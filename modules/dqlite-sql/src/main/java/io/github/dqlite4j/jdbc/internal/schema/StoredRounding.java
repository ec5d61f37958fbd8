package io.github.dqlite4j.jdbc.internal.schema;

/**
 * The comments with which earlier drivers tell why a generated column or a trigger
 * rounds. For a column with two digits, {@code a / 3} and {@code round(a / 3, 2)} are the
 * same SQL, but only the first may follow when the column gets four.
 */
public final class StoredRounding {

	private static final String BY_COLUMN = "/* to its scale */ ";

	private static final String AS_WRITTEN = "/* as written */ ";

	private StoredRounding() {
	}

	/**
	 * Return whether stored SQL is known to round only for its columns.
	 */
	public static boolean isByColumns(String stored) {
		return stored.contains(BY_COLUMN) && !stored.contains(AS_WRITTEN);
	}

	/**
	 * Return whether stored SQL says why it rounds.
	 */
	public static boolean isMarked(String stored) {
		return stored.contains(AS_WRITTEN) || isByColumns(stored);
	}

	/**
	 * Return stored SQL without the comments.
	 */
	public static String unmarked(String stored) {
		return stored.replace(BY_COLUMN, "").replace(AS_WRITTEN, "");
	}

}
