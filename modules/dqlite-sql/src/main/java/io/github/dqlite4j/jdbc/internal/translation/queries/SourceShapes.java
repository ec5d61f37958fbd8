package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.analysis.Binding;
import io.github.dqlite4j.jdbc.internal.analysis.Facts.Trait;
import io.github.dqlite4j.jdbc.internal.analysis.RowType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Tells what the engine makes of the sources in FROM. It merges a simple view or query
 * into the one that reads it, and calculates the rows of any other first.
 */
final class SourceShapes {

	private static final Set<String> NEVER_FAIL = Set.of("LOWER", "UPPER", "TRIM", "LTRIM", "RTRIM", "BTRIM", "CONCAT",
			"REPLACE", "LEFT", "RIGHT", "LENGTH", "COALESCE", "IFNULL", "NULLIF", "ROUND", "GREATEST", "LEAST");

	private final Context context;

	private final Analysis analysis;

	private final Map<Query, Set<Shape>> known = new IdentityHashMap<>();

	SourceShapes(Context context) {
		this.context = context;
		this.analysis = context.analysis();
	}

	Set<Shape> of(Query.Source source) throws SQLException {
		if (source.arguments() != null || source.nested() != null) {
			return Set.of(Shape.OPAQUE);
		}
		RowType row = this.analysis.of(source).row();
		Query.CommonTable common = commonTable(source);
		Query query = query(source);
		if (!row.complete() || query != null && row.table() != null) {
			return Set.of(Shape.OPAQUE);
		}
		if (common != null && common.readsItself()) {
			Place own = common.query().place();
			return (own.start() <= source.place().start() && source.place().end() <= own.end()) ? Set.of(Shape.OPAQUE)
					: Set.of();
		}
		if (query == null) {
			return (row.table() != null) ? Set.of(Shape.STORED) : Set.of();
		}
		return (common != null && isMaterialized(query)) ? Set.of() : of(query);
	}

	private Set<Shape> of(Query query) throws SQLException {
		Set<Shape> shape = this.known.get(query);
		if (shape == null) {
			shape = EnumSet.noneOf(Shape.class);
			this.known.put(query, shape);
			if (!isAnalyzed(query) || this.analysis.of(query).traits().contains(Trait.VOLATILE)) {
				shape.add(Shape.OPAQUE);
			}
			else if (hasOneRow(query)) {
				shape.add(Shape.ONE_ROW);
			}
			else if (!query.comparesRows() && query.limit().isEmpty()
					&& query.parts().stream().allMatch(this::isSimple)) {
				for (Query.Part part : query.parts()) {
					addMerged((Query.Select) part, shape);
				}
			}
		}
		return shape;
	}

	private void addMerged(Query.Select select, Set<Shape> shape) throws SQLException {
		List<Query.Source> sources = select.from().tables().toList();
		for (Query.Source source : sources) {
			shape.addAll(of(source));
		}
		if (sources.size() > 1) {
			shape.add(Shape.JOIN);
			shape.remove(Shape.ONE_ROW);
		}
		if (items(select).anyMatch((item) -> !(item.bare() instanceof Expression.Name))) {
			shape.add(Shape.CALCULATES);
		}
		if (items(select).anyMatch(this::mayFail)) {
			shape.add(Shape.OPAQUE);
		}
		if (items(select).flatMap((item) -> item.walk().stream()).anyMatch(this::movesTime)) {
			shape.add(Shape.MOVES_TIME);
		}
	}

	private boolean isSimple(Query.Part part) {
		return part instanceof Query.Select select && !select.distinct() && select.groups().isEmpty()
				&& !select.from().sources().isEmpty() && !has(select, Trait.AGGREGATE) && !has(select, Trait.WINDOW);
	}

	private boolean hasOneRow(Query query) {
		return query.limit().size() == 1 && query.limit().get(0).place().text().equals("1")
				|| query.parts().size() == 1 && query.parts().get(0) instanceof Query.Select select
						&& select.groups().isEmpty() && has(select, Trait.AGGREGATE);
	}

	private boolean has(Query.Select select, Trait trait) {
		return items(select).anyMatch((item) -> this.analysis.of(item).has(trait));
	}

