package io.github.dqlite4j.jdbc.internal.functions;

import io.github.dqlite4j.jdbc.internal.schema.SqlType;

/**
 * What the {@link Signatures} say of one call, operation or cast.
 *
 * @param type the type of the result. That of a calculated decimal has no scale
 * @param match whether the operands fit a signature
 * @param volatility that of the function alone, without its operands
 * @param aggregates whether the function makes one value of many rows, unless it has OVER
 */
public record Resolution(SqlType type, Match match, Volatility volatility, boolean aggregates) {

	static Resolution of(SqlType type, Match match) {
		return new Resolution(type, match, Volatility.IMMUTABLE, false);
	}

	/**
	 * How operands fit.
	 */
	public enum Match {

		/** PostgreSQL accepts them. */
		POSTGRESQL,

		/** They fit a signature that PostgreSQL lacks, such as {@code max(uuid)}. */
		EXTENSION,

		/** The function or the type of an operand is not known. */
		UNKNOWN,

		/** They fit no signature. */
		NONE

	}

	/**
	 * When equal arguments give an equal result. An expression has the last of those of
	 * its parts.
	 */
	public enum Volatility {

		/** Always, in one time zone. */
		IMMUTABLE,

		/** Within one statement, like {@code now()}. */
		STABLE,

		/** Not even in one row, like {@code random()}. */
		VOLATILE

	}

}
