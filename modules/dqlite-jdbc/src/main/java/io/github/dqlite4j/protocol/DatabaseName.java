package io.github.dqlite4j.protocol;

import java.util.regex.Pattern;

/**
 * A valid database name. The engine accepts any text, but {@code :memory:}, an empty name
 * and {@code file:} URIs crash the server at the first write.
 *
 * @param value 1 to 200 ASCII letters, digits, dots, dashes or underscores, not starting
 * with a dot or dash, and not ending in {@code -wal} or {@code -journal}; the driver adds
 * the prefix {@code .sequences-}, {@code .versions-} or {@code .branch-<number>-} for its
 * own databases
 */
public record DatabaseName(String value) {

	private static final String SEQUENCES = ".sequences-";

	private static final Pattern OWN_PREFIX = Pattern.compile("\\.(sequences|versions|branch-[0-9]{1,9})-");

	private static final Pattern VALID = Pattern
		.compile("(" + OWN_PREFIX + ")?[A-Za-z0-9_][A-Za-z0-9._-]{0,199}(?<!-wal|-journal)");

	/**
	 * Create the name.
	 * @throws IllegalArgumentException if the name is not valid
	 */
	public DatabaseName {
		if (!VALID.matcher(value).matches()) {
			throw new IllegalArgumentException(
					"the database name '" + value + "' is not valid: use 1 to 200 ASCII letters, "
							+ "digits, dots, dashes or underscores, beginning with a letter, digit or underscore "
							+ "and not ending in -wal or -journal");
		}
	}

	/**
	 * Return the name of the database that stores the sequence counters of this one. The
	 * branches of a database share them.
	 * @return the name, or this name if it already is one
	 */
	public DatabaseName ofSequences() {
		return new DatabaseName(SEQUENCES + withoutPrefix());
	}

	/**
	 * Return the name that the application uses, without a prefix of the driver.
	 */
	public String withoutPrefix() {
		return OWN_PREFIX.matcher(this.value).replaceFirst("");
	}

	/**
	 * Return whether the name is reserved for an internal database of the driver.
	 */
	public boolean isReserved() {
		return this.value.startsWith(".");
	}

	@Override
	public String toString() {
		return this.value;
	}

}
