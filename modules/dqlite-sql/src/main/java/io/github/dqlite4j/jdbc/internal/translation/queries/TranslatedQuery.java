package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.analysis.Binding;
import io.github.dqlite4j.jdbc.internal.schema.FormlessType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayValues;
import io.github.dqlite4j.jdbc.internal.translation.checks.SemanticDifferences;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.CommonType;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.Comparisons;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.NullOrder;
import io.github.dqlite4j.jdbc.internal.translation.json.JsonOperators;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Findings.Feature;
import io.github.dqlite4j.jdbc.internal.translation.model.IndexKey;
import io.github.dqlite4j.jdbc.internal.translation.model.IndexKey.Fit;
import io.github.dqlite4j.jdbc.internal.translation.model.Origin;
import io.github.dqlite4j.jdbc.internal.translation.model.Origin.Addition;
import io.github.dqlite4j.jdbc.internal.translation.model.PrintedSql;
import io.github.dqlite4j.jdbc.internal.translation.model.Relation;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.SequenceUses;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.text.Citexts;
import io.github.dqlite4j.jdbc.internal.translation.text.PaddedTexts;
import io.github.dqlite4j.jdbc.internal.translation.text.TextOrder;
import io.github.dqlite4j.jdbc.internal.values.GeneratedSql;

/**
 * A translated query whose result columns are not written yet, because their form depends
 * on where they go.
 * <p>
 * In {@code SELECT due FROM t UNION SELECT made FROM t}, the date {@code due} meets a
 * timestamp, and becomes {@code dqlite_convert(… due, 'timestamp' …)}.
 */
public final class TranslatedQuery {

	private static final int LEVELS_OF_A_QUERY = 2;

	private static final Set<String> AGGREGATES = Set.of("COUNT", "SUM", "AVG", "MIN", "MAX");

	/**
	 * Of a stored column in a result column. Ordinary views stay below, and so are merged
	 * and use the indexes of their tables.
	 */
	private static final int MOST_COPIES = 64;

	private final Context context;

	private final Query query;

	private final Splice text;

	private final int mark;

	private final List<SelectList> parts = new ArrayList<>();

	private Relation relation = Relation.UNKNOWN;

	private final Map<Integer, Integer> copies = new HashMap<>();

	private boolean random;

	private boolean multiplies;

	/**
	 * Whether an index may give the order of the first terms, but not of a later one.
	 */
	private boolean sortsRest;

	private TranslatedQuery(Context context, Query query) {
		this.context = context;
		this.query = query;
		this.text = new Splice(query.place());
		this.mark = context.origins().mark();
	}

	public static TranslatedQuery of(Context context, Query query, Scope outer) throws SQLException {
		return of(context, query, outer, (first) -> {
		});
	}

	/**
	 * Translate a query.
	 * @param afterFirst gets the columns of the first part before the others are read
	 */
	static TranslatedQuery of(Context context, Query query, Scope outer, Consumer<Relation> afterFirst)
			throws SQLException {
		context.descend(LEVELS_OF_A_QUERY);
		new SemanticDifferences(context).inQuery(query);
		TranslatedQuery rows = new TranslatedQuery(context, query);
		SequenceUses.Numbering numbering = context.sequences().stopNumbering();
		int randomValues = context.findings().count(Feature.RANDOM_VALUE);
		Scope scope = new Sources(context, rows.text).with(query.with(), context.analysis().of(query).names(), outer);
		for (Query.Part part : query.parts()) {
			if (part instanceof Query.Select select) {
				rows.select(select, scope);
			}
			else {
				rows.values((Query.Values) part, scope);
			}
			if (part == query.parts().get(0)) {
				SeriesZone.put(context, query, rows.parts.get(0), scope);
				afterFirst.accept(rows.parts.get(0).relation());
			}
		}
		rows.combine();
		for (Expression limit : query.limit()) {
			rows.text.put(limit, new RowLimit(context, limit, query.isOffset(limit)).sql(scope, rows.sortsRest));
		}
		context.sequences().useNumbering(numbering);
		rows.random = context.findings().count(Feature.RANDOM_VALUE) > randomValues;
		if (!rows.isKeptApart()) {
			rows.relation = rows.relation.withCopies((i) -> Math.max(1, rows.copies.getOrDefault(i, 1)));
		}
		context.ascend(LEVELS_OF_A_QUERY);
		return rows;
	}

