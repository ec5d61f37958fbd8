package io.github.dqlite4j.jdbc.internal.translation.model;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;

/**
 * The expressions on which the tables of a statement have indexes.
 */
public final class KnownIndexes {

	private static final int LONGEST_INDEXED = 1000;

	private final Set<String> indexedExpressions = new HashSet<>();

	private final List<Expression.Cast> indexedCasts = new ArrayList<>();

	private final Set<Table> tables = new HashSet<>();

	private final Set<String> calculations = new HashSet<>();

	void add(Table table) {
		this.tables.add(table);
		table.indexes()
			.stream()
			.flatMap((index) -> Stream.concat(index.terms().stream(), Stream.ofNullable(index.where())))
			.flatMap((term) -> term.walk().stream())
			.filter(Expression::isArithmetic)
			.map(Table::signature)
			.forEach(this.calculations::add);
		if (this.indexedExpressions.addAll(table.indexedExpressions())) {
			table.indexes()
				.stream()
				.flatMap((index) -> index.terms().stream())
				.map(Expression::bare)
				.filter(Expression.Cast.class::isInstance)
				.map(Expression.Cast.class::cast)
				.forEach(this.indexedCasts::add);
		}
	}

	public boolean mayHave(Expression expression) {
		return !this.indexedExpressions.isEmpty()
				&& expression.place().end() - expression.place().start() < LONGEST_INDEXED;
	}

	public boolean has(Expression expression) {
		return mayHave(expression) && has(expression.place().text());
	}

	public boolean has(String sql) {
		return this.indexedExpressions.contains(Table.signature(sql));
	}

	/**
	 * Return whether SQL occurs in a term or in the condition of an index.
	 */
	public boolean hasPart(String sql) {
		String part = " " + Table.signature(sql) + " ";
		return this.tables.stream()
			.flatMap((table) -> table.indexes().stream())
			.flatMap((index) -> Stream.concat(index.terms().stream(), Stream.ofNullable(index.where())))
			.anyMatch((stored) -> (" " + Table.signature(stored) + " ").contains(part));
	}

	/**
	 * Return whether arithmetic occurs in a term or the condition of an index, as it is
	 * written or as it is translated.
	 */
	public boolean calculates(Expression written, String sql) {
		return !this.calculations.isEmpty() && sql.length() < LONGEST_INDEXED
				&& (this.calculations.contains(Table.signature(written))
						|| this.calculations.contains(Table.signature(sql)));
	}

	public List<Expression.Cast> casts() {
		return this.indexedCasts;
	}

}
