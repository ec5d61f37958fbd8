package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.analysis.Binding;
import io.github.dqlite4j.jdbc.internal.analysis.FromItem;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Parsed;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.NullOrder;
import io.github.dqlite4j.jdbc.internal.translation.json.JsonOperators;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Relation;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.text.Texts;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Translates the name of a table where it stands for its row. For {@code u(id, n)}: <pre>
 * jsonb_agg(u)  becomes  json_group_array(json_object('n', u.n, 'id', u.id))
 * count(u.*)    becomes  count(u.id) behind a left join
 * u IS NULL     becomes  u.id IS NULL AND u.n IS NULL
 * </pre>
 */
public final class WholeRow {

	private static final Pattern FUNCTIONS = Pattern
		.compile("COUNT|ROW_TO_JSON|TO_JSONB?|JSONB?_(AGG|OBJECT_AGG|BUILD_.*)");

	/**
	 * What {@code QueryRewriter} selects for a series, and for {@code unnest} of a list.
	 */
	private static final Set<String> OF_FUNCTIONS = Set.of("dqlite_item", "column1");

	private final Context context;

	private final Scope scope;

	private final Expression.Name name;

	private final FromItem table;

	private final List<Binding.Column> columns = new ArrayList<>();

	private WholeRow(Context context, Scope scope, Expression.Name name, FromItem table) {
		this.context = context;
		this.scope = scope;
		this.name = name;
		this.table = table;
		for (int i = 0; i < table.row().fields().size(); i++) {
			this.columns.add(new Binding.Column(table, i, true));
		}
	}

	/**
	 * Return the row that an expression names, or {@code null}. A trigger has none,
	 * because it would miss the columns that are added later.
	 */
	static @Nullable WholeRow of(Context context, Scope scope, Expression expression) {
		if (!(expression.bare() instanceof Expression.Name name)
				|| context.analysis().binding(name) != Binding.Unresolved.WHOLE_ROW
				|| context.target().use() == Target.Use.TRIGGER || context.target().part() != Target.Part.NONE) {
			return null;
		}
		FromItem table = scope.names().table(Objects.requireNonNullElse(name.qualifier(), name.name()));
		return (table != null && table.row().complete() && !isFunction(table))
				? new WholeRow(context, scope, name, table) : null;
	}

	/**
	 * Return whether a view without foreign functions is worth analyzing for a row: it
	 * has {@code t.*)}, a name without a table before IS or in {@code count}, or
	 * parentheses in {@code count}.
	 */
	public static boolean mayOccurIn(Parsed<?> view) {
		List<SqlToken> tokens = SqlTokens.all(view.sql());
		for (int i = 2; i + 1 < tokens.size(); i++) {
			boolean qualified = tokens.get(i - 1).is('.');
			boolean counted = tokens.get(i - 2).is("COUNT") || tokens.get(i - 1).is("DISTINCT");
			SqlToken next = tokens.get(i + 1);
			if (tokens.get(i).is('*') ? qualified && next.is(')')
					: !qualified && (next.is("IS") || counted && (next.is(')') || tokens.get(i).is('(')))) {
				return true;
			}
		}
		return false;
	}

	/**
	 * In {@code generate_series(1, 3) s(n)}, the name {@code s} is a number and no row.
	 */
	private static boolean isFunction(FromItem table) {
		Query query = (table.source() != null) ? table.source().query() : null;
		return query != null && query.parts().get(0) instanceof Query.Select select && select.items().size() == 1
				&& select.items().get(0).expression() instanceof Expression.Name item
				&& OF_FUNCTIONS.contains(item.name());
	}

	static boolean isTakenBy(Expression.Call call) {
		return FUNCTIONS.matcher(call.name()).matches();
	}

