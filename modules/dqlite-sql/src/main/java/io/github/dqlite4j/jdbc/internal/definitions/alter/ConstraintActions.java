package io.github.dqlite4j.jdbc.internal.definitions.alter;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ExistingRowErrors;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ParentKeys;
import io.github.dqlite4j.jdbc.internal.definitions.model.Clause;
import io.github.dqlite4j.jdbc.internal.definitions.model.ColumnDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.ConstraintNames;
import io.github.dqlite4j.jdbc.internal.definitions.model.ForeignKey;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredIndex;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.schema.DeclaredId;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.TableAction;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * Adds, changes and drops constraints. A unique constraint that is added later is a
 * unique index of its name, which needs no rebuild.
 * <p>
 * {@code ALTER TABLE t ADD UNIQUE (a)} becomes
 * {@code CREATE UNIQUE INDEX "t_a_key" … ON "t" (a)}.
 */
public final class ConstraintActions {

	private ConstraintActions() {
	}

	/**
	 * Add a constraint, or an index in MySQL's spelling. With NOT VALID, the rows must
	 * still fit a CHECK, because a node does not start with rows that violate one.
	 */
	static void add(TableAlteration alteration, TableAction.AddConstraint action) throws SQLException {
		Constraint written = action.item().constraints().get(0);
		if (action.conditional()
				&& ((written.kind() == Kind.INDEX) ? IndexActions.find(alteration, written.key().name()) != null
						: exists(alteration, Objects.requireNonNullElse(written.name(), "")))) {
			return;
		}
		if (written.isKey()) {
			// one that becomes an index is not among the translated constraints
			requireFreeName(alteration, new Clause(written));
		}
		boolean checksRows = !written.has(Constraint.Option.Kind.NOT_VALID);
		for (Constraint constraint : alteration.translate(action.item()).constraints()) {
			Clause clause = Clause.spaced(constraint);
			for (String column : clause.columns()) {
				alteration.draft().column(column);
			}
			requireFreeName(alteration, clause);
			switch (clause.kind()) {
				case PRIMARY_KEY -> addPrimaryKey(alteration, clause);
				case UNIQUE -> addUnique(alteration, clause);
				case FOREIGN_KEY -> addForeignKey(alteration, clause, checksRows);
				default -> addCheck(alteration, clause);
			}
		}
	}

	/**
	 * SQLite's own statement would also refuse a row for which the condition is NULL.
	 */
	private static void addCheck(TableAlteration alteration, Clause check) throws SQLException {
		boolean sharesName = ConstraintNames.find(alteration.draft(), check.name()) != null;
		alteration.draft().constraints().add(check);
		if (!sharesName && !check.judgesOnlyWrites() && alteration.hasStoredColumns()
				&& alteration.session()
					.rows("SELECT 1 FROM " + alteration.table().qualified() + " WHERE (" + check.expression()
							+ ") IS NULL LIMIT 1")
					.isEmpty()) {
			alteration.shortcut("ADD " + check, () -> ExistingRowErrors.ofCheck(alteration.name(), check.toString()));
		}
		else {
			alteration.needsNewDefinition();
		}
	}

	private static void requireFreeName(TableAlteration alteration, Clause clause) throws SQLException {
		if (!clause.name().isEmpty() && isTaken(alteration, clause.name())) {
			throw SqlErrors.syntax("The constraint " + clause.name() + " of " + alteration.name() + " already exists",
					SqlState.DUPLICATE_OBJECT);
		}
		if (clause.isKey() && IndexActions.find(alteration, clause.name()) != null) {
			throw SqlErrors.syntax("The table " + alteration.name() + " already has an index " + clause.name()
					+ ". Choose another name, or write USING INDEX", SqlState.DUPLICATE_TABLE);
		}
	}

	private static boolean isTaken(TableAlteration alteration, String name) throws SQLException {
		Clause holder = ConstraintNames.find(alteration.draft(), name);
		SchemaObject index = IndexActions.find(alteration, name);
		return holder != null && !alteration.draft().repeatsKey(holder, false) || index != null && index.isConstraint();
	}

	private static boolean exists(TableAlteration alteration, String name) throws SQLException {
		return ConstraintNames.find(alteration.draft(), name) != null || uniqueIndex(alteration, name) != null;
	}

