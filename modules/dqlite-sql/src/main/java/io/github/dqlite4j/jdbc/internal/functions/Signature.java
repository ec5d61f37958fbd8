package io.github.dqlite4j.jdbc.internal.functions;

import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.functions.Resolution.Match;
import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.ElementType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import org.jspecify.annotations.Nullable;

/**
 * One overload of a function or operator, written like {@code text int text? -> text}.
 * The words are {@link TypePattern}s. A {@code ?} follows an optional parameter, and a
 * {@code *} one that occurs any number of times. A {@code +} at the beginning marks an
 * overload that PostgreSQL lacks.
 *
 * @param parameters the types of the operands
 * @param least how many operands it needs
 * @param most how many it takes
 * @param result the type of the result
 * @param extension whether PostgreSQL lacks it
 */
public record Signature(List<TypePattern> parameters, int least, int most, TypePattern result, boolean extension) {

	static Signature parse(String text) {
		boolean extension = text.startsWith("+");
		String[] words = text.substring(extension ? 1 : 0).split(" ");
		List<TypePattern> parameters = new ArrayList<>();
		int least = 0;
		for (int i = 0; !words[i].equals("->"); i++) {
			boolean optional = words[i].endsWith("?") || words[i].endsWith("*");
			parameters.add(TypePattern.named(optional ? words[i].substring(0, words[i].length() - 1) : words[i]));
			least += optional ? 0 : 1;
		}
		return new Signature(List.copyOf(parameters), least, text.contains("*") ? Integer.MAX_VALUE : parameters.size(),
				TypePattern.named(words[words.length - 1]), extension);
	}

	/**
	 * Return the pattern for the operand at an index.
	 */
	public TypePattern parameter(int index) {
		return this.parameters.get(Math.min(index, this.parameters.size() - 1));
	}

	/**
	 * Return whether it takes a number of operands.
	 */
	public boolean takes(int count) {
		return count >= this.least && count <= this.most;
	}

	/**
	 * Return how well each operand fits by itself, in sum.
	 */
	int score(List<Operand> operands) {
		int sum = takes(operands.size()) ? 0 : TypePattern.NO_FIT;
		for (int i = 0; i < operands.size() && sum >= 0; i++) {
			int score = parameter(i).score(operands.get(i));
			sum = (score >= 0) ? sum + score : score;
		}
		return sum;
	}

	/**
	 * Return the type of the result, or {@code null} if operands lack the common type
	 * that they need.
	 */
	@Nullable SqlType resultFor(List<Operand> operands) {
		List<Operand> alike = new ArrayList<>(operands.size());
		for (int i = 0; i < operands.size(); i++) {
			TypePattern parameter = parameter(i);
			Operand operand = operands.get(i);
			ArrayType array = operand.type().array();
			if (parameter == TypePattern.ARRAY && !operand.isUntyped()) {
				alike.add(Operand.of((array != null) ? array.elements() : SqlType.UNKNOWN));
			}
			else if (parameter == TypePattern.SAME || parameter == TypePattern.NUMBER
					|| parameter == TypePattern.WHOLE) {
				alike.add(operand);
			}
		}
		Resolution common = CommonType.of(alike);
		if (common.match() == Match.NONE) {
			return null;
		}
		return switch (this.result) {
			case SAME -> common.type();
			case NUMBER, WHOLE -> common.type().kind().isNumber() ? common.type() : SqlType.UNKNOWN;
			case FIRST -> operands.get(0).isUntyped() ? common.type() : operands.get(0).type();
			case ARRAY -> arrayOf(common.type());
			default -> this.result.type();
		};
	}

	private static SqlType arrayOf(SqlType elements) {
		ElementType element = (elements.equals(SqlType.INTEGER)) ? ElementType.INT4 : ElementType.of(elements.kind());
		return (element != null) ? new ArrayType(element, "").sqlType() : SqlType.of(Kind.ARRAY);
	}

}
