package io.github.dqlite4j.jdbc.internal.definitions.sequences;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.Defaults;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredDefinitions;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.SequenceCommand;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * The sequences that belong to a table, by {@code OWNED BY} or a serial column. They are
 * dropped with it.
 * <p>
 * If {@code n} owns a sequence, {@code DROP TABLE n} is followed by
 * {@code DELETE FROM main.dqlite_sequence WHERE name = ?}.
 */
public final class OwnedSequences {

	private OwnedSequences() {
	}

	private static StoredDefinitions owners(SchemaSession session) {
		return new StoredDefinitions(session, "owner");
	}

	/**
	 * Return the steps of CREATE or ALTER SEQUENCE, or {@code null} if it neither names
	 * an owner nor renames.
	 */
	public static @Nullable SchemaChange plan(SequenceCommand command, String sql) {
		String name = command.name();
		String newName = command.newName();
		if (newName != null) {
			return (session) -> rename(session, sql, name, newName);
		}
		SequenceCommand.Owner owner = command.owner();
		if (owner == null) {
			return null;
		}
		return (session) -> {
			requireOwner(session, owner.table(), owner.column());
			boolean skipped = command.verb() == SequenceCommand.Verb.CREATE && command.conditional()
					&& exists(session, name);
			session.executeWithoutRules(sql.substring(0, owner.place().start()) + sql.substring(owner.place().end()));
			if (!skipped && exists(session, name)) {
				own(session, name, owner.table());
			}
		};
	}

	/**
	 * The driver itself names the rowid, also before it creates the table.
	 */
	private static void requireOwner(SchemaSession session, String table, String column) throws SQLException {
		if (!table.isEmpty() && !column.equals("rowid")
				&& session.rows("SELECT 1 FROM pragma_table_info(?) WHERE name = ? COLLATE NOCASE", table, column)
					.isEmpty()) {
			throw SqlErrors.syntax(
					"OWNED BY names the column " + table + "." + column + ", which does not exist: create it first",
					SqlState.UNDEFINED_TABLE);
		}
	}

	/**
	 * Return the steps of DROP SEQUENCE.
	 */
	public static SchemaChange planDrop(Definition.Drop drop) {
		return (session) -> {
			for (String name : drop.texts()) {
				for (Use use : exists(session, name) ? uses(session, name) : List.<Use>of()) {
					if (!drop.cascades()) {
						throw SqlErrors.syntax(
								"The default of " + use.table() + "." + use.column() + " needs the " + "sequence \""
										+ name + "\": drop the default first, or write CASCADE",
								SqlState.DEPENDENT_OBJECTS_STILL_EXIST);
					}
					session.execute(use.alter() + " DROP DEFAULT");
				}
				drop(session, name, drop.conditional());
			}
		};
	}

	private static void drop(SchemaSession session, String name, boolean conditional) throws SQLException {
		session.executeWithoutRules("DROP SEQUENCE " + (conditional ? "IF EXISTS " : "") + Quoting.name(name));
		owners(session).remove(name);
	}

	public static void rename(SchemaSession session, String sql, String name, String newName) throws SQLException {
		boolean existed = exists(session, name);
		session.executeWithoutRules(sql);
		String definition = owners(session).find(name);
		if (definition != null) {
			owners(session).remove(name);
			own(session, newName, ownerIn(SequenceCommand.parse(definition)));
		}
		for (Use use : existed ? uses(session, name) : List.<Use>of()) {
			if (!use.value().equalsIgnoreCase(Defaults.nextValue(name))) {
				throw Refusals.unsupported(
						"Renaming a sequence that is a part of the default of " + use.table() + "." + use.column(),
						"drop the default first, and set it again with the new name");
			}
			session.execute(use.alter() + " SET DEFAULT " + Defaults.nextValue(newName));
		}
	}

