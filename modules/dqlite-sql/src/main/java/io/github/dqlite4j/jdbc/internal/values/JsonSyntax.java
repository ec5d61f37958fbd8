package io.github.dqlite4j.jdbc.internal.values;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * Checks a text against the grammar of RFC 8259.
 */
public final class JsonSyntax {

	/**
	 * The depth that the JSON functions of SQLite support.
	 */
	static final int DEEPEST = 1000;

	/**
	 * The letters behind a backslash, and the characters that they stand for.
	 */
	static final String ESCAPES = "\"\\/bfnrt";

	static final String ESCAPED = "\"\\/\b\f\n\r\t";

	private static final String DIGITS = "0123456789";

	private final String text;

	/**
	 * The brackets that have yet to come, the innermost last.
	 */
	private final StringBuilder closers = new StringBuilder();

	/**
	 * The keys of each open object or array, the innermost first.
	 */
	private final Deque<Set<String>> keys = new ArrayDeque<>();

	private @Nullable String repeated;

	private int position;

	private JsonSyntax(String text) {
		this.text = text;
	}

	/**
	 * Return whether a text is JSON.
	 */
	public static boolean isValid(String text) {
		return new JsonSyntax(text).document();
	}

	/**
	 * Return a key that an object has twice in one spelling, with its quotes, or
	 * {@code null}.
	 */
	static @Nullable String repeatedKey(String text) {
		JsonSyntax syntax = new JsonSyntax(text);
		return syntax.document() ? syntax.repeated : null;
	}

	/**
	 * Return JSON as {@code ->>} gives it: a string without its quotes and escapes, and
	 * {@code null} for that word. This is {@code dqlite_json_text} in SQL.
	 */
	static @Nullable String asText(String json) {
		if (json.length() < 2 || json.charAt(0) != '"') {
			return json.equals("null") ? null : json;
		}
		return (json.indexOf('\\') < 0) ? json.substring(1, json.length() - 1)
				: isValid(json) ? unescaped(json, 1, json.lastIndexOf('"')) : json;
	}

	/**
	 * Return the characters between the quotes of a valid string.
	 */
	static String unescaped(String json, int start, int end) {
		StringBuilder string = new StringBuilder(end - start);
		int next = start;
		while (next < end) {
			if (json.charAt(next) != '\\') {
				string.append(json.charAt(next++));
			}
			else if (json.charAt(next + 1) == 'u') {
				string.append((char) Integer.parseInt(json, next + 2, next + 6, 16));
				next += 6;
			}
			else {
				string.append(ESCAPED.charAt(ESCAPES.indexOf(json.charAt(next + 1))));
				next += 2;
			}
		}
		return string.toString();
	}

	private boolean document() {
		do {
			blanks();
			if (take("[{")) {
				if (this.closers.length() == DEEPEST) {
					return false;
				}
				String closer = (this.text.charAt(this.position - 1) == '[') ? "]" : "}";
				blanks();
				if (!take(closer)) {
					this.closers.append(closer);
					this.keys.push(new HashSet<>());
					continue;
				}
			}
			else if (!scalar()) {
				return false;
			}
			close();
			if (this.closers.isEmpty()) {
				return this.position == this.text.length();
			}
			if (!take(",")) {
				return false;
			}
		}
		while (closer().equals("]") || key());
		return false;
	}

	private String closer() {
		return this.closers.substring(this.closers.length() - 1);
	}

	private void close() {
		blanks();
		while (!this.closers.isEmpty() && take(closer())) {
			this.closers.setLength(this.closers.length() - 1);
			this.keys.pop();
			blanks();
		}
	}

	private boolean key() {
		blanks();
		int start = this.position;
		if (!take("\"") || !restOfString()) {
			return false;
		}
		String key = this.text.substring(start, this.position);
		if (!this.keys.element().add(key)) {
			this.repeated = key;
		}
		blanks();
		return take(":");
	}

	private boolean scalar() {
		return take("\"") ? restOfString() : word("true") || word("false") || word("null") || number();
	}

	private boolean restOfString() {
		while (this.position < this.text.length()) {
			char next = this.text.charAt(this.position++);
			if (next == '"') {
				return true;
			}
			if (next < ' ' || next == '\\' && !take(ESCAPES) && !(take("u") && hex() && hex() && hex() && hex())) {
				return false;
			}
		}
		return false;
	}

	private boolean hex() {
		return take("0123456789abcdefABCDEF");
	}

	private boolean number() {
		take("-");
		if (!take("0") && !takeAll(DIGITS) || take(".") && !takeAll(DIGITS)) {
			return false;
		}
		if (take("eE")) {
			take("+-");
			return takeAll(DIGITS);
		}
		return true;
	}

	private boolean word(String word) {
		boolean found = this.text.startsWith(word, this.position);
		this.position += found ? word.length() : 0;
		return found;
	}

	private void blanks() {
		takeAll(" \t\n\r");
	}

	private boolean takeAll(String characters) {
		boolean any = false;
		while (take(characters)) {
			any = true;
		}
		return any;
	}

	private boolean take(String characters) {
		boolean found = this.position < this.text.length() && characters.indexOf(this.text.charAt(this.position)) >= 0;
		this.position += found ? 1 : 0;
		return found;
	}

}
