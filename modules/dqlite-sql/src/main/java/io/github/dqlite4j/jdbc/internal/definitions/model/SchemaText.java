package io.github.dqlite4j.jdbc.internal.definitions.model;

import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.jdbc.internal.definitions.steps.StoredStatements;

/**
 * Writes to SQLite's table of definitions, in the open transaction. SQLite checks nothing
 * that is written there, and a text that it can't read makes the database unusable.
 *
 * @param session the connection
 */
public record SchemaText(StoredStatements session) {

	/**
	 * Replace the definition of a table by one that reads its rows in the same way.
	 */
	public void redefine(String table, String definition) throws SQLException {
		write(List.of(ObjectQueries.redefineTable(table, definition)));
	}

	/**
	 * Run the writes. The new version makes other connections read the definitions again.
	 * It comes after RESET, which makes SQLite forget that a rollback must do the same
	 * for this one.
	 */
	public void write(List<String> updates) throws SQLException {
		int version = Integer.parseInt(this.session.texts("SELECT * FROM pragma_schema_version").get(0));
		// as queries, these are no settings that the next session would get
		this.session.rows("PRAGMA writable_schema = ON");
		try {
			this.session.executeStored(updates);
		}
		catch (SQLException ex) {
			try {
				this.session.rows("PRAGMA writable_schema = OFF");
			}
			catch (SQLException ended) {
				ex.addSuppressed(ended);
			}
			throw ex;
		}
		this.session.rows("PRAGMA writable_schema = RESET");
		this.session.rows("PRAGMA main.schema_version = " + (version + 1));
	}

}
