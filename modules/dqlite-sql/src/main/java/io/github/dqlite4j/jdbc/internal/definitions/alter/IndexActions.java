package io.github.dqlite4j.jdbc.internal.definitions.alter;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.model.Clause;
import io.github.dqlite4j.jdbc.internal.definitions.model.ConstraintNames;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredIndex;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * Drops and renames indexes. In other databases, a key is also an index of its name.
 * <p>
 * {@code ALTER INDEX i RENAME TO k} becomes {@code DROP INDEX main."i"} and
 * {@code CREATE INDEX "k" ON …}.
 */
public final class IndexActions {

	private IndexActions() {
	}

	/**
	 * Run a DROP INDEX.
	 */
	public static void drop(Definition.Drop drop, StoredSchema catalog) throws SQLException {
		ObjectName table = (drop.table() != null) ? ObjectName.of(drop.table()) : null;
		for (ObjectName name : ObjectName.of(drop.names())) {
			drop(catalog, name, table, drop.conditional(), drop.cascades());
		}
	}

	private static void drop(StoredSchema catalog, ObjectName name, @Nullable ObjectName table, boolean ifExists,
			boolean cascade) throws SQLException {
		StoredTable owner = (table != null) ? catalog.find(table) : owner(catalog, name, false);
		if (owner != null) {
			TableAlteration alteration = new TableAlteration(catalog, owner);
			SchemaObject index = find(alteration, name.text());
			// in MySQL, which names the table, this is the way to drop a key
			if (table == null && index != null && index.isConstraint()) {
				throw belongsToConstraint(name, owner.name());
			}
			if (cascade) {
				alteration.cascade();
			}
			drop(alteration, name.text(), ifExists);
			alteration.finish();
		}
		else if (!ifExists) {
			throw missing(name.toString());
		}
	}

	/**
	 * Drop an index or a key of a table.
	 */
	static void drop(TableAlteration alteration, String name, boolean ifExists) throws SQLException {
		SchemaObject index = findAsInMySql(alteration, name);
		Clause key = findKey(alteration.draft(), name);
		if (index != null) {
			alteration.indexes().remove(index);
		}
		else if (key != null) {
			ConstraintActions.drop(alteration, key);
		}
		else if (!ifExists && !isOfForeignKey(alteration.draft(), name)) {
			throw missing(name + " on " + alteration.name());
		}
	}

	/**
	 * MySQL creates an index for a foreign key unless there is one. It stays when the key
	 * is dropped, and scripts drop it next.
	 */
	static void keepOfForeignKey(TableAlteration alteration, String name) throws SQLException {
		Clause key = ConstraintActions.find(alteration, name);
		if (key == null || !key.is(Kind.FOREIGN_KEY)) {
			return;
		}
		List<String> columns = key.columns();
		String index = name.toLowerCase(Locale.ROOT).contains("_ibfk_") ? columns.get(0) : name;
		boolean indexed = Stream
			.concat(alteration.indexes().stream().map((each) -> StoredIndex.of(each).columns()),
					alteration.draft().clauses().stream().filter(Clause::isKey).map(Clause::columns))
			.anyMatch((terms) -> ObjectName.areSame(terms.stream().limit(columns.size()).toList(), columns));
		if (!indexed && find(alteration, index) == null) {
			String stored = alteration.name() + "." + index;
			alteration.indexes()
				.add(new SchemaObject(alteration.table().schema(), "index", stored, alteration.name(),
						"CREATE INDEX " + Quoting.name(stored) + " ON " + Quoting.name(alteration.name()) + " ("
								+ ObjectName.list(columns) + ")"));
		}
	}

	/**
	 * A script may also drop the index of a foreign key first.
	 */
	private static boolean isOfForeignKey(TableDraft draft, String name) {
		return draft.references()
			.stream()
			.anyMatch(
					(key) -> key.clause().name().equalsIgnoreCase(name) || key.columns().get(0).equalsIgnoreCase(name));
	}

	/**
	 * Find an index of a table. It has the name of the table before its own if another
	 * table had an index of that name.
	 */
	static @Nullable SchemaObject find(TableAlteration alteration, String name) throws SQLException {
		return alteration.indexes().stream().filter((index) -> isNamed(index, name)).findFirst().orElse(null);
	}

	private static boolean isNamed(SchemaObject index, String name) {
		return index.name().equalsIgnoreCase(name)
				|| index.name().toLowerCase(Locale.ROOT).endsWith("." + name.toLowerCase(Locale.ROOT));
	}

