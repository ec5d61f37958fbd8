package io.github.dqlite4j.jdbc.internal.translation.dialect;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.ColumnLabels;
import io.github.dqlite4j.jdbc.internal.syntax.DialectClause;
import io.github.dqlite4j.jdbc.internal.syntax.DialectExpression;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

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

	private final Catalog catalog;

	DistinctOn(DialectRewriter text, DialectClause.DistinctOn written, Catalog catalog) {
		this.catalog = catalog;
		this.text = text;
		this.written = written;
		this.select = written.select();
	}

	/**
	 * Return the SELECT with its ORDER BY.
	 */
	String sql() throws SQLException {
		List<String> terms = meant(this.written.order());
		String number = "row_number() OVER (PARTITION BY " + String.join(", ", meant(this.written.keys()))
				+ orderBy(terms) + ") AS dqlite_number";
		String numbered = number + " " + this.text.of(this.written.rest()) + ") WHERE dqlite_number = 1";
		if (this.select.items().stream().allMatch((item) -> item.expression() != null)) {
			return byColumns(numbered, terms);
		}
		return isStarOfOneTable() ? byRowid(numbered) + orderBy(terms) : byStar(number, terms);
	}

	/**
	 * Return terms for the window, which knows no result columns.
	 */
	private List<String> meant(List<Expression> terms) throws SQLException {
		long beforeStar = this.select.items().stream().takeWhile((item) -> item.expression() != null).count();
		List<String> texts = new ArrayList<>();
		for (Expression term : terms) {
			if (Query.position(term) >= beforeStar && beforeStar < this.select.items().size()) {
				texts.add(columnOfStar(Query.position(term)));
			}
			else {
				Expression meant = this.select.meantOrLabelled(term);
				texts.add(((meant == term) ? qualifier(term) : "") + this.text.of(meant));
			}
		}
		return texts;
	}

	private String columnOfStar(int position) throws SQLException {
		Table table = isStarOfOneTable() ? table(sources().get(0)) : null;
		if (table == null || position >= table.columns().size()) {
			throw Unsupported.of("DISTINCT ON with the position " + (position + 1) + " in or behind a *",
					"Name the column");
		}
		return Quoting.identifier(table.columns().get(position).name());
	}

	/**
	 * Return what goes before a name that several tables have: {@code o.} for
	 * {@code SELECT o.* FROM o, c ORDER BY id}. Otherwise it is empty.
	 */
	private String qualifier(Expression term) throws SQLException {
		if (!(term instanceof Expression.Name name) || name.qualifier() != null) {
			return "";
		}
		List<String> owners = owners(name);
		List<String> selected = owners.stream()
			.filter((owner) -> this.select.items().stream().anyMatch((item) -> selects(item, owner, name.name())))
			.toList();
		return (owners.size() > 1 && selected.size() == 1) ? Quoting.identifier(selected.get(0)) + "." : "";
	}

	/**
	 * Return the aliases of the stored tables that have a column. One that a join shares
	 * counts once.
	 */
	private List<String> owners(Expression.Name name) throws SQLException {
		List<String> owners = new ArrayList<>();
		for (Query.Source source : sources()) {
			Table table = table(source);
			boolean shared = source.join().words().contains("NATURAL")
					|| source.join().using().stream().anyMatch(name.name()::equalsIgnoreCase);
			if (table != null && table.column(name.name()) != null && !shared) {
				owners.add(source.aliasOrName());
			}
		}
		return owners;
	}

	private static boolean selects(Query.Item item, String table, String column) {
		return (item.expression() == null) ? table.equalsIgnoreCase(item.name())
				: item.name() == null && item.expression() instanceof Expression.Name name
						&& table.equalsIgnoreCase(name.qualifier()) && column.equalsIgnoreCase(name.name());
	}

	private List<Query.Source> sources() {
		return this.select.from().tables().toList();
	}

	private @Nullable Table table(Query.Source source) throws SQLException {
		return (source.query() != null) ? null : this.catalog.table(source.schema(), source.name());
	}

	/**
	 * Return whether the result is the rows of a table with rowids. A missing table
	 * counts as one, because a script may create it after its view.
	 */
	private boolean isStarOfOneTable() throws SQLException {
		Query.Source source = sources().get(0);
		if (sources().size() > 1 || this.select.items().size() > 1 || this.written.readsCommonTable()
				|| this.catalog.earlierParts() != null
				|| SqlTokens.all(source.place().text()).stream().anyMatch((token) -> token.is('('))) {
			return false;
		}
		Table table = table(source);
		return table == null || table.view() == null && table.hasRowid();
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
			outer.add("dqlite_" + inner.size() + " AS " + label(item, expression));
			inner.add(this.text.of(expression) + " AS dqlite_" + inner.size());
		}
		List<String> sorted = new ArrayList<>();
		for (String term : terms) {
			sorted.add("dqlite_" + inner.size());
			inner.add(term + " AS dqlite_" + inner.size());
		}
		inner.addAll(groupedAliases());
		return "SELECT " + String.join(", ", outer) + " FROM (SELECT " + String.join(", ", inner) + ", " + numbered
				+ orderBy(sorted);
	}

	/**
	 * Return the result columns that GROUP BY names, under those names, which the inner
	 * query would lack. A column of a table goes before them.
	 */
	private List<String> groupedAliases() throws SQLException {
		List<String> items = new ArrayList<>();
		for (Expression term : this.select.groups()) {
			Expression meant = this.select.meantOrLabelled(term);
			if (meant != term && term instanceof Expression.Name name && !meant.uses(name.name())
					&& owners(name).isEmpty()) {
				items.add(this.text.of(meant) + " AS " + Quoting.identifier(name.name()));
			}
		}
		return items;
	}

	/**
	 * The columns of a star are not known here, so its table is read again.
	 */
	private String byRowid(String numbered) throws SQLException {
		Query.Source table = sources().get(0);
		String name = Quoting.identifier(Objects.requireNonNullElse(table.alias(), table.name()));
		return "SELECT * FROM " + this.text.of(table.place()) + " AS " + name + " WHERE " + name
				+ "._rowid_ IN (SELECT dqlite_row FROM (SELECT " + name + "._rowid_ AS dqlite_row, " + numbered + ")";
	}

	/**
	 * Any other star is left to the analysis, which knows its columns, and hides the
	 * number and the terms behind it from the outer star.
	 */
	private String byStar(String number, List<String> terms) throws SQLException {
		List<String> inner = new ArrayList<>();
		for (Query.Item item : this.select.items()) {
			Expression expression = item.expression();
			inner.add((expression != null) ? this.text.of(expression) + " AS " + label(item, expression)
					: item.place().text());
		}
		inner.add(number);
		List<String> sorted = new ArrayList<>();
		for (String term : terms) {
			inner.add(term + " AS dqlite_term" + sorted.size());
			sorted.add("dqlite_term" + sorted.size());
		}
		return "SELECT * FROM (SELECT " + String.join(", ", inner) + " " + this.text.of(this.written.rest()) + ") AS "
				+ DialectClause.DistinctOn.ROWS + " WHERE dqlite_number = 1" + orderBy(sorted);
	}

	private static String label(Query.Item item, Expression expression) {
		String label = (item.name() != null) ? "" : DialectExpression.label(expression);
		return Quoting.identifier(label.isEmpty() ? ColumnLabels.of(item) : label);
	}

}
