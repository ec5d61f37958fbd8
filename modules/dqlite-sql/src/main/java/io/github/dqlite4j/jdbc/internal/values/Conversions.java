package io.github.dqlite4j.jdbc.internal.values;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.SqlState;
import org.jspecify.annotations.Nullable;

/**
 * Gives a value the form in which its type is stored.
 */
public final class Conversions {

	/**
	 * The size that refuses a bigint or a JSON number that a double would change. Earlier
	 * engines take it for no limit, so a statement with it can be replayed on them.
	 */
	public static final int EXACT = -2;

	/**
	 * Like {@link #EXACT}, but a JSON number may also be SQLite's own text of its double.
	 * Only a node can check that.
	 */
	public static final int DOUBLE_TEXT = -3;

	/**
	 * The texts that mean true, in lower case.
	 */
	public static final List<String> TRUE_WORDS = List.of("1", "t", "tr", "tru", "true", "y", "ye", "yes", "on");

	/**
	 * The texts that mean false, in lower case.
	 */
	public static final List<String> FALSE_WORDS = List.of("0", "f", "fa", "fal", "fals", "false", "n", "no", "of",
			"off");

	private static final Refusal NO_BOOLEAN = new Refusal(SqlState.INVALID_TEXT_REPRESENTATION,
			"is not a boolean: use true or false");

	private static final Refusal NO_UUID = new Refusal(SqlState.INVALID_TEXT_REPRESENTATION,
			"is not a UUID: write 32 hexadecimal digits in groups of 8-4-4-4-12");

	private static final Refusal NO_JSON = new Refusal(SqlState.INVALID_TEXT_REPRESENTATION,
			"is not JSON: correct its syntax, and nest it at most 1000 deep");

	private static final Refusal ROUNDED_JSON = new Refusal(SqlState.INVALID_PARAMETER_VALUE,
			"is a JSON number that its column would round: declare the column as JSON_TEXT, or put the number into an object");

	private static final Refusal NO_INTEGER = new Refusal(SqlState.INVALID_TEXT_REPRESENTATION,
			"is not an integer: write it like -1234");

	private static final Refusal NO_DOUBLE = new Refusal(SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
			"is out of range for a double: use a column of the type DECIMAL_TEXT(p,s)");

	private static final Refusal NO_OPERAND = new Refusal(SqlState.UNDEFINED_FUNCTION,
			"can't be calculated with as a number: calculate in the application or with date functions");

	private static final Pattern WORD = Pattern.compile("\\s*+(\\w{1,5}+)\\s*+");

	private static final Pattern INTEGER = Pattern.compile("\\s*+[+-]?+\\d++\\s*+");

	private static final Pattern UUID = Pattern.compile("(?:\\p{XDigit}{4}-?){7}\\p{XDigit}{4}");

	/**
	 * The most characters that a double has as a text, since it may have an exponent.
	 */
	private static final int DOUBLE_LENGTH = 24;

	private Conversions() {
	}

	/**
	 * Return the stored form of a value.
	 * @param value the value
	 * @param type {@code date}, {@code time}, {@code timestamp}, {@code wall},
	 * {@code instant}, {@code utc}, {@code boolean}, {@code uuid}, {@code json},
	 * {@code text}, {@code integer}, {@code double} or {@code number}; or {@code first}
	 * or {@code last} for the bounds of the spellings of a stored time
	 * @param size the digits of a second, the characters of a text or the bits of an
	 * integer; -1 for no limit, or {@link #EXACT}
	 * @param name what to name in the error if the value is not valid, or {@code null} to
	 * return such a value unchanged
	 * @return the stored form
	 */
	public static @Nullable Object convert(@Nullable Object value, String type, int size, @Nullable String name)
			throws SQLException {
		if (value == null) {
			return null;
		}
		Object result = switch (type) {
			case "date", "time", "timestamp", "wall", "instant", "utc" -> Times.convert(value, type, size);
			case "first" -> Times.first(value);
			case "last" -> Times.last(value);
			case "boolean" -> toBoolean(value);
			case "uuid" -> toUuid(value);
			case "json" -> (value instanceof String text) ? toJson(text, size) : value;
			case "text" -> (size > 0) ? toText(value, size) : value;
			case "integer" -> toInteger(value, size);
			case "double" -> toDouble(value);
			case "number" -> (value instanceof Number) ? value : NO_OPERAND;
			default -> throw Refusal.UNKNOWN_OPTION.of(type, null);
		};
		return Refusal.unless(result, value, name);
	}

