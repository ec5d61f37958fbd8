package io.github.dqlite4j.jdbc.internal.translation.checks;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.analysis.Binding;
import io.github.dqlite4j.jdbc.internal.analysis.JoinedTables;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.Comparisons;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Finds what the engine accepts, but with another meaning than PostgreSQL.
 *
 * @param context the statement
 */
public record SemanticDifferences(Context context) {

	private static final String DIFFERS = " means something else in SQLite than in PostgreSQL";

	private static final Pattern OWN_FORMATS = Pattern.compile("%[-*\\d]*+[$IL]");

	private static final Pattern UNCONVERTED_TYPES = Pattern.compile("(?i)NUM\\b");

	/**
	 * Numbers, dates and UUIDs in small letters.
	 */
	private static final Pattern STORED_AS_WRITTEN = Pattern.compile("[-.\\d]*+|[-\\da-f]{36}");

	private static final Set<String> BIT_OPERATORS = Set.of("&", "|", "<<", ">>");

	private void differs(String construct, Place place, String remedy) {
		this.context.findings().doubt(construct + DIFFERS, place, remedy);
	}

	public void inQuery(Query query) {
		if (query.operators().stream().dropWhile("INTERSECT"::equals).anyMatch("INTERSECT"::equals)) {
			differs("INTERSECT behind UNION or EXCEPT", query.place(),
					"put parentheses around the queries that belong together");
		}
		for (Query.Part part : query.parts()) {
			if (part instanceof Query.Select select
					&& select.items().stream().anyMatch((item) -> item.expression() == null && item.name() == null)
					&& select.from().tables().anyMatch((source) -> source.name().equalsIgnoreCase("json_each"))
					&& this.context.needsColumnsOf(query)) {
				differs("A * of json_each", select.items().get(0).place(), "select key and value");
			}
		}
	}

	/**
	 * The engine takes a subscript or a literal behind a value for its alias.
	 */
	public void inItem(Query.Item item, Expression expression) {
		String alias = new SqlTokens(item.place().sql().substring(expression.place().end(), item.place().end())).text();
		if (alias.startsWith("[")) {
			differs("A subscript", item.place(), "write value ->> 0 or value ->> 'key', or AS before an alias");
		}
		else if (alias.startsWith("'")
				&& (expression instanceof Expression.Name || !expression.place().text().endsWith(")"))) {
			differs("A literal behind a name or another literal", item.place(),
					"write 'value'::type, || between texts, or AS before an alias");
		}
	}

	/**
	 * For the engine a comma is a join like any other. In PostgreSQL it binds less.
	 */
	public void inJoin(Query.Source source, JoinedTables.Join join, Scope scope) throws SQLException {
		if (join.acrossComma()) {
			differs("This join behind a comma", source.place(), "put the joined tables in parentheses");
		}
		for (JoinedTables.Shared column : join.shared()) {
			String name = column.right().name();
			Value shared = scope.value(column.right());
			for (Binding.Column earlier : column.left()) {
				Comparisons.requireOneForm(name, scope.held(column.right()), scope.held(earlier));
			}
			if (shared.is(Kind.JSON)) {
				differs("Sharing the JSON in " + name, source.place(), "join with ON");
			}
			if (!keepsType(scope.value(column.left().get(0)), shared, source.join())) {
				differs("Sharing the column " + name + ", whose numbers have two types,", source.place(),
						"join with ON, and name the table of that column");
			}
		}

	}

	/**
	 * A shared column has the type of the left table here, and the wider one in
	 * PostgreSQL.
	 */
	private static boolean keepsType(Value left, Value right, Query.Join join) {
		if (!left.isNumber() || !right.isNumber()) {
			return true;
		}
		return join.keepsRight() ? left.kind() == right.kind() && left.type().scale() == right.type().scale()
				: left.kind() == right.kind() || left.is(Kind.DOUBLE) || right.is(Kind.INTEGER);
	}

