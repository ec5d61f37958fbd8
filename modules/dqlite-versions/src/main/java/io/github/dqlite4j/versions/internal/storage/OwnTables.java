package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.SystemTables;
import org.jspecify.annotations.Nullable;

/**
 * Finds, creates and drops the tables that versions only have at times. A table of the
 * application with such a name is left alone.
 *
 * @param database the database of the branch
 */
public record OwnTables(Database database) {

	private static final Pattern EXISTING = Pattern.compile("((?:vc|dolt)_\\w+) already exists");

	/**
	 * Return the names that match a pattern of GLOB, in their order.
	 */
	public List<String> named(String pattern) throws SQLException {
		return this.database.strings("SELECT name FROM sqlite_schema WHERE type = 'table' AND name GLOB ? AND "
				+ SystemTables.CONDITION + " ORDER BY name", pattern);
	}

	/**
	 * Return whether a table exists.
	 */
	public boolean has(String name) throws SQLException {
		return !named(name).isEmpty();
	}

	/**
	 * Create a table.
	 * @param sql its definition
	 * @throws SQLException if the application has taken its name
	 */
	public void create(String name, String sql) throws SQLException {
		if (isTaken(name)) {
			throw taken(name, null);
		}
		this.database.run(sql);
	}

	/**
	 * Return an error of the first definitions, with the remedy if a name was taken.
	 */
	static SQLException explained(SQLException error) {
		Matcher existing = EXISTING.matcher(String.valueOf(error.getMessage()));
		return existing.find() ? taken(existing.group(1), error) : error;
	}

	private static SQLException taken(String name, @Nullable SQLException cause) {
		return new SQLException(
				"Nothing was changed: versions need the name '" + name
						+ "' for this, but the application uses it. Rename that table or view, and try again",
				SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, cause);
	}

	private boolean isTaken(String name) throws SQLException {
		return this.database.exists(
				"SELECT 1 FROM sqlite_schema WHERE name = ? COLLATE NOCASE AND NOT " + SystemTables.CONDITION, name);
	}

	/**
	 * Return a number for a new history, which the application has in none of its names.
	 */
	int nextHistory() throws SQLException {
		int number = 1;
		for (String table : named("vc_d_*")) {
			number = Math.max(number, Integer.parseInt(table.substring("vc_d_".length())) + 1);
		}
		while (this.database.exists("SELECT 1 FROM sqlite_schema WHERE lower(name) GLOB 'vc_[cdhimsuwx]_' || ? AND NOT "
				+ SystemTables.CONDITION, number)) {
			number++;
		}
		return number;
	}

	/**
	 * Drop the tables that match some patterns.
	 * @return whether there were any
	 */
	public boolean drop(String... patterns) throws SQLException {
		List<String> drops = new ArrayList<>();
		for (String pattern : patterns) {
			named(pattern).forEach((table) -> drops.add("DROP TABLE " + Database.quote(table)));
		}
		if (!drops.isEmpty()) {
			this.database.define(drops);
		}
		return !drops.isEmpty();
	}

}
