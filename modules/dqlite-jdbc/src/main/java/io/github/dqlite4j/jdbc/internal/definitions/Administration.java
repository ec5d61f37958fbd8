package io.github.dqlite4j.jdbc.internal.definitions;

import java.sql.SQLException;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.schema.SchemaChange;
import io.github.dqlite4j.jdbc.internal.schema.SchemaSession;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * The statements about schemas, extensions, users and comments. A database has one schema
 * and no users, so most of them have no effect.
 */
final class Administration {

	/**
	 * Extensions that bring no type with a meaning of its own. A function of theirs that
	 * is missing causes an error where it is called.
	 */
	private static final Set<String> EXTENSIONS = Set.of("plpgsql", "pgcrypto", "uuid-ossp", "citext", "moddatetime",
			"pg_trgm", "btree_gin", "btree_gist", "unaccent", "fuzzystrmatch", "tablefunc", "pg_stat_statements",
			"pg_uuidv7", "adminpack", "intarray", "pgstattuple", "pg_buffercache", "pg_prewarm");

	private static final Set<String> USERS = Set.of("USER", "ROLE");

	private static final Set<String> SCHEMAS = Set.of("SCHEMA", "DATABASE");

	private Administration() {
	}

	/**
	 * Return the steps of a statement, or {@code null} if it is about something else.
	 */
	static @Nullable SchemaChange plan(String sql) throws SQLException {
		SqlTokens tokens = new SqlTokens(sql);
		if (tokens.isAny(Set.of("GRANT", "REVOKE", "RESET", "USE", "CLUSTER")) || tokens.isAt("COMMENT", "ON")
				|| tokens.isAt("FLUSH", "PRIVILEGES") || tokens.isAt("UNLOCK", "TABLES")
				|| tokens.isAt("ALTER", "DEFAULT", "PRIVILEGES") || tokens.isAt("CREATE", "STATISTICS")
				|| tokens.isAt("DROP", "EXTENSION") || changesOwner(sql)) {
			return SchemaChange.NOTHING;
		}
		if (tokens.skip("LOCK")) {
			// every change takes the write lock of the whole database
			return (session) -> {
			};
		}
		if (tokens.skip("CREATE", "EXTENSION")) {
			return createExtension(tokens);
		}
		boolean creates = tokens.isAt("CREATE");
		boolean drops = tokens.isAt("DROP");
		if (!tokens.skipAny(Set.of("CREATE", "ALTER", "DROP"))) {
			return null;
		}
		if (tokens.skipAny(USERS)) {
			return SchemaChange.NOTHING;
		}
		if (!tokens.skipAny(SCHEMAS)) {
			return null;
		}
		if (drops) {
			return (session) -> requireEmpty(session, sql);
		}
		// CREATE SCHEMA can contain definitions, and ALTER DATABASE a setting
		tokens.skipTo(creates ? Set.of("CREATE") : Set.of("SET", "RENAME"));
		if (tokens.isAtEnd() || !creates && !tokens.isAt("RENAME") && isCharacterSet(tokens)) {
			return SchemaChange.NOTHING;
		}
		if (tokens.isAt("SET")) {
			return Settings.plan(tokens.takeRest());
		}
		throw Refusals.unsupported(Refusals.shown(sql), "there is one schema: define each object in its own statement");
	}

	private static boolean isCharacterSet(SqlTokens tokens) {
		int position = tokens.position();
		tokens.returnTo(position - 1);
		boolean found = tokens.isAt("CHARACTER");
		tokens.returnTo(position);
		return found;
	}

	private static boolean changesOwner(String sql) {
		SqlTokens tokens = new SqlTokens(sql);
		if (!tokens.skip("ALTER")) {
			return false;
		}
		tokens.next();
		tokens.skip("IF", "EXISTS");
		tokens.skip("ONLY");
		tokens.takeQualifiedName();
		tokens.takeItems();
		return tokens.skip("OWNER", "TO") && !tokens.takeName().isEmpty() && tokens.isAtEnd();
	}

	private static SchemaChange createExtension(SqlTokens tokens) throws SQLException {
		tokens.skip("IF", "NOT", "EXISTS");
		String name = Refusals.requireName(tokens, "CREATE EXTENSION");
		if (!EXTENSIONS.contains(name.toLowerCase(Locale.ROOT))) {
			throw Refusals.unsupported("The extension " + name,
					"there are no extensions: remove the statement, and store the values of its types as TEXT or JSON");
		}
		return SchemaChange.NOTHING;
	}

	/**
	 * All tables are in one schema, so it is not known which of them are meant.
	 */
	private static void requireEmpty(SchemaSession session, String sql) throws SQLException {
		for (StoredObject table : StoredObject.where(session, "type IN ('table', 'view') AND name NOT GLOB 'sqlite_*' "
				+ "AND name NOT GLOB 'dqlite_*' AND name <> 'flyway_schema_history' LIMIT 1")) {
			throw Refusals.unsupported(
					Refusals.shown(sql) + " in a database with tables, such as " + table.name() + ",",
					"there is one schema: use DROP TABLE for each table that is meant");
		}
	}

}
