package io.github.dqlite4j.oracle;

import java.util.List;

/**
 * The cases that use no index, although the statement as written or PostgreSQL does. They
 * are listed in docs/indexes.md too.
 */
enum IndexGap {

	/**
	 * SQLite's planner lacks these, also without translation: a boolean by itself,
	 * {@code IS TRUE}, {@code IS NOT NULL}, {@code NOT}, a column that is compared with
	 * itself or is an item of IN, and the outer table of EXISTS.
	 */
	PLANNER,

	/**
	 * The index of an earlier release on a long decimal only finds given values, until
	 * REINDEX.
	 */
	RELEASED_DECIMAL,

	/**
	 * The engine passes the collation of a long or calculated decimal on to the test or
	 * CASE that compares it.
	 */
	COLLATION_INSIDE,

	/**
	 * The index of an earlier release on a calculated text has the order of code points.
	 * This and the reasons behind the next one only concern such releases.
	 */
	RELEASED_ORDER,

	/**
	 * Documents are compared by value, and indexed as texts.
	 */
	WHOLE_DOCUMENT,

	/**
	 * The entries are near the values. That is enough to search for a value, but not for
	 * an order, for NULL or for the rows of a query.
	 */
	APPROXIMATE_ENTRIES,

	/**
	 * SQLite divides whole decimals as integers, and does not round to tens.
	 */
	DIVISION,

	/**
	 * Doubles lose the digits of a long decimal in a sum, and it stays a text in a
	 * choice.
	 */
	LONG_OPERAND,

	/**
	 * SQLite calculates with the year of a date, and has no casts to times.
	 */
	CALCULATED_TIME,

	/**
	 * SQLite writes other texts for values, and does not cut them in a cast.
	 */
	VALUE_AS_TEXT,

	/**
	 * The expression has a comparison, which the index makes by the rules of SQLite.
	 */
	COMPARISON_INSIDE;

	/**
	 * Return the reason for a case, or {@code null} if it must use its index.
	 * @param asWritten whether the statement as written does
	 * @param texts the names of the decimals that are stored as texts
	 */
	static IndexGap of(IndexCase each, boolean asWritten, List<String> texts) {
		String key = each.key().sql();
		String query = each.query().sql().replace(key, "KEY");
		boolean search = each.condition() != null && !has(query, "in \\(select|is (not )?null");
		if (!asWritten && has(query,
				"where KEY$|not KEY|KEY (is (true|not null|not false)|<>)|<> KEY|not between|KEY [<>=]+ KEY|, KEY\\)\\)|exists|, a.id\\) =")) {
			return PLANNER;
		}
		if (!asWritten && each.key().type() == Type.BOOLEAN && has(query, "\\(KEY and | and KEY\\)")) {
			return PLANNER;
		}
		if (!each.isColumn() && !each.released()) {
			boolean compares = each.key().type() == Type.BOOLEAN || has(key, "case |nullif");
			return (compares && each.key().all().anyMatch((part) -> part.type() == Type.DECIMAL)) ? COLLATION_INSIDE
					: null;
		}
		if (!each.isColumn()) {
			return (each.key().type() == Type.TEXT && (each.condition() == null || has(query, "[<>]|between")))
					? RELEASED_ORDER : ofExpression(each.key(), search, texts);
		}
		if (each.released() && texts.stream().anyMatch(key::endsWith)
				&& (!search || has(query, "[<>]|between|where .*[ao]\\.(?!id)"))) {
			return RELEASED_DECIMAL;
		}
		return (each.key().type() == Type.JSON) ? WHOLE_DOCUMENT : null;
	}

	private static IndexGap ofExpression(Node key, boolean search, List<String> texts) {
		String sql = key.sql();
		boolean decimal = key.all().anyMatch((part) -> part.type() == Type.DECIMAL);
		if (key.type() == Type.BOOLEAN || has(sql, "^(case|nullif)")) {
			return COMPARISON_INSIDE;
		}
		if (key.type() == Type.TEXT) {
			return has(sql, "\\|\\||cast") ? VALUE_AS_TEXT
					: (search || !has(sql, "lower|upper|->>")) ? null : APPROXIMATE_ENTRIES;
		}
		if (has(sql, "mod\\(") || decimal && has(sql, " [/%] |round\\(.*, -")) {
			return DIVISION;
		}
		if (texts.stream().anyMatch(sql::contains) && has(sql, ". [-+] |coalesce")) {
			return LONG_OPERAND;
		}
		if (has(sql, "due [-+]| as time")) {
			return CALCULATED_TIME;
		}
		if (has(sql, "coalesce\\(a.(opens|ref|data), '")) {
			return VALUE_AS_TEXT;
		}
		return (!search && (decimal || has(sql, "created|seen|due|opens"))) ? APPROXIMATE_ENTRIES : null;
	}

	private static boolean has(String text, String pattern) {
		return IndexCase.has(text, pattern);
	}

}
