package io.github.dqlite4j.tool.internal.convert;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.Table;

/**
 * What the conversion changes in the definition of one table.
 *
 * @param before the table as it is, with its indexes and triggers
 * @param after the table as it will be
 * @param columns its old columns
 * @param values the SQL with which the engine calculates their new values from the old
 * row, unless the values stay
 * @param alteration the one statement that changes it, or {@code null} if none is needed
 * @param indexes the indexes that it will have, also those of its constraints
 */
record TablePlan(Table before, Table after, List<ColumnConversion> columns, Map<String, String> values,
		@Nullable String alteration, List<Index> indexes) {

	String name() {
		return this.before.name();
	}

	/**
	 * An index.
	 *
	 * @param subject what it is, such as {@code index by_name} or {@code key (a, b)}
	 * @param unique whether it is
	 * @param isNew whether its stored definition changes
	 * @param terms the SQL of its columns and expressions, each with its collation
	 * @param condition the rows that it has
	 */
	record Index(String subject, boolean unique, boolean isNew, List<String> terms, String condition) {

	}

}
