package io.github.dqlite4j.tool.internal.convert;

import java.io.Closeable;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.internal.schema.DefiningRows;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.tool.cli.TemporaryDirectory;

/**
 * Converts an empty copy of a schema, on a node in this process. So the driver itself
 * says what each definition becomes, and the cluster is neither changed nor locked.
 */
final class Rehearsal implements Closeable {

	private static final String NEW_COLUMN = "dqlite_converted";

	private final TemporaryDirectory directory;

	private final DevelopmentNode node;

	private int copies;

	private Rehearsal(TemporaryDirectory directory, DevelopmentNode node) {
		this.directory = directory;
		this.node = node;
	}

	static Rehearsal start() throws IOException {
		TemporaryDirectory directory = TemporaryDirectory.create();
		try {
			return new Rehearsal(directory, DevelopmentNode.start(directory.path()));
		}
		catch (IOException ex) {
			directory.close();
			throw ex;
		}
	}

	/**
	 * Find what is old in a database, and what it becomes.
	 * @throws SQLException if the driver refuses to convert a table
	 */
	Plan plan(Statements database, OldColumns oldColumns) throws SQLException {
		Schema before = Schema.read(database);
		DqliteDataSource dataSource = new DqliteDataSource();
		dataSource.setUrl("jdbc:dqlite://" + this.node.address() + "/copy" + ++this.copies);
		try (Connection connection = dataSource.getConnection()) {
			create(before, database, new Statements(connection));
		}
		try (Connection connection = dataSource.getConnection()) {
			Statements copy = new Statements(connection);
			copy.run("PRAGMA foreign_keys = OFF");
			connection.setAutoCommit(false);
			Map<String, List<ColumnConversion>> columns = new HashMap<>();
			for (SchemaObject table : before.tables()) {
				columns.put(table.name(), oldColumns.of(before.model(table)));
			}
			DefinitionTrial trial = attempt(Redefinitions.in(before, columns, database), columns, copy);
			List<TablePlan> tables = convert(before, columns, trial.effective(), copy);
			return new Plan(before, Schema.read(copy), tables, oldColumns.questions(), trial.kept());
		}
	}

	private static void create(Schema schema, Statements original, Statements copy) throws SQLException {
		for (String type : List.of("table", "view", "index", "trigger")) {
			for (SchemaObject object : schema.objects().stream().filter((each) -> each.is(type)).toList()) {
				copy.runUnchanged(object.sql());
				for (String insert : DefiningRows.inserts(object.name(), original::rows)) {
					copy.run(insert);
				}
			}
		}
	}

	/**
	 * Try the old definitions beside the converted columns, and leave the copy as it was.
	 */
	private static DefinitionTrial attempt(List<Redefinition> candidates, Map<String, List<ColumnConversion>> columns,
			Statements copy) throws SQLException {
		Savepoint start = copy.connection().setSavepoint();
		for (String table : candidates.isEmpty() ? Set.<String>of() : columns.keySet()) {
			String alteration = Redefinition.alteration(table, actions(table, columns, List.of()));
			Savepoint unchanged = copy.connection().setSavepoint();
			try {
				if (alteration != null) {
					copy.runTranslated(alteration);
				}
			}
			catch (SQLException ex) {
				// it may only work together with one of the definitions
				copy.connection().rollback(unchanged);
			}
		}
		DefinitionTrial trial = DefinitionTrial.of(candidates, copy);
		copy.connection().rollback(start);
		return trial;
	}

	private static List<TablePlan> convert(Schema before, Map<String, List<ColumnConversion>> columns,
			List<Redefinition> definitions, Statements copy) throws SQLException {
		Map<String, Map<String, String>> values = new HashMap<>();
		for (Map.Entry<String, List<ColumnConversion>> table : columns.entrySet()) {
			values.put(table.getKey(), values(table.getKey(), table.getValue(), copy));
		}
		for (String sql : definitions.stream().flatMap((each) -> each.before().stream()).toList()) {
			copy.runTranslated(sql);
		}
		Map<SchemaObject, String> alterations = new HashMap<>();
		for (SchemaObject table : before.tables()) {
			String alteration = Redefinition.alteration(table.name(), actions(table.name(), columns, definitions));
			if (alteration != null) {
				alter(table.name(), alteration, copy);
				alterations.put(table, alteration);
			}
		}
		for (String sql : definitions.stream().flatMap((each) -> each.after().stream()).toList()) {
			copy.runTranslated(sql);
		}
		Schema after = Schema.read(copy);
		List<TablePlan> tables = new ArrayList<>();
		for (SchemaObject table : before.tables()) {
			tables.add(new TablePlan(before.model(table), after.model(Objects.requireNonNull(after.like(table))),
					columns.getOrDefault(table.name(), List.of()), values.getOrDefault(table.name(), Map.of()),
					alterations.get(table), TablePlan.Index.allOf(table.name(), before, after, copy)));
		}
		return tables;
	}

	/**
	 * Learn the engine's SQL for each new value, from what the driver would send to store
	 * it in another column that has the new type.
	 */
	private static Map<String, String> values(String table, List<ColumnConversion> columns, Statements copy)
			throws SQLException {
		Map<String, String> values = new LinkedHashMap<>();
		for (ColumnConversion column : columns) {
			if (column.value() != null && column.isFinal()) {
				Savepoint start = copy.connection().setSavepoint();
				alter(table, "ALTER TABLE main." + Quoting.name(table) + " ADD " + NEW_COLUMN + " " + column.type(),
						copy);
				Statement.Change update = (Statement.Change) StatementParser.parse(copy
					.translated("UPDATE main." + Quoting.name(table) + " SET " + NEW_COLUMN + " = " + column.value()));
				// the message of a failure names the column
				values.put(column.column(),
						"(" + update.assignments()
							.getFirst()
							.value()
							.place()
							.text()
							.replace(NEW_COLUMN, column.column().replace("'", "''")) + ")");
				copy.connection().rollback(start);
			}
		}
		return values;
	}

	private static List<String> actions(String table, Map<String, List<ColumnConversion>> columns,
			List<Redefinition> definitions) {
		return Stream.concat(columns.getOrDefault(table, List.of()).stream().map(ColumnConversion::action),
				definitions.stream()
					.filter((each) -> each.table().equals(table))
					.flatMap((each) -> each.actions().stream()))
			.toList();
	}

	private static void alter(String table, String alteration, Statements copy) throws SQLException {
		try {
			copy.runTranslated(alteration);
		}
		catch (SQLException ex) {
			throw new SQLException("The table " + table + " can't be converted: " + ex.getMessage(), ex.getSQLState(),
					ex.getErrorCode(), ex);
		}
	}

	@Override
	public void close() throws IOException {
		try (this.directory) {
			this.node.close();
		}
	}

}
