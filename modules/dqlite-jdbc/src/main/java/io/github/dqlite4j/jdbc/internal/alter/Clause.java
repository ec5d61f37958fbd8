package io.github.dqlite4j.jdbc.internal.alter;

import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.jdbc.internal.stored.EnumColumn;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.TableDefinition;
import org.jspecify.annotations.Nullable;

/**
 * A constraint, or another clause of a column such as its default. It is the same clause
 * after it has got another name.
 */
final class Clause {

	static final String PRIMARY_KEY = "PRIMARY";

	static final String UNIQUE = "UNIQUE";

	static final String FOREIGN_KEY = "FOREIGN";

	static final String CHECK = "CHECK";

	static final String NOT_NULL = "NOT";

	static final String DEFAULT = "DEFAULT";

	private final String kind;

	private final List<String> columns;

	private final String expression;

	private final boolean ofEnum;

	private String name;

	private String body;

	/**
	 * Take a clause from a definition.
	 * @param column the column that has it, or {@code null} for the table
	 */
	Clause(TableDefinition.Constraint constraint, @Nullable String column, String sql) {
		this.kind = constraint.kind().equals("REFERENCES") ? FOREIGN_KEY : constraint.kind();
		this.columns = (column != null) ? List.of(column) : constraint.columns();
		TableDefinition.Span span = constraint.expression();
		this.expression = (span != null) ? span.of(sql) : "";
		this.ofEnum = EnumColumn.isCheck(constraint);
		this.name = Objects.requireNonNullElse(constraint.name(), "");
		SqlTokens tokens = new SqlTokens(constraint.span().of(sql));
		if (tokens.skip("CONSTRAINT")) {
			tokens.takeName();
		}
		this.body = tokens.takeRest();
	}

	/**
	 * Read one clause of a column.
	 */
	static Clause of(String column, String text) {
		String sql = "CREATE TABLE t (c " + text + ")";
		return new Clause(TableDefinition.parse(sql).columns().get(0).constraints().get(0), column, sql);
	}

	/**
	 * Read one constraint of a table.
	 */
	static Clause ofTable(String text) {
		String sql = "CREATE TABLE t (" + text + ")";
		return new Clause(TableDefinition.parse(sql).items().get(0).constraints().get(0), null, sql);
	}

	/**
	 * Return its first keyword, such as {@link #UNIQUE}.
	 */
	String kind() {
		return this.kind;
	}

	boolean is(String other) {
		return this.kind.equals(other);
	}

	boolean isKey() {
		return is(PRIMARY_KEY) || is(UNIQUE);
	}

	/**
	 * Return whether it lists the labels of an enum, and so is a part of the type.
	 */
	boolean isOfEnum() {
		return this.ofEnum;
	}

	/**
	 * Return the column that has it, or the columns of a key of the table.
	 */
	List<String> columns() {
		return this.columns;
	}

	/**
	 * Return the condition of a CHECK, or the value of a DEFAULT.
	 */
	String expression() {
		return this.expression;
	}

	boolean uses(String column) {
		return Name.isAmong(column, this.columns) || is(CHECK) && Name.occursIn(column, this.expression);
	}

	/**
	 * Return the name that it declares; empty if there is none.
	 */
	String name() {
		return this.name;
	}

	void rename(String newName) {
		this.name = newName;
	}

	/**
	 * Return the text behind the name.
	 */
	String body() {
		return this.body;
	}

	void rewrite(String newBody) {
		this.body = newBody;
	}

	@Override
	public String toString() {
		return this.name.isEmpty() ? this.body : "CONSTRAINT " + Quoting.name(this.name) + " " + this.body;
	}

}