	/**
	 * Translate the arguments of a function that takes rows.
	 */
	static List<Value> arguments(Expressions expressions, Scope scope, Expression.Call call) throws SQLException {
		List<Value> values = new ArrayList<>();
		List<Expression> fields = CountedRow.fields(call);
		if (!fields.isEmpty()) {
			values.add(CountedRow.key(expressions, fields));
			return values;
		}
		for (Expression argument : call.arguments()) {
			WholeRow row = of(expressions.context(), scope, argument);
			if (row != null) {
				values.add(row.context.isStored() ? row.inView(call) : row.argumentOf(call));
			}
			else if (call.name().equals("ROW_TO_JSON") && !expressions.context().isDefinition()) {
				throw Unsupported.of("row_to_json of anything but a table in the FROM of a query",
						"Write json_build_object('a', a)");
			}
			else {
				values.add(expressions.orArray(argument));
			}
		}
		return values;
	}

	/**
	 * Return the test that all columns are NULL, or that none is.
	 * @param operator {@code IS} or {@code IS NOT}
	 */
	String nullTest(String operator) throws SQLException {
		check();
		return this.columns.stream()
			.map((column) -> this.scope.value(column).sql() + " " + operator + " NULL")
			.collect(Collectors.joining(" AND ", "(", ")"));
	}

	/**
	 * The driver translates a view anew for each statement. So what plain SQLite can't
	 * write as JSON, such as a time, only fails for other programs.
	 */
	private Value inView(Expression.Call call) {
		try {
			return argumentOf(call);
		}
		catch (SQLException ex) {
			return Value.of(this.context.backend().failure(SqlState.NOT_SUPPORTED, String.valueOf(ex.getMessage())),
					Kind.JSON);
		}
	}

	private Value argumentOf(Expression.Call call) throws SQLException {
		check();
		if (call.name().equals("COUNT") && !call.distinct()) {
			// a column tells the engine which query the aggregate belongs to
			return Value.of(
					this.table.nullable() ? presence() : "typeof(" + this.scope.value(this.columns.get(0)).sql() + ")",
					Kind.UNKNOWN);
		}
		String object = object(call.name().contains("JSONB"));
		return Value.of(this.table.nullable() ? "iif(" + presence() + " ISNULL, NULL, " + object + ")" : object,
				call.name().contains("JSONB") ? SqlType.of(Kind.JSON) : SqlType.PLAIN_JSON, Value.Form.STORED);
	}

	private void check() throws SQLException {
		this.context.findings().doubtIfLeftAsWritten("A row as a value is not supported here", "name its columns");
		if (this.columns.stream()
			.map((column) -> column.name().toLowerCase(Locale.ROOT))
			.distinct()
			.count() < this.columns.size()) {
			throw Unsupported.of("The row " + this.table.name() + " with two columns of one name", "Give them aliases");
		}
	}

	/**
	 * Return what is NULL only where an outer join has found no row. A row that was found
	 * may consist of NULLs too.
	 */
	private String presence() throws SQLException {
		if (this.table.isSetReturning()) {
			return Quoting.identifier(this.table.name()) + ".key";
		}
		for (Binding.Column column : this.columns) {
			if (NullOrder.isNeverNull(this.scope.output(column).value())) {
				return this.scope.value(column).sql();
			}
		}
		Table stored = this.table.row().table();
		if (stored == null || !stored.hasRowid()) {
			throw Unsupported.of("The row " + this.table.name() + " of an outer join without a NOT NULL column",
					"Select a key in it, or name its columns");
		}
		return Quoting.identifier(this.table.name()) + "._rowid_";
	}

	/**
	 * Return the row as JSON. A {@code jsonb} has its shorter keys first.
	 */
	private String object(boolean sorted) throws SQLException {
		List<Relation.Output> members = new ArrayList<>();
		for (Binding.Column column : this.columns) {
			members.add(new Relation.Output(this.scope.output(column).shownName(), this.scope.value(column)));
		}
		if (sorted) {
			members.sort(Comparator.comparing(Relation.Output::name,
					Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder())));
		}
		StringJoiner object = new StringJoiner(", ", "json_object(", ")");
		for (Relation.Output member : members) {
			object.add(Quoting.literal(member.name()))
				.add(JsonOperators.jsonValue(this.context, Texts.asShown(member.value()), "A row"));
		}
		return object.toString();
	}

}
