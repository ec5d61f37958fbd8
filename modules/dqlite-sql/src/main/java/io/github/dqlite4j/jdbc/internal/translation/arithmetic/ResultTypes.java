package io.github.dqlite4j.jdbc.internal.translation.arithmetic;

import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.functions.Operand;
import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.functions.SqlFunction.Trait;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;

/**
 * Gives the result of a rule the type that the analysis has found. The rule only adds how
 * the engine holds the value, such as the scale of a decimal.
 * <p>
 * The analysis knows PostgreSQL's types. A value that stays under the rules of SQLite can
 * have another one, as {@code doc ->> 'n'} can be a number in an index. Then the
 * {@link Signatures} are asked again with what the engine holds.
 */
public final class ResultTypes {

	private ResultTypes() {
	}

	public static SqlType ofCall(Context context, Expression.Call call, List<Value> arguments) {
		String name = call.name();
		if (Signatures.has(name, Trait.SQLITE)
				|| context.isDefinition() && Signatures.has(name, Trait.UNTYPED_IN_DDL)) {
			return SqlType.UNKNOWN;
		}
		if (name.endsWith("TRIM")) {
			// bytes have their own rule, and the engine trims all else as a text
			return SqlType.of(Kind.TEXT);
		}
		List<Operand> operands = new ArrayList<>(arguments.size());
		boolean asAnalyzed = arguments.size() == call.arguments().size();
		for (int i = 0; i < arguments.size(); i++) {
			operands.add(operand(context, arguments.get(i)));
			asAnalyzed = asAnalyzed
					&& operands.get(i).type().equals(context.analysis().of(call.arguments().get(i)).type());
		}
		return asAnalyzed ? context.analysis().of(call).type() : Signatures.call(name, operands).type();
	}

	/**
	 * Return the type of a calculation with numbers that is left to the engine. For that,
	 * a boolean is an integer, and anything beside a double is a double.
	 */
	static SqlType ofArithmetic(Context context, Value left, String operator, Value right) {
		if (left.is(Kind.DOUBLE) || right.is(Kind.DOUBLE)) {
			return SqlType.of(Kind.DOUBLE);
		}
		SqlType type = Signatures.operator(operator, List.of(number(context, left), number(context, right))).type();
		return (type.kind() == Kind.INTEGER) ? type : SqlType.UNKNOWN;
	}

	private static Operand number(Context context, Value value) {
		return value.is(Kind.BOOLEAN) ? Operand.of(SqlType.of(Kind.INTEGER))
				: value.isNumber() ? Operand.of(value.type()) : operand(context, value);
	}

	/**
	 * A String parameter can hold any number, and programs for SQLite keep texts in a
	 * BLOB.
	 */
	private static Operand operand(Context context, Value value) {
		if (value.text() != null && !context.isDefinition()) {
			return Operand.literal(value.type(), value.text());
		}
		boolean open = value.is(Form.UNTYPED) || value.is(Kind.BINARY) || value.is(Kind.NULL)
				|| value.is(Kind.TEXT) && value.known() != null;
		return Operand.of(open ? SqlType.UNKNOWN : value.type());
	}

}
