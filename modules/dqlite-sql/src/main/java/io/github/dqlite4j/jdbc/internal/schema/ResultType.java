package io.github.dqlite4j.jdbc.internal.schema;

import java.util.List;

import org.jspecify.annotations.Nullable;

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

}
