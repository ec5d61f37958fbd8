package io.github.dqlite4j.jdbc.internal.translation.ddl;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

import io.github.dqlite4j.jdbc.internal.analysis.Namespace;
import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Parsed;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.syntax.WrittenView;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target.Use;
import io.github.dqlite4j.jdbc.internal.translation.calls.DialectCalls;
import io.github.dqlite4j.jdbc.internal.translation.dialect.DialectRewriter;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.queries.CountedRow;
import io.github.dqlite4j.jdbc.internal.translation.queries.TranslatedQuery;
import io.github.dqlite4j.jdbc.internal.translation.queries.WholeRow;
import io.github.dqlite4j.jdbc.internal.translation.queries.WritableView;
import io.github.dqlite4j.jdbc.internal.translation.stored.StoredSql;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Translates the definitions of views, indexes and triggers. {@link StoredSql} translates
 * their expressions, and keeps the first doubt.
 *
 * @param catalog the tables
 * @param stored translates the expressions
 */
record DependentObjects(Catalog catalog, StoredSql stored) {

	static boolean needsTables(Parsed<Statement> parsed) {
		Statement tree = parsed.tree();
		return tree instanceof Definition.Trigger || parsed.sql().startsWith(WrittenView.WRITABLE)
				|| tree instanceof Statement.Index || tree instanceof Statement.Derived
						&& (isForeign(parsed) || WholeRow.mayOccurIn(parsed) || mayUseLabel(parsed));
	}

	/**
	 * Return whether a view uses the name of a function like that of a column, as in
	 * {@code ORDER BY count}.
	 */
	private static boolean mayUseLabel(Parsed<Statement> view) {
		List<SqlToken> tokens = SqlTokens.all(view.sql());
		return IntStream.range(1, tokens.size())
			.filter((i) -> !tokens.get(i - 1).is("AS")
					&& (i + 1 == tokens.size() || !tokens.get(i + 1).is('(') && !tokens.get(i + 1).is("JOIN")))
			.anyMatch((i) -> Signatures.function(tokens.get(i).name().toUpperCase(Locale.ROOT)) != null);
	}

	private static boolean isForeign(Parsed<Statement> parsed) {
		return !parsed.spellings().isEmpty() || DialectCalls.occurIn(parsed.sql()) || SqlParser.hasLock(parsed.sql());
	}

	/**
	 * Translate the definition of a view, an index or a trigger.
	 */
	public String definition(String sql) throws SQLException {
		Parsed<Statement> parsed = StatementParser.read(sql);
		if (!needsTables(parsed)) {
			return sql;
		}
		if (parsed.tree() instanceof Statement.Index) {
			return IndexDefinition.translate(sql, this.catalog, this.stored);
		}
		new DefinitionCheck(this.catalog).check(parsed.tree());
		if (parsed.tree() instanceof Definition.Trigger trigger) {
			return new TriggerStatements(this.catalog, this.stored).definition(sql, trigger);
		}
		if (parsed.tree() instanceof Statement.Derived view && sql.startsWith(WrittenView.WRITABLE)) {
			return WritableView.definition(this.catalog, sql, view);
		}
		Parsed<Statement> respelled = DialectRewriter.of(parsed, this.catalog);
		Splice text = new Splice(new Place(respelled.sql(), 0, respelled.sql().length()));
		if (respelled.tree() instanceof Statement.Derived view) {
			if (SqlParser.lockingClauses(respelled.sql()) != SqlParser.lockingClauses(sql)) {
				throw Unsupported.of("In a view, a lock in a query that the driver rewrites",
						"Lock the rows of a table by a plain query");
			}
			// the statements that use a view have its doubts
			Context context = this.stored.context(Use.VIEW);
			context.analysis().add(view, Namespace.empty());
			if (!isForeign(parsed) && !context.analysis().hasWholeRow() && !context.analysis().usesLabels()
					&& context.analysis().expressions().stream().map(CountedRow::fields).allMatch(List::isEmpty)) {
				return sql;
			}
			String portable = TranslatedQuery.of(context, view.query(), new Scope())
				.write((index, value) -> DecimalSql.loose(context, value));
			text.put(view.query().place(),
					WrittenView.of(view.query().place().text(), StoredSql.checked(context, portable)));
		}
		return text.text();
	}

}
