package io.github.dqlite4j.flyway;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.jdbc.internal.schema.Schemas;
import io.github.dqlite4j.jdbc.internal.schema.SearchPath;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.internal.database.base.Schema;
import org.flywaydb.core.internal.exception.FlywaySqlException;
import org.flywaydb.core.internal.jdbc.JdbcTemplate;

/**
 * A schema of a dqlite database. It is created when Flyway connects.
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
		SearchPath path = SchemaName.driver(this.jdbcTemplate).searchPath();
		boolean asPublic = !this.name.equals(MAIN) && path.meansPublic(new SchemaName(this.name).name());
		return members("('table', 'view', 'virtual')").isEmpty() && !(asPublic && path.schemas()
			.in(Schemas.PUBLIC)
			.stream()
			.anyMatch((object) -> object.kind() == Schemas.Kind.TABLE));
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
	 * Drop the objects of this schema. The tables of the driver and of versions go too,
	 * unless there are other schemas.
	 */
	@Override
	protected void doClean() throws SQLException {
		SearchPath path = SchemaName.driver(this.jdbcTemplate).searchPath();
		Set<String> own = own(path);
		Set<String> cleaned = new HashSet<>(own);
		SchemaName.all(this.database.getConfiguration()).forEach((schema) -> cleaned.add(schema.name()));
		if (path.schemas().objects().stream().map(path.schemas()::of).allMatch(cleaned::contains)) {
			dropAll();
			return;
		}
		if (own.contains(Schemas.PUBLIC) && path.announced().stream().anyMatch(path::meansPublic)) {
			throw new FlywayException("The schema " + this
					+ " can't be cleaned alone, because the tables of public also have the name of another schema. Name all schemas in flyway.schemas, or use DROP TABLE.");
		}
		for (String history : members("('table')")) {
			if (history.endsWith(this.database.getConfiguration().getTable())) {
				this.jdbcTemplate.execute("DROP TABLE " + this.database.quote(MAIN, history) + " CASCADE");
			}
		}
		for (String schema : own) {
			this.jdbcTemplate.execute("DROP SCHEMA IF EXISTS " + Quoting.name(schema) + " CASCADE");
			this.jdbcTemplate.execute("CREATE SCHEMA " + Quoting.name(schema));
		}
	}

	/**
	 * Return the schemas that this one stands for, with {@code public} first.
	 */
	private Set<String> own(SearchPath path) throws SQLException {
		String schema = this.name.equals(MAIN) ? path.current() : new SchemaName(this.name).name();
		Set<String> own = new LinkedHashSet<>();
		if (this.name.equals(MAIN) && !path.schemas().hasPublicObjects() || schema.equals(Schemas.PUBLIC)
				|| path.meansPublic(schema) && hasHistoryInPublic(path)) {
			own.add(Schemas.PUBLIC);
		}
		own.add(schema);
		String history = this.database.getConfiguration().getTable();
		String created = this.name.equals(MAIN) ? SchemaName.created(this.jdbcTemplate, history) : null;
		if (created != null && path.schemas().of(Schemas.Member.table(created + "." + history)) == null) {
			own.add(created);
		}
		return own;
	}

	/**
	 * Only that shows that the tables of {@code public} are those of this schema's
	 * scripts.
	 */
	private boolean hasHistoryInPublic(SearchPath path) {
		String history = getTable(this.database.getConfiguration().getTable()).getName();
		return Schemas.PUBLIC.equals(path.schemas().of(Schemas.Member.table(history)));
	}

	private List<String> members(String types) throws SQLException {
		SearchPath path = SchemaName.driver(this.jdbcTemplate).searchPath();
		Set<String> own = own(path);
		return find(types).stream()
			.filter((table) -> own.contains(path.schemas().of(Schemas.Member.table(table))))
			.toList();
	}

	/**
	 * Drop everything in one transaction without foreign keys. With them, dropping a
	 * table runs actions and triggers that may need a table that is already gone. They
	 * can only be switched outside of a transaction, and that of Flyway is still empty.
	 */
	private void dropAll() throws SQLException {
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
			// running instances go on publishing events
			this.jdbcTemplate.execute(SqlParser.verbatim(object.equals(EventTable.NAME) ? EventTable.CLEAR
					: "DROP " + kind + " " + this.database.quote(MAIN, object)));
		}
	}

	@Override
	protected DqliteTable[] doAllTables() throws SQLException {
		return members("('table')").stream().map(this::getTable).toArray(DqliteTable[]::new);
	}

	@Override
	public DqliteTable getTable(String tableName) {
		try {
			boolean history = tableName.equals(this.database.getConfiguration().getTable());
			return new DqliteTable(this.jdbcTemplate, this.database, this,
					history ? new SchemaName(this.name).stored(this.jdbcTemplate, tableName) : tableName);
		}
		catch (SQLException ex) {
			throw new FlywaySqlException("Unable to find the table " + tableName + " of the schema " + this, ex);
		}
	}

	private List<String> find(String types) throws SQLException {
		return this.jdbcTemplate.queryForStringList(OBJECTS + types + " ORDER BY name");
	}

}
