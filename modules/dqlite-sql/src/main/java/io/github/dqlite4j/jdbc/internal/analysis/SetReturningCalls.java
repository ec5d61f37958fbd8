package io.github.dqlite4j.jdbc.internal.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.DialectClause;
import io.github.dqlite4j.jdbc.internal.syntax.DialectExpression;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the functions that return rows, such as {@code unnest} and
 * {@code jsonb_each}, and knows their columns.
 */
public final class SetReturningCalls {

	/**
	 * What such a function in FROM is respelled as. Its arguments are the name, the
	 * value, whether the rows are numbered, and the names for the columns.
	 */
	public static final String RESPELLED = "pg_members";

	/**
	 * The name in {@link #RESPELLED} for a LATERAL query, which is the value.
	 */
	public static final String LATERAL = "lateral";

	/**
	 * Like {@link #LATERAL}, for the query of a function such as {@code generate_series}.
	 */
	public static final String SERIES = "series";

	private static final Set<String> JSON_EACH_COLUMNS = Set.of("key", "value", "type", "atom", "id", "parent",
			"fullkey", "path", "json", "root");

	private SetReturningCalls() {
	}

	/**
	 * Return whether a source of FROM is such a function.
	 */
	public static boolean isRespelled(Query.Source source) {
		return source.arguments() != null && source.name().equals(RESPELLED) && source.arguments().size() >= 3;
	}

	/**
	 * Return the query of a source that was LATERAL, or {@code null}.
	 */
	public static @Nullable Query lateralQuery(Query.Source source) {
		List<Expression> arguments = source.arguments();
		return (arguments != null && (calls(source, LATERAL) || calls(source, SERIES))
				&& arguments.get(1) instanceof Expression.Subquery rows) ? rows.query() : null;
	}

	static boolean calls(Query.Source source, String function) {
		return source.arguments() != null && isRespelled(source) && word(source.arguments().get(0)).equals(function);
	}

	/**
	 * Return the text of one of the literals in a respelled call.
	 */
	public static String word(Expression argument) {
		return (argument instanceof Expression.Literal literal) ? literal.value() : "";
	}

	/**
	 * Return whether the engine would take a name without a table for a column of
	 * {@code json_each}, which runs these functions.
	 */
	static boolean hide(String name) {
		return JSON_EACH_COLUMNS.contains(name.toLowerCase(Locale.ROOT));
	}

	/**
	 * Return the first such call among the result columns, or {@code null}.
	 */
	static Expression.@Nullable Call inColumns(Query.Select select) {
		for (Query.Item item : select.items()) {
			Expression expression = item.expression();
			for (Expression part : (expression == null || expression instanceof Expression.Name) ? List.<Expression>of()
					: expression.walk()) {
				if (part instanceof Expression.Call call && DialectClause.Members.isFunction(call.name())
						&& !call.name().contains("EACH") && call.arguments().size() == 1) {
					return call;
				}
			}
		}
		return null;
	}

	static RowType row(String alias, List<Expression> arguments, Facts value) {
		String function = word(arguments.get(0)).toUpperCase(Locale.ROOT);
		List<RowType.Field> fields = new ArrayList<>();
		if (function.contains("EACH")) {
			fields.add(new RowType.Field("key", Facts.of(SqlType.of(Kind.TEXT))));
		}
		fields.add(new RowType.Field((function.equals("UNNEST") || function.endsWith("KEYS")) ? alias : "value",
				member(function, value)));
		if (word(arguments.get(2)).equals("1")) {
			fields.add(new RowType.Field("ordinality", Facts.of(SqlType.BIGINT)));
		}
		return named(fields, true, arguments);
	}

	/**
	 * Return the columns of a LATERAL query. A call without an alias has the name of its
	 * function, as in {@code x.count}.
	 */
	static RowType lateralRow(Query query, RowType row, List<Expression> arguments) {
		List<RowType.Field> fields = new ArrayList<>(row.fields());
		for (Query.Item item : (query.parts().get(0) instanceof Query.Select select) ? select.items()
				: List.<Query.Item>of()) {
			int index = row.indexOf(item.place().text());
			if (index >= 0 && item.expression() instanceof Expression.Call call) {
				fields.set(index, new RowType.Field(call.name().toLowerCase(Locale.ROOT), fields.get(index).facts()));
			}
		}
		return named(fields, row.complete(), arguments);
	}

	private static RowType named(List<RowType.Field> fields, boolean complete, List<Expression> arguments) {
		for (int i = 0; i < fields.size() && i + 3 < arguments.size(); i++) {
			fields.set(i, new RowType.Field(word(arguments.get(i + 3)), fields.get(i).facts()));
		}
		return new RowType(fields, complete, null);
	}

	static Facts member(String function, Facts value) {
		if (function.equals(DialectExpression.Series.RESPELLED)) {
			return Facts.of(value.type());
		}
		if (function.equals("UNNEST")) {
			ArrayType array = value.type().array();
			return (array != null) ? Facts.of(array.unlimited().elements()).orderedLike(value) : Facts.UNKNOWN;
		}
		return Facts.of(SqlType.of((function.endsWith("KEYS") || function.endsWith("TEXT")) ? Kind.TEXT : Kind.JSON));
	}

}
