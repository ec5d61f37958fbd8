package io.github.dqlite4j.flyway;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.jdbc.JdbcTemplate;
import org.jspecify.annotations.Nullable;

/**
 * The name that Flyway's configuration gives to the only schema of a database. The
 * history table records it: otherwise the schemas of two tenants would be the same
 * tables, and Flyway would find the second one up to date.
 *
 * @param name the name; {@code public} if there is no other
 */
record SchemaName(String name) {

	private static final String PUBLIC = "public";

	private static final Set<String> ALWAYS = Set.of(PUBLIC, DqliteSchema.MAIN);

	private static final String MARK = "schema ";

	private static final String DEFINITION = "SELECT sql FROM sqlite_schema WHERE type = 'table' AND name = ? COLLATE NOCASE";

	/**
	 * Other databases declare a timestamp.
	 */
	private static final String OWN_COLUMN = "\"installed_on\" TEXT";

	private static final String SETTINGS = "flyway.defaultSchema and flyway.schemas (in Spring Boot "
			+ "spring.flyway.default-schema and spring.flyway.schemas)";

	static SchemaName of(Configuration configuration) {
		List<String> names = Stream
			.concat(Stream.ofNullable(configuration.getDefaultSchema()), Stream.of(configuration.getSchemas()))
			.map((schema) -> schema.strip().toLowerCase(Locale.ROOT))
			.filter((schema) -> !schema.isEmpty() && !ALWAYS.contains(schema))
			.distinct()
			.toList();
		if (names.size() > 1) {
			throw new FlywayException("The schemas " + names + " can't be kept apart: a dqlite database has only one."
					+ " Name one in " + SETTINGS + ", and use another database of the cluster for each of the others.");
		}
		return new SchemaName(names.isEmpty() ? PUBLIC : names.get(0));
	}

	private boolean isPublic() {
		return this.name.equals(PUBLIC);
	}

	/**
	 * Return what precedes a constraint of the history table to record the name.
	 */
	String mark() {
		return isPublic() ? "" : "CONSTRAINT " + Quoting.name(MARK + this.name) + " ";
	}

	/**
	 * Let the name mean this database. Without a name of its own, it is the one that an
	 * earlier script has created.
	 * @throws FlywayException if the history table was created for another schema
	 */
	void use(JdbcTemplate jdbcTemplate, String history) throws SQLException {
		requireOwn(jdbcTemplate, history);
		String used = isPublic() ? created(jdbcTemplate, history) : this.name;
		if (used != null) {
			jdbcTemplate.getConnection().setSchema(used);
		}
	}

	/**
	 * Use the first schema that a script creates, if none is configured. An index without
	 * rows on the history table records it for later runs.
	 */
	void useCreated(String schema, JdbcTemplate jdbcTemplate, String history) throws SQLException {
		if (!isPublic() || created(jdbcTemplate, history) != null) {
			return;
		}
		jdbcTemplate.getConnection().setSchema(schema);
		// a callback can run before there is a history
		if (!jdbcTemplate.queryForStringList(DEFINITION, history).isEmpty()) {
			jdbcTemplate.execute(SqlParser.verbatim("CREATE INDEX " + Quoting.name(history + " " + MARK + schema)
					+ " ON " + Quoting.name(history) + " (success) WHERE 0"));
		}
	}

	private static @Nullable String created(JdbcTemplate jdbcTemplate, String history) throws SQLException {
		String prefix = history + " " + MARK;
		return jdbcTemplate
			.queryForStringList("SELECT name FROM sqlite_schema WHERE type = 'index' AND tbl_name = ? COLLATE NOCASE",
					history)
			.stream()
			.filter((index) -> index.startsWith(prefix))
			.map((index) -> index.substring(prefix.length()))
			.findFirst()
			.orElse(null);
	}

	/**
	 * A history that was copied from another database fits any name, and so does one with
	 * the name that its scripts have created.
	 */
	private void requireOwn(JdbcTemplate jdbcTemplate, String history) throws SQLException {
		for (String definition : jdbcTemplate.queryForStringList(DEFINITION, history)) {
			String recorded = SqlTokens.all(definition)
				.stream()
				.map(SqlToken::name)
				.filter((word) -> word.startsWith(MARK))
				.map((word) -> word.substring(MARK.length()))
				.findFirst()
				.orElse(PUBLIC);
			if (!recorded.equals(this.name) && definition.contains(OWN_COLUMN)
					&& !this.name.equalsIgnoreCase(created(jdbcTemplate, history))) {
				throw new FlywayException("The table " + history + " has the history of the schema '" + recorded
						+ "', not of '" + this.name + "', and a dqlite database has only one schema. Use another "
						+ "database of the cluster for '" + this.name + "', or name '" + recorded + "' in " + SETTINGS
						+ ".");
			}
		}
	}

}
