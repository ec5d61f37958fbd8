package io.github.dqlite4j.jdbc.sql;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

import io.github.dqlite4j.jdbc.sql.SqlStatement.Mention;

/**
 * Finds the schemas in the names of a text, and removes them: the engine knows an object
 * by its name alone. A table or alias may have the name of a schema, and goes on
 * qualifying its columns.
 */
final class SchemaNames {

	/**
	 * The schemas that every PostgreSQL has.
	 */
	private static final Set<String> STANDARD = Set.of("public", "pg_catalog");

	private static final Set<String> KEPT = Set.of("main", "temp", "information_schema");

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

	private SchemaNames(List<SqlToken> tokens) {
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
	 * Return a text without its schemas, unless it is {@link SqlParser#VERBATIM
	 * verbatim}.
	 */
	static String without(String sql) {
		if (!mayHaveSchemas(sql) || SqlParser.isVerbatim(sql)) {
			return sql;
		}
		StringBuilder text = new StringBuilder(sql.length());
		int copied = 0;
		for (SchemaNames statement : statements(sql)) {
			for (Chain chain : statement.chains) {
				int object = statement.object(chain);
				if (object > chain.first() && !KEPT.contains(statement.name(object - 2))) {
					text.append(sql, copied, statement.tokens.get(chain.first()).start())
						.append(statement.replacement(chain));
					copied = statement.tokens.get(object).start();
				}
			}
		}
		return (copied == 0) ? sql : text.append(sql, copied, sql.length()).toString();
	}

	static List<Mention> in(SqlStatement statement) {
		List<Mention> mentions = new ArrayList<>();
		for (SchemaNames part : statements(Objects.requireNonNullElse(statement.qualified(), statement.sql()))) {
			for (Chain chain : part.chains) {
				int object = part.object(chain);
				mentions.add(new Mention((object > chain.first()) ? part.name(object - 2) : "", part.name(object),
						chain.table() || chain.first() < object && object < chain.last()));
			}
		}
		return mentions;
	}

	private static boolean mayHaveSchemas(String sql) {
		for (int dot = sql.indexOf('.'); dot >= 0 && dot + 1 < sql.length(); dot = sql.indexOf('.', dot + 1)) {
			if (!Character.isDigit(sql.charAt(dot + 1))) {
				return true;
			}
		}
		return false;
	}

	private static List<SchemaNames> statements(String sql) {
		List<SqlToken> all = SqlTokens.all(sql);
		List<SchemaNames> statements = new ArrayList<>();
		int first = 0;
		for (int i = 0; i <= all.size(); i++) {
			if (i == all.size() || all.get(i).is(';')) {
				if (first < i && !all.get(first).is("PRAGMA") && !all.get(first).is("SET")) {
					statements.add(new SchemaNames(all.subList(first, i)));
				}
				first = i + 1;
			}
		}
		return statements;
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

	private String replacement(Chain chain) {
		int first = chain.first();
		boolean touches = first > 0 && this.tokens.get(first - 1).end() == this.tokens.get(first).start()
				&& this.tokens.get(first - 1).type() != SqlToken.Type.SYMBOL;
		// a table of WITH may have the same name
		boolean hidden = chain.table() && this.chains.stream()
			.anyMatch((other) -> isCommonTable(other.first()) && name(other.first()).equals(name(chain.last())));
		return (touches ? " " : "") + (hidden ? "main." : "");
	}

	private boolean isCommonTable(int index) {
		return !this.defines && (is(index + 1, '(') || word(index + 1).equals("AS")) && (word(index - 1).equals("WITH")
				|| word(index - 1).equals("RECURSIVE") || is(index - 1, ',') && is(index - 2, ')'));
	}

	static List<String> commonTables(SqlStatement statement) {
		return statements(statement.sql()).stream()
			.flatMap((part) -> part.chains.stream().map(Chain::first).filter(part::isCommonTable).map(part::name))
			.toList();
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
