package io.github.dqlite4j.jdbc.internal.functions;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * Functions of texts. An argument may be evaluated more than once.
 */
public final class TextSql {

	private static final String END_OF_UUID = " || substr(hex(randomblob(2)), 2) || '-' || substr('89ab', 1 + (random() & 3), 1)"
			+ " || substr(hex(randomblob(2)), 2) || '-' || hex(randomblob(6)))";

	private static final String MILLISECONDS = "CAST(round((julianday('now') - 2440587.5) * 86400000) AS INTEGER)";

	/**
	 * A new UUID of version 4.
	 */
	public static final String RANDOM_UUID = "lower(hex(randomblob(4)) || '-' || hex(randomblob(2)) || '-4'"
			+ END_OF_UUID;

	/**
	 * A new UUID of version 7.
	 */
	public static final String ORDERED_UUID = "lower(printf('%08x-%04x-7', " + MILLISECONDS + " >> 16, " + MILLISECONDS
			+ " & 65535)" + END_OF_UUID;

	/**
	 * Marks a place in a text. Unicode keeps this code for such use.
	 */
	private static final String MARK = "char(65535)";

	/**
	 * The first of the codes that Unicode keeps for private use at its end.
	 */
	private static final int PRIVATE = 0x10F000;

	private TextSql() {
	}

	private static boolean isCount(String sql) {
		return Interval.isConstant(sql) && !sql.startsWith("-");
	}

	/**
	 * Return the first characters, or all but the last ones for a negative number.
	 */
	static String left(String text, String count) {
		return isCount(count) ? "substr(%s, 1, %s)".formatted(text, count)
				: "substr(%1$s, 1, CASE WHEN (%2$s) < 0 THEN max(length(%1$s) + (%2$s), 0) ELSE %2$s END)"
					.formatted(text, count);
	}

	/**
	 * Return the last characters, or all but the first ones for a negative number.
	 */
	static String right(String text, String count) {
		return isCount(count) ? "substr(%1$s, -%2$s, %2$s)".formatted(text, count)
				: "substr(%1$s, CASE WHEN (%2$s) < 0 THEN 1 - (%2$s) ELSE max(length(%1$s) - (%2$s), 0) + 1 END)"
					.formatted(text, count);
	}

	/**
	 * Return a part of a text. SQLite would count a negative start from the end.
	 */
	public static String substring(String text, String start, @Nullable String length) {
		return "substr(%s, max(%s, 1)%s)".formatted(text, start,
				(length == null) ? "" : ", max((%s) + min((%s) - 1, 0), 0)".formatted(length, start));
	}

	/**
	 * Return the position of a part in a text, or 0.
	 * @param start where the search begins, if not at the first character
	 */
	static String locate(String part, String text, @Nullable String start) {
		return (start == null) ? "instr(" + text + ", " + part + ")"
				: "(CASE %1$s WHEN 0 THEN 0 ELSE %1$s + max(%2$s, 1) - 1 END)"
					.formatted("instr(" + substring(text, start, null) + ", " + part + ")", start);
	}

	/**
	 * Return a field of a text, counted from 1, or from the end if that is negative.
	 */
	static String splitPart(String text, String separator, String number) {
		String fields = "'[' || replace(json_quote(replace(%s, %s, %3$s) || ''), %3$s, '\",\"') || ']'".formatted(text,
				separator, MARK);
		String path = "'$[' || CASE WHEN (%1$s) < 0 THEN '#' || (%1$s) ELSE (%1$s) - 1 END || ']'".formatted(number);
		return "coalesce(json_extract(%s, %s), substr((%s) || (%s) || (%s), 1, 0))".formatted(fields, path, text,
				separator, number);
	}

	/**
	 * Repeat a text.
	 */
	static String repeat(String text, String count) {
		return "(replace(hex(zeroblob(%2$s)), '00', %1$s) || substr('', %2$s))".formatted(text, count);
	}

	/**
	 * Fill or cut a text to a length.
	 */
	public static String pad(boolean left, String text, String length, String filler) {
		return pad(left, text, length, filler, length);
	}