	private static Object toBoolean(Object value) {
		Matcher word = WORD.matcher((value instanceof String || value instanceof Long) ? value.toString() : "");
		String text = word.matches() ? word.group(1).toLowerCase(Locale.ROOT) : "";
		if (TRUE_WORDS.contains(text)) {
			return 1L;
		}
		return FALSE_WORDS.contains(text) ? 0L : NO_BOOLEAN;
	}

	private static Object toUuid(Object value) {
		if (!(value instanceof String text)) {
			return (value instanceof byte[] bytes && bytes.length == 16) ? value : NO_UUID;
		}
		String bare = (text.startsWith("{") && text.endsWith("}")) ? text.substring(1, text.length() - 1) : text;
		if (!UUID.matcher(bare).matches()) {
			return NO_UUID;
		}
		StringBuilder digits = new StringBuilder(bare.replace("-", "").toLowerCase(Locale.ROOT));
		return digits.insert(20, '-').insert(16, '-').insert(12, '-').insert(8, '-').toString();
	}

	private static Object toJson(String text, int size) {
		if (!JsonSyntax.isValid(text)) {
			return NO_JSON;
		}
		if (size != EXACT || !Decimals.isNumeric(text)) {
			return text;
		}
		BigDecimal number = Decimals.parse(text);
		if (number != null && Decimals.number(number) instanceof Long whole) {
			return whole;
		}
		return (number != null && Decimals.survivesDouble(number)) ? toDouble(text) : ROUNDED_JSON;
	}

	private static Object toText(Object value, int size) {
		if (value instanceof String text) {
			if (text.length() <= size || text.codePointCount(0, text.length()) <= size) {
				return text;
			}
			int end = text.offsetByCodePoints(0, size);
			if (text.chars().skip(end).allMatch((each) -> each == ' ')) {
				return text.substring(0, end);
			}
		}
		else if (value instanceof byte[] || length(value) <= size) {
			return value;
		}
		return new Refusal(SqlState.STRING_DATA_RIGHT_TRUNCATION,
				"is longer than " + size + " characters: shorten it or use a wider column");
	}

	private static int length(Object number) {
		return (number instanceof Double real && Double.isFinite(real))
				? Math.min(Decimals.ofFinite(real).toPlainString().length(), DOUBLE_LENGTH)
				: number.toString().length();
	}

	private static Object toInteger(Object value, int size) {
		int bits = (size == 16 || size == 32) ? size : 64;
		Long whole;
		if (value instanceof Long number) {
			whole = number;
		}
		else if (value instanceof Double number) {
			boolean fits = (size == EXACT) ? !Decimals.mayBeOverflow(number) : number >= -0x1p63 && number < 0x1p63;
			whole = fits ? Long.valueOf((long) Math.rint(number)) : null;
		}
		else if (value instanceof String text && INTEGER.matcher(text).matches()) {
			BigDecimal number = Decimals.parse(text);
			whole = (number != null && Decimals.number(number) instanceof Long fitting) ? fitting : null;
		}
		else {
			return NO_INTEGER;
		}
		if (whole != null && whole >> (bits - 1) == whole >> 63) {
			return whole;
		}
		return new Refusal(SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
				"is out of range for an integer of " + bits + " bits: use a smaller number or a wider type");
	}

	private static Object toDouble(Object value) {
		if (value instanceof Number number) {
			return number.doubleValue();
		}
		if (!(value instanceof String text) || !Decimals.isNumeric(text)) {
			return Decimals.NOT_A_NUMBER;
		}
		BigDecimal number = Decimals.parse(text);
		if (number == null) {
			return NO_DOUBLE;
		}
		double near = Decimals.nearest(number);
		return (Double.isInfinite(near) || near == 0 && number.signum() != 0) ? NO_DOUBLE : near;
	}

}
