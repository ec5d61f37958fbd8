package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * The labels that PostgreSQL gives result columns. A name without quotes is in lower
 * case, and a calculated column has the name of its function or type. The engine keeps
 * capitals, and uses the text of an expression.
 */
public final class ColumnLabels {

	private static final String NONE = "?column?";

	private static final Map<String, String> TYPES = Map.ofEntries(Map.entry("int", "int4"),
			Map.entry("integer", "int4"), Map.entry("smallint", "int2"), Map.entry("bigint", "int8"),
			Map.entry("boolean", "bool"), Map.entry("decimal", "numeric"), Map.entry("real", "float4"),
			Map.entry("float", "float8"), Map.entry("double precision", "float8"), Map.entry("char", "bpchar"),
			Map.entry("character varying", "varchar"), Map.entry("timestamp with time zone", "timestamptz"),
			Map.entry("timestamp without time zone", "timestamp"), Map.entry("time without time zone", "time"));

	private static final Map<String, String> RESPELLED = Map.of("PG_SUBSTRING", "substring", "PG_PERCENTILE_CONT",
			"percentile_cont");

	private ColumnLabels() {
	}

	/**
	 * Return what PostgreSQL makes of a name without quotes. It leaves letters outside of
	 * ASCII as they are.
	 */
	public static String folded(String name) {
		char[] letters = null;
		for (int i = 0; i < name.length(); i++) {
			char letter = name.charAt(i);
			if (letter >= 'A' && letter <= 'Z') {
				letters = (letters != null) ? letters : name.toCharArray();
				letters[i] = Character.toLowerCase(letter);
			}
		}
		return (letters != null) ? new String(letters) : name;
	}

	/**
	 * Return the label for the name with which a text ends, as {@code saleid} for
	 * {@code 1 AS saleId}.
	 * @param name that name without its quotes
	 */
	static String ofName(String name, Place text) {
		return ("\"`]'".indexOf(text.sql().charAt(text.end() - 1)) >= 0) ? name : folded(name);
	}

	/**
	 * Return the label of a result column that is no star.
	 */
	public static String of(Query.Item item) {
		return (item.name() != null) ? ofName(item.name(), item.place())
				: of(Objects.requireNonNull(item.expression()));
	}

	/**
	 * Return the label of a calculated column without an alias, or {@code null} for any
	 * other item.
	 */
	public static @Nullable String implicit(Query.Item item) {
		Expression expression = item.expression();
		if (expression == null || item.name() != null) {
			return null;
		}
		boolean column = expression.bare() instanceof Expression.Name name && !name.isWord("TRUE")
				&& !name.isWord("FALSE");
		return column ? null : of(expression);
	}

	/**
	 * Return the label of an expression.
	 */
	public static String of(Expression expression) {
		String name = name(expression);
		if (!name.isEmpty()) {
			return name;
		}
		Expression bare = expression.bare();
		String type = (bare instanceof DialectExpression.Typed typed) ? typed.type().place().text() : bare.castType();
		if (type == null) {
			return (bare instanceof Expression.Case) ? "case" : NONE;
		}
		String plain = type.replaceAll("\\s*+\\([^()]*+\\)", "").toLowerCase(Locale.ROOT);
		return TYPES.getOrDefault(plain, plain);
	}

	/**
	 * Return the name of the column or function that gives the value, or an empty text.
	 */
	private static String name(Expression expression) {
		Expression bare = expression.bare();
		if (bare instanceof Expression.Name name) {
			return (name.isWord("TRUE") || name.isWord("FALSE")) ? "" : ofName(name.name(), name.place());
		}
		if (bare instanceof DialectExpression foreign) {
			return foreign.label();
		}
		if (bare instanceof Expression.Call call) {
			if (call.name().equals(DialectExpression.Series.RESPELLED)) {
				return "generate_series";
			}
			// operators that SQLite lacks are respelled as calls in parentheses
			boolean operator = call.name().equals("PG_SIMILAR")
					|| bare != expression && (call.name().equals("REGEXP_LIKE") || call.name().equals("JSONB_CONTAINS")
							|| call.name().startsWith("JSONB_EXISTS") || call.name().equals("JSONB_DELETE_PATH")
							|| call.name().equals("ARRAYOVERLAP") || isPositionOrKey(call));
			return (call.castType() != null) ? name(call.arguments().get(0))
					: operator ? "" : RESPELLED.getOrDefault(call.name(), call.name().toLowerCase(Locale.ROOT));
		}
		if (bare instanceof Expression.Case choice) {
			List<Expression> results = choice.results();
			return (results.size() > choice.conditions().size()) ? name(results.get(results.size() - 1)) : "";
		}
		if (bare instanceof Expression.Subquery subquery) {
			return subquery.exists() ? "exists" : first(subquery.query());
		}
		return (bare instanceof Expression.Cast cast) ? name(cast.operand())
				: (bare instanceof Expression.Unary unary && unary.operator().equals("COLLATE")) ? name(unary.operand())
						: "";
	}

	/**
	 * A number in the path of {@code #>} is respelled as
	 * {@code coalesce(doc -> (1), doc -> '1')}.
	 */
	private static boolean isPositionOrKey(Expression.Call call) {
		return call.name().equals("COALESCE") && call.arguments().size() == 2
				&& call.arguments().getFirst() instanceof Expression.Binary step && step.operator().startsWith("->")
				&& step.right() instanceof Expression.Group;
	}

	private static String first(Query query) {
		if (!(query.parts().get(0) instanceof Query.Select select)) {
			return "column1";
		}
		Query.Item item = select.items().get(0);
		return (item.expression() == null) ? NONE : of(item);
	}

}
