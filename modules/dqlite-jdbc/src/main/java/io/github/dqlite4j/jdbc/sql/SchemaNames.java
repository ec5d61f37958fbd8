package io.github.dqlite4j.jdbc.sql;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Removes the schemas that mean this database from the names in a text: {@code public},
 * also behind the name of a database, {@code pg_catalog}, and one that a connection has
 * set. A table or alias may have the same name, and goes on qualifying its columns.
 */
final class SchemaNames {

	private static final Set<String> BEFORE_TABLE = Set.of("JOIN", "INTO", "UPDATE", "TABLE", "REFERENCES", "EXISTS",
			"VIEW", "INDEX", "SEQUENCE", "TRIGGER", "TRUNCATE", "FOR");

	private static final Set<String> VERBS = Set.of("SELECT", "INSERT", "UPDATE", "DELETE");

	private static final Set<String> BEHIND_TABLES = Set.of("WHERE", "GROUP", "ORDER", "HAVING", "RETURNING", "LIMIT",
			"SET");

	private final List<SqlToken> tokens;

	private final String schema;

	private final boolean isAlsoTable;

	private final boolean defines;

	/**
	 * What is being read at each depth of parentheses.
	 */
	private final Deque<Clause> clauses = new ArrayDeque<>(List.of(Clause.NONE));

	private SchemaNames(List<SqlToken> tokens, String schema) {
		this.tokens = tokens;
		this.schema = schema;
		this.defines = Set.of("CREATE", "ALTER", "DROP", "TRUNCATE").contains(word(0))
				&& tokens.stream().noneMatch((token) -> token.is("SELECT") || token.is("BEGIN"));
		this.isAlsoTable = IntStream.range(0, tokens.size()).anyMatch((i) -> isSchema(i) && !is(i + 1, '.'));
	}

	/**
	 * Remove the schemas that every PostgreSQL has.
	 */
	static String withoutStandard(String sql) {
		return without(without(sql, "public"), "pg_catalog");
	}

	/**
	 * Remove one schema, unless the text is {@link SqlParser#VERBATIM verbatim}.
	 */
	static String without(String sql, String schema) {
		if (!mayOccur(sql, schema) || SqlParser.isVerbatim(sql)) {
			return sql;
		}
		List<SqlToken> all = SqlTokens.all(sql);
		StringBuilder text = new StringBuilder(sql.length());
		int copied = 0;
		int first = 0;
		for (int i = 0; i <= all.size(); i++) {
			if (i == all.size() || all.get(i).is(';')) {
				for (Removal removal : new SchemaNames(all.subList(first, i), schema).removals()) {
					text.append(sql, copied, removal.start()).append(removal.replacement());
					copied = removal.end();
				}
				first = i + 1;
			}
		}
		return text.append(sql, copied, sql.length()).toString();
	}

	private static boolean mayOccur(String sql, String schema) {
		for (int dot = sql.indexOf('.'); dot >= 0; dot = sql.indexOf('.', dot + 1)) {
			int end = dot;
			while (end > 0 && (sql.charAt(end - 1) <= ' ' || "\"`".indexOf(sql.charAt(end - 1)) >= 0)) {
				end--;
			}
			if (sql.regionMatches(true, end - schema.length(), schema, 0, schema.length())) {
				return true;
			}
		}
		return false;
	}

	private List<Removal> removals() {
		List<Removal> removals = new ArrayList<>();
		for (int i = 0; i < this.tokens.size(); i++) {
			if (isSchema(i) && is(i + 1, '.') && isName(i + 2)) {
				int first = (is(i - 1, '.') && isName(i - 2) && !is(i - 3, '.')) ? i - 2 : i;
				boolean table = isAtTable(first);
				boolean qualifiesColumn = first == i && is(i - 1, '.');
				if (!qualifiesColumn && (table || this.defines || !this.isAlsoTable || is(i + 3, '.') || is(i + 3, '(')
						|| first == i && is(i - 1, ':'))) {
					removals.add(removal(first, i + 2, table));
					i += 2;
				}
			}
			follow(i);
		}
		return removals;
	}

	private Removal removal(int first, int name, boolean table) {
		int start = this.tokens.get(first).start();
		boolean touches = first > 0 && this.tokens.get(first - 1).end() == start
				&& this.tokens.get(first - 1).type() != SqlToken.Type.SYMBOL;
		// a table of WITH may have the same name
		boolean hidden = table && word(0).equals("WITH");
		return new Removal(start, this.tokens.get(name).start(), (touches ? " " : "") + (hidden ? "main." : ""));
	}

	private void follow(int index) {
		String word = word(index);
		if (is(index, '(')) {
			this.clauses.push(isAtTable(index) ? Clause.TABLES : Clause.NONE);
		}
		else if (is(index, ')') && this.clauses.size() > 1) {
			this.clauses.pop();
		}
		else if (VERBS.contains(word) || BEHIND_TABLES.contains(word)) {
			this.clauses.pop();
			this.clauses.push(Clause.VALUES);
		}
		else if (word.equals("FROM") && this.clauses.peek() == Clause.VALUES && !word(index - 1).equals("DISTINCT")) {
			this.clauses.pop();
			this.clauses.push(Clause.TABLES);
		}
	}

	private boolean isAtTable(int index) {
		String before = word(index - 1);
		if (BEFORE_TABLE.contains(before)) {
			return true;
		}
		if (before.equals("ON")) {
			return word(0).equals("CREATE") && this.clauses.peek() != Clause.TABLES;
		}
		return this.clauses.peek() == Clause.TABLES && (is(index - 1, ',') || is(index - 1, '(')
				|| before.equals("USING") || before.equals("FROM") && !word(index - 2).equals("DISTINCT"));
	}

	private boolean isSchema(int index) {
		return isName(index) && this.tokens.get(index).name().equalsIgnoreCase(this.schema);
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

	private record Removal(int start, int end, String replacement) {
	}

}
