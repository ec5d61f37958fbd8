package io.github.dqlite4j.jdbc.internal.definitions;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.SortKeys;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Parsed;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.syntax.Term;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * A table, view, index or trigger as the database stores it.
 *
 * @param schema {@code main} or {@code temp}
 * @param type {@code table}, {@code view}, {@code index} or {@code trigger}
 * @param name its name
 * @param table the table that it belongs to, or its own name
 * @param sql its definition
 */
record SchemaObject(String schema, String type, String name, String table, String sql) {

	/**
	 * Follows the name of an index that stands for a unique constraint.
	 */
	static final String CONSTRAINT = " /* constraint */";

	private static final Pattern OF_VERSIONS = Pattern.compile("vc_\\d+_\\w+");

	boolean is(String otherType) {
		return this.type.equals(otherType);
	}

	/**
	 * Return whether it is a table that is not virtual.
	 */
	boolean isPlainTable() {
		return is("table") && !this.sql.startsWith("CREATE VIRTUAL");
	}

	/**
	 * Return whether it is a trigger that keeps the history of versions.
	 */
	boolean isOfVersions() {
		return OF_VERSIONS.matcher(this.name).matches();
	}

	boolean isSortIndex() {
		return is("index") && this.name.startsWith(SortKeys.PREFIX);
	}

	boolean isTemporary() {
		return this.schema.equals("temp");
	}

	/**
	 * Return the name for a statement.
	 */
	String qualified() {
		return this.schema + "." + Quoting.name(this.name);
	}

	String drop() {
		return "DROP " + this.type.toUpperCase(Locale.ROOT) + " " + qualified();
	}

	/**
	 * Return the statement that creates it. A stored definition does not say TEMP, and an
	 * index is where its table is.
	 */
	String create() {
		return (isTemporary() && !is("index")) ? "CREATE TEMP" + this.sql.substring("CREATE".length()) : this.sql;
	}

	SchemaObject withSql(String definition) {
		return new SchemaObject(this.schema, this.type, this.name, this.table, definition);
	}

	/**
	 * Return the tree of a table.
	 */
	TableDefinition definition() {
		return TableDefinition.parse(this.sql);
	}

	/**
	 * Return the tree of an index.
	 */
	Statement.Index index() {
		return Statement.Index.parse(this.sql);
	}

	/**
	 * Return the columns in the list of an index, with an empty text for each expression.
	 */
	List<String> columns() {
		return index().list().stream().map(Term::name).toList();
	}

	/**
	 * Return whether an index has the form in which NULLS NOT DISTINCT is stored.
	 */
	boolean treatsNullsAsEqual() {
		Statement.Index index = index();
		return index.where() == null && index.terms().get(0) instanceof Expression.Binary test
				&& test.operator().equals("IS");
	}

	/**
	 * Return whether the list or the condition of an index has a column.
	 */
	boolean uses(String column) {
		Statement.Index index = index();
		return Stream.concat(index.terms().stream(), Stream.ofNullable(index.where()))
			.anyMatch((part) -> part.uses(column));
	}

	/**
	 * Return whether a view names a table. One that is beyond the parser may name any.
	 */
	boolean selectsFrom(String other) {
		try {
			Parsed<Statement> view = StatementParser.read(this.sql);
			return view.doubt() != null || Name.isAmong(other, view.tables());
		}
		catch (SQLException ex) {
			return true;
		}
	}

	boolean isConstraint() {
		return this.sql.contains(CONSTRAINT + " ON ");
	}

	boolean isUniqueIndex() {
		return this.sql.startsWith("CREATE UNIQUE");
	}

	/**
	 * Return the columns of an index that is like a unique constraint; none for others.
	 */
	List<String> keyColumns() {
		Statement.Index index = index();
		boolean plain = index.unique() && index.where() == null && index.list().stream().allMatch(Term::isWholeColumn);
		return plain ? index.list().stream().map(Term::name).toList() : List.of();
	}

}