	private static Stream<Expression> items(Query.Select select) {
		return select.items().stream().flatMap((item) -> Stream.ofNullable(item.expression()));
	}

	private static boolean isMaterialized(Query ofWith) {
		List<SqlToken> before = SqlTokens.all(ofWith.place().sql().substring(0, ofWith.place().start()));
		return before.get(before.size() - 2).is("MATERIALIZED") && before.get(before.size() - 3).is("AS");
	}

	private boolean isAnalyzed(Query query) {
		return this.analysis.clauses(Query.class).stream().anyMatch((each) -> each == query);
	}

	private Query.@Nullable CommonTable commonTable(Query.Source source) {
		return (source.schema() == null) ? this.analysis.of(source).names().commonTable(source.name()) : null;
	}

	private @Nullable Query query(Query.Source source) throws SQLException {
		if (source.query() != null || source.arguments() != null) {
			return source.query();
		}
		Query.CommonTable common = commonTable(source);
		if (common != null) {
			return common.query();
		}
		Table table = this.context.table(source.schema(), source.name());
		Statement.Derived view = (table != null) ? table.view() : null;
		return (view != null) ? view.query() : null;
	}

	/**
	 * Return whether a source takes its rows from a FROM, through any views and queries.
	 */
	boolean reads(Query.Source source, Query.From from) throws SQLException {
		Set<Query> seen = Collections.newSetFromMap(new IdentityHashMap<>());
		Deque<Query.Source> open = new ArrayDeque<>(List.of(source));
		while (!open.isEmpty()) {
			Query query = query(open.remove());
			for (Query.Part part : (query != null && seen.add(query) && isAnalyzed(query)) ? query.parts()
					: List.<Query.Part>of()) {
				if (part instanceof Query.Select select) {
					if (select.from() == from) {
						return true;
					}
					select.from().tables().forEach(open::add);
				}
			}
		}
		return false;
	}

	/**
	 * Return whether an expression may fail for ordinary values of its columns, as
	 * {@code code::date} does. It must not be calculated for more rows than the query
	 * asks.
	 */
	boolean mayFail(Expression expression) {
		return this.analysis.of(expression).has(Trait.SUBQUERY)
				|| expression.walk().stream().anyMatch(this::mayFailItself);
	}

	boolean mayFailItself(Expression part) {
		if (part instanceof Expression.Binary binary) {
			return binary.operator().startsWith("->") && kind(binary.left()) != Kind.JSON
					|| Set.of("/", "%").contains(binary.operator()) && !(binary.right() instanceof Expression.Literal);
		}
		boolean converts = (part.castType() != null) ? kind(part) != Kind.TEXT
				: part instanceof Expression.Call call && !NEVER_FAIL.contains(call.name());
		return converts && part.walk()
			.stream()
			.anyMatch((each) -> this.analysis.binding(each) instanceof Binding.Column && !kind(each).isTemporal());
	}

	/**
	 * Return whether an expression is an operation whose result can be out of range.
	 */
	static boolean calculates(Expression part) {
		return part.isArithmetic()
				|| part instanceof Expression.Call call && Set.of("DATE_ADD", "DATE_SUB").contains(call.name());
	}

	/**
	 * Return whether an expression adds to the time in a column, which may be the last
	 * day that there is.
	 */
	boolean movesTime(Expression part) {
		return calculates(part) && kind(part).isTemporal()
				&& part.walk().stream().anyMatch((each) -> this.analysis.binding(each) instanceof Binding.Column);
	}

	private Kind kind(Expression expression) {
		return this.analysis.of(expression).type().kind();
	}

	/**
	 * A property of a source.
	 */
	enum Shape {

		/** A join reaches its stored tables, and so their indexes. */
		STORED,

		/** It is merged, and the engine then has expressions in place of some columns. */
		CALCULATES,

		/** It is merged, and a column fails for a time near the end of the range. */
		MOVES_TIME,

		/** It is merged, except as the right side of an outer join. */
		JOIN,

		/** It has at most one row. */
		ONE_ROW,

		/**
		 * Reading all its rows beforehand may be impossible, fail, or give other rows.
		 */
		OPAQUE

	}

}
