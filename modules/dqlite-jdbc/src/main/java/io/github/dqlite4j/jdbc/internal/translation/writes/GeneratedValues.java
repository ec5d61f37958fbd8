package io.github.dqlite4j.jdbc.internal.translation.writes;

import java.util.List;

import io.github.dqlite4j.jdbc.internal.schema.Slot;
import io.github.dqlite4j.jdbc.internal.translation.Translation;
import org.jspecify.annotations.Nullable;

/**
 * The values that are generated for a statement, by sequences and by its table.
 *
 * @param steps what must be done with sequences before each execution, in this order
 * @param keys the columns of the primary key whose generated values are not the rowid
 * @param countedTable the table whose counter gives the new rows their ids, in lower case
 * @param onlyInserts whether each row that the statement counts is a new one
 */
public record GeneratedValues(List<Step> steps, List<String> keys, @Nullable String countedTable, boolean onlyInserts) {

	/**
	 * That of a statement that generates nothing.
	 */
	public static final GeneratedValues NONE = new GeneratedValues(List.of(), List.of(), null, false);

	/**
	 * Return whether a step asks the database, so that it must see all earlier
	 * executions.
	 */
	public boolean asksDatabase() {
		return !this.steps.isEmpty() && this.steps.stream().anyMatch((step) -> step.query() != null);
	}

	/**
	 * One use of a sequence. Its results are further arguments of the statement: the
	 * value, the increment, and the number of values.
	 *
	 * @param action what it does
	 * @param name gives the name of the sequence as SQL
	 * @param query for {@code NEXT}, counts the values unless one is needed; for
	 * {@code SET}, returns the arguments of each call
	 * @param argument the index of its first result among the arguments
	 */
	public record Step(Action action, Slot name, @Nullable Translation query, int argument) {

		/**
		 * The number of results.
		 */
		public static final int RESULTS = 3;

	}

	/**
	 * The functions {@code nextval}, {@code currval}, {@code setval}, {@code lastval} and
	 * MySQL's {@code LAST_INSERT_ID}.
	 */
	public enum Action {

		NEXT, CURRENT, SET, LAST, FIRST_ID

	}

}
