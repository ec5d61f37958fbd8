package io.github.dqlite4j.jdbc.internal.definitions.routines;

import java.util.Objects;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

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
	 * Count where a condition tests the ID for NULL, or compares it with a column, with 0
	 * or with a negative number.
	 */
	long harmlessUses(Expression condition) {
		return condition.walk().stream().mapToLong((part) -> switch (part) {
			case Expression.Unary test when test.operator().equals("ISNULL") && isId(test.operand()) -> 1;
			case Expression.Binary test when test.isComparison()
					&& (isId(test.left()) && isOlder(test.right()) || isId(test.right()) && isOlder(test.left())) ->
				1;
			case Expression.Subquery inner -> harmlessUses(inner.query());
			case Expression.In list when list.query() instanceof Query query -> harmlessUses(query);
			default -> 0;
		}).sum();
	}

	private long harmlessUses(Query query) {
		long uses = query.with().stream().mapToLong((table) -> harmlessUses(table.query())).sum();
		for (Query.Part part : query.parts()) {
			if (part instanceof Query.Select select) {
				uses += Stream
					.concat(Stream.of(select.where(), select.having()).filter(Objects::nonNull),
							select.from().conditions().stream())
					.mapToLong(this::harmlessUses)
					.sum();
				uses += select.from()
					.tables()
					.map(Query.Source::query)
					.filter(Objects::nonNull)
					.mapToLong(this::harmlessUses)
					.sum();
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

	private static boolean isOlder(Expression operand) {
		return operand.bare() instanceof Expression.Name || operand.bare().place().text().matches("(?i)0|-\\d++|NULL");
	}

}
