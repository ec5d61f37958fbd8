package io.github.dqlite4j.jdbc.internal.translation.text;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

import io.github.dqlite4j.jdbc.internal.analysis.Facts;
import io.github.dqlite4j.jdbc.internal.analysis.Facts.Trait;
import io.github.dqlite4j.jdbc.internal.analysis.IgnoredCase;
import io.github.dqlite4j.jdbc.internal.schema.CitextColumn;
import io.github.dqlite4j.jdbc.internal.schema.CollationNames;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.SqlLiterals;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.values.Cases;

/**
 * Gives {@code citext} its meaning where the collation of its column does not: in
 * patterns, searching functions and calculated values.
 * <p>
 * {@code coalesce(mail, '')} becomes {@code (coalesce(mail, '') COLLATE dqlite_citext)},
 * and {@code strpos(mail, 'ann')} searches {@code dqlite_respell(mail, 'ann')}.
 *
 * @param context the statement
 */
public record Citexts(Context context) {

	private static final Set<String> SEARCHING = Set.of("STRPOS", "REPLACE", "SPLIT_PART");

	private static final Set<String> FOLDING = Set.of("LOWER", "UPPER");

	private Facts facts(Expression expression) {
		return this.context.analysis().of(expression);
	}

	/**
	 * Return whether a pattern or another text is searched without regard to case.
	 */
	public boolean ignoresCase(Expression text, Expression pattern) {
		return this.context.hasPostgresRules() && (IgnoredCase.isIn(facts(text))
				|| IgnoredCase.isIn(facts(pattern)) && facts(text).operand().isUntyped());
	}

	/**
	 * Return a calculated value with the collation of its type. The engine drops that of
	 * a column in a function, keeps it in a cast, and passes a written one on for ever.
	 */
	public Value collated(Expression expression, Value value) {
		if (!value.is(Kind.TEXT) || value.known() != null || !this.context.hasPostgresRules()
				|| isAsInEngine(expression)) {
			return value;
		}
		if (IgnoredCase.isCitext(facts(expression))) {
			return value.derived("(" + value.sql() + " COLLATE " + name(facts(expression)) + ")");
		}
		boolean inherits = facts(expression).collation() == null && Expression.operands(expression)
			.stream()
			.anyMatch((operand) -> IgnoredCase.isCitext(facts(operand))
					&& (expression.castType() != null || !isAsInEngine(operand.bare())));
		return inherits ? value.derived("(" + value.sql() + " COLLATE BINARY)").around(value) : value;
	}

	private static boolean isAsInEngine(Expression expression) {
		return expression instanceof Expression.Name || expression instanceof Expression.Group
				|| expression instanceof Expression.Unary;
	}

	private String name(Facts value) {
		return this.context.target().hasForms() ? Objects.requireNonNull(value.collation()) : "NOCASE";
	}

	/**
	 * Return the collation that a comparison must name, or an empty text. The engine asks
	 * its first operand, while PostgreSQL compares a {@code citext} and a text as texts.
	 * @param orders whether it asks for more than equality
	 */
	public String ofComparison(List<Facts> all, List<Value> values, boolean orders) throws SQLException {
		Facts citext = all.stream().filter(IgnoredCase::isCitext).findFirst().orElse(null);
		if (citext == null || !this.context.hasPostgresRules()
				|| all.stream().anyMatch((each) -> each.has(Trait.COLLATE))) {
			return "";
		}
		if (all.stream().anyMatch(IgnoredCase::isOtherText)) {
			// an older column compares as it did
			return !CitextColumn.COLLATION.equals(citext.collation()) ? ""
					: (orders && this.context.sortsAlphabetically()) ? CollationNames.ALPHABETICAL
							: CollationNames.BINARY;
		}
		// the second of two operands counts if the first is a constant
		boolean isNamed = IntStream.range(0, (all.size() > 2) ? 1 : all.size())
			.anyMatch((i) -> IgnoredCase.isIn(all.get(i)) && values.get(i).known() == null);
		return isNamed ? "" : name(citext);
	}

	/**
	 * Return one part's value for a column of a UNION. The engine would give that column
	 * the first collation that it finds.
	 * @param column the facts of the whole column
	 */
	public Value inUnion(Facts column, Value value) {
		if (!value.is(Kind.TEXT) || !this.context.hasPostgresRules()) {
			return value;
		}
		boolean isCitext = (value.column() != null) ? value.column().declaredType().equalsIgnoreCase("citext")
				: value.origin().node() instanceof Expression node && IgnoredCase.isCitext(facts(node));
		if (isCitext && column.collation() == null) {
			return value.derived("(" + value.sql() + ") COLLATE " + CollationNames.BINARY);
		}
		return (value.column() == null && IgnoredCase.isCitext(column))
				? value.derived("(" + value.sql() + ") COLLATE " + name(column)) : value;
	}

	/**
	 * Return the arguments with which a function for texts does what its overload for
	 * {@code citext} does.
	 */
	public List<Value> arguments(Expression.Call call, List<Value> given) throws SQLException {
		if (FOLDING.contains(call.name()) && given.size() == 1 && isCastToText(call.arguments().getFirst().bare())
				&& given.getFirst().inner() instanceof Value uncollated) {
			// the index on lower(mail) also has lower(mail::text)
			return new ArrayList<>(List.of(uncollated));
		}
		if (given.size() < 2 || !SEARCHING.contains(call.name()) && !call.name().equals("TRANSLATE")
				|| !call.arguments().stream().map(this::facts).anyMatch(IgnoredCase::isCitext)
				|| call.arguments().stream().limit(2).map(this::facts).anyMatch(IgnoredCase::isOtherText)
				|| !this.context.hasPostgresRules()) {
			return given;
		}
		if (call.name().equals("STRPOS") && call.arguments().getFirst() instanceof Expression.Group) {
			// it was written as position, which has no overload
			return given;
		}
		List<Value> arguments = new ArrayList<>(given);
		if (SEARCHING.contains(call.name())) {
			if (!this.context.target().hasForms()) {
				throw Unsupported.of("On this engine, " + call.name().toLowerCase(Locale.ROOT) + " of a CITEXT",
						"Give it lower(text), or upgrade all nodes");
			}
			arguments.set(0, given.get(0)
				.derived("dqlite_respell(" + given.get(0).sql() + ", " + Texts.text(this.context, given.get(1)) + ")"));
		}
		else if (given.size() == 3 && given.get(1).text() instanceof String from
				&& given.get(2).text() instanceof String to) {
			inBothCases(from, to, arguments);
		}
		return arguments;
	}

	private boolean isCastToText(Expression expression) {
		return expression.castType() != null && IgnoredCase.isCitext(facts(Expression.operands(expression).getFirst()));
	}

	/**
	 * Give {@code translate} each letter in both cases. Those that it deletes must come
	 * last.
	 */
	private static void inBothCases(String from, String to, List<Value> arguments) {
		int pairs = Math.min(from.codePointCount(0, from.length()), to.codePointCount(0, to.length()));
		String replaced = from.substring(0, from.offsetByCodePoints(0, pairs));
		String deleted = from.substring(replaced.length());
		arguments.set(1, SqlLiterals
			.text(Cases.lower(replaced) + Cases.upper(replaced) + Cases.lower(deleted) + Cases.upper(deleted)));
		arguments.set(2, SqlLiterals.text(to.substring(0, to.offsetByCodePoints(0, pairs)).repeat(2)));
	}

}
