package io.github.dqlite4j.jdbc.internal.definitions.types;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.Defaults;
import io.github.dqlite4j.jdbc.internal.definitions.indexes.SortIndexes;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredDefinitions;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.EnumArrayColumn;
import io.github.dqlite4j.jdbc.internal.schema.EnumColumn;
import io.github.dqlite4j.jdbc.internal.schema.SortKeys;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * Runs CREATE, ALTER and DROP TYPE for enums. Each column of an enum has its own list of
 * the labels ({@link EnumColumn}), so a change of the type is one of all its columns.
 * <p>
 * After {@code CREATE TYPE mood AS ENUM ('sad', 'ok')}, the column {@code m mood} becomes
 * {@code m ENUM_TEXT "mood" … CHECK (`m` IN ('sad', 'ok'))}.
 */
public final class EnumTypes {

	private final SchemaSession session;

	private final StoredDefinitions types;

	public EnumTypes(SchemaSession session) {
		this.session = session;
		this.types = new StoredDefinitions(session, "type");
	}

	/**
	 * Return the steps of CREATE TYPE or ALTER TYPE.
	 */
	public static SchemaChange plan(Definition tree) throws SQLException {
		if (tree instanceof Definition.AddLabel add) {
			return (session) -> new EnumTypes(session).addLabel(add);
		}
		if (tree instanceof Definition.RenameLabel rename) {
			return (session) -> new EnumTypes(session).renameLabel(rename.type(), rename.label(), rename.newLabel());
		}
		if (tree instanceof Definition.RenameType rename) {
			return (session) -> new EnumTypes(session).rename(rename.type(), rename.newName());
		}
		return planCreate((Definition.CreateType) tree);
	}

	private static SchemaChange planCreate(Definition.CreateType type) throws SQLException {
		String name = type.head().name().text();
		if (type.labels() == null) {
			throw Refusals.unsupported("The type " + name + ", which is not an enum,",
					"there are no composite types and domains: give each column a built-in type, and a CHECK");
		}
		List<String> labels = new ArrayList<>();
		for (String label : type.labels()) {
			add(labels, labels.size(), label, name);
		}
		return (session) -> {
			EnumTypes enums = new EnumTypes(session);
			if (!type.head().conditional() || enums.labels(name) == null) {
				enums.create(name, labels);
			}
		};
	}

	private static void add(List<String> labels, int index, String label, String type) throws SQLException {
		if (labels.contains(label)) {
			throw SqlErrors.syntax("The enum \"" + type + "\" already has the label " + Quoting.literal(label),
					SqlState.DUPLICATE_OBJECT);
		}
		labels.add(index, label);
	}

	private static int indexOf(List<String> labels, String label, String type) throws SQLException {
		if (!labels.contains(label)) {
			throw SqlErrors.data("The enum \"" + type + "\" has no label " + Quoting.literal(label),
					SqlState.INVALID_PARAMETER_VALUE);
		}
		return labels.indexOf(label);
	}

	/**
	 * Return the labels of an enum, or {@code null} if it does not exist.
	 */
	public @Nullable List<String> labels(String name) throws SQLException {
		String definition = this.types.find(name);
		return (definition != null && StatementParser.parse(definition) instanceof Definition.CreateType type)
				? type.labels() : null;
	}

	private List<String> require(String name) throws SQLException {
		List<String> labels = labels(name);
		if (labels == null) {
			throw SqlErrors.syntax("There is no enum \"" + name + "\": create it with CREATE TYPE … AS ENUM",
					SqlState.UNDEFINED_OBJECT);
		}
		return new ArrayList<>(labels);
	}

	private void create(String name, List<String> labels) throws SQLException {
		if (labels(name) != null) {
			throw SqlErrors.syntax("The type \"" + name + "\" already exists", SqlState.DUPLICATE_OBJECT);
		}
		put(name, labels);
	}

	private void put(String name, List<String> labels) throws SQLException {
		this.types.put(name, "CREATE TYPE " + Quoting.name(name) + " AS ENUM ("
				+ labels.stream().map(Quoting::literal).collect(Collectors.joining(", ")) + ")");
	}

	private void rename(String name, String newName) throws SQLException {
		create(newName, require(name));
		retype(name, newName);
		new EnumCasts(name, newName).rename(this.session);
		this.types.remove(name);
	}

	private void addLabel(Definition.AddLabel add) throws SQLException {
		String name = add.type();
		String label = add.label();
		List<String> labels = require(name);
		int index = (add.neighbour() != null) ? indexOf(labels, add.neighbour(), name) + (add.before() ? 0 : 1)
				: labels.size();
		if (!add.conditional() || !labels.contains(label)) {
			add(labels, index, label, name);
			put(name, labels);
			retype(name, name);
		}
	}

