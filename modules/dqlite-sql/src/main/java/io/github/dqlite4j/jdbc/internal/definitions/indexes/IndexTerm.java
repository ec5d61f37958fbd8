package io.github.dqlite4j.jdbc.internal.definitions.indexes;

import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.definitions.clauses.Collations;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.Edits;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.DialectExpression;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Identifier;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Term;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Writes a column or expression of an index or key as SQLite reads it.
 * <p>
 * {@code a DESC NULLS LAST} becomes {@code a DESC}.
 *
 * @param term the term
 */
public record IndexTerm(Term term) {

	/**
	 * Return the column or the expression, without a prefix.
	 */
	String expression() {
		Identifier column = this.term.column();
		if (column == null) {
			return this.term.value().place().text();
		}
		return column.isReserved() ? Quoting.identifier(column.text()) : column.place().text();
	}

	/**
	 * Return the collation and the direction, with the blank before them.
	 */
	String order() throws SQLException {
		Place place = this.term.place();
		Edits edits = new Edits(place);
		Constraint.Collation collation = this.term.collation();
		if (collation != null) {
			edits.replace(collation.place(), Collations.stored(collation));
		}
		this.term.ignored().forEach(edits::remove);
		return edits.text().substring(this.term.value().place().end() - place.start());
	}

	/**
	 * Return what PostgreSQL puts into the name of an index for this term: the column,
	 * the function, or {@code expr}.
	 */
	public String label() {
		Expression value = this.term.value().bare();
		boolean named = value instanceof Expression.Name || value instanceof Expression.Call
				|| value instanceof Expression.Cast || value instanceof DialectExpression.Extract
				|| value instanceof DialectExpression.Trim || value instanceof DialectExpression.Substring
				|| value instanceof DialectExpression.Position;
		return named ? Identifier.parse(value.place().text()).text() : "expr";
	}

	/**
	 * Return the value that is indexed.
	 * @param unique whether the index is unique, so that a prefix matters
	 */
	String value(boolean unique) {
		return (unique && !this.term.prefix().isEmpty()) ? "substr(" + expression() + ", 1, " + this.term.prefix() + ")"
				: expression();
	}

	public String stored(boolean unique) throws SQLException {
		return value(unique) + order();
	}

	public boolean isForeign(boolean unique) throws SQLException {
		return !stored(unique).equals(this.term.place().text());
	}

}
