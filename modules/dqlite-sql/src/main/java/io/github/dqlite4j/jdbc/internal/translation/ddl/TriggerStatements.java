package io.github.dqlite4j.jdbc.internal.translation.ddl;

import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.analysis.Namespace;
import io.github.dqlite4j.jdbc.internal.schema.StoredExpression;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TimeTrigger;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Parsed;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Placeholders;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target.Part;
import io.github.dqlite4j.jdbc.internal.translation.dialect.DialectRewriter;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.NamedLocks;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.queries.Expressions;
import io.github.dqlite4j.jdbc.internal.translation.queries.WritableView;
import io.github.dqlite4j.jdbc.internal.translation.statements.StatementTranslator;
import io.github.dqlite4j.jdbc.internal.translation.stored.StoredSql;
import io.github.dqlite4j.jdbc.internal.translation.writes.TimeTriggerColumns;
import io.github.dqlite4j.jdbc.sql.SqlParser;

/**
 * Translates the condition and the statements of a trigger like those of the application.
 * Each becomes a {@link StoredExpression}, so a stored trigger can be translated again.
 * <p>
 * {@code UPDATE d SET n = lower(new.n)} gets {@code dqlite_lower(new.n)}.
 *
 * @param catalog the tables
 * @param stored makes the contexts, and keeps the first doubt
 */
record TriggerStatements(Catalog catalog, StoredSql stored) {

	/**
	 * Return the text to store.
	 */
	String definition(String sql, Definition.Trigger trigger) throws SQLException {
		if (trigger.head().conditional() && new DefinitionCheck(this.catalog).exists(trigger)) {
			return sql;
		}
		Table table = this.catalog.table(null, trigger.table().text());
		TimeTrigger time = TimeTrigger.of(trigger);
		if (time != null) {
			return time.definition(trigger.head().name().text(), trigger.table().text(),
					new TimeTriggerColumns(this.stored.context(Part.TRIGGER), table).time(time));
		}
		Splice text = new Splice(new Place(sql, 0, sql.length()));
		Scope rows = new Scope(Namespace.of(WritableView.row(this.catalog, table), "new", "old"));
		Expression when = trigger.when();
		if (when != null) {
			put(text, when.place(), (context, written) -> {
				Expression condition = StatementParser.expression(DialectRewriter.expression(written));
				return (condition != null) ? new Expressions(context, rows).of(condition).sql() : written;
			});
		}
		for (Place statement : trigger.statements()) {
			put(text, statement, (context, written) -> {
				Parsed<Statement> parsed = DialectRewriter.statement(written, this.catalog);
				Splice translated = new Splice(new Place(parsed.sql(), 0, parsed.sql().length()));
				new StatementTranslator(context, translated, rows).translate(parsed.tree());
				return translated.text();
			});
		}
		return text.text();
	}

	private void put(Splice text, Place part, Rule rule) throws SQLException {
		StoredExpression written = StoredExpression.at(part);
		if (written.isOutdated()) {
			throw Unsupported.of(
					"Translating " + Place.shown(part.text()) + " of a trigger again, after it was edited,",
					"Drop the trigger, and create it again as it was written");
		}
		String original = Placeholders.numbered(written.meant(), true);
		Context context = this.stored.context(Part.TRIGGER);
		String sql = this.stored.finished(context, rule.translate(context, original), part);
		requireNamedLocks(context.locks(), original);
		text.put(written.place(), StoredExpression.of(original, sql));
	}

	/**
	 * A trigger can't ask for the whole lock, and reads a view as it is stored.
	 */
	private static void requireNamedLocks(NamedLocks locks, String written) throws SQLException {
		if (locks.needsWhole() || locks.hasAnyInView()
				|| locks.replacedClauses() != SqlParser.lockingClauses(written)) {
			throw Unsupported.of("A lock whose rows or key a trigger can't tell, as in " + Place.shown(written) + ",",
					"In the trigger, lock the rows of a table by a plain query, or give an advisory lock a number or hashtext(text)");
		}
	}

	@FunctionalInterface
	private interface Rule {

		String translate(Context context, String written) throws SQLException;

	}

}