	/**
	 * In MySQL, an index without a name has that of its first column.
	 */
	private static @Nullable SchemaObject findAsInMySql(TableAlteration alteration, String name) throws SQLException {
		SchemaObject named = find(alteration, name);
		if (named != null || ConstraintNames.find(alteration.draft(), name) != null) {
			return named;
		}
		for (SchemaObject index : alteration.indexes()) {
			List<String> columns = StoredIndex.of(index).columns();
			String implicit = ConstraintNames.shortened(alteration.name(), String.join("_", columns),
					index.isUniqueIndex() ? "key" : "idx");
			if (index.name().equalsIgnoreCase(implicit) && columns.get(0).equalsIgnoreCase(name)) {
				return index;
			}
		}
		return null;
	}

	private static @Nullable Clause findKey(TableDraft draft, String name) {
		Clause named = name.equalsIgnoreCase("PRIMARY") ? draft.primaryKey() : ConstraintNames.find(draft, name);
		if (named != null) {
			return named.isKey() ? named : null;
		}
		return draft.clauses()
			.stream()
			.filter((key) -> key.is(Kind.UNIQUE) && key.name().isEmpty() && key.columns().get(0).equalsIgnoreCase(name))
			.findFirst()
			.orElse(null);
	}

	/**
	 * Find the table that has an index or key of some name.
	 */
	private static @Nullable StoredTable owner(StoredSchema catalog, ObjectName name, boolean anyKey)
			throws SQLException {
		List<SchemaObject> indexes = catalog.all("index").stream().filter((each) -> name.isIn(each.schema())).toList();
		SchemaObject owned = Stream
			.concat(indexes.stream().filter((index) -> index.name().equalsIgnoreCase(name.text())),
					indexes.stream().filter((index) -> isNamed(index, name.text())))
			.findFirst()
			.orElse(null);
		if (owned != null) {
			return catalog.find(new ObjectName(owned.schema(), owned.table()));
		}
		for (SchemaObject table : catalog.all("table")) {
			Clause key = (table.isPlainTable() && name.isIn(table.schema()))
					? ConstraintNames.find(new TableDraft(table), name.text()) : null;
			if (key != null && key.isKey()) {
				if (!anyKey) {
					throw belongsToConstraint(name, table.name());
				}
				return catalog.find(new ObjectName(table.schema(), table.name()));
			}
		}
		return null;
	}

	/**
	 * Run an ALTER INDEX.
	 */
	public static void rename(Definition.RenameIndex rename, StoredSchema catalog) throws SQLException {
		ObjectName name = ObjectName.of(rename.index());
		StoredTable owner = owner(catalog, name, true);
		if (owner != null) {
			TableAlteration alteration = new TableAlteration(catalog, owner);
			rename(alteration, name.text(), rename.newName());
			alteration.finish();
		}
		else if (!rename.conditional() && !isRenamedPrimaryKey(catalog, name, rename.newName())) {
			throw missing(name.toString());
		}
	}

	/**
	 * A script that has renamed a table often gives its primary key the name that it has
	 * here already.
	 */
	private static boolean isRenamedPrimaryKey(StoredSchema catalog, ObjectName name, String newName)
			throws SQLException {
		return Stream.of(name.text(), newName).allMatch((each) -> each.toLowerCase(Locale.ROOT).endsWith("_pkey"))
				&& owner(catalog, new ObjectName(name.schema(), newName), true) != null;
	}

	/**
	 * Rename an index or a key of a table.
	 */
	static void rename(TableAlteration alteration, String name, String newName) throws SQLException {
		SchemaObject index = findAsInMySql(alteration, name);
		Clause key = findKey(alteration.draft(), name);
		if (index != null) {
			rename(alteration, index, newName);
		}
		else if (key != null) {
			ConstraintActions.rename(alteration, ConstraintNames.of(alteration.draft()).getOrDefault(key, name),
					newName);
		}
		else {
			throw missing(name + " on " + alteration.name());
		}
	}

	static void rename(TableAlteration alteration, SchemaObject index, String newName) throws SQLException {
		SchemaObject other = alteration.catalog().named(new ObjectName(index.schema(), newName));
		boolean ofOtherTable = other != null && !other.table().equalsIgnoreCase(index.table());
		String stored = ofOtherTable ? index.table() + "." + newName : newName;
		alteration.indexes().remove(index);
		alteration.indexes()
			.add(new SchemaObject(index.schema(), "index", stored, index.table(),
					(index.isUniqueIndex() ? "CREATE UNIQUE INDEX " : "CREATE INDEX ") + Quoting.name(stored)
							+ index.mark() + " ON " + Quoting.name(index.table()) + " "
							+ StoredIndex.of(index).tree().written().body().text()));
	}

	private static SQLException belongsToConstraint(ObjectName index, String table) {
		return SqlErrors.state("The index " + index + " belongs to a constraint: use ALTER TABLE " + table
				+ " DROP CONSTRAINT " + index.text(), SqlState.DEPENDENT_OBJECTS_STILL_EXIST);
	}

	private static SQLException missing(String name) {
		return SqlErrors.syntax("no such index: " + name, SqlState.UNDEFINED_OBJECT);
	}

}
