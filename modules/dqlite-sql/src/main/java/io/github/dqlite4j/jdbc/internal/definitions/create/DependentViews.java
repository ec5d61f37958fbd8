package io.github.dqlite4j.jdbc.internal.definitions.create;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.NameChange;
import io.github.dqlite4j.jdbc.internal.schema.SystemTables;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * The views that select from a table or view. They keep their columns and their meaning
 * when it changes.
 * <p>
 * Before {@code ALTER TABLE t ADD secret text}, an older view with
 * {@code SELECT * FROM t} is stored again with {@code SELECT `a`, `b` FROM t}.
 *
 * @param catalog the schema
 * @param table what they select from
 */
public record DependentViews(StoredSchema catalog, StoredTable table) {

	/**
	 * Prepare for columns that come, go or move.
	 */
	public void keep(List<String> columns) throws SQLException {
		Map<SchemaObject, String> edited = edited(new NameChange(this.table.name(), columns, null));
		for (Map.Entry<SchemaObject, String> view : edited.entrySet()) {
			replace(this.catalog, view.getKey(), view.getValue());
		}
		if (!edited.isEmpty()) {
			Views.translateWritable(this.catalog.session());
		}
	}

	/**
	 * Run a rename of the engine. That knows nothing of the original of a view, and
	 * misses the arguments of {@code json_each}. So meanwhile a view has only the names
	 * of its columns, for the triggers and views that use it.
	 * @param columns the column that gets the name; none for the table
	 */
	public void rename(List<String> columns, String newName, SchemaChange rename) throws SQLException {
		SchemaSession session = this.catalog.session();
		List<SchemaObject> working = working();
		// that setting leaves views to a new table of the old name
		boolean follow = !all().isEmpty()
				&& !(columns.isEmpty() && session.texts("PRAGMA legacy_alter_table").contains("1"));
		Map<SchemaObject, String> edited = follow ? edited(new NameChange(this.table.name(), columns, newName))
				: Map.of();
		for (SchemaObject view : edited.keySet()) {
			StringJoiner names = new StringJoiner(", ").setEmptyValue("NULL");
			Views.columns(this.catalog, view).forEach((column) -> names.add("NULL AS " + Quoting.name(column)));
			replace(this.catalog, view,
					view.withSql("CREATE VIEW " + Quoting.name(view.name()) + " AS SELECT " + names).create());
		}
		rename.run(session);
		for (Map.Entry<SchemaObject, String> view : edited.entrySet()) {
			replace(this.catalog, find(this.catalog, view.getKey()).object(), view.getValue());
		}
		for (SchemaObject view : follow ? working : List.<SchemaObject>of()) {
			if (!this.catalog.isReadable(view)) {
				throw SqlErrors.state("The view " + view.name() + " can't follow the new name " + newName
						+ ". Drop it first, and create it again afterwards", SqlState.NOT_SUPPORTED);
			}
		}
		Views.translateWritable(session);
	}

	/**
	 * Return the views that the engine can run, also those that select from others.
	 */
	List<SchemaObject> working() throws SQLException {
		List<SchemaObject> working = new ArrayList<>();
		for (SchemaObject view : all()) {
			if (this.catalog.isReadable(view)) {
				working.add(view);
			}
		}
		return working;
	}

	/**
	 * Return the views of the application. A lasting one does not see a temporary table.
	 */
	private List<SchemaObject> all() throws SQLException {
		return this.catalog.viewsOf(this.table.name())
			.stream()
			.filter((view) -> !view.name().equalsIgnoreCase(this.table.name()) && !SystemTables.isDefinedBy(view.sql())
					&& (view.isTemporary() ? !this.table.hidden() : !this.table.object().isTemporary()))
			.toList();
	}

	/**
	 * Return the views that need another definition, each with that one.
	 */
	private Map<SchemaObject, String> edited(NameChange change) throws SQLException {
		Map<SchemaObject, String> edited = new LinkedHashMap<>();
		for (SchemaObject view : all()) {
			if (StoredSchema.selectsFrom(view, this.table.name())) {
				edited.put(view, this.catalog.session().editView(view.create(), change));
			}
		}
		edited.entrySet().removeIf((view) -> view.getValue().equals(view.getKey().create()));
		return edited;
	}

	/**
	 * Give a view another definition. Its triggers stay.
	 */
	static void replace(StoredSchema catalog, SchemaObject view, String definition) throws SQLException {
		if (!definition.equals(view.create())) {
			List<String> steps = new ArrayList<>(List.of(view.drop(), definition));
			find(catalog, view).triggers().forEach((trigger) -> steps.add(trigger.create()));
			catalog.session().executeStored(steps);
		}
	}

	private static StoredTable find(StoredSchema catalog, SchemaObject view) throws SQLException {
		return catalog.get(new ObjectName(view.schema(), view.name()));
	}

}
