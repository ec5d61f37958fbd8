package io.github.dqlite4j.jdbc.internal.definitions.constraints;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.definitions.model.ForeignKey;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Keeps the rows that refer to a table while it is dropped. SQLite first deletes the rows
 * of the table, and performs each ON DELETE.
 */
public final class ChildRows {

	private static final List<String> EVENTS = List.of("DELETE", "UPDATE");

	private final List<String> protection = new ArrayList<>();

	private final List<String> release = new ArrayList<>();

	/**
	 * Plan the protection.
	 * @param references the foreign keys that refer to the table, also its own
	 */
	public ChildRows(StoredSchema catalog, StoredTable parent, List<ForeignKey> references) throws SQLException {
		Set<ObjectName> guarded = new HashSet<>();
		for (ForeignKey reference : references) {
			List<String> afterwards = reference.belongsTo(parent) ? new ArrayList<>() : this.release;
			if (!isIndexed(catalog.session(), reference)) {
				SchemaObject index = searchIndex(reference, "child_" + this.protection.size());
				this.protection.add(index.create());
				afterwards.add(index.drop());
			}
			if (reference.changesChildren() && guarded.add(reference.childName())) {
				guard(catalog.get(reference.childName()), afterwards);
			}
		}
	}

	/**
	 * Return an index without which the engine would read all children for each parent.
	 */
	public static SchemaObject searchIndex(ForeignKey reference, String label) {
		String name = "dqlite_search_" + label;
		SchemaObject child = reference.child();
		return new SchemaObject(child.schema(), "index", name, child.name(), "CREATE INDEX " + child.schema() + "."
				+ name + " ON " + Quoting.name(child.name()) + " (" + ObjectName.list(reference.columns()) + ")");
	}

	private static boolean isIndexed(SchemaSession session, ForeignKey reference) throws SQLException {
		return reference.columns().size() == 1 && !session
			.rows("""
					SELECT 1 FROM pragma_index_list(?1, ?2) l, pragma_index_xinfo(l.name, ?2) c
					WHERE NOT l.partial AND c.seqno = 0 AND c.name = ?3 COLLATE NOCASE AND c.coll IN ('BINARY', 'dqlite_unicode')""",
					reference.child().name(), reference.child().schema(), reference.columns().get(0))
			.isEmpty();
	}

	/**
	 * Let a table ignore changes. Its own triggers must not see them either.
	 */
	private void guard(StoredTable child, List<String> afterwards) {
		child.triggers().forEach((trigger) -> this.protection.add(trigger.drop()));
		for (String event : EVENTS) {
			String name = child.schema() + ".dqlite_guard_" + this.protection.size();
			this.protection.add("CREATE TRIGGER " + name + " BEFORE " + event + " ON " + Quoting.name(child.name())
					+ " BEGIN SELECT RAISE(IGNORE); END");
			afterwards.add("DROP TRIGGER " + name);
		}
		child.triggers().forEach((trigger) -> afterwards.add(trigger.create()));
	}

	/**
	 * Return the statements to run before the table is dropped.
	 */
	public List<String> protection() {
		return this.protection;
	}

	/**
	 * Return the statements to run afterwards.
	 */
	public List<String> release() {
		return this.release;
	}

}
