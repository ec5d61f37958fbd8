package io.github.dqlite4j.jdbc.internal.definitions.types;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.definitions.model.StoredDefinitions;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Identifier;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Runs CREATE and DROP EXTENSION. An extension is only remembered, for the scripts that
 * ask for it.
 * <p>
 * {@code CREATE EXTENSION pgcrypto} becomes
 * {@code INSERT INTO main.dqlite_definition VALUES ('extension', 'pgcrypto', …)}.
 */
public final class Extensions {

	/**
	 * Extensions that bring no type with a meaning of its own. A function of theirs that
	 * is missing causes an error where it is called.
	 */
	public static final Set<String> AVAILABLE = Set.of("plpgsql", "pgcrypto", "uuid-ossp", "citext", "moddatetime",
			"pg_trgm", "btree_gin", "btree_gist", "unaccent", "fuzzystrmatch", "tablefunc", "pg_stat_statements",
			"pg_uuidv7", "adminpack", "intarray", "pgstattuple", "pg_buffercache", "pg_prewarm");

	/**
	 * The other extensions that come with PostgreSQL, so that a script can count on them.
	 */
	private static final Set<String> BUNDLED = Set.of("amcheck", "autoinc", "bloom", "cube", "dblink", "dict_int",
			"dict_xsyn", "earthdistance", "file_fdw", "hstore", "insert_username", "intagg", "isn", "lo", "ltree",
			"old_snapshot", "pageinspect", "pg_freespacemap", "pg_logicalinspect", "pg_surgery", "pg_visibility",
			"pg_walinspect", "pgrowlocks", "postgres_fdw", "refint", "seg", "sslinfo", "tcn", "tsm_system_rows",
			"tsm_system_time", "xml2");

	private static final String KIND = "extension";

	private static final String CREATE = "CREATE EXTENSION ";

	private Extensions() {
	}

	public static SchemaChange planCreate(String written) throws SQLException {
		String name = written.toLowerCase(Locale.ROOT);
		if (!AVAILABLE.contains(name)) {
			throw Refusals.unsupported("The extension " + written,
					"there are no extensions: remove the statement, and store the values of its types as TEXT or JSON");
		}
		String definition = CREATE + Quoting.name(name);
		return (session) -> {
			StoredDefinitions stored = new StoredDefinitions(session, KIND);
			if (!stored.all().contains(definition)) {
				stored.put(name, definition);
			}
		};
	}

	/**
	 * Return whether an extension is missing both here and in a PostgreSQL to which
	 * nobody has added it.
	 */
	public static boolean isOfThirdParty(String written) {
		String name = written.toLowerCase(Locale.ROOT);
		return !AVAILABLE.contains(name) && !BUNDLED.contains(name);
	}

	public static void drop(Definition.Drop drop, SchemaSession session) throws SQLException {
		for (String name : drop.texts()) {
			new StoredDefinitions(session, KIND).remove(name);
		}
	}

	public static List<String> created(SchemaSession session) throws SQLException {
		return Stream
			.concat(Stream.of("plpgsql"),
					new StoredDefinitions(session, KIND).all()
						.stream()
						.map((sql) -> Identifier.parse(sql.substring(CREATE.length())).text()))
			.toList();
	}

}
