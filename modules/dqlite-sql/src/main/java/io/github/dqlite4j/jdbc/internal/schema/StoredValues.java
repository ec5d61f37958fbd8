package io.github.dqlite4j.jdbc.internal.schema;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.UUID;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.values.Conversions;
import io.github.dqlite4j.jdbc.internal.values.Decimals;
import io.github.dqlite4j.jdbc.internal.values.GeneratedSql;
import io.github.dqlite4j.jdbc.internal.values.JsonbText;

/**
 * Converts a parameter or literal to what a column of a type stores.
 *
 * @param type the type of the column
 * @param name its name, for errors
 * @param checks whether to refuse a value that is not valid, and to fit it to the size of
 * the type. The literals of a stored expression and foreign rows are not checked
 */
public record StoredValues(SqlType type, String name, boolean checks) implements Slot.Conversion {

	/**
	 * The name of a value that is cast, and not stored.
	 */
	public static final String CAST = "the cast";

	/**
	 * PostgreSQL has no more digits after the seconds.
	 */
	public static final int MICROSECONDS = 6;

	private static final Pattern NUMBER = Pattern
		.compile("\\s*+[-+]?+(\\d++(\\.\\d*+)?+|\\.\\d++)([eE][-+]?+\\d{1,9}+)?+\\s*+");

	private static final Pattern FAR_YEAR = Pattern.compile("\\+\\d{5,}+-");

	private static final Pattern OCTAL = Pattern.compile("(\\\\[0-3][0-7]{2})++");

	private static final Pattern HEX = Pattern.compile("\\\\x(\\p{XDigit}{2})*+");

	/**
	 * Return whether a text may stand for a value of a kind that is stored otherwise.
	 */
	public static boolean hasSpellings(Kind kind) {
		return kind == Kind.BOOLEAN || kind == Kind.UUID || kind == Kind.BYTEA;
	}

	/**
	 * Return the digits to which a column rounds times, or -1.
	 */
	public static int digits(SqlType type, boolean checks) {
		return (checks && type.kind() != Kind.DATE && type.size() < MICROSECONDS) ? type.size() : -1;
	}

	@Override
	public @Nullable Object apply(Object value) throws SQLException {
		ArrayType array = this.type.array();
		if (array != null) {
			return array.stored(value, this.name);
		}
		if (TypedText.kindOf(value) == Kind.ARRAY) {
			throw ArrayType.notAnArray(this.name);
		}
		Object plain = (value instanceof TypedText truth && truth.kind() == Kind.BOOLEAN && spellsBooleans())
				? truth.text() : TypedText.plain(value);
		return switch (this.type.kind()) {
			case DECIMAL -> decimal(value);
			case INTEGER -> integer(value);
			case DATE, TIME, TIMESTAMP, INSTANT -> (plain instanceof String || this.checks) ? time(value) : plain;
			case BOOLEAN -> convert(plain, "boolean", -1);
			case UUID -> convert(plain, "uuid", -1);
			case JSON -> (this.type.form() == StoredForm.JSONB) ? JsonbText.of(plain, refusal())
					: (this.type.copied() && !isNumber(plain)) ? plain : json(plain);
			case TEXT -> text(plain);
			case DOUBLE -> (this.type.form() == StoredForm.REAL) ? this.type.form().apply(plain, refusal())
					: this.checks ? convert(plain, "double", -1) : plain;
			default -> plain;
		};
	}

	/**
	 * Return whether a value is a time such as {@code LocalDate.MAX}, whose sign sorts
	 * before all digits.
	 */
	public static boolean isBeyond9999(Object value) {
		return value instanceof String text && text.startsWith("+") && FAR_YEAR.matcher(text).lookingAt();
	}

	/**
	 * Return whether a boolean is stored as its word. Hibernate's own SQL compares an
	 * attribute with 1 and 0, whatever its column.
	 */
	private boolean spellsBooleans() {
		return (this.type.kind() == Kind.TEXT || this.type.kind() == Kind.JSON) && !GeneratedSql.isRunning();
	}

	private Object time(Object value) throws SQLException {
		TimeValue time = new TimeValue(value);
		int digits = digits(this.type, this.checks);
		return (this.type.form() == StoredForm.TIME) ? time.formed(this.type.kind(), digits, refusal())
				: time.stored(this.type.kind(), digits, refusal());
	}

	private @Nullable String refusal() {
		return (this.checks && !this.type.copied()) ? this.name : null;
	}

	private @Nullable Object convert(Object value, String kind, int size) throws SQLException {
		return Conversions.convert(value, kind, size, refusal());
	}

