package io.github.dqlite4j.jdbc.internal.translation.statements;

import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;

/**
 * Finds the result columns that PostgreSQL gives the type {@code real}, such as
 * {@code max(weight)}. It is for older columns and engines, whose values have no
 * {@link StoredForm} that says so. In doubt a column stays a double, which loses no
 * digits.
 */
final class SinglePrecision {

	private static final Set<String> KEEPING_CALLS = Set.of("MIN", "MAX", "SUM", "ABS", "COALESCE", "GREATEST",
			"LEAST");

	private static final Set<String> KEEPING_OPERATORS = Set.of("+", "-", "*", "/");

	private SinglePrecision() {
	}

	static boolean has(Value value, Analysis analysis) {
		Expression node = value.origin().node();
		return value.is(Kind.DOUBLE) && (has(value.column()) || node != null && has(node, analysis));
	}

	private static boolean has(Table.@Nullable Column column) {
		return column != null && StoredForm.ofType(column.declaredType()) == StoredForm.REAL;
	}

	private static boolean has(Expression expression, Analysis analysis) {
		Expression bare = expression.bare();
		String cast = bare.castType();
		if (cast != null) {
			return StoredForm.ofType(cast) == StoredForm.REAL;
		}
		return switch (bare) {
			case Expression.Name name -> has(analysis.of(name).column());
			case Expression.Call call when KEEPING_CALLS.contains(call.name()) ->
				all(call.arguments().stream().filter((argument) -> !(argument instanceof Expression.Literal)).toList(),
						analysis);
			case Expression.Binary binary when KEEPING_OPERATORS.contains(binary.operator()) ->
				all(List.of(binary.left(), binary.right()), analysis);
			default -> false;
		};
	}

	private static boolean all(List<Expression> operands, Analysis analysis) {
		return !operands.isEmpty() && operands.stream().allMatch((operand) -> has(operand, analysis));
	}

}
