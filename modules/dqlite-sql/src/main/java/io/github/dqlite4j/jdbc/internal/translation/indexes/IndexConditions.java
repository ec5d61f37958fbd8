package io.github.dqlite4j.jdbc.internal.translation.indexes;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.analysis.Binding;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.EqualRange;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.IndexKey;
import io.github.dqlite4j.jdbc.internal.translation.model.Origin;
import io.github.dqlite4j.jdbc.internal.translation.model.Origin.Addition;
import io.github.dqlite4j.jdbc.internal.translation.model.PrintedSql;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;

/**
 * Gives the tests of one conjunction in WHERE, ON or HAVING conditions that an index can
 * answer. Such a condition holds for all rows that pass its test, and the test stays, so
 * the rows are the same. It may turn NULL into false, which only a filter does not
 * notice.
 * <p>
 * With an index on {@code lower(name)}, the test {@code lower(name) = 'ab'} becomes
 * {@code dqlite_lower(name) = 'ab' AND (lower(name) IN (…) OR …)}.
 */
public final class IndexConditions {

	/**
	 * The longest list of IN for which each item gets a condition.
	 */
	private static final int MOST_RANGES = 100;

	/**
	 * The longest list that is repeated at all. The engine limits the parameters.
	 */
	private static final int MOST_ITEMS = 40_000;

	private static final Map<String, String> MIRRORED = Map.of("=", "=", "IS", "IS", "<", ">", "<=", ">=", ">", "<",
			">=", "<=");

	private static final Set<String> HINTS = Set.of("LIKELY", "UNLIKELY", "LIKELIHOOD");

	private final Context context;

	private final boolean inOr;

	private final KeyConditions conditions;

	private IndexConditions(Context context, boolean inOr) {
		this.context = context;
		this.inOr = inOr;
		this.conditions = new KeyConditions(context);
	}

	/**
	 * Return the searches for the tests that AND and OR connect in a filter.
	 */
	public static Map<Expression, IndexConditions> in(Context context, Scope scope, Expression filter)
			throws SQLException {
		if (context.isInSchema() || filter.walk().stream().anyMatch((part) -> namesAggregate(scope, part))) {
			return Map.of();
		}
		Map<Expression, IndexConditions> tests = new IdentityHashMap<>();
		Deque<Map.Entry<Expression, IndexConditions>> open = new ArrayDeque<>(
				List.of(Map.entry(filter, new IndexConditions(context, false))));
		while (!open.isEmpty()) {
			IndexConditions searches = open.element().getValue();
			Expression part = open.remove().getKey().bare();
			String operator = (part instanceof Expression.Binary binary) ? binary.operator()
					: (part instanceof Expression.Call call) ? call.name() : "";
			if (operator.equals("AND") || operator.equals("OR") || HINTS.contains(operator)) {
				Expression.operands(part)
					.forEach((operand) -> open.add(
							Map.entry(operand, operator.equals("OR") ? new IndexConditions(context, true) : searches)));
			}
			else if (!searches.inOr && operator.equals("=") && givesKey(context, scope, Expression.operands(part))) {
				return Map.of();
			}
			else {
				tests.put(part, searches);
				if (operator.equals("=") && isPlainJoin(context, scope, Expression.operands(part))) {
					searches.conditions.noteJoin();
				}
			}
		}
		return tests;
	}

	/**
	 * An aggregate can't move into a subquery, and neither can its alias.
	 */
	private static boolean namesAggregate(Scope scope, Expression part) {
		Value aliased = (part instanceof Expression.Name name && !scope.tables().hasColumn(name.name()))
				? scope.alias(name.name()) : null;
		return aliased != null && aliased.origin().isBoundToRows();
	}

	/**
	 * Return whether an equality finds the only row, so that the other tests need no
	 * index.
	 */
	private static boolean givesKey(Context context, Scope scope, List<Expression> operands) throws SQLException {
		boolean given = operands.get(1) instanceof Expression.Parameter
				|| operands.get(1) instanceof Expression.Literal;
		Table.Column column = (given && scope.tables().isOneTable()) ? plainKey(context, scope, operands.get(0)) : null;
		Table table = (column != null) ? context.table(null, column.table()) : null;
		return column != null && table != null && table.keys().contains(List.of(column.name()));
	}

	private static boolean isPlainJoin(Context context, Scope scope, List<Expression> operands) {
		return operands.stream().allMatch(Expression.Name.class::isInstance)
				&& operands.stream().anyMatch((operand) -> plainKey(context, scope, operand) != null);
	}

