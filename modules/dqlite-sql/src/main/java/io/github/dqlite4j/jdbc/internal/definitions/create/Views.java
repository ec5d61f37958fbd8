package io.github.dqlite4j.jdbc.internal.definitions.create;

import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.Edits;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.StoredCalculations;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ForeignKeyChecks;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.NameChange;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.SchemaNames;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.WrittenView;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Runs CREATE VIEW, CREATE TABLE … AS and DROP VIEW.
 * <p>
 * {@code CREATE VIEW v AS SELECT * FROM t} is stored with its
 * {@linkplain WrittenView#marked mark}, and with the present columns of {@code t} in
 * place of the star. Then {@code SELECT * FROM "v" LIMIT 0} checks its names, which
 * SQLite would only do on first use.
 */
public final class Views {

	private static final Pattern PLAIN_NAME = Pattern.compile("(?i)(?!(null|true|false)$)[\\p{L}_][\\p{L}\\d_]*+");

	private static final String DROP = "DROP VIEW";

	private Views() {
	}

	/**
	 * Return the steps of CREATE VIEW or CREATE TABLE … AS, or {@code null} if the engine
	 * can have the statement as it is. SQLite allows no parentheses around the query. A
	 * view can't be written to, so CHECK OPTION has nothing to check.
	 */
	public static @Nullable SchemaChange planCreate(Statement.Derived derived, String sql) {
		Statement.Derived.Written written = derived.written();
		Edits edits = new Edits(new Place(sql, 0, sql.length()));
		edits.head(written.head());
		String query = derived.query().place().text();
		edits.replace(written.selection(),
				(written.lacksAs() ? "AS " : "") + (written.empty() ? "SELECT * FROM (" + query + ") WHERE 0" : query));
		String create = edits.text();
		if (derived.view()) {
			return (session) -> create(new StoredSchema(session), written.head(), WrittenView.marked(create), query);
		}
		return create.equals(sql) ? null : (session) -> session.executeWithoutRules(create);
	}

	private static void create(StoredSchema catalog, Definition.Head head, String create, String query)
			throws SQLException {
		SchemaSession session = catalog.session();
		ObjectName name = new ObjectName(head.temporary() ? "temp" : "main", head.name().text());
		StoredTable old = (head.replaces() || head.conditional()) ? catalog.find(name) : null;
		if (old != null && !head.replaces()) {
			return;
		}
		if (old != null && !old.object().is("view")) {
			throw SqlErrors.syntax(name.text() + " is a table, and no view. Drop it first, or choose another name",
					SqlState.WRONG_OBJECT_TYPE);
		}
		// this analyzes the query, whose errors would only be logged once it is stored
		session.columnNames(SchemaNames.parse(query).get(0));
		String definition = session.editView(session.translate(create), NameChange.NONE);
		if (old != null) {
			replace(catalog, old, definition);
		}
		else {
			session.executeStored(List.of(definition));
			requireRunnable(catalog, name);
		}
	}

	/**
	 * SQLite does not look at a new view.
	 * @return the names of its columns
	 */
	private static List<String> requireRunnable(StoredSchema catalog, ObjectName name) throws SQLException {
		SchemaObject view = catalog.get(name).object();
		try {
			catalog.session().query("SELECT * FROM " + Quoting.name(view.name()) + " LIMIT 0");
		}
		catch (SQLSyntaxErrorException ex) {
			// PostgreSQL may run it, so only the statements that use it are refused
			boolean unsupported = SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION.equals(ex.getSQLState());
			if (!unsupported || !catalog.isReadable(view)) {
				throw new SQLSyntaxErrorException("The view " + view.name() + " can't run: " + ex.getMessage(),
						ex.getSQLState(), ex.getErrorCode(), ex);
			}
		}
		List<String> columns = columns(catalog, view);
		for (String column : columns) {
			// the engine calls the second id id:1
			String first = column.replaceFirst(":\\d+$", "");
			if (!first.equals(column) && ObjectName.isAmong(first, columns)) {
				throw SqlErrors.syntax("The view " + view.name() + " would have the column " + first
						+ " twice. List its columns, and give one of them an alias", SqlState.DUPLICATE_COLUMN);
			}
		}
		return columns;
	}

	/**
	 * Return the names of the columns; none if only the driver can run the view, or
	 * nobody.
	 */
	static List<String> columns(StoredSchema catalog, SchemaObject view) throws SQLException {
		try {
			return catalog.session().texts("SELECT name FROM pragma_table_info(?, ?)", view.name(), view.schema());
		}
		catch (SQLSyntaxErrorException ex) {
			return List.of();
		}
	}

	/**
	 * Give a view another query. It keeps its triggers, and the views on it their
	 * columns.
	 */
	private static void replace(StoredSchema catalog, StoredTable old, String definition) throws SQLException {
		SchemaObject view = old.object();
		List<String> before = columns(catalog, view);
		DependentViews dependents = new DependentViews(catalog, old);
		List<SchemaObject> working = dependents.working();
		DependentViews.replace(catalog, view, definition);
		List<String> after = requireRunnable(catalog, old.fullName());
		// the engine can't tell the columns of a view that only the driver can run
		boolean known = !after.isEmpty();
		// an older view may have followed its table, and have other columns by now
		if (known && StatementParser.parse(view.sql()) instanceof Statement.Derived tree && WrittenView.isMarked(tree)
				&& !WrittenView.isOutdated(WrittenView.restore(view.sql(), tree))) {
			requireColumns(view.name(), before, after);
		}
		List<String> added = after.stream().filter((column) -> !ObjectName.isAmong(column, before)).toList();
		if (!known || !added.isEmpty()) {
			// only the old query tells what their names mean
			DependentViews.replace(catalog, catalog.get(old.fullName()).object(), view.create());
			dependents.keep(added);
			DependentViews.replace(catalog, view, definition);
		}
		for (SchemaObject dependent : working) {
			if (known && !catalog.isReadable(dependent)) {
				throw SqlErrors.syntax(
						"The view " + dependent.name() + " needs a column that " + view.name()
								+ " would lose. Keep the column, or drop that view first",
						SqlState.INVALID_TABLE_DEFINITION);
			}
		}
		translateWritable(catalog.session());
	}

	/**
	 * Refuse to drop, rename or move a column. The name of a calculated one without an
	 * alias is its text here, which may change.
	 */
	private static void requireColumns(String view, List<String> before, List<String> after) throws SQLException {
		for (int i = 0; i < before.size(); i++) {
			boolean stays = i < after.size() && (before.get(i).equalsIgnoreCase(after.get(i))
					|| !PLAIN_NAME.matcher(before.get(i)).matches() || !PLAIN_NAME.matcher(after.get(i)).matches());
			if (!stays) {
				throw SqlErrors.syntax(
						"The view " + view + " would lose its column " + before.get(i) + " at position " + (i + 1)
								+ ". CREATE OR REPLACE VIEW can only add columns at the end: write DROP VIEW before it",
						SqlState.INVALID_TABLE_DEFINITION);
			}
		}
	}

	/**
	 * Return whether a trigger makes the engine run the stored query of a view.
	 */
	public static boolean readsRows(Definition.Trigger trigger) {
		return !trigger.events().verbs().contains("INSERT")
				&& SqlTokens.all(trigger.events().place().text()).stream().anyMatch((word) -> word.is("INSTEAD"));
	}

	/**
	 * Store the views with such triggers so that they compare wide decimals by value.
	 */
	public static void translateWritable(SchemaSession session) throws SQLException {
		StoredSchema catalog = new StoredSchema(session);
		for (SchemaObject trigger : catalog.objects("type = 'trigger' AND instr(upper(sql), 'INSTEAD')")) {
			SchemaObject view = (!trigger.isOfVersions()
					&& StatementParser.read(trigger.sql()).tree() instanceof Definition.Trigger tree && readsRows(tree))
							? catalog.named(new ObjectName("", trigger.table())) : null;
			if (view == null || !view.type().equals("view") || view.name().startsWith("dolt_")) {
				continue;
			}
			String written = written(view.sql());
			String sql = session.translate(written.replaceFirst("CREATE VIEW ", WrittenView.WRITABLE));
			if (sql.startsWith(WrittenView.WRITABLE)) {
				// it compares no wide decimals, or no longer
				sql = written.equals(view.sql()) ? written : session.translate(written);
			}
			DependentViews.replace(catalog, view, view.withSql(sql).create());
		}
	}

	/**
	 * Undo {@link #translateWritable}. After a verbatim rename, only the stored query has
	 * the new names.
	 */
	private static String written(String sql) throws SQLException {
		if (!sql.contains(WrittenView.FOR_TRIGGERS)
				|| !(StatementParser.parse(sql) instanceof Statement.Derived stored)) {
			return sql;
		}
		return WrittenView.head(sql, stored)
				+ StoredCalculations.withoutDecimalTexts(WrittenView.restore(sql, stored).query().place().text());
	}

	/**
	 * Return the steps of DROP VIEW. A script that has suspended foreign keys, as a dump
	 * of MySQL does, drops and creates its views in any order.
	 */
	public static SchemaChange planDrop(Definition.Drop drop) {
		return (session) -> {
			Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
			for (ObjectName name : ObjectName.droppedBy(drop)) {
				if (new StoredSchema(session).find(name) != null) {
					names.add(name.text());
				}
				session.executeWithoutRules(DROP + (drop.conditional() ? " IF EXISTS " : " ")
						+ (name.schema().isEmpty() ? "" : name.schema() + ".") + Quoting.name(name.text()));
			}
			ForeignKeyChecks checks = ForeignKeyChecks.of(session);
			if (drop.cascades() || !checks.areSuspended()) {
				dropDependents(session, names, drop.cascades());
			}
		};
	}

	/**
	 * A view depends on a dropped one if it has its name, and can no longer be read.
	 */
	private static void dropDependents(SchemaSession session, Set<String> dropped, boolean cascades)
			throws SQLException {
		for (SchemaObject view : new StoredSchema(session).objects("type = 'view'")) {
			if (!dropped.contains(view.name())
					&& dropped.stream().anyMatch((each) -> StoredSchema.selectsFrom(view, each))
					&& !new StoredSchema(session).isReadable(view)) {
				if (!cascades) {
					throw SqlErrors.syntax(
							"The view \"" + view.name() + "\" depends on a view that would be "
									+ "dropped: drop it first, or write CASCADE",
							SqlState.DEPENDENT_OBJECTS_STILL_EXIST);
				}
				session.executeWithoutRules(DROP + " " + Quoting.name(view.name()));
				dropped.add(view.name());
				dropDependents(session, dropped, true);
			}
		}
	}

	/**
	 * Run an ALTER TABLE of SQLite, which fails for any view that can't be read. One that
	 * has nothing to do with the table is absent meanwhile.
	 */
	public static void alterBesideBroken(StoredSchema catalog, StoredTable table, String action) throws SQLException {
		SchemaSession session = catalog.session();
		try {
			session.executeStored(List.of("ALTER TABLE " + table.qualified() + " " + action));
		}
		catch (SQLSyntaxErrorException ex) {
			String message = String.valueOf(ex.getMessage());
			SchemaObject broken = (message.startsWith("error in view ") ? catalog.all("view") : List.<SchemaObject>of())
				.stream()
				.filter((view) -> message.startsWith("error in view " + view.name() + ": ")
						&& !StoredSchema.selectsFrom(view, table.name()))
				.findFirst()
				.orElseThrow(() -> ex);
			List<SchemaObject> triggers = catalog.get(new ObjectName(broken.schema(), broken.name())).triggers();
			if (!triggers.isEmpty()) {
				throw ex;
			}
			session.executeStored(List.of(broken.drop()));
			alterBesideBroken(catalog, table, action);
			session.executeStored(List.of(broken.create()));
		}
	}

}