	private void values(Query.Values values, Scope scope) throws SQLException {
		Expressions expressions = new Expressions(this.context, scope);
		this.context.sequences().useNumbering(scope.hasRows() ? null : SequenceUses.ONCE);
		for (Expression.Group row : values.rows()) {
			List<Query.Item> items = new ArrayList<>();
			for (Expression item : row.items()) {
				items.add(new Query.Item(item.place(), item, "column" + (items.size() + 1)));
			}
			this.parts.add(new SelectList(expressions, scope, items, false));
		}
		this.context.sequences().stopNumbering();
	}

	private void select(Query.Select select, Scope outer) throws SQLException {
		Scope scope = outer.enter(this.context.analysis().of(select).names());
		Expressions expressions = new Expressions(this.context, scope);
		new Sources(this.context, this.text).from(this.query, select, scope);
		JoinKeys.put(this.context, this.text, scope, select.from(), select.where(), select.items());
		if (this.query.order().isEmpty()) {
			scope.findOnlyExtreme(select, this.context.analysis());
		}
		SetReturningFunctions.inColumns(this.context, this.text, select, scope);
		this.context.sequences().useNumbering(numbering(select, outer, expressions));
		SelectList results = new SelectList(expressions, scope, select.items(), true);
		this.context.sequences().stopNumbering();
		scope.declare(results.values());
		if (select.distinct()) {
			results.values().forEach((value) -> PaddedTexts.noteUnseenValues(value.column()));
		}
		expressions.putFilter(this.text, select.where());
		for (Expression term : select.groups()) {
			Value item = item(term, scope);
			Value value = (item != null) ? item : expressions.orArray(term);
			boolean named = item != null && !(term instanceof Expression.Name name && scope.tables().hides(name));
			// outside Hibernate, the analysis accepts it only beside its primary key
			boolean determined = FormlessType.of(value.column()) != null && !GeneratedSql.isRunning();
			this.text.put(term,
					key(term, value, named, determined ? value.sql() : Comparisons.group(this.context, value)));
		}
		expressions.putFilter(this.text, select.having());
		for (Expression.Window window : select.windows()) {
			expressions.put(this.text, window, RangeFrame.mayExtend(window, select, this.query));
		}
		boolean indexed = false;
		for (Expression term : (this.query.parts().size() == 1) ? this.query.order() : List.<Expression>of()) {
			Value item = item(term, scope);
			Value value = (item != null) ? item : expressions.orArray(term);
			new SemanticDifferences(this.context).ordered(select.meant(term), value);
			boolean last = term == this.query.order().get(this.query.order().size() - 1);
			String collation = new TextOrder(this.context).ofTerm(term, value);
			this.text.put(term, (item != null && !collation.isEmpty() && item.type().form() != StoredForm.PADDED)
					? new TextOrder(this.context).apply(collation, reference(term)) : roughly(term, value)
							+ key(term, value, item != null, Comparisons.order(this.context, term, value, last)));
			if (term == this.query.order().get(0) && select.distinct() && results.isComplete()
					&& results.values().stream().allMatch((each) -> each.column() != null)) {
				DistinctTimeBound.put(this.context, this.text, this.query, scope, value, origin());
			}
			NullOrder.put(this.context, this.text, term, value);
			this.sortsRest |= indexed;
			indexed |= value.isIndexedColumn() || value.indexed() != null;
		}
		if (select.distinct()) {
			distinct(select, results);
		}
		this.parts.add(results);
		for (int i = 0; i < results.values().size(); i++) {
			countCopies(i, results.values().get(i), scope);
		}
	}

	/**
	 * Return the term to put before one of ORDER BY, if an index has all of its order but
	 * the last digits.
	 */
	private String roughly(Expression term, Value value) throws SQLException {
		IndexKey key = Comparisons.indexKey(this.context, value);
		if (key == null || key.fit() != Fit.NEAREST) {
			return "";
		}
		this.sortsRest = true;
		return key.sql() + Query.direction(term) + NullOrder.words(this.context, term, value) + ", ";
	}

	private void countCopies(int index, Value value, Scope scope) {
		Map<String, Integer> uses = (value.column() == null) ? PrintedSql.names(value.sql()) : Map.of();
		uses.forEach((name, count) -> {
			int each = scope.tables()
				.named(name)
				.stream()
				.mapToInt((column) -> scope.output(column).copies())
				.max()
				.orElse(0);
			int all = (int) Math.min((long) count * each, MOST_COPIES + 1);
			this.copies.merge(index, all, Math::max);
			this.multiplies |= count > 1 && each > 1 && all > MOST_COPIES;
		});
	}

