package io.github.dqlite4j.jdbc.internal.analysis;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.analysis.Facts.Trait;
import io.github.dqlite4j.jdbc.internal.functions.Operand;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Limits;
import org.jspecify.annotations.Nullable;

/**
 * Gives each expression its {@link Facts}, from the leaves up.
 */
final class ExpressionAnalyzer {

	/**
	 * Bounds the stack. Translation accepts no more.
	 */
	private static final int MAX_DEPTH = 550;

	private final Analysis analysis;

	private final QueryAnalyzer queries;

	private final List<Expression> visited = new ArrayList<>();

	private int depth;

	ExpressionAnalyzer(Analysis analysis, QueryAnalyzer queries) {
		this.analysis = analysis;
		this.queries = queries;
	}

	/**
	 * Return all expressions so far, each after its operands.
	 */
	List<Expression> visited() {
		return this.visited;
	}

	void descend() throws SQLException {
		Limits.requireDepth(++this.depth, MAX_DEPTH);
	}

	void ascend() {
		this.depth--;
	}

	/**
	 * Analyze the condition of WHERE, ON or HAVING, if there is one.
	 */
	void condition(@Nullable Expression condition, Namespace names) throws SQLException {
		if (condition != null) {
			analyze(condition, names);
			this.analysis.types().condition(condition);
		}
	}

	List<Facts> analyze(List<Expression> expressions, Namespace names) throws SQLException {
		List<Facts> all = new ArrayList<>(expressions.size());
		for (Expression expression : expressions) {
			all.add(analyze(expression, names));
		}
		return all;
	}

	/**
	 * Analyze an expression. A chain such as {@code (a OR b) OR c} is as deep as it is
	 * long, so it is done in a loop.
	 */
	Facts analyze(Expression expression, Namespace names) throws SQLException {
		List<Expression> chain = new ArrayList<>();
		Expression first = expression;
		while (first instanceof Expression.Binary
				|| first instanceof Expression.Group group && group.items().size() == 1) {
			chain.add(first);
			first = Expression.operands(first).get(0);
		}
		descend();
		Facts facts = keep(first, (first instanceof Expression.Name name) ? name(name, names)
				: operation(first, analyze(Expression.operands(first), names), names));
		for (int i = chain.size() - 1; i >= 0; i--) {
			facts = keep(chain.get(i), (chain.get(i) instanceof Expression.Binary binary)
					? operation(binary, List.of(facts, analyze(binary.right(), names)), names) : facts);
		}
		ascend();
		return facts;
	}

	private Facts keep(Expression expression, Facts facts) throws SQLException {
		this.analysis.put(expression, facts);
		this.visited.add(expression);
		this.analysis.types().node(expression);
		this.queries.note(facts);
		return facts;
	}

	private Facts name(Expression.Name name, Namespace names) throws SQLException {
		Binding binding = names.resolve(name, this.analysis);
		this.analysis.bind(name, binding);
		if (binding instanceof Binding.Column column) {
			if (this.analysis.isChecked() && column.table().row().repeats(column.name())) {
				this.analysis.refuse(JoinedTables.ambiguousLabel(name));
			}
			return column.facts();
		}
		if (binding instanceof Binding.ResultColumn result) {
			return result.query().result(result.index()).with(Trait.ALIAS);
		}
		if (binding instanceof Binding.SystemColumn system) {
			return Facts.of(SqlType.of(system.isRowId() ? Kind.INTEGER : Kind.TEXT));
		}
		return NodeTypes.ofWord(name, binding != Binding.Unresolved.UNCERTAIN);
	}

