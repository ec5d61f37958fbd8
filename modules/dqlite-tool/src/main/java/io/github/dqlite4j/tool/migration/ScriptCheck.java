package io.github.dqlite4j.tool.migration;

import java.io.IOException;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.schema.Schemas;
import io.github.dqlite4j.jdbc.internal.script.Copy;
import io.github.dqlite4j.jdbc.internal.script.CreateSchema;
import io.github.dqlite4j.jdbc.internal.script.StatementSplitter;
import io.github.dqlite4j.jdbc.internal.script.StatementSplitter.Part;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.metadata.CatalogConnection;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import org.jspecify.annotations.Nullable;

/**
 * Runs scripts through the driver and collects the problems. If a table can't be created,
 * its columns and constraints are tried one by one, so that each problem is reported
 * separately and later statements find the table.
 */
final class ScriptCheck {

	/**
	 * Flyway also ignores these statements.
	 */
	private static final Set<StatementKind> IGNORED = EnumSet.of(StatementKind.BEGIN, StatementKind.COMMIT,
			StatementKind.ROLLBACK);

	/**
	 * Words that begin an item of a table that is no column.
	 */
	private static final Set<String> FOREIGN_CONSTRAINTS = Set.of("KEY", "INDEX", "FULLTEXT", "SPATIAL", "EXCLUDE",
			"LIKE");

	private static final String MISSING_PARENTS = """
			SELECT DISTINCT t.name || ' refers to ' || k."table" FROM sqlite_schema t, pragma_foreign_key_list(t.name) k
			WHERE t.type = 'table'
			AND NOT EXISTS (SELECT 1 FROM sqlite_schema p WHERE p.name = k."table" COLLATE NOCASE)""";

	private static final int SHOWN = 80;

	private final Connection connection;

	private final List<Map<String, Object>> problems = new ArrayList<>();

	/**
	 * The foreign keys to tables that a later statement may still create.
	 */
	private final Map<String, Place> missingParents = new LinkedHashMap<>();

	private final BlockingWork blocking;

	private final List<String> notes = new ArrayList<>();

	private boolean hasSchema;

	/**
	 * Create a check.
	 * @param connection an empty database
	 * @param schema the name of its schema, or {@code null} for the first that a script
	 * creates
	 */
	ScriptCheck(Connection connection, @Nullable String schema) throws SQLException {
		this.connection = connection;
		this.blocking = new BlockingWork(connection);
		useSchema(schema);
		if (schema != null) {
			connection.unwrap(CatalogConnection.class).setSearchPath(List.of(schema, Schemas.PUBLIC));
		}
	}

	private void useSchema(@Nullable String schema) throws SQLException {
		if (schema != null && !this.hasSchema && !schema.equalsIgnoreCase("public")) {
			this.connection.unwrap(CatalogConnection.class).announceSchema(schema);
			this.hasSchema = true;
		}
	}

	/**
	 * Return the problems after the last script, each with its script, line and SQL.
	 */
	List<Map<String, Object>> finish() {
		this.missingParents
			.forEach((key, place) -> report(place, "The table " + key + ", which no script creates: correct the name"));
		return this.problems;
	}

	/**
	 * Return the statements that stop other writers for long, each with its place and
	 * reason.
	 */
	List<String> notes() {
		return this.notes;
	}

	void run(String name, String script, boolean mysql) throws SQLException, IOException {
		this.blocking.beginScript();
		int first = this.problems.size();
		StatementSplitter splitter = new StatementSplitter(new StringReader(script), mysql);
		for (Part part = splitter.next(); part != null; part = splitter.next()) {
			Copy copy = part.isStatement() ? Copy.parse(part.text()) : null;
			Place place = new Place(name, part.line(),
					part.isStatement() ? part.text().substring(new SqlTokens(part.text()).start()) : part.text());
			if (copy != null) {
				check(place, copy, Copy.rows(splitter));
			}
			else if (part.isStatement()) {
				check(place, part.text());
			}
			else if (!part.isWithoutEffect()) {
				report(place, part.problem());
			}
		}
		this.problems.subList(first, this.problems.size())
			.sort(Comparator.comparingLong((problem) -> (long) problem.get("line")));
	}

	private void check(Place place, Copy copy, Copy.Rows rows) throws IOException {
		try {
			copy.run(this.connection, rows, () -> {
			});
		}
		catch (SQLException ex) {
			report(place, ex);
			rows.skip();
		}
	}

