package io.github.dqlite4j.jdbc.internal.translation.rewrites;

import java.sql.SQLException;

import org.jspecify.annotations.Nullable;

/**
 * The passes, in the order in which they run. Each sees the result of those before it.
 */
public enum Rewrite {

	/** See {@link OptionalFilters}. */
	OPTIONAL_FILTERS,

	/** See {@link KeysetBounds}. */
	KEYSET_BOUNDS,

	/** See {@link ImpliedFilters}. */
	IMPLIED_FILTERS,

	/** See {@link UnusedJoins}. */
	UNUSED_JOINS,

	/** See {@link ExistsAsIn}. */
	EXISTS_AS_IN,

	/** See {@link GroupByKey}. */
	GROUP_BY_KEY,

	/** See {@link CountedRows}. */
	COUNTED_ROWS,

	/** See {@link PageFirst}. */
	PAGE_FIRST,

	/** See {@link SeparateExtremes}. */
	SEPARATE_EXTREMES;

	/**
	 * Return the text of a statement after this pass, or {@code null} if it has nothing
	 * to change.
	 */
	public @Nullable String apply(Draft draft) throws SQLException {
		Edits edits = new Edits(draft);
		switch (this) {
			case OPTIONAL_FILTERS -> new OptionalFilters(draft, edits).apply();
			case KEYSET_BOUNDS -> new KeysetBounds(draft, edits).apply();
			case IMPLIED_FILTERS -> new ImpliedFilters(draft, edits).apply();
			case UNUSED_JOINS -> new UnusedJoins(draft, edits).apply();
			case EXISTS_AS_IN -> new ExistsAsIn(draft, edits).apply();
			case GROUP_BY_KEY -> new GroupByKey(draft, edits).apply();
			case COUNTED_ROWS -> new CountedRows(draft, edits).apply();
			case PAGE_FIRST -> new PageFirst(draft, edits).apply();
			case SEPARATE_EXTREMES -> new SeparateExtremes(draft, edits).apply();
		}
		return edits.result();
	}

}
