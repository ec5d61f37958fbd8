package io.github.dqlite4j.jdbc.internal.schema;

import java.sql.SQLException;
import java.util.Locale;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.values.Floats;
import io.github.dqlite4j.jdbc.internal.values.JsonbText;
import io.github.dqlite4j.jdbc.internal.values.NetworkAddress;

/**
 * The one form that a value gets when it is written, so that keys, joins and groups can
 * compare what is stored.
 * <p>
 * Only a column with a mark has it. The mark is a comment before the type, which SQLite,
 * metadata and earlier drivers ignore: {@code code char(5)} is stored as
 * <code>code /&#42; stored form &#42;/ char(5)</code>. A column without the mark holds
 * its values as they were written.
 */
public enum StoredForm {

	/** The text that PostgreSQL prints. */
	JSONB(JsonColumns.JSONB),

	/** What PostgreSQL's drivers would store, in microseconds. See {@link TimeRule}. */
	TIME("(?i)(TIMESTAMP(TZ)?|(SMALL)?DATETIME(2|OFFSET)?)\\b[\\s\\d()A-Z]*+|TIME\\b([\\s\\d()]|WITHOUT|TIME|ZONE)*+"),

	/** Values are stored as they are written, or their type has only one spelling. */
	NONE("(?!)"),

	/** The double that equals the nearest float. */
	REAL("(?i)REAL|FLOAT4|FLOAT\\s*+\\(\\s*+(1?\\d|2[0-4])\\s*+\\)"),

	/** A {@code char(n)} without the blanks at its end, which results get back. */
	CHAR("(?i)(BPCHAR|N?CHAR|(NATIONAL\\s++)?CHARACTER)\\s*+\\(\\s*+\\d++\\s*+\\)"),

	/** Only of expressions: a {@code char} with its blanks, which still don't count. */
	PADDED("(?!)"),

	/** This and the next two are the texts that PostgreSQL prints. */
	INET("(?i)INET"),

	CIDR("(?i)CIDR"),

	MACADDR("(?i)MACADDR");

	/** The comment before the type of a column whose values have their form. */
	public static final String MARK = "/* stored form */";

	/**
	 * The comment for DDL that repeats a stored column without the mark, and must not
	 * give it one. It is never stored.
	 */
	private static final String NO_MARK = "/* no stored form */";

	private static final StoredForm[] ALL = values();

	private final Pattern types;

	/**
	 * Declare a form.
	 * @param types matches the stored names of the types that have it, with their sizes
	 */
	StoredForm(String types) {
		this.types = Pattern.compile(types);
	}

	/**
	 * Return the form that a new column of a type gets.
	 * @param declared the type as it is stored, without a comment
	 */
	public static StoredForm ofType(String declared) {
		for (StoredForm form : ALL) {
			if (form.types.matcher(declared).matches()) {
				return form;
			}
		}
		return NONE;
	}

	/**
	 * Return the form that the values of a stored column have.
	 */
	public static StoredForm of(TableDefinition.Column column) {
		return MARK.equals(commentBefore(column.type().place())) ? ofType(column.declaredType()) : NONE;
	}

	/**
	 * Return the comment before a type that says whether it has its form, or {@code null}
	 * if that is left open.
	 */
	public static @Nullable String commentBefore(Place type) {
		int end = type.start();
		while (end > 0 && Character.isWhitespace(type.sql().charAt(end - 1))) {
			end--;
		}
		return type.sql().startsWith(MARK, end - MARK.length()) ? MARK
				: type.sql().startsWith(NO_MARK, end - NO_MARK.length()) ? NO_MARK : null;
	}

	/**
	 * Return a type, or the comments before one, without what {@link #marked} and
	 * {@link #repeated} add.
	 */
	public static String unmarked(String text) {
		return text.contains("/*") ? text.replace(MARK, "").replace(NO_MARK, "").strip() : text;
	}

	/**
	 * Return whether it is that of a network address.
	 */
	public boolean isAddress() {
		return this == INET || this == CIDR || this == MACADDR;
	}

	/**
	 * Return whether {@link #apply} and {@link #call} are all that it takes.
	 */
	public boolean isSimple() {
		return this == REAL || this == CHAR || isAddress();
	}

	/**
	 * Return whether {@link #apply} and {@link #call} give it to a value.
	 */
	public boolean hasFunction() {
		return isSimple() || this == JSONB;
	}

	/**
	 * Return a value in a form that {@linkplain #hasFunction has a function}.
	 * @param name what an error calls the value, or {@code null} to keep an invalid one
	 */
	public Object apply(Object value, @Nullable String name) throws SQLException {
		return switch (this) {
			case JSONB -> JsonbText.of(value, name);
			case REAL -> Floats.real(value, name);
			case CHAR -> (value instanceof String text) ? withoutBlanks(text) : value;
			case INET -> NetworkAddress.inet(value, name);
			case CIDR -> NetworkAddress.cidr(value, name);
			case MACADDR -> NetworkAddress.mac(value, name);
			default -> value;
		};
	}

	/**
	 * Like {@link #apply}, as SQL for the engine.
	 */
	public String call(String sql, @Nullable String name) {
		return (this == CHAR) ? "rtrim(" + sql + ", ' ')" : "dqlite_" + name().toLowerCase(Locale.ROOT) + "(" + sql
				+ ", " + ((name != null) ? Quoting.literal(name) : "NULL") + ")";
	}

	/**
	 * Return a text without the blanks at its end.
	 */
	public static String withoutBlanks(String text) {
		int end = text.length();
		while (end > 0 && text.charAt(end - 1) == ' ') {
			end--;
		}
		return text.substring(0, end);
	}

	/**
	 * Return a type with the mark before it, unless this is {@link #NONE}.
	 * {@link SqlType#declared} reads the result.
	 */
	public String marked(String declared) {
		return (this == NONE) ? declared : MARK + " " + declared;
	}

	/**
	 * Return a type for DDL that repeats a stored column with this form, and must neither
	 * give nor take the mark.
	 */
	public String repeated(String declared) {
		return (this == NONE && ofType(declared) != NONE) ? unformed(declared) : marked(declared);
	}

	/**
	 * Return a type for DDL that must not give it the mark.
	 */
	public static String unformed(String type) {
		return NO_MARK + " " + type;
	}

	/**
	 * Return the engine's condition that a value of an older {@code real} would read as
	 * another number in its form. 4.2 still reads as 4.2, and so does the float for it.
	 */
	public static String losesDigits(String sql) {
		return "typeof(%1$s) = 'real' AND %1$s <> %2$s AND %1$s <> dqlite_convert(dqlite_real_text(%1$s), 'double', -1, NULL)"
			.formatted(sql, REAL.call(sql, null));
	}

}
