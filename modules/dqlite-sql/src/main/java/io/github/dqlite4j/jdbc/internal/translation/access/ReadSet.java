package io.github.dqlite4j.jdbc.internal.translation.access;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.schema.DataAccess;
import io.github.dqlite4j.jdbc.internal.schema.StoredType;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import org.jspecify.annotations.Nullable;

/**
 * Collects the columns and rows that the parts of one statement read.
 * <p>
 * A WHERE is split at AND. A part that uses only one table becomes a filter of that
 * table. Any other part just reads its columns. So
 * {@code FROM a, b WHERE a.kind = 1 AND a.x < b.y} reads {@code x} in the rows of
 * {@code a} of that kind, and {@code y} in all rows of {@code b}.
 */
final class ReadSet {

	private static final Set<String> OUTER = Set.of("LEFT", "RIGHT", "FULL");

	private final Catalog catalog;

	private final DataAccesses.Conditions conditions;

	private final List<Source> sources = new ArrayList<>();

	/**
	 * The sources that a name can mean, those of the innermost query first.
	 */
	private final Deque<List<Source>> scopes = new ArrayDeque<>();

	private final Set<String> commonTables = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	private final Set<String> openViews = new HashSet<>();

	private boolean combined;

	ReadSet(Catalog catalog, DataAccesses.Conditions conditions) {
		this.catalog = catalog;
		this.conditions = conditions;
	}

	List<DataAccess.Read> reads() {
		return this.sources.stream()
			.filter((source) -> source.table != null)
			.map((source) -> source.toRead(this.combined))
			.distinct()
			.toList();
	}

	/**
	 * Read all rows and columns of a table or view, if it exists.
	 */
	void addWhole(String name) throws SQLException {
		source(name, name, false).readAll();
	}

	void add(Query query) throws SQLException {
		query(query, false, new Uses());
	}

	/**
	 * Read what an UPDATE or DELETE does.
	 * @param changesRow a condition without which it leaves a row as it is
	 */
	void add(Statement.Change change, @Nullable Expression changesRow) throws SQLException {
		with(change.with());
		Source target = source(change.target().name(), alias(change.target()), change.order().isEmpty());
		Uses uses = new Uses();
		this.scopes.push(new ArrayList<>(List.of(target)));
		from(change.from(), change.where(), uses);
		for (Statement.Assignment assignment : change.assignments()) {
			assignment.columns().forEach(target::read);
			expression(assignment.value(), uses);
		}
		if (changesRow != null) {
			condition(changesRow, List.of(target), uses);
		}
		expressions(change.order(), uses);
		this.combined |= !change.order().isEmpty();
		items(change.returning(), false, uses);
		leave(uses);
		List<String> key = (target.table != null) ? target.table.key(null) : List.of();
		if (key.isEmpty() || change.assignments()
			.stream()
			.flatMap((assignment) -> assignment.columns().stream())
			.anyMatch((column) -> key.stream().anyMatch(column::equalsIgnoreCase))) {
			// without a key that lasts, a changed row is a new one that is made from all
			// values of the old
			Source whole = new Source(target.name, target.table, target.alias, false);
			whole.readAll();
			whole.filters.addAll(target.filters);
			this.sources.add(whole);
		}
	}

	void with(List<Query.CommonTable> with) throws SQLException {
		with(with, new Uses());
	}

	private void with(List<Query.CommonTable> with, Uses uses) throws SQLException {
		for (Query.CommonTable common : with) {
			// if a table has the same name, either may be meant
			addWhole(common.name());
			this.commonTables.add(common.name());
			query(common.query(), false, uses);
		}
	}

	/**
	 * @param exists whether only the number of rows matters, so that a star reads nothing
	 */
	private void query(Query query, boolean exists, Uses uses) throws SQLException {
		with(query.with(), uses);
		this.combined |= query.comparesRows() || !query.limit().isEmpty();
		for (Query.Part part : query.parts()) {
			if (part instanceof Query.Values values) {
				expressions(values.rows(), uses);
			}
			else if (part instanceof Query.Select select) {
				this.scopes.push(new ArrayList<>());
				from(select.from(), select.where(), uses);
				items(select.items(), exists && !query.comparesRows(), uses);
				expressions(select.groups(), uses);
				this.combined |= select.distinct() || !select.groups().isEmpty();
				expression(select.having(), uses);
				for (Expression.Window window : select.windows()) {
					window(window, uses);
				}
				expressions(query.order(), uses);
				leave(uses);
			}
		}
		expressions(query.limit(), uses);
	}

	private void leave(Uses uses) {
		for (Source source : this.scopes.pop()) {
			source.columns.addAll(uses.of(source));
			uses.columns.remove(source);
		}
	}

