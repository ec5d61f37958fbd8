package io.github.dqlite4j.jdbc.internal.translation.backend;

import org.jspecify.annotations.Nullable;

/**
 * Spells what differs between the engines that may run a translation. For example,
 * {@link #number} is {@code dqlite_number(a)} for the bundled engine, and
 * {@code CAST(a AS NUMERIC)} for any other SQLite.
 * <p>
 * Where plain SQLite needs another rule and not just other words, the rule asks one of
 * the questions at the top.
 */
public sealed interface Backend permits BundledEngine, PlainSqlite {

	/**
	 * Choose the back end of a translation.
	 * @param slots gets the parameters that the clock and the zone need
	 */
	static Backend of(Target target, Slots slots) {
		return switch (target.use()) {
			case STATEMENT, INSERTED_DEFAULT -> new BundledEngine(slots, !target.isDefinition());
			case OTHER_ENGINE -> new PlainSqlite(slots, switch (target.part()) {
				case NONE -> null;
				case TRIGGER -> PlainSqlite.CLOCK;
				default -> PlainSqlite.CLOCK_OF_ROWS;
			}, true);
			case LITERAL_DEFAULT -> new PlainSqlite(slots, null, false);
			case VIEW, DEFAULT, TRIGGER -> new PlainSqlite(slots, PlainSqlite.CLOCK, false);
			case INDEX, OLD_INDEX -> new PlainSqlite(slots, PlainSqlite.CLOCK_OF_ROWS, false);
		};
	}

	/**
	 * Return whether it calculates with all digits of a decimal. Otherwise doubles are
	 * rounded.
	 */
	boolean hasExactDecimals();

	/**
	 * Return whether it reads any spelling of a time, and knows zones. Otherwise times
	 * are only cut and padded as texts.
	 */
	boolean convertsTimes();

	/**
	 * Return whether it changes the case beyond ASCII, and has calculated patterns,
	 * regular expressions, digests and the containment of JSON.
	 */
	boolean hasTextFunctions();

	/**
	 * Return whether it refuses an invalid value with a clear error, as {@link #convert}
	 * does.
	 */
	boolean checksValues();

	/**
	 * Return whether an aggregate can have ORDER BY, which SQLite has since 3.44.
	 */
	boolean sortsInAggregates();

	/**
	 * Return the SQL that fails where the engine calculates it.
	 */
	String failure(String state, String message);

	/**
	 * Return a value that fails if it is NULL, if values are checked.
	 */
	String required(String sql, String state, String message);

	/**
	 * Return a value that fails under a condition, if values are checked.
	 */
	String unless(String condition, String state, String message, String sql);

	/**
	 * Return a value in the stored form of a type. Plain SQLite leaves it as it is.
	 * @param type what {@code dqlite_convert} calls it, such as {@code uuid}
	 * @param size the bits, characters or digits after the seconds, or -1
	 * @param name what an error calls the value, or {@code null} to keep an invalid one
	 */
	String convert(String sql, String type, int size, @Nullable String name);

	/**
	 * Return a double that was {@linkplain #convert converted} to an integer, so that
	 * {@code CAST} finds no fraction to cut off.
	 */
	String rounded(String converted);

	/**
	 * Return a divisor that fails if it is zero, unless the dividend is NULL.
	 */
	String divisor(String dividend, String divisor);

	/**
	 * Return the text of a decimal as a number.
	 */
	String number(String digits);

	/**
	 * Return a number as the text of a decimal.
	 */
	String digits(String number, int leastScale);

	/**
	 * Return the name of the function that changes the case of a text.
	 */
	String caseFunction(boolean lower);

	/**
	 * Return the current instant.
	 */
	String now(Moment moment);

	/**
	 * Return the time of the transaction in the zone of the JVM.
	 */
	String localNow();

	/**
	 * Return the local time of an instant. Stored SQL knows no zone, and a statement on
	 * another engine fails where it would need one.
	 * @param isClock whether the instant is that of {@link #now}
	 */
	String toLocal(String instant, boolean isClock);

	/**
	 * Return a local time in UTC, with the limits of {@link #toLocal}.
	 */
	String toUtc(String local);

	/**
	 * Return a time in one spelling. Any other value stays as it is.
	 */
	String time(String sql, TimeForm form);

	/**
	 * Like {@link #time}, for a column of a statement. A row that was stored with an
	 * offset is read as an instant, and so counts in UTC.
	 */
	String timeOfRow(String column);

	/**
	 * Like {@link #time}, for a calculation, which fails for any other value if values
	 * are checked.
	 */
	String checkedTime(String sql, TimeForm form);

	/**
	 * Return a text that no spelling of a time sorts before: {@code 10:00} for
	 * {@code 10:00:00.000000000}.
	 */
	String firstSpelling(String time);

	/**
	 * Return a text that no spelling of a time sorts after, unless it has a {@code T}.
	 */
	String lastSpelling(String time);

	/**
	 * Which reading of the clock is meant. They only differ in a statement on the bundled
	 * engine.
	 */
	enum Moment {

		/** When the transaction began. */
		TRANSACTION,

		/** When the driver sent the statement. A replay gets the same time. */
		STATEMENT,

		/** When the engine runs the statement. */
		EXECUTION

	}

}
