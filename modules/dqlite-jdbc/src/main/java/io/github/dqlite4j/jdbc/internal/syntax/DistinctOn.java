package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Respells {@code SELECT DISTINCT ON} with a window that numbers the rows of each key.
 *
 * @param select the SELECT
 * @param keys the expressions behind ON
 * @param start the index of its first word
 * @param rest its clauses from FROM on
 */
record DistinctOn(Query.Select select, List<Expression> keys, int start, Place rest) {

	/**
	 * Replace the SELECT and its ORDER BY, which was read last.
	 */
	void respell(Cursor cursor, List<Expression> order) throws SQLException {
		List<String> partition = new ArrayList<>();
		for (Expression key : this.keys) {
			partition.add(cursor.text(this.select.meant(key)));
		}
		List<String> terms = new ArrayList<>();
		for (Expression term : order) {
			terms.add(cursor.text(this.select.meant(term)));
		}
		String number = "row_number() OVER (PARTITION BY " + String.join(", ", partition) + orderBy(order, terms)
				+ ") AS dqlite_number ";
		boolean hasStar = this.select.items().stream().anyMatch((item) -> item.expression() == null);
		cursor.respell(this.start,
				hasStar ? byRowid(cursor, number) + orderBy(order, terms) : byColumns(cursor, number, order, terms));
	}

	/**
	 * The order decides which rows are kept, so NULL has its place in PostgreSQL.
	 */
	private static String orderBy(List<Expression> order, List<String> terms) {
		List<String> directed = new ArrayList<>();
		for (int i = 0; i < terms.size(); i++) {
			String direction = Query.direction(order.get(i));
			directed.add(terms.get(i) + direction
					+ (direction.contains("NULLS") ? "" : direction.contains("DESC") ? " NULLS FIRST" : " NULLS LAST"));
		}
		return terms.isEmpty() ? "" : " ORDER BY " + String.join(", ", directed);
	}

	private String byColumns(Cursor cursor, String number, List<Expression> order, List<String> terms)
			throws SQLException {
		List<String> inner = new ArrayList<>();
		List<String> outer = new ArrayList<>();
		for (Query.Item item : this.select.items()) {
			Expression expression = Objects.requireNonNull(item.expression());
			String label = Objects.requireNonNullElse(item.name(), ForeignExpressions.label(expression));
			outer.add("dqlite_" + inner.size() + " AS " + Quoting.identifier(label.isEmpty() ? "?column?" : label));
			inner.add(cursor.text(expression) + " AS dqlite_" + inner.size());
		}
		List<String> sorted = new ArrayList<>();
		for (String term : terms) {
			sorted.add("dqlite_" + inner.size());
			inner.add(term + " AS dqlite_" + inner.size());
		}
		return "SELECT " + String.join(", ", outer) + " FROM (SELECT " + String.join(", ", inner) + ", " + number
				+ cursor.text(this.rest) + ") WHERE dqlite_number = 1" + orderBy(order, sorted);
	}

	/**
	 * The columns of a star are not known here, so its table is read again.
	 */
	private String byRowid(Cursor cursor, String number) throws SQLException {
		List<Query.Source> sources = this.select.from().tables().toList();
		if (sources.size() != 1 || sources.get(0).query() != null || this.select.items().size() > 1) {
			throw cursor.unsupported("DISTINCT ON with * of anything but one table", "List the columns");
		}
		Query.Source table = sources.get(0);
		String name = Quoting.identifier(Objects.requireNonNullElse(table.alias(), table.name()));
		return "SELECT * FROM " + cursor.text(table.place()) + " AS " + name + " WHERE " + name
				+ "._rowid_ IN (SELECT dqlite_row FROM (SELECT " + name + "._rowid_ AS dqlite_row, " + number
				+ cursor.text(this.rest) + ") WHERE dqlite_number = 1)";
	}

}
