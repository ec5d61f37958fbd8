package io.github.dqlite4j.jdbc.internal.definitions.constraints;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.model.ForeignKey;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.functions.Operand;
import io.github.dqlite4j.jdbc.internal.functions.Resolution.Match;
import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * Checks foreign keys against the tables that they refer to.
 *
 * @param catalog the tables
 */
public record ParentKeys(StoredSchema catalog) {

	/**
	 * Return why a key can't work, or {@code null} if it can.
	 */
	private static @Nullable SQLException fault(ForeignKey key, @Nullable TableDraft parent,
			List<SchemaObject> indexes) {
		String start = "The foreign key " + key + " refers to " + key.parent();
		if (parent == null) {
			return SqlErrors.syntax(
					start + ", but there is no such table. Correct the name, or create that table first",
					SqlState.UNDEFINED_TABLE);
		}
		List<String> targets = key.targets(parent);
		for (String target : targets) {
			if (parent.find(target) == null) {
				return SqlErrors.syntax(start + ", which has no column " + target, SqlState.UNDEFINED_COLUMN);
			}
		}
		if (targets.isEmpty()) {
			return SqlErrors.syntax(start + ", which has no primary key. Add one, or name unique columns",
					SqlState.UNDEFINED_OBJECT);
		}
		start += " (" + String.join(", ", targets) + ")";
		if (targets.size() != key.columns().size()) {
			return SqlErrors.syntax(start + ", which is another number of columns", SqlState.INVALID_FOREIGN_KEY);
		}
		return parent.hasKey(targets, indexes) ? null
				: SqlErrors.syntax(start + ", which is not unique. Add a primary key or a unique constraint first",
						SqlState.INVALID_FOREIGN_KEY);
	}

	private @Nullable SQLException fault(ForeignKey key) throws SQLException {
		StoredTable parent = this.catalog.find(key.parentName());
		return (parent != null && parent.object().isPlainTable())
				? fault(key, new TableDraft(parent.object()), parent.indexes()) : fault(key, null, List.of());
	}

	/**
	 * Refuse a key that can't work.
	 * @param own the table that has it, as it will be
	 * @param indexes the indexes of that table
	 */
	public void require(ForeignKey key, TableDraft own, List<SchemaObject> indexes) throws SQLException {
		SQLException fault = key.parent().equalsIgnoreCase(own.table().name()) ? fault(key, own, indexes) : fault(key);
		if (fault != null) {
			throw fault;
		}
		requireComparable(key, own);
	}

	/**
	 * Refuse a key whose columns a join could not compare with those of its parent. A
	 * UUID may be declared as bytes.
	 */
	private void requireComparable(ForeignKey key, TableDraft child) throws SQLException {
		TableDraft parent = key.parent().equalsIgnoreCase(child.table().name()) ? child
				: new TableDraft(this.catalog.get(key.parentName()).object());
		List<String> targets = key.targets(parent);
		for (int i = 0; i < targets.size(); i++) {
			List<String> types = List.of(child.column(key.columns().get(i)).type(),
					parent.column(targets.get(i)).type());
			List<Operand> operands = types.stream()
				.map(SqlType::declared)
				.map((type) -> Operand.of((type.kind() == SqlType.Kind.BINARY) ? SqlType.UNKNOWN : type))
				.toList();
			if (Signatures.common(operands).match() == Match.NONE) {
				throw SqlErrors.syntax(
						"The foreign key " + key + " joins " + key.columns().get(i) + " with " + key.parent() + "."
								+ targets.get(i) + ", which has another type. Give both the same type",
						SqlState.DATATYPE_MISMATCH);
			}
		}
	}

	/**
	 * Check a key that was declared with its table or column.
	 */
	public void checkDeclared(ForeignKey key) throws SQLException {
		SQLException fault = fault(key);
		if (fault != null) {
			throw fault;
		}
		// the key may still have the table as it was before its column was added
		ObjectName child = new ObjectName(key.child().schema(), key.child().name());
		requireComparable(key, new TableDraft(this.catalog.get(child).object()));
	}

	/**
	 * Count the rows whose parent is missing.
	 */
	public long orphans(ForeignKey key) throws SQLException {
		String rows = orphanedRows(key);
		return (rows != null) ? Long.parseLong(this.catalog.session().texts("SELECT count(*)" + rows).get(0)) : 0;
	}

	/**
	 * Return whether the parent of any row is missing.
	 */
	public boolean hasOrphan(ForeignKey key) throws SQLException {
		String rows = orphanedRows(key);
		return rows != null && !this.catalog.session().rows("SELECT 1" + rows + " LIMIT 1").isEmpty();
	}

	private @Nullable String orphanedRows(ForeignKey key) throws SQLException {
		StoredTable table = this.catalog.find(key.parentName());
		TableDraft parent = (table != null) ? new TableDraft(table.object()) : null;
		return (parent != null && key.fits(parent)) ? key.rows(parent, false) : null;
	}

	/**
	 * Refuse rows whose parent is missing.
	 * @param tolerated how many there were before the change
	 */
	public void requireRows(ForeignKey key, long tolerated) throws SQLException {
		long orphans = orphans(key);
		if (orphans > tolerated) {
			String values = key.columns()
				.stream()
				.map((column) -> "quote(c." + Quoting.identifier(column) + ")")
				.collect(Collectors.joining(", "));
			TableDraft parent = new TableDraft(this.catalog.get(key.parentName()).object());
			List<String> example = this.catalog.session()
				.rows("SELECT " + values + key.rows(parent, false) + " LIMIT 1")
				.get(0);
			throw ExistingRowErrors.ofForeignKey(orphans + " rows of " + key.child().name()
					+ " refer to missing rows of " + key.parent() + ", such as (" + String.join(", ", key.columns())
					+ ") = (" + String.join(", ", example) + "). Change or delete them first");
		}
	}

	/**
	 * Refuse rows that violate the MATCH FULL of a key.
	 */
	public void requireFullMatch(ForeignKey key) throws SQLException {
		if (key.clause().node().has(Constraint.Option.Kind.FULL_MATCH) && !this.catalog.session()
			.rows("SELECT 1 FROM " + key.child().qualified() + " WHERE NOT (" + ForeignKey.fullMatch(key.columns())
					+ ") LIMIT 1")
			.isEmpty()) {
			throw ExistingRowErrors.ofForeignKey("The key " + key
					+ " is partly NULL in some rows, which MATCH FULL forbids. Change or delete them first");
		}
	}

}
