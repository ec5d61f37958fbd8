package io.github.dqlite4j.jdbc.internal.definitions;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.schema.SchemaChange;
import io.github.dqlite4j.jdbc.internal.schema.SchemaSession;
import io.github.dqlite4j.jdbc.internal.stored.EnumColumn;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.TableDefinition;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * Runs CREATE, ALTER and DROP TYPE for enums. Each column of an enum has its own list of
 * the labels ({@link EnumColumn}), so a change of the type is one of all its columns.
 */
final class EnumTypes {

	private static final String ALTER = "ALTER TYPE";

	private final SchemaSession session;

	private final Remembered types;

	EnumTypes(SchemaSession session) {
		this.session = session;
		this.types = new Remembered(session, "type");
	}

	static SchemaChange planCreate(String sql) throws SQLException {
		SqlTokens tokens = new SqlTokens(sql);
		tokens.next();
		tokens.next();
		boolean conditional = tokens.skip("IF", "NOT", "EXISTS");
		String name = Refusals.requireName(tokens, "CREATE TYPE");
		if (!tokens.skip("AS", "ENUM")) {
			throw Refusals.unsupported("The type " + name + ", which is not an enum,",
					"there are no composite types and domains: give each column a built-in type, and a CHECK");
		}
		List<String> labels = new ArrayList<>();
		for (String item : tokens.takeItems()) {
			SqlTokens label = new SqlTokens(item);
			add(labels, labels.size(), takeLabel(label, "CREATE TYPE"), name);
			Refusals.requireEnd(label, "CREATE TYPE");
		}
		Refusals.requireEnd(tokens, "CREATE TYPE");
		return (session) -> {
			EnumTypes enums = new EnumTypes(session);
			if (!conditional || enums.labels(name) == null) {
				enums.create(name, labels);
			}
		};
	}

	private static String takeLabel(SqlTokens tokens, String statement) throws SQLException {
		if (!tokens.text().startsWith("'")) {
			throw Refusals.unexpected(tokens, statement);
		}
		return tokens.takeName();
	}

	private static void add(List<String> labels, int index, String label, String type) throws SQLException {
		if (labels.contains(label)) {
			throw SqlExceptions.syntax("The enum \"" + type + "\" already has the label " + Quoting.literal(label),
					"42710");
		}
		labels.add(index, label);
	}

	private static int indexOf(List<String> labels, String label, String type) throws SQLException {
		if (!labels.contains(label)) {
			throw SqlExceptions.data("The enum \"" + type + "\" has no label " + Quoting.literal(label), "22023");
		}
		return labels.indexOf(label);
	}

	/**
	 * Return the labels of an enum, or {@code null} if it does not exist.
	 */
	@Nullable List<String> labels(String name) throws SQLException {
		String definition = this.types.find(name);
		if (definition == null) {
			return null;
		}
		SqlTokens tokens = new SqlTokens(definition);
		tokens.skipTo(Set.of("ENUM"));
		tokens.next();
		return tokens.takeNames().stream().filter((label) -> !definition.endsWith(" ENUM ()")).toList();
	}

	private List<String> require(String name) throws SQLException {
		List<String> labels = labels(name);
		if (labels == null) {
			throw SqlExceptions.syntax("There is no enum \"" + name + "\": create it with CREATE TYPE … AS ENUM",
					"42704");
		}
		return new ArrayList<>(labels);
	}

	private void create(String name, List<String> labels) throws SQLException {
		if (labels(name) != null) {
			throw SqlExceptions.syntax("The type \"" + name + "\" already exists", "42710");
		}
		put(name, labels);
	}

	private void put(String name, List<String> labels) throws SQLException {
		this.types.put(name, "CREATE TYPE " + Quoting.name(name) + " AS ENUM ("
				+ labels.stream().map(Quoting::literal).collect(Collectors.joining(", ")) + ")");
	}

	void alter(String sql) throws SQLException {
		SqlTokens tokens = new SqlTokens(sql);
		tokens.skip("ALTER", "TYPE");
		String name = Refusals.requireName(tokens, ALTER);
		List<String> labels = require(name);
		if (tokens.skip("ADD", "VALUE")) {
			addLabel(tokens, name, labels);
		}
		else if (tokens.skip("RENAME", "VALUE")) {
			String old = takeLabel(tokens, ALTER);
			tokens.skip("TO");
			renameLabel(name, labels, old, takeLabel(tokens, ALTER));
		}
		else if (tokens.skip("RENAME", "TO")) {
			String newName = Refusals.requireName(tokens, ALTER);
			create(newName, labels);
			retype(name, newName);
			this.types.remove(name);
		}
		else {
			throw Refusals.unexpected(tokens, ALTER);
		}
		Refusals.requireEnd(tokens, ALTER);
	}

