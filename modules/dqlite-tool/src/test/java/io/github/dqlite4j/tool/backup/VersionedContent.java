package io.github.dqlite4j.tool.backup;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.testing.Sql;

/**
 * A database with versions and a table {@code t}, as its users see it.
 *
 * @param url its URL without options
 */
record VersionedContent(String url) {

	Connection connect(String branch) throws SQLException {
		return DriverManager.getConnection(this.url + "?versions=true&branch=" + branch);
	}

	void run(String branch, String... statements) throws SQLException {
		try (Connection connection = connect(branch)) {
			Sql.execute(connection, statements);
		}
	}

	List<String> query(String branch, String sql) throws SQLException {
		try (Connection connection = connect(branch)) {
			return rows(connection, sql);
		}
	}

	List<String> branches() throws SQLException {
		return query("main", "SELECT name FROM dolt_branches ORDER BY name");
	}

	List<String> tags() throws SQLException {
		return query("main", "SELECT tag_name FROM dolt_tags ORDER BY tag_name");
	}

	/**
	 * Return the branches and tags, and the rows, status, log, history, blame and
	 * conflicts of each branch.
	 */
	List<String> everything() throws SQLException {
		List<String> lines = new ArrayList<>(query("main", "SELECT * FROM dolt_branches ORDER BY name"));
		lines.addAll(query("main", "SELECT * FROM dolt_tags ORDER BY tag_name"));
		for (String branch : branches()) {
			try (Connection connection = connect(branch)) {
				for (String table : List.of("t", "dolt_status", "dolt_log", "dolt_history_t", "dolt_blame_t",
						"dolt_conflicts", "dolt_merge_status")) {
					rows(connection, "SELECT * FROM " + table).stream()
						.sorted()
						.forEach((row) -> lines.add(branch + " " + table + ": " + row));
				}
			}
		}
		return lines;
	}

	private static List<String> rows(Connection connection, String sql) throws SQLException {
		List<String> rows = new ArrayList<>();
		try (Statement statement = connection.createStatement(); ResultSet result = statement.executeQuery(sql)) {
			while (result.next()) {
				List<String> cells = new ArrayList<>();
				for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
					cells.add(result.getString(i));
				}
				rows.add(String.join(" ", cells));
			}
		}
		return rows;
	}

}
