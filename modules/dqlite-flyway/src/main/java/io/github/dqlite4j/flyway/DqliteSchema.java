package io.github.dqlite4j.flyway;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import org.flywaydb.core.internal.database.base.Schema;
import org.flywaydb.core.internal.jdbc.JdbcTemplate;

/**
 * The single schema of a dqlite database, by any of {@linkplain SchemaName its names}.
 */
public class DqliteSchema extends Schema<DqliteDatabase, DqliteTable> {

	static final String MAIN = "main";

	private static final String OBJECTS = SqlParser.VERBATIM + " SELECT name FROM pragma_table_list"
			+ " WHERE schema = 'main' AND name NOT GLOB 'sqlite_*' AND type IN ";

	DqliteSchema(JdbcTemplate jdbcTemplate, DqliteDatabase database, String name) {
		super(jdbcTemplate, database, name);
	}

	@Override
	protected boolean doExists() {
		return true;
	}

	@Override
	protected boolean doEmpty() throws SQLException {
		// the driver keeps its tables after the last sequence or type is dropped
		return List.of("dqlite_sequence", "dqlite_definition").containsAll(find("('table', 'view', 'virtual')"));
	}

	@Override
	protected void doCreate() {
		// it always exists
	}

	/**
	 * Drop the tables only, as Flyway does for SQLite.
	 */
	@Override
	protected void doDrop() throws SQLException {
		doClean();
	}

	/**
	 * Drop everything in one transaction without foreign keys. With them, dropping a
	 * table runs actions and triggers that may need a table that is already gone. They
	 * can only be switched outside of a transaction, and that of Flyway is still empty.
	 */
	@Override
	protected void doClean() throws SQLException {
		Connection connection = this.jdbcTemplate.getConnection();
		boolean autoCommit = connection.getAutoCommit();
		connection.setAutoCommit(true);
		Pragmas pragmas = new Pragmas(connection);
		try {
			this.jdbcTemplate.execute("PRAGMA foreign_keys = OFF");
			connection.setAutoCommit(false);
			drop("VIEW", "('view')");
			// virtual tables own other tables
			drop("TABLE", "('virtual')");
			drop("TABLE", "('table')");
			connection.commit();
		}
		finally {
			pragmas.restore();
			if (!connection.isClosed()) {
				connection.setAutoCommit(autoCommit);
			}
		}
	}

	private void drop(String kind, String types) throws SQLException {
		for (String object : find(types)) {
			this.jdbcTemplate.execute(SqlParser.verbatim("DROP " + kind + " " + this.database.quote(MAIN, object)));
		}
	}

	@Override
	protected DqliteTable[] doAllTables() throws SQLException {
		return find("('table')").stream().map(this::getTable).toArray(DqliteTable[]::new);
	}

	@Override
	public DqliteTable getTable(String tableName) {
		return new DqliteTable(this.jdbcTemplate, this.database, this, tableName);
	}

	private List<String> find(String types) throws SQLException {
		return this.jdbcTemplate.queryForStringList(OBJECTS + types + " ORDER BY name");
	}

}