	private static @Nullable SchemaObject uniqueIndex(TableAlteration alteration, String name) throws SQLException {
		SchemaObject index = IndexActions.find(alteration, name);
		return (index != null && index.isUniqueIndex()
				&& (!StoredIndex.of(index).keyColumns().isEmpty() || StoredIndex.of(index).treatsNullsAsEqual()))
						? index : null;
	}

	/**
	 * Find a unique index that is a constraint, or may be the only one of its name.
	 */
	private static @Nullable SchemaObject constraintIndex(TableAlteration alteration, String name) throws SQLException {
		SchemaObject index = IndexActions.find(alteration, name);
		return (index != null && (index.isConstraint() || index.mark().isEmpty()
				&& uniqueIndex(alteration, name) != null && ConstraintNames.find(alteration.draft(), name) == null))
						? index : null;
	}

	static void requireNoPrimaryKey(TableAlteration alteration) throws SQLException {
		Clause key = alteration.draft().primaryKey();
		if (key != null && !key.isProvisional()) {
			throw SqlErrors.syntax("The table " + alteration.name() + " already has a primary key ("
					+ String.join(", ", key.columns()) + "). Drop that first", SqlState.INVALID_TABLE_DEFINITION);
		}
	}

	private static void addPrimaryKey(TableAlteration alteration, Clause key) throws SQLException {
		requireNoPrimaryKey(alteration);
		Clause counter = alteration.draft().primaryKey();
		if (counter != null && ObjectName.areSame(counter.columns(), key.columns())) {
			counter.rename(key.name());
		}
		else {
			Identities.moveToSequence(alteration);
			for (String name : key.columns()) {
				ColumnDraft column = alteration.draft().column(name);
				column.setNotNull();
				if (key.columns().size() == 1 && column.declared() == null && !column.isGenerated()) {
					column.declare(DeclaredId.Generation.NONE);
				}
			}
			alteration.draft().constraints().add(key);
		}
		alteration.needsNewDefinition();
	}

	private static void addUnique(TableAlteration alteration, Clause key) throws SQLException {
		String name = key.name();
		if (name.isEmpty()) {
			List<String> taken = new ArrayList<>(ConstraintNames.of(alteration.draft()).values());
			alteration.indexes().forEach((index) -> taken.add(index.name()));
			name = ConstraintNames.choose(alteration.draft(), key, taken);
		}
		String terms = key.node()
			.key()
			.terms()
			.stream()
			.map((term) -> term.place().text())
			.collect(Collectors.joining(", "));
		String schema = alteration.table().schema();
		// in MySQL, each table has its own names of indexes
		SchemaObject other = alteration.catalog().named(new ObjectName(schema, name));
		boolean dropped = other != null && alteration.table().indexes().contains(other)
				&& !alteration.indexes().contains(other);
		if (!key.node().options().isEmpty() || other != null && !dropped) {
			alteration.draft().constraints().add(key);
			alteration.needsNewDefinition();
			return;
		}
		alteration.indexes()
			.add(new SchemaObject(schema, "index", name, alteration.name(), "CREATE UNIQUE INDEX " + Quoting.name(name)
					+ SchemaObject.CONSTRAINT + " ON " + Quoting.name(alteration.name()) + " (" + terms + ")"));
	}

	private static void addForeignKey(TableAlteration alteration, Clause clause, boolean checksRows)
			throws SQLException {
		ParentKeys parents = new ParentKeys(alteration.catalog());
		ForeignKey key = ForeignKey.of(alteration.table().object(), clause);
		parents.require(key, alteration.draft(), alteration.indexes());
		alteration.draft().constraints().add(clause);
		alteration.needsNewDefinition();
		alteration.afterwards((session) -> {
			if (alteration.isKnownEmpty()) {
				return;
			}
			parents.requireFullMatch(key);
			if (checksRows) {
				parents.requireRows(key, 0);
			}
			else if (parents.hasOrphan(key)) {
				markOldOrphans(alteration.catalog(), key);
			}
		});
	}

	/**
	 * Tell later writes that the engine may miscount the violations of a key that has
	 * just been added.
	 */
	private static void markOldOrphans(StoredSchema catalog, ForeignKey key) throws SQLException {
		TableAlteration marking = new TableAlteration(catalog, catalog.get(key.childName()));
		marking.draft()
			.references()
			.stream()
			.filter((stored) -> stored.columns().equals(key.columns()) && stored.parent().equals(key.parent()))
			.forEach((stored) -> stored.clause().setOldOrphans(true));
		marking.needsNewDefinition();
		marking.apply();
	}

