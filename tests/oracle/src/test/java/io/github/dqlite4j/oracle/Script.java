package io.github.dqlite4j.oracle;

import java.util.List;
import java.util.Map;

/**
 * Generates transactions for a database that begins empty. PostgreSQL refuses many of
 * them.
 */
interface Script {

	/**
	 * Return the names of the tables and views that are read after each commit.
	 */
	List<String> relations();

	/**
	 * Return the next transaction.
	 * @param columns the columns of the tables and views that exist now
	 */
	Step next(Map<String, List<String>> columns);

}
