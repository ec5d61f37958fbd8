package io.github.dqlite4j.jdbc.internal.translation.numbers;

import java.sql.SQLException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;

/**
 * A pattern of {@code to_char} for numbers, such as {@code FM$9,990.00}. {@code G} and
 * {@code D} are a comma and a point, as in PostgreSQL's locales C and en_US.
 * <p>
 * With {@code r} for the text of the rounded number, {@code to_char(price, '990.00')}
 * becomes, in effect,
 * {@code printf('%7s', sign || printf('%.1d', abs(r)) || '.' || substr(r, -2))}.
 *
 * @param prefix the text before the number
 * @param whole the positions before the point, with their commas
 * @param fraction the positions after it
 * @param suffix the text after the number
 * @param padded whether it lacks {@code FM}
 */
public record NumberPattern(String prefix, String whole, String fraction, String suffix, boolean padded) {

	/**
	 * The whole part has at most 18 digits, so that an integer holds it.
	 */
	private static final Pattern PATTERN = Pattern.compile("(?:FM)?(?<prefix>[\\p{Sc} ]*+)(?:FM)?"
			+ "(?<whole>[09]{1,3}(?:[,G][09]{3}){1,5}|[09]{1,18})(?:[.D](?<fraction>[09]{1,30}))?"
			+ "(?<suffix>[\\p{Sc} %]*+)(?:FM)?");

	/**
	 * Read a pattern.
	 * @throws SQLException if it has anything else (0A500)
	 */
	public static NumberPattern of(String format) throws SQLException {
		String text = format.replace("fm", "FM").replace('g', 'G').replace('d', 'D');
		Matcher parts = PATTERN.matcher(text);
		if (!parts.matches()) {
			throw Unsupported.of("to_char of a number with the format " + Quoting.literal(format),
					"Write it like 'FM999,990.00', with 1 to 18 digits before the point, and add other text with ||");
		}
		return new NumberPattern(parts.group("prefix"), parts.group("whole").replace('G', ','),
				Objects.requireNonNullElse(parts.group("fraction"), ""), parts.group("suffix"), !text.contains("FM"));
	}

	/**
	 * Return the SQL that formats a number. One that is too large has {@code #} for each
	 * digit.
	 */
	public String format(Context context, Value number) throws SQLException {
		if (number.is(Kind.DOUBLE)) {
			// PostgreSQL rounds its binary value, and drops the positions after the 15th
			throw Unsupported.of("to_char of a double", "Cast it: to_char(value::numeric, …)");
		}
		String rounded = rounded(context, number);
		String units = "CAST(ltrim(" + rounded + ", '-') AS INTEGER)";
		String positions = this.whole + (this.fraction.isEmpty() ? "" : "." + this.fraction);
		String digits = beforePoint(units) + fromPoint(rounded);
		if (!this.padded && !positions.contains("0")) {
			// a zero keeps one digit
			digits = "ifnull(nullif(" + digits + ", '.'), '0.')";
		}
		String text = "iif(%s + 0 < 0, '-', '') || iif(%s > %s, '%s', %s)".formatted(rounded, units,
				"9".repeat(wholeDigits().length()), positions.replaceAll("\\d", "#"), digits);
		// one more position is for the sign
		String layout = this.prefix + "%" + (this.padded ? positions.length() + 1 : "") + "s"
				+ this.suffix.replace("%", "%%");
		return "iif((%s) ISNULL, NULL, printf(%s, %s))".formatted(number.sql(), Quoting.literal(layout), text);
	}

	private String rounded(Context context, Value number) throws SQLException {
		int scale = this.fraction.length();
		if (number.is(Kind.INTEGER) && number.is(Form.STORED)) {
			return "((" + number.sql() + ") || '." + "0".repeat(scale) + "')";
		}
		Value rounded = DecimalSql.round(context, number, Integer.toString(scale), scale, "nearest");
		return rounded.is(Form.DIGITS) ? rounded.sql() : "printf('%." + scale + "f', " + rounded.sql() + ")";
	}

	private String wholeDigits() {
		return this.whole.replace(",", "");
	}

	/**
	 * Zeros are written from the first {@code 0} on. Without one, 0.5 is {@code .5}.
	 */
	private String beforePoint(String units) {
		int least = wholeDigits().replaceFirst("^9++", "").length();
		String digits = "printf('%" + (this.whole.contains(",") ? ",." : ".") + Math.max(least, 1) + "d', " + units
				+ ")";
		return (least == 0 && !this.fraction.isEmpty()) ? "ltrim(" + digits + ", '0')" : digits;
	}

	/**
	 * {@code FM} drops the zeros behind the last {@code 0}, but never the point.
	 */
	private String fromPoint(String rounded) {
		int scale = this.fraction.length();
		if (scale == 0) {
			return "";
		}
		int kept = this.padded ? scale : this.fraction.lastIndexOf('0') + 1;
		return " || substr(" + rounded + ", " + -(scale + 1) + ", " + (kept + 1) + ")"
				+ ((kept < scale) ? " || rtrim(substr(" + rounded + ", " + (kept - scale) + "), '0')" : "");
	}

}