	/**
	 * The engine returns only the columns of the changed table.
	 */
	public void inReturning(Statement.Change change) {
		for (Query.Item item : change.joins() ? change.returning() : List.<Query.Item>of()) {
			if (item.expression() == null && item.name() == null) {
				differs("RETURNING * with other tables", item.place(), "write " + change.target().aliasOrName()
						+ ".*, and select the other columns first, with FOR UPDATE");
			}
			if (item.expression() instanceof Expression.Name name && name.qualifier() != null
					&& !name.qualifier().equalsIgnoreCase(change.target().aliasOrName())
					&& !name.qualifier().equalsIgnoreCase(change.target().name())) {
				this.context.findings()
					.doubt("RETURNING of a column of another table is not supported", item.place(),
							"select it first, with FOR UPDATE");
			}
		}
	}

	public void inExpression(Expression expression) {
		if (bindsOtherwise(expression)) {
			differs("This order of operators", expression.place(), "put parentheses around what belongs together");
		}
		if (expression instanceof Expression.Unary unary && unary.operator().equals("IN")) {
			this.context.findings()
				.doubt("IN with the name of a table is not translated", expression.place(),
						"write IN (SELECT column FROM table)");
		}
	}

	private static boolean bindsOtherwise(Expression expression) {
		if (expression instanceof Expression.Binary binary) {
			String operator = binary.operator();
			return binary.isArithmetic() && binary.left() instanceof Expression.Unary unary
					&& unary.operator().equals("~")
					|| BIT_OPERATORS.contains(operator) && binary.right() instanceof Expression.Binary right
							&& right.operator().equals("||")
					|| (operator.equals("=") || operator.equals("<>")) && comparison(binary.left()).startsWith("IS");
		}
		Expression tested = (expression instanceof Expression.In in) ? in.value()
				: (expression instanceof Expression.Like like) ? like.value()
						: (expression instanceof Expression.Between between) ? between.value() : null;
		return !comparison(tested).isEmpty();
	}

	/**
	 * Return the operator that compares two values, or an empty text. IS NULL and IS TRUE
	 * have only one.
	 */
	private static String comparison(@Nullable Expression expression) {
		return (expression instanceof Expression.Binary binary && binary.isComparison()
				&& !(binary.operator().startsWith("IS")
						&& binary.right().place().text().matches("(?i)NULL|TRUE|FALSE"))) ? binary.operator() : "";
	}

	public void inOperation(Expression.Binary binary, Value left, Value right) {
		if (this.context.target().use() == Target.Use.INDEX && dropsFraction(binary, left, right)) {
			differs("This division", binary.place(), "cast an operand to double precision or to integer");
		}
		boolean jsonText = Stream.of(left, right).anyMatch((value) -> String.valueOf(value.text()).startsWith("\""));
		if ((left.is(Kind.JSON) || right.is(Kind.JSON))
				&& (binary.isArithmetic() || binary.operator().equals("||") && jsonText)) {
			differs("The operator " + binary.operator() + " on JSON", binary.place(),
					"use json_remove or json_insert, or cast the document to a number");
		}
		if (BIT_OPERATORS.contains(binary.operator()) && Stream.of(left, right)
			.anyMatch((value) -> value.type().form().isAddress() || value.column() != null
					&& (value.is(Kind.TEXT) || value.is(Form.UNTYPED) && !value.column().declaredType().isEmpty()))) {
			differs("The operator " + binary.operator() + " on anything but integers", binary.place(),
					"cast both operands to bigint, or calculate in the application");
		}
	}

	/**
	 * Check a value that is sorted, or compared by its size.
	 */
	public void ordered(Expression term, Value value) {
		Table.Column column = value.column();
		StoredForm form = (column != null) ? StoredForm.ofType(column.declaredType()) : value.type().form();
		if (form == StoredForm.INET || form == StoredForm.CIDR) {
			differs("The order of the type " + form.name().toLowerCase(Locale.ROOT), term.place(),
					"keep a number in another column, and use that");
		}
		if (value.is(Kind.JSON) && !value.type().copied()
				|| term.bare() instanceof Expression.Binary part && part.operator().equals("->")) {
			differs("The order of JSON", term.place(),
					"write (document ->> 'key')::numeric, ->> alone for a text, or document::numeric for a bare number");
		}
	}

