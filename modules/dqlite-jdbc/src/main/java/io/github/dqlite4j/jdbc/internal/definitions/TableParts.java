package io.github.dqlite4j.jdbc.internal.definitions;

import java.util.List;

/**
 * What the columns and constraints of one CREATE TABLE share while they are translated.
 *
 * @param name the name of the table
 * @param options what follows its columns
 * @param surroundings the database
 * @param primaryKey the columns of its primary key
 * @param before receives the statements to run before the table is created
 * @param after receives those to run afterwards
 */
record TableParts(String name, TableOptions options, Surroundings surroundings, List<String> primaryKey,
		List<String> before, List<String> after) {

	boolean isOnlyKey(String column) {
		return this.primaryKey.size() == 1 && this.primaryKey.get(0).equalsIgnoreCase(column);
	}

}
