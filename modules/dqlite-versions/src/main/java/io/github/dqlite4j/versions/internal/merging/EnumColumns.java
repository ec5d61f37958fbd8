package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.EnumArrayColumn;
import io.github.dqlite4j.jdbc.internal.schema.EnumColumn;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.versions.internal.storage.Alteration;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.History;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;

/**
 * Each column of an enum has its own list of the labels. After a merge, this gives the
 * columns that only one side had the labels of the merged type.
 *
 * @param ours the repository with the merged tables
 * @param difference the changes of the other side
 * @param sides the alterations of both
 */
record EnumColumns(Repository ours, Difference difference, Sides sides) {

	/**
	 * Alter the columns whose labels differ from those of their type.
	 * @return their tables
	 */
	Set<String> align(Set<SchemaObject> merged) throws SQLException {
		Set<String> altered = new TreeSet<>();
		for (SchemaObject table : merged) {
			if (table.isTable() && (table.sql().contains(EnumColumn.TYPE) || table.sql().contains(ArrayType.PREFIX))) {
				for (TableDefinition.Column column : TableDefinition.parse(table.sql()).columns()) {
					String type = EnumColumn.labels(column).isEmpty() ? EnumArrayColumn.name(column)
							: EnumColumn.name(column.declaredType());
					if (type != null && align(table.name(), column, type, merged)) {
						altered.add(table.name());
					}
				}
			}
		}
		return altered;
	}

	private boolean align(String table, TableDefinition.Column column, String type, Set<SchemaObject> merged)
			throws SQLException {
		Database database = this.ours.database();
		boolean array = EnumArrayColumn.name(column) != null;
		String definition = database.value(String.class,
				"SELECT definition FROM " + Alteration.TYPES + " WHERE kind = 'type' AND name = ?", type);
		if (definition == null || !(StatementParser.parse(definition) instanceof Definition.CreateType created)) {
			throw conflict(table, column, "dropped or renamed the enum " + type);
		}
		if ((array ? EnumArrayColumn.labels(column) : EnumColumn.labels(column)).equals(created.labels())) {
			return false;
		}
		List<ColumnChange> renames = missedRenames(table, column, type);
		if (array && !renames.isEmpty()) {
			throw conflict(table, column, "renamed a label of the enum " + type);
		}
		String name = Database.quote(column.name());
		Expression standard = column.defaultValue();
		StringBuilder cases = new StringBuilder();
		String newDefault = "";
		for (String label : EnumColumn.labels(column)) {
			String now = label;
			for (ColumnChange rename : renames) {
				now = rename.from().equals(now) ? rename.to() : now;
			}
			if (!now.equals(label)) {
				if (merged.stream().anyMatch((object) -> names(object, table, label))) {
					throw conflict(table, column, "renamed the label " + Quoting.literal(label)
							+ ", which a definition names, of the enum " + type);
				}
				cases.append(" WHEN ").append(Quoting.literal(label)).append(" THEN ").append(Quoting.literal(now));
				if (standard != null && standard.bare().place().text().equals(Quoting.literal(label))) {
					newDefault = "ALTER COLUMN " + name + " SET DEFAULT " + Quoting.literal(now);
				}
			}
		}
		if (!cases.isEmpty()) {
			this.ours.detach(table);
		}
		database.alter(table, "ALTER COLUMN " + name + " TYPE " + Database.quote(type) + (array ? "[]" : "")
				+ (cases.isEmpty() ? "" : " USING CASE " + name + cases + " ELSE " + name + " END"));
		if (!newDefault.isEmpty()) {
			database.alter(table, newDefault);
		}
		this.ours.alterations()
			.add(renames.stream()
				.map((rename) -> new Alteration(table,
						new ColumnChange(rename.kind(), column.name(), rename.from(), rename.to(), "", ""), false))
				.toList());
		return true;
	}

	/**
	 * Return the labels that were renamed on the side that lacks a column.
	 */
	private List<ColumnChange> missedRenames(String table, TableDefinition.Column column, String type) {
		SchemaObject their = History.tables(this.difference.after()).get(table);
		boolean theirs = their != null && their.sql().contains(column.place().text());
		return (theirs ? Alteration.without(this.sides.ourAlterations(), this.sides.theirAlterations())
				: this.sides.brought())
			.stream()
			.filter((alteration) -> alteration.table().equals(Alteration.TYPES))
			.map(Alteration::change)
			.filter((change) -> change.column().equalsIgnoreCase(type))
			.toList();
	}

	/**
	 * Return whether a view, or an index, trigger or constraint of a table, has a label
	 * as a text.
	 */
	private static boolean names(SchemaObject object, String table, String label) {
		String literal = Quoting.literal(label);
		return (object.type().equals("view") || object.table().equalsIgnoreCase(table))
				&& object.sql().contains(literal)
				&& (!object.isTable() || EnumColumn.isNamedIn(TableDefinition.parse(object.sql()), label));
	}

	private static DefinitionConflictException conflict(String table, TableDefinition.Column column, String what) {
		return new DefinitionConflictException(
				"Nothing was changed: one side has " + what + ", and the other uses it for " + table + "."
						+ column.name() + ". Make the same change on both, commit, and try again",
				List.of(table));
	}

}
