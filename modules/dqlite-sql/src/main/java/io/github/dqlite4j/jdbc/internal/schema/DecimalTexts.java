package io.github.dqlite4j.jdbc.internal.schema;

/**
 * Conversions of {@linkplain WideDecimals wide decimals} that need only the functions of
 * SQLite, so that a schema can store them. Each method takes and returns SQL.
 * {@code ALTER COLUMN … TYPE} recognizes these texts in a stored schema, so they must not
 * change.
 */
public final class DecimalTexts {

	private DecimalTexts() {
	}

	/**
	 * Return the nearest number.
	 */
	public static String nearest(String text) {
		return "CAST(+(" + text + ") AS NUMERIC)";
	}

	/**
	 * Return the number, or a failure if that would lose digits.
	 */
	public static String number(String text, String failure) {
		return ("CAST(iif(length(trim(replace((%1$s), '.', ''), '-0')) > 15 AND CAST((%1$s) AS INTEGER) || '' <> (%1$s), "
				+ "%2$s, (%1$s)) AS NUMERIC)")
			.formatted(text, failure);
	}

	/**
	 * Return the plain text of a number with 15 digits: {@code 1e-5} gives
	 * {@code '0.00001'}. SQLite's own conversion has exponents, and differs between its
	 * versions.
	 */
	public static String ofNumber(String number) {
		return ("iif(typeof(%1$s) = 'real', rtrim(rtrim(printf('%%.*f', max(1, 14 - substr(printf('%%.14e', abs(%1$s)), 18)), "
				+ "(%1$s) + 0.0), '0'), '.'), (%1$s) || '')")
			.formatted(number);
	}

	/**
	 * Return the text of a number, or a failure if the number reaches a limit and differs
	 * from its first 15 digits.
	 */
	public static String unlessRounded(String text, String number, String limit, String failure) {
		return ("coalesce((%1$s) || iif(abs(%2$s) >= (%3$s) AND typeof(%2$s) = 'real' "
				+ "AND printf('%%.14e', (%2$s)) + 0 <> (%2$s), %4$s, ''), NULL)")
			.formatted(text, number, limit, failure);
	}

	/**
	 * Like {@link #ofNumber}, but shorter, for a sort key, which takes any spelling.
	 */
	public static String scientific(String number) {
		return "iif(typeof(%1$s) = 'real', printf('%%.14e', (%1$s)), (%1$s))".formatted(number);
	}

	/**
	 * Pad or cut a fraction: with the zeros {@code '00'}, {@code '1'} gives
	 * {@code '1.00'} and {@code '1.239'} gives {@code '1.23'}.
	 */
	public static String scaled(String text, String zeros) {
		return "substr((%1$s) || iif(instr((%1$s), '.'), '', '.') || (%2$s), 1, instr((%1$s) || '.', '.') + length(%2$s))"
			.formatted(text, zeros);
	}

	/**
	 * Remove the zeros at the end of a fraction: {@code '10.00'} gives {@code '10'}.
	 */
	public static String trimmed(String text) {
		return "iif(instr((%1$s), '.'), rtrim(rtrim((%1$s), '0'), '.'), (%1$s))".formatted(text);
	}

	/**
	 * Return the number of a value if that has all its digits, or else its text without
	 * trailing zeros.
	 */
	public static String exact(String value) {
		return ("iif(typeof(%1$s) <> 'text' OR (%1$s) GLOB '*[^-+.0-9eE]*', (%1$s), iif(length(trim(replace((%1$s), '.', ''), '-0')) > 15"
				+ " AND CAST((%1$s) AS INTEGER) || '' <> %2$s AND (%1$s) NOT LIKE '%%e%%', %2$s, CAST((%1$s) AS NUMERIC)))")
			.formatted(value, trimmed(value));
	}

	/**
	 * Return the sort key of a text.
	 */
	public static String key(String text) {
		return SortKeys.ofDecimal("(" + text + ")");
	}

	/**
	 * Return an argument of {@code min} or {@code max} behind its sort key, so that the
	 * result still has the value: {@code '75022 20.00'}.
	 */
	public static String behindKey(String key, String text) {
		return "ifnull((" + key + ") || ' ' || (" + text + "), NULL)";
	}

	/**
	 * Return the {@link #exact} value of such a result.
	 */
	public static String withoutKey(String extreme) {
		return exact("substr(ltrim((" + extreme + "), '0123456789abcdefghij~'), 2)");
	}

	/**
	 * Return the {@link #exact} value of a column in the row with the least or greatest
	 * sort key. SQLite takes a plain column from that row if a query has no other
	 * extreme.
	 */
	public static String atKey(String extreme, String column) {
		return "iif((" + extreme + ") IS NULL, NULL, " + exact(column) + ")";
	}

	/**
	 * Return a sort key that is already calculated, with the literal that it stands for.
	 */
	public static String keyOfLiteral(String literal, String key) {
		return "iif(0, (" + literal + "), " + key + ")";
	}

}