	private SequenceUses.@Nullable Numbering numbering(Query.Select select, Scope outer, Expressions expressions) {
		boolean main = this.context.sequences().isMain(this.query);
		if (!hasRows(select) && (select.where() == null || !main)) {
			return outer.hasRows() ? null : SequenceUses.ONCE;
		}
		return main ? () -> this.context.origins()
			.add(Addition.ROW_NUMBER, "row_number() OVER (" + windowOrder(select, expressions) + ")") : null;
	}

	/**
	 * Return ORDER BY for a window, which knows neither aliases nor positions.
	 */
	private String windowOrder(Query.Select select, Expressions expressions) throws SQLException {
		List<String> terms = new ArrayList<>();
		for (Expression term : this.query.order()) {
			Value value = expressions.of(select.meant(term));
			terms.add(Comparisons.order(this.context, select.meant(term), value, false) + Query.direction(term)
					+ NullOrder.words(this.context, term, value));
		}
		return terms.isEmpty() ? "" : "ORDER BY " + String.join(", ", terms);
	}

	/**
	 * Return the result column that a term names by its position or its alias.
	 */
	private @Nullable Value item(Expression term, Scope scope) {
		return (this.context.analysis().binding(term) instanceof Binding.ResultColumn result
				&& result.query() == scope.names()) ? scope.result(result) : null;
	}

	/**
	 * A term that names a result column goes on naming it, where that is enough.
	 */
	private String key(Expression term, Value item, boolean isResult, String key) {
		if (!isResult) {
			return Comparisons.noPosition(term, item, key);
		}
		return key.equals(item.sql()) ? reference(term)
				: key.equals(item.sql() + DecimalSql.COLLATION) ? reference(term) + DecimalSql.COLLATION : key;
	}

	/**
	 * Return how the engine finds the result column that a term names. It knows no
	 * labels, so {@code SELECT shop, count(*) … ORDER BY count} gets {@code ORDER BY 2}.
	 */
	private String reference(Expression term) {
		int index = (term instanceof Expression.Name && this.context.analysis().usesLabels()) ? position(term) : -1;
		return (index >= 0) ? Integer.toString(index + 1) : term.place().text();
	}

	/**
	 * Return the result column that a term names by its position or its label, or -1.
	 */
	private int position(Expression term) {
		return (term instanceof Expression.Name name
				&& this.context.analysis().binding(term) instanceof Binding.ResultColumn result
				&& result.query().alias(name.name()) == null) ? result.index() : Query.position(term);
	}

	private void distinct(Query.Select select, SelectList results) throws SQLException {
		List<Value> values = results.values();
		for (int i = 0; i < values.size(); i++) {
			Value value = Comparisons.distinct(this.context, values.get(i));
			values.set(i, (value.is(Kind.JSON) && isBesideItsKey(i, select, values)) ? value
					: JsonOperators.byValue(this.context, value));
		}
	}

	/**
	 * Return whether the primary key of a column is selected too, as for an entity. Equal
	 * rows then have the same text in it.
	 */
	private boolean isBesideItsKey(int index, Query.Select select, List<Value> values) throws SQLException {
		Table.Column column = values.get(index).column();
		Table table = (column != null
				&& select.from().tables().anyMatch((source) -> source.name().equalsIgnoreCase(column.table())))
						? this.context.table(null, column.table()) : null;
		List<String> sources = sources(select);
		return table != null && !table.key(null).isEmpty()
				&& table.key(null)
					.stream()
					.allMatch((name) -> IntStream.range(0, values.size())
						.filter((i) -> sources.get(i).equals(sources.get(index)))
						.mapToObj(values::get)
						.anyMatch((other) -> other.column() != null
								&& other.column().fullName().equalsIgnoreCase(table.name() + "." + name)));
	}

	/**
	 * Return the table or alias of each result column; empty for a calculated one.
	 */
	private List<String> sources(Query.Select select) {
		Analysis analysis = this.context.analysis();
		return select.items()
			.stream()
			.flatMap((item) -> (item.expression() != null) ? Stream.of(analysis.binding(item.expression().bare()))
					: analysis.of(select).names().star(item.name()).columns().stream())
			.map((binding) -> (binding instanceof Binding.Column column) ? column.table().name() : "")
			.toList();
	}

