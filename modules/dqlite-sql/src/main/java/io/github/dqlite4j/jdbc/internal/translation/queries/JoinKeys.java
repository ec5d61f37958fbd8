package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.analysis.Binding;
import io.github.dqlite4j.jdbc.internal.analysis.Facts.Trait;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.PrintedSql;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.queries.JoinGraph.Condition;
import io.github.dqlite4j.jdbc.internal.translation.queries.JoinGraph.Equality;
import io.github.dqlite4j.jdbc.internal.translation.queries.JoinGraph.Operand;
import io.github.dqlite4j.jdbc.internal.translation.queries.SourceShapes.Shape;
import io.github.dqlite4j.jdbc.internal.translation.text.CaseFolding;
import org.jspecify.annotations.Nullable;

/**
 * Lets the engine build an automatic index for a join on calculated values. It builds one
 * only on a column, so one side becomes a column of a {@link KeyedCopy}. With {@code f}
 * for the spelling in which times compare, {@code a JOIN b ON a.made = b.made} becomes
 *
 * <pre>
 * a JOIN (SELECT *, f(b.made) AS dqlite_key1 FROM b LIMIT -1 OFFSET 0) AS b
 * ON f(a.made) = dqlite_key1 AND f(a.made) = f(b.made)
 * </pre>
 *
 * The written test stays, with the conditions that it has for the indexes of {@code a}.
 * Only {@link TruncatedKeys} take its place.
 */
public final class JoinKeys {

	private final Context context;

	private final Scope scope;

	private final Query.From from;

	private final List<Query.Item> items;

	private final JoinGraph graph;

	private final SourceShapes shapes;

	private final JoinSearches searches;

	private final DeferredTests deferred;

	private final Map<Integer, KeyedCopy> copies = new TreeMap<>();

	/**
	 * For each copied table, those whose rows look it up.
	 */
	private final Map<Integer, Set<Integer>> seekers = new HashMap<>();

	/**
	 * What comes before each ON and WHERE.
	 */
	private final Map<Expression, String> added = new IdentityHashMap<>();

	private JoinKeys(Context context, Scope scope, Query.From from, List<Query.Item> items, JoinGraph graph) {
		this.context = context;
		this.scope = scope;
		this.from = from;
		this.items = items;
		this.graph = graph;
		this.shapes = new SourceShapes(context);
		this.searches = new JoinSearches(context, scope, graph, this.shapes);
		this.deferred = new DeferredTests(context, scope, graph, this.shapes, this.searches);
	}

	/**
	 * Add the keys, after FROM is translated and before WHERE is.
	 * @param items the result columns, whose stars must not show the keys
	 */
	public static void put(Context context, Splice text, Scope scope, Query.From from, @Nullable Expression where,
			List<Query.Item> items) throws SQLException {
		if (context.isInSchema() || from.sources().isEmpty()) {
			return;
		}
		JoinKeys keys = new JoinKeys(context, scope, from, items, new JoinGraph(context.analysis(), from, where));
		for (Condition condition : keys.graph.conditions()) {
			for (Equality equality : condition.equalities()) {
				if (keys.joins(condition, equality)) {
					keys.add(condition, equality);
				}
			}
		}
		for (KeyedCopy copy : keys.copies.values()) {
			copy.put(text, keys.deferred);
		}
		keys.deferred.put(text, where);
		for (Map.Entry<Expression, String> tests : keys.added.entrySet()) {
			Place place = tests.getKey().place();
			if (tests.getKey() == where) {
				text.put(place.part(place.start(), place.start()), tests.getValue());
			}
			else {
				text.wrap(place, (on) -> tests.getValue() + on);
			}
		}
		keys.putRightJoins(text);
	}

