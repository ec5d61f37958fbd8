package io.github.dqlite4j.jdbc.internal.translation.text;

import java.sql.SQLException;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;

/**
 * The values of {@code char(n)}, which the engine holds without the blanks at their end.
 * That is how PostgreSQL compares them and makes texts of them, so most rules need not
 * know the type. The blanks come back in results, for a pattern, and in the few functions
 * that print a value of any type.
 * <p>
 * For a {@code char(5)}, {@code code LIKE '%B'} becomes
 * {@code (code || substr(printf('%5s', ''), length(code) + 1)) GLOB '*B'}.
 * <p>
 * The values of {@code coalesce(code, 'none')} have no common length, so each is
 * {@linkplain StoredForm#PADDED padded} by itself, and the whole is {@link #trimmed}
 * again.
 */
public final class CharValues {

	/** Whatever fits such a pattern also fits it with more or fewer blanks at its end. */
	private static final Pattern IGNORES_BLANKS = Pattern.compile("(?s)%++|.*[\\p{Alnum}\\-./:]%++");

	private static final Pattern AFTER_PREFIX = Pattern.compile("(?s)[^\\p{Alnum}\\-].*");

	private CharValues() {
	}

	/**
	 * Return whether a value is a {@code char(n)} without its blanks.
	 */
	public static boolean isChar(Value value) {
		return value.type().form() == StoredForm.CHAR;
	}

	/**
	 * Return the type {@code char(n)}, or that without a length for -1.
	 */
	public static SqlType type(int length) {
		return new SqlType(Kind.TEXT, length, -1, true).withForm(StoredForm.CHAR);
	}

	/**
	 * Return a value that is {@linkplain StoredForm#PADDED padded} without its blanks,
	 * and any other as it is. The padded one becomes its inner value.
	 */
	public static Value trimmed(Value value) {
		return (value.type().form() != StoredForm.PADDED) ? value
				: Value.of(StoredForm.CHAR.call(value.sql(), null), type(-1), Form.STORED)
					.around(value)
					.from(value.origin());
	}

	/**
	 * Undo {@link #trimmed} for a result column, whose blanks an outer query may need.
	 */
	public static Value untrimmed(Value value) {
		return (isChar(value) && value.inner() != null) ? value.inner().from(value.origin()) : value;
	}

	/**
	 * Return the SQL of a value with its blanks.
	 */
	public static String padded(Value value) {
		if (!isChar(value) || value.type().size() < 0) {
			return untrimmed(value).sql();
		}
		return "((%1$s) || substr(printf('%%%2$ss', ''), length(%1$s) + 1))".formatted(value.sql(),
				value.type().size());
	}

	/**
	 * Return the SQL of a result column, or {@code null} if it needs none. The driver
	 * itself pads a column that has a length. A value is still trimmed here for DISTINCT
	 * or UNION, which the collation serves as well.
	 */
	public static @Nullable String result(Value value) {
		return (isChar(value) && value.inner() != null) ? "(" + padded(value) + ") COLLATE RTRIM" : null;
	}

	/**
	 * Return whether the blanks of a value may decide on a pattern.
	 */
	public static boolean needsBlanks(Expression.Like like, Value value, Value pattern) {
		String literal = pattern.text();
		return isChar(value) && (literal == null || like.escape() != null && !like.escape().place().text().equals("''")
				|| !IGNORES_BLANKS.matcher(literal).matches());
	}

	/**
	 * Return a wider pattern that needs no blanks, by which an index finds the rows for a
	 * LIKE that does, or {@code null}. For {@code 'AB _'}, it is {@code 'AB%'}.
	 */
	public static @Nullable Value start(Context context, Expression.Like like, Value rows, Value pattern,
			@Nullable Value escape) throws SQLException {
		if (!like.operator().equals("LIKE") || pattern.known() == null || !rows.isIndexedColumn()
				|| escape != null && !(escape.text() instanceof String text && text.matches("[\\\\!]?"))) {
			return null;
		}
		return Value.of(
				context.derive(pattern,
						(given) -> AFTER_PREFIX.matcher(TypedText.plain(given).toString()).replaceFirst("") + "%"),
				Kind.TEXT);
	}

}