	/**
	 * Fill a text from a number of copies of the filler, or cut it.
	 */
	public static String pad(boolean left, String text, String length, String filler, String copies) {
		String padding = "substr(%s, 1, max((%s) - length(%s), 0))".formatted(repeat(filler, copies), length, text);
		String kept = "substr(%s, 1, max(%s, 0))".formatted(text, length);
		return "(" + (left ? padding + " || " + kept : kept + " || " + padding) + ")";
	}

	/**
	 * Replace each of some characters with the one at its position in another text.
	 */
	public static String translate(String text, String from, String to) {
		int[] old = from.codePoints().toArray();
		int[] replacements = to.codePoints().toArray();
		String sql = text;
		StringBuilder later = new StringBuilder();
		for (int i = 0; i < old.length; i++) {
			String replacement = Quoting.literal((i < replacements.length) ? Character.toString(replacements[i]) : "");
			// what a later step would replace again is hidden from it
			if (i < replacements.length && from.lastIndexOf(replacements[i]) > from.offsetByCodePoints(0, i)) {
				String hidden = "char(" + (PRIVATE + i) + ")";
				later.append(", ").append(hidden).append(", ").append(replacement).append(')');
				replacement = hidden;
				sql = "replace(" + sql;
			}
			sql = "replace(" + sql + ", " + Quoting.literal(Character.toString(old[i])) + ", " + replacement + ")";
		}
		return sql + later;
	}

	/**
	 * Begin each word with a capital.
	 * @param lower the name of the function for small letters
	 * @param upper that for capitals
	 */
	public static String initcap(String text, String lower, String upper) {
		String last = "substr(dqlite_done, -1)";
		String inWord = "%2$s(%1$s) <> %3$s(%1$s) OR %1$s GLOB '[0-9\u00df]'".formatted(last, lower, upper);
		return byCharacter(text, "dqlite_done || CASE WHEN %1$s THEN %2$s(%4$s) ELSE %3$s(%4$s) END".formatted(inWord,
				lower, upper, "substr(dqlite_rest, 1, 1)"), "substr(dqlite_rest, 2)");
	}

	/**
	 * Reverse a text.
	 */
	public static String reverse(String text) {
		return byCharacter(text, "substr(dqlite_rest, 1, 1) || dqlite_done", "substr(dqlite_rest, 2)");
	}

	/**
	 * Replace the characters of a class.
	 * @param pattern the class, for GLOB
	 * @param runs whether those that follow each other are replaced as one
	 */
	static String replaceEach(String text, String pattern, boolean runs, String replacement) {
		String matches = "dqlite_rest GLOB " + Quoting.literal(pattern + "*");
		String goesOn = runs ? "WHEN dqlite_rest GLOB " + Quoting.literal(pattern + pattern + "*") + " THEN '' " : "";
		return byCharacter(text, "dqlite_done || CASE " + goesOn + "WHEN " + matches + " THEN "
				+ Quoting.literal(replacement) + " ELSE substr(dqlite_rest, 1, 1) END", "substr(dqlite_rest, 2)");
	}

	private static String byCharacter(String text, String done, String rest) {
		return "(WITH RECURSIVE dqlite_steps(dqlite_done, dqlite_rest) AS (SELECT '', (" + text
				+ ") || '' UNION ALL SELECT " + done + ", " + rest
				+ " FROM dqlite_steps WHERE dqlite_rest <> '') SELECT dqlite_done FROM dqlite_steps WHERE dqlite_rest = '')";
	}

	/**
	 * Return what to aggregate for {@link #withSeparator}.
	 */
	public static String marked(String text) {
		return MARK + " || (" + text + ")";
	}

	/**
	 * Give {@code group_concat(DISTINCT …)}, which only knows the comma, another
	 * separator.
	 */
	public static String withSeparator(String aggregate, String separator) {
		return "substr(replace(" + aggregate + ", ',' || " + MARK + ", ifnull(" + separator + ", '')), 2)";
	}

}