	/**
	 * Give each column one type in all parts.
	 */
	private void combine() throws SQLException {
		int width = this.parts.get(0).values().size();
		boolean aligned = this.parts.stream().allMatch((part) -> part.isComplete() && part.values().size() == width);
		for (int i = 0; this.parts.size() > 1 && aligned && i < width; i++) {
			List<Value> column = new ArrayList<>();
			for (SelectList part : this.parts) {
				column.add(part.values().get(i));
			}
			List<Value> unified = CommonType.unify(this.context, column);
			boolean compared = this.query.comparesRows() || !this.query.order().isEmpty();
			for (int part = 0; part < unified.size(); part++) {
				Value typed = new Citexts(this.context).inUnion(this.context.analysis().of(this.query).row().at(i),
						unified.get(part).from(column.get(part).origin()));
				Value value = this.query.comparesRows() ? JsonOperators.byValue(this.context, typed) : typed;
				this.parts.get(part).values().set(i, compared ? Comparisons.distinct(this.context, value) : value);
			}
		}
		for (SelectList part : (this.parts.size() > 1 && !aligned) ? this.parts : List.<SelectList>of()) {
			for (int i = 0; i < part.values().size(); i++) {
				ArrayValues.refuse(part.values().get(i), "A UNION of unknown columns with");
				part.values().set(i, Value.untyped(DecimalSql.number(this.context, part.values().get(i))));
			}
		}
		this.relation = this.parts.get(0).relation();
		if (this.query.parts().size() > 1) {
			refuseOrderByEnum();
			orderByPosition();
			placeNulls(aligned);
			this.relation = this.relation.optional();
		}
	}

	/**
	 * A column of a compound query is never NULL only if it is so in each part.
	 */
	private void placeNulls(boolean aligned) {
		List<String> names = this.relation.columns().stream().map(Relation.Output::name).toList();
		for (Expression term : this.query.order()) {
			int index = (term instanceof Expression.Name name && name.qualifier() == null) ? names.indexOf(name.name())
					: Query.position(term);
			boolean required = aligned && index >= 0 && index < names.size()
					&& this.parts.stream().allMatch((part) -> NullOrder.isNeverNull(part.values().get(index)));
			if (!required) {
				NullOrder.put(this.context, this.text, term, Value.untyped(""));
			}
		}
	}

	/**
	 * The engine sorts a compound query only by its columns as they are.
	 */
	private void refuseOrderByEnum() throws SQLException {
		for (Expression term : this.query.order()) {
			Value value = (position(term) >= 0) ? this.relation.at(position(term))
					: (term instanceof Expression.Name name) ? this.relation.find(name.name()) : null;
			if ((value != null) ? value.is(Kind.ARRAY) : ArrayValues.occurIn(firstValues())) {
				throw ArrayValues.refusal("Sorting by an array, or by an expression in a UNION with arrays,");
			}
			if (value != null) {
				new SemanticDifferences(this.context).ordered(term, value);
			}
			if (value != null && value.labels() != null) {
				throw SqlErrors.state(
						"ORDER BY " + term.place().text() + " can't sort the enum of a UNION, INTERSECT "
								+ "or EXCEPT: write SELECT * FROM (…) AS u ORDER BY " + term.place().text(),
						SqlState.NOT_SUPPORTED);
			}
		}
	}

	/**
	 * A term of a compound query must match a result column, whose text may have changed.
	 */
	private void orderByPosition() throws SQLException {
		TextOrder order = new TextOrder(this.context);
		for (Expression term : this.query.order()) {
			int named = position(term);
			for (int i = 0; named < 0 && i < this.relation.columns().size(); i++) {
				if (term instanceof Expression.Name name && name.qualifier() == null
						&& name.name().equalsIgnoreCase(this.relation.columns().get(i).name())) {
					named = i;
				}
			}
			int index = (named >= 0) ? named : repeatedItem(term);
			String key = order.apply(order.ofCompound(this.query, this.relation, term, index),
					(index == named) ? reference(term) : Integer.toString(index + 1));
			if (!key.equals(term.place().text())) {
				this.text.put(term, key);
			}
		}
	}

	/**
	 * Return the position of the result column that is written like a term, or -1.
	 */
	private int repeatedItem(Expression term) {
		List<Query.Item> items = (this.query.parts().get(0) instanceof Query.Select first) ? first.items() : List.of();
		boolean listed = items.stream().allMatch((item) -> item.expression() != null);
		for (int i = 0; listed && i < items.size(); i++) {
			if (Objects.requireNonNull(items.get(i).expression())
				.place()
				.text()
				.equalsIgnoreCase(term.place().text())) {
				return i;
			}
		}
		return -1;
	}

