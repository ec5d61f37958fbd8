package io.github.dqlite4j.jdbc.internal.translation.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.sql.MultiRowInsert;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * The few questions about the output itself. Rules repeat and drop operands as they
 * print, so no tree tells whether a piece has reached the text, or how often. For
 * anything else, ask the {@link Origin}.
 * <p>
 * These methods go by tokens, and so never look into a name, a literal or a comment.
 */
public final class PrintedSql {

	private PrintedSql() {
	}

	/**
	 * Return whether SQL has some tokens, in just that spelling.
	 */
	public static boolean has(String sql, String piece) {
		return !find(sql, piece).isEmpty();
	}

	static boolean repeats(String sql, String piece) {
		return find(sql, piece).size() > 1;
	}

	public static String replace(String sql, String piece, String replacement) {
		StringBuilder text = new StringBuilder();
		int copied = 0;
		for (int start : find(sql, piece)) {
			text.append(sql, copied, start).append(replacement);
			copied = start + piece.length();
		}
		return text.append(sql, copied, sql.length()).toString();
	}

	private static List<Integer> find(String sql, String piece) {
		List<Integer> starts = new ArrayList<>();
		int start = -1;
		for (SqlToken token : sql.contains(piece) ? SqlTokens.all(sql) : List.<SqlToken>of()) {
			start = (start < 0 && sql.startsWith(piece, token.start())) ? token.start() : start;
			if (start >= 0 && token.end() >= start + piece.length()) {
				if (token.end() == start + piece.length()) {
					starts.add(start);
				}
				start = -1;
			}
		}
		return starts;
	}

	/**
	 * Return how often SQL has each name, except as that of a function.
	 */
	public static Map<String, Integer> names(String sql) {
		Map<String, Integer> uses = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		for (SqlToken token : SqlTokens.all(sql)) {
			if ((token.type() == SqlToken.Type.WORD || token.type() == SqlToken.Type.QUOTED_NAME)
					&& !sql.startsWith("(", token.end())) {
				uses.merge(token.name(), 1, Integer::sum);
			}
		}
		return uses;
	}

	/**
	 * Return whether SQL has one of some keywords or names without quotes, in any case.
	 */
	public static boolean hasWord(String sql, List<String> words) {
		return SqlTokens.all(sql).stream().anyMatch((token) -> words.stream().anyMatch(token::is));
	}

	/**
	 * Return the names before parentheses, which include those of all functions that SQL
	 * calls, in upper case.
	 */
	public static List<String> functions(String sql) {
		List<SqlToken> tokens = SqlTokens.all(sql);
		return IntStream.range(1, tokens.size())
			.filter((i) -> tokens.get(i).is('('))
			.mapToObj((i) -> tokens.get(i - 1).name().toUpperCase(Locale.ROOT))
			.toList();
	}

	/**
	 * Return whether SQL has a text in quotes with some beginning.
	 */
	public static boolean hasText(String sql, String beginning) {
		return SqlTokens.all(sql).stream().anyMatch((token) -> token.text().startsWith("'" + beginning));
	}

	/**
	 * Return whether SQL has an aggregate at any depth, except {@code min} and
	 * {@code max}.
	 */
	static boolean hasAggregate(String sql) {
		return SqlTokens.all(sql)
			.stream()
			.anyMatch((token) -> sql.startsWith("(", token.end())
					&& Signatures.isAggregate(token.text().toUpperCase(Locale.ROOT), 2));
	}

	/**
	 * Return whether the rules have left nothing for the engine to calculate.
	 */
	public static boolean isLiteralOrParameter(String sql) {
		SqlTokens tokens = new SqlTokens(sql);
		return (tokens.takeParameter() > 0 || MultiRowInsert.skipValue(tokens)) && tokens.isAtEnd();
	}

	/**
	 * Return the number of the parameter with which SQL begins, or 0.
	 */
	public static int parameter(String sql) {
		return new SqlTokens(sql).takeParameter();
	}

	/**
	 * Return the text that rules have folded an expression to, as for
	 * {@code '2026-3-1'::date}, or {@code null} if it is no such constant.
	 */
	public static @Nullable String constant(String sql) {
		List<SqlToken> tokens = SqlTokens.all(sql)
			.stream()
			.filter((token) -> !token.is('(') && !token.is(')'))
			.toList();
		return (tokens.size() == 1 && tokens.get(0).text().startsWith("'")) ? tokens.get(0).name() : null;
	}

}
