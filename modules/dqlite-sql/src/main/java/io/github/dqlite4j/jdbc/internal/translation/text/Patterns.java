package io.github.dqlite4j.jdbc.internal.translation.text;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.CollationNames;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.values.Cases;
import io.github.dqlite4j.jdbc.internal.values.LikePatterns;

/**
 * Translates LIKE and ILIKE.
 * <p>
 * SQLite's LIKE ignores case. So {@code name LIKE 'a%'} becomes {@code (name) GLOB 'a*'}.
 */
public final class Patterns {

	public static final String STORED_LIKE = "A stored LIKE ignores the case and has no escape";

	public static final String REMEDY = "write GLOB, or ILIKE to ignore the case";

	/**
	 * Without these, a pattern means the same in any case and without an escape.
	 */
	private static final Pattern CASE_OR_ESCAPE = Pattern.compile("[\\p{L}\\\\]");

	private static final Pattern PLAIN_ESCAPE = Pattern.compile("[^\\[\\]*?%_\\d]?");

	private static final String BACKSLASH = "\\";

	private Patterns() {
	}

	/**
	 * Return the SQL of a test with a pattern, or {@code null} if the engine's is right.
	 */
	public static @Nullable String like(Context context, Expression.Like like, Value value, Value pattern,
			@Nullable Value escape) throws SQLException {
		String start = "(("
				+ Texts.text(context,
						(context.failsClosed() && pattern.text() != null)
								? value.withSql(CaseFolding.among(context, value, List.of(pattern))) : value)
				+ ")" + (like.negated() ? " NOT" : "");
		if (ignoresCase(context, like)) {
			String fold = context.backend().caseFunction(true) + "(";
			String character = (escape != null) ? fold + escape.sql() + ")" : Quoting.literal(BACKSLASH);
			boolean none = escape != null && escape.known() != null && "".equals(escape.known().literal());
			String literal = pattern.text();
			Function<Value, String> folded = (text) -> !context.failsClosed() ? fold + text.sql() + ")"
					: (literal != null) ? CaseFolding.beside(context, true, text, Cases.lower(literal))
							: CaseFolding.stored(context, true, text);
			return "(" + folded.apply(value.withSql(Texts.text(context, value))) + (like.negated() ? " NOT" : "")
					+ " LIKE " + folded.apply(pattern) + (none ? "" : " ESCAPE " + character) + ")";
		}
		if (!like.operator().equals("LIKE") || !context.hasPostgresRules()) {
			if (hasOtherPattern(like)) {
				context.findings().doubtIfLeftAsWritten(STORED_LIKE, REMEDY);
			}
			return null;
		}
		Object character = (escape == null) ? BACKSLASH : (escape.known() != null) ? escape.known().literal() : null;
		if (pattern.known() != null && character instanceof String given) {
			// the sign keeps the engine from preparing the statement again for each
			// pattern
			boolean hidden = pattern.text() == null && !context.isInSchema() && leadsAlphabeticalIndex(context, value);
			return start + " GLOB " + (hidden ? "+" : "")
					+ context.derive(pattern, (text) -> LikePatterns.glob(TypedText.plain(text).toString(), given))
					+ ")";
		}
		if (context.target().decidesOnRows()) {
			if (character instanceof String given && PLAIN_ESCAPE.matcher(given).matches()) {
				return start + " GLOB " + glob(pattern.sql(), given) + ")";
			}
			context.findings()
				.doubt("A stored LIKE with a calculated pattern can't have this escape character", like.place(),
						"write ESCAPE '!', or leave it out");
		}
		return !context.backend().hasTextFunctions() ? null : start + " GLOB dqlite_glob(" + pattern.sql() + ", "
				+ ((escape != null) ? escape.sql() : Quoting.literal(BACKSLASH)) + "))";
	}

	/**
	 * Return whether a test is an ILIKE, or a LIKE of a {@code citext}.
	 */
	public static boolean ignoresCase(Context context, Expression.Like like) {
		return like.operator().equals("ILIKE")
				|| like.operator().equals("LIKE") && new Citexts(context).ignoresCase(like.value(), like.pattern());
	}

	/**
	 * The engine finds no prefix in such an index by itself.
	 */
	private static boolean leadsAlphabeticalIndex(Context context, Value value) throws SQLException {
		Table.Column column = value.column();
		Table table = (column != null && column.leads()) ? context.table(null, column.table()) : null;
		return column != null && table != null && CollationNames.isAlphabetical(table.collation(column))
				&& table.isSortedBy(Quoting.identifier(column.name()), column);
	}

	/**
	 * Return {@link LikePatterns#glob} in the functions of any SQLite. Once each bracket
	 * is quoted, none is followed by a digit, so those pairs can stand for what is
	 * escaped.
	 */
	private static String glob(String pattern, String escape) {
		List<String> pairs = new ArrayList<>(List.of("[", "[[]", "*", "[*]", "?", "[?]"));
		if (!escape.isEmpty()) {
			pairs.addAll(List.of(escape + escape, "[1", escape + "%", "[2", escape + "_", "[3", escape, ""));
		}
		pairs.addAll(List.of("%", "*", "_", "?", "[1", escape, "[2", "%", "[3", "_"));
		String sql = pattern;
		for (int i = 0; i < pairs.size(); i += 2) {
			sql = "replace(" + sql + ", " + Quoting.literal(pairs.get(i)) + ", " + Quoting.literal(pairs.get(i + 1))
					+ ")";
		}
		return sql;
	}

	public static boolean hasOtherPattern(Expression.Like like) {
		return like.operator().equals("LIKE") && !(like.pattern().bare() instanceof Expression.Literal pattern
				&& !CASE_OR_ESCAPE.matcher(pattern.value()).find());
	}

}
