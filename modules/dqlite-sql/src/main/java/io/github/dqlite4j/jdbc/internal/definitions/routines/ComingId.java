package io.github.dqlite4j.jdbc.internal.definitions.routines;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * {@code NEW.id} before an insert, where SQLite has -1 for an ID that it will generate. A
 * number above the IDs of all rows stands in for it. The row gets a higher one if IDs
 * were rolled back, so a function may only ask what holds for every new ID.
 *
 * @param table the table
 * @param column its key, which a counter fills
 */
record ComingId(String table, String column) {

	/**
	 * Return the expression for the ID.
	 * @param written the field as the function has it
	 */
	String sql(String written) {
		return "coalesce(nullif(%s, -1), max(coalesce((SELECT seq::bigint FROM sqlite_sequence WHERE name = %s), 0), (SELECT coalesce(max(counted.%s), 0) FROM %s AS counted)) + 1)"
			.formatted(written, Quoting.literal(this.table), Quoting.name(this.column), Quoting.name(this.table));
	}

	/**
	 * Count where a condition tests the ID for NULL or equality, or compares it with the
	 * key of another row or with 0. A positive number could be the ID.
	 */
	long harmlessUses(Expression condition) {
		return condition.walk().stream().mapToLong((part) -> switch (part) {
			case Expression.Unary test when test.operator().equals("ISNULL") && isId(test.operand()) -> 1;
			case Expression.Binary test when test.isComparison() ->
				harmlessUses(Expression.operands(test), test.operator().matches("[<>]=?"));
			case Expression.In list -> harmlessUses(Expression.operands(list), false) + harmlessUses(list.query());
			case Expression.Subquery inner -> harmlessUses(inner.query());
			case Expression.Call call when call.filter() instanceof Expression filter -> harmlessUses(filter);
			default -> 0;
		}).sum();
	}

	private long harmlessUses(List<Expression> operands, boolean orders) {
		List<Expression> others = operands.stream().filter((operand) -> !isId(operand)).map(Expression::bare).toList();
		return others.stream()
			.allMatch((other) -> other.place().text().matches("(?i)0|-\\d++|NULL")
					|| (orders ? other instanceof Expression.Name name && name.name().equalsIgnoreCase(this.column)
							: !(other instanceof Expression.Literal))) ? operands.size() - others.size() : 0;
	}

	private long harmlessUses(@Nullable Query query) {
		if (query == null) {
			return 0;
		}
		long uses = query.with().stream().mapToLong((table) -> harmlessUses(table.query())).sum();
		for (Query.Part part : query.parts()) {
			if (part instanceof Query.Select select) {
				List<@Nullable Expression> clauses = new ArrayList<>(select.from().conditions());
				clauses.add(select.where());
				clauses.add(select.having());
				select.items().forEach((item) -> clauses.add(item.expression()));
				uses += clauses.stream().filter(Objects::nonNull).mapToLong(this::harmlessUses).sum();
				uses += select.from().tables().mapToLong((source) -> harmlessUses(source.query())).sum();
			}
		}
		return uses;
	}

	private boolean isId(Expression operand) {
		return switch (operand.bare()) {
			case Expression.Name name ->
				"NEW".equalsIgnoreCase(name.qualifier()) && name.name().equalsIgnoreCase(this.column);
			case Expression.Call call ->
				call.name().equals("COALESCE") && call.arguments().stream().limit(1).anyMatch(this::isId);
			default -> false;
		};
	}

}
