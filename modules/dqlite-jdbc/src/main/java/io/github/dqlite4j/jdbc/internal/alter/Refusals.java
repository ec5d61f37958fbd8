package io.github.dqlite4j.jdbc.internal.alter;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Set;

import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * The errors for actions of ALTER TABLE that the driver does not have.
 */
final class Refusals {

	private Refusals() {
	}

	static SQLException of(String action) {
		String remedy = remedy(new SqlTokens(action));
		if (remedy != null) {
			return new SQLFeatureNotSupportedException("ALTER TABLE … " + action + " is not supported: " + remedy,
					SqlExceptions.NOT_SUPPORTED);
		}
		return SqlExceptions.syntax("syntax error in the action '" + action
				+ "' of ALTER TABLE. It can ADD, DROP, ALTER, " + "MODIFY, CHANGE and RENAME columns and constraints",
				"42601");
	}

	private static @Nullable String remedy(SqlTokens tokens) {
		if (tokens.isAt("DISABLE", "TRIGGER")) {
			return "drop a trigger and create it again afterwards. To check foreign keys only at the commit, run "
					+ "PRAGMA defer_foreign_keys = ON";
		}
		if (tokens.isAt("ENABLE", "ROW") || tokens.isAt("FORCE", "ROW")) {
			return "there are no users. Filter the rows in the application, or in a view";
		}
		if (tokens.isAt("SET", "SCHEMA")) {
			return "there is only one schema. Remove the statement";
		}
		if (tokens.isAny(Set.of("ATTACH", "DETACH", "INHERIT", "PARTITION"))) {
			return "there are no partitions and no inheritance. Use one table with an index";
		}
		if (tokens.skip("ADD") && (tokens.skip("EXCLUDE")
				|| tokens.skip("CONSTRAINT") && !tokens.takeName().isEmpty() && tokens.isAt("EXCLUDE"))) {
			return "use a unique index, or a trigger that raises an error";
		}
		return null;
	}

}