	/**
	 * Turn a unique index into a constraint.
	 * @param name the name of the constraint; empty for that of the index
	 */
	static void addUsingIndex(TableAlteration alteration, String name, boolean primary, String indexName)
			throws SQLException {
		SchemaObject index = uniqueIndex(alteration, indexName);
		if (index == null || StoredIndex.of(index).keyColumns().isEmpty()) {
			throw SqlErrors.syntax("The table " + alteration.name() + " has no index " + indexName
					+ " that is unique, not partial and without expressions", SqlState.UNDEFINED_OBJECT);
		}
		alteration.indexes().remove(index);
		Clause key = Clause.ofTable(
				(primary ? "PRIMARY KEY (" : "UNIQUE (") + ObjectName.list(StoredIndex.of(index).keyColumns()) + ")");
		key.rename(name.isEmpty() ? indexName : name);
		if (primary) {
			addPrimaryKey(alteration, key);
		}
		else {
			addUnique(alteration, key);
		}
	}

	public static @Nullable Clause find(TableAlteration alteration, String name) throws SQLException {
		TableDraft draft = alteration.draft();
		Clause clause = ConstraintNames.find(draft, name);
		if (clause == null) {
			clause = ConstraintNames.findNumbered(draft, name);
		}
		if (clause == null && name.matches(".*\\d")) {
			List<SchemaObject> tables = alteration.catalog().all("table");
			clause = ConstraintNames.findColliding(draft, name, tables);
			for (Map.Entry<Clause, String> each : ConstraintNames.among(draft, tables).entrySet()) {
				clause = each.getValue().equalsIgnoreCase(name) ? each.getKey() : clause;
			}
		}
		return (clause != null) ? clause : renamedPrimaryKey(alteration, name);
	}

	/**
	 * In PostgreSQL, the primary key is called after the first name of its table.
	 */
	private static @Nullable Clause renamedPrimaryKey(TableAlteration alteration, String name) throws SQLException {
		String suffix = "_pkey";
		Clause key = alteration.draft().primaryKey();
		if (key == null || !key.name().isEmpty() || !name.toLowerCase(Locale.ROOT).endsWith(suffix)) {
			return null;
		}
		ObjectName former = new ObjectName(alteration.table().schema(),
				name.substring(0, name.length() - suffix.length()));
		return (alteration.catalog().named(former) == null) ? key : null;
	}

	private static SQLException missing(TableAlteration alteration, String name) throws SQLException {
		List<String> names = new ArrayList<>();
		ConstraintNames.of(alteration.draft()).forEach((clause, each) -> {
			if (!clause.is(Kind.NOT_NULL)) {
				names.add(each);
			}
		});
		alteration.indexes().stream().filter(SchemaObject::isConstraint).forEach((index) -> names.add(index.name()));
		return SqlErrors.syntax(
				"no such constraint: " + name + ". The table " + alteration.name() + " has "
						+ (names.isEmpty() ? "none" : String.join(", ", names))
						+ ((IndexActions.find(alteration, name) != null)
								? ". That is an index: write DROP INDEX " + name + ", or ALTER INDEX" : ""),
				SqlState.UNDEFINED_OBJECT);
	}

