package io.github.dqlite4j.jdbc.internal.translation.indexes;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.analysis.IgnoredCase;
import io.github.dqlite4j.jdbc.internal.analysis.OrderSource;
import io.github.dqlite4j.jdbc.internal.functions.RegexSql;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.IndexKey;
import io.github.dqlite4j.jdbc.internal.translation.model.Origin;
import io.github.dqlite4j.jdbc.internal.translation.model.Ranges;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.spellings.SpellingLookup;
import io.github.dqlite4j.jdbc.internal.values.LikePatterns;

/**
 * Lets an index find the texts that begin like a pattern. The engine does that itself
 * only for a column in the order of code points, and a pattern that is neither calculated
 * nor blind to case.
 * <p>
 * {@code lower(name) LIKE 'ab%'} becomes
 * {@code (dqlite_lower(name)) GLOB 'ab*' AND (likelihood(lower(name) >= …) …)}.
 */
public final class PrefixRanges {

	/**
	 * The spellings of a prefix that get a range each. Any further ones share the last
	 * range.
	 */
	private static final int RANGES = 3;

	/**
	 * Follows a prefix to give a text behind all that begin with it, in either order. The
	 * engine sorts the first byte behind all characters. For the development node, SQLite
	 * decodes all five as the last character of Unicode.
	 */
	private static final String ALPHABETICAL_END = " || x'ff848fbfbf'";

	private PrefixRanges() {
	}

	/**
	 * Return the condition for an index, or {@code null}.
	 */
	public static @Nullable String ofPattern(Context context, Expression.Like like, Value rows, Value pattern,
			@Nullable Value escape) throws SQLException {
		boolean glob = like.operator().equals("GLOB");
		String knownEscape = (escape != null) ? escape.text() : "\\";
		boolean known = rows.column() != null && pattern.known() != null && knownEscape != null;
		if (like.negated() || known && !isAlphabetical(context, rows)
				|| !glob && !(like.operator().equals("LIKE") && context.backend().hasTextFunctions())
				|| escape != null && escape.known() == null || !applies(context, rows, like.pattern())) {
			return null;
		}
		if (known && knownEscape != null) {
			return ranges(context, rows, context.derive(pattern, (given) -> {
				String text = TypedText.plain(given).toString();
				return LikePatterns.prefix(glob ? text : LikePatterns.glob(text, knownEscape));
			}));
		}
		String character = (escape != null) ? escape.sql() : "'\\'";
		// the added wildcard keeps the pattern from ending with its escape character
		String whole = glob ? pattern.sql()
				: "dqlite_glob((" + pattern.sql() + ") || iif(" + character + " = '%', '__', '%'), " + character + ")";
		return ranges(context, rows,
				"(SELECT substr(pattern, 1, instr(replace(replace(pattern, '?', '*'), '[', '*') || '*', '*') - 1) "
						+ "FROM (SELECT CAST(" + whole + " AS TEXT) AS pattern))");
	}

	/**
	 * Like {@link #ofPattern}, for {@code starts_with}.
	 */
	public static @Nullable String ofStart(Context context, Value rows, Expression written, Value start)
			throws SQLException {
		return (start.is(Kind.TEXT) && applies(context, rows, written)) ? ranges(context, rows, "(" + start.sql() + ")")
				: null;
	}

	/**
	 * Like {@link #ofPattern}, for a regular expression and a text in the alphabetical
	 * order. In the order of code points, the engine finds the range itself.
	 * @param arguments the text, the pattern and the flags
	 */
	public static @Nullable String ofRegex(Context context, Expression.Call call, List<Value> arguments)
			throws SQLException {
		Value rows = arguments.getFirst();
		String pattern = arguments.get(1).text();
		boolean indexed = (rows.indexed() instanceof IndexKey key) ? key.fit() == IndexKey.Fit.COLLATED
				: rows.isIndexedColumn() && isAlphabetical(context, rows);
		if (!indexed || !rows.is(Kind.TEXT) || pattern == null) {
			return null;
		}
		boolean ignoresCase = arguments.size() > 2
				|| IgnoredCase.isIn(context.analysis().of(call.arguments().getFirst()));
		List<String> ranges = new ArrayList<>();
		try {
			for (String glob : RegexSql
				.prefixes(call.name().equals("PG_SIMILAR") ? RegexSql.ofSimilar(pattern) : pattern, ignoresCase)) {
				String prefix = glob.split("[\\[*?]", -1)[0];
				if (prefix.isEmpty()) {
					return null;
				}
				ranges.add(ranges(context, rows, Quoting.literal(prefix)));
			}
		}
		catch (SQLFeatureNotSupportedException ex) {
			// only the matcher of the node understands it
			return null;
		}
		return ranges.isEmpty() ? null : String.join(" OR ", ranges);
	}

