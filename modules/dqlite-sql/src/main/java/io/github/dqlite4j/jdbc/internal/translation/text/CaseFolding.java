package io.github.dqlite4j.jdbc.internal.translation.text;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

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

	private static final String MISSED = "On this engine, a CHECK or a generated column cannot change the case of a letter beyond ASCII. "
			+ "Change it in the statement";

	/**
	 * Older versions of SQLite parse only about thirty nested calls.
	 */
	private static final int MOST_REPLACED = 16;

	private CaseFolding() {
	}

	/**
	 * Translate a call.
	 * @param builtIn the call of SQLite's function
	 */
	public static Value of(Context context, boolean lower, Value argument, String builtIn) throws SQLException {
		String text = Texts.text(context, argument);
		String sql = context.backend().hasTextFunctions() ? context.backend().caseFunction(lower) + "(" + text + ")"
				: context.failsClosed() ? stored(context, lower, argument.withSql(text)) : builtIn;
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
	 * Change the case in the schema of another engine. A trigger looks up each distinct
	 * character of a text beyond ASCII. A table can have no subquery, so it fails for a
	 * letter that it would miss.
	 */
	static String stored(Context context, boolean lower, Value value) {
		String text = value.sql();
		String function = lower ? "lower" : "upper";
		if (!context.isTrigger() || value.origin().isBoundToRows()) {
			return function + "(iif(" + missesLetter(lower, text) + ", "
					+ context.backend().failure(SqlState.NOT_SUPPORTED, MISSED) + ", " + text + "))";
		}
		String letters = Cases.changedBeyondAscii(!lower);
		return ("(WITH RECURSIVE dqlite_case(done, rest) AS (SELECT given, given FROM (SELECT %1$s(%2$s) AS given) UNION ALL "
				+ "SELECT replace(done, %3$s, substr('%5$s' || %3$s, instr('%4$s' || %3$s, %3$s), 1)), replace(rest, %3$s, '') "
				+ "FROM dqlite_case WHERE rest GLOB '*[^ -~]*') SELECT done FROM dqlite_case WHERE rest NOT GLOB '*[^ -~]*')")
			.formatted(function, text, "substr(rest, 1, 1)", letters, fold(lower, letters));
	}

	private static String fold(boolean lower, String text) {
		return lower ? Cases.lower(text) : Cases.upper(text);
	}

	private static String missesLetter(boolean lower, String text) {
		return "(" + text + ") GLOB '*[" + Cases.changedRanges(!lower) + "]*'";
	}

	/**
	 * Change the case of a text as far as it matters beside the letters of some literals.
	 */
	static String beside(Context context, boolean lower, Value text, String literals) {
		List<String> letters = Cases.changedBeyondAscii(!lower)
			.codePoints()
			.mapToObj(Character::toString)
			.filter((letter) -> literals.contains(letter) || literals.contains(fold(lower, letter)))
			.toList();
		if (letters.size() > MOST_REPLACED) {
			return stored(context, lower, text);
		}
		String sql = text.sql();
		for (String letter : letters) {
			sql = "replace(" + sql + ", '" + letter + "', '" + fold(lower, letter) + "')";
		}
		return (lower ? "lower(" : "upper(") + sql + ")";
	}

	/**
	 * Return an operand of a stored test for equality or a pattern. It needs no table of
	 * letters beside literals, and no failure in {@code a = lower(a)}.
	 */
	public static String among(Context context, Value value, List<Value> operands) {
		Value text = value.inner();
		if (!isFolded(value) || text == null) {
			return value.sql();
		}
		List<Value> others = operands.stream().filter((other) -> other != value).toList();
		if (others.stream().allMatch((other) -> other.text() != null)) {
			return beside(context, value.is(Form.LOWER), text,
					others.stream().map(Value::text).collect(Collectors.joining()));
		}
		return others.stream().allMatch((other) -> other.sql().equals(text.sql()))
				? "iif(" + missesLetter(value.is(Form.LOWER), text.sql()) + ", '', " + builtIn(value) + ")"
				: value.sql();
	}

}
