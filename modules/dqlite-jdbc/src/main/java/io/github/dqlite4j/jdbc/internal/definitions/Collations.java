package io.github.dqlite4j.jdbc.internal.definitions;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.syntax.Constraint;

/**
 * Translates the names of collations. Those of PostgreSQL only sort: equal texts are the
 * same under each. Those of MySQL that end with {@code _ci} ignore the case.
 */
final class Collations {

	static final String IGNORING_CASE = "COLLATE NOCASE";

	private static final Set<String> NATIVE = Set.of("BINARY", "NOCASE", "RTRIM");

	private static final Pattern FOREIGN = Pattern.compile("DEFAULT|C|POSIX|UNICODE|.*[-_.].*");

	private Collations() {
	}

	/**
	 * Return the clause for SQLite; empty if the collation changes nothing.
	 */
	static String stored(Constraint.Collation collation) {
		String name = collation.name().toUpperCase(Locale.ROOT);
		if (NATIVE.contains(name) || !FOREIGN.matcher(name).matches()) {
			return collation.place().text();
		}
		return name.endsWith("_CI") ? IGNORING_CASE : "";
	}

}
