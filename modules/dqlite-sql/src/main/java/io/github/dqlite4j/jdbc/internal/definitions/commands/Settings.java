package io.github.dqlite4j.jdbc.internal.definitions.commands;

import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.internal.catalog.WriteEffectQueries;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.values.Difference;

/**
 * Runs SET. There are no such settings, so one is accepted if it can't affect data, or
 * asks for what the driver does anyway.
 */
public final class Settings {

	private static final Set<String> WITHOUT_EFFECT = Set.of("SEARCH_PATH", "SCHEMA", "SCHEMA_SEARCH_PATH",
			"CHECK_FUNCTION_BODIES", "XMLOPTION", "CLIENT_MIN_MESSAGES", "ROW_SECURITY", "DEFAULT_TABLESPACE",
			"DEFAULT_TABLE_ACCESS_METHOD", "DEFAULT_WITH_OIDS", "DEFAULT_TOAST_COMPRESSION", "ESCAPE_STRING_WARNING",
			"WORK_MEM", "MAINTENANCE_WORK_MEM", "MAX_PARALLEL_MAINTENANCE_WORKERS", "SYNCHRONOUS_COMMIT",
			"APPLICATION_NAME", "ROLE", "AUTHORIZATION", "UNIQUE_CHECKS", "SQL_NOTES", "SQL_LOG_BIN",
			"SQL_SAFE_UPDATES", "SQL_REQUIRE_PRIMARY_KEY", "DEFAULT_STORAGE_ENGINE", "STORAGE_ENGINE", "GTID_PURGED",
			"COLLATION_CONNECTION", "CHARACTER_SET_RESULTS", "DB_CLOSE_DELAY", "MODE");

	private static final Set<String> TIMEOUTS = Set.of("STATEMENT_TIMEOUT", "LOCK_TIMEOUT", "TRANSACTION_TIMEOUT",
			"IDLE_IN_TRANSACTION_SESSION_TIMEOUT", "LOCK_WAIT_TIMEOUT", "INNODB_LOCK_WAIT_TIMEOUT",
			"DEFAULT_LOCK_TIMEOUT");

	private static final Set<String> ENCODINGS = Set.of("CLIENT_ENCODING", "NAMES", "CHARSET", "CHARACTER_SET_CLIENT");

	private static final Set<String> OFF = Set.of("0", "OFF", "FALSE");

	private Settings() {
	}

	public static SchemaChange plan(Definition.SetConstraints constraints) {
		return constraints.deferred() ? Settings::deferKeys : Settings::requireValidKeys;
	}

	public static SchemaChange plan(Definition.Settings settings) throws SQLException {
		SchemaChange change = SchemaChange.NOTHING;
		for (Definition.Setting setting : settings.settings()) {
			SchemaChange next = plan(setting.name(), setting.written(), setting.value());
			change = (next != SchemaChange.NOTHING) ? next : change;
		}
		return change;
	}

	private static SchemaChange plan(String name, String written, String text) throws SQLException {
		String value = text.toUpperCase(Locale.ROOT);
		// a dump saves settings in variables, and restores them at its end
		boolean restores = written.startsWith("@") || value.equals("DEFAULT");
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
			require(restores || value.equals("LOCAL") || value.equals("SYSTEM") || isOwnZone(text), name, written,
					"local times are those of the JVM, which is in " + ZoneId.systemDefault()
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
			if (!restores && !written.matches("(?i)(ISO|MDY|DMY|YMD|US|(NON)?EURO(PEAN)?|['\", ])++")) {
				return (session) -> Refusals.warn("SET datestyle " + written,
						"a date as a text is always like 2026-11-21: use to_char");
			}
		}
		else if (TIMEOUTS.contains(name)) {
			// each dump of PostgreSQL turns them off with 0
			if (!restores && !value.matches("0++ *+[A-Z]*+")) {
				Difference.TIMEOUT_SETTING.appliesTo("SET " + name.toLowerCase(Locale.ROOT));
			}
		}
		else if (name.equals("SQL_MODE")) {
			require(!value.matches(".*(EMPTY_STRING_IS_NULL|ORACLE).*"), name, written, "remove the statement");
		}
		else {
			require(WITHOUT_EFFECT.contains(name) || restores || name.equals("AUTOCOMMIT"), name, written,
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

	private static void deferKeys(SchemaSession session) throws SQLException {
		if (!session.isAlone()) {
			session.executeStored(List.of("PRAGMA defer_foreign_keys = ON"));
		}
	}

	/**
	 * The keys stay deferred, because SQLite would forget the violations otherwise.
	 */
	private static void requireValidKeys(SchemaSession session) throws SQLException {
		if (!session.texts("SELECT * FROM pragma_defer_foreign_keys").contains("1")) {
			return;
		}
		for (String table : session.texts("SELECT \"table\" FROM pragma_foreign_key_check LIMIT 1")) {
			throw new SQLIntegrityConstraintViolationException(
					"A row of " + table + " refers to one that does not exist", SqlState.FOREIGN_KEY_VIOLATION);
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
		deferKeys(session);
	}

}