	private void putRightJoins(Splice text) throws SQLException {
		for (int table = 1; table < this.graph.sources().size(); table++) {
			if (!this.graph.source(table).join().keepsRight()) {
				continue;
			}
			for (Query.Select select : this.context.analysis().clauses(Query.Select.class)) {
				if (select.from() == this.from) {
					new RightJoinKeys(this.context, this.scope, select, this.graph, table).put(text, this);
				}
			}
		}
	}

	/**
	 * Return an equality between a table and others, or {@code null} unless its forms
	 * alone decide on it, and can be calculated for all rows.
	 */
	@Nullable Match match(Condition condition, Equality equality, int table) throws SQLException {
		boolean exchanged = equality.one().table() == table;
		if (!joins(condition, equality) || !exchanged && equality.other().table() != table) {
			return null;
		}
		Splice forms = forms(condition);
		Side left = qualified(side(exchanged ? equality.other() : equality.one(), forms));
		Side right = qualified(side(exchanged ? equality.one() : equality.other(), forms));
		boolean padded = Stream.of(left, right).allMatch(JoinKeys::isPlainText)
				&& Stream.of(left, right).anyMatch((side) -> PrintedSql.has(side.form(), "RTRIM"));
		if (!areOfOneType(left.value(), right.value()) || Stream.of(left, right)
			.anyMatch((side) -> !padded && isCollated(side) || mayFail(side) || passesResultOn(side)
					|| side.value().is(Kind.JSON) || side.value().is(Value.Form.JSON_PART))) {
			return null;
		}
		return new Match(unchecked(condition, left), unchecked(condition, right),
				"(" + left.form() + ") = (" + right.form() + ")", padded);
	}

	private static boolean isPlainText(Side side) {
		Binding.Column column = side.operand().column();
		return column != null && column.facts().collation() == null && side.value().is(Kind.TEXT);
	}

	/**
	 * A column of USING has one name in both tables.
	 */
	private static Side qualified(Side side) {
		Operand operand = side.operand();
		return (operand.node() != null) ? side
				: new Side(operand, side.value(), MergedColumns.qualified(Objects.requireNonNull(operand.column())));
	}

	private boolean joins(Condition condition, Equality equality) {
		Set<Integer> one = equality.one().tables();
		Set<Integer> other = equality.other().tables();
		Expression test = condition.test();
		return !one.isEmpty() && !other.isEmpty() && Collections.disjoint(one, other) && (test == null
				|| this.graph.isRepeatable(test) && !this.context.analysis().of(test).has(Trait.COLLATE));
	}

	private void add(Condition condition, Equality equality) throws SQLException {
		Splice forms = forms(condition);
		Side left = side(equality.one(), forms);
		Side right = side(equality.other(), forms);
		if (!(left.isWorthKey() || right.isWorthKey()) || !areOfOneType(left.value(), right.value()) || isCollated(left)
				|| isCollated(right) || isFound(condition, left, right) || isFound(condition, right, left)) {
			return;
		}
		boolean ofLeft = mayCopy(condition, left, right);
		boolean ofRight = mayCopy(condition, right, left);
		if (ofLeft && (!ofRight || isBetter(left, right))) {
			add(condition, left, right);
		}
		else if (ofRight) {
			add(condition, right, left);
		}
	}

	private @Nullable Splice forms(Condition condition) throws SQLException {
		return (condition.test() instanceof Expression.Binary test)
				? new Predicates(this.context, this.scope, new Expressions(this.context, this.scope)).equalForms(test)
				: null;
	}

	/**
	 * Return a side for all rows of its table. A result beyond the range equals no stored
	 * value, so it need not be refused.
	 */
	private Side unchecked(Condition condition, Side side) throws SQLException {
		Expression node = side.operand().node();
		return (node == null || node.walk().stream().noneMatch(SourceShapes::calculates) || passesResultOn(side)) ? side
				: this.context.ranges().omitIn(() -> side(side.operand(), forms(condition))).result();
	}

