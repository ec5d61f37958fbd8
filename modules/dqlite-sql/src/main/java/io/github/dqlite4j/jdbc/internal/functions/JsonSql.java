package io.github.dqlite4j.jdbc.internal.functions;

import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.values.Conversions;

/**
 * Compares, joins and takes apart documents of JSON, with the functions of SQLite.
 */
public final class JsonSql {

	/**
	 * How many objects and arrays can be nested in what {@link #contains} looks for.
	 */
	public static final int DEEPEST = 6;

	/**
	 * Lists all parts of a document with a text that sorts them, and joins them again.
	 * {@code char(1)} ends each value, and becomes a comma unless a bracket follows.
	 */
	private static final String CANONICAL = """
			(WITH RECURSIVE dqlite_parts(place, name, part) AS (SELECT '', '', json(%s) UNION ALL \
			SELECT place || printf('%%08x', iif(typeof(key) = 'text', length(hex(key)), key)) || hex(key), \
			iif(typeof(key) = 'text', json_quote(key) || ':', ''), %s \
			FROM dqlite_parts CROSS JOIN json_each(part) AS member WHERE part GLOB '[[{]*'%s) \
			SELECT replace(replace(replace(rtrim(group_concat(piece, ''), char(1)), char(1, 93), ']'), char(1, 125), '}'), char(1), ',') \
			FROM (SELECT CASE WHEN side = '~' THEN substr(part, -1) || char(1) WHEN part GLOB '[[{]*' THEN name || substr(part, 1, 1) \
			ELSE name || CASE WHEN part GLOB '"*' THEN json_quote(part ->> '$') WHEN part NOT GLOB '[-0-9]*' THEN part ELSE %s END \
			|| char(1) END AS piece FROM dqlite_parts CROSS JOIN (SELECT '' AS side UNION ALL SELECT '~' LIMIT 2) \
			WHERE side = '' OR part GLOB '[[{]*' ORDER BY place || side))""";

	private static final String STEP = "\\s*+(?!(?i:null)\\b)(?:[\\p{L}_][-\\p{L}\\w]*+|0|[1-9]\\d{0,8})\\s*+";

	private static final Pattern PATH = Pattern.compile("'\\{" + STEP + "(?:," + STEP + "){0,20}}'");

	private JsonSql() {
	}

	/**
	 * Return whether SQL is a literal path of plain keys and positions, such as
	 * <code>'{a,0}'</code>.
	 */
	public static boolean isPlainPath(String literal) {
		return PATH.matcher(literal).matches();
	}

	/**
	 * Return a document in the one spelling that its value has.
	 * @param functions whether the node can write out a number with an exponent
	 */
	public static String canonical(String document, boolean functions) {
		String number = functions ? "rtrim(rtrim(dqlite_decimal(part, 1), '0'), '.')"
				: "rtrim(rtrim(CASE WHEN part LIKE '%e%' THEN printf('%.30f', part) WHEN part LIKE '%.%' THEN part ELSE part || '.' END, '0'), '.')";
		return CANONICAL.formatted(document, member("member"), "", number);
	}

	/**
	 * Return a document without the keys whose value is null, at any depth.
	 */
	public static String withoutNulls(String document) {
		return "json(" + CANONICAL.formatted(document, member("member"),
				" AND (type <> 'null' OR typeof(key) <> 'text')", "part") + ")";
	}

	/**
	 * Return whether two documents are equal. Most pairs differ in a scalar, which is
	 * much cheaper to find than their spellings.
	 */
	public static String equal(String left, String right, boolean functions) {
		String scalars = "SELECT iif(type = 'integer', atom + 0.0, atom) FROM json_tree(%s)";
		// a column holds a bare number as a double, whose text may have other digits
		String number = "dqlite_convert(%s, 'json', " + Conversions.EXACT + ", NULL)";
		String sameDouble = !functions ? "" : " OR 'real' IN (typeof(dqlite_left), typeof(dqlite_right)) AND "
				+ number.formatted("dqlite_left") + " = " + number.formatted("dqlite_right");
		return test(left, right,
				"CASE WHEN json(dqlite_left) = json(dqlite_right)" + sameDouble + " THEN 1 WHEN EXISTS ("
						+ scalars.formatted("dqlite_left") + " EXCEPT " + scalars.formatted("dqlite_right")
						+ ") THEN 0 ELSE " + canonical("dqlite_left", functions) + " = "
						+ canonical("dqlite_right", functions) + " END");
	}

