package io.github.dqlite4j.jdbc.internal.definitions.clauses;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.DecimalTexts;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Takes out of stored SQL what {@code DecimalSql} and {@code TimeSql} have added for the
 * types of its columns: {@code round((price) * (qty), 2)} becomes
 * {@code ((price) * (qty))}. A person may have written the same, so the caller must check
 * that the result is translated to the stored SQL again.
 */
public final class StoredCalculations {

	private static final String FACTOR = "CAST('1e' || (#) AS REAL)";

	/**
	 * The stored shapes with what they stand for. Each # is a run of tokens with balanced
	 * parentheses.
	 */
	private static final List<Shape> OF_DECIMALS = List.of(
			new Shape("round(round(round((#) * " + FACTOR + ", 6)) / " + FACTOR + ", #)", "round(%s, %s)"),
			new Shape("round(trunc(round((#) * " + FACTOR + ", 6)) / " + FACTOR + ", #)", "trunc(%s, %s)"),
			new Shape("round(#(round((#) * " + FACTOR + ", 6)) / " + FACTOR + ", 0)", "%s(%s)"),
			new Shape("round((#) + (#), #)", "((%s) + (%s))"), new Shape("round((#) - (#), #)", "((%s) - (%s))"),
			new Shape("round((#) * (#), #)", "((%s) * (%s))"), new Shape("((#) * 1.0 / (#))", "((%s) / (%s))"),
			new Shape("iif((#) = 0 AND (#) NOTNULL, json_extract('0', #), #)", "(%s)"));

	private static final List<Shape> OF_TIMES = List.of(
			new Shape("CASE typeof(#) WHEN 'text' THEN substr(#, 1, 10) ELSE # END", "%s"),
			new Shape("CASE typeof(#) WHEN 'text' THEN substr(#, 1, 29) ELSE # END", "%s"));

	private static final List<Shape> OF_WIDE_DECIMALS = Stream
		.concat(Stream.of(new Shape(DecimalTexts.behindKey("#", "#"), "%2$s")),
				Stream
					.of(DecimalTexts.nearest("#"), DecimalTexts.number("#", "#"), DecimalTexts.ofNumber("#"),
							DecimalTexts.scientific("#"), DecimalTexts.scaled("#", "#"), DecimalTexts.trimmed("#"),
							DecimalTexts.key("#"), DecimalTexts.unlessRounded("#", "#", "#", "#"),
							DecimalTexts.keyOfLiteral("#", "#"), DecimalTexts.withoutKey("#"),
							DecimalTexts.atKey("#", "#"), DecimalTexts.exact("#"))
					.map((stored) -> new Shape(stored, "%s")))
		.toList();

	private static final String CLOCK = "(CURRENT_TIMESTAMP || '.999999999Z')";

	private static final String FAILURE = "json_extract('0', #)";

	/**
	 * The shapes that no person writes, and what they stand for.
	 */
	private static final List<Shape> OF_TABLES = Stream
		.of(OF_WIDE_DECIMALS, OF_TIMES, OF_DECIMALS.stream().filter((shape) -> !shape.isRounding()).toList(), List.of(
				new Shape("substr(" + CLOCK + ", 1, 29)", "localtimestamp"), new Shape(CLOCK, "now()"),
				new Shape("iif((#) GLOB #, " + FAILURE + ", #)", "%s"), new Shape("iif((#) GLOB #, '', #)", "%3$s"),
				new Shape("CASE WHEN # GLOB '????-??-?? ??:??:??.???[0-9]????[0-9]' THEN # ELSE # END", "%3$s"),
				new Shape("iif(CAST((#) AS NUMERIC) <> #, " + FAILURE + ", #)", "(%s)"),
				new Shape("CASE WHEN typeof(#) IN ('integer', 'real') THEN # ELSE # END", "(%s)"),
				new Shape("CASE lower(trim(#, char(9, 10, 11, 12, 13, 32))) WHEN '1' THEN 1 # iif((#) IS NULL, NULL, "
						+ FAILURE + ") END", "(%s)"),
				new Shape("CAST(# AS REAL)", "CAST(%s AS double precision)")))
		.flatMap(List::stream)
		.toList();

	private static final List<Shape> MASKED = OF_WIDE_DECIMALS.stream()
		.map((shape) -> new Shape(shape.words, "iif(length(%s), NULL, NULL)"))
		.toList();

	private StoredCalculations() {
	}

