package io.github.dqlite4j.jdbc.internal.definitions.commands;

import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.internal.catalog.WriteEffectQueries;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ForeignKeyChecks;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Judges a SET. The connection obeys the search path and the {@link #TIMEOUTS}. Any other
 * setting is accepted only if it changes no answer and no guarantee, or asks for what the
 * driver does anyway.
 */
public final class Settings {

	/**
	 * The limits of a statement, and of its wait for a lock, in all spellings.
	 */
	public static final Set<String> TIMEOUTS = Set.of("STATEMENT_TIMEOUT", "LOCK_TIMEOUT", "LOCK_WAIT_TIMEOUT",
			"INNODB_LOCK_WAIT_TIMEOUT", "DEFAULT_LOCK_TIMEOUT");

	private static final Set<String> WITHOUT_EFFECT = Set.of("SEARCH_PATH", "SCHEMA", "SCHEMA_SEARCH_PATH",
			"CHECK_FUNCTION_BODIES", "XMLOPTION", "CLIENT_MIN_MESSAGES", "ROW_SECURITY", "DEFAULT_TABLESPACE",
			"DEFAULT_TABLE_ACCESS_METHOD", "DEFAULT_TOAST_COMPRESSION", "ESCAPE_STRING_WARNING", "WORK_MEM",
			"MAINTENANCE_WORK_MEM", "MAX_PARALLEL_MAINTENANCE_WORKERS", "SYNCHRONOUS_COMMIT", "APPLICATION_NAME",
			"UNIQUE_CHECKS", "SQL_NOTES", "SQL_LOG_BIN", "DEFAULT_STORAGE_ENGINE", "STORAGE_ENGINE", "GTID_PURGED",
			"COLLATION_CONNECTION", "CHARACTER_SET_RESULTS", "DB_CLOSE_DELAY");

	/**
	 * The settings that can only be turned off, each with what to do instead.
	 */
	private static final Map<String, String> ALWAYS_OFF = Map.of("TRANSACTION_TIMEOUT",
			"limit a transaction with @Transactional(timeout), or its statements with SET statement_timeout",
			"IDLE_IN_TRANSACTION_SESSION_TIMEOUT",
			"remove the statement. The node's idle-transaction-timeout ends an idle transaction that holds locks",
			"DEFAULT_WITH_OIDS", "give each table a primary key, and remove the statement", "SQL_SAFE_UPDATES",
			"nothing stops a write without a condition: remove the statement", "SQL_REQUIRE_PRIMARY_KEY",
			"nothing stops a table without a primary key: remove the statement");

	private static final Set<String> ENCODINGS = Set.of("CLIENT_ENCODING", "NAMES", "CHARSET", "CHARACTER_SET_CLIENT");

	private static final Set<String> OFF = Set.of("0", "OFF", "FALSE");

	private Settings() {
	}

	public static SchemaChange plan(Definition.Settings settings) throws SQLException {
		SchemaChange change = SchemaChange.NOTHING;
		for (Definition.Setting setting : settings.settings()) {
			SchemaChange next = plan(setting);
			change = (next != SchemaChange.NOTHING) ? next : change;
		}
		return change;
	}

	/**
	 * Return whether a setting gets its first value again. A dump saves settings in
	 * variables, and restores them at its end.
	 */
	public static boolean restores(Definition.Setting setting) {
		return setting.written().startsWith("@") || setting.value().equalsIgnoreCase("DEFAULT");
	}

	private static SchemaChange plan(Definition.Setting setting) throws SQLException {
		String name = setting.name();
		String written = setting.written();
		String value = setting.value().toUpperCase(Locale.ROOT);
		boolean restores = restores(setting);
		if (name.equals("FOREIGN_KEY_CHECKS") || name.equals("REFERENTIAL_INTEGRITY")) {
			return OFF.contains(value) ? Settings::suspendKeys : SchemaChange.NOTHING;
		}
		if (name.equals("AUTOCOMMIT") && OFF.contains(value)) {
			return (session) -> require(!session.isAlone(), name, written, "begin a transaction with BEGIN");
		}
		if (name.startsWith("@")) {
			require(written.startsWith("@@"), name, written,
					"there are no variables: put the value or its query where the variable is used");
		}
		else if (name.equals("TIMEZONE") || name.equals("TIME_ZONE")) {
			require(restores || value.equals("LOCAL") || value.equals("SYSTEM") || isOwnZone(setting.value()), name,
					written, "local times are those of the JVM, which is in " + ZoneId.systemDefault()
							+ ": remove the statement, or start the JVM with -Duser.timezone");
		}
		else if (ENCODINGS.contains(name)) {
			require(restores || value.matches("UTF-?8(MB[34])?|UNICODE"), name, written,
					"all text is Unicode: save the script as UTF-8, and remove the statement");
		}
		else if (name.equals("STANDARD_CONFORMING_STRINGS")) {
			require(!OFF.contains(value), name, written,
					"a backslash is only an escape in E'…': write the texts that way, and remove the statement");
		}
		else if (name.equals("DATESTYLE")) {
			require(restores || written.matches("(?i)(ISO|MDY|DMY|YMD|US|(NON)?EURO(PEAN)?|['\", ])++"), name, written,
					"a date as a text is always like 2026-11-21: use to_char");
		}
		else if (ALWAYS_OFF.containsKey(name)) {
			// each dump of PostgreSQL turns the timeouts off with 0
			require(restores || OFF.contains(value) || value.matches("0++ *+[A-Z]*+"), name, written,
					ALWAYS_OFF.get(name));
		}
		else if (name.equals("ROLE") || name.endsWith("AUTHORIZATION")) {
			require(restores || name.equals("ROLE") && value.equals("NONE"), name, written,
					"there are no users, so the connection would keep all its rights: remove the statement, "
							+ "and connect as a reader to forbid writes");
		}
		else if (name.equals("MODE")) {
			require(value.matches("POSTGRESQL|MYSQL|MARIADB|REGULAR|STRICT|LEGACY"), name, written,
					"statements follow the rules of PostgreSQL: remove the statement");
		}
		else if (name.equals("SQL_MODE")) {
			require(!value.matches(".*(EMPTY_STRING_IS_NULL|ORACLE).*"), name, written, "remove the statement");
		}
		else {
			require(WITHOUT_EFFECT.contains(name) || TIMEOUTS.contains(name) || restores || name.equals("AUTOCOMMIT"),
					name, written,
					"there is no such setting: remove the statement if the script does not depend on it");
		}
		return SchemaChange.NOTHING;
	}

	private static void require(boolean accepted, String name, String value, String remedy) throws SQLException {
		if (!accepted) {
			throw Refusals.unsupported(Place.shown("SET " + name + " " + value), remedy);
		}
	}

	private static boolean isOwnZone(String name) {
		try {
			// PostgreSQL reads the sign of UTC+7 the other way round
			return !name.matches("(?i)(UTC|GMT)[-+].*") && ZoneId.of(name.equalsIgnoreCase("UTC") ? "UTC" : name)
				.getRules()
				.equals(ZoneId.systemDefault().getRules());
		}
		catch (DateTimeException ex) {
			return false;
		}
	}

	/**
	 * Foreign keys can't be turned off in a transaction, only be checked at its end.
	 * Their actions would still delete or change rows that the script means to keep.
	 */
	private static void suspendKeys(SchemaSession session) throws SQLException {
		for (String table : session.texts(WriteEffectQueries.TABLES_CHANGED_BY_KEYS)) {
			if (!session.rows("SELECT 1 FROM main." + Quoting.name(table) + " LIMIT 1").isEmpty()) {
				throw Refusals.unsupported("Turning foreign keys off while those of " + table + " can change its rows",
						"write PRAGMA defer_foreign_keys = ON to check them at the commit; ON DELETE and ON UPDATE "
								+ "still apply");
			}
		}
		if (!session.isAlone()) {
			session.executeStored(List.of(ForeignKeyChecks.DEFER));
		}
	}

}
