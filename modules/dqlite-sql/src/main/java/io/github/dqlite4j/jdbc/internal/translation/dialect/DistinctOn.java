package io.github.dqlite4j.jdbc.internal.translation.dialect;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.jdbc.internal.syntax.DialectClause;
import io.github.dqlite4j.jdbc.internal.syntax.DialectExpression;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Writes {@code SELECT DISTINCT ON} with a window that numbers the rows of each key.
 * <p>
 * {@code SELECT DISTINCT ON (t_id) … FROM u} becomes
 * {@code SELECT … FROM (SELECT …, row_number() OVER (PARTITION BY t_id ORDER BY …) AS dqlite_number FROM u) WHERE dqlite_number = 1}.
 */
final class DistinctOn {

	private final DialectRewriter text;

	private final DialectClause.DistinctOn written;

	private final Query.Select select;

	DistinctOn(DialectRewriter text, DialectClause.DistinctOn written) {
		this.text = text;
		this.written = written;
		this.select = written.select();
	}

	/**
	 * Return the SELECT with its ORDER BY.
	 */
	String sql() throws SQLException {
		List<String> terms = meant(this.written.order());
		String numbered = "row_number() OVER (PARTITION BY " + String.join(", ", meant(this.written.keys()))
				+ orderBy(terms) + ") AS dqlite_number " + this.text.of(this.written.rest())
				+ ") WHERE dqlite_number = 1";
		boolean hasStar = this.select.items().stream().anyMatch((item) -> item.expression() == null);
		return hasStar ? byRowid(numbered) + orderBy(terms) : byColumns(numbered, terms);
	}

	private List<String> meant(List<Expression> terms) throws SQLException {
		List<String> texts = new ArrayList<>();
		for (Expression term : terms) {
			texts.add(this.text.of(this.select.meant(term)));
		}
		return texts;
	}

	/**
	 * The order decides which rows are kept, so NULL has its place in PostgreSQL.
	 */
	private String orderBy(List<String> terms) {
		List<String> directed = new ArrayList<>();
		for (int i = 0; i < terms.size(); i++) {
			Expression term = this.written.order().get(i);
			directed.add(terms.get(i) + Query.direction(term) + Query.nullsHighest(term));
		}
		return terms.isEmpty() ? "" : " ORDER BY " + String.join(", ", directed);
	}

	private String byColumns(String numbered, List<String> terms) throws SQLException {
		List<String> inner = new ArrayList<>();
		List<String> outer = new ArrayList<>();
		for (Query.Item item : this.select.items()) {
			Expression expression = Objects.requireNonNull(item.expression());
			String label = Objects.requireNonNullElse(item.name(), DialectExpression.label(expression));
			outer.add("dqlite_" + inner.size() + " AS " + Quoting.identifier(label.isEmpty() ? "?column?" : label));
			inner.add(this.text.of(expression) + " AS dqlite_" + inner.size());
		}
		List<String> sorted = new ArrayList<>();
		for (String term : terms) {
			sorted.add("dqlite_" + inner.size());
			inner.add(term + " AS dqlite_" + inner.size());
		}
		return "SELECT " + String.join(", ", outer) + " FROM (SELECT " + String.join(", ", inner) + ", " + numbered
				+ orderBy(sorted);
	}

	/**
	 * The columns of a star are not known here, so its table is read again.
	 */
	private String byRowid(String numbered) throws SQLException {
		List<Query.Source> sources = this.select.from().tables().toList();
		if (sources.size() != 1 || sources.get(0).query() != null || this.select.items().size() > 1) {
			throw Unsupported.of("DISTINCT ON with * of anything but one table", "List the columns");
		}
		Query.Source table = sources.get(0);
		String name = Quoting.identifier(Objects.requireNonNullElse(table.alias(), table.name()));
		return "SELECT * FROM " + this.text.of(table.place()) + " AS " + name + " WHERE " + name
				+ "._rowid_ IN (SELECT dqlite_row FROM (SELECT " + name + "._rowid_ AS dqlite_row, " + numbered + ")";
	}

}
