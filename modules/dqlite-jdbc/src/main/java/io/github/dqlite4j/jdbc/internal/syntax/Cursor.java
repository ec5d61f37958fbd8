package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.jdbc.sql.ParameterNumbers;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * The position of the parsers in the tokens of a text.
 */
final class Cursor {

	private static final List<String> LONG_OPERATORS = List.of("->>", "->", "||", "<=", ">=", "<>", "!=", "==", "<<",
			">>", "::", "!~~*", "!~~", "!~*", "!~", "~~*", "~~", "~*");

	/**
	 * Words that are never a name.
	 */
	private static final Set<String> RESERVED = Set.of("ALL", "AND", "AS", "BETWEEN", "CASE", "COLLATE", "DEFAULT",
			"DISTINCT", "ELSE", "ESCAPE", "EXCEPT", "EXISTS", "FROM", "GROUP", "HAVING", "IN", "INTERSECT", "INTO",
			"IS", "ISNULL", "JOIN", "LIMIT", "NOT", "NOTNULL", "NULL", "ON", "OR", "ORDER", "RETURNING", "SELECT",
			"SET", "THEN", "UNION", "USING", "VALUES", "WHEN", "WHERE");

	/**
	 * Names that are an alias only after AS.
	 */
	private static final Set<String> NO_ALIAS = Set.of("CROSS", "FULL", "INDEXED", "INNER", "LEFT", "NATURAL", "OUTER",
			"RIGHT");

	private static final List<String> BEHIND_PART = List.of("UNION", "INTERSECT", "EXCEPT", "ORDER", "LIMIT", "OFFSET");

	private final String sql;

	private final List<SqlToken> tokens;

	/**
	 * At the index of each opening parenthesis, that of its closing one or of the end.
	 */
	private final int[] closings;

	private final ParameterNumbers numbers = new ParameterNumbers();

	private final @Nullable Respelling respelling;

	private int position;

	private int depth;

	/**
	 * Start at the beginning of a text.
	 * @param respelling receives what other databases spell differently; without one,
	 * that is not understood
	 */
	Cursor(String sql, @Nullable Respelling respelling) {
		this.sql = sql;
		this.respelling = respelling;
		this.tokens = SqlTokens.all(sql);
		this.closings = closings(this.tokens);
	}

	private static int[] closings(List<SqlToken> tokens) {
		int[] closings = new int[tokens.size()];
		Deque<Integer> open = new ArrayDeque<>();
		for (int i = 0; i < closings.length; i++) {
			if (tokens.get(i).is('(')) {
				closings[i] = closings.length;
				open.push(i);
			}
			else if (tokens.get(i).is(')') && !open.isEmpty()) {
				closings[open.pop()] = i;
			}
		}
		return closings;
	}

	@Nullable SqlToken peek(int ahead) {
		return (this.position + ahead < this.tokens.size()) ? this.tokens.get(this.position + ahead) : null;
	}

	SqlToken token() {
		SqlToken token = peek(0);
		if (token == null) {
			throw new NotUnderstoodException();
		}
		return token;
	}

	SqlToken take() {
		SqlToken token = token();
		this.position++;
		return token;
	}

	int takeParameter() {
		return this.numbers.next(take().text());
	}

	boolean isAtEnd() {
		return peek(0) == null;
	}

	int start() {
		return token().start();
	}

	/**
	 * Return the text from an index to the end of the previous token.
	 */
	Place since(int start) {
		return new Place(this.sql, start, this.tokens.get(this.position - 1).end());
	}

	boolean is(int ahead, String word) {
		SqlToken token = peek(ahead);
		return token != null && token.is(word);
	}

	boolean is(int ahead, char symbol) {
		SqlToken token = peek(ahead);
		return token != null && token.is(symbol);
	}

	boolean skip(char symbol) {
		boolean found = is(0, symbol);
		this.position += found ? 1 : 0;
		return found;
	}

	boolean skip(String... words) {
		for (int i = 0; i < words.length; i++) {
			if (!is(i, words[i])) {
				return false;
			}
		}
		this.position += words.length;
		return true;
	}

	void expect(char symbol) {
		require(skip(symbol));
	}

	void expect(String... words) {
		require(skip(words));
	}

	/**
	 * Describe the place at which reading has stopped.
	 */
	Doubt stop() {
		return MissingSyntax.at(this.sql, this.tokens, Math.min(this.position, this.tokens.size()));
	}

