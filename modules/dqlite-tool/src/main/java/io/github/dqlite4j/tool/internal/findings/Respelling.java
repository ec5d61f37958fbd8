package io.github.dqlite4j.tool.internal.findings;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.SpellingUses;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.StoredValues;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.values.Conversions;
import io.github.dqlite4j.jdbc.internal.values.Decimals;
import io.github.dqlite4j.jdbc.sql.SqlParser;

/**
 * Finds the values of a column that an earlier release stored in another spelling than a
 * parameter has today, and writes the UPDATE that changes exactly these.
 */
public sealed interface Respelling {

	/**
	 * Return the rule for a column, or {@code null} if its type has only one spelling.
	 */
	static @Nullable Respelling of(Table.Column column, SpellingUses uses) {
		if (column.type().form().hasFunction()) {
			return new OfForm(column.type().form());
		}
		int scale = column.type().scale();
		return switch (column.type().kind()) {
			case DATE, TIME, TIMESTAMP, INSTANT, BOOLEAN, UUID ->
				new OfText(column.type().kind(), uses.needsOneSpelling(column.name()), digitsOfSecond(column.type()));
			case DECIMAL -> (scale < 0 || column.type().isTrimmed()) ? null
					: column.type().keepsText() ? new OfDigits(scale) : new OfDouble(scale);
			case BYTEA -> new OfBytes();
			default -> null;
		};
	}

	/**
	 * Verbatim SQL and earlier drivers store nanoseconds in a column with the mark too,
	 * where no parameter finds them.
	 */
	private static int digitsOfSecond(SqlType type) {
		return (type.form() == StoredForm.TIME && type.kind() != Kind.TIME) ? StoredValues.MICROSECONDS : -1;
	}

	/**
	 * Return what to store instead of a value, or {@code null} to leave it. A value that
	 * is not of the type at all is left.
	 */
	@Nullable Object replacement(Object value) throws SQLException;

	/**
	 * Return the SQL for {@link #replacement}.
	 */
	String replacementSql(String column);

	/**
	 * Return the SQL that tells whether there is a {@link #replacement}.
	 */
	String condition(String column);

	/**
	 * Return the SQL that tells whether there is a {@link #replacement} that keeps all
	 * that the value says, or {@code null} if there never is.
	 */
	default @Nullable String conditionWithoutLoss(String column) {
		return null;
	}

	/**
	 * Return the statement that replaces the values.
	 */
	default String repair(Table.Column column) {
		String name = Quoting.name(column.name());
		return SqlParser.verbatim("UPDATE " + Quoting.name(column.table()) + " SET " + name + " = "
				+ replacementSql(name) + " WHERE " + condition(name) + ";");
	}

	/**
	 * Times, booleans and UUIDs. Queries find a time that only lacks its end, as that of
	 * a default does.
	 *
	 * @param kind the type of the column
	 * @param exact whether a key or a CHECK takes even that for another value
	 * @param digits those to which a time is rounded, or -1
	 */
	record OfText(Kind kind, boolean exact, int digits) implements Respelling {

		/**
		 * Nine digits and no offset are a local time, also in a column of instants.
		 */
		private static final Pattern LOCAL = Pattern.compile("(?s).{19}\\.\\d{9}");

		private String type() {
			return this.kind.name().toLowerCase(Locale.ROOT);
		}

		@Override
		public @Nullable Object replacement(Object value) throws SQLException {
			if (!(value instanceof String text)) {
				return null;
			}
			boolean local = this.kind == Kind.INSTANT && LOCAL.matcher(text).matches();
			Object converted = Conversions.convert(text, local ? "wall" : type(), this.digits, null);
			return (this.exact ? text.equals(converted) : String.valueOf(converted).startsWith(text)) ? null
					: converted;
		}

		@Override
		public String replacementSql(String column) {
			String type = (this.kind != Kind.INSTANT) ? Quoting.literal(type())
					: "iif(substr(" + column + ", 20) GLOB '." + "[0-9]".repeat(9) + "', 'wall', 'instant')";
			return "dqlite_convert(" + column + ", " + type + ", " + this.digits + ", NULL)";
		}

		@Override
		public String condition(String column) {
			return "typeof(" + column + ") = 'text' AND "
					+ (this.exact ? replacementSql(column) + " <> " + column + " COLLATE BINARY"
							: "instr(" + replacementSql(column) + ", " + column + ") <> 1");
		}

