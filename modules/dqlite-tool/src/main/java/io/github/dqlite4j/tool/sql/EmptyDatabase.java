package io.github.dqlite4j.tool.sql;

import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.DatabaseDump;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.DqliteDataSource;

/**
 * A database exists as soon as a client names it, so a wrong name only shows as missing
 * tables.
 */
final class EmptyDatabase {

	private static final int MOST_NAMED = 10;

	private EmptyDatabase() {
	}

	/**
	 * Return a sentence that names the databases with tables, if the chosen one has none.
	 */
	static Optional<String> hint(ConnectionOptions options) {
		try {
			List<String> others = isEmpty(options) ? withTables(options) : List.of();
			return others.isEmpty() ? Optional.empty() : Optional.of("The database '" + options.database()
					+ "' is empty. To use another one, give --database: " + String.join(", ", others));
		}
		catch (SQLException | IOException | IllegalArgumentException ex) {
			// a reader may not list the databases, and the hint must not hide the actual
			// error
			return Optional.empty();
		}
	}

	private static List<String> withTables(ConnectionOptions options) throws SQLException, IOException {
		List<String> names = new ArrayList<>();
		try (DatabaseDump leader = DatabaseDump.open(Cluster.shared(options), false,
				Deadline.after(options.leaderTimeout()))) {
			for (String name : new TreeSet<>(leader.databases().orElse(List.of()))) {
				if (names.size() < MOST_NAMED && !name.startsWith(".")
						&& !isEmpty(options.toBuilder().database(name).build())) {
					names.add(name);
				}
			}
		}
		return names;
	}

	private static boolean isEmpty(ConnectionOptions options) throws SQLException {
		try (Connection connection = new DqliteDataSource(options).getConnection();
				ResultSet tables = connection.getMetaData()
					.getTables(null, null, "%", new String[] { "TABLE", "VIEW" })) {
			return !tables.next();
		}
	}

}
