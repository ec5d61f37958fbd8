package io.github.dqlite4j.jdbc.internal.functions;

import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import org.jspecify.annotations.Nullable;

/**
 * What the {@link Signatures} need to know of an argument.
 *
 * @param type its type; for a parameter, that of the bound value
 * @param origin where its value comes from
 * @param literal the value of a literal: a {@code String} for one in quotes
 */
public record Operand(SqlType type, Origin origin, @Nullable Object literal) {

	private static final Pattern INTEGER = Pattern.compile("\\s*+[-+]?\\d++\\s*+");

	private static final Pattern NUMBER = Pattern
		.compile("(?i)\\s*+[-+]?((\\d++\\.?\\d*+|\\.\\d++)(e[-+]?\\d++)?|inf(inity)?|nan)\\s*+");

	/**
	 * Return a column or a calculated value.
	 */
	public static Operand of(SqlType type) {
		return new Operand(type, Origin.EXPRESSION, null);
	}

	/**
	 * Return a literal. One in quotes has the kind {@code TEXT}, and NULL the kind
	 * {@code NULL}.
	 */
	public static Operand literal(SqlType type, @Nullable Object value) {
		return new Operand(type, Origin.LITERAL, value);
	}

	/**
	 * Return a parameter with the type of its value.
	 */
	public static Operand parameter(SqlType type) {
		return new Operand(type, Origin.PARAMETER, null);
	}

	/**
	 * Return the kind of its type.
	 */
	public Kind kind() {
		return this.type.kind();
	}

	/**
	 * Return whether it gets its type from its use: NULL, a literal in quotes, or a
	 * {@code String} parameter.
	 */
	public boolean isUntyped() {
		return kind() == Kind.NULL || kind() == Kind.TEXT && this.origin != Origin.EXPRESSION;
	}

	/**
	 * Return whether it is untyped and can be read as a kind, as {@code '3'} can as a
	 * number. Other spellings than those of numbers are checked when they are converted.
	 */
	boolean adaptsTo(Kind kind) {
		return isUntyped() && !(kind.isNumber() && this.literal instanceof String text
				&& !((kind == Kind.INTEGER) ? INTEGER : NUMBER).matcher(text).matches());
	}

	/**
	 * Where a value comes from.
	 */
	public enum Origin {

		EXPRESSION, LITERAL, PARAMETER

	}

}
