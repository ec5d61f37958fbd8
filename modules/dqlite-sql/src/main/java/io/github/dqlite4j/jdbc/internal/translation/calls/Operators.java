package io.github.dqlite4j.jdbc.internal.translation.calls;

import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.schema.CollationNames;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.translation.arithmetic.Arithmetic;
import io.github.dqlite4j.jdbc.internal.translation.arithmetic.Intervals;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayValues;
import io.github.dqlite4j.jdbc.internal.translation.casts.Casts;
import io.github.dqlite4j.jdbc.internal.translation.checks.SemanticDifferences;
import io.github.dqlite4j.jdbc.internal.translation.json.JsonOperators;
import io.github.dqlite4j.jdbc.internal.translation.json.JsonParts;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.numbers.UntypedOperands;
import io.github.dqlite4j.jdbc.internal.translation.text.Texts;

/**
 * Chooses the rule for an operator whose operands are translated. Comparisons have their
 * own package.
 *
 * @param context the statement
 */
public record Operators(Context context) {

	public Value unary(Expression.Unary unary, Value value) throws SQLException {
		String sql = new Splice(unary.place()).put(unary.operand(), value.sql()).text();
		return switch (unary.operator()) {
			case "-" -> Arithmetic.negated(this.context, Intervals.inCalculation(value), sql);
			case "+" -> {
				Value exact = DecimalSql.withAllDigits(this.context, value);
				yield exact.derived(new Splice(unary.place()).put(unary.operand(), exact.sql()).text());
			}
			case "IN" ->
				Value.of(new Splice(unary.place()).put(unary.operand(), DecimalSql.number(this.context, value)).text(),
						Kind.BOOLEAN);
			case "COLLATE" -> value.is(Form.DIGITS) ? value : (value.is(Kind.TEXT) || value.is(Kind.ARRAY))
					? value.derived(collated(unary, value)) : Value.of(collated(unary, value), Kind.UNKNOWN);
			default -> Value.of(sql, unary.operator().equals("~") ? Kind.INTEGER : Kind.BOOLEAN);
		};
	}

	/**
	 * {@code a COLLATE "C"} becomes {@code a COLLATE BINARY}.
	 */
	private static String collated(Expression.Unary unary, Value value) throws SQLException {
		if (CollationNames.isDefault(unary.collation())) {
			return value.sql();
		}
		String known = CollationNames.ofEngine(unary.collation());
		return (known != null) ? value.sql() + " COLLATE " + known
				: new Splice(unary.place()).put(unary.operand(), value.sql()).text();
	}

	public Value binary(Expression.Binary binary, Value left, Value right) throws SQLException {
		String operator = binary.operator();
		Value document = JsonOperators.change(this.context, JsonOperators.asOperand(binary.left(), left, right),
				operator, JsonOperators.asOperand(binary.right(), right, left));
		if (document != null) {
			return respelled(document);
		}
		if (left.is(Kind.ARRAY) || right.is(Kind.ARRAY)) {
			if (operator.equals("||")) {
				return respelled(new ArrayOperations(this.context).joined(left, right));
			}
			throw ArrayValues.refusal("The operator " + operator + " with an array");
		}
		new SemanticDifferences(this.context).inOperation(binary, left, right);
		Arithmetic.Operation plain = (first,
				second) -> new Splice(binary.place()).put(binary.left(), first).put(binary.right(), second).text();
		if (binary.isArithmetic()) {
			Value first = operand(binary.left(), Intervals.inCalculation(left), operator, right);
			Value second = operand(binary.right(), Intervals.inCalculation(right), operator, left);
			Value result = UntypedOperands.result(Arithmetic.of(this.context, first, operator, second, plain),
					List.of(first, second));
			return operator.equals("/") ? UntypedOperands.quotient(this.context, result, first, second,
					left.is(Form.UNTYPED) ? left : right) : result;
		}
		if (operator.equals("||") && ByteCalls.areBytes(this.context, left, right)) {
			return Value.of("CAST(" + plain.with(Casts.exactCast(this.context, left, "bytea").sql(),
					Casts.exactCast(this.context, right, "bytea").sql()) + " AS BLOB)", Kind.BYTEA);
		}
		if (operator.equals("||")) {

			return Value.of(plain.with(piece(binary.left(), left), piece(binary.right(), right)), Kind.TEXT);
		}
		String sql = plain.with(left.sql(), right.sql());
		return switch (operator) {
			case "->>" -> JsonParts.text(this.context, binary, left, right);
			case "->" -> JsonParts.part(this.context, binary, left, right);
			case "AND", "OR" -> Value.of(sql, Kind.BOOLEAN);
			default -> (left.isInt() && right.isInt()) ? Value.ofInt(sql) : Value.of(sql, Kind.INTEGER);
		};
	}

	/**
	 * Note an operator that SQLite has too, but for other values.
	 */
	Value respelled(Value value) {
		if (!this.context.hasPostgresRules()) {
			this.context.findings()
				.doubtIfLeftAsWritten("SQLite takes JSON and arrays for texts in || and -",
						"cast an operand, which makes the driver translate this part");
		}
		return value;
	}

	private Value operand(Expression expression, Value value, String operator, Value other) {
		if (other.interval() != null && "+-".contains(operator) && UntypedOperands.isFromCopy(value)) {
			// the calculation refuses what is no time
			return value;
		}
		return UntypedOperands.checked(this.context, expression,
				operator.equals("*") ? Calls.fraction(this.context, expression, value) : value,
				operator.equals("%") || other.interval() != null || other.kind().isTemporal());
	}

	/**
	 * The engine would concatenate before it calculates.
	 */
	private String piece(Expression expression, Value value) throws SQLException {
		String text = Texts.concatenated(this.context, value);
		return (expression instanceof Expression.Binary binary && binary.isArithmetic()) ? "(" + text + ")" : text;
	}

}
