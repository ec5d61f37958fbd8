package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.analysis.Binding;
import io.github.dqlite4j.jdbc.internal.analysis.Facts;
import io.github.dqlite4j.jdbc.internal.analysis.RowType;
import io.github.dqlite4j.jdbc.internal.analysis.SetReturningCalls;
import io.github.dqlite4j.jdbc.internal.functions.JsonSql;
import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.ColumnLabels;
import io.github.dqlite4j.jdbc.internal.syntax.DialectExpression;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayValues;
import io.github.dqlite4j.jdbc.internal.translation.json.JsonParts;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Relation;
import io.github.dqlite4j.jdbc.internal.translation.model.RepeatedOperands;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;

/**
 * The functions that return a row for each member of an array or of JSON. Only
 * {@code json_each} can use the tables before it in FROM, so it takes their place, and
 * their columns become expressions of its own.
 * <p>
 * {@code SELECT x FROM t, unnest(tags) x} becomes
 * {@code SELECT `x`.atom FROM t, json_each(tags) AS `x`}.
 */
final class SetReturningFunctions {

	private final Context context;

	private final String function;

	private final Value argument;

	private SetReturningFunctions(Context context, String function, Expression argument, Scope scope)
			throws SQLException {

		this.context = context;
		this.function = function.toLowerCase(Locale.ROOT);
		Expressions expressions = new Expressions(context, scope);
		this.argument = this.function.equals("unnest") ? expressions.orArray(argument) : expressions.of(argument);
		RepeatedOperands.inSubquery(this.argument);
	}

	/**
	 * Translate a source of FROM.
	 */
	static Relation inFrom(Context context, Splice text, Query.Source source, Scope scope) throws SQLException {
		Query lateral = SetReturningCalls.lateralQuery(source);
		if (lateral != null) {
			LateralQuery query = new LateralQuery(context, lateral, scope);
			text.put(source.place(), query.table());
			return query.relation(source);
		}
		List<Expression> arguments = Objects.requireNonNull(source.arguments());
		SetReturningFunctions members = new SetReturningFunctions(context, SetReturningCalls.word(arguments.get(0)),
				arguments.get(1), scope);
		text.put(source.place(), members.table());
		String alias = source.aliasOrName();
		List<Value> values = new ArrayList<>(members.columns(alias));
		values.add(Value.of("(" + Quoting.identifier(alias) + ".rowid + 1)", SqlType.BIGINT, Form.STORED));
		List<Relation.Output> columns = new ArrayList<>();
		for (RowType.Field field : context.analysis().of(source).row().fields()) {
			columns.add(new Relation.Output(field.name(), values.get(columns.size())));
		}
		return new Relation(columns, true);
	}

	/**
	 * Join the tables of a SELECT with the first such function in its columns. PostgreSQL
	 * calls it after windows and groups, unless it is a key of the groups.
	 * <p>
	 * All rows of a group have the same members, so grouping by their position as well
	 * gives each member once, beside the aggregates of the whole group:
	 * {@code SELECT unnest(tags), count(*) … GROUP BY tags} gets
	 * {@code GROUP BY tags, dqlite_members.rowid}.
	 */
	static void inColumns(Context context, Splice text, Query.Select select, Scope scope) throws SQLException {
		Expression.Call call = context.analysis().of(select).setReturning();
		if (call == null) {
			return;
		}
		String alias = "dqlite_members" + call.place().start();
		if (!isKey(context, call, select)) {
			requireJoinable(context, call, select);
			if (!select.groups().isEmpty()) {
				text.put(select.groups().get(select.groups().size() - 1).place().behind(), ", " + alias + ".rowid");
			}
		}
		String table;
		if (call.name().equals(DialectExpression.Series.RESPELLED)
				&& call.arguments().get(0) instanceof Expression.Subquery rows) {
			if (isInChoice(call, select)) {
				throw misplaced(call);
			}
			LateralQuery series = new LateralQuery(context, rows.query(), scope);
			table = series.table();
			scope.select(call, series.item(alias));
		}
		else {
			SetReturningFunctions members = new SetReturningFunctions(context, call.name(), call.arguments().get(0),
					scope);
			table = members.table();
			scope.select(call, members.columns(alias).get(0));
		}
		boolean alone = select.from().sources().isEmpty();
		text.put(select.behindFrom(), (alone ? " FROM " : " CROSS JOIN ") + table + " AS " + alias
				+ ((alone && select.where() == null) ? " WHERE true" : ""));
	}

