package io.github.dqlite4j.jdbc.internal.schema;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.values.Decimals;
import org.jspecify.annotations.Nullable;

/**
 * The type of an array. Its values are stored as JSON in one spelling, and its column as
 * {@code JSON_ARRAY_OF_VARCHAR(20)}.
 *
 * @param element the type of the elements
 * @param size their size with its parentheses, or an empty text
 * @param labels those of the enum of the elements, in their order; none for other types
 */
public record ArrayType(ElementType element, String size, List<String> labels) {

	/**
	 * The start of the declared type of a column.
	 */
	public static final String PREFIX = "JSON_ARRAY_OF_";

	private static final Pattern SUFFIX = Pattern.compile("(?: ARRAY ?\\[[ \\d]*+]| ARRAY| ?\\[[ \\d]*+])$",
			Pattern.CASE_INSENSITIVE);

	private static final Pattern WITH_T = Pattern.compile("[-\\d]{10}T[\\d:.]++");

	private static final Pattern SIZE = Pattern.compile("\\( ?\\d{1,9} ?(, ?\\d{1,4} ?)?\\)");

	/**
	 * Create the array of a built-in type.
	 */
	public ArrayType(ElementType element, String size) {
		this(element, size, List.of());
	}

	/**
	 * Return the array of an enum.
	 */
	public static ArrayType ofEnum(List<String> labels) {
		return new ArrayType(ElementType.TEXT, "", labels);
	}

	static String withoutBrackets(String type) {
		return SUFFIX.matcher(type).replaceFirst("");
	}

	/**
	 * Return whether a type is written as that of an array.
	 */
	public static boolean isWritten(String type) {
		return type.endsWith("]") || type.toUpperCase(Locale.ROOT).endsWith(" ARRAY");
	}

	/**
	 * Read a type such as {@code varchar(20)[]}, or that of its elements.
	 */
	public static ArrayType written(String type) throws SQLException {
		String element = SUFFIX.matcher(type.toUpperCase(Locale.ROOT).replaceAll("\\s++", " ")).replaceFirst("");
		if (isWritten(element)) {
			throw ArrayText.severalDimensions();
		}
		ArrayType array = ofElements(element);
		if (array == null) {
			throw Unsupported.of("The array " + Place.shown(type),
					"Use elements of text, varchar, boolean, uuid, a number or a time, or a column of the type JSON");
		}
		return array;
	}

	/**
	 * Return the type of a stored declaration, or {@code null} if it is no array.
	 */
	public static @Nullable ArrayType declared(String declaration) {
		return declaration.startsWith(PREFIX) ? ofElements(declaration.substring(PREFIX.length())) : null;
	}

	/**
	 * Return the array of a type in upper case, or {@code null} if there is none.
	 */
	public static @Nullable ArrayType ofElements(String type) {
		Matcher sizes = SIZE.matcher(type);
		String size = sizes.find() ? sizes.group().replace(" ", "") : "";
		ElementType element = ElementType.named(sizes.replaceFirst(" ").replaceAll(" ++", " ").strip());
		if (element == ElementType.FLOAT8 && size.matches("\\((1?\\d|2[0-4])\\)")) {
			return new ArrayType(ElementType.FLOAT4, "");
		}
		return (element != null) ? new ArrayType(element, (element == ElementType.FLOAT8) ? "" : size) : null;
	}

	/**
	 * Return the refusal of an array for a column of another type.
	 */
	public static SQLException notAnArray(String name) {
		return SqlErrors.syntax(
				"An array can't be stored in " + name
						+ ", which has another type. Declare it with brackets, like text[]",
				SqlState.DATATYPE_MISMATCH);
	}

	/**
	 * Return the declared type of a column.
	 */
	public String declaration() {
		return PREFIX + this.element + this.size;
	}

	/**
	 * Return this type as that of an expression.
	 */
	public SqlType sqlType() {
		return new SqlType(Kind.ARRAY, -1, -1, true, this, false, SqlType.Width.OTHER, StoredForm.NONE);
	}

