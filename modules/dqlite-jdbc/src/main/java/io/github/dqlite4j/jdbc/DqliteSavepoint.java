package io.github.dqlite4j.jdbc;

import java.sql.SQLException;
import java.sql.Savepoint;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * A savepoint of a transaction.
 *
 * @param id the number of the savepoint on its connection
 * @param name the name, or {@code null} if it has none
 */
record DqliteSavepoint(int id, @Nullable String name) implements Savepoint {

	@Override
	public int getSavepointId() throws SQLException {
		if (this.name != null) {
			throw SqlExceptions.state("The savepoint '" + this.name + "' has a name but no id",
					SqlState.INVALID_SAVEPOINT_SPECIFICATION);
		}
		return this.id;
	}

	@Override
	public String getSavepointName() throws SQLException {
		if (this.name == null) {
			throw SqlExceptions.state("The savepoint " + this.id + " has an id but no name",
					SqlState.INVALID_SAVEPOINT_SPECIFICATION);
		}
		return this.name;
	}

	/**
	 * Return the name in SQL. It is unique in the connection, even if the application
	 * uses a name twice.
	 */
	String sqlName() {
		return "dqlite_savepoint_" + this.id;
	}

}
