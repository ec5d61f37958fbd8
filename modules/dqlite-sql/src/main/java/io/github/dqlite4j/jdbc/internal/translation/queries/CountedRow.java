package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.List;
import java.util.StringJoiner;

import io.github.dqlite4j.jdbc.internal.schema.CitextColumn;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.Comparisons;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;

/**
 * Translates the row in {@code count(DISTINCT (a, b))}. SQLite counts single values, so
 * it becomes the text {@code quote(a) || ',' || quote(b)}, in which equal values must
 * have one spelling. As in PostgreSQL, a row of NULLs counts too.
 */
public final class CountedRow {

	private CountedRow() {
	}

	/**
	 * Return the fields of the row that an expression counts; none for any other one.
	 */
	public static List<Expression> fields(Expression expression) {
		if (!(expression instanceof Expression.Call call) || !call.name().equals("COUNT")
				|| call.arguments().size() != 1) {
			return List.of();
		}
		Expression row = call.arguments().get(0).bare();
		return (row instanceof Expression.Group || row instanceof Expression.Call named && named.name().equals("ROW"))
				? Expression.operands(row) : List.of();
	}

	static Value key(Expressions expressions, List<Expression> fields) throws SQLException {
		StringJoiner key = new StringJoiner(" || ',' || ", "(", ") COLLATE BINARY");
		for (Expression field : fields) {
			key.add("quote(" + spelling(expressions.context(), field, expressions.orArray(field)) + ")");
		}
		return Value.of(key.toString(), Kind.TEXT);
	}

	private static String spelling(Context context, Expression field, Value value) throws SQLException {
		if (value.is(Form.DIGITS)) {
			return "iif(instr(%1$s, '.'), rtrim(rtrim(%1$s, '0'), '.'), (%1$s) || '')".formatted(value.sql());
		}
		String sql = Comparisons.group(context, value);
		if (value.is(Kind.DECIMAL) || value.is(Kind.DOUBLE)) {
			// the engine may hold 1 and 1.0
			return "iif((%1$s) = CAST(%1$s AS INTEGER), CAST(%1$s AS INTEGER), %1$s)".formatted(sql);
		}
		String collation = context.analysis().of(field).collation();
		if (CitextColumn.COLLATION.equals(collation)) {
			return context.backend().caseFunction(true) + "(" + sql + ")";
		}
		return "NOCASE".equalsIgnoreCase(collation) ? "lower(" + sql + ")"
				: "RTRIM".equalsIgnoreCase(collation) ? "rtrim(" + sql + ")" : sql;
	}

}
