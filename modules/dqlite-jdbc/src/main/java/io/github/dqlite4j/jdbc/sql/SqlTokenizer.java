package io.github.dqlite4j.jdbc.sql;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Splits SQL text into tokens by the rules of SQLite. It never fails: an unclosed token
 * ends with the text, and the engine reports the error.
 */
public final class SqlTokenizer {

	private static final char BYTE_ORDER_MARK = '\uFEFF';

	private final String sql;

	private int position;

	private String unclosed = "";

	/**
	 * The end of the last run of colons. Without a name after it, each is a token, and
	 * would search for the end again.
	 */
	private int endOfColons;

	public SqlTokenizer(String sql) {
		this.sql = sql;
	}

	/**
	 * Return the next token.
	 * @return the token, or {@code null} at the end
	 */
	public @Nullable SqlToken next() {
		skipBlanksAndComments();
		if (this.position >= this.sql.length()) {
			return null;
		}
		int start = this.position;
		char c = this.sql.charAt(start);
		SqlToken.Type type = scan(c);
		return new SqlToken(this.sql, type, start, this.position);
	}

	/**
	 * Return what has opened a literal, name or block comment that the text does not
	 * close; empty if none was read.
	 */
	public String unclosed() {
		return this.unclosed;
	}

	private SqlToken.Type scan(char c) {
		return switch (c) {
			case '\'' -> quoted(c, SqlToken.Type.LITERAL);
			case '"', '`' -> quoted(c, SqlToken.Type.QUOTED_NAME);
			case '[' -> quoted(']', SqlToken.Type.QUOTED_NAME);
			case '?' -> {
				this.position++;
				skipDigits();
				yield SqlToken.Type.PARAMETER;
			}
			case ':', '@', '$' -> named();
			default -> wordOrNumberOrSymbol(c);
		};
	}

	private SqlToken.Type wordOrNumberOrSymbol(char c) {
		if ((c == 'x' || c == 'X') && at(this.position + 1) == '\'') {
			this.position++;
			return quoted('\'', SqlToken.Type.LITERAL);
		}
		if (isDigit(c) || c == '.' && isDigit(at(this.position + 1))) {
			while (isWordPart(at(this.position)) || at(this.position) == '.' || isSignOfExponent()) {
				this.position++;
			}
			return SqlToken.Type.NUMBER;
		}
		if (isWordPart(c)) {
			skipWord();
			return SqlToken.Type.WORD;
		}
		this.position++;
		return SqlToken.Type.SYMBOL;
	}

	private boolean isSignOfExponent() {
		char c = at(this.position);
		char before = this.sql.charAt(this.position - 1);
		return (c == '+' || c == '-') && (before == 'e' || before == 'E') && isDigit(at(this.position + 1));
	}

	/**
	 * A named parameter can have the Tcl form {@code $a::b(c)}: pairs of colons, and an
	 * index without spaces.
	 */
	private SqlToken.Type named() {
		int start = ++this.position;
		int nameLength = 0;
		while (true) {
			char c = at(this.position);
			if (isWordPart(c)) {
				nameLength++;
				this.position++;
			}
			else if (c == ':' && at(this.position + 1) == ':') {
				skipPairsOfColons();
			}
			else {
				break;
			}
		}
		if (nameLength == 0) {
			this.position = start;
			return SqlToken.Type.SYMBOL;
		}
		if (at(this.position) == '(') {
			skipIndex();
		}
		return SqlToken.Type.PARAMETER;
	}

	private void skipPairsOfColons() {
		if (this.endOfColons <= this.position) {
			this.endOfColons = this.position;
			while (at(this.endOfColons) == ':') {
				this.endOfColons++;
			}
		}
		this.position += (this.endOfColons - this.position) / 2 * 2;
	}

	private void skipIndex() {
		while (this.position < this.sql.length()) {
			char c = this.sql.charAt(this.position);
			if (c <= ' ') {
				return;
			}
			this.position++;
			if (c == ')') {
				return;
			}
		}
	}

	private SqlToken.Type quoted(char quote, SqlToken.Type type) {
		int start = this.position++;
		while (this.position < this.sql.length()) {
			if (this.sql.charAt(this.position++) == quote) {
				if (quote == ']' || at(this.position) != quote) {
					return type;
				}
				this.position++;
			}
		}
		this.unclosed = this.sql.substring(start, start + 1);
		return type;
	}

	private void skipBlanksAndComments() {
		while (this.position < this.sql.length()) {
			char c = this.sql.charAt(this.position);
			if (c == '-' && at(this.position + 1) == '-') {
				int end = this.sql.indexOf('\n', this.position);
				this.position = (end < 0) ? this.sql.length() : end + 1;
			}
			else if (c == '/' && at(this.position + 1) == '*') {
				int end = this.sql.indexOf("*/", this.position + 2);
				this.position = (end < 0) ? this.sql.length() : end + 2;
				this.unclosed = (end < 0) ? "/*" : "";
			}
			else if (c <= ' ' || c == BYTE_ORDER_MARK) {
				this.position++;
			}
			else {
				return;
			}
		}
	}

	private void skipDigits() {
		while (isDigit(at(this.position))) {
			this.position++;
		}
	}

	private void skipWord() {
		while (isWordPart(at(this.position))) {
			this.position++;
		}
	}

	private char at(int index) {
		return (index < this.sql.length()) ? this.sql.charAt(index) : '\0';
	}

	private static boolean isDigit(char c) {
		return c >= '0' && c <= '9';
	}

	private static boolean isWordPart(char c) {
		return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || isDigit(c) || c == '_' || c == '$' || c >= 0x80;
	}

	/**
	 * Finds the semicolon that ends a statement. The body of a trigger contains others:
	 * it ends with an END after a semicolon, and any other END closes a CASE or is a
	 * name.
	 */
	public static final class StatementEnd {

		private static final List<String> BEFORE_CREATE = List.of("EXPLAIN", "QUERY", "PLAN");

		private State state = State.START;

		/**
		 * Take the next token of a text.
		 * @return whether it ends a statement; the token after it then begins the next
		 * one
		 */
		public boolean isAt(SqlToken token) {
			if (token.is(';')) {
				boolean inTrigger = this.state == State.TRIGGER || this.state == State.SEMICOLON;
				this.state = inTrigger ? State.SEMICOLON : State.START;
				return !inTrigger;
			}
			this.state = switch (this.state) {
				case START -> token.is("CREATE") ? State.CREATE : mayPrecedeCreate(token) ? State.START : State.OTHER;
				case CREATE -> token.is("TRIGGER") ? State.TRIGGER
						: (token.is("TEMP") || token.is("TEMPORARY")) ? State.CREATE : State.OTHER;
				case SEMICOLON -> token.is("END") ? State.END : State.TRIGGER;
				case TRIGGER, END -> State.TRIGGER;
				case OTHER -> State.OTHER;
			};
			return false;
		}

		private static boolean mayPrecedeCreate(SqlToken token) {
			for (String word : BEFORE_CREATE) {
				if (token.is(word)) {
					return true;
				}
			}
			return false;
		}

		/**
		 * What was read last. {@code SEMICOLON} and {@code END} are within a trigger.
		 */
		private enum State {

			START, CREATE, TRIGGER, SEMICOLON, END, OTHER

		}

	}

}
