package io.github.dqlite4j.jdbc.internal.definitions.model;

import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.syntax.Parsed;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.text.CounterQueries;
import org.jspecify.annotations.Nullable;

/**
 * Reads what the database has stored about its tables.
 *
 * @param session runs the queries
 */
public record StoredSchema(SchemaSession session) {

	/**
	 * Return the objects that meet a {@linkplain ObjectQueries#objects condition}.
	 */
	public List<SchemaObject> objects(String condition, Object... parameters) throws SQLException {
		return this.session.rows(ObjectQueries.objects(condition), parameters).stream().map(SchemaObject::of).toList();
	}

	/**
	 * Find a table or view with its indexes and triggers.
	 */
	public @Nullable StoredTable find(ObjectName name) throws SQLException {
		List<SchemaObject> objects = objects("tbl_name = ? COLLATE NOCASE", name.text());
		List<SchemaObject> tables = objects.stream().filter((each) -> each.is("table") || each.is("view")).toList();
		for (SchemaObject table : tables) {
			if (name.isIn(table.schema())) {
				// a temporary trigger can belong to a lasting table
				Predicate<SchemaObject> belongs = (each) -> tables.size() == 1 || each.schema().equals(table.schema());
				return new StoredTable(table,
						objects.stream().filter((each) -> each.is("index")).filter(belongs).toList(),
						objects.stream().filter((each) -> each.is("trigger")).filter(belongs).toList(),
						table != tables.get(0));
			}
		}
		return null;
	}

	public StoredTable get(ObjectName name) throws SQLException {
		StoredTable table = find(name);
		if (table == null) {
			throw SqlErrors.syntax("no such table: " + name, SqlState.UNDEFINED_TABLE);
		}
		return table;
	}

	/**
	 * Find a table, view or index. They share their names.
	 */
	public @Nullable SchemaObject named(ObjectName name) throws SQLException {
		return objects("type <> 'trigger' AND name = ? COLLATE NOCASE", name.text()).stream()
			.filter((each) -> name.isIn(each.schema()))
			.findFirst()
			.orElse(null);
	}

	/**
	 * Return a name that no object has: the given one, or else with a number behind it.
	 */
	public String freeName(String wanted) throws SQLException {
		String name = wanted;
		for (int number = 1; !objects("name = ? COLLATE NOCASE", name).isEmpty(); number++) {
			name = wanted + number;
		}
		return name;
	}

	public List<SchemaObject> all(String type) throws SQLException {
		return objects("type = ?", type);
	}

	/**
	 * Return the objects of a type whose definition may have a name.
	 */
	private List<SchemaObject> mentioning(String type, String name) throws SQLException {
		// a definition has the quotes in a name twice
		String start = name.split("[\"'`]", -1)[0];
		return objects("type = ? AND instr(lower(sql), lower(?))", type, start);
	}

	/**
	 * Return the foreign keys that refer to a table, also its own.
	 */
	public List<ForeignKey> referencesTo(StoredTable parent) throws SQLException {
		List<ForeignKey> references = new ArrayList<>();
		for (SchemaObject table : mentioning("table", parent.name())) {
			if (table.isPlainTable() && table.schema().equals(parent.schema())) {
				new TableDraft(table).references()
					.stream()
					.filter((key) -> key.refersTo(parent))
					.forEach(references::add);
			}
		}
		return references;
	}

	/**
	 * Return the views that select from a table or view, and those that select from them.
	 */
	public Set<SchemaObject> viewsOf(String name) throws SQLException {
		Set<SchemaObject> views = new LinkedHashSet<>();
		addViews(name, views);
		return views;
	}

	private void addViews(String name, Set<SchemaObject> views) throws SQLException {
		for (SchemaObject view : mentioning("view", name)) {
			if (selectsFrom(view, name) && views.add(view)) {
				addViews(view.name(), views);
			}
		}
	}

	/**
	 * Return whether a view names a table. One that is beyond the parser may name any.
	 */
	public static boolean selectsFrom(SchemaObject stored, String other) {
		try {
			Parsed<Statement> view = StatementParser.read(stored.sql());
			return view.doubt() != null || ObjectName.isAmong(other, view.tables());
		}
		catch (SQLException ex) {
			return true;
		}
	}

	public boolean hasRows(SchemaObject table) throws SQLException {
		return !this.session.rows("SELECT 1 FROM " + table.qualified() + " LIMIT 1").isEmpty();
	}

	/**
	 * Return the expression for the last ID that the counter of a table has given, or 0.
	 */
	public String lastId(String schema, String table) throws SQLException {
		return CounterQueries.last(schema, table, !this.session.rows(CounterQueries.KNOWS_GIVEN_IDS).isEmpty());
	}

	public Content content(StoredTable table) throws SQLException {
		String last = table.definition().hasCounter()
				? "min(" + lastId(table.schema(), table.name()) + ", " + (Long.MAX_VALUE - 1) + ")" : "0";
		List<String> row = this.session
			.rows("SELECT EXISTS (SELECT 1 FROM " + table.qualified() + "), " + last + " + 1")
			.get(0);
		return new Content(row.get(0).equals("1"), Long.parseLong(row.get(1)));
	}

	/**
	 * What is in a table.
	 *
	 * @param hasRows whether it has any rows
	 * @param nextId the id that its counter gives next; 1 if it has none
	 */
	public record Content(boolean hasRows, long nextId) {

	}

	/**
	 * Return whether the engine can run the query of a view.
	 */
	public boolean isReadable(SchemaObject view) throws SQLException {
		try {
			this.session.rows("SELECT 1 FROM pragma_table_info(?)", view.name());
			return true;
		}
		catch (SQLSyntaxErrorException ex) {
			return false;
		}
	}

}
