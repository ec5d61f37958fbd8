package io.github.dqlite4j.hibernate.function;

import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Converts the pattern of HQL's {@code format(… as '…')} to calls of {@code to_char}. It
 * has letters of {@link java.time.format.DateTimeFormatter}. Hibernate has checked it,
 * and removed its quoted parts.
 * <p>
 * {@code 'd.MM.yyyy'} becomes {@code to_char(…,'FMDD.MM.YYYY')}. What {@code to_char} has
 * no field for stands between two such calls.
 */
final class DatetimePattern {

	private static final int ABBREVIATION = 3;

	private static final int MICROSECONDS = 6;

	/** Keeps {@code DD} and {@code DDD} from being read as {@code DDD} and {@code DD}. */
	private static final String NOTHING = "\"\"";

	private final String value;

	private final String pattern;

	private final List<String> parts = new ArrayList<>();

	private final StringBuilder fields = new StringBuilder();

	private DatetimePattern(String value, String pattern) {
		this.value = value;
		this.pattern = pattern;
	}

	/**
	 * Convert a pattern.
	 * @param value the SQL of a date, timestamp or instant
	 * @return the SQL for the formatted text
	 * @throws IllegalArgumentException if the pattern contains an unsupported letter
	 */
	static String toSql(String value, String pattern) {
		return new DatetimePattern(value, pattern).convert();
	}

	private String convert() {
		int position = 0;
		while (position < this.pattern.length()) {
			char letter = this.pattern.charAt(position);
			int end = position + 1;
			if (Character.isLetter(letter)) {
				while (end < this.pattern.length() && this.pattern.charAt(end) == letter) {
					end++;
				}
				convert(letter, end - position);
			}
			else if (letter == '?') {
				// Hibernate would take it for an argument
				part("chr(" + (int) letter + ")");
			}
			else {
				this.fields.append(letter);
			}
			position = end;
		}
		endCall();
		return "(" + String.join("||", this.parts) + ")";
	}

	private void convert(char letter, int count) {
		switch (letter) {
			case 'G' -> field("AD");
			case 'y' -> number((count == 2) ? "YY" : "YYYY", (count == 2) ? 2 : 4, count);
			case 'Y' -> number((count == 2) ? "IY" : "IYYY", (count == 2) ? 2 : 4, count);
			case 'M' -> field((count == 1) ? "FMMM" : (count == 2) ? "MM" : name("Mon", "Month", count));
			case 'w' -> number("IW", 2, count);
			case 'W' -> field("W");
			case 'D' -> number("DDD", 3, count);
			case 'd' -> number("DD", 2, count);
			case 'E' -> field(name("Dy", "Day", count));
			case 'e' -> field("ID");
			case 'a' -> field("AM");
			case 'H' -> number("HH24", 2, count);
			case 'h' -> number("HH12", 2, count);
			case 'm' -> number("MI", 2, count);
			case 's' -> number("SS", 2, count);
			case 'S' -> fraction(count);
			case 'Z' -> part(offset(2));
			case 'x' -> part(offset(count));
			default -> throw new IllegalArgumentException("The format '" + this.pattern + "' contains the letter "
					+ letter + ", which dqlite does not support. For a zone, write its offset with x");
		}
	}

	private static String name(String abbreviation, String full, int count) {
		return (count <= ABBREVIATION) ? abbreviation : "FM" + full;
	}

	/**
	 * Add a number with at least as many digits as it has letters.
	 */
	private void number(String field, int width, int count) {
		if (count == 1 || count == width) {
			field((count == 1) ? "FM" + field : field);
		}
		else {
			part(toChar("cast(" + toChar(this.value, field) + " as integer)", "FM999" + "0".repeat(count)));
		}
	}

	private void fraction(int count) {
		if (count <= MICROSECONDS) {
			field("FF" + count);
		}
		else {
			part("substr(substr(" + TemporalSql.timestamp(this.value) + ",21,9)||'000000000',1," + count + ")");
		}
	}

	private String offset(int count) {
		return (count == 1) ? "replace(" + toChar(this.value, "OF") + ",':','')"
				: toChar(this.value, (count == 2) ? "TZHTZM" : "TZH:TZM");
	}

	private void field(String field) {
		boolean follows = !this.fields.isEmpty() && Character.isLetter(this.fields.charAt(this.fields.length() - 1));
		this.fields.append(follows ? NOTHING : "").append(field);
	}

	private void part(String sql) {
		endCall();
		this.parts.add(sql);
	}

	/**
	 * The first call is written even without fields, so that NULL gives NULL.
	 */
	private void endCall() {
		if (this.parts.isEmpty() || !this.fields.isEmpty()) {
			this.parts.add(toChar(this.value, this.fields.isEmpty() ? NOTHING : this.fields.toString()));
			this.fields.setLength(0);
		}
	}

	private static String toChar(String value, String fields) {
		return "to_char(" + value + "," + Quoting.literal(fields) + ")";
	}

}
