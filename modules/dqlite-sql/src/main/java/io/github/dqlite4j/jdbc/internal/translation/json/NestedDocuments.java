package io.github.dqlite4j.jdbc.internal.translation.json;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.CopiedValues;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;

/**
 * The values that a function of SQLite puts into a document. It quotes a text unless that
 * is marked as JSON, which a column or a subquery is not. Each branch of a choice is
 * treated by itself, because the others may be no documents.
 * <p>
 * {@code json_array(coalesce(doc -> 'a', doc))} becomes
 * {@code json_array(coalesce(json(doc -> 'a'), json(doc)))}. The stored query of a view
 * only does that for {@linkplain BareNumbers bare numbers}.
 */
public final class NestedDocuments {

	private final Context context;

	private final Set<Expression> nested = Collections.newSetFromMap(new IdentityHashMap<>());

	public NestedDocuments(Context context) {
		this.context = context;
	}

	/**
	 * Note a call whose arguments are about to be translated.
	 */
	public void expect(Expression.Call call) {
		List<Expression> values = switch (call.name()) {
			case "JSON_ARRAY", "JSON_GROUP_ARRAY", "JSON_QUOTE" -> call.arguments();
			case "JSON_OBJECT", "JSON_GROUP_OBJECT", "JSON_SET", "JSON_INSERT", "JSON_REPLACE", "JSON_ARRAY_INSERT" ->
				call.arguments().stream().skip(1).toList();
			default -> List.of();
		};
		values.forEach(this::add);
	}

	private void add(Expression value) {
		List<Expression> branches = branches(value);
		if (!branches.isEmpty() && mayBeMarked(value)) {
			branches.forEach(this::add);
		}
		else {
			this.nested.add(value);
		}
	}

	private static List<Expression> branches(Expression value) {
		if (value instanceof Expression.Call call) {
			return switch (call.name()) {
				case "COALESCE", "IFNULL" -> call.arguments();
				case "NULLIF" -> call.arguments().stream().limit(1).toList();
				case "IIF", "IF" -> call.arguments().stream().skip(1).toList();
				default -> List.of();
			};
		}
		return (value instanceof Expression.Case choice) ? choice.results()
				: (value instanceof Expression.Group group) ? group.items() : List.of();
	}

	private boolean mayBeMarked(Expression value) {
		return value.walk()
			.stream()
			.anyMatch((part) -> part instanceof Expression.Subquery
					|| part instanceof Expression.Binary binary && (binary.operator().startsWith("->")
							|| this.context.analysis().of(binary).type().kind() == Kind.JSON)
					|| part instanceof Expression.Call call
							&& (call.name().contains("JSON") || call.name().equals("PG_SUBSCRIPT")));
	}

	/**
	 * Return the value of an expression as the call around it needs it.
	 */
	public Value apply(Expression expression, Value value) {
		if (!this.nested.contains(expression) || !value.is(Kind.JSON)) {
			return value;
		}
		if (this.context.isQueryOrWrite()) {
			return value.derived(CopiedValues.ifValid(value, "json(" + value.sql() + ")"));
		}
		if (!BareNumbers.areTexts(this.context, value)) {
			return value;
		}
		return value
			.derived(mayBeMarked(expression) ? "json(" + value.sql() + ")" : BareNumbers.exact(this.context, value));
	}

}
