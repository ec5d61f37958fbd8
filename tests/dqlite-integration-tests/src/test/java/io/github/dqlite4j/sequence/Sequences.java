package io.github.dqlite4j.sequence;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Takes values from sequences.
 */
final class Sequences {

	private Sequences() {
	}

	static long next(Connection connection, String sequence) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement("select nextval(?)")) {
			statement.setString(1, sequence);
			try (ResultSet rows = statement.executeQuery()) {
				rows.next();
				return rows.getLong(1);
			}
		}
	}

	static List<Long> next(Connection connection, String sequence, int count) throws SQLException {
		List<Long> values = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			values.add(next(connection, sequence));
		}
		return values;
	}

}
