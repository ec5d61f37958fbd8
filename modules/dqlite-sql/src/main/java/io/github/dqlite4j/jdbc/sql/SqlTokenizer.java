package io.github.dqlite4j.jdbc.sql;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.text.Strings;
import org.jspecify.annotations.Nullable;

/**
 * Splits SQL text into tokens by the rules of SQLite, and also reads the
 * {@linkplain Strings strings} and {@linkplain Comments comments} of other databases. It
 * never fails: an unclosed token ends with the text, and the engine reports the error.
 */
public final class SqlTokenizer {

	private static final char BYTE_ORDER_MARK = '\uFEFF';

	/**
	 * One symbol, because its bracket would otherwise begin a quoted name.
	 */
	private static final String ARRAY = "ARRAY[";

	/**
	 * Blanks may precede the bracket. But {@code array [my list]} is a column with an
	 * alias or a type in SQLite.
	 */
	private static final Pattern ARRAY_START = Pattern
		.compile("(?i)ARRAY(\\[|\\s++\\[(?!(?!(true|false|null)])[\\p{L}_][\\p{L}\\w ]*+]))");

	/**
	 * The operators {@code ?}, {@code ?|} and {@code ?&} of JSON, before what can't
	 * follow a parameter.
	 */
	private static final Pattern KEY_TEST = Pattern
		.compile("(?i)\\?\\s*+('|\\$\\d)|\\?[|&]\\s*+(ARRAY\\[|'\\{|\\$\\d)");

	private final String sql;

	private int position;

	private int unclosed = -1;

	private boolean undecided;

	/**
	 * The last token if it was a symbol, or else a space.
	 */
	private char lastSymbol = ';';

	/**
	 * Whether the statement began with a comment that MySQL executes.
	 */
	private boolean inConditional;

	/**
	 * The text up to {@link #copied} in the form of SQLite; {@code null} while it is the
	 * same.
	 */
	private @Nullable StringBuilder plain;

	private int copied;

	/**
	 * The end of the last run of colons. Without a name after it, each is a token, and
	 * would search for the end again.
	 */
	private int endOfColons;

	public SqlTokenizer(String sql) {
		this(sql, 0);
	}

	/**
	 * Create a tokenizer that begins at the start of a statement within a text.
	 */
	public SqlTokenizer(String sql, int start) {
		this.sql = sql;
		this.position = start;
		this.copied = start;
	}

	/**
	 * Return the next token.
	 * @return the token, or {@code null} at the end
	 */
	public @Nullable SqlToken next() {
		boolean conditional = skipBlanksAndComments();
		if (this.position >= this.sql.length()) {
			return null;
		}
		int start = this.position;
		char c = this.sql.charAt(start);
		SqlToken.Type type = conditional ? conditional() : scan(c);
		this.lastSymbol = (type == SqlToken.Type.SYMBOL) ? c : ' ';
		this.inConditional &= c != ';';
		return new SqlToken(this.sql, type, start, this.position);
	}

	/**
	 * Return the start of a literal, name or block comment that the text does not close;
	 * -1 if none was read.
	 */
	public int unclosed() {
		return this.unclosed;
	}

	/**
	 * Return whether a comment was read that more text could turn into a nested one.
	 */
	public boolean isUndecided() {
		return this.undecided;
	}

	/**
	 * Return the text, after all of it was read, with only the strings and comments that
	 * SQLite knows.
	 * @return the text; {@code null} if it has no others
	 */
	@Nullable String plain() {
		return (this.plain != null) ? this.plain + this.sql.substring(this.copied) : null;
	}

	private SqlToken.Type scan(char c) {
		return switch (c) {
			case '\'' -> quoted(c, SqlToken.Type.LITERAL);
			case '"', '`' -> quoted(c, SqlToken.Type.QUOTED_NAME);
			case '[' -> quoted(']', SqlToken.Type.QUOTED_NAME);
			case '?' -> questionMark();
			case ':' -> isInCast() ? symbol() : named();
			case '@' -> named();
			case '$' -> dollar();
			default -> wordOrNumberOrSymbol(c);
		};
	}

	/**
	 * Read a parameter, or an operator of JSON, whose mark JDBC doubles.
	 */
	private SqlToken.Type questionMark() {
		int start = this.position++;
		if (at(this.position) == '?') {
			this.position += ("|&".indexOf(at(this.position + 1)) >= 0) ? 2 : 1;
			return SqlToken.Type.SYMBOL;
		}
		// in SQLite, a text can be the alias of a selected parameter
		if ((this.lastSymbol == ' ' || this.lastSymbol == ')')
				&& KEY_TEST.matcher(this.sql).region(start, this.sql.length()).lookingAt()
				&& !this.sql.regionMatches(true, start - "SELECT ".length(), "SELECT", 0, "SELECT".length())) {
			replace(start, "??");
		}
		skipDigits();
		return SqlToken.Type.PARAMETER;
	}

