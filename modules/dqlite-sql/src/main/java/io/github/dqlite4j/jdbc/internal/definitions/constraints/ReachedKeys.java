package io.github.dqlite4j.jdbc.internal.definitions.constraints;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.definitions.constraints.Suspect.Change;
import io.github.dqlite4j.jdbc.internal.definitions.model.ForeignKey;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;

/**
 * The foreign keys around the tables that a write may change.
 */
public final class ReachedKeys {

	private final StoredSchema catalog;

	private final Map<String, Suspect> suspects = new LinkedHashMap<>();

	private final Set<String> tables = new HashSet<>();

	private boolean mayEndOldOrphans;

	/**
	 * Begin without tables.
	 */
	public ReachedKeys(StoredSchema catalog) {
		this.catalog = catalog;
	}

	/**
	 * Add a table that the write may change.
	 * @param changes what it may do to the rows
	 */
	public void add(ObjectName name, Set<Change> changes) throws SQLException {
		StoredTable table = this.catalog.find(name);
		if (table == null || !table.object().isPlainTable()) {
			return;
		}
		this.tables.add(table.qualified());
		for (ForeignKey key : this.catalog.referencesTo(table)) {
			add(key, Change.REMOVES, changes);
		}
		for (ForeignKey key : new TableDraft(table.object()).references()) {
			add(key, Change.ADDS, changes);
		}
	}

	/**
	 * One change can violate a key, and the opposite one can end a violation.
	 */
	private void add(ForeignKey key, Change harmful, Set<Change> changes) {
		Suspect suspect = new Suspect(key, harmful);
		if (changes.contains(harmful)) {
			this.suspects.putIfAbsent(key.child().qualified() + harmful + suspect.position(), suspect);
		}
		this.mayEndOldOrphans |= key.hasOldOrphans() && !changes.equals(Set.of(harmful));
	}

	/**
	 * Return the keys that the write may violate.
	 */
	public List<Suspect> suspects() {
		return List.copyOf(this.suspects.values());
	}

	/**
	 * Return whether the write may remove an {@linkplain ForeignKey#hasOldOrphans() old
	 * orphan}, or add its parent.
	 */
	public boolean mayEndOldOrphans() {
		return this.mayEndOldOrphans;
	}

	/**
	 * Return whether the write may remove the children for which RESTRICT would refuse
	 * it.
	 */
	public boolean mayLiftRestriction() {
		return suspects().stream()
			.anyMatch((suspect) -> suspect.restricts() && this.tables.contains(suspect.key().child().qualified()));
	}

}
