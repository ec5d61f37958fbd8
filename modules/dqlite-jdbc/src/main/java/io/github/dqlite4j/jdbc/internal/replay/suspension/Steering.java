package io.github.dqlite4j.jdbc.internal.replay.suspension;

import java.util.List;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.replay.Effect;
import org.jspecify.annotations.Nullable;

/**
 * How one execution of a statement is made to do what an earlier one did.
 *
 * @param orders the values that rows get in place of those that the statement computes
 * @param bounds the effect outside of which the statement leaves rows alone, or
 * {@code null}
 */
record Steering(List<Order> orders, @Nullable Effect bounds) {

	static final Steering NONE = new Steering(List.of(), null);

	/**
	 * The values for one row.
	 *
	 * @param change the change as it was seen before
	 * @param values the literals by the position of their column
	 * @param assigned the positions of the columns that an update sets
	 * @param byNumber whether an update is recognized by its number, like an insertion,
	 * and not by the row before it
	 */
	record Order(Effect.Change change, Map<Integer, String> values, Set<Integer> assigned, boolean byNumber) {

	}

}
