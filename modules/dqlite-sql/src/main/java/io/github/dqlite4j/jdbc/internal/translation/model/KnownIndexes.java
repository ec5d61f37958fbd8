package io.github.dqlite4j.jdbc.internal.translation.model;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.StoredExpression;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.Term;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * The expressions on which the tables of a statement have indexes.
 */
public final class KnownIndexes {

	private static final int LONGEST_INDEXED = 1000;

	private final Set<String> indexedExpressions = new HashSet<>();

	private final List<Expression.Cast> indexedCasts = new ArrayList<>();

	private final Set<Table> tables = new HashSet<>();

	private final Set<String> calculations = new HashSet<>();

	/**
	 * The terms and conditions that have the rules of SQLite.
	 */
	private final List<Expression> untranslated = new ArrayList<>();

	/**
	 * The signatures of all terms and conditions.
	 */
	private final List<String> signatures = new ArrayList<>();

	private final Set<String> columns = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	private final Map<String, String> collations = new HashMap<>();

	private final Set<String> tests = new HashSet<>();

	void add(Table table) throws SQLException {
		if (!this.tables.add(table)) {
			return;
		}
		List<Expression> parts = new ArrayList<>();
		for (Statement.Index index : table.indexes()) {
			for (Term term : index.list()) {
				if (term.column() == null) {
					parts.add(term.expression());
					Optional.ofNullable(term.collation())
						.ifPresent((collation) -> this.collations.put(Table.signature(term.value()), collation.name()));
				}
			}
			Expression where = index.where();
			if (where != null) {
				parts.add(where);
				where.walk().forEach((test) -> this.tests.add(Table.signature(test)));
			}
		}
		for (Expression part : parts) {
			this.signatures.add(" " + Table.signature(part) + " ");
			SqlTokens.all(part.place().text()).forEach((token) -> this.columns.add(token.name()));
			if (StoredExpression.at(part.place()).original() == null) {
				this.untranslated.add(part);
			}
		}
		this.untranslated.stream()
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

	/**
	 * Return whether an expression is calculated only from columns that a term or a
	 * condition uses.
	 */
	public boolean mayHaveColumnsOf(Expression expression) {
		if (this.columns.isEmpty() || expression.place().end() - expression.place().start() >= LONGEST_INDEXED) {
			return false;
		}
		List<Expression> parts = expression.walk();
		return parts.stream().anyMatch(Expression.Name.class::isInstance)
				&& parts.stream().allMatch((part) -> switch (part) {
					case Expression.Name name ->
						this.columns.contains(name.name()) || name.isWord("TRUE") || name.isWord("FALSE");
					case Expression.In in -> in.query() == null;
					case Expression.Call call ->
						call.filter() == null && call.window() == null && call.order().isEmpty();
					case Expression.Parameter _, Expression.Subquery _ -> false;
					default -> true;
				});
	}

	/**
	 * Return the collation that an index gives a term, or {@code null}.
	 */
	public @Nullable String collation(String term) {
		return this.collations.get(Table.signature(term));
	}

	public boolean hasPartial() {
		return !this.tests.isEmpty();
	}

	/**
	 * Return whether SQL is the condition of a partial index, or a part of it.
	 */
	public boolean hasTest(String sql) {
		return this.tests.contains(Table.signature(sql));
	}

	public boolean has(Expression expression) {
		return mayHave(expression) && has(expression.place().text());
	}

	public boolean has(String sql) {
		return this.indexedExpressions.contains(Table.signature(sql));
	}

	/**
	 * Return whether SQL occurs in an untranslated term or condition of an index.
	 */
	public boolean hasPart(String sql) {
		String part = " " + Table.signature(sql) + " ";
		return this.untranslated.stream().anyMatch((stored) -> (" " + Table.signature(stored) + " ").contains(part));
	}

	/**
	 * Return whether SQL occurs in any term or condition of an index.
	 */
	boolean mentions(String sql) {
		if (this.signatures.isEmpty()) {
			return false;
		}
		String part = " " + Table.signature(sql) + " ";
		return this.signatures.stream().anyMatch((stored) -> stored.contains(part));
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
