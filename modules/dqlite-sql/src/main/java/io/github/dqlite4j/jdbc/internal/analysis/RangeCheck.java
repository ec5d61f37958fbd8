package io.github.dqlite4j.jdbc.internal.analysis;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import org.jspecify.annotations.Nullable;

/**
 * Refuses what needs the meaning of a range. A column such as {@code daterange} holds
 * only its text, so {@code lower(nights)} would be that text, and
 * {@code [2031-07-01,2031-07-05)} would differ from {@code [2031-07-01,2031-07-04]}.
 * Storing it, reading it, passing it on and testing it for NULL need no meaning.
 */
public final class RangeCheck {

	private static final Pattern TYPES = Pattern.compile("(?i)\"?(INT[48]|NUM|TS|TSTZ|DATE)(MULTI)?RANGE\"?");

	private static final Pattern NEED_ONLY_TEXT = Pattern
		.compile("COALESCE|COUNT|CONCAT(_WS)?|NUM_(NON)?NULLS|TO_JSONB?|JSONB?_(BUILD_.*|AGG)|TYPEOF|QUOTE");

	private final Analysis analysis;

	RangeCheck(Analysis analysis) {
		this.analysis = analysis;
	}

	/**
	 * Return whether a column has the type of a range.
	 */
	public static boolean isRange(Table.@Nullable Column column) {
		return column != null && column.type().kind() == Kind.UNKNOWN && TYPES.matcher(column.declaredType()).matches();
	}

	/**
	 * Return the refusal of a use of a range.
	 * @param use such as {@code Sorting by}
	 */
	public static SQLException refusal(String use, Table.Column column) {
		return Unsupported.of(use + " the range " + column.fullName(),
				"A range is only stored as a text. Keep its bounds in two columns, or cast it to text");
	}

	/**
	 * Check a node whose operands were analyzed.
	 */
	void node(Expression node) throws SQLException {
		List<Expression> operands = (node instanceof Expression.Case choice)
				? ((choice.subject() != null) ? List.of(choice.subject()) : List.of()) : Expression.operands(node);
		for (Expression operand : operands) {
			Table.Column range = in(operand);
			if (range != null && needsMeaning(node)) {
				this.analysis.refuse(refusal((node instanceof Expression.Call call)
						? "The function " + call.name().toLowerCase(Locale.ROOT) + " with"
						: "Comparing or calculating with", range));
			}
		}
	}

	/**
	 * Check a value that is sorted or grouped.
	 */
	void key(String use, Expression term) throws SQLException {
		Table.Column range = in(term);
		if (range != null) {
			this.analysis.refuse(refusal(use, range));
		}
	}

	private static boolean needsMeaning(Expression node) {
		return node.castType() == null && switch (node) {
			case Expression.Group group -> group.items().size() > 1;
			case Expression.Unary unary -> !unary.operator().equals("ISNULL") && !unary.operator().equals("COLLATE");
			case Expression.Call call -> call.distinct() || !NEED_ONLY_TEXT.matcher(call.name()).matches();
			case Expression.Binary binary -> !binary.operator().equals("||")
					&& !(binary.operator().startsWith("IS") && binary.right() instanceof Expression.Literal literal
							&& literal.kind() == Expression.Literal.Kind.NULL);
			default -> true;
		};
	}

	/**
	 * Return the column of ranges from which an expression may take its value.
	 */
	private Table.@Nullable Column in(Expression value) {
		Facts facts = this.analysis.of(value);
		if (facts.type().kind() != Kind.UNKNOWN || facts.column() != null) {
			return isRange(facts.column()) ? facts.column() : null;
		}
		List<Expression> sources = switch (value.bare()) {
			case Expression.Case choice -> choice.results();
			case Expression.Call call when call.name().equals("COALESCE") -> call.arguments();
			case Expression.Subquery rows when rows.query().parts().get(0) instanceof Query.Select select ->
				(select.items().get(0).expression() instanceof Expression first) ? List.of(first) : List.of();
			default -> List.of();
		};
		return sources.stream().map(this::in).filter(Objects::nonNull).findFirst().orElse(null);
	}

}
