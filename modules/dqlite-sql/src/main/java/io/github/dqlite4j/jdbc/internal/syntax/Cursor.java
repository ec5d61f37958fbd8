package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.syntax.NameUse.Role;
import io.github.dqlite4j.jdbc.sql.ParameterNumbers;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * The position of the parsers in the tokens of a text.
 */
final class Cursor {

	private static final List<String> LONG_OPERATORS = List.of("->>", "->", "||", "<=", ">=", "<>", "!=", "==", "<<",
			">>", "::", "!~~*", "!~~", "!~*", "!~", "~~*", "~~", "~*", "#>>", "#>", "#-", "@>", "<@", "&&");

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

	private final boolean readsForeign;

	/**
	 * The spellings that were read. One comes after those inside it.
	 */
	private final List<Spelling> spellings = new ArrayList<>();

	private final NavigableSet<Integer> startsOfSpellings = new TreeSet<>();

	private final List<String> tables = new ArrayList<>();

	private final NavigableMap<Integer, NameUse> uses = new TreeMap<>();

	private final NavigableMap<Integer, SqlToken> functionsAndTypes = new TreeMap<>();

	private @Nullable Map<Integer, Reference> references;

	private int stop = -1;

	/**
	 * The index of the token before which reading ends.
	 */
	private int end;

	private int position;

	private int depth;

	/**
	 * Start at the beginning of a text.
	 * @param sql the text
	 * @param readsForeign whether it may have spellings of other databases. A stored
	 * definition has none
	 */
	Cursor(String sql, boolean readsForeign) {
		this.sql = sql;
		this.readsForeign = readsForeign;
		this.tokens = SqlTokens.all(sql);
		this.closings = closings(this.tokens);
		this.end = this.tokens.size();
	}

	private static int[] closings(List<SqlToken> tokens) {
		int[] closings = new int[tokens.size()];
		Deque<Integer> open = new ArrayDeque<>();
		Deque<Integer> arrays = new ArrayDeque<>();
		for (int i = 0; i < closings.length; i++) {
			if (tokens.get(i).is('(')) {
				closings[i] = closings.length;
				open.push(i);
			}
			else if (tokens.get(i).is(')') && !open.isEmpty()) {
				closings[open.pop()] = i;
			}
			else if (tokens.get(i).text().equalsIgnoreCase("ARRAY[")) {
				arrays.push(i);
			}
			else if (tokens.get(i).is(']') && !arrays.isEmpty()) {
				closings[arrays.pop()] = i;
			}
		}
		return closings;
	}

