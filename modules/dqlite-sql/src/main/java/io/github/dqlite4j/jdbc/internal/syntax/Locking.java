package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.List;

/**
 * The clauses of a query such as {@code FOR UPDATE}, with the two parts between which its
 * rows are locked.
 *
 * @param clauses none for most queries
 * @param rows the query from behind its WITH to the end of its ORDER BY
 * @param limit its LIMIT and OFFSET, which may be empty
 */
public record Locking(List<Clause> clauses, Place rows, Place limit) {

	/**
	 * One clause.
	 *
	 * @param place the text
	 * @param strength the words behind FOR, in upper case
	 * @param tables the names behind OF
	 * @param policy {@code WAIT}, {@code NOWAIT} or {@code SKIP LOCKED}
	 */
	public record Clause(Place place, String strength, List<String> tables, String policy) {
	}

}