	/**
	 * Return a column that is compared as its index has it, or {@code null}.
	 */
	private static Table.@Nullable Column plainKey(Context context, Scope scope, Expression operand) {
		Value value = (context.analysis().binding(operand) instanceof Binding.Column column
				&& scope.tables().contains(column)) ? scope.value(column) : null;
		return (value != null && value.column() != null && value.column().leads()
				&& (value.is(Kind.INTEGER) || value.is(Kind.UUID) || value.is(Kind.TEXT))) ? value.column() : null;
	}

	public String comparison(Value left, String operator, Value right, String test) throws SQLException {

		return MIRRORED.containsKey(operator) ? both(left, operator, right, test) : test;
	}

	public String range(Value rows, Value low, Value high, String test) throws SQLException {
		return both(rows, ">=", low, both(rows, "<=", high, test));
	}

	private String both(Value left, String operator, Value right, String test) throws SQLException {
		if (left.kind().isTemporal() && !Collections.disjoint(tables(left), tables(right))) {
			// no index finds a row by another time of that row, as in shipped > made
			return test;
		}
		String mirrored = Objects.requireNonNull(MIRRORED.get(operator));
		return and(left, this.conditions.of(left, operator, right),
				and(right, this.conditions.of(right, mirrored, left), test));
	}

	/**
	 * Return the stored tables in FROM whose columns a value uses outside of its
	 * subqueries.
	 */
	private Set<Query.Source> tables(Value value) {
		Set<Query.Source> tables = Collections.newSetFromMap(new IdentityHashMap<>());
		Expression node = value.origin().node();
		for (Expression part : (node != null) ? node.walk() : List.<Expression>of()) {
			if (this.context.analysis().binding(part) instanceof Binding.Column column
					&& column.table().row().table() != null && column.table().source() != null) {
				tables.add(column.table().source());
			}
		}
		return tables;
	}

	/**
	 * The engine uses no index for an OR with a collation anywhere in it, except in a
	 * subquery.
	 */
	public String uncollated(String test, Origin origin, List<Value> operands) {
		boolean hides = this.inOr && (origin.has(Addition.PADDED_COLLATION) || origin.has(Addition.DECIMAL_COLLATION)
				&& operands.stream().anyMatch((value) -> value.is(Form.DIGITS))) && !origin.isBoundToRows();
		return hides ? "(SELECT " + test + ")" : test;
	}

	public String list(Value rows, List<Value> items, String test) throws SQLException {
		if (items.isEmpty() || items.size() > MOST_ITEMS) {
			return test;
		}
		if (rows.is(Kind.DOUBLE) && rows.isIndexedColumn() && rows.indexed() == null) {
			return and(rows, EqualRange.among(this.context, rows, items, MOST_RANGES), test);
		}
		if (items.size() > MOST_RANGES || rows.is(Form.DIGITS) && rows.column() != null && rows.indexed() == null
				|| rows.indexed() instanceof IndexKey key && key.fit() == IndexKey.Fit.COLLATED) {
			return and(rows, new KeySets(this.context, rows).ofList(items), test);
		}
		List<String> ranges = new ArrayList<>();
		for (Value item : items) {
			String range = this.conditions.of(rows, "=", item);
			if (range == null) {
				return test;
			}
			ranges.add(range);
		}
		return and(rows, String.join(" OR ", ranges), test);
	}

	/**
	 * Add the condition for IN with a query.
	 * @param query gives each item in the form in which it is compared
	 */
	public String query(Value rows, Value item, String query, Origin origin, String test) throws SQLException {
		return and(rows, new KeySets(this.context, rows).ofQuery(item, query, origin), test);
	}

	/**
	 * Join a test with the condition for an index, if there is one.
	 */
	public String and(Value rows, @Nullable String condition, String test) {
		if (condition == null) {
			return test;
		}
		// the engine looks at an OR inside another one only beside a plain comparison
		String term = (rows.indexed() != null) ? rows.indexed().sql() : rows.sql();
		String all = ((this.inOr && PrintedSql.has(condition, "OR")) ? term + " IS " + term + " AND (" : "(")
				+ condition + ")";
		// where the engine takes another index, the cheaper one should come first
		return "(" + (rows.kind().isTemporal() ? all + " AND " + test : test + " AND " + all) + ")";
	}

}
