package io.github.dqlite4j.jdbc.internal.translation;

import java.sql.SQLException;
import java.util.Objects;

import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.translation.Value.Form;
import org.jspecify.annotations.Nullable;

/**
 * {@code lower} and {@code upper} beyond ASCII. The built-in functions stay as they are,
 * because indexes depend on them.
 */
final class CaseFolding {

	private CaseFolding() {
	}

	/**
	 * Translate a call.
	 * @param builtIn the call of SQLite's function
	 */
	static Value of(Context context, boolean lower, Value argument, String builtIn) throws SQLException {
		String text = Texts.text(context, argument);
		String sql = context.hasFunctions() ? "dqlite_" + (lower ? "lower(" : "upper(") + text + ")" : builtIn;
		return Value.of(sql, SqlType.of(Kind.TEXT), lower ? Form.LOWER : Form.UPPER).around(argument.at(text));
	}

	private static boolean isFolded(Value value) {
		return value.is(Form.LOWER) || value.is(Form.UPPER);
	}

	static boolean isIndexed(Value value) {
		return isFolded(value) && value.indexed() != null;
	}

	private static String function(Value folded) {
		return folded.is(Form.LOWER) ? "lower" : "upper";
	}

	/**
	 * Return a value as the order of an index has it.
	 */
	static String builtIn(Value value) {
		return (isFolded(value) && value.inner() != null) ? function(value) + "(" + value.inner().sql() + ")"
				: value.sql();
	}

	/**
	 * Return the condition that finds in an index each text that is folded to another.
	 */
	static String spellings(Value folded, String text) {
		return spellings(function(folded), Objects.requireNonNull(folded.inner()).sql(), text);
	}

	static String spellings(String function, String column, String text) {
		String indexed = function + "(" + column + ")";
		String arguments = "(" + text + ", '" + function + "')";
		return "(" + indexed + " IN (SELECT value FROM json_each(dqlite_spellings" + arguments + ")) OR " + indexed
				+ " BETWEEN dqlite_first_spelling" + arguments + " AND dqlite_last_spelling" + arguments + ")";
	}

	/**
	 * Without the node's functions, a pattern has both cases of each letter.
	 * @return the comparison of two folded texts, or {@code null} if the second is not in
	 * hand
	 */
	static @Nullable String byPattern(Context context, Value rows, Value value) throws SQLException {
		Value text = rows.inner();
		Value given = value.inner();
		if (context.hasFunctions() || !isFolded(rows) || value.form() != rows.form() || rows.indexed() != null
				|| text == null || given == null || given.known() == null) {
			return null;
		}
		return "((" + text.sql() + ") GLOB " + context.derive(given, CaseFolding::pattern) + ")";
	}

	private static String pattern(Object value) {
		StringBuilder pattern = new StringBuilder();
		TypedText.plain(value).toString().codePoints().forEach((c) -> {
			boolean several = Character.toLowerCase(c) != Character.toUpperCase(c) || c == '*' || c == '?' || c == '[';
			if (several) {
				pattern.append('[').appendCodePoint(c);
				pattern.appendCodePoint(Character.toLowerCase(c)).appendCodePoint(Character.toUpperCase(c)).append(']');
			}
			else {
				pattern.appendCodePoint(c);
			}
		});
		return pattern.toString();
	}

}