	private boolean isInCast() {
		return at(this.position + 1) == ':' || this.lastSymbol == ':' && at(this.position - 1) == ':';
	}

	private SqlToken.Type symbol() {
		this.position++;
		return SqlToken.Type.SYMBOL;
	}

	/**
	 * Read a literal with a letter before its quote.
	 */
	private SqlToken.Type prefixed(char letter) {
		if (letter == 'E') {
			return escaped();
		}
		int start = this.position++;
		quoted('\'', SqlToken.Type.LITERAL);
		String content = this.sql.substring(start + 1, this.position);
		if (letter == 'B' && (content.equals("'0'") || content.equals("'1'"))) {
			replace(start, " " + content.charAt(1) + " ");
		}
		return (letter == 'N') ? foreignString(start) : SqlToken.Type.LITERAL;
	}

	private SqlToken.Type wordOrNumberOrSymbol(char c) {
		if (at(this.position + 1) == '\'' && "xXeEnNbB".indexOf(c) >= 0) {
			return prefixed(Character.toUpperCase(c));
		}
		if (isDigit(c) || c == '.' && isDigit(at(this.position + 1))) {
			while (isWordPart(at(this.position)) || at(this.position) == '.' || isSignOfExponent()) {
				this.position++;
			}
			return SqlToken.Type.NUMBER;
		}
		if ((c == 'a' || c == 'A') && skipArray()) {
			return SqlToken.Type.SYMBOL;
		}
		if (isWordPart(c)) {
			skipWord();
			return SqlToken.Type.WORD;
		}
		return symbol();
	}

	private boolean skipArray() {
		int start = this.position;
		if (!this.sql.regionMatches(true, start, ARRAY, 0, ARRAY.length() - 1)) {
			return false;
		}
		Matcher array = ARRAY_START.matcher(this.sql).region(start, this.sql.length());
		if (!array.lookingAt()) {
			return false;
		}
		this.position = array.end();
		if (this.position - start > ARRAY.length()) {
			replace(start, ARRAY);
		}
		return true;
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
		this.unclosed = start;
		return type;
	}

	/**
	 * Read {@code $$…$$} or {@code $tag$…$tag$}, or else a parameter.
	 */
	private SqlToken.Type dollar() {
		int start = this.position;
		int end = start + 1;
		while (isWordPart(at(end)) && at(end) != '$') {
			end++;
		}
		if (at(end) != '$' || isDigit(at(start + 1))) {
			return named();
		}
		String quote = this.sql.substring(start, end + 1);
		int closing = this.sql.indexOf(quote, end + 1);
		this.position = (closing < 0) ? this.sql.length() : closing + quote.length();
		this.unclosed = (closing < 0) ? start : -1;
		return foreignString(start);
	}

	/**
	 * Read {@code E'…'}, in which a backslash can escape the quote.
	 */
	private SqlToken.Type escaped() {
		int start = this.position;
		int end = start + 2;
		while (end < this.sql.length() && (at(end) != '\'' || at(end + 1) == '\'')) {
			end += (at(end) == '\\' || at(end) == '\'') ? 2 : 1;
		}
		this.position = Math.min(end + 1, this.sql.length());
		this.unclosed = (end >= this.sql.length()) ? start : -1;
		return foreignString(start);
	}

	private SqlToken.Type foreignString(int start) {
		String literal = this.sql.substring(start, this.position);
		if (this.unclosed >= 0) {
			// the engine reports the open quote
			replace(start, "'" + literal.replace("'", "''"));
			return SqlToken.Type.LITERAL;
		}
		String value = Strings.value(literal);
		if (value != null) {
			replace(start, Quoting.literal(value));
		}
		return SqlToken.Type.LITERAL;
	}

	/**
	 * Read a comment that MySQL executes.
	 */
	private SqlToken.Type conditional() {
		int start = this.position;
		int code = Comments.startOfCode(this.sql, start, false);
		int end = this.sql.indexOf("*/", code);
		this.position = end + 2;
		this.inConditional = true;
		replace(start, this.sql.substring(code, end));
		return SqlToken.Type.SYMBOL;
	}

	/**
	 * Record what the engine gets for the text that was just read.
	 */
	private void replace(int start, String text) {
		if (this.plain == null) {
			this.plain = new StringBuilder();
		}
		// a string must not join the word or string beside it
		boolean joins = start > 0 && (isWordPart(at(start - 1)) || at(start - 1) == '\'');
		this.plain.append(this.sql, this.copied, start).append(joins ? " " : "").append(text);
		this.plain.append((at(this.position) == '\'' || this.inConditional) ? " " : "");
		this.copied = this.position;
	}

