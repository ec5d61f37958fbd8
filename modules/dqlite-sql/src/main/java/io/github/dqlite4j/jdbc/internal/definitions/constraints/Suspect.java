package io.github.dqlite4j.jdbc.internal.definitions.constraints;

import java.sql.SQLException;
import java.util.Map;

import io.github.dqlite4j.jdbc.internal.definitions.model.ForeignKey;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;

/**
 * A foreign key that a write may violate by adding a child, or by removing a parent.
 *
 * @param key the key
 * @param change what the write may do
 */
public record Suspect(ForeignKey key, Change change) {

	/**
	 * Return whether RESTRICT may forbid the change. That is never deferred.
	 */
	public boolean restricts() {
		Constraint.Reference reference = this.key.clause().node().reference();
		return this.change == Change.REMOVES && (reference.onDelete() == Constraint.Action.RESTRICT
				|| reference.onUpdate() == Constraint.Action.RESTRICT);
	}

	/**
	 * Return the words of PostgreSQL for its violation by a statement.
	 */
	public String describe(StoredSchema catalog) throws SQLException {
		String child = " on table " + ViolatedConstraints.quoted(this.key.child().name());
		return (this.change == Change.ADDS) ? "insert or update" + child + violates(catalog)
				: "update or delete on table " + ViolatedConstraints.quoted(this.key.parent()) + violates(catalog)
						+ child;
	}

	/**
	 * Describe a violation that was put off, so that its statement is not known.
	 */
	public String describeDeferred(StoredSchema catalog) throws SQLException {
		return "a row of table " + ViolatedConstraints.quoted(this.key.child().name()) + violates(catalog);
	}

	private String violates(StoredSchema catalog) throws SQLException {
		return " violates foreign key constraint " + ViolatedConstraints.name(name(catalog));
	}

	String name(StoredSchema catalog) throws SQLException {
		if (!this.key.clause().name().isEmpty()) {
			return this.key.clause().name();
		}
		return ViolatedConstraints.names(catalog, new TableDraft(this.key.child()))
			.entrySet()
			.stream()
			.filter((each) -> each.getKey().node().place().start() == position())
			.map(Map.Entry::getValue)
			.findFirst()
			.orElseThrow();
	}

	/**
	 * Return where the key stands in the definition of its table.
	 */
	int position() {
		return this.key.clause().node().place().start();
	}

	/**
	 * What a write does to the rows of a table. An update does both.
	 */
	public enum Change {

		ADDS, REMOVES

	}

}
