package io.github.dqlite4j.jdbc.internal.definitions.create;

import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.Edits;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.StoredCalculations;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.pgcatalog.CatalogViews;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Identifier;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.WrittenView;
import io.github.dqlite4j.jdbc.internal.text.DialectAdvice;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs CREATE VIEW, CREATE TABLE … AS and DROP VIEW.
 * <p>
 * {@code CREATE OR REPLACE VIEW v AS …} becomes {@code DROP VIEW IF EXISTS "v"} and
 * {@code CREATE VIEW v AS …}, with its {@linkplain WrittenView#marked mark}. Then
 * {@code SELECT * FROM `v` LIMIT 0} checks its names, which SQLite would only do on first
 * use.
 */
public final class Views {

	private static final Logger logger = LoggerFactory.getLogger(Views.class);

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
		String name = written.head().name().text();
		if (written.head().replaces()) {
			return (session) -> replace(session, name, create);
		}
		if (derived.view()) {
			return (session) -> {
				session.executeWithoutRules(WrittenView.marked(create));
				requireRunnable(session, name);
			};
		}
		return create.equals(sql) ? null : (session) -> session.executeWithoutRules(create);
	}

	/**
	 * SQLite does not look at a new view. Applied scripts may create one before its
	 * tables and columns, or with SQL that only PostgreSQL's rules refuse. The statements
	 * that use such a view fail.
	 */
	private static void requireRunnable(SchemaSession session, String name) throws SQLException {
		try {
			session.query("SELECT * FROM " + Quoting.name(name) + " LIMIT 0");
		}
		catch (SQLSyntaxErrorException ex) {
			String reason = String.valueOf(ex.getMessage());
			String message = "The view " + name + " can't run: " + reason;
			boolean comesLater = (reason.startsWith("no such table") || reason.startsWith("no such column"))
					&& !DialectAdvice.isIn(reason) && !CatalogViews.mayBeAsked(reason);
			SchemaObject view = new StoredSchema(session).named(new ObjectName("", name));
			if (!comesLater && !(view != null && new StoredSchema(session).isReadable(view))) {
				throw new SQLSyntaxErrorException(message, ex.getSQLState(), ex.getErrorCode(), ex);
			}
			logger.warn("{}. It is created all the same", message);
		}
	}

	/**
	 * The triggers of a view would go with it. SQLite does not look at a new view, so a
	 * wrong one would take the place of the working one.
	 */
	private static void replace(SchemaSession session, String name, String create) throws SQLException {
		List<SchemaObject> triggers = new StoredSchema(session)
			.objects("type = 'trigger' AND tbl_name = ? COLLATE NOCASE", name);
		session.executeWithoutRules("DROP VIEW IF EXISTS " + Quoting.name(name));
		session.executeWithoutRules(WrittenView.marked(create));
		session.rows("SELECT 1 FROM pragma_table_info(?)", name);
		requireRunnable(session, name);
		session.executeStored(triggers.stream().map(SchemaObject::sql).toList());
		translateWritable(session);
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
			if (!sql.equals(view.sql())) {
				List<SchemaObject> triggers = catalog.get(new ObjectName(view.schema(), view.name())).triggers();
				session.executeStored(List.of(view.drop(), view.withSql(sql).create()));
				session.executeStored(triggers.stream().map(SchemaObject::create).toList());
			}
		}
	}

	/**
	 * Undo {@link #translateWritable}. After a rename, only the stored query has the new
	 * names.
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
	 * Return the steps of DROP VIEW. In its plain form, SQLite lets other views wait for
	 * a new one of the name.
	 */
	public static SchemaChange planDrop(Definition.Drop drop) {
		if (!drop.foreign()) {
			return (session) -> {
				Identifier name = drop.names().get(0);
				List<String> before = List.copyOf(columnsOfViews(session, name.text()).keySet());
				session.executeWithoutRules(DROP + (drop.conditional() ? " IF EXISTS " : " ") + name.place().text());
				if (!before.isEmpty() && columnsOfViews(session, name.text()).size() < before.size()) {
					Refusals.warn("Dropping the view " + name.text() + " while " + before.get(0) + " selects from it",
							"that view fails until this one is created again");
				}
			};
		}
		return (session) -> {
			Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
			for (String name : drop.texts()) {
				if (!new StoredSchema(session).objects("name = ? COLLATE NOCASE", name).isEmpty()) {
					names.add(name);
				}
				session.executeWithoutRules(DROP + (drop.conditional() ? " IF EXISTS " : " ") + Quoting.name(name));
			}
			dropDependents(session, names, drop.cascades());
		};
	}

	/**
	 * Return the columns of the working views that select from a table or view.
	 */
	public static Map<String, List<String>> columnsOfViews(SchemaSession session, String name) throws SQLException {
		Map<String, List<String>> columns = new TreeMap<>();
		for (SchemaObject view : new StoredSchema(session).viewsOf(name)) {
			if (!view.name().startsWith("dolt_") && !view.name().startsWith("vc_")
					&& !view.name().equalsIgnoreCase(name) && new StoredSchema(session).isReadable(view)) {
				columns.put(view.name(), session.texts("SELECT name FROM pragma_table_info(?)", view.name()));
			}
		}
		return columns;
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
			translateWritable(session);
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
