package io.github.dqlite4j.jdbc.internal.alter;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * The name of a table or index in a statement.
 *
 * @param schema {@code main}, {@code temp}, or empty for either
 * @param text the name without quotes
 */
record Name(String schema, String text) {

	private static final Set<String> DIRECTIONS = Set.of("ASC", "DESC");

	/**
	 * Read a name. The names of other schemas that mean this database are gone by now.
	 */
	static Name take(SqlTokens tokens) {
		String first = tokens.takeName();
		return tokens.skip('.') ? new Name(first.toLowerCase(Locale.ROOT), tokens.takeQualifiedName())
				: new Name("", first);
	}

	/**
	 * Read the name of a table, with PostgreSQL's words about tables that inherit from
	 * it.
	 */
	static Name takeTable(SqlTokens tokens) {
		int start = tokens.position();
		if (tokens.skip("ONLY") && (tokens.isAtEndOfItem() || tokens.isAny(Set.of("ADD", "DROP", "ALTER", "RENAME")))) {
			tokens.returnTo(start);
		}
		Name name = take(tokens);
		tokens.skip('*');
		return name;
	}

	static boolean isAmong(String name, Collection<String> names) {
		return names.stream().anyMatch(name::equalsIgnoreCase);
	}

	/**
	 * Return whether two lists have the same names in any order.
	 */
	static boolean areSame(List<String> left, List<String> right) {
		return left.size() == right.size() && left.stream().allMatch((name) -> isAmong(name, right));
	}

	static String list(List<String> names) {
		return names.stream().map(Quoting::identifier).collect(Collectors.joining(", "));
	}

	/**
	 * Return whether a part of a definition has a name that is not that of a function,
	 * type or collation.
	 */
	static boolean occursIn(String name, String sql) {
		SqlTokens tokens = new SqlTokens(sql);
		while (!tokens.isAtEnd()) {
			if (tokens.skip("COLLATE") || tokens.skip("AS") || tokens.isAny(DIRECTIONS)
					|| tokens.type() != SqlToken.Type.WORD && tokens.type() != SqlToken.Type.QUOTED_NAME) {
				tokens.next();
			}
			else if (tokens.takeName().equalsIgnoreCase(name) && !tokens.is('(')) {
				return true;
			}
		}
		return false;
	}

	boolean isIn(String other) {
		return this.schema.isEmpty() || this.schema.equals(other);
	}

	@Override
	public String toString() {
		return this.schema.isEmpty() ? this.text : this.schema + "." + this.text;
	}

}