	/**
	 * In {@code SELECT unnest(tags) AS tags … GROUP BY tags}, the key is the table's
	 * column, and not the call.
	 */
	private static boolean isKey(Context context, Expression.Call call, Query.Select select) {
		Stream<Expression> keys = select.groups()
			.stream()
			.filter((term) -> !(context.analysis().binding(term.bare()) instanceof Binding.Column))
			.map((term) -> meant(context, term.bare(), select));
		return calls(keys).stream().anyMatch((each) -> each.place().text().equals(call.place().text()));
	}

	/**
	 * Return the result column that a term names. A position counts the columns of stars.
	 */
	private static Expression meant(Context context, Expression term, Query.Select select) {
		if (!(context.analysis().binding(term) instanceof Binding.ResultColumn result)) {
			return select.meantOrLabelled(term);
		}
		int rest = result.index();
		for (Query.Item item : select.items()) {
			rest -= (item.expression() != null) ? 1 : result.query().star(item.name()).columns().size();
			if (rest < 0) {
				return Objects.requireNonNullElse(item.expression(), term);
			}
		}
		return term;
	}

	/**
	 * Refuse what would see the joined rows, or is not known before the join.
	 */
	private static void requireJoinable(Context context, Expression.Call call, Query.Select select)
			throws SQLException {
		List<Expression.Call> calls = calls(
				select.items().stream().map(Query.Item::expression).filter(Objects::nonNull));
		List<Expression.Call> aggregates = calls.stream()
			.filter((each) -> Signatures.isAggregate(each.name(), each.arguments().size()))
			.toList();
		if (calls.stream().anyMatch((each) -> each.window() != null)
				|| select.groups().isEmpty() && (select.having() != null || !aggregates.isEmpty())
				|| context.analysis().of(call).has(Facts.Trait.AGGREGATE)
				|| context.analysis().of(select).expandsUngrouped()
				|| aggregates.stream().anyMatch((each) -> each.walk().contains(call))) {
			throw misplaced(call);
		}
	}

	/**
	 * Return whether a call is in CASE or {@code coalesce}, where it would also repeat
	 * the rows that take another branch.
	 */
	private static boolean isInChoice(Expression.Call call, Query.Select select) {
		return select.items()
			.stream()
			.flatMap((item) -> Stream.ofNullable(item.expression()))
			.flatMap((expression) -> expression.walk().stream())
			.filter((part) -> part instanceof Expression.Case
					|| part instanceof Expression.Call other && other.name().equals("COALESCE"))
			.anyMatch((choice) -> choice.walk().contains(call));
	}

	private static List<Expression.Call> calls(Stream<Expression> expressions) {
		return expressions.flatMap((expression) -> expression.walk().stream())
			.filter(Expression.Call.class::isInstance)
			.map(Expression.Call.class::cast)
			.toList();
	}

	static SQLException misplaced(Expression.Call call) {
		return Unsupported.of(ColumnLabels.of(call) + " in this place", "Put it into FROM");
	}

	private String table() {
		if (this.function.equals("unnest")) {
			return "json_each(" + this.argument.sql() + ")";
		}
		String type = this.function.contains("array") ? "array" : "object";
		String members = (type.equals("object") && this.function.startsWith("jsonb")) ? JsonSql.sorted("dqlite_left")
				: "dqlite_left";
		return "json_each("
				+ JsonSql
					.test("json(" + this.argument.sql() + ")", "'" + type + "'",
							"iif(json_type(dqlite_left) = dqlite_right, " + members + ", "
									+ this.context.backend()
										.failure(SqlState.INVALID_PARAMETER_VALUE, this.function
												+ " got JSON that is no " + type + ". Ask jsonb_typeof first")
									+ ")")
				+ ")";
	}

	private List<Value> columns(String alias) throws SQLException {
		String row = Quoting.identifier(alias);
		if (this.function.equals("unnest")) {
			if (this.argument.origin().node() instanceof Expression.Call call
					&& Signatures.function(call.name()) == null && !this.argument.is(Kind.ARRAY)
					&& !this.context.isDefinition()) {
				// the engine will name the function that it lacks
				return List.of(Value.untyped(row + ".atom"));
			}
			return List.of(ArrayValues.element(ArrayValues.type(this.argument), row + ".atom"));
		}
		Value key = Value.of(row + ".key", Kind.TEXT);
		if (this.function.endsWith("keys")) {
			return List.of(key);
		}
		Value value = JsonParts.member(this.context, row, this.function);
		return this.function.contains("each") ? List.of(key, value) : List.of(value);
	}

}
