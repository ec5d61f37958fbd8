package io.github.dqlite4j.flyway;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.Schemas;
import io.github.dqlite4j.jdbc.internal.schema.SearchPath;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.metadata.CatalogConnection;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.jdbc.JdbcTemplate;
import org.jspecify.annotations.Nullable;

/**
 * A schema of Flyway's configuration. Each has a history of its own, although the name of
 * a table is unique in the database: the first history takes the plain name and records
 * its schema, and the others are called {@code "schema.name"}.
 *
 * @param name the name in lower case
 */
record SchemaName(String name) {

	private static final String MARK = "schema ";

	private static final String DEFINITION = "SELECT sql FROM sqlite_schema WHERE type = 'table' AND name = ? COLLATE NOCASE";

	/**
	 * Other databases declare a timestamp.
	 */
	private static final String OWN_COLUMN = "\"installed_on\" TEXT";

	SchemaName {
		name = name.strip().toLowerCase(Locale.ROOT);
		name = (name.isEmpty() || name.equals(DqliteSchema.MAIN)) ? Schemas.PUBLIC : name;
	}

	/**
	 * Return the schema that has the history.
	 */
	static SchemaName of(Configuration configuration) {
		return all(configuration).stream().findFirst().orElse(new SchemaName(Schemas.PUBLIC));
	}

	static List<SchemaName> all(Configuration configuration) {
		return Stream.concat(Stream.ofNullable(configuration.getDefaultSchema()), Stream.of(configuration.getSchemas()))
			.map(SchemaName::new)
			.distinct()
			.toList();
	}

	static CatalogConnection driver(JdbcTemplate jdbcTemplate) throws SQLException {
		return jdbcTemplate.getConnection().unwrap(CatalogConnection.class);
	}

	boolean isPublic() {
		return this.name.equals(Schemas.PUBLIC);
	}

	/**
	 * Return what precedes a constraint of the history table to record the name.
	 */
	String mark() {
		return isPublic() ? "" : "CONSTRAINT " + Quoting.name(MARK + this.name) + " ";
	}

	/**
	 * Create the configured schemas. One whose tables were created without a schema goes
	 * on meaning {@code public}.
	 */
	static void prepare(JdbcTemplate jdbcTemplate, Configuration configuration) throws SQLException {
		CatalogConnection driver = driver(jdbcTemplate);
		SchemaName first = of(configuration);
		String created = created(jdbcTemplate, configuration.getTable());
		if (created != null) {
			driver.announceSchema(created);
		}
		for (SchemaName schema : all(configuration)) {
			if (schema.isOlderThanSchemas(jdbcTemplate, configuration)) {
				driver.announceSchema(schema.name);
			}
			SearchPath path = driver.searchPath();
			if (!schema.isPublic() && !path.schemas().isCreated(schema.name)
					&& !(path.meansPublic(schema.name) && path.schemas().hasPublicObjects())) {
				schema.create(jdbcTemplate, configuration);
			}
		}
		driver.announceSchema(first.name);
	}

	private void create(JdbcTemplate jdbcTemplate, Configuration configuration) throws SQLException {
		String history = configuration.getTable();
		String definition = definition(jdbcTemplate, history);
		if (equals(of(configuration)) && definition != null && owns(jdbcTemplate, history, definition)) {
			jdbcTemplate
				.execute("ALTER TABLE main." + Quoting.name(history) + " SET SCHEMA " + Quoting.name(this.name));
		}
		jdbcTemplate.execute("CREATE SCHEMA IF NOT EXISTS " + Quoting.name(this.name));
	}

	private boolean isOlderThanSchemas(JdbcTemplate jdbcTemplate, Configuration configuration) throws SQLException {
		String definition = definition(jdbcTemplate, configuration.getTable());
		if (definition != null && definition.contains(OWN_COLUMN)) {
			return recordedIn(definition).equals(this);
		}
		List<SchemaName> others = jdbcTemplate
			.queryForStringList("SELECT sql FROM sqlite_schema WHERE instr(sql, ?)", OWN_COLUMN)
			.stream()
			.map(SchemaName::recordedIn)
			.toList();
		return others.contains(this) || equals(of(configuration))
				&& (definition != null || others.isEmpty() && configuration.isBaselineOnMigrate());
	}

	/**
	 * Announce the first schema that a script creates, if none is configured, so that
	 * {@code clean} empties it too. An index without rows on the history table records it
	 * for later runs.
	 */
	void useCreated(String schema, JdbcTemplate jdbcTemplate, String history) throws SQLException {
		if (!isPublic() || created(jdbcTemplate, history) != null) {
			return;
		}
		driver(jdbcTemplate).announceSchema(schema);
		// a callback can run before there is a history
		if (definition(jdbcTemplate, history) != null && stored(jdbcTemplate, history).equals(history)) {
			jdbcTemplate.execute(SqlParser.verbatim("CREATE INDEX " + Quoting.name(history + " " + MARK + schema)
					+ " ON " + Quoting.name(history) + " (success) WHERE 0"));
		}
	}

	/**
	 * Return the first schema that the scripts of a history have created.
	 */
	static @Nullable String created(JdbcTemplate jdbcTemplate, String history) throws SQLException {
		String prefix = history + " " + MARK;
		return jdbcTemplate
			.queryForStringList("SELECT name FROM sqlite_schema WHERE type = 'index' AND tbl_name = ? COLLATE NOCASE",
					history)
			.stream()
			.filter((index) -> index.startsWith(prefix))
			.map((index) -> index.substring(prefix.length()).toLowerCase(Locale.ROOT))
			.findFirst()
			.orElse(null);
	}

	/**
	 * Return the name under which the history of this schema is stored, or will be.
	 */
	String stored(JdbcTemplate jdbcTemplate, String history) throws SQLException {
		String apart = this.name + "." + history;
		String definition = definition(jdbcTemplate, history);
		return (definition(jdbcTemplate, apart) == null
				&& (definition == null || owns(jdbcTemplate, history, definition))) ? history : apart;
	}

	/**
	 * A history that was copied from another database fits unless it is known to be of
	 * another schema. The URL of that database may have named the schema.
	 */
	private boolean owns(JdbcTemplate jdbcTemplate, String history, String definition) throws SQLException {
		Schemas schemas = driver(jdbcTemplate).searchPath().schemas();
		if (!definition.contains(OWN_COLUMN)) {
			String actual = schemas.of(Schemas.Member.table(history));
			return isPublic() || this.name.equals(actual)
					|| Schemas.PUBLIC.equals(actual) && !schemas.isCreated(this.name);
		}
		SchemaName recorded = recordedIn(definition);
		if (isPublic() && !recorded.isPublic() && !schemas.isCreated(recorded.name)) {
			throw new FlywayException("The table " + history + " has the history of the schema '" + recorded.name
					+ "', which is another name for public in this database. Name '" + recorded.name
					+ "' in flyway.defaultSchema (in Spring Boot spring.flyway.default-schema).");
		}
		return equals(recorded) || !schemas.isCreated(this.name) && this.name.equals(created(jdbcTemplate, history));
	}

	private static @Nullable String definition(JdbcTemplate jdbcTemplate, String table) throws SQLException {
		return jdbcTemplate.queryForString(DEFINITION, table);
	}

	private static SchemaName recordedIn(String definition) {
		return new SchemaName(SqlTokens.all(definition)
			.stream()
			.map(SqlToken::name)
			.filter((word) -> word.startsWith(MARK))
			.map((word) -> word.substring(MARK.length()))
			.findFirst()
			.orElse(Schemas.PUBLIC));
	}

}
