package io.github.dqlite4j.jdbc.internal.analysis;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.analysis.Facts.Trait;
import io.github.dqlite4j.jdbc.internal.schema.CitextColumn;
import io.github.dqlite4j.jdbc.internal.schema.CollationNames;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;

/**
 * Follows {@code citext} through expressions. It is a collation here and a type in
 * PostgreSQL, so {@code coalesce(mail, '')} still ignores the case, and
 * {@code mail::text} does not.
 */
public final class IgnoredCase {

	private static final Set<String> PICKING = Set.of("COALESCE", "IFNULL", "NULLIF", "GREATEST", "LEAST", "MIN", "MAX",
			"LAG", "LEAD", "FIRST_VALUE", "LAST_VALUE", "NTH_VALUE");

	private IgnoredCase() {
	}

	/**
	 * Return whether a value ignores the case, by its type or by a collation.
	 */
	public static boolean isIn(Facts value) {
		return CitextColumn.ignoresCase(value.collation());
	}

	/**
	 * Return whether a value has the type itself. Unlike a collation of MySQL or SQLite,
	 * that gives way to a text beside it.
	 */
	public static boolean isCitext(Facts value) {
		return isIn(value) && ((value.column() != null)
				? value.column().declaredType().equalsIgnoreCase("citext") && !value.has(Trait.COLLATE)
				: CitextColumn.COLLATION.equals(value.collation()));
	}

	/**
	 * Return whether a value is a text that does not take the type of a {@code citext}
	 * beside it, as a literal or a parameter does.
	 */
	public static boolean isOtherText(Facts value) {
		return value.type().kind() == Kind.TEXT && !value.operand().isUntyped() && !isIn(value);
	}

	/**
	 * Refuse a collation of PostgreSQL on a {@code citext}, or on a literal that is
	 * compared with one. There it only sorts, and here it would make the case count.
	 */
	static void check(Expression operation, List<Facts> operands, Analysis analysis) throws SQLException {
		if (operands.stream().noneMatch(IgnoredCase::isCitext)) {
			return;
		}
		boolean compares = operation instanceof Expression.Binary binary && binary.isComparison()
				|| operation instanceof Expression.In || operation instanceof Expression.Between;
		for (Expression part : compares ? Expression.operands(operation) : List.of(operation)) {
			if (part.bare() instanceof Expression.Unary clause && clause.operator().equals("COLLATE")
					&& CollationNames.isForeign(clause.collation()) && !CollationNames.isDefault(clause.collation())
					&& !isOtherText(analysis.of(clause.operand()))) {
				analysis.refuse(Unsupported.of("The collation " + clause.collation() + " with a CITEXT",
						"Remove it, or write lower(column) in place of the column"));
			}
		}
	}

	/**
	 * Return the collation of a column of a UNION. An older {@code citext} has that of
	 * the first part, as any other collation does.
	 * @param parts the column in each part
	 */
	public static @Nullable String ofUnion(List<Facts> parts) {
		if (parts.stream().noneMatch((part) -> isCitext(part) && CitextColumn.COLLATION.equals(part.collation()))) {
			return parts.getFirst().collation();
		}
		return parts.stream().anyMatch(IgnoredCase::isOtherText) ? null : CitextColumn.COLLATION;
	}

	/**
	 * Return the result of an operation with the collation that its type gives it.
	 * @param sources its operands; for a CASE, only the results; for a subquery, its
	 * column
	 */
	static Facts of(Expression operation, Facts result, List<Facts> sources) {
		String cast = operation.castType();
		if (cast != null) {
			return CitextColumn.isType(cast) ? result.collated(CitextColumn.COLLATION)
					: isCitext(sources.getFirst()) ? result.collated(null) : result;
		}
		if (result.type().kind() != Kind.TEXT || result.collation() != null
				|| sources.stream().noneMatch(IgnoredCase::isCitext)) {
			return result;
		}
		boolean picks = operation instanceof Expression.Case || operation instanceof Expression.Subquery
				|| operation instanceof Expression.Call call && PICKING.contains(call.name());
		return (picks && sources.stream().noneMatch(IgnoredCase::isOtherText))
				? result.collated(sources.stream().filter(IgnoredCase::isCitext).findFirst().orElseThrow().collation())
				: result;
	}

}