	/**
	 * Skip to the next token.
	 * @return whether it is a comment that MySQL executes
	 */
	private boolean skipBlanksAndComments() {
		while (this.position < this.sql.length()) {
			char c = this.sql.charAt(this.position);
			char next = at(this.position + 1);
			if (c == '-' && next == '-' || beginsForeignComment(c, next)) {
				skipLineComment();
			}
			else if (c == '/' && next == '*') {
				if (isConditional()) {
					return true;
				}
				skipBlockComment();
			}
			else if (c <= ' ' || c == BYTE_ORDER_MARK) {
				this.position++;
			}
			else {
				return false;
			}
		}
		return false;
	}

	/**
	 * The {@code #} of MySQL and the {@code //} of H2 begin a comment only where no
	 * operator can stand.
	 */
	private boolean beginsForeignComment(char c, char next) {
		return (c == '#' && next != '\0' || c == '/' && next == '/') && ";,(".indexOf(this.lastSymbol) >= 0;
	}

	private boolean isConditional() {
		boolean first = this.lastSymbol == ';';
		return at(this.position + 2) == '!' && (first || this.inConditional)
				&& Comments.startOfCode(this.sql, this.position, first) >= 0
				&& this.sql.indexOf("*/", this.position + 2) >= 0;
	}

	private void skipLineComment() {
		int start = this.position;
		this.position = Comments.endOfLine(this.sql, start);
		if (at(start) != '-' || at(this.position) == '\r' && at(this.position + 1) != '\n') {
			replace(start, " ");
		}
	}

	private void skipBlockComment() {
		int start = this.position;
		int end = this.sql.indexOf("*/", start + 2);
		if (end < 0) {
			this.position = this.sql.length();
			this.unclosed = start;
			return;
		}
		this.position = end + 2;
		int nestedEnd = Comments.endOfNested(this.sql, start);
		this.undecided |= nestedEnd < 0;
		if (nestedEnd > this.position && Comments.isStray(this.sql, this.position, nestedEnd)) {
			this.position = nestedEnd;
			replace(start, " ");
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
	 * Finds the semicolon that ends a statement. The body of a trigger or routine
	 * contains others: it starts with BEGIN and ends with an END after a semicolon. Any
	 * other END closes a CASE or is a name.
	 */
	public static final class StatementEnd {

		private static final List<String> BEFORE_CREATE = List.of("EXPLAIN", "QUERY", "PLAN");

		private static final List<String> AFTER_CREATE = List.of("TEMP", "TEMPORARY", "OR", "REPLACE");

		private static final List<String> WITH_BODY = List.of("TRIGGER", "FUNCTION", "PROCEDURE");

		private static final List<String> BEFORE_NAME = List.of("OF", "ON", "EXISTS");

		private State state = State.START;

		/**
		 * Take the next token of a text.
		 * @return whether it ends a statement; the token after it then begins the next
		 * one
		 */
		public boolean isAt(SqlToken token) {
			if (token.is(';')) {
				boolean inBody = this.state == State.BODY || this.state == State.SEMICOLON;
				this.state = inBody ? State.SEMICOLON : State.START;
				return !inBody;
			}
			this.state = switch (this.state) {
				case START ->
					token.is("CREATE") ? State.CREATE : isAny(token, BEFORE_CREATE) ? State.START : State.OTHER;
				case CREATE ->
					isAny(token, WITH_BODY) ? State.HEAD : isAny(token, AFTER_CREATE) ? State.CREATE : State.OTHER;
				case HEAD -> token.is("BEGIN") ? State.BODY : precedesName(token) ? State.NAME : State.HEAD;
				case NAME -> State.HEAD;
				case SEMICOLON -> token.is("END") ? State.END : State.BODY;
				case BODY, END -> State.BODY;
				case OTHER -> State.OTHER;
			};
			return false;
		}

		private static boolean precedesName(SqlToken token) {
			return token.is('.') || token.is(',') || isAny(token, BEFORE_NAME);
		}

		private static boolean isAny(SqlToken token, List<String> words) {
			for (String word : words) {
				if (token.is(word)) {
					return true;
				}
			}
			return false;
		}

		/**
		 * What was read last. {@code HEAD} and {@code NAME} are before a body,
		 * {@code SEMICOLON} and {@code END} within one.
		 */
		private enum State {

			START, CREATE, HEAD, NAME, BODY, SEMICOLON, END, OTHER

		}

	}

}
