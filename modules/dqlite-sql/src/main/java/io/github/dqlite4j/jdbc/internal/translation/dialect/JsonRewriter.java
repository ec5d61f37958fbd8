package io.github.dqlite4j.jdbc.internal.translation.dialect;

import java.sql.SQLException;
import java.util.Map;

import io.github.dqlite4j.jdbc.internal.functions.JsonSql;
import io.github.dqlite4j.jdbc.internal.syntax.DialectExpression;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Limits;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;

/**
 * Writes the operators of {@code jsonb} as calls, or as the steps of their path.
 * <p>
 * {@code doc #>> '{a,b}'} becomes {@code (doc -> 'a' ->> 'b')}.
 */
final class JsonRewriter {

	private static final Map<String, String> CALLS = Map.of("?", "jsonb_exists", "?|", "jsonb_exists_any", "?&",
			"jsonb_exists_all", "&&", "arrayoverlap", "#-", "jsonb_delete_path");

	private JsonRewriter() {
	}

	/**
	 * Write an operator as a call, or as the steps of its path.
	 */
	static String of(DialectExpression.JsonOperation operation, String left, String written) throws SQLException {
		String operator = operation.operator();
		String right = operator.startsWith("#") ? withoutCast(operation.right(), written) : written;
		if (operator.contains("@")) {
			return "(jsonb_contains(" + (operator.equals("@>") ? left + ", " + right : right + ", " + left) + "))";
		}
		String function = CALLS.get(operator.replace("??", "?"));
		if (function != null) {
			return "(" + function + "(" + left + ", " + right + "))";
		}
		if (!JsonSql.isPlainPath(right)) {
			return withPath(operator, left, right);
		}
		String[] steps = right.replaceAll("['{}\\s]", "").split(",");
		String sql = left;
		for (int i = 0; i < steps.length; i++) {
			String part = sql + ((i == steps.length - 1 && operator.equals("#>>")) ? " ->> " : " -> ");
			String byKey = part + "'" + steps[i] + "'";
			// a number is a position in an array, and a key in an object. Its
			// parentheses tell JsonParts that a scalar has no positions here
			sql = Character.isDigit(steps[i].charAt(0)) ? "coalesce(" + part + "(" + steps[i] + "), " + byKey + ")"
					: byKey;
			Limits.requireProportion(sql.length(), operation.place().sql());
		}
		return "(" + sql + ")";
	}

	/**
	 * A dump writes a literal path as <code>'{a,b}'::text[]</code>.
	 */
	private static String withoutCast(Expression path, String written) {
		return (path.bare() instanceof DialectExpression.Typed cast
				&& cast.operand() instanceof Expression.Literal literal
				&& cast.type().place().text().matches("(?i)text\\s*+\\[\\s*+]")) ? literal.place().text() : written;
	}

	private static String withPath(String operator, String document, String path) throws SQLException {
		String call = "(jsonb_extract_path" + (operator.equals("#>>") ? "_text(" : "(") + document;
		if (path.equals("'{}'")) {
			return call + "))";
		}
		if (!(StatementParser.expression(path) instanceof Expression.Call array) || !array.name().equals("PG_ARRAY")
				|| array.arguments().isEmpty()) {
			throw Unsupported.of(
					"The operator " + operator + " with a path that is no literal of plain keys and positions",
					"Write ARRAY['a', 'b'], or document -> 'a' ->> 'b'");
		}
		return call + ", " + path.substring("pg_array(".length()) + ")";
	}

}