	/**
	 * Return the JSON of a row of {@code json_each}. A number that would lose digits as a
	 * double is looked up again.
	 */
	public static String member(String row) {
		return ("CASE WHEN %1$s.type = 'text' THEN json_quote(%1$s.atom) WHEN typeof(%1$s.atom) = 'real' THEN %1$s.json -> %1$s.fullkey "
				+ "WHEN %1$s.type IN ('true', 'false', 'null') THEN %1$s.type ELSE %1$s.value || '' END")
			.formatted(row);
	}

	/**
	 * Return an object with its keys in PostgreSQL's order. Of a repeated key, the last
	 * value stays.
	 */
	public static String sorted(String object) {
		return "(SELECT '{' || ifnull(group_concat(json_quote(key) || ':' || part), '') || '}' FROM (SELECT key, max(id), "
				+ member("member") + " AS part FROM json_each(" + object
				+ ") AS member GROUP BY key ORDER BY length(hex(key)), key))";
	}

	/**
	 * Return the keys of two objects as one, and any other two documents as one array.
	 */
	public static String joined(String left, String right) {
		String items = "iif(%1$s GLOB '[[]*', substr(%1$s, 2, length(%1$s) - 2), %1$s)";
		return "json(" + test("json(" + left + ")", "json(" + right + ")",
				"iif(dqlite_left GLOB '{*' AND dqlite_right GLOB '{*', " + sorted(
						"'{' || trim(substr(dqlite_left, 2, length(dqlite_left) - 2) || ',' || substr(dqlite_right, 2, length(dqlite_right) - 2), ',') || '}'")
						+ ", '[' || trim(" + items.formatted("dqlite_left") + " || ',' || "
						+ items.formatted("dqlite_right") + ", ',') || ']')")
				+ ")";
	}

	/**
	 * Return an object without the keys in a list, or an array without those texts.
	 */
	public static String without(String document, String keys, String failure) {
		return "json(" + test("json(" + document + ")", keys,
				"iif(dqlite_left GLOB '[[{]*', substr(dqlite_left, 1, 1) || (SELECT ifnull(group_concat("
						+ "iif(typeof(key) = 'text', json_quote(key) || ':', '') || " + member("member")
						+ "), '') FROM json_each(dqlite_left) AS member "
						+ "WHERE NOT EXISTS (SELECT 1 FROM json_each(dqlite_right) AS sought WHERE "
						+ isNamed("sought.atom") + ")) || substr(dqlite_left, -1), " + failure + ")")
				+ ")";
	}

	/**
	 * Like {@link #without}, for one key and with no subquery. That can't find the items
	 * of an array, so one is refused if it has the text anywhere, or an escape.
	 * @param key a key that needs no escapes
	 */
	public static String withoutKey(String document, String key, String ofScalar, String ofArray) {
		String quoted = Quoting.literal('"' + key + '"');
		return ("json_remove(%1$s, CASE ifnull(json_type(%1$s), 'object') WHEN 'object' THEN %2$s "
				+ "WHEN 'array' THEN iif(instr(replace(%1$s, char(92), %3$s), %3$s), %5$s, %2$s) ELSE %4$s END)")
			.formatted(document, Quoting.literal("$.\"" + key + '"'), quoted, ofScalar, ofArray);
	}

	/**
	 * Return an array without the item at a position. A negative one counts from the end.
	 */
	public static String withoutItem(String document, String position, String failure) {
		return "json(" + test("json(" + document + ")", position,
				"iif(dqlite_left GLOB '[[]*', json_remove(dqlite_left, iif(dqlite_right < 0, '$[#', '$[') || dqlite_right || ']'), "
						+ failure + ")")
				+ ")";
	}

