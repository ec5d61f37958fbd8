package io.github.dqlite4j.flyway;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.sql.SqlParser;

/**
 * The pragmas of a connection that change what statements do. A pool does not reset them,
 * so one that a migration has set would apply to some requests of the application.
 */
final class Pragmas {

	private static final List<String> NAMES = List.of("foreign_keys", "legacy_alter_table", "recursive_triggers",
			"query_only", "reverse_unordered_selects", "trusted_schema", "case_sensitive_like");

	private static final String QUERY = NAMES.stream()
		.map((name) -> name.equals("case_sensitive_like") ? "'a' NOT LIKE 'A'" : "(SELECT * FROM pragma_" + name + ")")
		.collect(Collectors.joining(", ", SqlParser.VERBATIM + " SELECT ", ""));

	private final Connection connection;

	private final List<Boolean> original;

	/**
	 * Remember the present values.
	 */
	Pragmas(Connection connection) throws SQLException {
		this.connection = connection;
		boolean autoCommit = connection.getAutoCommit();
		connection.setAutoCommit(true);
		this.original = read();
		connection.setAutoCommit(autoCommit);
	}

	/**
	 * Set the values again. If that fails, the connection is aborted, so that nobody else
	 * gets it.
	 */
	void restore() throws SQLException {
		if (this.connection.isClosed()) {
			return;
		}
		try (Statement statement = this.connection.createStatement()) {
			boolean autoCommit = this.connection.getAutoCommit();
			if (!autoCommit) {
				MigrationLock.discardTransaction(this.connection);
			}
			List<Boolean> present = read();
			for (int i = 0; i < NAMES.size(); i++) {
				if (!present.get(i).equals(this.original.get(i))) {
					statement.execute("PRAGMA " + NAMES.get(i) + " = " + (this.original.get(i) ? "ON" : "OFF"));
				}
			}
			this.connection.setAutoCommit(autoCommit);
		}
		catch (SQLException ex) {
			// the migrations are done, and their result stands
			this.connection.abort(Runnable::run);
		}
	}

	private List<Boolean> read() throws SQLException {
		List<Boolean> values = new ArrayList<>();
		try (Statement statement = this.connection.createStatement(); ResultSet row = statement.executeQuery(QUERY)) {
			row.next();
			for (int i = 1; i <= NAMES.size(); i++) {
				values.add(row.getBoolean(i));
			}
		}
		return values;
	}

}
