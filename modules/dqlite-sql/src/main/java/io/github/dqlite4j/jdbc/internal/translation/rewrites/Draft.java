package io.github.dqlite4j.jdbc.internal.translation.rewrites;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.analysis.Binding;
import io.github.dqlite4j.jdbc.internal.analysis.Facts;
import io.github.dqlite4j.jdbc.internal.analysis.JoinedTables;
import io.github.dqlite4j.jdbc.internal.functions.Resolution;
import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.text.Strings;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;

/**
 * An analyzed query or write, as a pass reads it. The analysis also has the nodes of
 * views and defaults. They are in other texts, and no pass changes them.
 */
public final class Draft {

	private final String sql;

	private final Statement tree;

	private final Context context;

	private final Analysis analysis;

	private final Premises premises;

	private final boolean locks;

	private final List<Block> blocks = new ArrayList<>();

	/**
	 * Create a draft.
	 * @param context has the analysis of the tree
	 * @param locks whether the statement locks the rows that it reads
	 */
	public Draft(String sql, Statement tree, Context context, Premises premises, boolean locks) {
		this.sql = sql;
		this.tree = tree;
		this.context = context;
		this.analysis = context.analysis();
		this.premises = premises;
		this.locks = locks;
		for (Query query : this.analysis.clauses(Query.class)) {
			for (Query.Part part : isOwn(query.place()) ? query.parts() : List.<Query.Part>of()) {
				if (part instanceof Query.Select select) {
					this.blocks.add(new Block(query, select, this.analysis));
				}
			}
		}
		this.blocks.sort(Comparator.comparingInt((block) -> length(block.query().place())));
	}

	/**
	 * Return the draft of what a pass has made of this one.
	 */
	public Draft next(String text, Statement parsed, Context analyzed) {
		return new Draft(text, parsed, analyzed, this.premises, this.locks);
	}

	/**
	 * Return the numbers of the parameters that an earlier draft uses more often.
	 */
	public Set<Integer> parametersDroppedFrom(Draft earlier) {
		Map<Integer, Long> uses = usesOfParameters();
		return earlier.usesOfParameters()
			.entrySet()
			.stream()
			.filter((before) -> before.getValue() > uses.getOrDefault(before.getKey(), 0L))
			.map(Map.Entry::getKey)
			.collect(Collectors.toSet());
	}

	private Map<Integer, Long> usesOfParameters() {
		return expressions().filter(Expression.Parameter.class::isInstance)
			.collect(Collectors.groupingBy((each) -> ((Expression.Parameter) each).number(), Collectors.counting()));
	}

	public String sql() {
		return this.sql;
	}

	public Statement tree() {
		return this.tree;
	}

	public Context context() {
		return this.context;
	}

	Analysis analysis() {
		return this.analysis;
	}

	Catalog catalog() {
		return this.context.catalog();
	}

	Premises premises() {
		return this.premises;
	}

	/**
	 * Return whether passes may drop, move and repeat expressions. They leave a statement
	 * alone if it has a function such as {@code random()} or {@code nextval}, or a
	 * character that will be refused.
	 */
	public boolean isRewritable() {
		return (this.tree instanceof Query || this.tree instanceof Statement.Change
				|| this.tree instanceof Statement.Insert && !this.blocks.isEmpty()) && Strings.canBeSent(this.sql)
				&& expressions().noneMatch((each) -> this.analysis.of(each).has(Facts.Trait.VOLATILE));
	}

	Stream<Expression> expressions() {
		return this.analysis.expressions().stream().filter((each) -> isOwn(each.place()));
	}

	private boolean isOwn(Place place) {
		return place.sql().equals(this.sql);
	}

	/**
	 * Return each SELECT, inner ones first.
	 */
	List<Block> blocks() {
		return this.blocks;
	}

	/**
	 * Return the SELECTs for a pass that relies on keys, indexes or NOT NULL. There are
	 * none if the node does not check the version of the schema, which may then have
	 * changed. There are none either if rows are locked, because the shape of a query
	 * decides which.
	 */
	List<Block> reshapableBlocks() {
		return (this.context.target().use() == Target.Use.STATEMENT && !this.locks) ? this.blocks : List.of();
	}

	/**
	 * Return the conditions of WHERE, ON and HAVING, inner ones first. NULL counts as
	 * false there. A HAVING without GROUP BY is left out, because its aggregates may be
	 * all that makes its query one group.
	 */
	List<Expression> filters() {
		List<@Nullable Expression> filters = new ArrayList<>();
		for (Block block : this.blocks) {
			filters.addAll(block.select().from().conditions());
			filters.add(block.select().where());
			filters.add(block.select().groups().isEmpty() ? null : block.select().having());
		}
		if (this.tree instanceof Statement.Change change) {
			filters.addAll(change.from().conditions());
			filters.add(change.where());
		}
		return filters.stream()
			.flatMap(Stream::ofNullable)
			.sorted(Comparator.comparingInt((filter) -> length(filter.place())))
			.toList();
	}