		/**
		 * A date would lose its time of day, and a local time its offset.
		 */
		@Override
		public String conditionWithoutLoss(String column) {
			String asTimestamp = "dqlite_convert(%s, 'timestamp', -1, NULL)";
			return condition(column) + switch (this.kind) {
				case DATE ->
					" AND " + asTimestamp.formatted(column) + " = " + asTimestamp.formatted(replacementSql(column));
				case TIME, TIMESTAMP -> " AND " + column + " NOT GLOB '*:*[-+]*'";
				default -> "";
			};
		}

	}

	/**
	 * Decimals that are stored as doubles. One that is too large for its scale in 15
	 * digits is left, because the repair would lose some of them.
	 *
	 * @param scale the scale of the column
	 */
	record OfDouble(int scale) implements Respelling {

		private String limit() {
			return "1e" + (15 - Math.min(this.scale, 15));
		}

		@Override
		public @Nullable Object replacement(Object value) throws SQLException {
			if (!(value instanceof Double number) || Math.abs(number) >= Double.parseDouble(limit())) {
				return null;
			}
			Number rounded = Decimals.number(Decimals.round(Decimals.of(number), this.scale, RoundingMode.HALF_UP));
			return (rounded.doubleValue() != number) ? rounded : null;
		}

		@Override
		public String replacementSql(String column) {
			return "dqlite_number(dqlite_round(" + column + ", " + this.scale + ", 'nearest'))";
		}

		@Override
		public String condition(String column) {
			return "CASE WHEN typeof(" + column + ") = 'real' AND abs(" + column + ") < " + limit() + " THEN " + column
					+ " <> " + replacementSql(column) + " END";
		}

	}

	/**
	 * Decimals that are stored as text.
	 *
	 * @param scale the scale of the column
	 */
	record OfDigits(int scale) implements Respelling {

		@Override
		public @Nullable Object replacement(Object value) throws SQLException {
			if (!(Conversions.convert(value, "double", -1, null) instanceof Double)) {
				return null;
			}
			BigDecimal number = Decimals.of(value);
			BigDecimal rounded = Decimals.round(number, this.scale, RoundingMode.HALF_UP);
			return (rounded.compareTo(number) != 0) ? rounded.toPlainString() : null;
		}

		@Override
		public String replacementSql(String column) {
			return "dqlite_round(" + column + ", " + this.scale + ", 'nearest')";
		}

		@Override
		public String condition(String column) {
			return "CASE WHEN typeof(dqlite_convert(" + column + ", 'double', -1, NULL)) = 'real' THEN " + column
					+ " <> " + replacementSql(column) + " COLLATE dqlite_decimal END";
		}

	}

	/**
	 * Values that verbatim SQL or an earlier driver has written to a column that has its
	 * form.
	 *
	 * @param form that of a real, a char(n), an address or a jsonb
	 */
	record OfForm(StoredForm form) implements Respelling {

		@Override
		public @Nullable Object replacement(Object value) throws SQLException {
			Object formed = this.form.apply(value, null);
			return formed.equals(value) ? null : formed;
		}

		@Override
		public String replacementSql(String column) {
			return this.form.call(column, null);
		}

		@Override
		public String condition(String column) {
			return ((this.form == StoredForm.CHAR) ? "typeof(" + column + ") = 'text' AND " : "")
					+ replacementSql(column) + " <> " + column + " COLLATE BINARY";
		}

		/**
		 * The digits that a real loses were never a part of its value.
		 */
		@Override
		public String conditionWithoutLoss(String column) {
			return condition(column);
		}

	}

	/**
	 * Literals for bytes that were stored as text.
	 */
	record OfBytes() implements Respelling {

		private static final Pattern HEX = Pattern.compile("\\\\x(\\p{XDigit}{2})*+");

		@Override
		public @Nullable Object replacement(Object value) {
			if (!(value instanceof String text)) {
				return null;
			}
			if (HEX.matcher(text).matches()) {
				return HexFormat.of().parseHex(text, 2, text.length());
			}
			return text.contains("\\") ? null : text.getBytes(StandardCharsets.UTF_8);
		}

		@Override
		public String replacementSql(String column) {
			return "CASE WHEN " + column + " GLOB '\\x*' THEN unhex(substr(" + column + ", 3)) WHEN instr(" + column
					+ ", '\\') = 0 THEN CAST(" + column + " AS BLOB) END";
		}

		@Override
		public String condition(String column) {
			return "typeof(" + column + ") = 'text' AND " + replacementSql(column) + " IS NOT NULL";
		}

		@Override
		public String conditionWithoutLoss(String column) {
			return condition(column);
		}

	}

}
