package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Replaces the casts to types whose values are text here, in statements that are stored
 * or not translated otherwise. The engine would make a number of the digits at the start
 * of the text.
 */
public final class TextCasts {

	private static final Map<String, String> CASTS = Map.of("DATE", "date(", "TIME", "strftime('%H:%M:%f000000', ",
			"TIMESTAMP", "(", "TIMESTAMPTZ", "(", "DATETIME", "(", "UUID", "(", "JSON", "(", "JSONB", "(");

	private static final Pattern CAST = Pattern.compile("cast", Pattern.CASE_INSENSITIVE);

	private TextCasts() {
	}

	/**
	 * Replace the casts of a statement.
	 * @param sql the statement
	 * @return the text to send
	 */
	public static String replace(String sql) {
		if (!CAST.matcher(sql).find()) {
			return sql;
		}
		List<SqlToken> tokens = SqlTokens.all(sql);
		Map<Integer, Replacement> replacements = new TreeMap<>();
		List<Parenthesis> open = new ArrayList<>();
		for (int i = 0; i < tokens.size(); i++) {
			SqlToken token = tokens.get(i);
			int last = open.size() - 1;
			if (token.is('(')) {
				open.add(new Parenthesis(i, -1));
			}
			else if (last >= 0 && token.is("AS") && open.get(last).as() < 0) {
				open.set(last, new Parenthesis(open.get(last).index(), i));
			}
			else if (last >= 0 && token.is(')')) {
				replace(tokens, open.remove(last), token, replacements);
			}
		}
		StringBuilder text = new StringBuilder();
		int copied = 0;
		for (Map.Entry<Integer, Replacement> replacement : replacements.entrySet()) {
			if (replacement.getKey() >= copied) {
				text.append(sql, copied, replacement.getKey()).append(replacement.getValue().text());
				copied = replacement.getValue().end();
			}
		}
		return text.append(sql, copied, sql.length()).toString();
	}

	private static void replace(List<SqlToken> tokens, Parenthesis opened, SqlToken closed,
			Map<Integer, Replacement> replacements) {
		if (opened.index() == 0 || opened.as() < 0 || !tokens.get(opened.index() - 1).is("CAST")) {
			return;
		}
		String call = CASTS.get(tokens.get(opened.as() + 1).text().toUpperCase(Locale.ROOT));
		if (call != null) {
			replacements.put(tokens.get(opened.index() - 1).start(),
					new Replacement(tokens.get(opened.index()).end(), call));
			replacements.put(tokens.get(opened.as() - 1).end(), new Replacement(closed.start(), ""));
		}
	}

	/**
	 * The indexes of an opening parenthesis and of the first AS in it, or -1.
	 */
	private record Parenthesis(int index, int as) {
	}

	private record Replacement(int end, String text) {
	}

}
