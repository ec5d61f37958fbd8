package io.github.dqlite4j.jdbc.internal.schema;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.values.JsonSyntax;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the two spellings of an array: PostgreSQL's {@code {a,"b c",NULL}},
 * and the JSON that is stored.
 */
public final class ArrayText {

	private static final String BLANKS = " \t\n\r\f\013";

	private static final String ESCAPED = "\"\\\b\f\n\r\t";

	private static final String ESCAPES = "\"\\bfnrt";

	private static final Pattern NEEDS_QUOTES = Pattern.compile("(?i)\\A(NULL)?\\z|[{},\"\\\\\\s]");

	private final String text;

	private final boolean json;

	private int position;

	private ArrayText(String text) {
		this.text = text.strip();
		this.json = this.text.startsWith("[");
	}

	/**
	 * Return the elements of an array in either spelling.
	 */
	public static List<@Nullable String> parse(String text) throws SQLException {
		return new ArrayText(text).elements();
	}

	/**
	 * Return PostgreSQL's spelling of some elements.
	 */
	public static String literal(List<@Nullable String> elements) {
		StringJoiner literal = new StringJoiner(",", "{", "}");
		for (String element : elements) {
			literal.add((element == null) ? "NULL" : NEEDS_QUOTES.matcher(element).find()
					? '"' + element.replace("\\", "\\\\").replace("\"", "\\\"") + '"' : element);
		}
		return literal.toString();
	}

	/**
	 * Return the refusal of an array in an array.
	 */
	public static SQLException severalDimensions() {
		return Unsupported.of("An array of several dimensions", "Use one dimension, or a column of the type JSON");
	}

	/**
	 * Return a string of JSON with the escapes that SQLite writes, so that equal arrays
	 * are equal texts.
	 */
	public static String quoted(String element) {
		StringBuilder quoted = new StringBuilder("\"");
		for (char c : element.toCharArray()) {
			int escape = ESCAPED.indexOf(c);
			if (escape >= 0) {
				quoted.append('\\').append(ESCAPES.charAt(escape));
			}
			else if (c < ' ') {
				quoted.append("\\u").append(HexFormat.of().toHexDigits(c));
			}
			else {
				quoted.append(c);
			}
		}
		return quoted.append('"').toString();
	}

	private List<@Nullable String> elements() throws SQLException {
		require(this.json ? JsonSyntax.isValid(this.text) : this.text.startsWith("{"));
		char end = this.json ? ']' : '}';
		this.position++;
		List<@Nullable String> elements = new ArrayList<>();
		if (!skip(end)) {
			do {
				if (skip('{') || this.json && skip('[')) {
					throw severalDimensions();
				}
				elements.add(skip('"') ? inQuotes() : bare(end));
			}
			while (skip(','));
			require(skip(end));
		}
		require(this.position == this.text.length());
		return elements;
	}

	private String inQuotes() throws SQLException {
		StringBuilder element = new StringBuilder();
		for (char c = take(); c != '"'; c = take()) {
			element.append((c == '\\') ? escaped() : c);
		}
		return element.toString();
	}

	private char escaped() throws SQLException {
		char c = take();
		if (this.json && c == 'u') {
			this.position += 4;
			return (char) HexFormat.fromHexDigits(this.text, this.position - 4, this.position);
		}
		return (this.json && ESCAPES.indexOf(c) >= 0) ? ESCAPED.charAt(ESCAPES.indexOf(c)) : c;
	}

	private @Nullable String bare(char end) throws SQLException {
		StringBuilder element = new StringBuilder();
		int length = 0;
		boolean escapes = false;
		for (char c = take(); c != ',' && c != end; c = take()) {
			require(c != '"' && c != '{');
			escapes |= c == '\\';
			element.append((c == '\\') ? take() : c);
			length = (BLANKS.indexOf(c) < 0) ? element.length() : length;
		}
		this.position--;
		require(length > 0);
		String word = element.substring(0, length);
		return (!escapes && word.equalsIgnoreCase("NULL")) ? null : word;
	}

	private char take() throws SQLException {
		require(this.position < this.text.length());
		return this.text.charAt(this.position++);
	}

	private boolean skip(char c) {
		while (this.position < this.text.length() && BLANKS.indexOf(this.text.charAt(this.position)) >= 0) {
			this.position++;
		}
		boolean found = this.position < this.text.length() && this.text.charAt(this.position) == c;
		this.position += found ? 1 : 0;
		return found;
	}

	private void require(boolean wellFormed) throws SQLException {
		if (!wellFormed) {
			throw SqlErrors.data(
					"The value '" + SqlErrors.shorten(this.text)
							+ "' is not an array: write it like '{a,\"b c\",NULL}', without bounds",
					SqlState.INVALID_TEXT_REPRESENTATION);
		}
	}

}