	static void require(boolean condition) {
		if (!condition) {
			throw new NotUnderstoodException();
		}
	}

	/**
	 * Return the next word in upper case, or the next symbols; otherwise an empty text.
	 */
	String operator() {
		SqlToken token = peek(0);
		if (token == null || token.type() != SqlToken.Type.SYMBOL) {
			return (token != null && token.type() == SqlToken.Type.WORD) ? token.text().toUpperCase(Locale.ROOT) : "";
		}
		for (String operator : LONG_OPERATORS) {
			if (this.sql.startsWith(operator, token.start())) {
				return operator;
			}
		}
		return token.text();
	}

	void skipOperator(String operator) {
		this.position += token().text().equalsIgnoreCase(operator) ? 1 : operator.length();
	}

	boolean isAtName() {
		return isName(0);
	}

	boolean isName(int ahead) {
		SqlToken token = peek(ahead);
		return token != null && switch (token.type()) {
			case WORD -> !RESERVED.contains(token.text().toUpperCase(Locale.ROOT));
			case QUOTED_NAME, LITERAL -> true;
			default -> false;
		};
	}

	String name() {
		require(isAtName());
		return take().name();
	}

	/**
	 * Read names in parentheses, if there are any.
	 */
	List<String> names() {
		List<String> names = new ArrayList<>();
		if (skip('(')) {
			do {
				names.add(name());
			}
			while (skip(','));
			expect(')');
		}
		return names;
	}

	@Nullable String alias() {
		boolean isWindow = is(0, "WINDOW") && is(2, "AS");
		return (skip("AS") || isAtName() && !NO_ALIAS.contains(operator()) && !isWindow && !isAtOffset()) ? name()
				: null;
	}

	/**
	 * Return whether a query begins. It only begins with a parenthesis if more of it
	 * follows that.
	 */
	boolean isAtQuery(int ahead) {
		int first = ahead;
		if (is(ahead, '(') && continuesQuery(this.closings[this.position + ahead] + 1 - this.position)) {
			while (is(first, '(')) {
				first++;
			}
		}
		return is(first, "SELECT") || is(first, "VALUES") || is(first, "WITH");
	}

	boolean endsItem(int ahead) {
		return peek(ahead) == null || is(ahead, ',') || is(ahead, ')') || is(ahead, "FROM");
	}

	boolean continuesQuery(int ahead) {
		return BEHIND_PART.stream().anyMatch((word) -> is(ahead, word));
	}

	void descend() throws SQLException {
		if (++this.depth > Limits.NESTING) {
			throw Limits.exceeded("nests expressions and queries more than " + Limits.NESTING + " deep");
		}
	}

	void ascend() {
		this.depth--;
	}

	boolean isAtOffset() {
		return is(0, "OFFSET") && (is(1, SqlToken.Type.NUMBER) || is(1, SqlToken.Type.PARAMETER));
	}

	boolean is(int ahead, SqlToken.Type type) {
		SqlToken token = peek(ahead);
		return token != null && token.type() == type;
	}

	boolean isText(int ahead) {
		SqlToken token = peek(ahead);
		return token != null && token.type() == SqlToken.Type.LITERAL && token.text().startsWith("'");
	}

	/**
	 * Return what receives the spelling of another database, which has been met.
	 */
	Respelling respelling() {
		if (this.respelling == null) {
			throw new NotUnderstoodException();
		}
		return this.respelling;
	}

	boolean hasRespelled(Place place) {
		return this.respelling != null && this.respelling.changes(place);
	}

	/**
	 * Return the text of a place, with its respelled parts.
	 */
	String text(Place place) throws SQLException {
		return respelling().text(place);
	}

	String text(Expression expression) throws SQLException {
		return text(expression.place());
	}

	/**
	 * Replace the text from an index to the end of the previous token.
	 */
	Place respell(int start, String text) {
		Place place = since(start);
		respelling().put(place, text);
		return place;
	}

	/**
	 * Add a text behind the previous token.
	 */
	void append(String text) {
		respelling().append(since(this.tokens.get(this.position - 1).start()), text);
	}

	/**
	 * Return the refusal of a construct of another database.
	 */
	SQLException unsupported(String construct, String remedy) {
		respelling();
		return Unsupported.of(construct, remedy);
	}

}
