package io.github.dqlite4j.jdbc.internal.schema;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Long decimals and enums are stored as texts, whose order is not that of their values.
 * So an index on such a column has a second one beside it, on a key that sorts by value.
 * <p>
 * Schemas store these keys, and the engine only uses one that a query repeats exactly.
 */
public final class SortKeys {

	/**
	 * Begins the names of the indexes on keys.
	 */
	public static final String PREFIX = "dqlite_sort_";

	/**
	 * The SQL for white space, signs and the zero.
	 */
	public static final String PADDING = "char(9, 10, 11, 12, 13, 32, 43, 45, 48)";

	private SortKeys() {
	}

	/**
	 * Return the key of a decimal in any spelling: its magnitude and its digits, both
	 * reversed if it is negative. Any other text sorts behind the numbers. A double would
	 * not do, because it has few digits, and versions of SQLite differ in its last bit.
	 */
	public static String ofDecimal(String text) {
		String digits = digits(text);
		String reversed = digits;
		for (int digit = 0; digit <= 9; digit++) {
			reversed = "replace(" + reversed + ", '" + digit + "', '" + (char) ('j' - digit) + "')";
		}
		String magnitude = ("(length(ltrim(replace(%1$s, '.', ''), %2$s)) - length(replace(ltrim(ltrim(%1$s, %2$s), "
				+ "'0123456789'), '.', '')) + CAST(substr(%1$s, %3$s + 1) AS INTEGER))")
			.formatted(text, PADDING, exponentAt(text));
		// the same for the usual spelling, in fewer steps
		String usual = ("%1$s GLOB '[1-9]*' AND %1$s NOT GLOB '*[^0-9.]*' THEN (7499 + instr(%1$s || '.', '.')) || "
				+ "rtrim(replace(%1$s, '.', ''), '0')")
			.formatted(text);
		return "CASE WHEN CAST(" + text + " AS NUMERIC) <> " + text + " THEN CAST(" + text + " AS BLOB) WHEN " + usual
				+ " WHEN " + digits + " = '' THEN '5' WHEN instr(" + mantissa(text) + ", '-') THEN (2500 - " + magnitude
				+ ") || " + reversed + " || '~' ELSE (7500 + " + magnitude + ") || " + digits + " END";
	}

	/**
	 * Return the digits of a decimal without the zeros at both ends.
	 */
	public static String digits(String text) {
		return "trim(replace(" + mantissa(text) + ", '.', ''), " + PADDING + ")";
	}

	private static String mantissa(String text) {
		return "substr(" + text + ", 1, " + exponentAt(text) + " - 1)";
	}

	private static String exponentAt(String text) {
		return "instr(upper(" + text + ") || 'E', 'E')";
	}

	/**
	 * Return the key of a label of an enum, which is its position.
	 */
	public static String ofLabel(String label, List<String> labels) {
		return IntStream.range(0, labels.size())
			.mapToObj((i) -> " WHEN " + Quoting.literal(labels.get(i)) + " THEN " + i)
			.collect(Collectors.joining("", "CASE " + label, " END"));
	}

	/**
	 * Return the label at a position, the reverse of {@link #ofLabel}.
	 */
	public static String labelAt(String position, List<String> labels) {
		return IntStream.range(0, labels.size())
			.mapToObj((i) -> " WHEN " + i + " THEN " + Quoting.literal(labels.get(i)))
			.collect(Collectors.joining("", "CASE " + position, " END"));
	}

	/**
	 * Return stored SQL in which the order of an enum has other labels.
	 */
	public static String relabeled(String sql, List<String> old, List<String> labels) {
		int start = "CASE ".length();
		return sql.replace(ofLabel("", old).substring(start), ofLabel("", labels).substring(start))
			.replace(labelAt("", old).substring(start), labelAt("", labels).substring(start));
	}

	/**
	 * Return the key of a column, or {@code null} if it sorts as it is stored.
	 */
	public static @Nullable String of(TableDefinition.Column column) {
		String name = Quoting.identifier(column.name());
		List<String> labels = EnumColumn.labels(column);
		if (!labels.isEmpty()) {
			return ofLabel(name, labels);
		}
		SqlType type = SqlType.declared(column.declaredType());
		return (type.kind() == SqlType.Kind.DECIMAL && type.keepsText()) ? ofDecimal(name) : null;
	}

	/**
	 * Return the value that {@link #ofDecimal} calculates for a number.
	 */
	public static String of(BigDecimal number) {
		if (number.signum() == 0) {
			return "5";
		}
		int magnitude = number.precision() - number.scale();
		String digits = number.stripTrailingZeros().unscaledValue().abs().toString();
		return (number.signum() > 0) ? (7500 + magnitude) + digits
				: (2500 - magnitude) + digits.chars()
					.mapToObj((digit) -> Character.toString('j' - (digit - '0')))
					.collect(Collectors.joining()) + "~";
	}

}
