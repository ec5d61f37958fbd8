package io.github.dqlite4j.tool.migration;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.hook.HookableConnection;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Identifier;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.TableAction;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.metadata.CatalogConnection;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementKind;

/**
 * Finds out which statements of a script stop other writers for a time that grows with a
 * table of earlier scripts. It judges what the driver sends for a statement, so it
 * follows the driver's choice between a rebuild and a cheaper way. Only new constraints
 * are taken from the statement itself, because the driver need not validate them for the
 * empty tables of a check.
 * <p>
 * A migration owns its tables, so its work only stops their writers. All others wait
 * while its commit writes the changed pages, or if it takes {@link WholeLockUse the whole
 * lock}.
 */
final class BlockingWork {

	private static final String SCHEMA = """
			SELECT tbl_name, rootpage, sql, type FROM sqlite_schema
			WHERE rootpage > 0 AND tbl_name NOT GLOB 'sqlite_*' AND tbl_name NOT GLOB 'dqlite_*'""";

	/**
	 * The driver's search for rows that would read the new default of a column. It writes
	 * them if there are any.
	 */
	private static final Pattern SHORT_ROWS = Pattern
		.compile("SELECT 1 FROM main\\.(.+?) (?:NOT INDEXED|INDEXED BY .+) WHERE \\+(.+) = x'\\p{XDigit}+' LIMIT 1");

	private final CatalogConnection connection;

	private final WholeLockUse wholeLock;

	private final List<SqlStatement> sent = new ArrayList<>();

	/**
	 * The tables that were there before the script, by their present names.
	 */
	private final Set<String> existing = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	private final Map<String, Work> found = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	/**
	 * The number of columns that all rows have, for the tables that got more since their
	 * rows were last written.
	 */
	private final Map<String, Integer> extended = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	private Schema schema = new Schema(Map.of(), Set.of(), Map.of());

	/**
	 * Whether the statement may write a row for each row of a table.
	 */
	private boolean writesInScan;

	BlockingWork(Connection connection) throws SQLException {
		this.connection = connection.unwrap(CatalogConnection.class);
		this.wholeLock = new WholeLockUse(this.connection);
		connection.unwrap(HookableConnection.class).watch(this.sent::add);
	}

	void beginScript() throws SQLException {
		this.schema = readSchema();
		this.existing.clear();
		this.existing.addAll(this.schema.tables());
	}

	void beginStatement() {
		this.sent.clear();
	}

	/**
	 * Describe the work of the statement that has just succeeded, and who waits for it.
	 * @return the description, or an empty text if it stops nobody for long
	 */
	String of(SqlStatement statement) throws SQLException {
		List<SqlStatement> steps = List.copyOf(this.sent);
		String reason = this.wholeLock.of(statement, steps);
		String work = this.existing.isEmpty() ? "" : workOnTables(statement, steps);
		if (reason != null) {
			return reason + ", which takes the whole lock. All writers wait until the commit";
		}
		if (work.isEmpty()) {
			return "";
		}
		boolean writesPages = this.writesInScan || this.found.values().stream().anyMatch(Work::writesPages);
		return work + ((this.found.size() > 1) ? ". Their" : ". Its") + " writers wait"
				+ (writesPages ? ", and so do all others while the commit writes the changed pages" : "");
	}

	private String workOnTables(SqlStatement statement, List<SqlStatement> steps) throws SQLException {
		Schema before = this.schema;
		if (!statement.kind().countsRows()) {
			this.schema = readSchema();
		}
		this.found.clear();
		this.writesInScan = false;
		// IF EXISTS and IF NOT EXISTS can leave a statement without effect
		boolean changed = !this.schema.definitions().equals(before.definitions());
		if (changed) {
			addConstraints(tree(statement));
		}
		for (SqlStatement step : steps) {
			if (step.kind() == StatementKind.DEFINITION) {
				addDefinition(tree(step), changed, before);
			}
			else if (mayLoop(step)) {
				addShortRows(step.sql());
				addLoops(step.sql(), step.parameterCount(), step.kind().writes());
			}
		}
		this.found.forEach((table, work) -> {
			if (work == Work.REBUILDS || work == Work.REWRITES) {
				this.extended.remove(table);
			}
		});
		follow(before.tables());
		return this.found.entrySet()
			.stream()
			.map((table) -> table.getValue().on(table.getKey()))
			.collect(Collectors.joining(" and "));
	}

	/**
	 * An INSERT of plain values is not worth a look, and scripts with data have
	 * thousands.
	 */
	private static boolean mayLoop(SqlStatement step) {
		return switch (step.kind()) {
			case QUERY, CATALOG_QUERY, UPDATE, RETURNING -> true;
			case INSERT -> step.sql().toUpperCase(Locale.ROOT).contains("SELECT");
			default -> false;
		};
	}

	private static Statement tree(SqlStatement statement) {
		try {
			return StatementParser.read(statement.sql()).tree();
		}
		catch (SQLException ex) {
			// the engine has run what the parser refuses, and a note must not end the
			// check
			return new Statement.Command();
		}
	}

