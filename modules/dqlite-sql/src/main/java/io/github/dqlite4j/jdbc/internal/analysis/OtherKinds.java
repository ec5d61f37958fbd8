package io.github.dqlite4j.jdbc.internal.analysis;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.functions.Operand;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.values.Decimals;

/**
 * Finds the kinds that a value may stand for besides its own, so that the
 * {@link TypeCheck} refuses nothing with a single meaning. The 1 in {@code active = 1} is
 * true.
 * <p>
 * Most belong to parameters: a boolean and an integer stand for each other, and a
 * {@code UUID} becomes a text. They last while the value is only passed on, as in
 * {@code coalesce(?, ?)} or {@code FROM (VALUES (?, ?))}.
 */
final class OtherKinds {

	private static final Set<String> CHOICES = Set.of("COALESCE", "IFNULL", "NULLIF", "GREATEST", "LEAST", "MIN",
			"MAX");

	private OtherKinds() {
	}

	/**
	 * Return those of a value without operands. {@code TEXT} marks a text that came
	 * without a type.
	 */
	static Set<Kind> of(Operand value) {
		if (value.kind() == Kind.BINARY) {
			return Set.of(Kind.UUID);
		}
		if (value.origin() != Operand.Origin.PARAMETER) {
			return value.isUntyped() && value.kind() == Kind.TEXT ? Set.of(Kind.TEXT) : Set.of();
		}
		return switch (value.kind()) {
			case INTEGER -> Set.of(Kind.BOOLEAN);
			case BOOLEAN -> Set.of(Kind.INTEGER);
			case TEXT -> Set.of(Kind.TEXT, Kind.UUID);
			// PostgreSQL's driver sends the classes of java.sql without a type
			case DATE, TIME, TIMESTAMP, INSTANT, MOMENT -> Set.of(Kind.TEXT);
			default -> Set.of();
		};
	}

	/**
	 * Return those of an operation.
	 * @param sources its operands, or the results of a CASE
	 */
	static Set<Kind> of(Expression node, SqlType type, List<Facts> sources) {
		String function = (node instanceof Expression.Call call) ? call.name() : "";
		if ((function.equals("LEAST") || function.equals("MAX")) && sources.stream()
			.allMatch((value) -> value.operand().literal() instanceof String text && !Decimals.isNumeric(text))) {
			// OVERLAPS takes the start and end of a period in this way
			return Set.of(Kind.UNKNOWN);
		}
		if (function.equals("SUM") && type.kind() == Kind.DECIMAL && sources.get(0).type().kind() == Kind.INTEGER) {
			// a key has 64 bits in an older table, whatever was declared
			return Set.of(Kind.INTEGER);
		}
		if (node instanceof Expression.Case || CHOICES.contains(function)) {
			return ofAll(sources);
		}
		if (function.equals("PG_ARRAY")) {
			// the elements are converted to those of the other array
			return ofAll(sources).isEmpty() ? Set.of() : Set.of(Kind.ARRAY);
		}
		if (function.equals("STRFTIME") && !sources.isEmpty()
				&& sources.get(0).operand().literal() instanceof String format && format.startsWith("%Y-%m-%d")) {
			// this is how SQLite calculates a time
			return Set.of(Kind.TIMESTAMP);
		}
		if (function.startsWith("POW") && sources.size() == 2 && sources.get(0).type().kind() == Kind.DECIMAL
				&& sources.get(1).type().kind() == Kind.INTEGER) {
			return Set.of(Kind.DECIMAL);
		}
		return (node.isArithmetic() && sources.stream().anyMatch((operand) -> leavesOpen(operand, type)))
				? Set.of(Kind.UNKNOWN) : Set.of();
	}

	/**
	 * Return whether the type of a calculation is only a guess. With NULL for its
	 * parameter, {@code due - ?} is a date or a number of days. The start of
	 * {@code generate_series('2026-01-01', …)} is added to an interval, but is none.
	 */
	private static boolean leavesOpen(Facts operand, SqlType result) {
		return operand.otherKinds().contains(Kind.UNKNOWN) || operand.type().kind() == Kind.NULL
				|| operand.operand().isUntyped() && result.kind() == Kind.INTERVAL;
	}

	/**
	 * Return those of a value that is one of several. A literal in quotes follows the
	 * others.
	 */
	static Set<Kind> ofAll(List<Facts> values) {
		List<Facts> given = values.stream().filter((value) -> value.type().kind() != Kind.NULL).toList();
		List<Facts> leading = given.stream().filter((value) -> !(value.operand().literal() instanceof String)).toList();
		Set<Kind> shared = EnumSet.allOf(Kind.class);
		for (Facts value : leading.isEmpty() ? given : leading) {
			if (value.otherKinds().contains(Kind.UNKNOWN)) {
				return value.otherKinds();
			}
			shared.retainAll(value.otherKinds());
		}
		return given.isEmpty() ? Set.of() : shared;
	}

}
