package io.github.dqlite4j.jdbc.internal.definitions.model;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.definitions.steps.StoredStatements;
import io.github.dqlite4j.jdbc.internal.schema.EnumColumn;
import io.github.dqlite4j.jdbc.internal.schema.StoredExpression;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * A constraint of a {@link TableDraft}, or another clause of a column such as its
 * default. It is the same clause after it has got another name or text.
 */
public final class Clause {

	/**
	 * The name of a primary key that is only there to count. A dump declares an identity
	 * long before it declares the key.
	 */
	private static final String PROVISIONAL = "until a primary key is added";

	private Constraint node;

	private String name;

	public Clause(Constraint node) {
		this.node = node;
		this.name = Objects.requireNonNullElse(node.name(), "");
	}

	/**
	 * Read one clause of a column.
	 */
	public static Clause of(String column, String text) {
		return new Clause(TableDefinition.Item.parseClause(column, text));
	}

	/**
	 * Read one constraint of a table.
	 */
	public static Clause ofTable(String text) {
		return new Clause(TableDefinition.Item.parse(text).constraints().get(0));
	}

	/**
	 * Return a constraint of a table as ADD CONSTRAINT stores it, with one blank between
	 * its words and lists.
	 */
	public static Clause spaced(Constraint constraint) {
		SqlTokens tokens = new SqlTokens(constraint.body().text());
		List<String> words = new ArrayList<>();
		while (!tokens.isAtEnd()) {
			int start = tokens.start();
			tokens.skipOne();
			words.add(tokens.since(start));
		}
		Clause clause = ofTable(String.join(" ", words));
		clause.rename(Objects.requireNonNullElse(constraint.name(), ""));
		return clause;
	}

	/**
	 * Return the tree, whose label may be outdated.
	 */
	public Constraint node() {
		return this.node;
	}

	public Kind kind() {
		return this.node.kind();
	}

	public boolean is(Kind other) {
		return kind() == other;
	}

	public boolean isKey() {
		return this.node.isKey();
	}

	/**
	 * Return whether it lists the labels of an enum, and so is a part of the type.
	 */
	public boolean isOfEnum() {
		return EnumColumn.isCheck(this.node);
	}

	/**
	 * Return the column that has it, or the columns of a key of the table.
	 */
	public List<String> columns() {
		return this.node.columns();
	}

	/**
	 * Return the condition of a CHECK, or the value of a DEFAULT.
	 */
	public String expression() {
		Expression expression = this.node.expression();
		return (expression != null) ? expression.place().text() : "";
	}

	/**
	 * Return whether it is a CHECK with the clock or the zone of the session, which lets
	 * the rows pass that are stored already.
	 */
	public boolean judgesOnlyWrites() {
		return is(Kind.CHECK) && expression().startsWith(StoredExpression.UNLESS_RECHECKED);
	}

	/**
	 * Return whether this CHECK refuses a row that a table has. A conversion turns the
	 * checks off, because today's clock or its own zone must not judge what was accepted
	 * before.
	 */
	public boolean refusesRowOf(SchemaObject table, StoredStatements session) throws SQLException {
		boolean spared = judgesOnlyWrites()
				&& session.texts("SELECT * FROM pragma_ignore_check_constraints").contains("1");
		return !spared
				&& !session.rows("SELECT 1 FROM " + table.qualified() + " WHERE NOT (" + expression() + "\n) LIMIT 1")
					.isEmpty();
	}

	public boolean uses(String column) {
		return ObjectName.isAmong(column, columns()) || checks(column);
	}

	/**
	 * Return whether it is a CHECK whose condition has a column.
	 */
	public boolean checks(String column) {
		Expression condition = this.node.expression();
		return is(Kind.CHECK) && condition != null && condition.uses(column);
	}

	/**
	 * Return the expression of a CHECK or a generated column with its original.
	 */
	public StoredExpression stored() throws SQLException {
		return StoredExpression.at(Objects.requireNonNull(this.node.expression()).place());
	}

	/**
	 * Replace the expression of a CHECK or a generated column, and its original.
	 */
	public void setExpression(String sql) throws SQLException {
		setBody(new Splice(this.node.body()).put(stored().place(), sql).text());
	}

	/**
	 * Take the expression of another clause of this kind, and its storage.
	 */
	public void redefine(Clause other) throws SQLException {
		if (other.node.has(Constraint.Option.Kind.STORED) && !this.node.has(Constraint.Option.Kind.STORED)) {
			setBody(other.body());
		}
		else {
			setExpression(other.stored().place().text());
		}
	}

	private void setBody(String text) {
		this.node = (columns().isEmpty() ? ofTable(text) : of(columns().get(0), text)).node;
	}

	/**
	 * Return the name that it declares; empty if there is none.
	 */
	public String name() {
		return this.name;
	}

	public void rename(String newName) {
		this.name = newName;
	}

	/**
	 * Return the text behind the name.
	 */
	public String body() {
		return this.node.body().text();
	}

	/**
	 * Say when a foreign key is checked.
	 * @param timing the words, with a blank before them; empty for at once
	 */
	public void setTiming(String timing) {
		String check = this.node.options()
			.stream()
			.filter((option) -> option.kind() == Constraint.Option.Kind.FULL_MATCH)
			.map((option) -> " " + option.place().text())
			.collect(Collectors.joining());
		setForeignKey(this.node.main().text() + timing + check);
	}

	/**
	 * Say whether a foreign key {@linkplain ForeignKey#hasOldOrphans() has old orphans}.
	 */
	public void setOldOrphans(boolean exist) {
		String text = body().replace(Constraint.Reference.NOT_VALID, "");
		SqlTokens tokens = new SqlTokens(text);
		tokens.skipTo(Set.of("REFERENCES"));
		tokens.next();
		setForeignKey(text.substring(0, tokens.previousEnd()) + (exist ? Constraint.Reference.NOT_VALID : "")
				+ text.substring(tokens.previousEnd()));
	}

	private void setForeignKey(String text) {
		this.node = (this.node.reference().columns().isEmpty() ? of(columns().get(0), text) : ofTable(text)).node;
	}

	public boolean isProvisional() {
		return this.name.equals(PROVISIONAL);
	}

	/**
	 * Keep a counting column without its being the primary key, until the statement ends
	 * or adds a key.
	 */
	public void makeProvisional() {
		rename(PROVISIONAL);
	}

	/**
	 * Let the primary key of a column no longer count.
	 */
	public void dropCounter() {
		this.node = of(columns().get(0), "PRIMARY KEY").node;
	}

	@Override
	public String toString() {
		return this.name.isEmpty() ? body() : "CONSTRAINT " + Quoting.name(this.name) + " " + body();
	}

}
