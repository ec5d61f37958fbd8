package io.github.dqlite4j.jdbc.internal.translation.model;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.analysis.Facts.Trait;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.translation.model.Origin.Addition;

/**
 * Many rules repeat an operand, so nested calls would double with each level. This gives
 * a long operand a name instead: {@code (SELECT f(a, a) FROM (SELECT … AS a))}. The
 * engine never merges a query without FROM into another.
 */
public final class RepeatedOperands {

	/**
	 * A shorter operand is cheaper to repeat.
	 */
	private static final int LONG = 400;

	/**
	 * These calculate an operand only if they need it.
	 */
	private static final Set<String> LAZY = Set.of("COALESCE", "IFNULL", "IIF", "IF");

	private final Context context;

	private final List<Value> longOperands = new ArrayList<>();

	public RepeatedOperands(Context context) {
		this.context = context;

	}

	/**
	 * Return where the operands of the next expression will begin.
	 */
	public int mark() {
		return this.longOperands.size();
	}

	/**
	 * Note a value, which may be an operand of the expression around it.
	 */
	public void add(Value value) {
		if (value.sql().length() > LONG && value.interval() == null) {
			this.longOperands.add(value);
		}
	}

	/**
	 * A subquery does not pass on that a text is JSON.
	 */
	private boolean mayBeJson(Value value) {
		return value.is(Kind.UNKNOWN) && value.origin()
			.hasPart((part) -> part instanceof Expression.Subquery
					|| part instanceof Expression.Binary binary && binary.operator().startsWith("->")
					|| part instanceof Expression.Call call && call.name().contains("JSON")
					|| Set.of(Kind.JSON, Kind.ARRAY).contains(this.context.analysis().of(part).type().kind()));
	}

	/**
	 * Return the value of an expression with each long operand written once, if that
	 * means the same.
	 * @param mark the {@link #mark()} before its operands were translated
	 */
	public Value writeOnce(int mark, Expression expression, Value value) {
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
		if (!needsAllOperands(expression) || this.context.isStored() || this.context.target().isInTable()
				|| this.context.indexes().has(expression) || value.inner() != null || mayBeJson(value)
				|| !fitsInSubquery(value.origin())) {
			return value;
		}
		String sql = value.sql();
		List<String> columns = new ArrayList<>();
		for (String operand : nameable) {
			// inside another operand, the same text may mean something else
			if (PrintedSql.repeats(sql, operand)
					&& operands.stream().filter((other) -> PrintedSql.has(other, operand)).count() == 1) {
				String name = "dqlite_operand" + (columns.size() + 1);
				columns.add(operand + " AS " + name);
				sql = PrintedSql.replace(sql, operand, " " + name + " ");
			}
		}
		String query = "(SELECT " + sql + " FROM (SELECT " + String.join(", ", columns) + "))";
		// even an aggregate in a subquery may belong to the outer query
		return (columns.isEmpty() || PrintedSql.hasAggregate(query)) ? value : value.withSql(query);
	}

	/**
	 * Comparisons are left out too, because an index must see their operands.
	 */
	private static boolean needsAllOperands(Expression expression) {
		return expression instanceof Expression.Call call && !LAZY.contains(call.name())
				|| expression instanceof Expression.Cast || expression instanceof Expression.Binary binary
						&& (binary.isArithmetic() || binary.operator().equals("||"));
	}

	private static boolean fitsInSubquery(Origin origin) {
		return Stream.of(Trait.AGGREGATE, Trait.WINDOW, Trait.VOLATILE, Trait.ALIAS, Trait.COLLATE)
			.noneMatch(origin::has) && !origin.has(Addition.PADDED_COLLATION) && !origin.isBoundToRows();
	}

	/**
	 * Return the SQL of an operand for a subquery. An aggregate or a window would see
	 * other rows there, and is refused.
	 */
	public static String inSubquery(Value operand) throws SQLException {
		if (operand.origin().isBoundToRows()) {
			throw boundToRows();
		}
		return operand.sql();
	}

	public static SQLException boundToRows() {
		return Unsupported.of("This use of JSON or of an array with a random value, an aggregate or a window in it",
				"Select that value in a subquery first");
	}

}
