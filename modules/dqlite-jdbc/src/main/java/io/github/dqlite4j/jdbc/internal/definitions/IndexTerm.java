package io.github.dqlite4j.jdbc.internal.definitions;

import java.util.List;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * A column or expression of an index or key.
 *
 * @param expression its text without what follows it
 * @param column the name if it is a column, or else an empty text
 * @param prefix how many characters of the column count, or an empty text for all
 * @param order its collation and direction, as SQLite writes them
 */
record IndexTerm(String expression, String column, String prefix, String order) {

	/**
	 * Read a term. An operator class and the place of NULLs only say which queries the
	 * index can serve.
	 */
	static IndexTerm of(String written) {
		SqlTokens tokens = new SqlTokens(written);
		int start = tokens.start();
		tokens.skipOne();
		while (!tokens.isAtEnd() && !isAtSuffix(tokens)) {
			tokens.skipOne();
		}
		String expression = tokens.since(start);
		int end = tokens.previousEnd();
		Edits order = new Edits(written);
		while (!tokens.isAtEnd()) {
			int clause = tokens.start();
			if (tokens.isAt("COLLATE")) {
				String collation = Collations.take(tokens);
				order.replace(clause, tokens.previousEnd(), collation);
			}
			else if (isAtOperatorClass(tokens) || tokens.skip("NULLS")) {
				tokens.takeQualifiedName();
				tokens.takeItems();
				order.remove(clause, tokens.previousEnd());
			}
			else {
				tokens.skipOne();
			}
		}
		return of(expression, order.text().substring(end));
	}

	private static IndexTerm of(String expression, String order) {
		SqlTokens tokens = new SqlTokens(expression);
		String written = tokens.isAny(ForeignColumn.RESERVED) ? Quoting.identifier(tokens.text()) : tokens.text();
		String name = tokens.takeName();
		List<String> arguments = tokens.takeItems();
		boolean prefixed = arguments.size() == 1 && arguments.get(0).matches("\\d+");
		if (name.isEmpty() || !tokens.isAtEnd() || !prefixed && tokens.position() > 1) {
			return new IndexTerm(expression, "", "", order);
		}
		return new IndexTerm(written, name, prefixed ? arguments.get(0) : "", order);
	}

	private static boolean isAtSuffix(SqlTokens tokens) {
		return tokens.isAny(Set.of("ASC", "DESC", "COLLATE", "AUTOINCREMENT")) || tokens.isAt("NULLS", "FIRST")
				|| tokens.isAt("NULLS", "LAST") || isAtOperatorClass(tokens);
	}

	private static boolean isAtOperatorClass(SqlTokens tokens) {
		int position = tokens.position();
		tokens.returnTo(position - 1);
		boolean operand = tokens.type() == SqlToken.Type.SYMBOL && !tokens.is(')');
		tokens.returnTo(position);
		boolean found = !operand && tokens.takeQualifiedName().toLowerCase(Locale.ROOT).endsWith("_ops");
		tokens.returnTo(position);
		return found;
	}

	boolean isPrefix() {
		return !this.prefix.isEmpty();
	}

	boolean isWholeColumn() {
		return !this.column.isEmpty() && !isPrefix();
	}

	/**
	 * Return what PostgreSQL puts into the name of an index for this term.
	 */
	String label() {
		SqlTokens tokens = new SqlTokens(Casts.withoutParentheses(this.expression));
		String name = tokens.takeName();
		tokens.takeItems();
		return (tokens.isAtEnd() && !name.isEmpty()) ? name : "expr";
	}

	/**
	 * Return the value that is indexed.
	 * @param unique whether a prefix matters; otherwise the whole column serves as well
	 */
	String value(boolean unique) {
		return (unique && isPrefix()) ? "substr(" + this.expression + ", 1, " + this.prefix + ")" : this.expression;
	}

	String stored(boolean unique) {
		return value(unique) + this.order;
	}

}
