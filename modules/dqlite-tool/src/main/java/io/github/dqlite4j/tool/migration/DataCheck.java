package io.github.dqlite4j.tool.migration;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.hook.CatalogAdditions;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.internal.translation.queries.UnmarkedViews;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.tool.cli.Progress;
import io.github.dqlite4j.tool.internal.findings.Finding;
import org.sqlite.SQLiteErrorCode;

/**
 * Checks the tables and views of a database, on a cluster or in a SQLite file.
 */
final class DataCheck {

	/**
	 * Leaves out what belongs to SQLite or the driver, and the history of a database with
	 * versions.
	 */
	private static final String OBJECTS = SqlParser.asStored("""
			SELECT name, sql FROM sqlite_schema WHERE type = '%s' AND name NOT GLOB 'sqlite_*'
			AND name NOT IN ('dqlite_sequence', 'dqlite_definition', 'vc_dqlite_event')
			AND sql NOT LIKE 'CREATE VIRTUAL %%' AND NOT
			""" + CatalogAdditions.OF_VERSIONS + " ORDER BY name");

	private final Connection connection;

	private final int examples;

	private int tables;

	private long rows;

	/**
	 * Create a check.
	 * @param examples the most examples to keep of each problem
	 */
	DataCheck(Connection connection, int examples) {
		this.connection = connection;
		this.examples = examples;
	}

	List<Finding> run(Progress progress) throws SQLException {
		List<Finding> findings = new ArrayList<>();
		for (Map.Entry<String, String> table : definitions("table").entrySet()) {
			List<String> attached = indexesAndTriggers(table.getKey());
			TableCheck check = new TableCheck(table.getKey(), table.getValue(), attached, this.examples);
			this.rows += check.run(this.connection, progress);
			this.tables++;
			findings.addAll(check.findings());
			for (String notice : new Table(table.getValue(), attached).spellingUses().comparedTexts()) {
				findings.add(dialect(table.getKey(), notice));
			}
		}
		Catalog catalog = new StoredCatalog(this.connection);
		for (Map.Entry<String, String> view : definitions("view").entrySet()) {
			Finding finding = new Finding("view", view.getKey(), null,
					(count) -> "the view has " + Finding.counted(count, "string") + " in double quotes");
			for (SqlToken string : doubleQuotedStrings(view.getValue())) {
				if (finding.occurs(this.examples)) {
					finding.add(Map.of(), string.name(), "No column has the name " + Finding.show(string.name())
							+ ", so it is taken as a text. Correct the name, or write it in single quotes");
				}
			}
			if (finding.count() > 0) {
				findings.add(finding);
			}
			String notice = UnmarkedViews.notice(view.getKey(), catalog);
			if (notice != null) {
				findings.add(dialect(view.getKey(), notice));
			}
		}
		return findings;
	}

	/**
	 * Return the problem of a view, or of a table's stored SQL, that may have been
	 * written for the rules of SQLite.
	 * @param notice the reason and the remedy
	 */
	private static Finding dialect(String name, String notice) {
		Finding finding = new Finding("dialect", name, null, (count) -> "a definition depends on the dialect");
		finding.occurs(1);
		finding.add(Map.of(), name, notice);
		return finding;
	}

	boolean isEmpty() {
		return this.tables == 0;
	}

	/**
	 * Return how much was checked.
	 */
	String extent() {
		return "Tables: " + this.tables + ", rows: " + this.rows;
	}

	private Map<String, String> definitions(String type) throws SQLException {
		Map<String, String> definitions = new LinkedHashMap<>();
		try (Statement statement = this.connection.createStatement();
				ResultSet objects = statement.executeQuery(OBJECTS.formatted(type))) {
			while (objects.next()) {
				definitions.put(objects.getString(1), objects.getString(2));
			}
		}
		return definitions;
	}

	private List<String> indexesAndTriggers(String table) throws SQLException {
		List<String> indexes = new ArrayList<>();
		try (PreparedStatement query = this.connection.prepareStatement(
				"SELECT sql FROM sqlite_schema WHERE type IN ('index', 'trigger') AND tbl_name = ? AND sql IS NOT NULL")) {
			query.setString(1, table);
			try (ResultSet rows = query.executeQuery()) {
				while (rows.next()) {
					indexes.add(rows.getString(1));
				}
			}
		}
		return indexes;
	}

	/**
	 * Only the engine knows all names. A token is a string if the query no longer
	 * compiles with that token in backticks.
	 */
	private List<SqlToken> doubleQuotedStrings(String view) throws SQLException {
		SqlTokens head = new SqlTokens(view);
		head.skipTo(Set.of("AS"));
		head.next();
		String query = view.substring(head.start());
		List<SqlToken> quoted = SqlTokens.all(query).stream().filter((token) -> token.text().startsWith("\"")).toList();
		List<SqlToken> strings = new ArrayList<>();
		if (!quoted.isEmpty() && !compiles(query, quoted) && compiles(query, List.of())) {
			for (SqlToken token : quoted) {
				if (!compiles(query, List.of(token))) {
					strings.add(token);
				}
			}
		}
		return strings;
	}

	private boolean compiles(String query, List<SqlToken> asNames) throws SQLException {
		StringBuilder sql = new StringBuilder("EXPLAIN QUERY PLAN ");
		int copied = 0;
		for (SqlToken token : asNames) {
			sql.append(query, copied, token.start()).append(' ').append(Quoting.identifier(token.name())).append(' ');
			copied = token.end();
		}
		sql.append(query, copied, query.length());
		try (Statement statement = this.connection.createStatement()) {
			statement.executeQuery(SqlParser.asStored(sql.toString())).close();
			return true;
		}
		catch (SQLException ex) {
			if (ex.getErrorCode() != SQLiteErrorCode.SQLITE_ERROR.code) {
				throw ex;
			}
			return false;
		}
	}

}