	private Facts operation(Expression expression, List<Facts> operands, Namespace names) throws SQLException {
		if (expression instanceof Expression.Literal literal) {
			return NodeTypes.of(literal);
		}
		if (expression instanceof Expression.Parameter parameter) {
			return Facts.of(Operand.parameter(SqlType.of(this.analysis.environment().boundKind(parameter.number()))));
		}
		if (expression instanceof Expression.Subquery subquery) {
			Analysis.OfQuery rows = this.queries.query(subquery.query(), names);
			SqlType single = (rows.row().fields().size() == 1) ? rows.row().at(0).type() : SqlType.UNKNOWN;
			return IgnoredCase
				.of(subquery, Facts.of(subquery.exists() ? SqlType.of(Kind.BOOLEAN) : single),
						List.of(rows.row().at(0)))
				.with(rows.traits())
				.with(rows.row().at(0).doubleText())
				.orAs(subquery.exists() ? Set.of() : rows.row().at(0).otherKinds())
				.orderedLike(rows.row().at(0));
		}
		IgnoredCase.check(expression, operands, this.analysis);
		Facts facts = NodeTypes.of(expression, operands);
		if (expression instanceof Expression.Unary unary && unary.operator().equals("COLLATE")) {
			facts = facts.collated(unary.collation()).with(Trait.COLLATE);
		}
		else if (expression instanceof Expression.Cast
				|| expression instanceof Expression.Unary unary && unary.operator().equals("+")) {
			// these keep even the collation of a column
			facts = facts.collated(operands.get(0).collation());
		}
		for (Facts operand : operands) {
			facts = facts.over(operand);
		}
		if (facts.type().kind() == Kind.TEXT && printsJson(expression, names)) {
			facts = facts.with(Trait.JSON_TEXT);
		}
		List<Facts> sources = (expression instanceof Expression.Case choice)
				? choice.results().stream().map(this.analysis::of).toList() : operands;
		facts = IgnoredCase.of(expression, facts, sources)
			.with(DoubleText.of(expression, facts, sources))
			.orAs(OtherKinds.of(expression, facts.type(), sources));
		for (Facts source : sources) {
			facts = facts.orderedLike(source);
		}
		if (expression instanceof Expression.Unary unary && unary.operator().equals("COLLATE")) {
			facts = facts.ordered(OrderSource.ofClause(unary.collation()));
		}
		if (expression instanceof Expression.Call call) {
			return clauses(call, facts, names);
		}
		return (expression instanceof Expression.In in && in.query() != null)
				? facts.with(this.queries.query(in.query(), names).traits()) : facts;
	}

	private boolean printsJson(Expression expression, Namespace names) {
		boolean prints = expression instanceof Expression.Cast
				|| expression instanceof Expression.Binary binary && binary.operator().equals("||")
				|| expression instanceof Expression.Call call && !call.name().startsWith("JSON");
		return prints && Expression.operands(expression)
			.stream()
			.anyMatch((operand) -> this.analysis.of(operand).type().kind() == Kind.JSON && !isPlainRow(operand, names));
	}

	/**
	 * PostgreSQL too writes {@code row_to_json(t)} without blanks, unless a column is
	 * JSON.
	 */
	private static boolean isPlainRow(Expression json, Namespace names) {
		FromItem table = (json.bare() instanceof Expression.Call call && call.name().equals("ROW_TO_JSON")
				&& call.arguments().size() == 1 && call.arguments().get(0) instanceof Expression.Name row)
						? names.table(Objects.requireNonNullElse(row.qualifier(), row.name())) : null;
		return table != null && table.row().only((type) -> type.kind() == Kind.JSON).fields().isEmpty();
	}

	/**
	 * Add ORDER BY, FILTER and OVER to a call.
	 */
	private Facts clauses(Expression.Call call, Facts ofArguments, Namespace names) throws SQLException {
		List<Expression> terms = new ArrayList<>(call.order());
		Facts facts = ofArguments;
		if (call.filter() != null) {
			terms.add(call.filter());
		}
		if (call.window() != null) {
			terms.addAll(call.window().partition());
			terms.addAll(call.window().order());

		}
		for (Expression term : terms) {
			facts = facts.with(analyze(term, names).traits());
			this.analysis.meanings().key("Sorting or grouping by", term);
		}
		return facts;
	}

}
