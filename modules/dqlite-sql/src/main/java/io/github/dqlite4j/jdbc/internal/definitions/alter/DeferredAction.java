package io.github.dqlite4j.jdbc.internal.definitions.alter;

import java.sql.SQLException;

/**
 * A change that waits for the end of an ALTER TABLE.
 */
@FunctionalInterface
interface DeferredAction {

	void run(TableAlteration alteration) throws SQLException;

}
