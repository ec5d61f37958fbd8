package io.github.dqlite4j.jdbc.internal.translation.stored;

import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.DecimalTexts;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target.Use;
import io.github.dqlite4j.jdbc.internal.translation.dialect.DialectRewriter;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Findings.Feature;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.numbers.StoredDecimals;
import io.github.dqlite4j.jdbc.internal.translation.queries.Expressions;

/**
 * Translates a term or the condition of an index that must do with the functions of
 * SQLite: on another engine, during an upgrade, or to find what an earlier release has
 * stored. So the result must keep its bytes. Most expressions stay as they are, and are
 * only checked for doubts.
 *
 * @param stored gets the doubts
 * @param table the table of the index
 */
public record PlainIndexSql(StoredSql stored, Table table) {

	/**
	 * Return the text to store.
	 */
	public String of(Expression expression, boolean unique, boolean isCondition) throws SQLException {
		StoredMeaning meaning = new StoredMeaning(this.table);
		this.stored.note(meaning.booleanAsText(expression), expression.place());
		String written = expression.place().text();
		String respelled = DialectRewriter.expression(written);
		Expression wide = ((unique || isCondition) && StoredDecimals.occurIn(expression, this.table))
				? StatementParser.expression(respelled) : null;
		if (wide != null) {
			Context context = this.stored.context(Use.INDEX);
			Value value = expressions(context).of(wide);
			return finished(context, value.isWide() ? DecimalTexts.trimmed(value.sql()) : value.sql(),
					expression.place());
		}
		// what is translated as a whole gets its booleans that way
		boolean whole = StoredSql.isForeign(written, respelled) || unique && meaning.in(expression) != null;
		String sql = whole ? written : meaning.withBooleans(expression);
		return of(sql.equals(written) ? expression.place() : new Place(sql, 0, sql.length()), unique);
	}

	private String of(Place part, boolean unique) throws SQLException {
		String respelled = DialectRewriter.expression(part.text());
		Expression expression = StatementParser.expression(respelled);
		if (expression == null) {
			return part.text();
		}
		Context context = this.stored.context(Use.INDEX);
		boolean foreign = StoredSql.isForeign(part.text(), respelled);
		if (unique && new StoredMeaning(this.table).in(expression) != null
				&& (!foreign || expression.walk().stream().anyMatch(Expression.Like.class::isInstance))) {
			return finished(context, context.byPostgresRules(() -> expressions(context).of(expression)).sql(), part);
		}
		if (foreign) {
			return finished(context, expressions(context).orArray(expression).sql(), part);
		}
		check(context, expression, part);
		return part.text();
	}

	/**
	 * Apply the rules to a part in the spelling of SQLite, and note their doubts. What a
	 * rule refuses is one too.
	 */
	private void check(Context context, Expression expression, Place part) throws SQLException {
		context.findings().leaveAsWritten();
		try {
			expressions(context).of(expression);
		}
		catch (SQLException ex) {
			context.findings()
				.doubt("A query would be refused for this (" + ex.getMessage() + ")", part,
						"write it as a query would need it");
		}
		Doubt found = context.findings().firstDoubt();
		if (found != null && context.findings().has(Feature.ARRAY)) {
			// as it is written, it would run on their JSON
			throw SqlErrors.state(found.problem() + ": " + found.remedy(), SqlState.NOT_SUPPORTED);
		}
		this.stored.note(context, part);
	}

	private Expressions expressions(Context context) {
		return new Expressions(context, StoredSql.scope(this.table));
	}

	private String finished(Context context, String sql, Place part) throws SQLException {
		this.stored.note(context, part);
		return StoredSql.checked(context, sql);
	}

}
