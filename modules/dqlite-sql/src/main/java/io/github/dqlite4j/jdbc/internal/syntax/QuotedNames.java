package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlStatement.Trait;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.StatementKind;

/**
 * Removes needless quotes from the names of functions and types, so that no later rule
 * has to expect them: {@code "lower"("name"::"text")} becomes
 * {@code lower("name"::text)}. {@code pg_dump --quote-all-identifiers} writes them. As in
 * PostgreSQL, quotes are needless around a name in lower case that is no keyword.
 */
final class QuotedNames {

	private static final Pattern LOWER_CASE = Pattern.compile("\"[a-z_][a-z_0-9]*+\"");

	/**
	 * Spares most queries and writes the parse. Only a definition has types elsewhere.
	 */
	private static final Pattern CALL_OR_CAST = Pattern
		.compile("\"\\s*+\\(|::[\\s\\w.]*+\"|(?i)\\bAS\\s[\\s\\w.]*+\"[\\w.\"]++\\s*+[)\\[]");

	/**
	 * The keywords that neither {@link Cursor} nor {@link TypeParser} lists.
	 */
	private static final Set<String> OTHER_KEYWORDS = Set.of("ADD", "ALTER", "ANY", "ARRAY", "CAST", "COMMIT", "CREATE",
			"CURRENT_DATE", "CURRENT_TIME", "CURRENT_TIMESTAMP", "DELETE", "DROP", "FOREIGN", "GENERATED", "INDEX",
			"INSERT", "NOTHING", "RAISE", "ROW", "SOME", "TABLE", "TO", "TRANSACTION", "UPDATE");

	private QuotedNames() {
	}

	static SqlStatement without(SqlStatement statement) {
		String sql = statement.sql();
		if (sql.indexOf('"') < 0 || statement.has(Trait.VERBATIM)
				|| statement.kind() != StatementKind.DEFINITION && !CALL_OR_CAST.matcher(sql).find()) {
			return statement;
		}
		String readable = unquote(sql, functionsWithRows(sql));
		String unquoted = unquote(readable, StatementParser.functionsAndTypes(readable));
		if (unquoted.equals(sql)) {
			return statement;
		}
		// SELECT nextval('s') is a kind of its own
		return new SqlStatement(unquoted, SqlParser.parse(unquoted).get(0).kind(), statement.words(),
				statement.pragma(), statement.parameterCount(), statement.traits(), statement.lockTimeout());
	}

	/**
	 * Return the names that may be those of functions in FROM, as in
	 * {@code FROM t, "unnest"(t.tags)}. The parser only knows these without quotes.
	 */
	private static List<SqlToken> functionsWithRows(String sql) {
		List<SqlToken> tokens = SqlTokens.all(sql);
		return IntStream.range(1, tokens.size() - 1).filter((i) -> {
			SqlToken before = tokens.get(i - 1);
			return tokens.get(i + 1).is('(') && (before.is("FROM") || before.is("JOIN") || before.is("LATERAL")
					|| before.is(',') || before.is('('));
		}).mapToObj(tokens::get).toList();
	}

	private static String unquote(String sql, List<SqlToken> names) {
		StringBuilder text = new StringBuilder();
		int copied = 0;
		for (SqlToken name : names) {
			if (LOWER_CASE.matcher(name.text()).matches() && !isKeyword(name.name().toUpperCase(Locale.ROOT))) {
				text.append(sql, copied, name.start())
					.append(blankAt(sql, name.start() - 1))
					.append(name.name())
					.append(blankAt(sql, name.end()));
				copied = name.end();
			}
		}
		return text.append(sql, copied, sql.length()).toString();
	}

	private static boolean isKeyword(String word) {
		return Cursor.isKeyword(word) || TypeParser.beginsClause(word) || OTHER_KEYWORDS.contains(word);
	}

	/**
	 * Return a blank if the name would otherwise join the character beside it.
	 */
	private static String blankAt(String sql, int index) {
		return (index >= 0 && index < sql.length() && Splice.mayJoin(sql.charAt(index))) ? " " : "";
	}

}
