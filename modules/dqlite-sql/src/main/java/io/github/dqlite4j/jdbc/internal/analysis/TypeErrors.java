package io.github.dqlite4j.jdbc.internal.analysis;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.functions.Operand;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.values.Decimals;

/**
 * Words the errors of the {@link TypeCheck}.
 */
final class TypeErrors {

	/**
	 * The operators that have become calls.
	 */
	private static final Map<String, String> OPERATORS = Map.of("JSONB_CONTAINS", "@>", "ARRAYOVERLAP", "&&", "PG_ANY",
			"= ANY", "PG_SIMILAR", "SIMILAR TO", "REGEXP_LIKE", "~");

	private TypeErrors() {
	}

	/**
	 * Return what a call was written as, such as {@code function avg}.
	 */
	static String function(String name) {
		return OPERATORS.containsKey(name) ? "operator " + OPERATORS.get(name)
				: "function " + name.toLowerCase(Locale.ROOT).replaceFirst("^pg_", "");
	}

	/**
	 * Return the error for operands that fit no signature.
	 * @param construct such as {@code The function avg}
	 */
	static SQLException mismatch(String construct, List<Facts> values, String state) {
		return SqlErrors.syntax(subject(construct, values) + " has the wrong types. " + remedy(values), state);
	}

	/**
	 * Return the error for a literal in quotes where a number is needed.
	 */
	static SQLException noNumber(String construct, List<Facts> values, String literal) {
		return invalid(construct, values, literal, Decimals.isNumeric(literal)
				? "not a whole number. Leave out the quotes" : "not a number. Write it like -1234.56");
	}

	/**
	 * Return the error for a literal that is no value of the type beside it.
	 * @param fault what it is not, and the remedy
	 */
	static SQLException invalid(String construct, List<Facts> values, String literal, String fault) {
		return SqlErrors.data(
				subject(construct, values) + " has the value '" + SqlErrors.shorten(literal) + "', which is " + fault,
				SqlState.INVALID_TEXT_REPRESENTATION);
	}

	/**
	 * Return the error for {@code %} between texts, which the engine would take for a
	 * remainder.
	 */
	static SQLException trigrams(List<Facts> values) {
		return SqlErrors.syntax(subject("The operator %", values)
				+ " is not supported: there is no similarity of trigrams. Search with ILIKE or a table of FTS5. "
				+ "For a remainder, cast the operands to a number", SqlState.UNDEFINED_FUNCTION);
	}

	/**
	 * Return a construct with its operands:
	 * {@code The function avg with item.made (timestamp)}.
	 */
	static String subject(String construct, List<Facts> values) {
		return values.stream()
			.map(TypeErrors::describe)
			.distinct()
			.collect(Collectors.joining(" and ", construct + " with ", ""));
	}

	private static String remedy(List<Facts> values) {
		List<Kind> kinds = values.stream().map((value) -> value.type().kind()).toList();
		if (kinds.stream().anyMatch((kind) -> kind.isTemporal() || kind == Kind.INTERVAL)) {
			return "Make a time of an epoch with to_timestamp, a number of a time with extract(epoch from …), "
					+ "or a text with to_char";
		}
		if (kinds.contains(Kind.ARRAY)) {
			return "Cast an operand, or take the array apart with ANY, unnest or array_to_string";
		}
		return values.stream().anyMatch((value) -> value.operand().origin() == Operand.Origin.PARAMETER)
				? "Bind a value of the right class, or cast an operand" : "Cast an operand to the type that you mean";
	}

	private static String describe(Facts value) {
		Table.Column column = value.column();
		String type = switch (value.type().kind()) {
			case INTEGER -> (value.type().size() == Long.SIZE) ? "bigint" : "integer";
			case INSTANT -> "timestamptz";
			case MOMENT -> "timestamp";
			default -> value.type().kind().name().toLowerCase(Locale.ROOT);
		};
		return (column != null) ? column.fullName() + " (" + Objects.requireNonNullElse(column.enumName(), type) + ")"
				: type;
	}

}