	/**
	 * Check the operands of a comparison. {@code CREATE TABLE … AS} gives times and
	 * booleans the type NUM, for which no literal is converted.
	 */
	public void compared(List<Expression> terms, List<Value> values, boolean orders) {
		for (int i = 0; i < values.size(); i++) {
			Table.Column column = values.get(i).column();
			if (orders) {
				ordered(terms.get(i), values.get(i));
			}
			if (column != null && UNCONVERTED_TYPES.matcher(column.declaredType()).lookingAt() && values.stream()
				.anyMatch((value) -> value.text() != null && !STORED_AS_WRITTEN.matcher(value.text()).matches())) {
				differs("A literal beside the type " + column.declaredType(), terms.get(i).place(),
						"cast the column to a time, a boolean or a text");
			}
		}
	}

	public void inLike(Expression.Like like, Value value) {
		if (value.is(Kind.BYTEA)) {
			differs("LIKE on bytes", like.place(), "compare encode(value, 'hex')");
		}
	}

	public void inCall(Expression.Call call, List<Value> arguments) {
		if (arguments.isEmpty()) {
			return;
		}
		Value first = arguments.get(0);
		String remedy = switch (call.name()) {
			case "FORMAT" -> formatsAlike(arguments) ? null
					: "join the parts with || or concat, or call printf for the formats of SQLite";
			case "SUBSTRING" -> (arguments.size() > 1 && arguments.get(1).is(Kind.TEXT))
					? "give positions as numbers, or write substring(text from pattern)" : null;
			case "JSONB_INSERT", "JSONB_SET" -> (arguments.size() > 1 && String.valueOf(arguments.get(1).text())
				.startsWith("{") && (arguments.size() > 4 || call.name().equals("JSONB_INSERT")))
						? "use jsonb_set for a new key, or json_array_insert(document, '$.key[0]', json(value)) if the array has that position "
								+ "and the value is not NULL. Write [#-1] for -1, and [#] to append"
						: null;
			case "JSON_OBJECT", "JSONB_OBJECT" ->
				String.valueOf(first.text()).startsWith("{") ? "list the keys and values in json_build_object" : null;
			case "TRIM", "LTRIM", "RTRIM", "BTRIM" ->
				(first.is(Kind.BYTEA) && arguments.size() == 2) ? "cut bytes with substr" : null;
			case "STRING_AGG" -> first.is(Kind.BYTEA) ? "aggregate encode(value, 'hex')" : null;
			default -> null;
		};
		if (remedy != null) {
			differs(call.name().toLowerCase(Locale.ROOT) + " with these arguments", call.place(), remedy);
		}
		for (int i = 0; i < arguments.size() && Set.of("MIN", "MAX", "LEAST", "GREATEST").contains(call.name()); i++) {
			ordered(call.arguments().get(i), arguments.get(i));
		}
	}

	private static boolean formatsAlike(List<Value> arguments) {
		String format = arguments.get(0).text();
		return format != null && !OWN_FORMATS.matcher(format).find()
				&& (!format.matches("(?s).*%[-*\\d]*+s.*") || arguments.stream()
					.allMatch((value) -> value.is(Kind.TEXT) || value.is(Kind.INTEGER) || value.is(Kind.NULL)));
	}

	/**
	 * A plain index keeps {@code floor(qty) / 2} as it is, where the engine divides
	 * integers.
	 */
	private boolean dropsFraction(Expression.Binary binary, Value left, Value right) {
		Set<Kind> fractions = Set.of(Kind.DOUBLE, Kind.DECIMAL);
		return binary.operator().equals("/") && fractions.contains(this.context.analysis().of(binary).type().kind())
				&& !fractions.contains(left.kind()) && !fractions.contains(right.kind())
				&& binary.walk()
					.stream()
					.anyMatch((part) -> part instanceof Expression.Call call
							&& call.name().matches("FLOOR|CEIL(ING)?|TRUNC|SIGN|NULLIF"));
	}

}