	private void check(Place place, String sql) throws SQLException {
		SqlStatement statement = SqlParser.parse(sql).stream().findFirst().orElse(null);
		if (statement == null || IGNORED.contains(statement.kind())) {
			return;
		}
		List<String> words = statement.words();
		boolean creates = words.indexOf("CREATE") == 0;
		this.blocking.beginStatement();
		SQLException failure = attempt(sql, true);
		String work = (failure == null) ? this.blocking.of(statement) : "";
		if (!work.isEmpty()) {
			this.notes.add(place.script() + ":" + place.line() + ": " + place.shown() + "\n    Note: this " + work);
		}
		useSchema(CreateSchema.nameIn(sql));
		if (creates && words.contains("TABLE")) {
			checkTable(place, failure);
		}
		else if (creates && words.contains("VIEW") && failure == null) {
			// what the driver lacks is only refused when the view is read
			for (String view : texts(
					"SELECT name FROM sqlite_schema WHERE type = 'view' ORDER BY rowid DESC LIMIT 1")) {
				report(place, attempt("SELECT * FROM " + Quoting.name(view) + " LIMIT 0", true));
			}
		}
		else {
			report(place, failure);
		}
		if (words.contains("TABLE")) {
			checkParents(place);
		}
	}

	private void checkParents(Place place) throws SQLException {
		List<String> missing = texts(MISSING_PARENTS);
		this.missingParents.keySet().retainAll(missing);
		missing.forEach((key) -> this.missingParents.putIfAbsent(key, place));
	}

	private void checkTable(Place place, @Nullable SQLException failure) throws SQLException {
		TableDefinition table = TableDefinition.parse(place.sql());
		if (failure != null) {
			int before = this.problems.size();
			createInParts(place, table);
			if (this.problems.size() == before) {
				report(place, failure);
			}
		}
	}

	/**
	 * Create a table with the items that are accepted, and report the others. Each column
	 * starts as its bare name.
	 */
	private void createInParts(Place place, TableDefinition table) throws SQLException {
		List<TableDefinition.Item> items = table.items();
		List<String> accepted = new ArrayList<>();
		for (TableDefinition.Item item : items) {
			boolean constraint = new SqlTokens(item.place().text()).isAny(FOREIGN_CONSTRAINTS);
			accepted.add((item.column() == null || constraint) ? "" : Quoting.name(item.column().name()));
		}
		String head = place.sql().substring(0, table.body().start());
		if (items.isEmpty() || attempt(create(head, accepted), false) != null) {
			return;
		}
		// constraints first, because a generated id needs its primary key
		List<Integer> order = new ArrayList<>();
		for (int i = 0; i < items.size(); i++) {
			order.add(i);
		}
		order.sort(Comparator.comparing((index) -> !accepted.get(index).isEmpty()));
		for (int index : order) {
			String bare = accepted.set(index, items.get(index).place().text());
			SQLException reason = attempt(create(head, accepted), false);
			if (reason != null) {
				report(place.of(items.get(index)), reason);
				accepted.set(index, bare);
			}
		}
		attempt(create(head, accepted), true);
	}

	private static String create(String head, List<String> items) {
		return head + String.join(", ", items.stream().filter((item) -> !item.isEmpty()).toList()) + ")";
	}

	private @Nullable SQLException attempt(String sql, boolean keep) throws SQLException {
		this.connection.setAutoCommit(keep);
		try (Statement statement = this.connection.createStatement()) {
			// as in Flyway
			statement.setEscapeProcessing(false);
			if (statement.execute(sql)) {
				readAll(statement.getResultSet());
			}
			return null;
		}
		catch (SQLException ex) {
			return ex;
		}
		finally {
			if (!keep) {
				this.connection.rollback();
				this.connection.setAutoCommit(true);
			}
		}
	}

	private List<String> texts(String query) throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			return readAll(statement.executeQuery(SqlParser.verbatim(query)));
		}
	}

	private static List<String> readAll(ResultSet rows) throws SQLException {
		List<String> texts = new ArrayList<>();
		while (rows.next()) {
			texts.add(rows.getString(1));
		}
		return texts;
	}

	private void report(Place place, @Nullable SQLException failure) {
		if (failure != null) {
			report(place, failure.getMessage() + (place.sql().contains("${")
					? ". Give the value of a placeholder with --placeholder NAME=VALUE" : ""));
		}
	}

	private void report(Place place, String problem) {
		Map<String, Object> row = new LinkedHashMap<>();
		row.put("script", place.script());
		row.put("line", place.line());
		row.put("sql", place.shown());
		row.put("problem", problem);
		this.problems.add(row);
	}

	/**
	 * A statement or a part of one, and where it begins.
	 */
	private record Place(String script, long line, String sql) {

		String shown() {
			String text = this.sql.replaceAll("\\s+", " ");
			return (text.length() > SHOWN) ? text.substring(0, SHOWN) + "…" : text;
		}

		Place of(TableDefinition.Item item) {
			long lines = this.sql.substring(0, item.place().start()).chars().filter((c) -> c == '\n').count();
			return new Place(this.script, this.line + lines, item.place().text());
		}

	}

}