	private void retype(String name, String newName) throws SQLException {
		for (Use use : uses(name)) {
			this.session.execute(
					use.table() + " " + use.alter() + " TYPE " + Quoting.name(newName) + (use.array() ? "[]" : ""));
		}
	}

	private void renameLabel(String name, String old, String label) throws SQLException {
		List<String> labels = require(name);
		List<String> before = List.copyOf(labels);
		int index = indexOf(labels, old, name);
		add(labels, index, label, name);
		labels.remove(index + 1);
		put(name, labels);
		for (Use use : uses(name)) {
			if (use.array()) {
				throw Refusals.unsupported("Renaming a label of the array " + use.tableName() + "." + use.column(),
						"change its type to text[], rename the label, update the rows, and change the type back");
			}
			requireNotNamed(use, old, before);
			String column = Quoting.identifier(use.column());
			String sql = use.table() + " " + use.alter() + " TYPE " + Quoting.name(name) + " USING CASE " + column
					+ " WHEN " + Quoting.literal(old) + " THEN " + Quoting.literal(label) + " ELSE " + column + " END";
			this.session.execute(sql);
			if (use.defaultValue() != null && old.equals(Defaults.text(use.defaultValue()))) {
				this.session.execute(use.table() + " " + use.alter() + " SET DEFAULT " + Quoting.literal(label));
			}
		}
	}

	/**
	 * In PostgreSQL, a view, index or CHECK follows a label to its new name. Here it
	 * would compare with a text that no row has.
	 */
	private void requireNotNamed(Use use, String label, List<String> labels) throws SQLException {
		String literal = Quoting.literal(label);
		for (SchemaObject object : new StoredSchema(this.session)
			.objects("instr(sql, ?) AND instr(lower(sql), lower(?))", literal, use.column())) {
			// the order of all labels follows the change, but not in a view
			String sql = object.type().equals("view") ? object.sql()
					: SortKeys.relabeled(object.sql(), labels, List.of(""));
			boolean names = object.type().equals("table") ? EnumColumn.isNamedIn(TableDefinition.parse(sql), label)
					: sql.contains(literal);
			if (names && !SortIndexes.isSortIndex(object)
					&& (object.type().equals("view") || object.table().equalsIgnoreCase(use.tableName())
							|| object.type().equals("trigger") && ColumnChange.mentions(sql, use.tableName()))) {
				throw Refusals.unsupported(
						"Renaming the label " + literal + ", which the " + object.type() + " " + object.name()
								+ " names,",
						"drop the view, index or constraint first, and create it again with the new label");
			}
		}
	}

	/**
	 * Return the name of an enum that has just these labels, if there is one.
	 */
	public @Nullable String withLabels(List<String> labels) throws SQLException {
		for (String definition : this.types.all()) {
			if (StatementParser.read(definition).tree() instanceof Definition.CreateType type
					&& labels.equals(type.labels())) {
				return type.head().name().text();
			}
		}
		return null;
	}

	public void drop(Definition.Drop drop) throws SQLException {
		for (String name : drop.texts()) {
			if (!drop.conditional()) {
				require(name);
			}
			for (Use use : uses(name)) {
				if (!drop.cascades()) {
					throw SqlErrors.syntax(
							"The column " + use.tableName() + "." + use.column() + " has the type \"" + name
									+ "\": change its type first, or drop it with CASCADE",
							SqlState.DEPENDENT_OBJECTS_STILL_EXIST);
				}
				this.session.execute(use.table() + " DROP COLUMN " + Quoting.name(use.column()) + " CASCADE");
			}
			this.types.remove(name);
		}
	}

	private List<Use> uses(String name) throws SQLException {
		List<Use> uses = new ArrayList<>();
		for (SchemaObject table : new StoredSchema(this.session)
			.objects("type = 'table' AND (instr(sql, ?) OR instr(sql, ?))", EnumColumn.TYPE, ArrayType.PREFIX)) {
			for (TableDefinition.Column column : TableDefinition.parse(table.sql()).columns()) {

				boolean array = name.equalsIgnoreCase(EnumArrayColumn.name(column));
				if (array || name.equalsIgnoreCase(EnumColumn.name(column.declaredType()))
						&& column.constraints().stream().anyMatch(EnumColumn::isCheck)) {
					uses.add(new Use(table.name(), column.name(), column.defaultValue(), array));
				}
			}
		}
		return uses;
	}

	/**
	 * A column of an enum, or of an array of it.
	 */
	private record Use(String tableName, String column, @Nullable Expression defaultValue, boolean array) {

		String table() {
			return "ALTER TABLE " + Quoting.name(this.tableName);
		}

		String alter() {
			return "ALTER COLUMN " + Quoting.name(this.column);
		}

	}

}
