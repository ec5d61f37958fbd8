package io.github.dqlite4j.jdbc.internal.translation.text;

import java.sql.SQLException;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Ranges;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.values.Cases;

/**
 * {@code lower} and {@code upper} beyond ASCII. The built-in functions stay as they are,
 * because indexes depend on them.
 * <p>
 * {@code lower(name)} becomes {@code dqlite_lower(name)}.
 */
public final class CaseFolding {

	private static final String MISSED = "On this engine, a definition cannot change the case of a letter beyond ASCII. "
			+ "Change it in the statement";

	private CaseFolding() {
	}

	/**
	 * Translate a call.
	 * @param builtIn the call of SQLite's function
	 */
	public static Value of(Context context, boolean lower, Value argument, String builtIn) throws SQLException {
		String text = Texts.text(context, argument);
		String sql = context.backend().hasTextFunctions() ? context.backend().caseFunction(lower) + "(" + text + ")"
				: context.failsClosed() ? guarded(context, lower, text) : builtIn;
		return Value.of(sql, SqlType.of(Kind.TEXT), lower ? Form.LOWER : Form.UPPER).around(argument.withSql(text));
	}

	public static boolean isFolded(Value value) {
		return value.is(Form.LOWER) || value.is(Form.UPPER);
	}

	private static String function(Value folded) {
		return folded.is(Form.LOWER) ? "lower" : "upper";
	}

	/**
	 * Return a value as an index has it.
	 */
	public static String builtIn(Value value) {
		return (isFolded(value) && value.inner() != null) ? function(value) + "(" + value.inner().sql() + ")"
				: value.sql();
	}

	/**
	 * Return the condition that finds in an index each text that is folded to another.
	 */
	public static String spellings(String function, String indexed, String text) {
		String arguments = "(" + text + ", '" + function + "')";
		// json_each would take a column such as "value" for its own
		return "(" + indexed + " IN (SELECT value FROM (SELECT dqlite_spellings" + arguments
				+ " AS dqlite_list), json_each(dqlite_list)) OR "
				+ Ranges.between(indexed, "dqlite_first_spelling" + arguments, "dqlite_last_spelling" + arguments)
				+ ")";
	}

	/**
	 * Without the node's functions, a pattern has both cases of each letter.
	 * @return the comparison of two folded texts, or {@code null} if the second is not in
	 * hand
	 */
	public static @Nullable String byPattern(Context context, Value rows, Value value) throws SQLException {
		Value text = rows.inner();
		Value given = value.inner();
		if (context.backend().hasTextFunctions() || !isFolded(rows) || value.form() != rows.form()
				|| rows.indexed() != null || text == null || given == null || given.known() == null) {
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

	/**
	 * Change the case in the schema of another engine, and fail for a letter that SQLite
	 * would miss.
	 */
	static String guarded(Context context, boolean lower, String text) {
		return "%s(iif((%s) GLOB '*[%s]*', %s, %2$s))".formatted(lower ? "lower" : "upper", text,
				Cases.changedRanges(!lower), context.backend().failure(SqlState.NOT_SUPPORTED, MISSED));
	}

}
