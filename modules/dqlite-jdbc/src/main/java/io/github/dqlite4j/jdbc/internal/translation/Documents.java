package io.github.dqlite4j.jdbc.internal.translation;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.functions.JsonSql;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.ForeignExpression;
import io.github.dqlite4j.jdbc.internal.syntax.Limits;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import org.jspecify.annotations.Nullable;

/**
 * The operators of {@code jsonb}.
 */
final class Documents {

	private static final String STEP = "\\s*+(?!(?i:null)\\b)(?:[\\p{L}_][-\\p{L}\\w]*+|0|[1-9]\\d{0,8})\\s*+";

	private static final Pattern PATH = Pattern.compile("'\\{" + STEP + "(?:," + STEP + "){0,20}}'");

	private static final Set<String> EQUALITIES = Set.of("=", "<>", "IS", "IS NOT");

	private static final Pattern AGGREGATES = Pattern
		.compile("COUNT|SUM|TOTAL|AVG|MIN|MAX|EVERY|BOOL_.*|.*_AGG|.*GROUP_.*");

	private Documents() {
	}

	/**
	 * Write an operator as a call, or as the steps of its path.
	 */
	static String respelled(ForeignExpression.JsonOperation operation, String left, String right) throws SQLException {
		String operator = operation.operator();
		if (operator.contains("@")) {
			return "(jsonb_contains(" + (operator.equals("@>") ? left + ", " + right : right + ", " + left) + "))";
		}
		if (!PATH.matcher(right).matches()) {
			throw Unsupported.of(
					"The operator " + operator + " with a path that is no literal of plain keys and positions",
					"Write document -> 'a' ->> 'b'");
		}
		String[] steps = right.replaceAll("['{}\\s]", "").split(",");
		String sql = left;
		for (int i = 0; i < steps.length; i++) {
			String part = sql + ((i == steps.length - 1 && operator.equals("#>>")) ? " ->> " : " -> ");
			String byKey = part + "'" + steps[i] + "'";
			// a number is a position in an array, and a key in an object
			sql = Character.isDigit(steps[i].charAt(0)) ? "coalesce(" + part + steps[i] + ", " + byKey + ")" : byKey;
			Limits.requireProportion(sql.length(), operation.place().sql());
		}
		return "(" + sql + ")";
	}

	/**
	 * Translate {@code ->}. With a path of SQLite, the result follows its rules.
	 */
	static Value part(Context context, Value key, String sql) {
		boolean typed = context.isStrictStatement() && !String.valueOf(key.text()).startsWith("$");
		return Value.of(sql, typed ? Kind.JSON : Kind.UNKNOWN);
	}

	/**
	 * Return a test for equality by value, or {@code null} if it is none of documents.
	 */
	static @Nullable String compare(Context context, Expression.Binary binary, Value left, Value right)
			throws SQLException {
		String operator = binary.operator();
		if (!context.isStrictStatement() || !EQUALITIES.contains(operator)
				|| !(left.is(Kind.JSON) && fits(right) || right.is(Kind.JSON) && fits(left))) {
			return null;
		}
		requireOneRow(binary);
		String equal = JsonSql.equal(left.sql(), right.sql());
		String same = "coalesce(" + equal + ", (" + left.sql() + ") IS (" + right.sql() + "))";
		return switch (operator) {
			case "=" -> equal;
			case "<>" -> "(NOT " + equal + ")";
			case "IS" -> same;
			default -> "(NOT " + same + ")";
		};
	}

	/**
	 * Note a comparison other than an operator, which would see the texts of documents.
	 */
	static void doubtAmong(Context context, List<Value> values, Place place) {
		if (context.isStrictStatement() && values.stream().anyMatch((value) -> value.is(Kind.JSON))) {
			context.doubt("This compares the texts of JSON, and not its values", place,
					"compare the documents with =, or cast them to text");
		}
	}

	static Value exists(Expression.Call call, String document, String key) throws SQLException {
		requireOneRow(call);
		return Value.of(JsonSql.exists(document, key), Kind.BOOLEAN);
	}

	/**
	 * The operands are moved into a subquery, where an aggregate would see other rows.
	 */
	private static void requireOneRow(Expression test) throws SQLException {
		for (Expression part : test.walk()) {
			if (part instanceof Expression.Call call
					&& (call.window() != null || AGGREGATES.matcher(call.name()).matches())) {
				throw Unsupported.of("A comparison of JSON with an aggregate or a window in it",
						"Select that value in a subquery first");
			}
		}
	}

	private static boolean fits(Value value) {
		return value.is(Kind.JSON) || value.is(Kind.TEXT) && value.known() != null;
	}

	static Value contains(Context context, Expression.Call call, Value whole, Value part) throws SQLException {
		boolean ofParts = call.arguments()
			.stream()
			.anyMatch((argument) -> argument.bare() instanceof Expression.Binary binary
					&& binary.operator().equals("->"));
		if (!whole.is(Kind.JSON) && !part.is(Kind.JSON) && !ofParts) {
			throw Unsupported.of("The operator @> or <@ on anything but JSON", "Cast a document with ::jsonb");
		}
		requireOneRow(call);
		String failure = context.hasFunctions()
				? "dqlite_fail('54001', 'The operator @> looks for at most " + JsonSql.DEEPEST
						+ " levels of objects and arrays. Select a part with -> first')"
				: "json('nested too deeply' || dqlite_right)";
		return Value.of(JsonSql.contains(whole.sql(), part.sql(), failure), Kind.BOOLEAN);
	}

}
