package io.github.dqlite4j.tool.migration;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import org.jspecify.annotations.Nullable;

/**
 * Runs scripts and collects the problems. If a table can't be created, its columns and
 * constraints are tried one by one, so that each problem is reported separately and later
 * statements find the table.
 */
final class ScriptCheck {

	/**
	 * Flyway also ignores these statements.
	 */
	private static final Set<StatementKind> IGNORED = EnumSet.of(StatementKind.BEGIN, StatementKind.COMMIT,
			StatementKind.ROLLBACK);

	/**
	 * The body of a PostgreSQL function, which contains semicolons.
	 */
	private static final Pattern BODY = Pattern.compile("(\\$\\w*\\$).*?\\1", Pattern.DOTALL);

	/**
	 * The end of a PostgreSQL trigger. In SQLite, END follows the last semicolon.
	 */
	private static final Pattern EXECUTE = Pattern.compile("(EXECUTE\\s+(?:FUNC|PROC)[^;]*).{5};",
			Pattern.CASE_INSENSITIVE);

	private static final String DUMP = "-- PostgreSQL database dump";

	private static final int SHOWN = 80;

	private final Connection connection;

	private final List<Map<String, Object>> problems = new ArrayList<>();

	ScriptCheck(Connection connection) {
		this.connection = connection;
	}

	/**
	 * Return the problems, each with its script, line and SQL.
	 */
	List<Map<String, Object>> problems() {
		return this.problems;
	}

	void run(String name, String script) throws SQLException {
		if (script.contains(DUMP)) {
			report(new Location(name, script, 0, DUMP
				.length()), "This dump can't be used as a script. Copy the running database with"
						+ " 'dqlite restore jdbc:postgresql://...', and print its schema with 'dqlite sql -c .schema'");
			return;
		}
		int first = this.problems.size();
		// replace text without changing any positions
		String text = EXECUTE.matcher(BODY.matcher(script).replaceAll((body) -> body.group().replaceAll("[^\n]", " ")))
			.replaceAll("$1; END;");
		int end = 0;
		for (String sql : SqlParser.split(text)) {
			int start = text.indexOf(sql, end);
			end = start + sql.length();
			SqlStatement statement = SqlParser.parse(sql).get(0);
			if (!IGNORED.contains(statement.kind())) {
				Location location = new Location(name, script, start, end);
				if (statement.words().contains("TABLE") && statement.words().contains("CREATE")) {
					checkTable(location, TableText.parse(sql));
				}
				else {
					SQLException failure = attempt(sql, true);
					if (failure == null && statement.words().contains("VIEW")) {
						failure = attempt(lastView(), true);
					}
					report(location, failure);
				}
			}
		}
		this.problems.subList(first, this.problems.size())
			.sort(Comparator.comparingLong((problem) -> (long) problem.get("line")));
	}

	/**
	 * Return a query on the last view. SQLite checks the definition of a view only when
	 * it is used.
	 */
	private String lastView() throws SQLException {
		try (Statement statement = this.connection.createStatement();
				ResultSet view = statement.executeQuery("SELECT printf('SELECT * FROM \"%w\" LIMIT 0', name)"
						+ " FROM sqlite_schema WHERE type = 'view' ORDER BY rowid DESC LIMIT 1")) {
			return view.next() ? view.getString(1) : "SELECT 1";
		}
	}

	private void checkTable(Location location, TableText table) throws SQLException {
		for (TableText.Part part : table.parts()) {
			if (part.hasUnknownType()) {
				report(location.of(part), "The type is unknown, so the engine converts"
						+ " text that looks like a number: '007' becomes 7. Use TEXT");
			}
		}
		SQLException failure = attempt(table.sql(), true);
		if (failure == null) {
			return;
		}
		@Nullable String[] accepted = table.parts().stream().map(TableText.Part::name).toArray(String[]::new);
		if (table.parts().isEmpty() || attempt(table.with(accepted), false) != null) {
			report(location, failure);
			return;
		}
		int before = this.problems.size();
		// constraints first, because a generated id needs its primary key
		for (boolean columns : new boolean[] { false, true }) {
			for (int i = 0; i < accepted.length; i++) {
				TableText.Part part = table.parts().get(i);
				if ((part.name() != null) == columns) {
					@Nullable String[] candidate = Arrays.copyOf(accepted, accepted.length);
					candidate[i] = part.sql();
					SQLException reason = attempt(table.with(candidate), false);
					report(location.of(part), reason);
					accepted = (reason == null) ? candidate : accepted;
				}
			}
		}
		if (this.problems.size() == before) {
			report(location, failure);
		}
		attempt(table.with(accepted), true);
	}

	private @Nullable SQLException attempt(String sql, boolean keep) throws SQLException {
		this.connection.setAutoCommit(keep);
		try (Statement statement = this.connection.createStatement()) {
			statement.execute(sql);
			return null;
		}
		catch (SQLException ex) {
			return ex;
		}
		finally {
			if (!keep) {
				this.connection.rollback();
			}
		}
	}

	private void report(Location location, @Nullable SQLException failure) {
		if (failure != null) {
			report(location, String.valueOf(failure.getMessage()));
		}
	}

	private void report(Location location, String problem) {
		String line = location.sql().replaceAll("\\s+", " ");
		Map<String, Object> row = new LinkedHashMap<>();
		row.put("script", location.script());
		row.put("line", location.line());
		row.put("sql", (line.length() > SHOWN) ? line.substring(0, SHOWN) + "…" : line);
		row.put("problem", problem);
		this.problems.add(row);
	}

	/**
	 * A part of a script.
	 */
	private record Location(String script, String text, int start, int end) {

		Location of(TableText.Part part) {
			int first = this.start + part.start();
			return new Location(this.script, this.text, first, first + part.sql().length());
		}

		String sql() {
			return this.text.substring(this.start, this.end);
		}

		long line() {
			return this.text.substring(0, this.start).chars().filter((c) -> c == '\n').count() + 1;
		}

	}

}
