package io.github.dqlite4j.jdbc.internal.definitions.steps;

import java.sql.SQLException;

/**
 * The steps of one statement. They run with the write lock, in the transaction of the
 * application or in one of their own. If one fails, all are undone.
 */
@FunctionalInterface
public interface SchemaChange {

	/**
	 * A statement without effect. It takes no lock and begins no transaction.
	 */
	SchemaChange NOTHING = (session) -> {
	};

	/**
	 * Run the steps.
	 * @param session reads the schema and runs statements
	 * @throws SQLException if a step fails, or the statement is refused
	 */
	void run(SchemaSession session) throws SQLException;

}
