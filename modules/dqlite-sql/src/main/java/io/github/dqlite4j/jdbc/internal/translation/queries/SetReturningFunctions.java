package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.analysis.RowType;
import io.github.dqlite4j.jdbc.internal.analysis.SetReturningCalls;
import io.github.dqlite4j.jdbc.internal.functions.JsonSql;
import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayValues;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Findings.Feature;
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
		this.argument = context.findings()
			.note(Feature.DIALECT_SYNTAX,
					this.function.equals("unnest") ? expressions.orArray(argument) : expressions.of(argument));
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
	 * calls it after windows and groups, so these are refused unless it is a key of the
	 * groups.
	 */
	static void inColumns(Context context, Splice text, Query.Select select, Scope scope) throws SQLException {
		Expression.Call call = context.analysis().of(select).setReturning();
		if (call == null) {
			return;
		}
		List<Expression.Call> calls = calls(
				select.items().stream().map(Query.Item::expression).filter(Objects::nonNull));
		boolean key = calls(select.groups().stream().map(select::meant)).stream()
			.anyMatch((each) -> each.place().text().equals(call.place().text()));
		if (!key && (!select.groups().isEmpty() || select.having() != null || calls.stream()
			.anyMatch(
					(each) -> each.window() != null || Signatures.isAggregate(each.name(), each.arguments().size())))) {
			throw misplaced(call);
		}
		SetReturningFunctions members = new SetReturningFunctions(context, call.name(), call.arguments().get(0), scope);
		String alias = "dqlite_members" + call.place().start();
		boolean alone = select.from().sources().isEmpty();
		text.put(select.behindFrom(), (alone ? " FROM " : " CROSS JOIN ") + members.table() + " AS " + alias
				+ ((alone && select.where() == null) ? " WHERE true" : ""));
		scope.select(call, members.columns(alias).get(0));
	}

	private static List<Expression.Call> calls(Stream<Expression> expressions) {
		return expressions.flatMap((expression) -> expression.walk().stream())
			.filter(Expression.Call.class::isInstance)
			.map(Expression.Call.class::cast)
			.toList();
	}

	static SQLException misplaced(Expression.Call call) {
		return Unsupported.of(call.name().toLowerCase(Locale.ROOT) + " in this place", "Put it into FROM");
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
			return List.of(ArrayValues.element(ArrayValues.type(this.argument), row + ".atom"));
		}
		Value key = Value.of(row + ".key", Kind.TEXT);
		if (this.function.endsWith("keys")) {
			return List.of(key);
		}
		Value value = this.function.endsWith("text") ? Value.of(
				"iif(%1$s.type IN ('text', 'null'), %1$s.atom, (%2$s) || '')".formatted(row, JsonSql.member(row)),
				Kind.TEXT) : Value.of(JsonSql.member(row), Kind.JSON);
		return this.function.contains("each") ? List.of(key, value) : List.of(value);
	}

}