	private @Nullable Object text(Object plain) throws SQLException {
		Object text = (this.checks && this.type.size() > 0) ? convert(plain, "text", this.type.size()) : plain;
		return (text != null) ? this.type.form().apply(text, refusal()) : null;
	}

	private static boolean isNumber(Object plain) {
		return (plain instanceof String text) ? NUMBER.matcher(text).matches()
				: plain instanceof Long || plain instanceof Double number && Double.isFinite(number);
	}

	/**
	 * Return the number that a text stands for, or else the text.
	 */
	public static Object numberIfAny(Object value) throws SQLException {
		Object plain = TypedText.plain(value);
		return (plain instanceof String && isNumber(plain)) ? Decimals.number(Decimals.of(plain)) : plain;
	}

	private Object decimal(Object value) throws SQLException {
		Object plain = TypedText.plain(value);
		if (this.type.copied() && !isNumber(plain)) {
			return plain;
		}
		if (this.type.isCopiedNumeric()) {
			return (this.type.scale() < 0) ? plain
					: Decimals.number(Decimals.fit(Decimals.of(plain), 0, this.type.scale(), "near", this.name));
		}
		boolean asText = this.type.keepsText();
		if (!this.checks && !(value instanceof TypedText typed && typed.kind() == Kind.DECIMAL) && (!isNumber(plain)
				|| !asText && (plain instanceof Long || plain instanceof Double && this.type.scale() < 0))) {
			return plain;
		}
		if (!isNumber(plain)) {
			throw SqlErrors.data(
					"The value '" + SqlErrors.shorten(String.valueOf(plain)) + "' is not a number, " + "which "
							+ this.name + " needs. Write it with a point, as in 12.50",
					SqlState.INVALID_TEXT_REPRESENTATION);
		}
		BigDecimal number = Decimals.fit(Decimals.of(plain), this.checks ? Math.max(this.type.size(), 0) : 0,
				this.type.scale(), asText ? "text" : "exact", this.name);
		return asText ? (this.type.isTrimmed() ? number.stripTrailingZeros() : number).toPlainString()
				: Decimals.number(number);
	}

	private @Nullable Object integer(Object value) throws SQLException {
		Object plain = TypedText.plain(value);
		boolean decimal = TypedText.kindOf(value) == Kind.DECIMAL;
		if (decimal || !this.checks && plain instanceof String text && text.length() > Decimals.DOUBLE_DIGITS
				&& isNumber(text)) {
			plain = Decimals.number(Decimals.fit(Decimals.of(plain), 0, decimal ? 0 : -1, "exact", this.name));
		}
		return this.checks ? convert(plain, "integer", this.type.size()) : plain;
	}

	/**
	 * A column that is declared as JSON makes a number of a document that is only one.
	 */
	private @Nullable Object json(Object plain) throws SQLException {
		if (!this.type.keepsText() && plain instanceof String text && isNumber(text)) {
			Number number = Decimals.number(Decimals.of(text));
			if (!number.toString().equals(text.strip())) {
				throw SqlErrors.data("A JSON number would be stored with other digits in " + this.name
						+ ". Run ALTER COLUMN … TYPE jsonb, declare the column as JSON_TEXT, or put the number into an object",
						SqlState.INVALID_PARAMETER_VALUE);
			}
		}
		return this.checks ? convert(JsonbText.withUniqueKeys(plain, this.name), "json", -1) : plain;
	}

	/**
	 * Return the bytes that a literal stands for, or the text if it stands for itself.
	 */
	public static Object bytes(String literal, Kind kind) throws SQLException {
		if (HEX.matcher(literal).matches()) {
			return HexFormat.of().parseHex(literal, 2, literal.length());
		}
		if (kind == Kind.BYTEA && OCTAL.matcher(literal).matches()) {
			byte[] bytes = new byte[literal.length() / 4];
			for (int i = 0; i < bytes.length; i++) {
				bytes[i] = (byte) Integer.parseInt(literal, i * 4 + 1, i * 4 + 4, 8);
			}
			return bytes;
		}
		if (kind == Kind.BYTEA && literal.contains("\\")) {
			throw SqlErrors.data(
					"A literal has escapes that are not "
							+ "supported for bytes. Write all bytes in hexadecimal, as in '\\x00ff'",
					SqlState.INVALID_TEXT_REPRESENTATION);
		}
		return (kind == Kind.BYTEA) ? literal.getBytes(StandardCharsets.UTF_8) : literal;
	}

}
