package io.github.dqlite4j.jdbc.internal.definitions.indexes;

import java.sql.SQLException;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.definitions.clauses.StoredCalculations;
import io.github.dqlite4j.jdbc.internal.schema.SortKeys;
import io.github.dqlite4j.jdbc.internal.schema.WrittenIndex;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.Term;

/**
 * Tells a conversion how to create an index again that has the rules of SQLite.
 */
public final class OldIndexes {

	/**
	 * The functions that earlier releases have put into an index, and that a person
	 * rarely does. Queries find such an index only as it is.
	 */
	private static final List<String> ADDED = List.of("typeof", "iif", "char", "printf", "round", "strftime",
			"unixepoch", "julianday", "json_extract");

	private OldIndexes() {
	}

	/**
	 * Return the CREATE INDEX that gives an old index the rules of statements.
	 * @return {@code null} if it has those, has only columns, or what was written is lost
	 */
	public static @Nullable String written(String stored) throws SQLException {
		Statement.Index index = Statement.Index.parse(stored);
		if (index.name().startsWith(SortKeys.PREFIX) || !WrittenIndex.of(stored).equals(stored)
				|| index.where() == null && index.list().stream().allMatch(Term::isWholeColumn)) {
			return null;
		}
		// SQLite's REAL is a double
		String sql = StoredCalculations.withoutDecimalTexts(stored).replace(" AS REAL)", " AS DOUBLE PRECISION)");
		return StoredCalculations.hasAny(sql, ADDED.stream().map((name) -> name + "(").toList()) ? null : sql;
	}

}