	/**
	 * Return the type of one element. Decimals are texts, so that they keep all digits.
	 */
	public SqlType elements() {
		return SqlType.declared(((this.element == ElementType.NUMERIC) ? "DECIMAL_TEXT" : this.element) + this.size);
	}

	/**
	 * Return this type without a limit or a scale.
	 */
	public ArrayType unlimited() {
		return new ArrayType(this.element, "", this.labels);
	}

	/**
	 * Return whether each array of another type is one of this type as it is stored.
	 */
	public boolean includes(ArrayType other) {
		SqlType own = elements();
		SqlType others = other.elements();
		if (own.kind() != others.kind()) {
			return false;
		}
		boolean wider = own.size() < 0 || others.size() >= 0 && own.size() >= others.size();
		return (own.kind() == Kind.DOUBLE) ? this.element == other.element
				: wider && (own.scale() < 0 || own.scale() == others.scale());
	}

	/**
	 * Return the JSON for a bound array, or for a text in either spelling.
	 * @param name what a refusal calls the place of the value
	 */
	public String stored(Object value, String name) throws SQLException {
		if (!(TypedText.plain(value) instanceof String text)) {
			throw SqlErrors.syntax("The value of " + name + " must be an array. Bind it with setArray",
					SqlState.DATATYPE_MISMATCH);
		}
		StoredValues conversion = new StoredValues(elements(), name, true);
		StringJoiner json = new StringJoiner(",", "[", "]");
		for (String given : ArrayText.parse(text)) {
			if (given != null && !this.labels.isEmpty() && !this.labels.contains(given)) {
				throw SqlErrors.data("The value '" + SqlErrors.shorten(given) + "' is no label of " + name
						+ ". Use one of " + this.labels, SqlState.INVALID_TEXT_REPRESENTATION);
			}
			String meant = (given != null && conversion.type().kind().isTemporal())
					? time(given, value instanceof TypedText, text.startsWith("[")) : given;
			json.add((meant != null) ? json(Objects.requireNonNull(conversion.apply(meant))) : "null");
		}
		return json.toString();
	}

	/**
	 * A bound instant has a local time, whereas the offset of a literal is ignored. In
	 * JSON, Hibernate writes every timestamp in UTC and with a T.
	 */
	private String time(String given, boolean bound, boolean inJson) {
		String time = (inJson && WITH_T.matcher(given).matches()) ? given + "Z" : given;
		boolean instant = (bound || inJson) && time.endsWith("Z") && time.length() > TimeValue.DATE_LENGTH
				&& TimeValue.parse(time) != null && this.element != ElementType.TIME;
		return (instant && this.element != ElementType.TIMESTAMPTZ) ? new TimeValue(time).local() : time;
	}

	private String json(Object value) throws SQLException {
		if (value instanceof Double number) {
			double near = (this.element == ElementType.FLOAT4) ? Double.parseDouble(Float.toString(number.floatValue()))
					: number;
			if (!Double.isFinite(near) || near == 0 && number != 0) {
				throw SqlErrors.data(
						"A number is out of range for an array of " + this.element.typeName() + ": use numeric[]",
						SqlState.NUMERIC_VALUE_OUT_OF_RANGE);
			}
			return withAllDigits(near).stripTrailingZeros().toPlainString();
		}
		if (this.element == ElementType.BOOL) {
			return String.valueOf(value.equals(1L));
		}
		return (value instanceof String text) ? ArrayText.quoted(text) : value.toString();
	}

	/**
	 * Return 15 digits, or 16 or 17 if the double needs them. Those of
	 * {@link Double#toString} depend on the JDK, but equal arrays must be equal texts.
	 */
	private static BigDecimal withAllDigits(double number) {
		for (int digits = Decimals.DOUBLE_DIGITS;; digits++) {
			BigDecimal rounded = new BigDecimal(number, new MathContext(digits, RoundingMode.HALF_EVEN));
			if (Double.parseDouble(rounded.toString()) == number) {
				return rounded;
			}
		}
	}

	@Override
	public String toString() {
		return this.element.typeName() + this.size + "[]";
	}

}
