package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.syntax.NameUse.Role;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Guesses from the words around each name what it names. This is only for statements that
 * the parser does not read in full, such as GRANT, or a WITH that writes.
 */
final class GuessedNames {

	/**
	 * The schemas that every PostgreSQL has.
	 */
	private static final Set<String> STANDARD = Set.of("public", "pg_catalog");

	private static final Set<String> BEFORE_TABLE = Set.of("JOIN", "INTO", "TABLE", "REFERENCES", "EXISTS", "VIEW",
			"INDEX", "SEQUENCE", "TRIGGER", "TRUNCATE", "ONLY", "IGNORE", "CONCURRENTLY");

	private static final Set<String> VERBS = Set.of("SELECT", "INSERT", "UPDATE", "DELETE");

	private static final Set<String> BEHIND_TABLES = Set.of("WHERE", "GROUP", "ORDER", "HAVING", "RETURNING", "LIMIT",
			"SET", "VALUES");

	private final List<SqlToken> tokens;

	private final boolean defines;

	/**
	 * What is being read at each depth of parentheses.
	 */
	private final Deque<Clause> clauses = new ArrayDeque<>(List.of(Clause.NONE));

	private final List<Chain> chains = new ArrayList<>();

	/**
	 * The names that may qualify a column.
	 */
	private final Set<String> tables = new HashSet<>(Set.of("new", "old"));

	private GuessedNames(List<SqlToken> tokens) {
		this.tokens = tokens;
		this.defines = Set.of("CREATE", "ALTER", "DROP", "TRUNCATE", "RENAME").contains(word(0))
				&& tokens.stream().noneMatch((token) -> token.is("SELECT") || token.is("BEGIN") || token.is("VIRTUAL"));
		for (int i = 0; i < tokens.size(); i++) {
			int first = i;
			while (isName(i) && is(i + 1, '.') && (isName(i + 2) || is(i + 2, '*'))) {
				i += 2;
			}
			if (isName(first)) {
				Chain chain = new Chain(first, i, isAtTable(first));
				this.chains.add(chain);
				if (chain.table() || !this.defines) {
					this.tables.add(name(i));
				}
			}
			if (first == i) {
				follow(i);
			}
		}
	}

	/**
	 * Return all names of a statement in their order, also most of its keywords.
	 */
	static List<NameUse> in(String sql) {
		List<SqlToken> all = SqlTokens.all(sql);
		List<NameUse> names = new ArrayList<>();
		int first = 0;
		for (int i = 0; i <= all.size(); i++) {
			if (i == all.size() || all.get(i).is(';')) {
				GuessedNames part = new GuessedNames(all.subList(first, i));
				// the first two words are keywords
				part.chains.stream()
					.filter((chain) -> chain.last() > 1 || chain.table() || part.isCommonTable(chain.first()))
					.map(part::use)
					.forEach(names::add);
				first = i + 1;
			}
		}
		return names;
	}

	private NameUse use(Chain chain) {
		Role role = (object(chain) < chain.last()) ? Role.COLUMN
				: isCommonTable(chain.first()) && chain.first() == chain.last() ? Role.COMMON_TABLE
						: chain.table() ? Role.TABLE : Role.OTHER;
		return new NameUse(this.tokens.subList(chain.first(), chain.last() + 1), role);
	}

	/**
	 * Return the position of the part that names the object. Its schema is before it, and
	 * its column behind it.
	 */
	private int object(Chain chain) {
		int first = chain.first();
		int last = chain.last();
		if (first == last || chain.table() || is(last + 1, '(') || is(first - 1, ':') && is(first - 2, ':')
				|| word(first - 1).equals("AS")) {
			return last;
		}
		String qualifier = name(last - 2);
		boolean isTable = this.tables.contains(qualifier);
		if (STANDARD.contains(qualifier) && !isTable) {
			return last;
		}
		// OWNED BY has a column, and options have names with dots
		boolean isType = this.defines && last == first + 2 && !Set.of("BY", "SET").contains(word(first - 1))
				&& !is(last + 1, '=') && (!isTable || isBehindNewColumn(first));
		return isType ? last : last - 2;
	}

	private boolean isBehindNewColumn(int index) {
		return word(index - 1).equals("TYPE")
				|| isName(index - 1) && !Set.of("NOT", "CASE").contains(word(index - 1)) && (is(index - 2, '(')
						|| is(index - 2, ',') || Set.of("ADD", "COLUMN", "EXISTS").contains(word(index - 2)));
	}

	private boolean isCommonTable(int index) {
		return !this.defines && (is(index + 1, '(') || word(index + 1).equals("AS")) && (word(index - 1).equals("WITH")
				|| word(index - 1).equals("RECURSIVE") || is(index - 1, ',') && is(index - 2, ')'));
	}

	private void follow(int index) {
		String word = word(index);
		SqlToken token = this.tokens.get(index);
		if (token.is('(')) {
			this.clauses.push((isAtTable(index) && !word(index - 1).equals("USING")) ? Clause.TABLES : Clause.NONE);
		}
		else if (token.type() == SqlToken.Type.SYMBOL && token.sql().charAt(token.end() - 1) == '[') {
			this.clauses.push(Clause.NONE);
		}
		else if ((token.is(')') || token.is(']')) && this.clauses.size() > 1) {
			this.clauses.pop();
		}
		else if (VERBS.contains(word) || BEHIND_TABLES.contains(word)) {
			this.clauses.pop();
			this.clauses.push(Clause.VALUES);
		}
		else if (word.equals("FROM") && this.clauses.peek() == Clause.VALUES && !word(index - 1).equals("DISTINCT")
				|| index == 0 && Set.of("DROP", "TRUNCATE", "MERGE").contains(word)) {
			this.clauses.pop();
			this.clauses.push(Clause.TABLES);
		}
	}

	private boolean isAtTable(int index) {
		boolean listed = this.clauses.peek() == Clause.TABLES;
		String before = word(index - 1);
		return switch (before) {
			case "ON" -> word(0).equals("DROP") || word(0).equals("CREATE") && this.clauses.size() == 1 && !listed
					&& !word(index - 2).equals("DISTINCT");
			case "UPDATE" -> !word(index - 2).equals("KEY");
			case "FOR" -> word(index - 2).equals("VALUE");
			case "ANALYZE", "REINDEX" -> index == 1;
			case "USING" -> listed;
			case "FROM" -> listed && !word(index - 2).equals("DISTINCT");
			default -> BEFORE_TABLE.contains(before) || listed && (is(index - 1, ',') || is(index - 1, '('));
		};
	}

	private String name(int index) {
		return this.tokens.get(index).name().toLowerCase(Locale.ROOT);
	}

	private boolean isName(int index) {
		SqlToken.Type type = has(index) ? this.tokens.get(index).type() : null;
		return type == SqlToken.Type.WORD || type == SqlToken.Type.QUOTED_NAME;
	}

	private boolean is(int index, char symbol) {
		return has(index) && this.tokens.get(index).is(symbol);
	}

	private String word(int index) {
		return (has(index) && this.tokens.get(index).type() == SqlToken.Type.WORD)
				? this.tokens.get(index).text().toUpperCase(Locale.ROOT) : "";
	}

	private boolean has(int index) {
		return index >= 0 && index < this.tokens.size();
	}

	private enum Clause {

		NONE, VALUES, TABLES

	}

	/**
	 * The positions of a name, or of several with dots between them.
	 */
	private record Chain(int first, int last, boolean table) {
	}

}
