package io.github.dqlite4j.jdbc.internal.execution;

import io.github.dqlite4j.jdbc.internal.schema.TimeRule;

/**
 * Tells the dialect for Hibernate what the times of a result mean. Get it from a result
 * set with {@code unwrap}.
 */
public interface ResultTimes {

	/**
	 * Return the rule of a column.
	 * @param column the index, from 1
	 */
	TimeRule timeRule(int column);

}
