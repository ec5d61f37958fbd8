package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.ColumnLabels;
import io.github.dqlite4j.jdbc.internal.syntax.DialectClause;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.calls.DialectCalls;
import io.github.dqlite4j.jdbc.internal.translation.checks.SemanticDifferences;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Relation;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.text.CharValues;

/**
 * The result columns of a SELECT, a row of VALUES or RETURNING.
 * <p>
 * A rewritten column keeps its label: {@code SELECT lower(name)} becomes
 * {@code SELECT dqlite_lower(name) AS `lower(name)`}.
 */
public final class SelectList {

	private final List<Query.Item> items;

	/**
	 * The columns of each item.
	 */
	private final List<Relation> written = new ArrayList<>();

	private final List<Value> values = new ArrayList<>();

	private final List<Relation.Output> columns = new ArrayList<>();

	private final boolean named;

	private final Context context;

	private final Scope scope;

	public SelectList(Expressions expressions, Scope scope, List<Query.Item> items, boolean named) throws SQLException {
		this.items = items;
		this.named = named;
		this.context = expressions.context();
		this.scope = scope;
		for (Query.Item item : items) {
			Expression expression = item.expression();
			if (expression != null) {
				new SemanticDifferences(this.context).inItem(item, expression);
			}
			Relation columns = (expression == null) ? scope.star(item.name())
					: new Relation(List.of(new Relation.Output(name(item, expression),
							CharValues
								.untrimmed(DecimalSql.withAllDigits(this.context, expressions.orArray(expression))),
							1, ColumnLabels.of(item))), true);
			// SQLite takes a subscript for an alias
			if (expression != null && columns.at(0).is(Kind.ARRAY) && item.place().text().endsWith("]")
					&& item.name() != null) {
				throw Unsupported.subscript();
			}
			this.written.add(columns);
			for (Relation.Output column : columns.columns()) {
				this.values.add(column.value());
				this.columns.add(column);
			}

		}
	}

	static String name(Query.Item item, Expression expression) {
		if (item.name() != null) {
			return item.name();
		}
		Expression bare = expression.bare();
		if (bare instanceof Expression.Call call
				&& (DialectCalls.has(call.name()) || DialectClause.Members.isFunction(call.name()))) {
			return call.name().toLowerCase(Locale.ROOT);
		}
		return (bare instanceof Expression.Name column) ? column.name() : expression.place().text();
	}

	boolean isComplete() {
		return this.written.stream().allMatch(Relation::complete);
	}

	/**
	 * Return the values, which the caller may replace.
	 */
	public List<Value> values() {
		return this.values;
	}

	public Relation relation() {
		return new Relation(IntStream.range(0, this.values.size())
			.mapToObj((i) -> new Relation.Output(this.columns.get(i).name(), this.values.get(i).fromOutside(), 1,
					this.columns.get(i).label()))
			.toList(), isComplete());
	}

	/**
	 * Write the columns. They keep their names.
	 */
	public void write(Splice text, Delivery delivery) throws SQLException {
		boolean complete = isComplete();
		int index = 0;
		for (int i = 0; i < this.items.size(); i++) {
			Query.Item item = this.items.get(i);
			Relation original = this.written.get(i);
			List<String> columns = new ArrayList<>();
			boolean listed = item.expression() == null
					&& this.scope.mustList(item.name(), this.context.hasPostgresRules());
			boolean changed = listed;
			for (Relation.Output column : original.columns()) {
				String sql = delivery.sql(complete ? index : -1, this.values.get(index++));
				Expression expression = item.expression();
				changed |= !sql.equals((expression != null) ? expression.place().text() : column.value().sql());
				boolean needsName = this.named && (expression == null || item.name() == null);
				// the engine's own name may have a comment, or other parameter numbers
				changed |= needsName && ColumnLabels.implicit(item) != null && this.context.analysis().usesLabels();
				columns.add(needsName ? sql + " AS " + Quoting.identifier(column.name()) : sql);
			}
			if (listed && (!original.complete()
					|| original.columns().stream().map((column) -> column.value().sql()).distinct().count() < columns
						.size())) {
				this.context.findings()
					.doubt("The order of the columns of this * is not known", item.place(), "list the columns");
			}
			else if (changed && original.complete()) {
				text.put((item.expression() != null) ? item.expression().place() : item.place(),
						String.join(", ", columns));
			}
		}
	}

	/**
	 * Decides on the SQL of result columns.
	 */
	@FunctionalInterface
	public interface Delivery {

		/**
		 * Return the SQL of a column.
		 * @param index its position from 0, or -1 if that is not known
		 */
		String sql(int index, Value value) throws SQLException;

	}

}
