package io.github.dqlite4j.jdbc.internal.definitions.steps;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.internal.syntax.InvisibleCharacters;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.TableAction;
import io.github.dqlite4j.jdbc.internal.text.DialectAdvice;

/**
 * Creates the errors for definitions. Nothing has changed when one is thrown.
 */
public final class Refusals {

	/**
	 * What to write instead of a function or procedure.
	 */
	public static final String NO_FUNCTIONS = "there are no stored functions, except trigger functions that only raise errors, or only set a column to the "
			+ "current time. Move the code into the application, or into a trigger: CREATE TRIGGER name AFTER UPDATE ON "
			+ "table BEGIN statement; END";

	/**
	 * Without the lock, two refreshes would not delete each other's new rows.
	 */
	private static final String REFRESH = "To refresh it, run SELECT pg_advisory_xact_lock(hashtext('name')), DELETE and INSERT … SELECT in one transaction";

	private Refusals() {
	}

	/**
	 * Return the error for a construct that has no equivalent.
	 * @param construct its name, or its text
	 * @param remedy what to write instead
	 */
	public static SQLException unsupported(String construct, String remedy) {
		return SqlErrors.syntax(construct + " is not supported. " + DialectAdvice.sentence(remedy),
				SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
	}

	/**
	 * Return the error for a statement of which only the first words were read.
	 */
	public static SQLException of(String command, String sql) {
		Doubt invisible = InvisibleCharacters.in(sql);
		if (invisible != null) {
			return invisible.refusal();
		}
		return switch (command) {
			case "DO" -> unsupported("A DO block that is not in PL/pgSQL", "write its statements one by one");
			case "CREATE PROCEDURE", "CREATE ALIAS", "CREATE RULE", "CREATE EVENT", "CREATE AGGREGATE",
					"CREATE OPERATOR", "CREATE LANGUAGE" ->
				unsupported(command, NO_FUNCTIONS);
			case "CREATE MATERIALIZED" -> unsupported("A materialized view",
					"use CREATE VIEW, or CREATE TABLE name AS SELECT … for a table that the application refreshes. "
							+ REFRESH);
			case "REFRESH MATERIALIZED VIEW", "ALTER MATERIALIZED" ->
				unsupported(command, "there are no materialized views: use a table. " + REFRESH);
			case "VACUUM with options" -> unsupported(Place.shown(sql),
					"write VACUUM for the whole database, and ANALYZE name for the statistics of a table");
			case "ANALYZE with options", "REINDEX with options" -> unsupported(Place.shown(sql),
					"write " + command.split(" ")[0] + " alone, or with the name of one table or index");
			case "A word before SEQUENCE" ->
				unsupported(command, "every sequence lasts until it is dropped: remove that word");
			case "DISCARD" -> unsupported(command,
					"a session has nothing to discard but its temporary tables: drop those, or remove the statement");
			case "CREATE RECURSIVE VIEW" -> unsupported(command, "write CREATE VIEW name AS WITH RECURSIVE …");
			case "ALTER VIEW" -> unsupported(command, "use CREATE OR REPLACE VIEW, or DROP VIEW and CREATE VIEW");
			case "ALTER TRIGGER", "ALTER FUNCTION" -> unsupported(command, "drop it and create it again");
			case "CREATE POLICY" ->
				unsupported(command, "there are no users: put the condition into the queries, or into a view");
			case "PARTITION OF" -> unsupported(command, "a table has no partitions: keep all rows in one table");
			case "CREATE TABLE with LIKE" -> unsupported(command, "repeat the columns, or copy them without their "
					+ "constraints: CREATE TABLE name AS SELECT * FROM other WHERE false");
			case "CREATE SCHEMA with definitions" ->
				unsupported(Place.shown(sql), "define each object in its own statement");
			case "ALTER SCHEMA with RENAME" -> unsupported(Place.shown(sql), "restore a backup under the new name");
			default -> unsupported(command, "there are no such objects: remove the statement if nothing depends on it");
		};
	}

	/**
	 * Return the error for an action of ALTER TABLE that the driver does not have.
	 */
	public static SQLException of(TableAction.Unknown action) {
		Doubt invisible = InvisibleCharacters.in(action.place().sql());
		if (invisible != null) {
			return SqlErrors.syntax(invisible.message(), SqlState.SYNTAX_ERROR);
		}
		String words = action.words();
		String remedy = switch (words) {
			case "DISABLE TRIGGER" ->
				"drop a trigger and create it again afterwards, all in one transaction. To check foreign keys only at the commit, run PRAGMA defer_foreign_keys = ON";
			case "ENABLE ROW", "FORCE ROW" -> "there are no users. Filter the rows in the application, or in a view";
			case "SET SCHEMA" -> "write it as a statement of its own";
			default -> action.place().text().matches("(?is).*\\s(DROP|SET)\\s+EXPRESSION\\b.*")
					? "add a new column, fill it with UPDATE, and drop the generated one"
					: words.matches("(ATTACH|DETACH|(NO )?INHERIT|PARTITION)\\b.*")
							? "there are no partitions and no inheritance. Use one table with an index" : null;
		};
		if (action.place().text().matches("(?is).*\\sDELETE\\s+SET\\s+(NULL|DEFAULT)\\s*\\(.*")) {
			remedy = "ON DELETE takes no list of columns. Remove the action, and set them in a trigger BEFORE DELETE on the parent";
		}
		if (remedy != null) {
			return new SQLFeatureNotSupportedException(
					"ALTER TABLE … " + action.place().text() + " is not supported: " + remedy, SqlState.NOT_SUPPORTED);
		}
		return SqlErrors.syntax("syntax error in the action '" + action.place().text()
				+ "' of ALTER TABLE. It can ADD, DROP, ALTER, " + "MODIFY, CHANGE and RENAME columns and constraints",
				SqlState.SYNTAX_ERROR);
	}

}
