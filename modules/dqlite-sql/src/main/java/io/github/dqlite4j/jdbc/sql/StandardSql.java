package io.github.dqlite4j.jdbc.sql;

import java.util.Set;

/**
 * Translates the clauses of standard SQL that the engine does not parse or
 * misunderstands.
 */
final class StandardSql {

	private static final Set<String> BEHIND_TARGET = Set.of("SET", "WHERE", "INDEXED", "NOT", "FROM", "ORDER", "LIMIT",
			"RETURNING", "USING");

	private static final Set<String> VERBS = Set.of("SELECT", "VALUES", "INSERT", "UPDATE", "DELETE");

	private static final Set<String> SELECT = Set.of("SELECT");

	private static final Set<String> BEHIND_ITEM = Set.of("AS", "FROM");

	private static final Set<String> BEHIND_CONDITION = Set.of("GROUP", "HAVING", "UNION", "INTERSECT", "EXCEPT");

	private static final Set<String> ROWS = Set.of("ROW", "ROWS");

	private final String sql;

	private final SqlTokens tokens;

	private final StringBuilder translated = new StringBuilder();

	private int copied;

	/**
	 * Translate a statement.
	 * @param sql one statement
	 * @param hasClauses whether it may contain more than an alias of the changed table
	 */
	StandardSql(String sql, boolean hasClauses) {
		SqlTokens original = new SqlTokens(sql);
		boolean inserts = original.skip("INSERT");
		this.sql = inserts ? withAggregate(sql, original) : sql;
		this.tokens = inserts ? new SqlTokens(this.sql) : original;
		if (this.tokens.skip("EXPLAIN")) {
			this.tokens.skip("QUERY", "PLAN");
		}
		if (this.tokens.skip("WITH")) {
			do {
				nextUntil(VERBS);
			}
			while (this.tokens.skip(','));
		}
		if (this.tokens.skip("UPDATE") || this.tokens.skip("DELETE", "FROM")) {
			target();
		}
		while (hasClauses && !this.tokens.isAtEnd()) {
			next();
		}
		this.translated.append(this.sql, this.copied, this.sql.length());
	}

	String text() {
		return this.translated.toString().stripTrailing();
	}

	private void replace(int start, int end, String replacement) {
		this.translated.append(this.sql, this.copied, start).append(replacement);
		this.copied = end;
	}

	/**
	 * Insert the {@code AS} before the alias of the changed table, and remove the alias
	 * from the names of the assigned columns.
	 */
	private void target() {
		if (this.tokens.skip("OR")) {
			this.tokens.next();
		}
		this.tokens.takeQualifiedName();
		int end = this.tokens.previousEnd();
		boolean named = this.tokens.skip("AS");
		if (!this.tokens.isAny(BEHIND_TARGET) && !this.tokens.takeName().isEmpty() && !named
				&& (this.tokens.isAtEnd() || this.tokens.isAny(BEHIND_TARGET))) {
			replace(end, end, " AS");
		}
		for (boolean more = this.tokens.skip("SET"); more; more = this.tokens.skip(',')) {
			int start = this.tokens.start();
			this.tokens.takeName();
			while (this.tokens.skip('.')) {
				replace(Math.max(start, this.copied), this.tokens.previousEnd(), "");
				this.tokens.takeName();
			}
			nextUntil(BEHIND_TARGET);
		}
	}

	/**
	 * Translate until the end of the item or one of several keywords.
	 */
	private void nextUntil(Set<String> words) {
		int depth = 0;
		while (!this.tokens.isAtEnd() && (depth > 0 || !this.tokens.isAtEndOfItem() && !this.tokens.isAny(words))) {
			depth += this.tokens.is('(') ? 1 : this.tokens.is(')') ? -1 : 0;
			next();
		}
	}

	/**
	 * Translate the clause at the current position, or move past one token.
	 */
	private void next() {
		int start = this.tokens.start();
		if (this.tokens.skip("OFFSET")) {
			String offset = value();
			if (rows()) {
				limit(start, offset + ", ", "-1");
			}
		}
		else if (!limit(start, "", "")) {
			this.tokens.next();
		}
	}

	/**
	 * Translate {@code FETCH FIRST … ROWS ONLY}, if it follows.
	 * @param start the start of the clause
	 * @param offset the part before the number of rows
	 * @param all the number of rows without this clause; empty if the clause is required
	 * @return whether there was a clause
	 */
	private boolean limit(int start, String offset, String all) {
		String count = all;
		if (this.tokens.skip("FETCH", "FIRST") || this.tokens.skip("FETCH", "NEXT")) {
			count = this.tokens.isAny(ROWS) ? "1" : value();
			if (!rows() || !this.tokens.skip("ONLY")) {
				return true;
			}
		}
		if (!count.isEmpty()) {
			replace(start, this.tokens.previousEnd(), "LIMIT " + offset + count);
		}
		return !count.isEmpty();
	}

	private String value() {
		int start = this.tokens.start();
		this.tokens.skipOne();
		return this.sql.substring(start, this.tokens.previousEnd());
	}

	private boolean rows() {
		return this.tokens.skip("ROWS") || this.tokens.skip("ROW");
	}

	/**
	 * In {@code INSERT … SELECT ? FROM t HAVING count(*) = 0}, the engine requires an
	 * aggregate function among the selected values. Unlike a sum, this one fits any type.
	 */
	private static String withAggregate(String sql, SqlTokens tokens) {
		tokens.skipTo(SELECT);
		if (!tokens.skip("SELECT")) {
			return sql;
		}
		int start = tokens.start();
		while (!tokens.isAtEndOfItem() && !tokens.isAny(BEHIND_ITEM)) {
			tokens.skipOne();
		}
		int end = Math.max(tokens.previousEnd(), start);
		tokens.skipTo(BEHIND_CONDITION);
		return tokens.skip("HAVING")
				? sql.substring(0, start) + "ifnull(" + sql.substring(start, end) + ", max(NULL))" + sql.substring(end)
				: sql;
	}

}
