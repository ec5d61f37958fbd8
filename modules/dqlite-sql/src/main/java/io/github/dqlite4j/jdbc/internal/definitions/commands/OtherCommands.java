package io.github.dqlite4j.jdbc.internal.definitions.commands;

import java.sql.SQLException;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Runs the statements of which the parser only reads the first words, such as GRANT and
 * LOCK. Most have no effect, or are refused.
 */
public final class OtherCommands {

	/**
	 * A database has no users and no comments, and an enum is a text. So these have no
	 * effect.
	 */
	private static final Set<String> WITHOUT_EFFECT = Set.of("GRANT", "REVOKE", "RESET", "CLUSTER", "COMMENT ON",
			"FLUSH PRIVILEGES", "UNLOCK TABLES", "ALTER DEFAULT PRIVILEGES", "CREATE STATISTICS", "OWNER TO",
			"CREATE USER", "ALTER USER", "DROP USER", "CREATE ROLE", "ALTER ROLE", "DROP ROLE", "CREATE DATABASE",
			"ALTER SCHEMA", "ALTER INDEX with options", "CREATE CAST WITH INOUT");

	private OtherCommands() {
	}

	/**
	 * Return the steps of a statement; {@link SchemaChange#NOTHING} if it has no effect.
	 * @param command its first words
	 * @throws SQLException if it is refused
	 */
	public static SchemaChange plan(String command, String sql) throws SQLException {
		if (WITHOUT_EFFECT.contains(command)) {
			return SchemaChange.NOTHING;
		}
		return switch (command) {
			case "LOCK" -> (session) -> lock(session, sql);
			case "DROP DATABASE" -> (session) -> requireEmpty(session, sql);
			default -> throw Refusals.of(command, sql);
		};
	}

	/**
	 * Take the write lock, and open each table. A node that lets other writers in keeps
	 * them out of those.
	 */
	private static void lock(SchemaSession session, String sql) throws SQLException {
		session.query("SELECT 1 FOR UPDATE");
		SqlTokens tokens = new SqlTokens(sql);
		tokens.skip("LOCK");
		tokens.skipAny(Set.of("TABLE", "TABLES"));
		do {
			tokens.skip("ONLY");
			int start = tokens.start();
			if (tokens.takeQualifiedName().isEmpty()) {
				throw Refusals.unsupported(Place.shown(sql), "name a table, as in LOCK TABLE account");
			}
			session.query("SELECT 1 FROM " + tokens.since(start) + " LIMIT 0");
			while (!tokens.isAtEndOfItem()) {
				tokens.skipOne();
			}
		}
		while (tokens.skip(','));
	}

	/**
	 * It is not known whether the name means this database.
	 */
	private static void requireEmpty(SchemaSession session, String sql) throws SQLException {
		if (!new StoredSchema(session)
			.objects("type IN ('table', 'view') AND name NOT GLOB 'sqlite_*' "
					+ "AND name NOT GLOB 'dqlite_*' AND name NOT IN ('flyway_schema_history', 'vc_dqlite_event')")
			.isEmpty()) {
			throw Refusals.unsupported(Place.shown(sql) + " on a connection whose database has tables",
					"connect to the database that is meant, and use DROP TABLE for each of its tables");
		}
	}

}
