package io.github.dqlite4j.jdbc.internal.schema;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.values.Floats;

/**
 * What the values of a result column are, for those who write them into other statements.
 *
 * @param type their type
 * @param declared the declared type, if they are those of a column; otherwise empty
 * @param labels those of their enum, if they have one
 * @param label what PostgreSQL calls the column, if that is not the engine's name
 * @param singlePrecision whether they are doubles that PostgreSQL has as {@code real}
 */
public record ResultType(SqlType type, String declared, List<String> labels, @Nullable String label,
		boolean singlePrecision) {

	/**
	 * The type of a column about which the translation knows nothing.
	 */
	public static final ResultType UNKNOWN = new ResultType(SqlType.UNKNOWN, "", List.of(), null, false);

	/**
	 * Return a double as a {@link Float} if its column has single precision.
	 */
	public Number floating(double value) {
		float single = (float) value;
		boolean inRange = Float.isInfinite(single) == Double.isInfinite(value) && (single == 0) == (value == 0);
		return (inRange && this.singlePrecision) ? (Number) single : (Number) value;
	}

	/**
	 * Return the text that PostgreSQL prints for a double of this column.
	 */
	public String text(double value) {
		return Floats.text(value, this.type.form() == StoredForm.REAL || floating(value) instanceof Float);
	}

}
