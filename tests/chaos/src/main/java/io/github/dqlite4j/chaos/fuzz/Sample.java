package io.github.dqlite4j.chaos.fuzz;

import java.util.List;

/**
 * A random statement.
 *
 * @param purpose what it does
 * @param sql its text
 * @param parameters the kind of each parameter
 */
record Sample(Purpose purpose, String sql, List<Kind> parameters) {

	enum Purpose {

		QUERY, WRITE, DEFINITION, COMMAND,

		/** One of the others with a mistake, which is meant to fail. */
		DAMAGED

	}

}
