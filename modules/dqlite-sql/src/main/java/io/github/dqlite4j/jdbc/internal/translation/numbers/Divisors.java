package io.github.dqlite4j.jdbc.internal.translation.numbers;

import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.values.Decimals;

/**
 * Refuses a division by zero, for which SQLite would return NULL.
 */
public final class Divisors {

	private Divisors() {
	}

	/**
	 * Return the SQL of the second operand, which refuses to divide a value by zero.
	 */
	public static String checked(Context context, Value left, String operator, Value right, String sql)
			throws SQLException {
		Object literal = (right.known() != null && !right.is(Kind.TEXT)) ? right.known().literal() : null;
		if (!"/%".contains(operator) || !context.checksOnNode() && !context.isForOtherEngine()
				|| literal != null && Decimals.of(TypedText.plain(literal)).signum() != 0) {
			return sql;
		}
		return context.backend().divisor(left.sql(), sql);
	}

}