	private void addLabel(SqlTokens tokens, String name, List<String> labels) throws SQLException {
		boolean conditional = tokens.skip("IF", "NOT", "EXISTS");
		String label = takeLabel(tokens, ALTER);
		boolean before = tokens.skip("BEFORE");
		int index = (before || tokens.skip("AFTER"))
				? indexOf(labels, takeLabel(tokens, ALTER), name) + (before ? 0 : 1) : labels.size();
		if (!conditional || !labels.contains(label)) {
			add(labels, index, label, name);
			put(name, labels);
			retype(name, name);
		}
	}

	private void retype(String name, String newName) throws SQLException {
		for (Use use : uses(name)) {
			this.session.execute(use.table() + " " + use.alter() + " TYPE " + Quoting.name(newName));
		}
	}

	private void renameLabel(String name, List<String> labels, String old, String label) throws SQLException {
		int index = indexOf(labels, old, name);
		add(labels, index, label, name);
		labels.remove(index + 1);
		put(name, labels);
		for (Use use : uses(name)) {
			requireNotNamed(use, old);
			String column = Quoting.identifier(use.column());
			String sql = use.table() + " " + use.alter() + " TYPE " + Quoting.name(name) + " USING CASE " + column
					+ " WHEN " + Quoting.literal(old) + " THEN " + Quoting.literal(label) + " ELSE " + column + " END";
			this.session.execute(sql);
			if (old.equals(Casts.text(use.defaultValue()))) {
				this.session.execute(use.table() + " " + use.alter() + " SET DEFAULT " + Quoting.literal(label));
			}
		}
	}

	/**
	 * In PostgreSQL, a view, index or CHECK follows a label to its new name. Here it
	 * would compare with a text that no row has.
	 */
	private void requireNotNamed(Use use, String label) throws SQLException {
		String literal = Quoting.literal(label);
		for (StoredObject object : StoredObject.where(this.session, "instr(sql, ?) AND instr(lower(sql), lower(?))",
				literal, use.column())) {
			boolean names = !object.type().equals("table") || TableDefinition.parse(object.sql())
				.items()
				.stream()
				.flatMap((item) -> item.constraints().stream())
				.anyMatch((each) -> !EnumColumn.isCheck(each) && !each.kind().equals("DEFAULT")
						&& each.span().of(object.sql()).contains(literal));
			if (names && (object.type().equals("view") || object.table().equalsIgnoreCase(use.tableName()))) {
				throw Refusals.unsupported(
						"Renaming the label " + literal + ", which the " + object.type() + " " + object.name()
								+ " names,",
						"drop the view, index or constraint first, and create it again with the new label");
			}
		}
	}

	void drop(DropList drop) throws SQLException {
		for (String name : drop.names()) {
			if (!drop.conditional()) {
				require(name);
			}
			for (Use use : uses(name)) {
				if (!drop.cascades()) {
					throw SqlExceptions.syntax("The column " + use.tableName() + "." + use.column() + " has the type \""
							+ name + "\": change its type first, or drop it with CASCADE", "2BP01");
				}
				this.session.execute(use.table() + " DROP COLUMN " + Quoting.name(use.column()) + " CASCADE");
			}
			this.types.remove(name);
		}
	}

	private List<Use> uses(String name) throws SQLException {
		List<Use> uses = new ArrayList<>();
		for (StoredObject table : StoredObject.where(this.session, "type = 'table' AND instr(sql, ?)",
				EnumColumn.TYPE)) {
			for (TableDefinition.Column column : TableDefinition.parse(table.sql()).columns()) {
				TableDefinition.Span value = column.defaultValue();
				if (name.equalsIgnoreCase(EnumColumn.name(column.declaredType()))
						&& column.constraints().stream().anyMatch(EnumColumn::isCheck)) {
					uses.add(new Use(table.name(), column.name(), (value != null) ? value.of(table.sql()) : ""));
				}
			}
		}
		return uses;
	}

	/**
	 * A column of an enum.
	 */
	private record Use(String tableName, String column, String defaultValue) {

		String table() {
			return "ALTER TABLE " + Quoting.name(this.tableName);
		}

		String alter() {
			return "ALTER COLUMN " + Quoting.name(this.column);
		}

	}

}
