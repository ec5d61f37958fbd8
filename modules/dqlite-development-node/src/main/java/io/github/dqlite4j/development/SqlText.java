package io.github.dqlite4j.development;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Examines SQL before SQLite compiles it. This is necessary because settings take effect
 * during compilation, and because SQLite's JDBC driver ignores everything after the first
 * statement.
 */
final class SqlText {

	private static final Pattern TOKEN = Pattern
		.compile("(?s)\\s+|--[^\\n]*|/\\*.*?(?:\\*/|\\z)|'[^']*'?|\"[^\"]*\"?|`[^`]*`?|\\[[^]]*]?|\\w+|.");

	private static final Pattern BLANK = Pattern.compile("(?s)\\s+|--.*|/\\*.*");

	/** The longest beginning to examine: EXPLAIN QUERY PLAN PRAGMA schema.name=. */
	private static final int BEGINNING = 8;

	private static final List<String> REFUSED = List.of("wal_checkpoint", "busy_timeout", "read_uncommitted",
			"locking_mode");

	private static final List<String> READ_ONLY = List.of("journal_mode", "page_size", "wal_autocheckpoint",
			"synchronous");

	private static final Pattern VALUE = Pattern.compile("(?s)'.*|\\d.*");

	private static final Pattern VALUE_IN_PARTS = Pattern.compile("(?:\\b[xX])?\\.?\\?(?:\\.?\\?)*");

	private static final int SHOWN = 250;

	private SqlText() {
	}

	private static Stream<MatchResult> tokens(String sql) {
		return TOKEN.matcher(sql).results().filter((token) -> !BLANK.matcher(token.group()).matches());
	}

	/**
	 * Remove whitespace, comments and semicolons from the beginning of a text. Returns an
	 * empty text if there is no statement.
	 */
	static String skipEmpty(String sql) {
		return tokens(sql).filter((token) -> !token.group().equals(";"))
			.findFirst()
			.map((token) -> sql.substring(token.start()))
			.orElse("");
	}

	/**
	 * Return the positions at which the first statement may end if more text follows:
	 * after each semicolon. A semicolon within a trigger does not end the statement.
	 */
	static Iterable<Integer> possibleEnds(String sql) {
		return () -> (sql.indexOf(';') < 0) ? Collections.emptyIterator()
				: tokens(sql).filter((token) -> token.group().equals(";"))
					.map(MatchResult::end)
					.filter((end) -> !skipEmpty(sql.substring(end)).isEmpty())
					.iterator();
	}

	/**
	 * Return the beginning of a statement, without its comments and with a question mark
	 * for each value.
	 */
	static String withoutValues(String sql) {
		StringBuilder text = new StringBuilder();
		Matcher token = TOKEN.matcher(sql);
		while (text.length() < SHOWN && token.find()) {
			String part = token.group();
			text.append(BLANK.matcher(part).matches() ? " " : VALUE.matcher(part).matches() ? "?" : part);
		}
		return VALUE_IN_PARTS.matcher(text.substring(0, Math.min(text.length(), SHOWN))).replaceAll("?").strip();
	}

	/**
	 * Return whether the engine rejects a statement for all clients, because it changes a
	 * setting on which the engine relies, or attaches a database.
	 */
	static boolean isForbidden(String sql) {
		List<String> words = tokens(sql).limit(BEGINNING)
			.map((token) -> token.group().replaceAll("[\"'`\\[\\]]", "").toLowerCase(Locale.ROOT))
			.dropWhile((word) -> List.of("explain", "query", "plan").contains(word))
			.toList();
		if (words.isEmpty() || !words.get(0).equals("pragma")) {
			return !words.isEmpty() && words.get(0).equals("attach");
		}
		int name = (words.size() > 2 && words.get(2).equals(".")) ? 3 : 1;
		return words.size() > name && (REFUSED.contains(words.get(name))
				|| READ_ONLY.contains(words.get(name)) && words.size() > name + 1 && !words.get(name + 1).equals(";"));
	}

}
