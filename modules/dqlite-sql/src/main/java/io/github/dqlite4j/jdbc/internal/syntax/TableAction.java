package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * One of the parts of an ALTER TABLE that commas separate.
 */
public sealed interface TableAction {

	/**
	 * ADD COLUMN. Its item is the node that CREATE TABLE has for a column.
	 */
	record AddColumn(TableDefinition.Item item, boolean conditional,
			@Nullable Position position) implements TableAction {
	}

	/**
	 * Where MySQL and H2 put a column.
	 *
	 * @param other the column that it is next to; empty for FIRST
	 * @param behind whether it follows that column
	 */
	record Position(String other, boolean behind) {
	}

	/**
	 * ADD with a constraint or one of MySQL's indexes.
	 */
	record AddConstraint(TableDefinition.Item item, boolean conditional) implements TableAction {
	}

	/**
	 * A key that is made of a unique index. The name may be empty.
	 */
	record AddUsingIndex(String name, boolean primary, String index) implements TableAction {
	}

	/**
	 * DROP with anything but a column. The name of the primary key is empty.
	 */
	record DropConstraint(Dropped kind, String name, boolean conditional, boolean cascades) implements TableAction {
	}

	/**
	 * The word by which a constraint is dropped.
	 */
	enum Dropped {

		CONSTRAINT, PRIMARY_KEY, FOREIGN_KEY, INDEX

	}

	/**
	 * ALTER CONSTRAINT.
	 */
	record SetTiming(String name, boolean deferrable, boolean deferred) implements TableAction {
	}

	/**
	 * VALIDATE CONSTRAINT.
	 */
	record Validate(String name) implements TableAction {
	}

	/**
	 * RENAME CONSTRAINT or RENAME INDEX.
	 */
	record RenameConstraint(boolean index, String name, String newName) implements TableAction {
	}

	/**
	 * RENAME TO.
	 */
	record RenameTable(String newName) implements TableAction {
	}

	/**
	 * MySQL's CONVERT TO with a collation.
	 */
	record SetCollations(Constraint.Collation collation) implements TableAction {
	}

	/**
	 * MySQL's {@code AUTO_INCREMENT = next}.
	 */
	record SetNextId(long next) implements TableAction {
	}

	/**
	 * A change of a column, and whether it says IF EXISTS.
	 */
	record OfColumn(String column, boolean conditional, Change change) implements TableAction {
	}

	/**
	 * An action that the parser has no node for, with its first two words in upper case.
	 */
	record Unknown(Place place, String words) implements TableAction {
	}

	/**
	 * What happens to a column.
	 */
	sealed interface Change {

	}

	/**
	 * DROP COLUMN.
	 */
	record Drop(boolean cascades) implements Change {
	}

	/**
	 * RENAME COLUMN, or the new name in MySQL's CHANGE.
	 */
	record Rename(String newName) implements Change {
	}

	/**
	 * TYPE with its collation, and USING.
	 */
	record SetType(Place type, boolean collated, @Nullable Expression using) implements Change {
	}

	/**
	 * SET DEFAULT, or without a value DROP DEFAULT.
	 */
	record SetDefault(@Nullable Expression value) implements Change {
	}

	/**
	 * SET NOT NULL, with SQLite's ON CONFLICT or an empty text.
	 */
	record SetNotNull(String conflict) implements Change {
	}

	/**
	 * DROP NOT NULL.
	 */
	record DropNotNull() implements Change {
	}

	/**
	 * ADD GENERATED … AS IDENTITY.
	 */
	record AddIdentity(Constraint.Identity identity) implements Change {
	}

	/**
	 * DROP IDENTITY.
	 */
	record DropIdentity() implements Change {
	}

	/**
	 * Options for an identity.
	 *
	 * @param always whether it becomes GENERATED ALWAYS; {@code null} if that stays
	 * @param options those of its sequence
	 */
	record AlterIdentity(@Nullable Boolean always, List<SequenceCommand.Clause> options) implements Change {
	}

	/**
	 * A whole new definition. In H2, a column stays NOT NULL unless that says NULL.
	 */
	record Redefine(TableDefinition.Column definition, boolean keepsNotNull,
			@Nullable Position position) implements Change {
	}

}