	@Nullable SqlToken peek(int ahead) {
		return (this.position + ahead < this.end) ? this.tokens.get(this.position + ahead) : null;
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

	/**
	 * Return the start of the next token, or at the end of the text its length.
	 */
	int start() {
		return (this.position < this.tokens.size()) ? this.tokens.get(this.position).start() : this.sql.length();
	}

	int previousEnd() {
		return (this.position > 0) ? this.tokens.get(this.position - 1).end() : 0;
	}

	/**
	 * Return the text between two indexes.
	 */
	Place place(int start, int end) {
		return new Place(this.sql, start, end);
	}

	Place whole() {
		return place(0, this.sql.length());
	}

	/**
	 * Return the place of the previous token.
	 */
	Place previous() {
		return since(this.tokens.get(this.position - 1).start());
	}

	/**
	 * Return the text from an index to the end of the previous token.
	 */
	Place since(int start) {
		return place(start, Math.max(start, previousEnd()));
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

	boolean isAt(String... words) {
		return isAt(0, words);
	}

	boolean isAt(int ahead, String... words) {
		for (int i = 0; i < words.length; i++) {
			if (!is(ahead + i, words[i])) {
				return false;
			}
		}
		return true;
	}

	boolean skip(String... words) {
		boolean found = isAt(words);
		this.position += found ? words.length : 0;
		return found;
	}

	/**
	 * Return whether the next token is one of several keywords in upper case.
	 */
	boolean isAny(Set<String> words) {
		return is(0, SqlToken.Type.WORD) && words.contains(operator());
	}

	boolean skipAny(Set<String> words) {
		boolean found = isAny(words);
		this.position += found ? 1 : 0;
		return found;
	}

	/**
	 * Return how many tokens a token has together with what it encloses.
	 */
	int length(int ahead) {
		int index = this.position + ahead;
		boolean encloses = is(ahead, '(') || is(ahead, SqlToken.Type.SYMBOL) && this.closings[index] > 0;
		return encloses ? Math.min(this.closings[index] + 1, this.end) - index : 1;
	}

	/**
	 * Skip one token, or everything in parentheses.
	 */
	void skipOne() {
		this.position += isAtEnd() ? 0 : length(0);
	}

	/**
	 * Return whether a comma, a closing parenthesis or the end follows.
	 */
	boolean isAtEndOfItem() {
		return isAtEnd() || is(0, ',') || is(0, ')');
	}

	/**
	 * Skip what stands in parentheses, if any follow, and return its items unread.
	 */
	List<Place> takeItems() {
		List<Place> items = new ArrayList<>();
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

	void expect(char symbol) {
		require(skip(symbol));
	}

	void expect(String... words) {
		require(skip(words));
	}

	/**
	 * Note that the parser has no node for what follows, unless it has noted a place
	 * before.
	 */
	void stop() {
		this.stop = (this.stop < 0) ? this.position : this.stop;
	}

	/**
	 * Describe the place that {@link #stop()} has noted, or return {@code null}.
	 */
	@Nullable Doubt doubt() {
		return (this.stop >= 0) ? MissingSyntax.at(this.sql, this.tokens, Math.min(this.stop, this.tokens.size()))
				: null;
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

	/**
	 * Return whether a word in upper case is no name, or not everywhere.
	 */
	static boolean isKeyword(String word) {
		return RESERVED.contains(word) || NO_ALIAS.contains(word);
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
	 * Return whether a name follows, where even a keyword is one.
	 */
	boolean isAtAnyName() {
		return is(0, SqlToken.Type.WORD) || is(0, SqlToken.Type.QUOTED_NAME) || is(0, SqlToken.Type.LITERAL);
	}

	/**
	 * Read names in parentheses, if there are any.
	 */
	List<String> names() {
		return inParentheses(this::name);
	}

	/**
	 * Read the names in parentheses that a query gives its columns, as a result shows
	 * them.
	 */
	List<String> labels() {
		return inParentheses(() -> ColumnLabels.ofName(name(), previous()));
	}

	private List<String> inParentheses(Supplier<String> next) {
		List<String> names = new ArrayList<>();
		if (skip('(')) {
			do {
				names.add(next.get());
			}
			while (skip(','));
			expect(')');
		}
		return names;
	}

	/**
	 * Read an alias that can also name a column, as a result shows it.
	 * @param otherwise what to return if there is none
	 */
	String aliasAsLabel(String otherwise) {
		String alias = alias();
		return (alias != null) ? ColumnLabels.ofName(alias, previous()) : otherwise;
	}

	@Nullable String alias() {
		boolean isWindow = is(0, "WINDOW") && is(2, "AS");
		return (skip("AS") || isAtName() && !NO_ALIAS.contains(operator()) && !isWindow && !isAtOffset() && !isAtLock())
				? name() : null;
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

	boolean isAtLock() {
		return is(0, "FOR") && (is(1, "UPDATE") || is(1, "SHARE") || is(1, "NO") || is(1, "KEY"));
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
	 * Return whether the text may have spellings of other databases.
	 */
	boolean readsDialects() {
		return this.readsForeign;
	}

	/**
	 * Note the spelling of another database, which has been read.
	 */
	<T extends Spelling> T foreign(T spelling) {
		require(this.readsForeign);
		this.spellings.add(spelling);
		this.startsOfSpellings.add(spelling.place().start());
		return spelling;
	}

	/**
	 * Forget a spelling, because another one at its start takes its place.
	 */
	void withdraw(Spelling spelling) {
		this.spellings.removeIf((noted) -> noted == spelling);
	}

	/**
	 * Note a name that stands where a table does.
	 */
	void table(String name) {
		this.tables.add(name);
		note(Role.TABLE);
	}

	/**
	 * Note what the name that was just read stands for, with all parts before its dots.
	 */
	void note(Role role) {
		int first = this.position - 1;
		while (first > 1 && this.tokens.get(first - 1).is('.')) {
			first -= 2;
		}
		this.uses.put(first, new NameUse(this.tokens.subList(first, this.position), role));
	}

	/**
	 * Note that the name that was just read is that of a function or type.
	 */
	void noteFunctionOrType() {
		this.functionsAndTypes.put(this.position, this.tokens.get(this.position - 1));
	}

	/**
	 * Return those names in their order.
	 */
	List<SqlToken> functionsAndTypes() {
		return List.copyOf(this.functionsAndTypes.values());
	}

	/**
	 * Return a map that gets the references from now on, by their start.
	 */
	Map<Integer, Reference> collectReferences() {
		this.references = new TreeMap<>();
		return this.references;
	}

	/**
	 * Note an expression if it is a {@link Reference}.
	 */
	Expression reference(Expression expression, boolean labels) {
		if (this.references != null && expression instanceof Expression.Name name && !name.isWord("DEFAULT")) {
			this.references.put(name.place().start(), new Reference(name.place(), labels));
		}
		return expression;
	}

	/**
	 * Return the noted names, or {@code null} if a name with a dot was skipped.
	 */
	@Nullable List<NameUse> uses() {
		int noted = this.uses.values().stream().mapToInt((use) -> use.tokens().size() / 2).sum();
		return (noted == this.tokens.stream().filter((token) -> token.is('.')).count())
				? List.copyOf(this.uses.values()) : null;
	}

	/**
	 * Return whether a WITH so far has given a name to a query.
	 */
	boolean hasCommonTable(String name) {
		return this.uses.values()
			.stream()
			.anyMatch((use) -> use.role() == Role.COMMON_TABLE && use.name().equalsIgnoreCase(name));
	}

	boolean hasForeign(Place place) {
		return !this.startsOfSpellings.subSet(place.start(), place.end()).isEmpty();
	}

	/**
	 * Return a tree with all that was noted on the way.
	 */
	<T> Parsed<T> parsed(T tree) {
		return new Parsed<>(this.sql, tree, this.spellings, this.tables, doubt());
	}

	/**
	 * Return the refusal of a construct of another database.
	 */
	SQLException unsupported(String construct, String remedy) {
		require(this.readsForeign);
		return Unsupported.of(construct, remedy);
	}

	/**
	 * Read a name with the schemas before it. Any keyword is a name here, and so is a
	 * text.
	 * @return an empty one if none follows
	 */
	Identifier identifier() {
		int start = start();
		List<SqlToken> parts = new ArrayList<>();
		while (isAtAnyName()) {
			parts.add(take());
			if (!is(0, '.') || !(is(1, SqlToken.Type.WORD) || is(1, SqlToken.Type.QUOTED_NAME)
					|| is(1, SqlToken.Type.LITERAL))) {
				break;
			}
			take();
		}
		return new Identifier(since(start), parts);
	}

	/**
	 * Read a name that must follow.
	 */
	Identifier identifier(String statement) throws SQLException {
		if (!isAtAnyName()) {
			throw unexpected(statement);
		}
		return identifier(Role.OTHER);
	}

	Identifier identifier(Role role) {
		Identifier name = identifier();
		if (!name.parts().isEmpty()) {
			note(role);
		}
		return name;
	}

	/**
	 * Skip to one of several keywords outside of parentheses, or to the end.
	 */
	void skipTo(Set<String> words) {
		while (!isAtEnd() && !isAny(words)) {
			skipOne();
		}
	}

	/**
	 * Skip all that follows, and return it.
	 */
	Place rest() {
		int start = start();
		this.position = this.end;
		return since(start);
	}

	/**
	 * Return the error for a token that can't follow.
	 */
	SQLException unexpected(String statement) {
		Doubt invisible = InvisibleCharacters.in(this.sql, this.tokens);
		if (invisible != null) {
			return SqlErrors.syntax(invisible.message(), SqlState.SYNTAX_ERROR);
		}
		return SqlErrors.syntax(isAtEnd() ? statement + " is incomplete"
				: statement + " can't continue with " + Place.shown(rest().text()), SqlState.SYNTAX_ERROR);
	}

	void expectEnd(String statement) throws SQLException {
		if (!isAtEnd()) {
			throw unexpected(statement);
		}
	}

	/**
	 * Return the number of tokens before the end.
	 */
	int remaining() {
		return this.end - this.position;
	}

	/**
	 * Return the number of tokens before the first one outside of parentheses that is a
	 * symbol, or before the end.
	 */
	int lengthBefore(char symbol) {
		int ahead = 0;
		while (ahead < remaining() && !is(ahead, symbol) && !is(ahead, ')')) {
			ahead += length(ahead);
		}
		return ahead;
	}

	/**
	 * Let the text end after a number of tokens.
	 * @return the end to {@link #restore}
	 */
	int limit(int length) {
		int outer = this.end;
		this.end = this.position + length;
		return outer;
	}

	void restore(int outer) {
		this.end = outer;
	}

	/**
	 * Return the state that {@link #returnTo} brings back.
	 */
	Mark mark() {
		return new Mark(this.position, this.end, this.depth);
	}

	void returnTo(Mark mark) {
		this.position = mark.position;
		this.end = mark.end;
		this.depth = mark.depth;
	}

	record Mark(int position, int end, int depth) {
	}

}
