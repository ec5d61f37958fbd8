package io.github.dqlite4j.jdbc.internal.schema;

import java.sql.SQLException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.values.Decimals;

/**
 * The types that have several spellings of a value, and no {@link StoredForm}. A column
 * keeps the text that it is given, so {@code '60 minutes'} would differ from
 * {@code '1 hour'}. Whatever needs the meaning of such a value is refused.
 */
public enum FormlessType {

	RANGE("(INT[48]|NUM|TS|TSTZ|DATE)(MULTI)?RANGE", "range", "Keep its bounds in two columns"),

	INTERVAL("INTERVAL\\b.*", "interval", "Keep a number of seconds in a bigint"),

	MONEY("MONEY(_BLOB)?", "amount", "Declare it as numeric(19, 2)"),

	TIME("TIMETZ\\b.*|TIME\\b.*\\bWITH\\s++TIME\\s++ZONE.*", "time", "Declare it as time or timestamptz"),

	/** One bit is a boolean. */
	BITS("(VARBIT|BIT_BLOB|VARBIT_BLOB|BIT\\s++VARYING)\\b.*|BIT\\s*+\\(\\s*+(?![01]\\s*+\\)).*", "bit string",
			"Keep the bits in an integer"),

	OTHER("(TSVECTOR|TSQUERY|GEOMETRY|GEOGRAPHY|POINT|LINE|LSEG|BOX|PATH|POLYGON|CIRCLE|CUBE|SEG|HSTORE"
			+ "|(HALF|SPARSE)VEC|VECTOR|MACADDR8|ISBN(13)?|EAN13)(_BLOB)?\\s*+(\\(.*)?", "value",
			"Calculate in the application");

	private static final FormlessType[] ALL = values();

	private static final Pattern LAST_FIELD = Pattern.compile("(?i)\\b(YEAR|MONTH|DAY|HOUR|MINUTE)$");

	private final Pattern names;

	private final String noun;

	private final String remedy;

	FormlessType(String names, String noun, String remedy) {
		this.names = Pattern.compile("(?is)\"?(" + names + ")\"?");
		this.noun = noun;
		this.remedy = remedy;
	}

	/**
	 * Return the type with a written or stored name, or {@code null}.
	 */
	public static @Nullable FormlessType named(String declared) {
		for (FormlessType type : ALL) {
			if (type.names.matcher(declared).matches()) {
				return type;
			}
		}
		return null;
	}

	/**
	 * Return the type of a column, or {@code null}. An enum may have any name.
	 */
	public static @Nullable FormlessType of(Table.@Nullable Column column) {
		return (column != null && column.type().kind() == SqlType.Kind.UNKNOWN) ? named(column.declaredType()) : null;
	}

	/**
	 * Return a parameter or literal for a column. SQLite would make a number of the
	 * interval {@code '90'}, which stands for Hibernate's nanoseconds, so it gets its
	 * unit. It would also drop the first zero of the time {@code '040506'}.
	 */
	public static Object withoutBareNumber(Table.Column column, Object value) throws SQLException {
		FormlessType type = (value instanceof String text && Decimals.isNumeric(text)) ? of(column) : null;
		if (type == TIME) {
			throw Unsupported.of("A time of only digits for " + column.fullName(), "Write it like 04:05:06+00");
		}
		if (type != INTERVAL || Decimals.of(value).signum() == 0) {
			return value;
		}
		Matcher field = LAST_FIELD.matcher(column.declaredType());
		return value.toString().strip() + " " + (field.find() ? field.group(1).toLowerCase(Locale.ROOT) : "second")
				+ "s";
	}

	/**
	 * Return whether our Hibernate dialect writes these values in one spelling of its
	 * own, which its SQL can compare.
	 */
	public boolean isMapped() {
		return this == INTERVAL || this == TIME;
	}

	/**
	 * Return the refusal of a use of such a value.
	 * @param use such as {@code Sorting by}
	 * @param name that of its column, or its SQL
	 */
	public SQLException refusal(String use, String name) {
		return Unsupported.of(use + " the " + this.noun + " " + name,
				"Its type is only stored as a text. " + this.remedy + ", or cast it to text");
	}

}