	/**
	 * Return whether a side goes on with a calculated time, which may bring it back into
	 * the range, as {@code (day + 1) - 1} does.
	 */
	private boolean passesResultOn(Side side) {
		return Stream.ofNullable(side.operand().node())
			.flatMap((node) -> node.walk().stream())
			.filter((part) -> part.castType() == null && !(part instanceof Expression.Group))
			.flatMap((part) -> Expression.operands(part).stream())
			.flatMap((operand) -> operand.walk().stream())
			.anyMatch(this.shapes::movesTime);
	}

	private void add(Condition condition, Side copied, Side seeking) throws SQLException {
		Side keyed = unchecked(condition, copied);
		Side other = unchecked(condition, seeking);
		List<String> keys = new TruncatedKeys(this.context, this.scope, this.searches).of(other, keyed);
		boolean decides = keys != null && condition.operator().equals("=") && condition.equalities().size() == 1;
		keys = (keys != null) ? keys : List.of(other.key(), keyed.key());
		String match = keys.get(0) + " " + condition.operator() + " " + keys.get(1);
		this.deferred.add(keyed.table(), condition, match);
		if (other.table() != JoinGraph.OUTSIDE) {
			this.deferred.add(other.table(), condition, match);
		}
		KeyedCopy copy = this.copies.computeIfAbsent(keyed.table(), this::newCopy);
		this.seekers.putIfAbsent(keyed.table(), other.operand().tables());
		Expression filter = condition.filter();
		if (filter != null) {
			String lookup = keys.get(0) + " " + condition.operator() + " " + copy.addKey(keys.get(1));
			if (decides) {
				this.deferred.replace(condition, lookup);
			}
			else {
				this.added.merge(filter, " " + lookup + " AND ", String::concat);
			}
		}
	}

	private KeyedCopy newCopy(int table) {
		return new KeyedCopy(this.context, this.scope, this.graph, table, this.items);
	}

	private Side side(Operand operand, @Nullable Splice forms) throws SQLException {
		Expression node = operand.node();
		Value value = (node != null) ? new Expressions(this.context, this.scope).orArray(node)
				: this.scope.value(Objects.requireNonNull(operand.column()));
		return new Side(operand, value, (node != null && forms != null) ? forms.text(node.place()) : value.sql());
	}

	/**
	 * Between other values, it depends on both how they are converted.
	 */
	private static boolean areOfOneType(Value one, Value other) {
		if (one.is(Value.Form.JSON_PART) && other.is(Value.Form.JSON_PART)) {
			// these are compared as texts or numbers, row by row
			return false;
		}
		return one.is(other.kind()) && !one.is(Kind.UNKNOWN) || one.isNumber() && other.isNumber()
				|| one.kind().isTemporal() && other.kind().isTemporal();
	}

	/**
	 * A key would not keep the collation of the comparison.
	 */
	private boolean isCollated(Side side) {
		Expression node = side.operand().node();
		return PrintedSql.has(side.form(), "COLLATE") || node != null && !CaseFolding.isFolded(side.value())
				&& node.walk().stream().anyMatch((part) -> this.context.analysis().of(part).collation() != null);
	}

	/**
	 * Return whether the engine could look up the rows of one side for those of the
	 * other.
	 */
	private boolean mayLookUp(Condition condition, Side side, Side other) {
		return side.table() != JoinGraph.OUTSIDE && condition.outerJoin() == this.graph.outerJoin(side.table())
				&& this.graph.mayPrecede(other.operand().tables(), side.table());
	}

	/**
	 * Return whether it does so without a key, by a stored or an automatic index.
	 */
	private boolean isFound(Condition condition, Side side, Side other) throws SQLException {
		if (!mayLookUp(condition, side, other)) {
			return false;
		}
		boolean column = side.operand().column() != null && side.form().equals(side.value().sql())
				&& (side.value().column() != null
						|| !this.shapes.of(this.graph.source(side.table())).contains(Shape.CALCULATES));
		return column || this.searches.isStored(side.table()) && this.searches.isIndexed(side.operand());
	}