	/**
	 * Like {@link #exists}, for all texts of a list or for any.
	 */
	public static String existsAmong(String document, String keys, boolean all) {
		String exists = all ? "NOT EXISTS" : "EXISTS";
		return test("json(" + document + ")", keys,
				exists + " (SELECT 1 FROM json_each(dqlite_right) AS sought WHERE sought.atom NOTNULL AND " + exists
						+ " (SELECT 1 FROM json_each(dqlite_left) AS member WHERE " + isNamed("sought.atom") + "))");
	}

	private static String isNamed(String text) {
		return "iif(typeof(member.key) = 'text', member.key, member.atom) = " + text;
	}

	/**
	 * Return whether a document contains another one. Only at the top, an array contains
	 * a value that is in no array.
	 * @param failure the SQL that refuses a part that is nested too deeply
	 * @param functions whether the node can compare all digits of numbers
	 */
	public static String contains(String whole, String part, String failure, boolean functions) {
		String sought = "iif(json_type(dqlite_left) = 'array' AND json_type(dqlite_right) NOT IN ('array', 'object'), "
				+ "'[[' || dqlite_right || ']]', '[' || dqlite_right || ']')";
		return test("json(" + whole + ")", "json(" + part + ")",
				hasAll("'[' || dqlite_left || ']'", sought, 0, failure, functions));
	}

	/**
	 * Each member of the part needs a match. The keys of an array are numbers, which do
	 * not matter.
	 */
	private static String hasAll(String whole, String part, int depth, String failure, boolean functions) {
		String found = "dqlite_found" + depth;
		String sought = "dqlite_sought" + depth;
		String inner = (depth < DEEPEST) ? hasAll(found + ".value", sought + ".value", depth + 1, failure, functions)
				: failure;
		// only numbers that are equal as doubles are read again, if their path finds them
		String digits = !functions ? ""
				: ("WHEN 'real' IN (typeof(%1$s.atom), typeof(%2$s.atom)) THEN iif(abs(%1$s.atom + 0.0 - %2$s.atom) > abs(%2$s.atom / 1e14), 0, "
						+ "ifnull((%1$s.json -> %1$s.fullkey) COLLATE dqlite_decimal = (%2$s.json -> %2$s.fullkey), %1$s.atom = %2$s.atom)) ")
					.formatted(found, sought);
		return ("NOT EXISTS (SELECT 1 FROM json_each(%2$s) AS %4$s WHERE NOT EXISTS (SELECT 1 FROM json_each(%1$s) AS %3$s "
				+ "WHERE CASE WHEN typeof(%4$s.key) = 'text' AND %3$s.key <> %4$s.key "
				+ "OR replace(%3$s.type, 'real', 'integer') <> replace(%4$s.type, 'real', 'integer') THEN 0 "
				+ "WHEN %4$s.type IN ('array', 'object') THEN %5$s %6$sELSE %3$s.atom IS %4$s.atom END))")
			.formatted(whole, part, found, sought, inner, digits);
	}

	/**
	 * Return whether a text is a key of an object, an item of an array, or the document.
	 */
	public static String exists(String document, String key) {
		return test("json(" + document + ")", key,
				"EXISTS (SELECT 1 FROM json_each(dqlite_left) AS member WHERE " + isNamed("dqlite_right") + ")");
	}

	/**
	 * Return an expression of {@code dqlite_left} and {@code dqlite_right}, or NULL if
	 * one is. The operands are named first, or a column such as {@code value} would be
	 * that of {@code json_each}.
	 */
	public static String test(String left, String right, String condition) {
		return "(SELECT CASE WHEN dqlite_left NOTNULL AND dqlite_right NOTNULL THEN " + condition + " END FROM (SELECT "
				+ left + " AS dqlite_left, " + right + " AS dqlite_right))";
	}

}
