package io.github.dqlite4j.chaos.workload;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.chaos.check.Access.Append;

/**
 * The SQL of the lists.
 */
final class ListStatements {

	static final String SELECT = "SELECT elements FROM list WHERE id = ?";

	private static final Pattern REFUSAL = Pattern.compile("the list is \\[([0-9,]*)]");

	private ListStatements() {
	}

	static void create(Client client) {
		client.prepare("CREATE TABLE IF NOT EXISTS fence (passed INTEGER NOT NULL)", "INSERT INTO fence VALUES (0)",
				"CREATE TABLE IF NOT EXISTS list (id INTEGER PRIMARY KEY, elements TEXT NOT NULL)",
				"CREATE TABLE IF NOT EXISTS refusal (list INTEGER NOT NULL)",
				"CREATE TRIGGER IF NOT EXISTS refuse AFTER INSERT ON refusal BEGIN SELECT RAISE(ABORT, 'the list is ['"
						+ " || coalesce((SELECT elements FROM list WHERE id = new.list), '') || ']'); END");
	}

	static void append(Connection connection, Append append) throws SQLException {
		try (PreparedStatement upsert = connection.prepareStatement("INSERT INTO list (id, elements) VALUES (?, ?) "
				+ "ON CONFLICT (id) DO UPDATE SET elements = elements || ',' || excluded.elements")) {
			upsert.setInt(1, append.list());
			upsert.setString(2, Long.toString(append.element()));
			upsert.executeUpdate();
		}
	}

	/**
	 * Read a list with a query.
	 */
	static List<Long> select(Connection connection, int list) throws SQLException {
		return query(connection, SELECT, list);
	}

	/**
	 * Take the write lock and read a list.
	 */
	static List<Long> selectForUpdate(Connection connection, int list) throws SQLException {
		return query(connection, SELECT + " FOR UPDATE", list);
	}

	/**
	 * Read a list with a write that changes nothing.
	 */
	static List<Long> touch(Connection connection, int list) throws SQLException {
		return query(connection, "UPDATE list SET elements = elements WHERE id = ? RETURNING elements", list);
	}

	/**
	 * Read a list from the error of a write, as a duplicate key tells that a row exists.
	 */
	static List<Long> provoke(Connection connection, int list) throws SQLException {
		try (PreparedStatement insert = connection.prepareStatement("INSERT INTO refusal VALUES (?)")) {
			insert.setInt(1, list);
			insert.executeUpdate();
		}
		catch (SQLException ex) {
			Matcher refusal = REFUSAL.matcher(String.valueOf(ex.getMessage()));
			if (String.valueOf(ex.getSQLState()).startsWith("23") && refusal.find()) {
				return parse(refusal.group(1));
			}
			throw ex;
		}
		throw new IllegalStateException("A write succeeded although its trigger refuses it");
	}

	private static List<Long> query(Connection connection, String sql, int list) throws SQLException {
		try (PreparedStatement query = connection.prepareStatement(sql)) {
			query.setInt(1, list);
			try (ResultSet rows = query.executeQuery()) {
				return rows.next() ? parse(rows.getString(1)) : List.of();
			}
		}
	}

	static Map<Integer, List<Long>> all(Connection connection) throws SQLException {
		Map<Integer, List<Long>> lists = new HashMap<>();
		try (PreparedStatement query = connection.prepareStatement("SELECT id, elements FROM list");
				ResultSet rows = query.executeQuery()) {
			while (rows.next()) {
				lists.put(rows.getInt(1), parse(rows.getString(2)));
			}
		}
		return lists;
	}

	static List<Long> parse(String elements) {
		return elements.isEmpty() ? List.of() : Arrays.stream(elements.split(",")).map(Long::valueOf).toList();
	}

}