	/**
	 * Return the column that an expression is, or {@code null}.
	 */
	Binding.@Nullable Column column(Expression expression) {
		return (this.analysis.binding(expression.bare()) instanceof Binding.Column column) ? column : null;
	}

	/**
	 * Return the source whose column a name is, or {@code null} for any other node.
	 */
	Query.@Nullable Source sourceOf(Expression node) {
		return (this.analysis.binding(node) instanceof Binding.Column column) ? column.table().source() : null;
	}

	/**
	 * Return the expressions in a part of the text, also those in its subqueries.
	 */
	Stream<Expression> within(Place part) {
		return expressions().filter((each) -> contains(part, each.place()));
	}

	private static int length(Place place) {
		return place.end() - place.start();
	}

	static boolean contains(Place outer, Place inner) {
		return outer.start() <= inner.start() && inner.end() <= outer.end();
	}

	/**
	 * Return whether a part of the text can go without hiding a mistake. The engine
	 * reports some of them, such as a missing column or function, an ambiguous name or an
	 * aggregate in WHERE, and it only sees what is left.
	 */
	boolean canDrop(Place part) {
		return within(part).allMatch(this::isSound) && this.blocks.stream()
			.filter((block) -> contains(part, block.query().place()))
			.allMatch(this::isSound);
	}

	private boolean isSound(Block block) {
		Query.Select select = block.select();
		return !this.locks && block.isWholeQuery() && block.query().with().isEmpty() && select.groups().isEmpty()
				&& select.having() == null && block.query().order().isEmpty() && block.hasPlainJoins()
				&& this.analysis.of(block.query()).row().complete()
				&& select.from().sources().stream().allMatch((source) -> block.table(source) != null);
	}

	private boolean isSound(Expression node) {
		Facts facts = this.analysis.of(node);
		if (facts.has(Facts.Trait.WINDOW) || facts.has(Facts.Trait.COLLATE)
				|| facts.has(Facts.Trait.AGGREGATE) && !isSoundAggregate(node)) {
			return false;
		}
		return switch (node) {
			case Expression.Name name -> (column(name) instanceof Binding.Column column) ? isUnambiguous(name, column)
					: this.analysis.binding(name) == Binding.Unresolved.MISSING && facts.type().kind() != Kind.UNKNOWN;
			case Expression.Call call -> call.castType() != null || Signatures.function(call.name()) != null
					&& Signatures
						.call(call.name(),
								call.arguments().stream().map((each) -> this.analysis.of(each).operand()).toList())
						.match() != Resolution.Match.NONE
					&& (facts.has(Facts.Trait.AGGREGATE) || call.filter() == null && call.order().isEmpty());
			case Expression.Group group -> group.items().size() == 1;
			case Expression.Subquery subquery -> subquery.exists() || hasOneColumn(subquery.query());
			case Expression.In in -> in.query() == null || hasOneColumn(in.query());
			case Expression.Like like -> like.operator().endsWith("LIKE");
			case Expression.Unary unary -> !unary.operator().equals("IN");
			default -> true;
		};
	}

	/**
	 * An aggregate belongs into HAVING or a result column, and has none inside it.
	 */
	private boolean isSoundAggregate(Expression node) {
		boolean nested = node instanceof Expression.Call call
				&& Signatures.isAggregate(call.name(), call.arguments().size())
				&& call.arguments().stream().anyMatch((each) -> this.analysis.of(each).has(Facts.Trait.AGGREGATE));
		return !nested && this.blocks.stream()
			.flatMap(Block::results)
			.anyMatch((result) -> result.walk().stream().anyMatch((each) -> each == node));
	}

	private boolean hasOneColumn(Query query) {
		return query.parts().getFirst() instanceof Query.Select && this.analysis.of(query).row().fields().size() == 1;
	}

	private boolean isUnambiguous(Expression.Name name, Binding.Column column) {
		Stream<JoinedTables> written = (this.tree instanceof Statement.Change)
				? Stream.of(this.analysis.ofWrite(this.tree).target().tables()) : Stream.empty();
		return Stream.concat(this.blocks.stream().map(Block::tables), written)
			.filter((tables) -> tables.contains(column))
			.anyMatch((tables) -> tables.named(name.name())
				.stream()
				.filter((each) -> name.qualifier() == null || name.qualifier().equalsIgnoreCase(each.table().name()))
				.count() == 1);
	}

}