	/**
	 * A range without a prefix has all rows, and would still be preferred to a better
	 * index.
	 */
	private static boolean applies(Context context, Value rows, Expression pattern) {
		IndexKey key = rows.indexed();
		boolean indexed = (key == null) ? rows.isIndexedColumn() && rows.is(Kind.TEXT) && rows.type().keepsText()
				: key.isFolded() ? context.backend().hasTextFunctions() && !key.ofJson()
						: rows.is(Kind.TEXT) || key.ofJson();
		if (!indexed || Origin.isBoundToRows(pattern)
				|| pattern.walk()
					.stream()
					.anyMatch((part) -> part instanceof Expression.Name || part instanceof Expression.Subquery)) {
			return false;
		}
		Expression first = pattern;
		while (!Expression.operands(first).isEmpty()) {
			first = Expression.operands(first).get(0);
		}
		return (first instanceof Expression.Parameter parameter) ? context.arguments().hasPrefix(parameter.number())
				: first instanceof Expression.Literal literal && !LikePatterns.lacksPrefix(literal.value());
	}

	/**
	 * Return the condition for a prefix.
	 */
	private static String ranges(Context context, Value rows, String prefix) throws SQLException {
		IndexKey key = rows.indexed();
		String term = (key != null) ? key.sql() : rows.sql();
		SpellingLookup lookup = SpellingLookup.of(context, rows);
		if (key != null && key.isFolded()) {
			String folded = key.function() + "(" + prefix + ")";
			return (lookup != null) ? spellings(term, lookup, folded, "dqlite_spellings(%s, '" + key.function() + "')")
					: Ranges.between(term, extreme("min", "first", folded, key),
							extreme("max", "last", folded, key) + SpellingLookup.END);
		}
		String last = (isAlphabetical(context, rows) || key != null && key.fit() == IndexKey.Fit.COLLATED)
				? alphabeticalEnd(prefix) : prefix + SpellingLookup.END;
		if (lookup != null) {
			return Ranges.between(term, prefix, orBytes(lookup, last));
		}
		String range = Ranges.between(term, prefix, last);
		return (key != null && key.ofJson()) ? range + " OR " + Ranges.numbers(term) : range;
	}

	private static boolean isAlphabetical(Context context, Value rows) {
		Expression node = rows.origin().node();
		return node != null && context.analysis().of(node).orders().stream().anyMatch(OrderSource::isAlphabetical);
	}

	/**
	 * Return a text that is alphabetically behind all that begin with a prefix. A breve
	 * behind a Cyrillic и makes it a later letter, so the end can't rely on that one.
	 */
	private static String alphabeticalEnd(String prefix) {
		return "rtrim(" + prefix + ", 'иИ')" + ALPHABETICAL_END;
	}

	/**
	 * A column of texts can hold bytes, which sort behind them.
	 */
	private static String orBytes(SpellingLookup lookup, String last) {
		return "iif(" + lookup.exists(">= x''") + ", x'ffff', " + last + ")";
	}

	private static String extreme(String aggregate, String end, String prefix, IndexKey key) {
		return "coalesce((SELECT %1$s(value) FROM json_each(dqlite_spellings(%3$s, '%4$s'))), dqlite_%2$s_spelling(%3$s, '%4$s'))"
			.formatted(aggregate, end, prefix, key.function());
	}

	/**
	 * Return the ranges of the spellings of a prefix that the index has.
	 * @param choices the format for the spellings of one character
	 */
	private static String spellings(String term, SpellingLookup lookup, String prefix, String choices) {
		String found = "("
				+ lookup.starts("SELECT " + prefix, choices.formatted("substr(goal, length(start) + 1, 1)"),
						"value <> ''")
				+ "SELECT start FROM dqlite_starts WHERE length(start) = length(goal) ORDER BY start ";
		List<String> ranges = new ArrayList<>();
		for (int i = 0; i < RANGES - 1; i++) {
			String spelling = found + "LIMIT 1 OFFSET " + i + ")";
			ranges.add(Ranges.between(term, spelling, spelling + SpellingLookup.END));
		}
		ranges.add(Ranges.between(term, "ifnull(" + found + "LIMIT 1 OFFSET " + ranges.size() + "), x'')",
				orBytes(lookup, found + "DESC LIMIT 1)" + SpellingLookup.END)));
		return String.join(" OR ", ranges);
	}

}
