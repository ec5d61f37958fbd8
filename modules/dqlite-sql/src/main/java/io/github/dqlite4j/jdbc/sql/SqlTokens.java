package io.github.dqlite4j.jdbc.sql;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * The tokens of a text, with a current position that moves forward. The text is only
 * split up to where it was read.
 */
public final class SqlTokens {

	private final String sql;

	private final SqlTokenizer tokenizer;

	private final ParameterNumbers numbers = new ParameterNumbers();

	private final List<SqlToken> tokens = new ArrayList<>();

	/**
	 * The parameter numbers by token index.
	 */
	private final Map<Integer, Integer> parameters = new HashMap<>();

	private int position;

	public SqlTokens(String sql) {
		this.sql = sql;
		this.tokenizer = new SqlTokenizer(sql);
	}

	/**
	 * Return all tokens of a text.
	 */
	public static List<SqlToken> all(String sql) {
		List<SqlToken> tokens = new ArrayList<>();
		SqlTokenizer tokenizer = new SqlTokenizer(sql);
		for (SqlToken token = tokenizer.next(); token != null; token = tokenizer.next()) {
			tokens.add(token);
		}
		return tokens;
	}

	/**
	 * Return SQL on one line, without comments, and with a question mark for each value.
	 */
	public static String withoutValues(String sql) {
		StringBuilder text = new StringBuilder();
		int end = 0;
		for (SqlToken token : all(sql)) {
			boolean isValue = token.type() == SqlToken.Type.LITERAL || token.type() == SqlToken.Type.NUMBER;
			text.append((token.start() > end && end > 0) ? " " : "").append(isValue ? "?" : token.text());
			end = token.end();
		}
		return text.toString();
	}

	/**
	 * Return the token at an index, or {@code null} behind the end.
	 */
	private @Nullable SqlToken token(int index) {
		while (this.tokens.size() <= index) {
			SqlToken token = this.tokenizer.next();
			if (token == null) {
				return null;
			}
			if (token.type() == SqlToken.Type.PARAMETER) {
				this.parameters.put(this.tokens.size(), this.numbers.next(token.text()));
			}
			this.tokens.add(token);
		}
		return this.tokens.get(index);
	}

	private @Nullable SqlToken current() {
		return token(this.position);
	}

	public boolean isAtEnd() {
		return current() == null;
	}

	public int position() {
		return this.position;
	}

	/**
	 * Return the start of the current token, or the length of the text at the end.
	 */
	public int start() {
		SqlToken token = current();
		return (token != null) ? token.start() : this.sql.length();
	}

	/**
	 * Return the end of the previous token.
	 */
	public int previousEnd() {
		return (this.position > 0) ? this.tokens.get(this.position - 1).end() : 0;
	}

	public SqlToken.@Nullable Type type() {
		SqlToken token = current();
		return (token != null) ? token.type() : null;
	}

	/**
	 * Return the text of the current token; empty at the end.
	 */
	public String text() {
		SqlToken token = current();
		return (token != null) ? token.text() : "";
	}

	public boolean is(char symbol) {
		SqlToken token = current();
		return token != null && token.is(symbol);
	}

	/**
	 * Return whether the current token is one of several keywords.
	 */
	public boolean isAny(Set<String> words) {
		return type() == SqlToken.Type.WORD && words.contains(text().toUpperCase(Locale.ROOT));
	}

	public boolean skip(char symbol) {
		boolean found = is(symbol);
		this.position += found ? 1 : 0;
		return found;
	}

	/**
	 * Skip several words, if all of them follow.
	 */
	public boolean skip(String... words) {
		for (int i = 0; i < words.length; i++) {
			SqlToken token = token(this.position + i);
			if (token == null || !token.is(words[i])) {
				return false;
			}
		}
		this.position += words.length;
		return true;
	}

	/**
	 * Return whether several words follow, without skipping them.
	 */
	public boolean isAt(String... words) {
		boolean found = skip(words);
		this.position -= found ? words.length : 0;
		return found;
	}

	/**
	 * Skip the current token if it is one of several keywords.
	 */
	public boolean skipAny(Set<String> words) {
		boolean found = isAny(words);
		this.position += found ? 1 : 0;
		return found;
	}

	/**
	 * Return the text from an earlier {@link #start()} to the last token that was read.
	 */
	public String since(int start) {
		return this.sql.substring(start, Math.max(start, previousEnd()));
	}

	/**
	 * Return the text of each item in parentheses, and skip them.
	 * @return the items in order; empty if there are no parentheses, or nothing in them
	 */
	public List<String> takeItems() {
		List<String> items = new ArrayList<>();
		if (skip('(') && !skip(')')) {
			do {
				int start = start();
				while (!isAtEndOfItem()) {
					skipOne();
				}
				items.add(since(start));
			}
			while (skip(','));
			skip(')');
		}
		return items;
	}

	/**
	 * Skip one token, if there is one.
	 */
	public void next() {
		this.position += isAtEnd() ? 0 : 1;
	}

	/**
	 * Skip one token, or everything in parentheses.
	 */
	public void skipOne() {
		int depth = 0;
		do {
			depth += is('(') ? 1 : is(')') ? -1 : 0;
			next();
		}
		while (depth > 0 && !isAtEnd());
	}

	/**
	 * Move to one of several keywords outside of parentheses, or to the end.
	 */
	public void skipTo(Set<String> words) {
		while (!isAtEnd() && !isAny(words)) {
			skipOne();
		}
	}

	/**
	 * Return the name at a token index, without quotes.
	 */
	public String name(int index) {
		return this.tokens.get(index).name();
	}

	/**
	 * Return the name at the current position, without quotes, and skip it. The engine
	 * also accepts a string as a name.
	 * @return the name; empty if there is none
	 */
	public String takeName() {
		SqlToken.Type type = type();
		boolean named = type == SqlToken.Type.WORD || type == SqlToken.Type.QUOTED_NAME
				|| type == SqlToken.Type.LITERAL;
		return named ? name(this.position++) : "";
	}

	/**
	 * Return the name at the current position and skip it. A schema before it is ignored.
	 * @return the name; empty if there is none
	 */
	public String takeQualifiedName() {
		String name = takeName();
		while (skip('.')) {
			name = takeName();
		}
		return name;
	}

	/**
	 * Return the first name of each item in parentheses, and skip them.
	 * @return the names in order; empty if there are no parentheses
	 */
	public List<String> takeNames() {
		List<String> names = new ArrayList<>();
		if (skip('(')) {
			do {
				names.add(takeName());
				while (!isAtEndOfItem()) {
					skipOne();
				}
			}
			while (skip(','));
			skip(')');
		}
		return names;
	}

	/**
	 * Return whether a comma, a closing parenthesis or the end follows.
	 */
	public boolean isAtEndOfItem() {
		return isAtEnd() || is(',') || is(')');
	}

	/**
	 * Return the number of the parameter at the current position and skip it.
	 * @return the number; 0 if there is none
	 */
	public int takeParameter() {
		Integer number = isAtEnd() ? null : this.parameters.get(this.position);
		this.position += (number != null) ? 1 : 0;
		return (number != null) ? number : 0;
	}

}
