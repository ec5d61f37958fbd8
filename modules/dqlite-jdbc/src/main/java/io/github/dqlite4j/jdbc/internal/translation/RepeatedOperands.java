package io.github.dqlite4j.jdbc.internal.translation;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Many rules repeat an operand, so nested calls would double with each level. This gives
 * a long operand a name instead: {@code (SELECT f(a, a) FROM (SELECT … AS a))}. The
 * engine never merges a query without FROM into another.
 */
final class RepeatedOperands {

	/**
	 * A shorter operand is cheaper to repeat.
	 */
	private static final int LONG = 400;

	/**
	 * These calculate an operand only if they need it.
	 */
	private static final Set<String> LAZY = Set.of("COALESCE", "IFNULL", "IIF", "IF");

	/**
	 * In a subquery these would see other rows, or be calculated once for all rows.
	 */
	private static final Set<String> BOUND_TO_ROWS = Set.of("COUNT", "SUM", "TOTAL", "AVG", "GROUP_CONCAT",
			"STRING_AGG", "JSON_GROUP_ARRAY", "JSON_GROUP_OBJECT", "JSONB_GROUP_ARRAY", "JSONB_GROUP_OBJECT", "MEDIAN",
			"PERCENTILE", "PERCENTILE_CONT", "PERCENTILE_DISC", "DQLITE_SUM", "DQLITE_AVG", "RANDOM", "RANDOMBLOB",
			"BM25", "HIGHLIGHT", "SNIPPET", "OFFSETS", "MATCHINFO");

	private final Context context;

	private final Scope scope;

	private final List<Value> longOperands = new ArrayList<>();

	RepeatedOperands(Context context, Scope scope) {
		this.context = context;
		this.scope = scope;
	}

	/**
	 * Return where the operands of the next expression will begin.
	 */
	int mark() {
		return this.longOperands.size();
	}

	/**
	 * Note a value, which may be an operand of the expression around it.
	 */
	void add(Value value) {
		if (value.sql().length() > LONG && value.interval() == null) {
			this.longOperands.add(value);
		}
	}

	/**
	 * A subquery does not pass on that a text is JSON.
	 */
	private static boolean mayBeJson(Value value) {
		return value.is(Kind.UNKNOWN)
				&& (value.sql().contains("->") || value.sql().toLowerCase(Locale.ROOT).contains("json"));
	}

	/**
	 * Return the value of an expression with each long operand written once, if that
	 * means the same.
	 * @param mark the {@link #mark()} before its operands were translated
	 */
	Value writeOnce(int mark, Expression expression, Value value) {
		// the parts of an interval are written by the expression that uses it
		if (mark == mark() || value.interval() != null && !(expression instanceof Expression.Case)) {
			return value;
		}
		List<Value> own = this.longOperands.subList(mark, mark());
		List<String> operands = own.stream().map(Value::sql).distinct().toList();
		List<String> nameable = own.stream()
			.filter((operand) -> operand.known() == null && !mayBeJson(operand))
			.map(Value::sql)
			.distinct()
			.toList();
		own.clear();
		if (!needsAllOperands(expression) || this.context.isStored() || this.context.isIndexed(expression)
				|| value.inner() != null || mayBeJson(value)) {
			return value;
		}
		String sql = value.sql();
		List<String> columns = new ArrayList<>();
		for (String operand : nameable) {
			// inside another operand, the same text may mean something else
			if (sql.indexOf(operand, sql.indexOf(operand) + operand.length()) >= 0
					&& operands.stream().filter((other) -> other.contains(operand)).count() == 1) {
				String name = "dqlite_operand" + (columns.size() + 1);
				columns.add(operand + " AS " + name);
				sql = sql.replace(operand, " " + name + " ");
			}
		}
		String query = "(SELECT " + sql + " FROM (SELECT " + String.join(", ", columns) + "))";
		return (columns.isEmpty() || !fitsInSubquery(query)) ? value
				: value.at(value.is(Kind.JSON) ? "json(" + query + ")" : query);
	}

	/**
	 * Comparisons are left out too, because an index must see their operands.
	 */
	private static boolean needsAllOperands(Expression expression) {
		return expression instanceof Expression.Call call && !LAZY.contains(call.name())
				|| expression instanceof Expression.Cast || expression instanceof Expression.Binary binary
						&& (Arithmetic.isOperator(binary.operator()) || binary.operator().equals("||"));
	}

	private boolean fitsInSubquery(String sql) {
		List<SqlToken> tokens = SqlTokens.all(sql);
		for (int i = 0; i + 1 < tokens.size(); i++) {
			SqlToken token = tokens.get(i);
			SqlToken next = tokens.get(i + 1);
			if (token.type() != SqlToken.Type.WORD && token.type() != SqlToken.Type.QUOTED_NAME) {
				continue;
			}
			String name = token.name().toUpperCase(Locale.ROOT);
			boolean extreme = name.equals("MIN") || name.equals("MAX");
			boolean fits = next.is('(') ? !BOUND_TO_ROWS.contains(name) && (!extreme || hasComma(tokens, i + 1))
					: this.scope.alias(name) == null || this.scope.tables().hasColumn(name);
			boolean collates = token.is("COLLATE") && !next.is("BINARY") && !next.is("dqlite_decimal");
			if (!fits || collates || token.is("OVER")) {
				return false;
			}
		}
		return true;
	}

	private static boolean hasComma(List<SqlToken> tokens, int opening) {
		int depth = 1;
		for (int i = opening + 1; i < tokens.size() && depth > 0; i++) {
			SqlToken token = tokens.get(i);
			if (depth == 1 && token.is(',')) {
				return true;
			}
			depth += token.is('(') ? 1 : token.is(')') ? -1 : 0;
		}
		return false;
	}

	/**
	 * Return the SQL of an operand for a subquery. An aggregate or a window would see
	 * other rows there, and is refused.
	 */
	static String inSubquery(String sql) throws SQLException {
		if (isBoundToRows(sql)) {
			throw Unsupported.of("This use of JSON or of an array with a random value, an aggregate or a window in it",
					"Select that value in a subquery first");
		}
		return sql;
	}

	static boolean isBoundToRows(String sql) {
		List<SqlToken> tokens = SqlTokens.all(sql);
		int queries = 0;
		for (int i = 0; i + 1 < tokens.size(); i++) {
			SqlToken token = tokens.get(i);
			SqlToken next = tokens.get(i + 1);
			if (queries > 0 || token.is('(') && (next.is("SELECT") || next.is("WITH"))) {
				queries += token.is('(') ? 1 : token.is(')') ? -1 : 0;
			}
			else if (token.is("OVER") || next.is('(') && (BOUND_TO_ROWS.contains(token.text().toUpperCase(Locale.ROOT))
					|| (token.is("MIN") || token.is("MAX")) && !hasComma(tokens, i + 1))) {
				return true;
			}
		}
		return false;
	}

}
