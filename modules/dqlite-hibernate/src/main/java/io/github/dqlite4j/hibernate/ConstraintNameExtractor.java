package io.github.dqlite4j.hibernate;

import java.sql.SQLException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.hibernate.exception.spi.ViolatedConstraintNameExtractor;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the violated constraint from the driver's message, or the column of a missing
 * value.
 * <p>
 * Where the driver has not added PostgreSQL's name, as for a verbatim statement, the
 * result is what SQLite says: the columns of a unique key, or the name or condition of a
 * check.
 */
final class ConstraintNameExtractor implements ViolatedConstraintNameExtractor {

	static final ConstraintNameExtractor INSTANCE = new ConstraintNameExtractor();

	private static final Pattern NAMED = Pattern
		.compile("(?:violates (?:unique|check|foreign key) constraint|null value in column) \"(.+?)\"(?![^ .])");

	private static final Pattern MESSAGE = Pattern
		.compile("(UNIQUE|NOT NULL|CHECK) constraint failed: (?:index )?(.+)");

	// the driver appends the error code to the message of the engine
	private static final Pattern ERROR_CODE = Pattern.compile("\\s+\\(\\d+\\)(: .*|\\s*)$");

	private ConstraintNameExtractor() {
	}

	@Override
	public @Nullable String extractConstraintName(SQLException sqle) {
		for (SQLException ex = sqle; ex != null; ex = ex.getNextException()) {
			String message = ex.getMessage();
			Matcher named = NAMED.matcher(String.valueOf(message));
			if (named.find()) {
				return named.group(1);
			}
			Matcher matcher = MESSAGE.matcher((message != null) ? message : "");
			if (matcher.find()) {
				return unquoted(ERROR_CODE.matcher(matcher.group(2)).replaceFirst(""));
			}
		}
		return null;
	}

	private static String unquoted(String name) {
		boolean quoted = name.length() > 2 && name.startsWith("'") && name.endsWith("'");
		return quoted ? name.substring(1, name.length() - 1) : name;
	}

}
