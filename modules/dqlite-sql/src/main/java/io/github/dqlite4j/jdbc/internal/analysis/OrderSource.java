package io.github.dqlite4j.jdbc.internal.analysis;

import java.util.Set;

import io.github.dqlite4j.jdbc.internal.schema.CollationNames;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import org.jspecify.annotations.Nullable;

/**
 * What gives a text its order. As in PostgreSQL, {@code lower(name)} keeps the order of
 * the column {@code name}, which SQLite would forget. A later constant overrides an
 * earlier one, and a text without any has the order of its database.
 */
public enum OrderSource {

	/**
	 * A column without a collation, or one of SQLite's collations, such as NOCASE.
	 */
	SQLITE,

	/**
	 * A column with the alphabetical order.
	 */
	ALPHABETICAL_COLUMN,

	/**
	 * A column with the collation {@code "C"}.
	 */
	CODE_POINT_COLUMN,

	/**
	 * A clause such as {@code COLLATE "en-x-icu"}.
	 */
	ALPHABETICAL_CLAUSE,

	/**
	 * The clause {@code COLLATE "C"}.
	 */
	CODE_POINT_CLAUSE;

	/**
	 * Return whether it asks for the alphabetical order.
	 */
	public boolean isAlphabetical() {
		return this == ALPHABETICAL_COLUMN || this == ALPHABETICAL_CLAUSE;
	}

	/**
	 * Return whether it asks for the order of code points.
	 */
	public boolean isByCodePoint() {
		return this == CODE_POINT_COLUMN || this == CODE_POINT_CLAUSE;
	}

	static Set<OrderSource> ofColumn(Table.Column column, @Nullable String collation) {
		if (CollationNames.isAlphabetical(collation)) {
			return Set.of(ALPHABETICAL_COLUMN);
		}
		if (CollationNames.isByCodePoint(collation)) {
			return Set.of(CODE_POINT_COLUMN);
		}
		// the text of an enum, a UUID or a document has the order of its database
		boolean text = column.type().kind() == SqlType.Kind.TEXT && column.labels().isEmpty()
				|| column.type().kind() == SqlType.Kind.UNKNOWN;
		return (text && (collation == null || !collation.startsWith("dqlite_"))) ? Set.of(SQLITE) : Set.of();
	}

	static Set<OrderSource> ofClause(String collation) {
		return CollationNames.isDefault(collation) ? Set.of() : Set.of(CollationNames.isAlphabetical(collation)
				? ALPHABETICAL_CLAUSE : CollationNames.isByCodePoint(collation) ? CODE_POINT_CLAUSE : SQLITE);
	}

}
