package io.github.dqlite4j.jdbc.internal.translation;

import java.util.List;

import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.text.ForeignSql;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.Value.Form;

/**
 * Calculates with values whose type is not known. A whole number gives the same answer as
 * an integer, a decimal or a double, except in a division. So a strict connection lets
 * the node refuse all other values.
 */
final class UntypedOperands {

	private static final String REMEDY = "declare or cast it as a number or a time, such as numeric(12, 2)";

	private UntypedOperands() {
	}

	/**
	 * Return an operand that is safe to calculate with, or note a doubt.
	 */
	static Value checked(Context context, Expression operand, Value value, boolean divides) {
		if (!value.is(Form.UNTYPED) || value.is(Kind.INTEGER) && !divides) {
			return value;
		}
		Table.Column column = value.column();
		String declared = (column != null) ? column.declaredType() : "";
		String problem = "The driver can't calculate with " + ((column == null) ? "a value whose type it does not know"
				: column.fullName() + ", which has " + (declared.isEmpty() ? "no type" : "the type " + declared));
		if (divides || !declared.isEmpty() || !context.checksTypesOnNode()) {
			context.doubt(problem, operand.place(), REMEDY);
			return value;
		}
		return whole("iif(typeof(%1$s) IN ('integer', 'null'), %1$s, dqlite_fail('42000', %2$s))".formatted(value.sql(),
				Quoting.literal(problem + ", unless it is a whole number. " + ForeignSql.PREFIX + REMEDY)));
	}

	/**
	 * Return the result of a calculation, which may be a decimal in PostgreSQL if an
	 * operand may.
	 */
	static Value result(Value result, List<Value> operands) {
		return (result.is(Kind.INTEGER) && operands.stream().anyMatch((value) -> value.is(Form.UNTYPED)))
				? whole(result.sql()) : result;
	}

	private static Value whole(String sql) {
		return Value.of(sql, SqlType.of(Kind.INTEGER), Form.UNTYPED);
	}

}
