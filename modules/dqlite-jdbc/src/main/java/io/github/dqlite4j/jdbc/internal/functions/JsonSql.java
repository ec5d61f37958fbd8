package io.github.dqlite4j.jdbc.internal.functions;

/**
 * Compares documents of JSON by their values, with the functions of SQLite.
 */
public final class JsonSql {

	/**
	 * How many objects and arrays can be nested in what {@link #contains} looks for.
	 */
	public static final int DEEPEST = 6;

	private static final String PARTS = "SELECT fullkey, replace(type, 'real', 'integer'), atom FROM json_tree(%s)";

	private JsonSql() {
	}

	/**
	 * Return whether two documents are equal.
	 */
	public static String equal(String left, String right) {
		String first = PARTS.formatted("dqlite_left");
		String second = PARTS.formatted("dqlite_right");
		return test("json(" + left + ")", "json(" + right + ")", "dqlite_left = dqlite_right OR NOT EXISTS (" + first
				+ " EXCEPT " + second + ") AND NOT EXISTS (" + second + " EXCEPT " + first + ")");
	}

	/**
	 * Return whether a document contains another one. Only at the top, an array contains
	 * a value that is in no array.
	 * @param failure the SQL that refuses a part that is nested too deeply
	 */
	public static String contains(String whole, String part, String failure) {
		String sought = "iif(json_type(dqlite_left) = 'array' AND json_type(dqlite_right) NOT IN ('array', 'object'), "
				+ "'[[' || dqlite_right || ']]', '[' || dqlite_right || ']')";
		return test("json(" + whole + ")", "json(" + part + ")",
				hasAll("'[' || dqlite_left || ']'", sought, 0, failure));
	}

	/**
	 * Each member of the part needs a match. The keys of an array are numbers, which do
	 * not matter.
	 */
	private static String hasAll(String whole, String part, int depth, String failure) {
		String found = "dqlite_found" + depth;
		String sought = "dqlite_sought" + depth;
		String inner = (depth < DEEPEST) ? hasAll(found + ".value", sought + ".value", depth + 1, failure) : failure;
		return ("NOT EXISTS (SELECT 1 FROM json_each(%2$s) AS %4$s WHERE NOT EXISTS (SELECT 1 FROM json_each(%1$s) AS %3$s "
				+ "WHERE CASE WHEN typeof(%4$s.key) = 'text' AND %3$s.key <> %4$s.key "
				+ "OR replace(%3$s.type, 'real', 'integer') <> replace(%4$s.type, 'real', 'integer') THEN 0 "
				+ "WHEN %4$s.type IN ('array', 'object') THEN %5$s ELSE %3$s.atom IS %4$s.atom END))")
			.formatted(whole, part, found, sought, inner);
	}

	/**
	 * Return whether a text is a key of an object, an item of an array, or the document.
	 */
	public static String exists(String document, String key) {
		return test("json(" + document + ")", key, "EXISTS (SELECT 1 FROM json_each(dqlite_left) "
				+ "WHERE iif(typeof(key) = 'text', key = dqlite_right, type = 'text' AND atom = dqlite_right))");
	}

	/**
	 * The operands are named first, or a column such as {@code value} would be that of
	 * {@code json_each}.
	 */
	private static String test(String left, String right, String condition) {
		return "(SELECT CASE WHEN dqlite_left NOTNULL AND dqlite_right NOTNULL THEN " + condition + " END FROM (SELECT "
				+ left + " AS dqlite_left, " + right + " AS dqlite_right))";
	}

}
