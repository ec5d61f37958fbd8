package io.github.dqlite4j.jdbc.internal.definitions.model;

import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.Term;

/**
 * The parsed definition of an index that exists.
 *
 * @param tree its CREATE INDEX
 */
public record StoredIndex(Statement.Index tree) {

	public static StoredIndex of(SchemaObject index) {
		return new StoredIndex(Statement.Index.parse(index.sql()));
	}

	/**
	 * Return the columns in the list of the index, with an empty text for each
	 * expression.
	 */
	public List<String> columns() {
		return this.tree.list().stream().map(Term::name).toList();
	}

	/**
	 * Return whether it has the form in which NULLS NOT DISTINCT is stored.
	 */
	public boolean treatsNullsAsEqual() {
		return this.tree.where() == null && this.tree.terms().get(0) instanceof Expression.Binary test
				&& test.operator().equals("IS");
	}

	/**
	 * Return whether the list or the condition has a column.
	 */
	public boolean uses(String column) {
		return Stream.concat(this.tree.terms().stream(), Stream.ofNullable(this.tree.where()))
			.anyMatch((part) -> part.uses(column));
	}

	/**
	 * Return the columns of an index that is like a unique constraint; none for others.
	 */
	public List<String> keyColumns() {
		boolean plain = this.tree.unique() && this.tree.where() == null
				&& this.tree.list().stream().allMatch(Term::isWholeColumn);
		return plain ? this.tree.list().stream().map(Term::name).toList() : List.of();
	}

}