	private void items(List<Query.Item> items, boolean exists, Uses uses) throws SQLException {
		for (Query.Item item : items) {
			expression(item.expression(), uses);
			if (item.expression() == null && !exists) {
				this.scopes.getFirst()
					.stream()
					.filter((source) -> source.isCalled(item.name()))
					.forEach(Source::readAll);
			}
		}
	}

	private void from(Query.From from, @Nullable Expression where, Uses uses) throws SQLException {
		List<Query.Join> joins = new ArrayList<>();
		List<Expression> on = new ArrayList<>();
		enter(from, joins, on, uses);
		List<Source> scope = this.scopes.getFirst();
		for (Query.Join join : joins) {
			scope.forEach(join.words().contains("NATURAL") ? Source::readAll
					: (source) -> join.using().forEach(source::read));
		}
		// a row that fails a condition can still decide whether an outer join adds NULLs
		boolean outer = joins.stream().anyMatch((join) -> !Collections.disjoint(join.words(), OUTER));
		for (Expression condition : on) {
			condition(condition, outer ? List.of() : scope, uses);
		}
		if (where != null) {
			condition(where, !outer ? scope : scope.subList(0, joins.stream().anyMatch(Query.Join::keepsRight) ? 0 : 1),
					uses);
		}
	}

	private void enter(Query.From from, List<Query.Join> joins, List<Expression> on, Uses uses) throws SQLException {
		on.addAll(from.conditions());
		for (Query.Source written : from.sources()) {
			joins.add(written.join());
			if (written.nested() != null) {
				enter(written.nested(), joins, on, uses);
				if (written.alias() != null) {
					this.scopes.getFirst().forEach(Source::readAll);
				}
				continue;
			}
			if (written.query() != null) {
				query(written.query(), false, uses);
			}
			expressions(Objects.requireNonNullElse(written.arguments(), List.of()), uses);
			boolean named = written.query() == null && written.arguments() == null;
			Source source = named ? source(written.name(), alias(written), false)
					: new Source("", null, alias(written), false);
			this.scopes.getFirst().add(source);
		}
	}

	private static String alias(Query.Source source) {
		return Objects.requireNonNullElse(source.alias(), source.name());
	}

	private Source source(String name, String alias, boolean target) throws SQLException {
		Table table = this.commonTables.contains(name) ? null : this.catalog.table(null, name);
		Source source = new Source(name, (table != null && !table.columns().isEmpty()) ? table : null, alias, target);
		this.sources.add(source);
		Statement.Derived view = (table != null) ? table.view() : null;
		if (view != null && this.openViews.add(name)) {
			add(view.query());
			this.openViews.remove(name);
		}
		return source;
	}

	/**
	 * @param filtered the sources whose rows don't count if they fail the condition
	 */
	private void condition(Expression condition, List<Source> filtered, Uses uses) throws SQLException {
		if (condition.bare() instanceof Expression.Binary both && both.operator().equals("AND")) {
			condition(both.left(), filtered, uses);
			condition(both.right(), filtered, uses);
			return;
		}
		int known = this.sources.size();
		Uses own = new Uses();
		expression(condition, own);
		List<String> tables = this.sources.stream().skip(known).map((source) -> source.name).distinct().toList();
		boolean absorbed = false;
		for (Source source : filtered) {
			if (Set.of(source).containsAll(own.columns.keySet())) {
				absorbed |= filter(source, condition.place().text(), own.of(source), tables);
			}
			else if (condition.bare() instanceof Expression.Binary equal && equal.operator().equals("=")
					&& equal.left() instanceof Expression.Name && equal.right() instanceof Expression.Name) {
				semiJoin(source, own);
			}
		}
		if (!absorbed) {
			own.columns.forEach((source, columns) -> columns.forEach((column) -> uses.add(source, column)));
		}
	}

	/**
	 * With {@code a.x = b.y}, only rows of {@code a} count that have a partner in
	 * {@code b}.
	 */
	private void semiJoin(Source source, Uses equality) throws SQLException {
		if (equality.columns.size() != 2 || equality.of(source).isEmpty()) {
			return;
		}
		Source partner = equality.columns.keySet()
			.stream()
			.filter((other) -> other != source)
			.findFirst()
			.orElseThrow();
		String column = equality.of(partner).iterator().next();
		if (partner.table != null && partner.type(column).hasExactEquality()) {
			filter(source,
					"%s IN (SELECT %s FROM %s)".formatted(Quoting.name(equality.of(source).iterator().next()),
							Quoting.name(column), Quoting.name(partner.name)),
					equality.of(source), List.of(partner.name));
		}
	}