	/**
	 * Drop a constraint. An index without a mark is one if the statement would otherwise
	 * fail. With IF EXISTS, dropping and keeping it could both be wrong.
	 */
	static void drop(TableAlteration alteration, String name, boolean ifExists) throws SQLException {
		SchemaObject index = constraintIndex(alteration, name);
		if (index != null && ifExists && !index.isConstraint()) {
			throw SqlErrors.state("It is not known whether " + name + " of " + alteration.name()
					+ " was declared as a constraint or as a unique index, because an earlier release or verbatim SQL "
					+ "has stored it. For a constraint, leave out IF EXISTS. For an index, remove the DROP CONSTRAINT, "
					+ "and write DROP INDEX if it is to go", SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		Clause clause = (index == null) ? find(alteration, name) : null;
		if (index != null) {
			alteration.indexes().remove(index);
		}
		else if (clause != null) {
			drop(alteration, clause);
		}
		else if (!ifExists) {
			Clause other = underOtherName(alteration, name);
			if (other == null) {
				throw missing(alteration, name);
			}
			drop(alteration, other);
		}
	}

	/**
	 * Find the primary key for a statement that would fail otherwise. After {@code a} was
	 * renamed to {@code b}, earlier releases also called it {@code b_pkey}. It may be
	 * {@code b_pkey1} in PostgreSQL, if the table that had the plain name is gone or has
	 * lost it.
	 */
	private static @Nullable Clause underOtherName(TableAlteration alteration, String name) throws SQLException {
		Clause key = alteration.draft().primaryKey();
		return (key != null && !key.isProvisional() && (key.name().isEmpty() || key.name().endsWith("_pkey"))
				&& name.replaceFirst("\\d+$", "")
					.equalsIgnoreCase(ConstraintNames.choose(alteration.draft(), key, List.of()))) ? key : null;
	}

	static void dropPrimaryKey(TableAlteration alteration) throws SQLException {
		Clause key = alteration.draft().primaryKey();
		if (key == null) {
			throw missing(alteration, "PRIMARY KEY");
		}
		drop(alteration, key);
	}

	public static void drop(TableAlteration alteration, Clause clause) throws SQLException {
		TableDraft draft = alteration.draft();
		if (clause.is(Kind.PRIMARY_KEY)) {
			for (String name : clause.columns()) {
				draft.column(name).setNotNull();
			}
			if (draft.column(clause.columns().get(0)).isIdentity()) {
				clause.makeProvisional();
				alteration.finallyRun(Identities::moveToSequence);
				alteration.needsNewDefinition();
				return;
			}
		}
		boolean known = !clause.name().isEmpty() && new TableDraft(alteration.table().object()).clauses()
			.stream()
			.anyMatch((old) -> old.name().equals(clause.name()));
		List<String> others = draft.clauses().stream().filter((other) -> other != clause).map(Clause::name).toList();
		draft.remove(clause);
		if (known && !ObjectName.isAmong(clause.name(), others) && (clause.is(Kind.CHECK) || clause.is(Kind.NOT_NULL))
				&& others.equals(draft.clauses().stream().map(Clause::name).toList())) {
			alteration.shortcut("DROP CONSTRAINT " + Quoting.name(clause.name()), null);
		}
		else {
			alteration.needsNewDefinition();
		}
	}

	public static void rename(TableAlteration alteration, String name, String newName) throws SQLException {
		SchemaObject index = constraintIndex(alteration, name);
		Clause clause = (index == null) ? find(alteration, name) : null;
		if (index == null && clause == null) {
			clause = underOtherName(alteration, name);
			if (clause == null) {
				throw missing(alteration, name);
			}
		}
		Clause other = ConstraintNames.find(alteration.draft(), newName);
		if (other != clause && isTaken(alteration, newName) || uniqueIndex(alteration, newName) != null) {
			throw SqlErrors.syntax("The constraint " + newName + " of " + alteration.name() + " already exists",
					SqlState.DUPLICATE_OBJECT);
		}
		if (index != null) {
			IndexActions.rename(alteration, index, newName);
		}
		else if (clause != null && other != clause) {
			// the others keep their implicit names
			Kind kind = clause.kind();
			ConstraintNames.of(alteration.draft()).forEach((each, implicit) -> {
				if (each.is(kind)) {
					each.rename(implicit);
				}
			});
			clause.rename(newName);
			alteration.needsNewDefinition();
		}
	}

	/**
	 * Check the rows against a constraint that was added as NOT VALID.
	 */
	static void validate(TableAlteration alteration, String name) throws SQLException {
		Clause clause = find(alteration, name);
		if (clause == null) {
			throw missing(alteration, name);
		}
		if (clause.is(Kind.FOREIGN_KEY)) {
			ForeignKey key = ForeignKey.of(alteration.table().object(), clause);
			alteration.afterwards((session) -> new ParentKeys(alteration.catalog()).requireRows(key, 0));
			if (key.hasOldOrphans()) {
				clause.setOldOrphans(false);
				alteration.needsNewDefinition();
			}
		}
	}

	/**
	 * Change when a foreign key is checked.
	 */
	static void setDeferred(TableAlteration alteration, String name, boolean deferrable, boolean deferred)
			throws SQLException {
		Clause clause = find(alteration, name);
		if (clause == null || !clause.is(Kind.FOREIGN_KEY)) {
			throw missing(alteration, "FOREIGN KEY " + name);
		}
		clause.setTiming(deferred ? " DEFERRABLE INITIALLY DEFERRED" : deferrable ? " DEFERRABLE" : "");
		alteration.needsNewDefinition();
	}

}
