package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Numbers the parameters of a statement before it is translated, so that rules can repeat
 * and drop them, and again afterwards.
 */
public final class Placeholders {

	private Placeholders() {
	}

	/**
	 * Give each parameter its number.
	 * @param requotes whether to replace double quotes too, because the engine takes an
	 * unknown name in them for a text
	 */
	public static String numbered(String sql, boolean requotes) throws SQLException {
		Splice text = new Splice(new Place(sql, 0, sql.length()));
		SqlTokens tokens = new SqlTokens(sql);
		while (!tokens.isAtEnd()) {
			if (tokens.position() >= Limits.TOKENS) {
				throw Limits.exceeded("has more than " + Limits.TOKENS + " words, values and symbols");
			}
			int start = tokens.start();
			if (tokens.type() == SqlToken.Type.PARAMETER) {
				String number = "?" + tokens.takeParameter();
				text.put(new Place(sql, start, tokens.previousEnd()), number);
			}
			else if (requotes && isInDoubleQuotes(tokens)) {
				String name = Quoting.identifier(tokens.takeName());
				text.put(new Place(sql, start, tokens.previousEnd()), name);
			}
			else {
				tokens.next();
			}
		}
		return text.text();
	}

	private static boolean isInDoubleQuotes(SqlTokens tokens) {
		String text = (tokens.type() == SqlToken.Type.QUOTED_NAME) ? tokens.text() : "";
		return text.startsWith("\"") && text.chars().filter((c) -> c == '"').count() % 2 == 0;
	}

	/**
	 * Number the parameters in the order of their first use.
	 * @param all what each stands for, by their numbers in the text
	 * @param used receives those that the text has, by their new numbers
	 */
	public static <T> String renumbered(String sql, List<T> all, List<T> used) {
		if (all.isEmpty()) {
			return sql;
		}
		int[] numbers = new int[all.size()];
		StringBuilder text = new StringBuilder(sql.length());
		int copied = 0;
		for (SqlToken token : SqlTokens.all(sql)) {
			if (token.type() == SqlToken.Type.PARAMETER) {
				int old = Integer.parseInt(token.text().substring(1)) - 1;
				text.append(sql, copied, token.start()).append('?');
				if (numbers[old] == 0) {
					used.add(all.get(old));
					numbers[old] = used.size();
				}
				else {
					text.append(numbers[old]);
				}
				copied = token.end();
			}
		}
		return text.append(sql, copied, sql.length()).toString();
	}

}
