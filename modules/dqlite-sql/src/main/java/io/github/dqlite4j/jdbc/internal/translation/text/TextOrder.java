package io.github.dqlite4j.jdbc.internal.translation.text;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.analysis.Binding;
import io.github.dqlite4j.jdbc.internal.analysis.Facts;
import io.github.dqlite4j.jdbc.internal.analysis.OrderSource;
import io.github.dqlite4j.jdbc.internal.schema.CollationNames;
import io.github.dqlite4j.jdbc.internal.schema.DatabaseOrder;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.EnumOrder;
import io.github.dqlite4j.jdbc.internal.translation.model.Findings.Feature;
import io.github.dqlite4j.jdbc.internal.translation.model.Relation;
import io.github.dqlite4j.jdbc.internal.translation.model.StoredRows;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;

/**
 * Gives texts the order that PostgreSQL derives for them. SQLite knows only that of a
 * plain column, so {@code ORDER BY lower(name)} becomes
 * {@code ORDER BY (dqlite_lower(name)) COLLATE dqlite_unicode}, and so do the operands of
 * {@code <}, {@code BETWEEN}, {@code min} and their like.
 * <p>
 * The option {@code unicodeOrder} also gives that collation to columns that lack it, and
 * to values of unknown type: the engine ignores it for numbers. A node without it then
 * fails rather than give another order.
 *
 * @param context the statement
 */
public record TextOrder(Context context) {

	private static final Set<String> EXTREMES = Set.of("MIN", "MAX", "LEAST", "GREATEST");

	/**
	 * Return the collation that some values must name to be compared, or an empty text if
	 * they need none.
	 */
	public String collation(List<Expression> terms, List<Value> values) throws SQLException {
		return collation(terms, values, values.stream().map(Value::sql).toList());
	}

	/**
	 * Like {@link #collation(List, List)}, for values that are compared in other forms.
	 */
	public String collation(List<Expression> terms, List<Value> values, List<String> forms) throws SQLException {
		String collation = choose(terms.stream().map(this.context.analysis()::of).toList(), values);
		return (collation.equals(CollationNames.ALPHABETICAL) && hasItAlready(terms, values, forms)) ? "" : collation;
	}

	/**
	 * Return whether only alphabetical columns and constants are compared. They name no
	 * collation, because the development node uses no index for an OR that has one.
	 */
	private boolean hasItAlready(List<Expression> terms, List<Value> values, List<String> forms) {
		boolean found = false;
		for (int i = 0; i < terms.size(); i++) {
			if (isAlphabeticalColumn(terms.get(i)) && forms.get(i).equals(values.get(i).sql())) {
				found = true;
			}
			else if (values.get(i).known() == null || values.get(i).origin().has(Facts.Trait.COLLATE)) {
				return false;
			}
		}
		return found;
	}

	/**
	 * The engine may forget the collation of any other name, such as a column of a query,
	 * of {@code excluded}, or of USING in a FULL JOIN.
	 */
	private boolean isAlphabeticalColumn(Expression term) {
		if (!(term.bare() instanceof Expression.Name name
				&& this.context.analysis().binding(name) instanceof Binding.Column column)) {
			return false;
		}
		Table.Column stored = column.facts().column();
		return stored != null && !StoredRows.has(stored) && column.table().row().table() != null
				&& column.facts().orders().contains(OrderSource.ALPHABETICAL_COLUMN)
				&& (column.table().source() != null || this.context.target().isInTable()
						|| this.context.target().use() == Target.Use.INDEX
						|| this.context.target().use() == Target.Use.OLD_INDEX)
				&& (name.qualifier() != null || !column.table().nullable());
	}

	/**
	 * Like {@link #collation(List, List)}, for a term of ORDER BY.
	 */
	public String ofTerm(Expression term, Value value) throws SQLException {
		// a position behind a star of unknown columns is still a literal
		if (Query.position(term) >= 0 && value.known() != null) {
			return ofUnknown();
		}
		Expression meant = Objects.requireNonNullElse(value.origin().node(), term);
		return (isAlphabeticalColumn(term)
				|| this.context.analysis().binding(term) instanceof Binding.ResultColumn && isAlphabeticalColumn(meant))
						? "" : ofColumn(this.context.analysis().of(term), value);
	}

	/**
	 * Like {@link #collation(List, List)}, for a term of the ORDER BY of a UNION.
	 * @param index the position of its column, or -1 if that is not known
	 */
	public String ofCompound(Query query, Relation relation, Expression term, int index) throws SQLException {
		if (term.bare() instanceof Expression.Unary unary && unary.operator().equals("COLLATE")) {
			return "";
		}
		return (index >= 0 && index < relation.columns().size() && relation.complete())
				? ofColumn(this.context.analysis().of(query).row().at(index), relation.at(index)) : ofUnknown();
	}

	/**
	 * Return the clause for a column that {@code CREATE TABLE … AS} fills with texts,
	 * after a space, or an empty text.
	 */
	public String ofCopy(Facts facts) throws SQLException {
		OrderSource source = strongest(List.of(facts));
		if (source != null && source.isByCodePoint()) {
			return " COLLATE " + CollationNames.BINARY;
		}
		if (this.context.sortsAlphabetically()) {
			return " " + DatabaseOrder.MARK;
		}
		return (source != null && source.isAlphabetical()) ? " " + DatabaseOrder.chosen("und-x-icu") : "";
	}