	/**
	 * Let a serial column take its values from a sequence, which can have options that
	 * the counter of the engine lacks. The sequence continues behind the last value.
	 */
	public static void replaceCounter(SchemaSession session, String table, String column, String sequence, long start)
			throws SQLException {
		List<String> last = session.texts("SELECT id FROM (SELECT " + new StoredSchema(session).lastId("main", table)
				+ " AS id) WHERE id >= max(?, 1)", start);
		session.executeWithoutRules("CREATE SEQUENCE " + Quoting.name(sequence) + " START WITH " + start
				+ (last.isEmpty() ? "" : " RESTART AFTER " + last.get(0)));
		own(session, sequence, table);
		session.execute(new Use(table, column, "").alter() + " SET DEFAULT " + Defaults.nextValue(sequence));
	}

	private static void own(SchemaSession session, String sequence, String table) throws SQLException {
		if (table.isEmpty()) {
			owners(session).remove(sequence);
		}
		else {
			owners(session).put(sequence,
					"ALTER SEQUENCE " + Quoting.name(sequence) + " OWNED BY " + Quoting.name(table) + ".rowid");
		}
	}

	public static boolean exists(SchemaSession session, String name) throws SQLException {
		return new StoredSchema(session).named(new ObjectName("", "dqlite_sequence")) != null
				&& !session.rows("SELECT 1 FROM main.dqlite_sequence WHERE name = ?", name).isEmpty();
	}

	public static String freeName(SchemaSession session, String wanted) throws SQLException {
		String name = wanted;
		for (int number = 1; exists(session, name); number++) {
			name = wanted + number;
		}
		return name;
	}

	/**
	 * Return the columns whose defaults take values of a sequence.
	 */
	private static List<Use> uses(SchemaSession session, String sequence) throws SQLException {
		List<Use> uses = new ArrayList<>();
		for (SchemaObject table : new StoredSchema(session).objects("type = 'table' AND sql LIKE '%nextval%'")) {
			for (TableDefinition.Column column : TableDefinition.parse(table.sql()).columns()) {
				Expression value = column.defaultValue();
				if (value != null
						&& value.walk().stream().map(Defaults::sequence).anyMatch(sequence::equalsIgnoreCase)) {
					uses.add(new Use(table.name(), column.name(), value.place().text()));
				}
			}
		}
		return uses;
	}

	/**
	 * Drop the sequences of a table that was dropped. One that another table takes its
	 * values from stays.
	 */
	public static void tableDropped(SchemaSession session, String table) throws SQLException {
		for (String sequence : ownedBy(session, table)) {
			if (uses(session, sequence).isEmpty()) {
				drop(session, sequence, true);
			}
			else {
				owners(session).remove(sequence);
			}
		}
	}

	/**
	 * Let the sequences of a table follow it to its new name.
	 */
	public static void tableRenamed(SchemaSession session, String table, String newName) throws SQLException {
		for (String sequence : ownedBy(session, table)) {
			own(session, sequence, newName);
		}
	}

	/**
	 * Drop the sequence of a column that no longer uses it, if its table owns it and no
	 * other column uses it.
	 */
	public static void columnDropped(SchemaSession session, String table, String sequence) throws SQLException {
		if (ownedBy(session, table).stream().anyMatch(sequence::equalsIgnoreCase)
				&& uses(session, sequence).isEmpty()) {
			drop(session, sequence, true);
		}
	}

	/**
	 * Return the names of the sequences of a table.
	 */
	static List<String> ownedBy(SchemaSession session, String table) throws SQLException {
		List<String> sequences = new ArrayList<>();
		for (String definition : owners(session).all()) {
			SequenceCommand command = SequenceCommand.parse(definition);
			if (ownerIn(command).equalsIgnoreCase(table)) {
				sequences.add(command.name());
			}
		}
		return sequences;
	}

	private static String ownerIn(SequenceCommand command) {
		return Objects.requireNonNull(command.owner()).table();
	}

	private record Use(String table, String column, String value) {

		String alter() {
			return "ALTER TABLE " + Quoting.name(this.table) + " ALTER COLUMN " + Quoting.name(this.column);
		}

	}

}
