package io.github.dqlite4j.jdbc.internal.analysis;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.analysis.Facts.Trait;
import io.github.dqlite4j.jdbc.internal.functions.Operand;
import io.github.dqlite4j.jdbc.internal.functions.Resolution;
import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.functions.SystemValue;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.DialectClause;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;

/**
 * Finds the type of one node. That of an operation comes from the {@link Signatures}.
 */
public final class NodeTypes {

	private static final Pattern DECIMAL = Pattern.compile("-?(\\d{0,1000}+\\.\\d{0,1000}+|\\d{19,1000}+)");

	private static final Pattern INTEGER = Pattern.compile("-?\\d{1,19}+");

	private NodeTypes() {
	}

	/**
	 * Return the type of a number as it is written, with or without a minus sign.
	 */
	public static SqlType ofNumber(String digits) {
		int bits = INTEGER.matcher(digits).matches() ? new BigInteger(digits).bitLength() : Long.SIZE;
		if (bits < Long.SIZE) {
			return (bits < Integer.SIZE) ? SqlType.INTEGER : SqlType.of(Kind.INTEGER);
		}
		if (DECIMAL.matcher(digits).matches()) {
			return SqlType.decimal(new BigDecimal(digits).scale());
		}
		return SqlType
			.of((digits.contains("x") || digits.contains("X") || digits.contains("_")) ? Kind.UNKNOWN : Kind.DOUBLE);
	}

	static Facts of(Expression.Literal literal) {
		return Facts.of(switch (literal.kind()) {
			case NULL -> Operand.literal(SqlType.of(Kind.NULL), null);
			case TEXT -> Operand.literal(SqlType.of(Kind.TEXT), literal.value());
			case BYTES -> Operand.literal(SqlType.of(Kind.BINARY), null);
			case NUMBER -> Operand.literal(ofNumber(literal.place().text()), null);
		})
			.orAs(literal.place().text().equals("0") || literal.place().text().equals("1") ? Set.of(Kind.BOOLEAN)
					: Set.of());
	}

	/**
	 * Return the type of a name that is no column, such as TRUE or CURRENT_DATE.
	 * @param free whether it is certain that no column has this name
	 */
	static Facts ofWord(Expression.Name name, boolean free) {
		String word = name.name().toUpperCase(Locale.ROOT);
		if (name.isWord("TRUE") || name.isWord("FALSE")) {
			return Facts.of(SqlType.of(Kind.BOOLEAN)).orAs(Set.of(Kind.INTEGER));
		}
		boolean reserved = word.matches("CURRENT_DATE|(CURRENT_|LOCAL)TIME(STAMP)?");
		boolean call = name.isWord(word) ? (free || reserved) && SystemValue.named(word, false) != null
				: free && name.qualifier() != null && word.equals("NEXTVAL");
		return call ? of(Signatures.call(word, List.of()), false) : Facts.UNKNOWN;
	}

	/**
	 * Return the type of a node with operands.
	 */
	static Facts of(Expression expression, List<Facts> given) {
		List<Operand> operands = operands(given);
		if (expression instanceof Expression.Call call) {
			if (DialectClause.Members.isFunction(call.name()) && given.size() == 1) {
				return SetReturningCalls.member(call.name(), given.get(0));
			}
			return of(Signatures.call(call.name(), operands), call.window() != null);
		}
		if (expression instanceof Expression.Cast cast) {
			return Facts.of(Signatures.cast(operands.get(0), cast.type().text()).type());
		}
		if (expression instanceof Expression.Case choice) {
			return common(given.subList(given.size() - choice.results().size(), given.size()));
		}
		if (expression instanceof Expression.Binary binary) {
			return Facts.of(Signatures.operator(binary.operator(), operands).type());
		}
		if (expression instanceof Expression.Unary unary && !unary.operator().equals("IN")) {
			return Facts.of(Signatures.operator(unary.operator(), operands).type());
		}
		return (expression instanceof Expression.Group) ? Facts.UNKNOWN : Facts.of(SqlType.of(Kind.BOOLEAN));
	}

	/**
	 * Return the type that the results of a CASE or the values of one column share.
	 */
	static Facts common(List<Facts> values) {
		return Facts.of(Signatures.common(operands(values)).type());
	}

	private static Facts of(Resolution call, boolean windowed) {
		Facts facts = Facts.of(call.type());
		facts = (call.volatility() == Resolution.Volatility.VOLATILE) ? facts.with(Trait.VOLATILE) : facts;
		return windowed ? facts.with(Trait.WINDOW) : call.aggregates() ? facts.with(Trait.AGGREGATE) : facts;
	}

	static List<Operand> operands(List<Facts> given) {
		List<Operand> operands = new ArrayList<>(given.size());
		given.forEach((facts) -> operands.add(facts.operand()));
		return operands;
	}

}
