package io.github.dqlite4j.jdbc.internal.schema;

import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;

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
	NONE("(?!)");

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
		return (this == NONE && ofType(declared) != NONE) ? NO_MARK + " " + declared : marked(declared);
	}

}
