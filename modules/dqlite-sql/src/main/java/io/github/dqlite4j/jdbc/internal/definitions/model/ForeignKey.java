package io.github.dqlite4j.jdbc.internal.definitions.model;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * A foreign key.
 *
 * @param child the table that has it
 * @param clause its definition
 * @param parent the name of the table that it refers to
 * @param parentColumns the columns there; none for the primary key
 * @param changesChildren whether deleting a row of the parent deletes or changes others
 * @param deferred whether it is checked at the commit
 */
public record ForeignKey(SchemaObject child, Clause clause, String parent, List<String> parentColumns,
		boolean changesChildren, boolean deferred) {

	public static ForeignKey of(SchemaObject child, Clause clause) {
		Constraint.Reference key = clause.node().reference();
		return new ForeignKey(child, clause, key.parent().text(), key.targets(), key.changesChildren(),
				clause.node().has(Constraint.Option.Kind.DEFERRED));
	}

	public List<String> columns() {
		return this.clause.columns();
	}

	/**
	 * Return whether SET CONSTRAINTS can change when it is checked.
	 */
	public boolean isDeferrable() {
		return this.deferred || this.clause.node().has(Constraint.Option.Kind.DEFERRABLE);
	}

	/**
	 * Return whether rows violated it when it was added, and it was not validated since.
	 */
	public boolean hasOldOrphans() {
		return this.clause.body().contains(Constraint.Reference.NOT_VALID);
	}

	public ObjectName childName() {
		return new ObjectName(this.child.schema(), this.child.name());
	}

	public ObjectName parentName() {
		return new ObjectName(this.child.schema(), this.parent);
	}

	public boolean refersTo(StoredTable table) {
		return this.parent.equalsIgnoreCase(table.name()) && this.child.schema().equals(table.schema());
	}

	public boolean belongsTo(StoredTable table) {
		return this.child.qualified().equals(table.qualified());
	}

	/**
	 * Return the columns that it refers to.
	 */
	public List<String> targets(TableDraft parentTable) {
		return this.parentColumns.isEmpty() ? parentTable.primaryColumns() : this.parentColumns;
	}

	/**
	 * Return the FROM and WHERE of a query for rows of the child, called {@code c}, that
	 * have values in the key.
	 * @param found whether their parent exists, or is missing
	 */
	public String rows(TableDraft parentTable, boolean found) {
		List<String> targets = targets(parentTable);
		List<String> given = new ArrayList<>();
		List<String> equal = new ArrayList<>();
		for (int i = 0; i < Math.min(targets.size(), columns().size()); i++) {
			String column = "c." + Quoting.identifier(columns().get(i));
			given.add(column + " IS NOT NULL");
			// as in a foreign key, the type of the parent's column decides
			equal.add("p." + Quoting.identifier(targets.get(i)) + " = +" + column);
		}
		return " FROM " + this.child.qualified() + " c WHERE " + String.join(" AND ", given)
				+ (found ? " AND" : " AND NOT") + " EXISTS (SELECT 1 FROM " + parentTable.table().qualified()
				+ " p WHERE " + String.join(" AND ", equal) + ")";
	}

	/**
	 * Return the condition of MATCH FULL: all columns are NULL, or none.
	 */
	public static String fullMatch(List<String> columns) {
		return columns.stream()
			.map((column) -> "(" + Quoting.identifier(column) + " IS NULL)")
			.collect(Collectors.joining(" + ", "", " IN (0, " + columns.size() + ")"));
	}

	/**
	 * Return whether the parent has the columns, so that the key can work.
	 */
	public boolean fits(TableDraft parentTable) {
		List<String> targets = targets(parentTable);
		return targets.size() == columns().size()
				&& targets.stream().allMatch((name) -> parentTable.find(name) != null);
	}

	@Override
	public String toString() {
		return (this.clause.name().isEmpty() ? "" : this.clause.name() + " of ") + this.child.name() + " ("
				+ String.join(", ", columns()) + ")";
	}

}
