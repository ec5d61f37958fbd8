package io.github.dqlite4j.jdbc.internal.translation.stored;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.OtherSpellings;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.translation.text.Patterns;
import io.github.dqlite4j.jdbc.internal.values.Conversions;
import org.jspecify.annotations.Nullable;

/**
 * Finds what SQLite parses in an index with its own functions, but would calculate in
 * another way than PostgreSQL. Most such expressions mean the same, and are stored as
 * they are written.
 */
public final class StoredMeaning {

	private static final Set<String> COMPARISONS = Set.of("=", "<>", "<", "<=", ">", ">=", "IS", "IS NOT");

	private final Table table;

	/**
	 * Create a search in the expressions of a table.
	 */
	StoredMeaning(Table table) {
		this.table = table;
	}

	/**
	 * Return the first part that would differ, or {@code null}.
	 */
	public @Nullable Doubt in(Expression expression) {
		for (Expression part : expression.walk()) {
			if (part instanceof Expression.Like like && Patterns.hasOtherPattern(like)) {
				return new Doubt(Patterns.STORED_LIKE, part.place(), Patterns.REMEDY);
			}
			if (ordersEnum(part) || comparesSpellings(part, SqlType.Kind::isTemporal)
					|| part instanceof Expression.Binary sum && "+-".contains(sum.operator())
							&& (kind(sum.left()).isTemporal() || kind(sum.right()).isTemporal())) {
				return new Doubt("A stored expression takes this value by its spelling", part.place(),
						"cast an operand, as in '17:00'::time");
			}
		}
		return null;
	}

	/**
	 * Return a part of an index in which the texts beside booleans mean their values:
	 * {@code gone = 'f'} becomes {@code (gone = false OR gone IN (0, 'f'))}. The engine
	 * uses the index for a query with the first half. The second one keeps the rows that
	 * have stored the text.
	 */
	String withBooleans(Expression expression) throws SQLException {
		Splice text = new Splice(expression.place());
		for (Expression part : expression.walk()) {
			String translated = comparesSpellings(part, SqlType.Kind.BOOLEAN::equals) ? ofBoolean(part) : null;
			if (translated != null) {
				text.put(part, translated);
			}
		}
		return text.text();
	}

	private @Nullable String ofBoolean(Expression comparison) throws SQLException {
		if (comparison instanceof Expression.In in) {
			return ofBoolean(in.value(), in.negated(), in.items());
		}
		if (comparison instanceof Expression.Binary test && Set.of("=", "<>").contains(test.operator())) {
			boolean first = kind(test.left()) == SqlType.Kind.BOOLEAN;
			return ofBoolean(first ? test.left() : test.right(), test.operator().equals("<>"),
					List.of(first ? test.right() : test.left()));
		}
		return null;
	}

	private static @Nullable String ofBoolean(Expression column, boolean negated, List<Expression> texts)
			throws SQLException {
		List<String> values = new ArrayList<>();
		for (Expression text : texts) {
			if (!(text.bare() instanceof Expression.Literal literal
					&& Conversions.convert(literal.value(), "boolean", -1, null) instanceof Long number)) {
				return null;
			}
			values.addAll(List.of(number.toString(), literal.place().text()));
		}
		String name = column.place().text();
		String list = " IN (" + String.join(", ", values) + ")";
		return negated ? name + " NOT" + list
				: "(" + name + " = " + values.get(0).equals("1") + " OR " + name + list + ")";
	}

	/**
	 * Return the first comparison of a boolean with a text that {@link #withBooleans}
	 * leaves, or {@code null}.
	 */
	@Nullable Doubt booleanAsText(Expression expression) throws SQLException {
		for (Expression part : expression.walk()) {
			if (comparesSpellings(part, SqlType.Kind.BOOLEAN::equals) && ofBoolean(part) == null) {
				return new Doubt("An index compares a boolean with a text", part.place(),
						"write true or false, or IN (1, 'Y') if old rows have such a text");
			}
		}
		return null;
	}

	private boolean comparesSpellings(Expression part, Predicate<SqlType.Kind> spelled) {
		List<Expression> operands = (part instanceof Expression.Binary binary
				&& COMPARISONS.contains(binary.operator()))
						? List.of(binary.left(), binary.right())
						: (part instanceof Expression.Between between)
								? List.of(between.value(), between.low(), between.high())
								: (part instanceof Expression.In in)
										? Stream.concat(Stream.of(in.value()), in.items().stream()).toList()
										: List.of();
		SqlType.Kind kind = operands.stream().map(this::kind).filter(spelled).findFirst().orElse(null);
		// a list with a number names the stored form beside the old spellings
		return kind != null && operands.stream().noneMatch(StoredMeaning::isNumber)
				&& operands.stream()
					.anyMatch((operand) -> kind(operand).isTemporal() && kind(operand) != kind
							|| operand.bare() instanceof Expression.Literal literal
									&& literal.kind() == Expression.Literal.Kind.TEXT
									&& OtherSpellings.isOther(literal.value(), kind));
	}

	private boolean ordersEnum(Expression part) {
		return (part instanceof Expression.Between
				|| part instanceof Expression.Binary test && test.operator().matches("[<>]=?"))
				&& Expression.operands(part)
					.stream()
					.map(this::column)
					.anyMatch((column) -> column != null && column.enumName() != null);
	}

	private static boolean isNumber(Expression operand) {
		return operand instanceof Expression.Literal literal && literal.kind() == Expression.Literal.Kind.NUMBER;
	}

	private SqlType.Kind kind(Expression operand) {
		Table.Column column = column(operand);
		return (column != null) ? column.type().kind() : SqlType.Kind.UNKNOWN;
	}

	private Table.@Nullable Column column(Expression operand) {
		return (operand.bare() instanceof Expression.Name name) ? this.table.column(name.name()) : null;
	}

}
