package io.github.dqlite4j.jdbc.internal.analysis;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.FormlessType;
import io.github.dqlite4j.jdbc.internal.schema.KnownTypes;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.values.GeneratedSql;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Refuses what needs the meaning of a {@link FormlessType}. A column such as
 * {@code daterange} holds only its text, so {@code lower(nights)} would be that text, and
 * {@code [2031-07-01,2031-07-05)} would differ from {@code [2031-07-01,2031-07-04]}.
 * Storing it, reading it, passing it on and testing it for NULL need no meaning. The same
 * goes for a value that is cast to a type that nobody has created.
 */
final class MeaningCheck {

	private static final Set<String> PICKING = Set.of("COALESCE", "LAG", "LEAD", "FIRST_VALUE", "LAST_VALUE");

	private static final Pattern NEED_ONLY_TEXT = Pattern
		.compile("COUNT|CONCAT(_WS)?|NUM_(NON)?NULLS|TO_JSONB?|JSONB?_(BUILD_.*|AGG)|TYPEOF|QUOTE");

	private final Analysis analysis;

	MeaningCheck(Analysis analysis) {
		this.analysis = analysis;
	}

	/**
	 * Check a node whose operands were analyzed.
	 */
	void node(Expression node) throws SQLException {
		String cast = node.castType();
		if (cast != null) {
			cast(Expression.operands(node).getFirst(), cast);
			return;
		}
		List<Expression> operands = (node instanceof Expression.Case choice)
				? ((choice.subject() != null) ? List.of(choice.subject()) : List.of()) : Expression.operands(node);
		for (Expression operand : operands) {
			if (in(operand) instanceof Subject subject && needsMeaning(node, subject.type())) {
				refuse((node instanceof Expression.Call call)
						? "The function " + call.name().toLowerCase(Locale.ROOT) + " with"
						: "Comparing or calculating with", subject);
			}
		}
	}

	/**
	 * Check a value that is sorted or grouped.
	 */
	void key(String use, Expression term) throws SQLException {
		refuse(use, in(term));
	}

	/**
	 * Check a column that decides whether rows are equal.
	 */
	void key(String use, Table.@Nullable Column column) throws SQLException {
		refuse(use, Subject.of(column));
	}

	/**
	 * Such a value and its text are the same here. A column of amounts also becomes a
	 * decimal.
	 */
	private void cast(Expression operand, String declared) throws SQLException {
		FormlessType target = FormlessType.named(declared);
		Kind kind = SqlType.declared(declared).kind();
		if (in(operand) instanceof Subject subject) {
			if (subject.type() != target && kind != Kind.TEXT && !(subject.type() == FormlessType.MONEY
					&& kind == Kind.DECIMAL && this.analysis.of(operand).column() != null)) {
				refuse("A cast to " + declared + " of", subject);
			}
		}
		else if (target == FormlessType.BITS && this.analysis.of(operand).type().kind().isNumber()
				|| target == FormlessType.TIME && this.analysis.of(operand).type().kind().isTemporal()) {
			refuse("Calculating", new Subject(target, Place.shown(operand.place().text() + "::" + declared)));
		}
	}

	private void refuse(String use, @Nullable Subject subject) throws SQLException {
		if (subject != null && !(subject.type().isMapped() && GeneratedSql.isRunning())) {
			this.analysis.refuse(subject.type().refusal(use, subject.name()));
		}
	}

	private static boolean needsMeaning(Expression node, FormlessType type) {
		return switch (node) {
			case Expression.Group group -> group.items().size() > 1;
			case Expression.Unary unary -> !unary.operator().equals("ISNULL") && !unary.operator().equals("COLLATE");
			case Expression.Call call ->
				call.distinct() || !PICKING.contains(call.name()) && !NEED_ONLY_TEXT.matcher(call.name()).matches();
			// a tsvector and an hstore have an operator of their own
			case Expression.Binary binary when binary.operator().equals("||") -> type == FormlessType.OTHER;
			case Expression.Binary binary ->
				!(binary.operator().startsWith("IS") && binary.right() instanceof Expression.Literal literal
						&& literal.kind() == Expression.Literal.Kind.NULL);
			default -> true;
		};
	}

	/**
	 * Return the column or cast from which an expression may take such a value.
	 */
	private @Nullable Subject in(Expression value) throws SQLException {
		Facts facts = this.analysis.of(value);
		if (facts.type().kind() != Kind.UNKNOWN || facts.column() != null) {
			return Subject.of(facts.column());
		}
		if (value.bare().castType() instanceof String declared) {
			FormlessType type = isUnknown(declared) ? FormlessType.OTHER : FormlessType.named(declared);
			// an interval that is cast has its own rules
			return (type != null && type != FormlessType.INTERVAL) ? new Subject(type, "of the type " + declared)
					: null;
		}
		List<Expression> sources = switch (value.bare()) {
			case Expression.Case choice -> choice.results();
			case Expression.Call call when PICKING.contains(call.name()) -> call.arguments();
			case Expression.Subquery rows when rows.query().parts().get(0) instanceof Query.Select select ->
				(select.items().get(0).expression() instanceof Expression first) ? List.of(first) : List.of();
			default -> List.of();
		};
		for (Expression source : sources) {
			if (in(source) instanceof Subject subject) {
				return subject;
			}
		}
		return null;
	}

	private boolean isUnknown(String declared) throws SQLException {
		return KnownTypes.isUnknown(declared)
				&& !this.analysis.environment().hasEnum(new SqlTokens(declared).takeQualifiedName());
	}

	/**
	 * A value without a form, with what a message calls it.
	 */
	private record Subject(FormlessType type, String name) {

		static @Nullable Subject of(Table.@Nullable Column column) {
			return (column != null && FormlessType.of(column) instanceof FormlessType type)
					? new Subject(type, column.fullName()) : null;
		}

	}

}
