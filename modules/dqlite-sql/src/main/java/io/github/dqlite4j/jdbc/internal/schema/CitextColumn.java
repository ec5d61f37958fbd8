package io.github.dqlite4j.jdbc.internal.schema;

import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * How a column ignores the case: {@code mail citext} is stored as
 * {@code mail citext COLLATE dqlite_citext}. An older one has SQLite's {@code NOCASE},
 * which knows only ASCII.
 */
public final class CitextColumn {

	/**
	 * The collation that compares texts in lower case, in the alphabetical order.
	 */
	public static final String COLLATION = "dqlite_citext";

	private static final Pattern TYPES = Pattern.compile("(?i)(.*\\.)?\"?(CITEXT|VARCHAR_IGNORECASE)\\b[^\\[]*");

	private CitextColumn() {
	}

	/**
	 * Return whether a type ignores the case by its name.
	 */
	public static boolean isType(String declared) {
		return TYPES.matcher(declared).matches();
	}

	/**
	 * Return whether a collation of the engine ignores the case.
	 */
	public static boolean ignoresCase(@Nullable String collation) {
		return COLLATION.equalsIgnoreCase(collation) || "NOCASE".equalsIgnoreCase(collation);
	}

	/**
	 * Return whether a column has such a type, and the old collation or none. A change to
	 * its own type converts it.
	 */
	public static boolean isOld(Table table, Table.Column column) {
		String collation = table.collation(column);
		return isType(column.declaredType()) && (collation == null || collation.equalsIgnoreCase("NOCASE"));
	}

}
