package io.github.dqlite4j.flyway;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

import io.github.dqlite4j.jdbc.internal.schema.Schemas;
import org.flywaydb.core.internal.database.base.Connection;
import org.flywaydb.core.internal.database.base.Schema;
import org.flywaydb.core.internal.database.base.Table;
import org.flywaydb.core.internal.exception.FlywaySqlException;

/**
 * A connection of Flyway to dqlite.
 */
public class DqliteConnection extends Connection<DqliteDatabase> {

	private final MigrationLock lock;

	private final List<String> originalPath;

	DqliteConnection(DqliteDatabase database, java.sql.Connection connection, MigrationLock lock) {
		super(database, connection);
		this.lock = lock;
		try {
			this.originalPath = SchemaName.driver(this.jdbcTemplate).searchPath().names();
		}
		catch (SQLException ex) {
			throw new FlywaySqlException("Unable to read the schemas", ex);
		}
	}

	MigrationLock lock() {
		return this.lock;
	}

	@Override
	protected String getCurrentSchemaNameOrSearchPath() {
		return DqliteSchema.MAIN;
	}

	/**
	 * Flyway calls this before each migration and callback, also outside a transaction.
	 */
	@Override
	@SuppressWarnings("rawtypes")
	public void changeCurrentSchemaTo(Schema schema) {
		this.lock.require();
		super.changeCurrentSchemaTo(schema);
	}

	/**
	 * Put a schema before those that the connection came with, as Flyway does for
	 * PostgreSQL.
	 */
	@Override
	protected void doChangeCurrentSchemaOrSearchPathTo(String name) throws SQLException {
		List<String> path = new ArrayList<>(this.originalPath.isEmpty() ? List.of(Schemas.PUBLIC) : this.originalPath);
		if (!name.equals(DqliteSchema.MAIN)) {
			path.add(0, name.strip());
		}
		SchemaName.driver(this.jdbcTemplate).setSearchPath(path);
	}

	@Override
	public DqliteSchema getSchema(String name) {
		return new DqliteSchema(this.jdbcTemplate, this.database, name);
	}

	@Override
	@SuppressWarnings("rawtypes")
	public <T> T lock(Table table, Callable<T> callable) {
		return this.lock.execute((DqliteTable) table, callable);
	}

}