	/**
	 * Add the keys of indexed result columns behind them, so that an outer query can
	 * search by them.
	 * @return the names of the added columns
	 */
	List<String> exposeKeys() throws SQLException {
		List<Relation.Output> columns = new ArrayList<>(this.relation.columns());
		if (!hasOnePart() || !(this.query.parts().get(0) instanceof Query.Select select) || select.distinct()
				|| !select.groups().isEmpty() || !this.relation.complete() || locks()
				|| columns.stream().map((column) -> column.name().toLowerCase(Locale.ROOT)).distinct().count() < columns
					.size()) {
			return List.of();
		}
		List<String> names = new ArrayList<>();
		int end = select.items().get(select.items().size() - 1).place().end();
		for (int i = 0; i < columns.size(); i++) {
			IndexKey key = firstValues().get(i).indexed();
			if (key != null) {
				String name = this.context.newColumnName();
				names.add(name);
				this.text.put(this.query.place().part(end, end), ", " + key.sql() + " AS " + name);
				Relation.Output column = columns.get(i);
				columns.set(i, new Relation.Output(column.name(), column.value().indexedAs(key.named(name)),
						column.copies(), column.label()));
			}
		}
		this.relation = new Relation(columns, true);
		return names;
	}

	public Origin origin() {
		return this.context.origins().of(this.query, this.mark);
	}

	public Relation relation() {
		return this.relation;
	}

	/**
	 * Return the values of the first part, with all that is known of them.
	 */
	public List<Value> firstValues() {
		return this.parts.get(0).values();
	}

	public boolean hasOnePart() {
		return this.parts.size() == 1;
	}

	/**
	 * Return the SQL of this query so that it fails at a second row, of which the engine
	 * would take no notice.
	 */
	public String asOneRow(String sql) {
		if (!relation().complete() || !this.context.checksOnNode() && !this.context.isForOtherEngine()
				|| !mayBeSeveral()) {
			return sql;
		}
		this.context.findings().note(Feature.SINGLE_ROW);
		String others = IntStream.range(1, relation().columns().size())
			.mapToObj((i) -> ", dqlite_value" + i)
			.collect(Collectors.joining());
		String failure = this.context.backend()
			.failure("21000", "A subquery that is used as a value has more than one row. Narrow it, or add LIMIT 1");
		return "WITH dqlite_rows(dqlite_value" + others + ") AS (" + sql + ") SELECT CASE WHEN count(*) > 1 THEN "
				+ failure + " ELSE dqlite_value END" + others + " FROM (SELECT dqlite_value" + others
				+ " FROM dqlite_rows LIMIT 2)";
	}

	private boolean mayBeSeveral() {
		if (this.query.limit().size() == 1 && this.query.limit().get(0).place().text().equals("1")) {
			return false;
		}
		if (this.parts.size() > 1 || !(this.query.parts().get(0) instanceof Query.Select select)) {
			return this.parts.size() > 1;
		}
		boolean aggregate = select.items().get(0).expression() instanceof Expression.Call call && call.window() == null
				&& call.arguments().size() < 2 && AGGREGATES.contains(call.name());
		return hasRows(select) && !(aggregate && select.groups().isEmpty());
	}

	private boolean hasRows(Query.Select select) {
		return !select.from().sources().isEmpty() || this.context.analysis().of(select).setReturning() != null;
	}

	/**
	 * Return the text of the query. It can only be written once.
	 */
	public String write(SelectList.Delivery delivery) throws SQLException {
		for (SelectList part : this.parts) {
			part.write(this.text, delivery);
		}
		return locks() ? new LockedRows(this.context, this.query, this.text).write(this.relation) : this.text.text();
	}

	private boolean locks() throws SQLException {
		return LockedRows.concerns(this.context, this.query);
	}

	/**
	 * Like {@link #write}, for a view or a query in FROM or WITH.
	 */
	String writeAsTable(SelectList.Delivery delivery) throws SQLException {
		return write(delivery) + (isKeptApart() ? " LIMIT -1 OFFSET 0" : "");
	}

	/**
	 * The engine would merge this query into the outer one, and copy a result column to
	 * wherever that uses it. A random value would differ there, and a chain of queries
	 * that repeat a column would double with each step.
	 */
	private boolean isKeptApart() {
		return (this.random || this.multiplies) && this.query.limit().isEmpty()
				&& this.query.parts().get(this.query.parts().size() - 1) instanceof Query.Select;
	}

	/**
	 * Return a part of the text that was written.
	 */
	public String written(int start, int end) throws SQLException {
		return this.text.text(new Place(this.query.place().sql(), start, end));
	}

}
