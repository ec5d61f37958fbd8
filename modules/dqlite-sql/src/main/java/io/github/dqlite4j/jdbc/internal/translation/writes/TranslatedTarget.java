package io.github.dqlite4j.jdbc.internal.translation.writes;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.StoredExpression;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.WrittenIndex;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.Term;
import io.github.dqlite4j.jdbc.internal.translation.dialect.DialectRewriter;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.queries.IndexEntries;
import io.github.dqlite4j.jdbc.internal.translation.stored.StoredSql;

/**
 * Finds the unique index that an upsert means among those that keep their originals.
 * <p>
 * {@code ON CONFLICT (lower(name))} becomes {@code ON CONFLICT (dqlite_lower(name))}.
 *
 * @param context the statement
 * @param table the table of the upsert
 * @param upsert the upsert
 */
record TranslatedTarget(Context context, Table table, Statement.Upsert upsert) {

	/**
	 * Return the index, or {@code null} if the upsert means an older or a plain one.
	 */
	Statement.@Nullable Index find() throws SQLException {
		Statement.Index found = null;
		for (Statement.Index index : this.table.indexes()) {
			if (index.unique() && isTranslated(WrittenIndex.parts(index)) && hasKey(index) && isImplied(index)
					&& (found == null || index.where() == null)) {
				found = index;
			}
		}
		return found;
	}

	static boolean isTranslated(List<Expression> parts) throws SQLException {
		for (Expression part : parts) {
			if (StoredExpression.at(part.place()).original() != null) {
				return true;
			}
		}
		return false;
	}

	private boolean hasKey(Statement.Index index) throws SQLException {
		List<Expression> terms = new ArrayList<>();
		for (Term term : index.list()) {
			terms.add(written(term.expression()));
			Expression nullable = WrittenIndex.withEqualNulls(terms, terms.size() - 1);
			if (nullable != null) {
				terms.subList(terms.size() - 2, terms.size()).clear();
				terms.add(nullable);
			}
		}
		return entries(terms).equals(entries(this.upsert.key()));
	}

	/**
	 * Return one text for all spellings of each term. As in PostgreSQL, a collation need
	 * not be repeated.
	 */
	private Set<String> entries(List<Expression> terms) {
		return terms.stream()
			.map((term) -> (term instanceof Expression.Unary unary && unary.operator().equals("COLLATE"))
					? unary.operand() : term)
			.map(this::translated)
			.map(IndexPredicates::spelling)
			.collect(Collectors.toSet());
	}

	private boolean isImplied(Statement.Index index) throws SQLException {
		Expression where = index.where();
		Expression condition = this.upsert.condition();
		if (where == null || condition == null) {
			return where == null;
		}
		IndexPredicates predicates = new IndexPredicates(this.table);
		if (!isTranslated(index.terms()) && predicates.hasWholeKey(this.upsert.key())) {
			return false;
		}
		List<Expression> spellings = List.of(condition, translated(condition));
		return predicates.implies(spellings, written(where)) || predicates.implies(spellings, where);
	}

	private static Expression written(Expression stored) throws SQLException {
		return Objects.requireNonNullElse(
				StatementParser.expression(DialectRewriter.expression(StoredExpression.at(stored.place()).meant())),
				stored);
	}

	private Expression translated(Expression part) {
		return Objects.requireNonNullElse(IndexEntries.tree(this.context, StoredSql.scope(this.table), part), part);
	}

}