	private boolean filter(Source source, String condition, Set<String> columns, List<String> tables)
			throws SQLException {
		String sql = (source.table == null || columns.stream().anyMatch(source::isGenerated)
				|| tables.stream().anyMatch(this.commonTables::contains)) ? null
						: this.conditions.translate(condition,
								Quoting.name(source.name) + " AS " + Quoting.name(source.alias));
		return sql != null && source.filters.add(new DataAccess.Filter(sql, List.copyOf(columns),
				columns.stream().map(source::definition).toList(), tables));
	}

	private void expressions(List<? extends Expression> expressions, Uses uses) throws SQLException {
		for (Expression expression : expressions) {
			expression(expression, uses);
		}
	}

	private void expression(@Nullable Expression expression, Uses uses) throws SQLException {
		for (Expression part : (expression != null) ? expression.walk() : List.<Expression>of()) {
			if (part instanceof Expression.Name name && !name.isWord("TRUE") && !name.isWord("FALSE")) {
				resolve(name, uses);
			}
			else if (part instanceof Expression.Subquery subquery) {
				this.combined = true;
				query(subquery.query(), subquery.exists(), uses);
			}
			else if (part instanceof Expression.In in && in.query() != null) {
				this.combined = true;
				query(in.query(), false, uses);
			}
			else if (part instanceof Expression.Call call) {
				this.combined |= call.window() != null || Signatures.isAggregate(call.name(), call.arguments().size());
				expressions(call.order(), uses);
				expression(call.filter(), uses);
				window(call.window(), uses);
			}
		}
	}

	private void window(Expression.@Nullable Window window, Uses uses) throws SQLException {
		if (window != null) {
			expressions(window.partition(), uses);
			expressions(window.order(), uses);
		}
	}

	/**
	 * The columns of a subquery or view are not known here, so it may have any name.
	 */
	private void resolve(Expression.Name name, Uses uses) {
		for (List<Source> scope : this.scopes) {
			List<Source> called = scope.stream().filter((source) -> source.isCalled(name.qualifier())).toList();
			List<Source> having = called.stream().filter((source) -> source.has(name.name())).toList();
			called.stream()
				.filter((source) -> having.isEmpty() ? source.table == null : having.contains(source))
				.forEach((source) -> uses.add(source, name.name()));
			if (!having.isEmpty()) {
				return;
			}
			String row = name.isStar() ? name.qualifier() : (name.qualifier() == null) ? name.name() : null;
			for (Source source : scope) {
				if (source.alias.equalsIgnoreCase(row) && source.table != null) {
					source.table.columns().forEach((column) -> uses.add(source, column.name()));
				}
			}
		}
	}

	/**
	 * The columns that an expression takes from the queries around it.
	 */
	private static final class Uses {

		private final Map<Source, Set<String>> columns = new LinkedHashMap<>();

		void add(Source source, String column) {
			this.columns.computeIfAbsent(source, (key) -> new TreeSet<>(String.CASE_INSENSITIVE_ORDER)).add(column);
		}

		Set<String> of(Source source) {
			return this.columns.getOrDefault(source, Set.of());
		}

	}

	/**
	 * An item of FROM. Only a stored table has its definition.
	 */
	private static final class Source {

		private final String name;

		private final @Nullable Table table;

		private final String alias;

		private final boolean target;

		private final Set<String> columns = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

		private final List<DataAccess.Filter> filters = new ArrayList<>();

		Source(String name, @Nullable Table table, String alias, boolean target) {
			this.name = (table != null) ? table.name() : name;
			this.table = table;
			this.alias = alias;
			this.target = target;
		}

		boolean isCalled(@Nullable String qualifier) {
			return qualifier == null || qualifier.equalsIgnoreCase(this.alias);
		}

		boolean has(String column) {
			return this.table != null && this.table.column(column) != null;
		}

		void read(String column) {
			if (has(column)) {
				this.columns.add(column);
			}
		}

		void readAll() {
			if (this.table != null) {
				this.table.columns().forEach((column) -> this.columns.add(column.name()));
			}
		}

		boolean isGenerated(String column) {
			return Objects.requireNonNull(Objects.requireNonNull(this.table).column(column)).generated();
		}

		StoredType type(String column) {
			return Objects.requireNonNull(Objects.requireNonNull(this.table).storedTypes().get(column));
		}

		String definition(String column) {
			return Quoting.name(column) + " " + type(column).declared() + type(column).collation();
		}

		DataAccess.Read toRead(boolean combined) {
			return new DataAccess.Read(this.name, this.alias, this.target, combined,
					this.columns.stream().flatMap(Objects.requireNonNull(this.table)::inputsOf).distinct().toList(),
					List.copyOf(this.filters));
		}

	}

}
