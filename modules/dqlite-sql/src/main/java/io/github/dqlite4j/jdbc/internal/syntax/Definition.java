package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * A statement about the schema or about settings. Tables, views, indexes and sequences
 * have nodes beside these.
 */
public sealed interface Definition extends Statement {

	/**
	 * What stands between CREATE and the parts of an object.
	 *
	 * @param name the name of the object
	 * @param replaces whether it says OR REPLACE
	 * @param conditional whether it says IF NOT EXISTS
	 * @param temporary whether it says TEMP
	 * @param ignored the words that SQLite lacks
	 */
	record Head(Identifier name, boolean replaces, boolean conditional, boolean temporary, List<Place> ignored) {

		static final Set<String> TEMPORARY = Set.of("TEMP", "TEMPORARY");

	}

	/**
	 * A statement of other databases of which only the first words matter, such as
	 * {@code GRANT} or {@code CREATE POLICY}.
	 */
	record Other(String command) implements Definition {
	}

	/**
	 * A DROP.
	 *
	 * @param object what is dropped, such as {@code TABLE}
	 * @param names the names
	 * @param temporary whether it says TEMPORARY
	 * @param conditional whether it says IF EXISTS
	 * @param table the table behind ON, or {@code null}
	 * @param cascades whether it says CASCADE
	 */
	record Drop(String object, List<Identifier> names, boolean temporary, boolean conditional,
			@Nullable Identifier table, boolean cascades) implements Definition {

		/**
		 * Return the names without schemas.
		 */
		public List<String> texts() {
			return this.names.stream().map(Identifier::text).toList();
		}

	}

	/**
	 * A TRUNCATE, and whether it says RESTART IDENTITY.
	 */
	record Truncate(List<Identifier> tables, boolean restarts, boolean cascades) implements Definition {
	}

	/**
	 * An ALTER TABLE. It has no actions if none can affect data.
	 */
	record AlterTable(Identifier table, boolean conditional, List<TableAction> actions) implements Definition {
	}

	/**
	 * MySQL's RENAME TABLE.
	 */
	record RenameTables(List<Identifier> tables, List<String> newNames) implements Definition {
	}

	/**
	 * ALTER INDEX with RENAME TO.
	 */
	record RenameIndex(Identifier index, boolean conditional, String newName) implements Definition {
	}

	/**
	 * CREATE TYPE or CREATE DOMAIN. Only an enum has labels.
	 */
	record CreateType(Head head, @Nullable List<String> labels) implements Definition {
	}

	/**
	 * ALTER TYPE with ADD VALUE, and the label that it comes before or after.
	 */
	record AddLabel(String type, boolean conditional, String label, @Nullable String neighbour,
			boolean before) implements Definition {
	}

	/**
	 * ALTER TYPE with RENAME VALUE.
	 */
	record RenameLabel(String type, String label, String newLabel) implements Definition {
	}

	/**
	 * ALTER TYPE with RENAME TO.
	 */
	record RenameType(String type, String newName) implements Definition {
	}

	/**
	 * CREATE FUNCTION. Only one that returns a trigger has its body read.
	 */
	record CreateFunction(Head head, @Nullable String body) implements Definition {
	}

	/**
	 * A statement about schemas. Their names are in lower case.
	 */
	sealed interface OfSchemas extends Definition {

	}

	/**
	 * CREATE SCHEMA.
	 */
	record CreateSchema(String name) implements OfSchemas {
	}

	/**
	 * DROP SCHEMA.
	 */
	record DropSchemas(List<String> names, boolean conditional, boolean cascades) implements OfSchemas {
	}

	/**
	 * ALTER SCHEMA with RENAME TO.
	 */
	record RenameSchema(String name, String newName) implements OfSchemas {
	}

	/**
	 * SET SCHEMA for an object, such as a {@code TABLE}.
	 */
	record MoveToSchema(String object, String name, boolean conditional, String schema) implements OfSchemas {
	}

	/**
	 * MySQL's USE.
	 */
	record UseSchema(String name) implements OfSchemas {
	}

	/**
	 * SET search_path, without names for the default, and whether it says LOCAL.
	 */
	record SetPath(List<String> names, boolean local) implements OfSchemas {
	}

	/**
	 * A DO block in PL/pgSQL.
	 */
	record Do(String body) implements Definition {
	}

	/**
	 * CREATE EXTENSION.
	 */
	record CreateExtension(String name) implements Definition {
	}

	/**
	 * CREATE COLLATION.
	 *
	 * @param source its locale, or the collation behind FROM
	 * @param copies whether it has FROM
	 * @param deterministic whether only identical texts are equal
	 */
	record CreateCollation(Head head, String source, boolean copies, boolean deterministic) implements Definition {
	}

	/**
	 * A SET of one or several settings.
	 */
	record Settings(List<Setting> settings) implements Definition {
	}

	/**
	 * A setting.
	 *
	 * @param name its name in upper case. Only that of a user's variable keeps its
	 * {@code @}
	 * @param written its value as it is written
	 * @param value the first word of its value, without quotes
	 */
	record Setting(String name, String written, String value) {
	}

	/**
	 * SET CONSTRAINTS.
	 *
	 * @param names the constraints; none for ALL
	 * @param deferred whether it says DEFERRED, and not IMMEDIATE
	 */
	record SetConstraints(List<String> names, boolean deferred) implements Definition {
	}

	/**
	 * A CREATE TRIGGER. It has either statements or a call.
	 *
	 * @param head the name
	 * @param events when it fires
	 * @param table its table
	 * @param action the text behind the table
	 * @param when its condition, or {@code null}
	 * @param statements the statements between BEGIN and END
	 * @param call the function that it executes, or {@code null}
	 */
	record Trigger(Head head, Events events, Identifier table, Place action, @Nullable Expression when,
			List<Place> statements, @Nullable Call call) implements Definition {

		/**
		 * Parse the events and the action of a trigger that calls a function.
		 */
		public static Trigger ofCall(String text) throws SQLException {
			return new TriggerParser(new Cursor(text, true)).withoutNames();
		}

	}

	/**
	 * When a trigger fires.
	 *
	 * @param place the text
	 * @param before whether it says BEFORE
	 * @param verbs the statements, such as {@code INSERT}
	 * @param columns the columns behind UPDATE OF
	 */
	record Events(Place place, boolean before, Set<String> verbs, List<String> columns) {
	}

	/**
	 * The function of a trigger, and whether the trigger only says FOR EACH ROW and WHEN
	 * before it.
	 */
	record Call(String function, List<String> arguments, boolean plain) {
	}

}
