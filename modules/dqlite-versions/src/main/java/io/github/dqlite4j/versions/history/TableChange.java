package io.github.dqlite4j.versions.history;

import java.sql.Connection;
import java.sql.SQLException;

import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.RenamedColumns;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.TableShape;

/**
 * A transaction for the statement that changes a table and the steps before it, so that
 * no other client commits in between. If a transaction is already open, it is a part of
 * it. Everything is undone on {@link #close()} unless {@link #complete()} was called.
 */
public final class TableChange implements AutoCloseable {

	private final Database database;

	private final boolean transaction;

	private boolean complete;

	/**
	 * Begin to change a table.
	 * @param connection a connection to the branch
	 * @throws SQLException if it fails
	 */
	public TableChange(Connection connection) throws SQLException {
		this.database = new Database(connection);
		this.transaction = this.database.commitsEachStatement();
		if (this.transaction) {
			this.database.beginDefining();
		}
		else {
			this.database.lockDefinitions();
			this.database.run("SAVEPOINT vc_change");
		}
	}

	/**
	 * Save the rows of a table before its definition changes. Its triggers, which store
	 * old rows, are dropped until the next commit.
	 * @param connection a connection to the branch
	 * @param table the name of the table
	 * @throws SQLException if it fails
	 */
	public static void saveRows(Connection connection, String table) throws SQLException {
		Database database = new Database(connection);
		if (Repository.isInitialized(database)) {
			Repository.open(database).detach(table);
		}
	}

	/**
	 * Record that a column is renamed, so that merges find its values on other branches.
	 * @param connection a connection to the branch
	 * @param table the name of the table
	 * @param column the name of the column
	 * @param name the new name
	 * @throws SQLException if it fails
	 */
	public static void recordRename(Connection connection, String table, String column, String name)
			throws SQLException {
		Database database = new Database(connection);
		if (Repository.isInitialized(database)) {
			for (String present : TableShape.of(database, table).columns()) {
				if (present.equalsIgnoreCase(column)) {
					new RenamedColumns(database).add(table, present, name);
				}
			}
		}
	}

	/**
	 * Keep the change.
	 * @throws SQLException if it fails
	 */
	public void complete() throws SQLException {
		if (Repository.isInitialized(this.database)) {
			Repository.open(this.database).schema().followChanges();
		}
		this.complete = true;
	}

	@Override
	public void close() throws SQLException {
		if (this.transaction) {
			this.database.run(this.complete ? "COMMIT" : "ROLLBACK");
		}
		else {
			if (!this.complete) {
				this.database.run("ROLLBACK TO vc_change");
			}
			this.database.run("RELEASE vc_change");
		}
	}

}
