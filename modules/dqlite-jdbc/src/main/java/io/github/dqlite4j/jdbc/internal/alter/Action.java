package io.github.dqlite4j.jdbc.internal.alter;

import java.sql.SQLException;

/**
 * One of the parts of an ALTER TABLE that commas separate.
 */
@FunctionalInterface
interface Action {

	/**
	 * An action that can't affect data.
	 */
	Action NOTHING = (alteration) -> {
	};

	void run(Alteration alteration) throws SQLException;

}
