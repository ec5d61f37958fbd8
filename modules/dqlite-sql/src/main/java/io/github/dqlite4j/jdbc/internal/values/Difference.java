package io.github.dqlite4j.jdbc.internal.values;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A difference from PostgreSQL that ordinary statements meet, so that the driver does not
 * refuse them. Each is a warning once in a JVM.
 */
public enum Difference {

	APPROXIMATE(
			"Roots, powers and logarithms of decimals have only 15 digits on this engine. Round the result, or use BigDecimal"),

	DOUBLE_AS_TEXT(
			"On this engine, its last digits in a text or in JSON can differ from PostgreSQL's, and the float 0.1 is written as 0.10000000149011612. "
					+ "Round it first, as in round(x::numeric, 2)"),

	UNTYPED("Fractions in a column without a type, or of the type NUM, are calculated as doubles. Change its type to NUMERIC(p, s)"),

	LOCK_WAIT("The statement waits for the one write lock of the database, and then skips no rows. "
			+ "Only row locks avoid that: they need rowLocks (spring.datasource.dqlite.row-locks), READ_COMMITTED and a plain query. "
			+ "To limit the wait, write FOR UPDATE WAIT with a number of seconds, or give JPA a lock timeout above 0"),

	WHOLE_LOCK("The rows or keys can't be told, so the statement waits for all other writers, and then keeps them out. "
			+ "Lock the rows of a table by a plain query, and give an advisory lock a number or hashtext(text)"),

	DEFERRED_KEY(
			"Only foreign keys can be deferred. A primary key is checked for each row, so swapping two values fails. "
					+ "Give one of the rows an unused value first"),

	PADDING("This older CHAR(n) is not padded with blanks, and blanks at the end count in keys, groups and functions. Run dqlite convert, or ALTER COLUMN … TYPE with its type"),

	ADDRESS_AS_BYTES(
			"This older column stores an IP address as bytes, which keys, joins, functions and getString do not take for its text. Run dqlite convert, or ALTER COLUMN … TYPE with its type"),

	VERBATIM_DECIMAL(
			"This verbatim statement takes a wide decimal for a text, so 9.5 can be greater than 100, and 1.0 differ from 1.00. "
					+ "Write CAST(… AS NUMERIC) around the column, or let the driver translate the statement"),

	VERBATIM_DIGITS(
			"This verbatim statement sorts, compares or calculates with the first 15 digits of a wide decimal, so longer values can be rounded or count as equal. "
					+ "If the column has such values, let the driver translate the statement"),

	TEXTS_IN_TRIGGER(
			"This trigger was stored as it was written, and takes a wide decimal for a text, so 9.5 can be greater than 100, and 1.0 differ from 1.00. "
					+ "Drop it and create it again"),

	TEXTS_IN_VIEW(
			"Verbatim SQL reads this view as it is stored, where it takes a wide decimal for a text, so 9.5 can be greater than 100, and 1.0 differ from 1.00. "
					+ "Let the driver translate the statement, or create the view again with /* verbatim */"),

	RANGE_BOUNDS(
			"On this engine, the bounds of this frame are calculated as doubles, so a row exactly on a bound can be missed. "
					+ "Multiply the sort key and the offset, so that both are whole");

	private static final Logger logger = LoggerFactory.getLogger("io.github.dqlite4j.differences");

	private static final Set<Difference> warned = ConcurrentHashMap.newKeySet();

	private final String message;

	Difference(String message) {
		this.message = message;
	}

	/**
	 * Log that this difference applies.
	 * @param subject a column, a type or a construct; never a value
	 */
	public void appliesTo(String subject) {
		if (!warned.contains(this) && warned.add(this)) {
			logger.warn("{}: {}. Further places are logged at DEBUG", subject, this.message);
		}
		else {
			logger.debug("{}: {}", subject, this.message);
		}
	}

}
