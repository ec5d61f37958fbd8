package io.github.dqlite4j.jdbc.internal.translation.calls;

import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.ColumnLabels;
import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.SqlLiterals;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;

/**
 * Translates a variance, a standard deviation or a percentile. For a
 * {@code NUMERIC(9,2)}, {@code stddev(price)} becomes
 * {@code dqlite_root(dqlite_var_samp(price, 2))}.
 *
 * @param context the statement
 * @param call the call
 * @param arguments its arguments, of which the first has the values
 * @param text the call, in which all but the name and the arguments is translated
 */
record DistributionCalls(Context context, Expression.Call call, List<Value> arguments, Splice text) {

	Value variance() throws SQLException {
		Value value = number(0);
		boolean exact = value.is(Kind.INTEGER) || value.is(Kind.DECIMAL);
		if (!this.context.backend().hasExactDecimals()) {
			return Value.of(withoutFunctions(), exact ? Kind.DECIMAL : Kind.DOUBLE);
		}
		String function = name().endsWith("_pop") ? "var_pop" : "var_samp";
		boolean root = name().startsWith("stddev");
		if (exact) {
			String sql = aggregate("dqlite_" + function,
					DecimalSql.aggregated(this.context, value, this.call.distinct()));
			return DecimalSql.result(root ? "dqlite_root(" + sql + ")" : sql, -1, DecimalSql.isSoft(value));
		}
		// PostgreSQL sorts distinct values, and their order decides the last digit
		String order = this.call.order().isEmpty() ? " ORDER BY " + value.sql() : "";
		String sql = aggregate("dqlite_double_" + function, this.call.distinct() ? "DISTINCT " + value.sql() + order
				: value.sql() + ((this.call.window() != null) ? ", 'window'" : ""));
		return Value.of(root ? "sqrt(" + sql + ")" : sql, Kind.DOUBLE);
	}

	/**
	 * Translate {@code pg_percentile_cont(value, fraction, direction)}. A descending
	 * order negates the values, because {@code 1 - fraction} would round in another way.
	 */
	Value percentile() throws SQLException {
		Value value = number(0);
		String fraction = (this.arguments.get(1).known() != null) ? this.arguments.get(1).sql() : number(1).sql();
		if (!this.context.backend().hasExactDecimals()) {
			return Value.of(withoutFunctions(), Kind.DOUBLE);
		}
		if (!"desc".equals(this.arguments.get(2).text())) {
			return Value.of(aggregate("dqlite_percentile", value.sql() + ", " + fraction), Kind.DOUBLE);
		}
		String negated = "-" + this.context.backend().convert(value.sql(), "double", -1, name());
		return Value.of("(0 - " + aggregate("dqlite_percentile", negated + ", " + fraction) + ")", Kind.DOUBLE);
	}

	private String name() {
		return ColumnLabels.of(this.call);
	}

	/**
	 * Return an argument. If its type is not known, the node refuses what is no number.
	 */
	private Value number(int index) throws SQLException {
		Value value = SqlLiterals.unquoted(this.arguments.get(index));
		if (value.interval() != null || !value.isNumber() && !value.is(Kind.UNKNOWN) && !value.is(Kind.NULL)) {
			throw SqlErrors.syntax(
					name() + " takes numbers, but " + Doubt.excerpt(this.call.arguments().get(index).place().text())
							+ " is none. Cast it to numeric, or write extract(epoch FROM …) for a time or an interval",
					SqlState.UNDEFINED_FUNCTION);
		}
		return value;
	}

	/**
	 * The driver translates a view anew for each statement. Its stored form must compile
	 * in any SQLite, where it fails instead of giving other digits.
	 */
	private String withoutFunctions() throws SQLException {
		Target.Use use = this.context.target().use();
		if (use == Target.Use.VIEW || use == Target.Use.TRIGGER) {
			String remedy = "Read this view in a statement that it translates, "
					+ "and create the view again after renaming its tables or columns";
			String failure = this.context.backend()
				.failure(SqlState.NOT_SUPPORTED, "Only the driver calculates " + name() + ". " + remedy);
			return aggregate("max", "iif((" + this.arguments.get(0).sql() + ") ISNULL, NULL, " + failure + ")");
		}
		throw this.context.isDefinition() ? Unsupported.of(name() + " in a table", "Use it in a statement or a view")
				: Unsupported.of(name() + " on the engine of this leader",
						"Upgrade all nodes to the release of the driver");
	}

	/**
	 * Call a function with the ORDER BY, FILTER and OVER of this one.
	 */
	private String aggregate(String function, String values) throws SQLException {
		Place whole = this.call.place();
		Place last = this.call.arguments().get(this.arguments.size() - 1).place();
		return this.text.put(whole.part(whole.start(), last.end()), function + "(" + values).text();
	}

}
