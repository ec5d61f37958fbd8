package io.github.dqlite4j.jdbc.internal.definitions.drop;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ChildRows;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ForeignKeyChecks;
import io.github.dqlite4j.jdbc.internal.definitions.model.ForeignKey;
import io.github.dqlite4j.jdbc.internal.definitions.model.SchemaText;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;

/**
 * Tables that are dropped or emptied together. Their foreign keys to each other do not
 * stand in the way, and their triggers do not fire.
 */
final class TableGroup {

	private static final int SAFE_DEPTH = 900;

	private final StoredSchema catalog;

	private final List<StoredTable> tables;

	private final List<ForeignKey> references = new ArrayList<>();

	TableGroup(StoredSchema catalog, List<StoredTable> tables) throws SQLException {
		this.catalog = catalog;
		this.tables = tables.stream().distinct().toList();
		for (StoredTable table : this.tables) {
			this.references.addAll(catalog.referencesTo(table));
		}
	}

	List<StoredTable> tables() {
		return this.tables;
	}

	/**
	 * Return the foreign keys by which other tables refer to these.
	 */
	List<ForeignKey> outsideKeys() {
		return this.references.stream().filter((key) -> this.tables.stream().noneMatch(key::belongsTo)).toList();
	}

	/**
	 * Remove the rows of each table, children first, so that no ON DELETE has much to do.
	 */
	void remove(Removal removal) throws SQLException {
		List<StoredTable> order = new ArrayList<>();
		Set<StoredTable> seen = new HashSet<>();
		this.tables.forEach((table) -> addChildrenFirst(table, seen, order));
		List<String> script = new ArrayList<>();
		List<String> afterwards = new ArrayList<>();
		List<ForeignKey> circles = new ArrayList<>();
		for (ForeignKey key : this.references) {
			int child = IntStream.range(0, order.size())
				.filter((i) -> key.belongsTo(order.get(i)))
				.findFirst()
				.orElse(-1);
			if (child >= 0 && order.subList(0, child + 1).stream().anyMatch(key::refersTo)) {
				SchemaObject index = ChildRows.searchIndex(key, "circle_" + script.size());
				script.add(index.create());
				afterwards.add("DROP INDEX IF EXISTS " + index.qualified());
				circles.add(key);
			}
		}
		boolean circular = !circles.isEmpty();
		if (circular) {
			order.forEach((table) -> script.addAll(removal.silence(table)));
		}
		for (StoredTable table : order) {
			script.addAll(removal.of(table));
		}
		script.addAll(afterwards);
		ForeignKeyChecks checks = circular ? ForeignKeyChecks.of(this.catalog.session()) : null;
		// resetting the count would also hide what other tables have lost
		if (checks != null && !checks.deferred() && outsideKeys().stream().noneMatch(ForeignKey::deferred)) {
			checks.suspend((session) -> runWithout(checks.enforced() ? circles : List.of(), script));
		}
		else {
			this.catalog.session().executeStored(script);
		}
	}

	/**
	 * Run the script while the definitions lack the keys that close a circle and have an
	 * ON DELETE. The engine would follow a chain of rows, and fails after 1,000 of them.
	 */
	private void runWithout(List<ForeignKey> circles, List<String> script) throws SQLException {
		SchemaText schema = new SchemaText(this.catalog.session());
		List<StoredTable> edited = new ArrayList<>();
		for (StoredTable table : this.tables) {
			List<String> parents = circles.stream()
				.filter((key) -> key.belongsTo(table) && key.changesChildren())
				.map(ForeignKey::parent)
				.toList();
			if (!parents.isEmpty() && !table.object().isTemporary() && mayHaveLongChain(table)) {
				TableDraft draft = new TableDraft(table.object());
				draft.references()
					.stream()
					.filter((key) -> parents.contains(key.parent()))
					.forEach((key) -> draft.remove(key.clause()));
				schema.redefine(table.name(), draft.toString());
				edited.add(table);
			}
		}
		this.catalog.session().executeStored(script);
		for (StoredTable table : edited) {
			// this changes nothing if the table is dropped
			schema.redefine(table.name(), table.object().sql());
		}
	}

	/**
	 * A chain may pass through all other tables between two rows of one.
	 */
	private boolean mayHaveLongChain(StoredTable table) throws SQLException {
		return !this.catalog.session()
			.rows("SELECT 1 FROM " + table.qualified() + " LIMIT 1 OFFSET " + SAFE_DEPTH / this.tables.size())
			.isEmpty();
	}

	private void addChildrenFirst(StoredTable table, Set<StoredTable> seen, List<StoredTable> order) {
		if (seen.add(table)) {
			for (StoredTable other : this.tables) {
				if (this.references.stream().anyMatch((key) -> key.refersTo(table) && key.belongsTo(other))) {
					addChildrenFirst(other, seen, order);
				}
			}
			order.add(table);
		}
	}

	/**
	 * How the rows of a table are removed.
	 */
	@FunctionalInterface
	interface Removal {

		/**
		 * Return the statements for one table.
		 */
		List<String> of(StoredTable table) throws SQLException;

		/**
		 * Return the statements after which an ON DELETE fires no trigger of a table.
		 */
		default List<String> silence(StoredTable table) {
			return table.triggers().stream().map(SchemaObject::drop).toList();
		}

	}

}