	/**
	 * Return a CHECK or a generated column of an earlier release as it was written, or
	 * with that meaning. {@code round((a) * (b), 2)} keeps its rounding unless the
	 * product has two digits anyway.
	 */
	public static String written(String stored, Scales scales) throws SQLException {
		String sql = replace(stored, OF_TABLES);
		Expression expression = StatementParser.expression(sql);
		return (expression != null) ? withoutIdleRounding(expression, scales) : sql;
	}

	private static String withoutIdleRounding(Expression expression, Scales scales) throws SQLException {
		if (expression instanceof Expression.Call call && call.name().equals("ROUND") && call.arguments().size() == 2
				&& call.arguments().getFirst() instanceof Expression.Binary inner && inner.isArithmetic()
				&& inner.left() instanceof Expression.Group && inner.right() instanceof Expression.Group) {
			String plain = withoutIdleRounding(inner, scales);
			String digits = call.arguments().getLast().place().text();
			int scale = scales.of(plain);
			if (digits.startsWith("14 - substr(") || digits.equals((scale < 0) ? "9" : Integer.toString(scale))) {
				return "(" + plain + ")";
			}
			return "round(" + plain + ", " + digits + ")";
		}
		Splice text = new Splice(expression.place());
		for (Expression operand : Expression.operands(expression)) {
			text.put(operand, withoutIdleRounding(operand, scales));
		}
		return text.text();
	}

	/**
	 * Return SQL without the conversions of {@link DecimalTexts}.
	 */
	public static String withoutDecimalTexts(String sql) {
		return replace(sql, OF_WIDE_DECIMALS);
	}

	/**
	 * Return SQL in which each conversion of {@link DecimalTexts} is a NULL that still
	 * contains its operand. An analysis then finds only the decimals that lack one.
	 */
	public static String withMaskedDecimalTexts(String sql) {
		return replace(sql, MASKED);
	}

	/**
	 * Return the result of {@link #written} without the rounding to a scale.
	 */
	public static String withoutRounding(String sql, int scale) {
		return replace(sql, List.of(new Shape("round(#, " + scale + ")", "(%s)")));
	}

	/**
	 * Return whether SQL has one of several runs of tokens.
	 */
	public static boolean hasAny(String sql, List<String> runs) {
		return !replace(sql, runs.stream().map((run) -> new Shape(run, "")).toList()).equals(sql);
	}

	private static String replace(String sql, List<Shape> shapes) {
		List<SqlToken> tokens = SqlTokens.all(sql);
		StringBuilder text = new StringBuilder();
		int copied = 0;
		for (int i = 0; i < tokens.size(); i++) {
			for (Shape shape : shapes) {
				List<String> parts = new ArrayList<>();
				int end = (tokens.get(i).start() >= copied) ? shape.match(tokens, i, parts) : -1;
				if (end >= 0) {
					text.append(sql, copied, tokens.get(i).start())
						.append(shape.plain.formatted(parts.stream().map((part) -> replace(part, shapes)).toArray()));
					copied = end;
				}
			}
		}
		return text.append(sql, copied, sql.length()).toString();
	}

	/**
	 * Tells the digits after the point that a calculation has.
	 */
	@FunctionalInterface
	public interface Scales {

		/**
		 * Return the digits, or -1 if they vary.
		 */
		int of(String sql) throws SQLException;

	}

	private record Shape(List<String> words, String plain) {

		Shape(String stored, String plain) {
			this(SqlTokens.all(stored.replace("#", " _ ")).stream().map(SqlToken::text).toList(), plain);
		}

		/**
		 * Return whether a person may have written it to round.
		 */
		boolean isRounding() {
			return this.words.subList(0, 3).equals(List.of("round", "(", "("));
		}

		/**
		 * Return where this shape ends in the text if it begins at a token, otherwise -1.
		 */
		int match(List<SqlToken> tokens, int first, List<String> parts) {
			int at = first;
			for (int i = 0; i < this.words.size(); i++) {
				boolean gap = this.words.get(i).equals("_");
				int end = gap ? find(tokens, at, this.words.get(i + 1)) : at + 1;
				if (end <= at || end > tokens.size() || !gap && !tokens.get(at).text().equals(this.words.get(i))) {
					return -1;
				}
				if (gap) {
					parts.add(tokens.get(at).sql().substring(tokens.get(at).start(), tokens.get(end - 1).end()));
				}
				at = end;
			}
			return tokens.get(at - 1).end();
		}

		private static int find(List<SqlToken> tokens, int from, String word) {
			int depth = 0;
			for (int i = from; i < tokens.size() && depth >= 0; i++) {
				if (depth == 0 && tokens.get(i).text().equals(word)) {
					return i;
				}
				depth += tokens.get(i).is('(') ? 1 : tokens.get(i).is(')') ? -1 : 0;
			}
			return -1;
		}

	}

}