	/**
	 * Return whether the texts of an expression have the alphabetical order.
	 */
	public boolean isAlphabetical(Expression term) throws SQLException {
		return isAlphabetical(strongest(List.of(this.context.analysis().of(term))), true);
	}

	private boolean isAlphabetical(@Nullable OrderSource source, boolean isText) throws SQLException {
		if (source != null && source != OrderSource.SQLITE) {
			return source.isAlphabetical();
		}
		return this.context.target().unicodeOrder() || source == null && isText && this.context.sortsAlphabetically();
	}

	private static @Nullable OrderSource strongest(List<Facts> facts) {
		return sources(facts).max(Comparator.naturalOrder()).orElse(null);
	}

	private static Stream<OrderSource> sources(List<Facts> facts) {
		return facts.stream().flatMap((each) -> each.orders().stream());
	}

	private String ofUnknown() throws SQLException {
		return ofColumn(Facts.of(SqlType.UNKNOWN), Value.untyped(""));
	}

	private String ofColumn(Facts facts, Value value) throws SQLException {
		return (EnumOrder.forSorting(value) == null) ? choose(List.of(facts), List.of(value)) : "";
	}

	private String choose(List<Facts> facts, List<Value> values) throws SQLException {
		if (!this.context.hasPostgresRules()
				|| !values.stream().allMatch((value) -> mayBeText(value) && value.labels() == null)) {
			return "";
		}
		String own = firstCollation(facts);
		if (!own.isEmpty() && !own.equalsIgnoreCase("NOCASE")) {
			return "";
		}
		if (isAlphabetical(strongest(facts), values.stream().anyMatch((value) -> value.is(Kind.TEXT)))) {
			return own.isEmpty() ? CollationNames.ALPHABETICAL : "dqlite_unicode_nocase";
		}
		// the engine would take the collation of the first column
		return (own.isEmpty() && sources(facts).anyMatch(OrderSource::isAlphabetical)) ? CollationNames.BINARY : "";
	}

	/**
	 * The engine also passes on a {@code COLLATE "C"} from a condition of CASE, which is
	 * left out here.
	 */
	private static String firstCollation(List<Facts> facts) {
		return facts.stream()
			.map(Facts::collation)
			.filter((name) -> !CollationNames.hasExactEquality(name) && !CollationNames.isDefault(name))
			.findFirst()
			.orElse("");
	}

	private static boolean mayBeText(Value value) {
		return (value.is(Kind.TEXT) || value.is(Kind.UNKNOWN) || value.is(Kind.NULL)) && value.interval() == null
				&& !value.is(Value.Form.ROW);
	}

	/**
	 * Return SQL with a collation, or as it is if that is empty.
	 */
	public String apply(String collation, String sql) {
		if (collation.isEmpty()) {
			return sql;
		}
		this.context.findings().note(Feature.TEXT_COLLATION);
		return "(" + sql + ") COLLATE " + collation;
	}

	/**
	 * Return the arguments of a call, with the collation if it compares them.
	 */
	public List<Value> arguments(Expression.Call call, List<Value> arguments) throws SQLException {
		if (!EXTREMES.contains(call.name())
				|| arguments.size() == 1 && isAlphabeticalColumn(call.arguments().getFirst())) {
			return arguments;
		}
		String collation = choose(call.arguments().stream().map(this.context.analysis()::of).toList(), arguments);
		if (collation.isEmpty()) {
			return arguments;
		}
		List<Value> collated = new ArrayList<>(arguments);
		collated.replaceAll((value) -> value.derived(apply(collation, value.sql())));
		return collated;
	}

	/**
	 * Return a mark for the two methods below, before operands are translated.
	 */
	public int mark() {
		return this.context.findings().count(Feature.TEXT_COLLATION);
	}

	/**
	 * The engine passes a collation on from any operand, so {@code a = greatest(b, c)}
	 * would lose the index of {@code a}. This ends it: {@code (max(…) COLLATE BINARY)}.
	 */
	public Value confined(int mark, Expression expression, Value value) {
		if (mark == mark() || !mayBeText(value) || !(expression instanceof Expression.Call
				|| expression instanceof Expression.Case || expression instanceof Expression.Cast)) {
			return value;
		}
		String own = firstCollation(List.of(this.context.analysis().of(expression)));
		return value.withSql(
				"(" + value.sql() + " COLLATE " + (own.isEmpty() ? CollationNames.BINARY : Quoting.name(own)) + ")");
	}

	/**
	 * Return the collation that an equality must name, because the {@code BINARY} of a
	 * {@linkplain #confined confined} operand would override that of a {@code CITEXT}.
	 */
	public String ofEquality(int mark, List<Expression> terms) {
		if (mark == mark()) {
			return "";
		}
		List<Facts> facts = terms.stream().map(this.context.analysis()::of).toList();
		return facts.stream().anyMatch((each) -> each.has(Facts.Trait.COLLATE)) ? "" : firstCollation(facts);
	}

}
