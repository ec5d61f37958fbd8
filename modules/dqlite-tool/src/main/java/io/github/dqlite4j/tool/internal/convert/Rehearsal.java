package io.github.dqlite4j.tool.internal.convert;

import java.io.Closeable;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.internal.schema.DefiningRows;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.tool.cli.TemporaryDirectory;
import io.github.dqlite4j.tool.internal.findings.Finding;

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
			Map<Redefinition, Finding> kept = new LinkedHashMap<>();
			List<Redefinition> definitions = effective(Redefinitions.in(before, columns, database), columns, copy,
					kept);
			List<TablePlan> tables = convert(before, columns, definitions, copy);
			Schema after = Schema.read(copy);
			List<Finding> obstacles = new ArrayList<>(oldColumns.questions());
			obstacles.addAll(Redefinitions.oldWriters(before, after,
					kept.keySet().stream().map(Redefinition::subject).collect(Collectors.toSet()), tables));
			return new Plan(before, after, tables, obstacles, List.copyOf(kept.values()));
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
	 * Return the definitions that change beside the converted columns, and leave the copy
	 * as it was.
	 */
	private static List<Redefinition> effective(List<Redefinition> candidates,
			Map<String, List<ColumnConversion>> columns, Statements copy, Map<Redefinition, Finding> kept)
			throws SQLException {
		Savepoint start = copy.connection().setSavepoint();
		for (String table : candidates.isEmpty() ? Set.<String>of() : columns.keySet()) {
			String alteration = alteration(table, actions(table, columns, List.of()));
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
		Schema converted = Schema.read(copy);
		List<Redefinition> effective = new ArrayList<>();
		for (String table : candidates.stream().map(Redefinition::table).distinct().toList()) {
			List<Redefinition> own = candidates.stream().filter((each) -> each.table().equals(table)).toList();
			// most tables have none, which one attempt shows
			Map<Redefinition, Finding> refusal = new HashMap<>();
			boolean hasOld = changesAnything(Redefinition.together(table, own), converted, copy, refusal)
					|| !refusal.isEmpty();
			for (Redefinition candidate : own) {
				if (candidate.isUnknown()) {
					kept.put(candidate, kept(candidate, "Drop it, and define it again"));
				}
				else if (hasOld && changesAnything(candidate, converted, copy, kept)) {
					effective.add(candidate);
				}
			}
		}
		copy.connection().rollback(start);
		return effective;
	}

	/**
	 * Try one definition by itself, and undo that.
	 * @param kept receives it if the driver refuses it
	 */
	private static boolean changesAnything(Redefinition definition, Schema before, Statements copy,
			Map<Redefinition, Finding> kept) throws SQLException {
		Savepoint start = copy.connection().setSavepoint();
		try {
			for (String sql : Stream
				.of(definition.before().stream(),
						Stream.ofNullable(alteration(definition.table(), definition.actions())),
						definition.after().stream())
				.flatMap((statements) -> statements)
				.toList()) {
				copy.runTranslated(sql);
			}
			return !meanings(Schema.read(copy), definition.table()).equals(meanings(before, definition.table()));
		}
		catch (SQLException ex) {
			if (!Statements.isRefusal(ex)) {
				throw ex;
			}
			kept.put(definition,
					kept(definition, ex.getMessage() + ". Drop it, and define it again").withState(ex.getSQLState()));
			return false;
		}
		finally {
			copy.connection().rollback(start);
		}
	}

	private static Finding kept(Redefinition definition, String advice) {
		return new Finding("kept", definition.table(), null,
				(_) -> "the " + definition.subject() + " keeps the rules of an earlier release")
			.withAdvice(advice);
	}

	/**
	 * Return the stored expressions of a table in a form that ignores their comments,
	 * blanks and places.
	 */
	private static Set<String> meanings(Schema schema, String table) {
		Set<String> meanings = new HashSet<>();
		for (SchemaObject object : schema.objects()) {
			if (object.table().equalsIgnoreCase(table)) {
				Definitions.of(object).values().forEach((sql) -> meanings.add(Definitions.meaning(sql)));
			}
		}
		return meanings;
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
			String alteration = alteration(table.name(), actions(table.name(), columns, definitions));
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
					alterations.get(table), indexes(table.name(), before, after, copy)));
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
				String sent = copy.connection()
					.unwrap(DqliteConnection.class)
					.translate("UPDATE main." + Quoting.name(table) + " SET " + NEW_COLUMN + " = " + column.value(),
							() -> "")
					.getFirst();
				Statement.Change update = (Statement.Change) StatementParser
					.parse(SqlParser.parse(sent).getFirst().sql());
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

	private static @Nullable String alteration(String table, List<String> actions) {
		return actions.isEmpty() ? null : "ALTER TABLE main." + Quoting.name(table) + " " + String.join(", ", actions);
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

	/**
	 * Only SQLite knows the collation of each term.
	 */
	private static List<TablePlan.Index> indexes(String table, Schema before, Schema after, Statements copy)
			throws SQLException {
		List<TablePlan.Index> indexes = new ArrayList<>();
		for (List<String> index : copy
			.rows("SELECT name, \"unique\" FROM pragma_index_list(" + Quoting.literal(table) + ") ORDER BY seq DESC")) {
			SchemaObject stored = after.like(new SchemaObject("main", "index", index.getFirst(), table, ""));
			Statement.Index tree = (stored != null) ? Statement.Index.parse(stored.sql()) : null;
			List<String> columns = new ArrayList<>();
			List<String> terms = new ArrayList<>();
			for (List<String> term : copy.rows("SELECT name, coll FROM pragma_index_xinfo("
					+ Quoting.literal(index.getFirst()) + ") WHERE key ORDER BY seqno")) {
				String value = (tree != null) ? "(" + tree.list().get(terms.size()).value().place().text() + ")"
						: Quoting.identifier(term.getFirst());
				columns.add(term.getFirst());
				terms.add(value + " COLLATE " + Quoting.name(term.getLast()));
			}
			Expression condition = (tree != null) ? tree.where() : null;
			indexes.add(new TablePlan.Index(
					(stored != null) ? "index " + stored.name() : "key (" + String.join(", ", columns) + ")",
					index.getLast().equals("1"), stored != null && !before.has(stored), terms,
					(condition != null) ? "(" + condition.place().text() + ")" : "1"));
		}
		return indexes;
	}

	@Override
	public void close() throws IOException {
		try (this.directory) {
			this.node.close();
		}
	}

}