	private void addConstraints(Statement statement) {
		if (statement instanceof Definition.AlterTable alter
				&& alter.actions().stream().anyMatch(BlockingWork::validates)) {
			add(alter.table().text(), Work.SCANS);
		}
	}

	private static boolean validates(TableAction action) {
		if (action instanceof TableAction.AddConstraint added) {
			return added.item()
				.constraints()
				.stream()
				.anyMatch((each) -> each.kind() == Constraint.Kind.CHECK || each.kind() == Constraint.Kind.FOREIGN_KEY);
		}
		if (action instanceof TableAction.AddColumn added) {
			TableDefinition.Column column = added.item().column();
			return column != null
					&& column.constraints().stream().anyMatch((each) -> each.kind() == Constraint.Kind.CHECK);
		}
		return action instanceof TableAction.OfColumn of && of.change() instanceof TableAction.SetNotNull;
	}

	private void addDefinition(Statement step, boolean changed, Schema before) {
		if (step instanceof Definition.Drop drop && drop.object().equals("TABLE")) {
			Set<String> tables = this.schema.tables();
			drop.texts().forEach((table) -> add(table, tables.contains(table) ? Work.REBUILDS : Work.EMPTIES));
		}
		else if (step instanceof Statement.Index index && (changed || !index.written().conditional())) {
			add(index.table(), Work.SORTS);
		}
		else if (step instanceof Statement.Derived derived && !derived.view() && changed) {
			addLoops(derived.written().selection().text(), 0, true);
		}
		else if (step instanceof Definition.AlterTable alter) {
			addConstraints(alter);
			String table = alter.table().text();
			if (this.existing.contains(table)
					&& alter.actions().stream().anyMatch(TableAction.AddColumn.class::isInstance)) {
				this.extended.putIfAbsent(table, before.columns(table).size());
			}
			if (alter.actions()
				.stream()
				.anyMatch((action) -> action instanceof TableAction.OfColumn of
						&& of.change() instanceof TableAction.Drop)) {
				add(alter.table().text(), Work.REWRITES);
			}
		}
	}

	private void addShortRows(String sql) {
		Matcher search = SHORT_ROWS.matcher(sql);
		if (search.matches()) {
			String table = Identifier.parse(search.group(1)).text();
			int place = this.schema.columns(table).indexOf(Identifier.parse(search.group(2)).text());
			if (place >= this.extended.getOrDefault(table, Integer.MAX_VALUE)) {
				add(table, Work.FILLS_UP);
			}
		}
	}

	private void addLoops(String sql, int parameters, boolean writes) {
		try {
			ProgramLoops.find(this.connection, sql, parameters, (root, work) -> {
				String table = this.schema.roots().get(root);
				if (table != null) {
					add(table, work);
					this.writesInScan |= writes && work == Work.SCANS && this.existing.contains(table);
				}
			});
		}
		catch (SQLException ex) {
			// a later step has dropped what this one uses, such as the copy of a rebuild
		}
	}

	private void add(String table, Work work) {
		if (this.existing.contains(table)) {
			this.found.merge(table, work, BinaryOperator.minBy(Comparator.<Work>naturalOrder()));
		}
	}

	/**
	 * Forget the tables that are gone. If a new one takes the place of one, it is
	 * renamed.
	 */
	private void follow(Set<String> before) {
		Set<String> added = this.schema.tables();
		if (this.existing.retainAll(added)) {
			added.removeIf(before::contains);
			this.existing.addAll(added);
			for (String table : List.copyOf(this.extended.keySet())) {
				if (!this.existing.contains(table)) {
					Integer columns = this.extended.remove(table);
					added.forEach((renamed) -> this.extended.put(renamed, columns));
				}
			}
		}
	}

	private Schema readSchema() throws SQLException {
		Schema read = new Schema(new HashMap<>(), new HashSet<>(), new TreeMap<>(String.CASE_INSENSITIVE_ORDER));
		try (PreparedStatement query = this.connection.prepareCatalogQuery(SCHEMA, 0);
				ResultSet rows = query.executeQuery()) {
			while (rows.next()) {
				read.roots().put(rows.getInt(2), rows.getString(1));
				read.definitions().add(String.valueOf(rows.getString(3)));
				if ("table".equals(rows.getString(4))) {
					read.ofTables().put(rows.getString(1), rows.getString(3));
				}
			}
		}
		return read;
	}

	/**
	 * The tables and indexes of the database.
	 *
	 * @param roots the tables by the root pages of their trees
	 * @param definitions the texts of all
	 * @param ofTables those of the tables, by their names
	 */
	private record Schema(Map<Integer, String> roots, Set<String> definitions, Map<String, String> ofTables) {

		List<String> columns(String table) {
			String sql = this.ofTables.get(table);
			return (sql != null)
					? TableDefinition.parse(sql).columns().stream().map(TableDefinition.Column::name).toList()
					: List.of();
		}

		Set<String> tables() {
			Set<String> tables = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
			tables.addAll(this.roots.values());
			return tables;
		}

	}

}