	private boolean mayCopy(Condition condition, Side side, Side other) throws SQLException {
		int table = side.table();
		if (!mayLookUp(condition, side, other) || this.shapes.of(this.graph.source(table)).contains(Shape.OPAQUE)
				|| mayFail(side) || hasFailingFilter(table) || mayLeaveRange(side, other)
				|| mayFail(other) && this.graph.conditionsOn(table).size() > 1 || !newCopy(table).isPossible()) {
			return false;
		}
		return !this.searches.isOfOneRow(side.operand()) && !this.searches.isOfOneRow(other.operand())
				&& !this.searches.needsIndex(table) && !this.searches.servesQuery(table, this.from)
				&& !(this.searches.isStored(table) && this.searches.leadsTo(table, other.operand().tables()));
	}

	/**
	 * The copy, and the engine's index too, would apply it to rows that the join leaves
	 * out.
	 */
	private boolean hasFailingFilter(int table) {
		return this.graph.conditions()
			.stream()
			.filter((each) -> this.graph.filters(each, table))
			.anyMatch((each) -> this.shapes.mayFail(Objects.requireNonNull(each.test())));
	}

	/**
	 * Return whether the copy would add to times that the join leaves out: in a column of
	 * a view beside the key, or in a key that keeps its check.
	 */
	private boolean mayLeaveRange(Side side, Side other) throws SQLException {
		long joins = this.graph.conditionsOn(side.table()).stream().filter((each) -> each.tables().size() > 1).count();
		return side.value().column() != null
				&& this.shapes.of(this.graph.source(side.table())).contains(Shape.MOVES_TIME)
				|| joins > 1 && (passesResultOn(side) || passesResultOn(other));
	}

	private boolean mayFail(Side side) {
		Expression node = side.operand().node();
		return node != null && this.shapes.mayFail(node);
	}

	/**
	 * Choose between two sides. All keys between two tables belong in one copy, but a
	 * copy can't be looked up by two tables that only it connects. Otherwise take the
	 * side that promises fewer rows, and then the later one.
	 */
	private boolean isBetter(Side side, Side other) throws SQLException {
		return Arrays.compare(merits(side, other), merits(other, side)) > 0;
	}

	private boolean[] merits(Side side, Side other) throws SQLException {
		int table = side.table();
		return new boolean[] { other.operand().tables().equals(this.seekers.get(table)),
				!this.copies.containsKey(table), !this.searches.isStored(table),
				this.graph.conditions().stream().anyMatch((each) -> this.graph.filters(each, table)),
				table > other.table() };
	}

	/**
	 * The sides of an equality without their checks of range, and the test that has them.
	 *
	 * @param padded whether it ignores blanks at the end
	 */
	record Match(Side left, Side right, String test, boolean padded) {

		String key(Side side) {
			return this.padded ? "rtrim(" + side.value().sql() + ")" : side.key();
		}

	}

	/**
	 * An operand with its translation, and the SQL by which it is compared.
	 */
	record Side(Operand operand, Value value, String form) {

		int table() {
			return this.operand.table();
		}

		/**
		 * Return the form with the same affinity as that of the other side. The engine
		 * uses no index on a key without affinity beside a column that has one.
		 */
		String key() {
			String type = this.value.is(Kind.TEXT) ? "TEXT" : this.value.isNumber() ? "NUMERIC" : null;
			return (type != null) ? "CAST(" + this.form + " AS " + type + ")" : "+(" + this.form + ")";
		}

		/**
		 * A join on numbers that no rule has changed stays as it is written.
		 */
		boolean isWorthKey() {
			Expression node = this.operand.node();
			return this.value.kind().isTemporal() || this.value.is(Kind.TEXT)
					|| node != null && !this.form.equals(node.place().text());
		}

	}

}
