package io.github.dqlite4j.jdbc.internal.definitions.alter;

import java.sql.SQLException;
import java.util.Comparator;
import java.util.Locale;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.sequences.OwnedSequences;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.TableAction;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Runs the actions of an ALTER TABLE.
 * <p>
 * {@code ALTER TABLE t ADD b int, ADD c text} becomes
 * {@code ALTER TABLE main."t" ADD COLUMN b int} and
 * {@code ALTER TABLE main."t" ADD COLUMN c text}.
 *
 * @param tree the statement
 * @param sql its text
 */
public record AlterTable(Definition.AlterTable tree, String sql) implements SchemaChange {

	public static SchemaChange plan(Definition.AlterTable tree, String sql) throws SQLException {
		for (TableAction action : tree.actions()) {
			if (action instanceof TableAction.Unknown unknown) {
				throw Refusals.of(unknown);
			}
		}
		return tree.actions().isEmpty() ? SchemaChange.NOTHING : new AlterTable(tree, sql);
	}

	@Override
	public void run(SchemaSession session) throws SQLException {
		StoredSchema catalog = new StoredSchema(session);
		StoredTable table = catalog.find(ObjectName.of(this.tree.table()));
		if (table == null) {
			runWithoutTable(catalog);
		}
		else if (table.object().is("view")) {
			throw Refusals.of("ALTER VIEW", this.sql);
		}
		else if (!table.object().isPlainTable()) {
			session.executeWithoutRules(this.sql);
		}
		else {
			TableAlteration alteration = new TableAlteration(catalog, table);
			for (TableAction action : this.tree.actions()
				.stream()
				.sorted(Comparator.comparingInt(AlterTable::turn))
				.toList()) {
				run(action, alteration);
			}
			alteration.finish();
		}
	}

	/**
	 * PostgreSQL also renames a sequence with ALTER TABLE. A name such as
	 * {@code t_id_seq} may mean the counter of a serial key.
	 */
	private void runWithoutTable(StoredSchema catalog) throws SQLException {
		ObjectName name = ObjectName.of(this.tree.table());
		if (this.tree.actions().size() == 1 && this.tree.actions().get(0) instanceof TableAction.RenameTable rename
				&& (name.text().toLowerCase(Locale.ROOT).endsWith("_seq")
						|| OwnedSequences.exists(catalog.session(), name.text()))) {
			OwnedSequences.rename(
					catalog.session(), "ALTER SEQUENCE " + (this.tree.conditional() ? "IF EXISTS " : "")
							+ Quoting.name(name.text()) + " RENAME TO " + Quoting.name(rename.newName()),
					name.text(), rename.newName());
		}
		else if (!this.tree.conditional()) {
			catalog.get(name);
		}
	}

	/**
	 * As in PostgreSQL, constraints are added last, and foreign keys after their targets.
	 */
	private static int turn(TableAction action) {
		if (action instanceof TableAction.AddConstraint add) {
			return (add.item().constraints().get(0).kind() == Constraint.Kind.FOREIGN_KEY) ? 2 : 1;
		}
		return (action instanceof TableAction.Validate) ? 2
				: (action instanceof TableAction.AddUsingIndex || action instanceof TableAction.SetNextId) ? 1 : 0;
	}

	private static void run(TableAction action, TableAlteration alteration) throws SQLException {
		if (action instanceof TableAction.AddColumn add) {
			ColumnActions.add(alteration, add);
		}
		else if (action instanceof TableAction.OfColumn change) {
			if (!change.conditional() || alteration.draft().find(change.column()) != null) {
				change(change.column(), change.change(), alteration);
			}
		}
		else if (action instanceof TableAction.AddConstraint add) {
			ConstraintActions.add(alteration, add);
		}
		else if (action instanceof TableAction.AddUsingIndex add) {
			ConstraintActions.addUsingIndex(alteration, add.name(), add.primary(), add.index());
		}
		else if (action instanceof TableAction.DropConstraint drop) {
			drop(drop, alteration);
		}
		else if (action instanceof TableAction.SetTiming timing) {
			ConstraintActions.setDeferred(alteration, timing.name(), timing.deferrable(), timing.deferred());
		}
		else if (action instanceof TableAction.Validate validate) {
			ConstraintActions.validate(alteration, validate.name());
		}
		else if (action instanceof TableAction.RenameConstraint rename && rename.index()) {
			IndexActions.rename(alteration, rename.name(), rename.newName());
		}
		else if (action instanceof TableAction.RenameConstraint rename) {
			ConstraintActions.rename(alteration, rename.name(), rename.newName());
		}
		else if (action instanceof TableAction.RenameTable rename) {
			Renaming.table(alteration, rename.newName());
		}
		else if (action instanceof TableAction.SetCollations convert) {
			ColumnActions.setCollations(alteration, convert.collation());
		}
		else {
			Identities.raise(alteration, ((TableAction.SetNextId) action).next());
		}
	}

	private static void drop(TableAction.DropConstraint drop, TableAlteration alteration) throws SQLException {
		if (drop.cascades()) {
			alteration.cascade();
		}
		if (drop.kind() == TableAction.Dropped.FOREIGN_KEY) {
			IndexActions.keepOfForeignKey(alteration, drop.name());
		}
		switch (drop.kind()) {
			case PRIMARY_KEY -> ConstraintActions.dropPrimaryKey(alteration);
			case INDEX -> IndexActions.drop(alteration, drop.name(), drop.conditional());
			default -> ConstraintActions.drop(alteration, drop.name(), drop.conditional());
		}
	}

	private static void change(String column, TableAction.Change change, TableAlteration alteration)
			throws SQLException {
		if (change instanceof TableAction.Drop drop) {
			ColumnActions.drop(alteration, column, drop.cascades());
		}
		else if (change instanceof TableAction.Rename rename) {
			Renaming.column(alteration, column, rename.newName());
		}
		else if (change instanceof TableAction.SetType type) {
			ColumnActions.setType(alteration, column, type);
		}
		else if (change instanceof TableAction.SetDefault value) {
			ColumnActions.setDefault(alteration, column, value.value());
		}
		else if (change instanceof TableAction.SetNotNull notNull) {
			ColumnActions.setNotNull(alteration, column, notNull.conflict());
		}
		else if (change instanceof TableAction.DropNotNull) {
			ColumnActions.dropNotNull(alteration, column);
		}
		else if (change instanceof TableAction.AddIdentity add) {
			Identities.add(alteration, column, add.identity().place().text());
		}
		else if (change instanceof TableAction.DropIdentity) {
			Identities.remove(alteration, column);
		}
		else if (change instanceof TableAction.AlterIdentity identity) {
			if (identity.always() != null) {
				Identities.setAlways(alteration, column, identity.always());
			}
			Identities.alter(alteration, column,
					identity.options().stream().map((option) -> " " + option.written()).collect(Collectors.joining()));
		}
		else {
			ColumnActions.redefine(alteration, column, (TableAction.Redefine) change);
		}
	}

}
