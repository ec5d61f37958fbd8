package io.github.dqlite4j.jdbc;

import java.math.BigDecimal;
import java.util.HexFormat;

import io.github.dqlite4j.jdbc.internal.schema.ResultType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.protocol.RowBatch;
import org.jspecify.annotations.Nullable;

/**
 * Writes the values that are stored in another form as PostgreSQL does, for
 * {@code getString}.
 */
final class PostgresText {

	/**
	 * The exponent from which PostgreSQL writes one for a {@code real}.
	 */
	private static final int FLOAT_EXPONENT = 6;

	private static final int DOUBLE_EXPONENT = 15;

	private static final int SMALLEST_PLAIN_EXPONENT = -4;

	private PostgresText() {
	}

	/**
	 * Return the text of a value, or {@code null} if it has no other than its stored one.
	 * @param readAs the type that the column is read as, if the engine can't tell it
	 * @param known what the translation knows of the column
	 */
	static @Nullable String of(@Nullable SqlType readAs, ResultType known, RowBatch row, int column) {
		Kind kind = known.type().kind();
		return switch (row.type(column)) {
			case INTEGER, BOOLEAN -> (kind == Kind.BOOLEAN && readAs != null) ? ofBoolean(row.getLong(column)) : null;
			case FLOAT -> (kind == Kind.DOUBLE) ? ofDouble(row.getDouble(column), known) : null;
			case BLOB -> (kind == Kind.BYTEA) ? "\\x" + HexFormat.of().formatHex(row.getBytes(column)) : null;
			default -> null;
		};
	}

	private static @Nullable String ofBoolean(long stored) {
		return (stored == 1) ? "t" : (stored == 0) ? "f" : null;
	}

	/**
	 * Return the shortest digits that give the same number: {@code 1}, {@code 0.0001} or
	 * {@code 1e+20}.
	 */
	private static String ofDouble(double value, ResultType known) {
		if (!Double.isFinite(value) || value == 0) {
			return Double.toString(value).replace(".0", "");
		}
		Number read = TypedValues.floating(value, known);
		BigDecimal number = new BigDecimal(read.toString()).stripTrailingZeros();
		int exponent = number.precision() - number.scale() - 1;
		if (exponent >= SMALLEST_PLAIN_EXPONENT
				&& exponent < ((read instanceof Float) ? FLOAT_EXPONENT : DOUBLE_EXPONENT)) {
			return number.toPlainString();
		}
		return number.scaleByPowerOfTen(-exponent).toPlainString() + ((exponent < 0) ? "e-" : "e+")
				+ ((Math.abs(exponent) < 10) ? "0" : "") + Math.abs(exponent);
	}

}
