package io.github.dqlite4j.jdbc.internal.translation.stored;

import java.sql.SQLException;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.analysis.Namespace;
import io.github.dqlite4j.jdbc.internal.analysis.RowType;
import io.github.dqlite4j.jdbc.internal.schema.StoredExpression;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Placeholders;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.translation.arithmetic.Intervals;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayValues;
import io.github.dqlite4j.jdbc.internal.translation.backend.PlainSqlite;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target.Part;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target.Use;
import io.github.dqlite4j.jdbc.internal.translation.calls.DialectCalls;
import io.github.dqlite4j.jdbc.internal.translation.dialect.DialectRewriter;
import io.github.dqlite4j.jdbc.internal.translation.model.Arguments;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.PrintedSql;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.queries.Expressions;
import io.github.dqlite4j.jdbc.internal.translation.queries.StatementEnvironment;
import io.github.dqlite4j.jdbc.sql.SqlParser;

/**
 * Translates the expressions of one definition by the rules and for the engine of the
 * connection's statements, and keeps the first {@link #doubt()}.
 * <p>
 * {@code CHECK (qty > 0)} stays as it is, and {@code CHECK (lower(name) = name)} becomes
 * a {@link StoredExpression} with {@code dqlite_lower(name) = name}.
 */
public final class StoredSql {

	private static final List<String> OF_SESSION = List.of("dqlite_session_zone", "dqlite_transaction_time",
			"dqlite_statement_time");

	private static final List<String> CLOCK_WORDS = List.of("CURRENT_TIMESTAMP", "CURRENT_DATE", "CURRENT_TIME");

	private final Catalog catalog;

	private final Target statements;

	private @Nullable Doubt doubt;

	/**
	 * Create the translator of one definition.
	 * @param statements the target of the connection's statements
	 */
	public StoredSql(Catalog catalog, Target statements) {
		this.catalog = catalog;
		this.statements = statements;
	}

	/**
	 * Return the context for one expression or statement in a part of the schema. Give
	 * what the rules make of it to {@link #finished}.
	 */
	public Context context(Part part) {
		return StatementEnvironment.newContext(this.catalog, this.statements.in(part), Arguments.none());
	}

	/**
	 * Like {@link #context(Part)}, for an expression on one row of a table.
	 */
	public Context context(Part part, Table table) {
		return StatementEnvironment.newContext(new LabelsOfColumns(table, this.catalog), this.statements.in(part),
				Arguments.none());
	}

	/**
	 * Translate an expression on one row like that of a statement.
	 * @param written as the application has written it, or the {@link StoredExpression}
	 * that it has become
	 * @param column the generated column, or {@code null}
	 * @return the text to store in place of {@code written.place()}
	 */
	public String ofRow(Part part, StoredExpression written, Table table, Table.@Nullable Column column)
			throws SQLException {
		String original = written.meant();
		String quoted = Placeholders.numbered(original, true);
		Expression expression = StatementParser.expression(DialectRewriter.expression(quoted));
		if (expression == null) {
			return quoted;
		}
		Context context = context(part, table);
		Expressions expressions = new Expressions(context, scope(table));
		Value value = (column != null) ? expressions.toStore(expression, column.type())
				: expressions.orArray(expression);
		String sql = finished(context,
				(column != null) ? ArrayValues.stored(context, value, column.type(), column.fullName()) : value.sql(),
				written.translation());
		if (part == Part.CHECK && usesSession(sql)) {
			sql = StoredExpression.UNLESS_RECHECKED + "(" + sql + ")";
		}
		return sql.equals(quoted) ? quoted : StoredExpression.of(original, sql);
	}

	/**
	 * Return what the rules have made of a text if its part of the schema can keep it,
	 * and note their doubt.
	 * @param written the text, for messages
	 */
	public String finished(Context context, String sql, Place written) throws SQLException {
		note(context, written);
		Intervals.requireNoneLeft(sql);
		Part part = context.target().part();
		String subject = switch (part) {
			case CHECK -> "a CHECK";
			case GENERATED_COLUMN -> "a generated column";
			case INDEX -> "an index";
			default -> "a trigger";
		};
		String shown = Place.shown(written.text());
		boolean lacksZone = PrintedSql.has(sql, PlainSqlite.lackOfZone());
		if (part.dependsOnlyOnRow() && (usesSession(sql) || PrintedSql.hasWord(sql, CLOCK_WORDS) || lacksZone)) {
			throw SqlErrors.syntax("The expression " + shown + " of " + subject
					+ " is not immutable: it depends on the clock, or on the time zone of the session. "
					+ "Name a zone, as in made AT TIME ZONE 'UTC'", SqlState.INVALID_OBJECT_DEFINITION);
		}
		if (lacksZone || !context.slots().isEmpty()) {
			throw Unsupported.of("On this engine, the local time in " + shown + " of " + subject,
					"Run the JVM in UTC, or use only TIMESTAMP WITH TIME ZONE there");
		}
		if (context.target().isInTable() && PrintedSql.hasWord(sql, List.of("SELECT"))) {
			throw Unsupported.of("In " + subject + ", " + shown + ", which needs a subquery,",
					"Do that in a trigger. One that checks other rows must lock them, as with FOR SHARE");
		}
		return sql;
	}

	/**
	 * Return whether SQL takes the clock or the zone from the connection that runs it.
	 */
	static boolean usesSession(String sql) {
		return PrintedSql.hasWord(sql, OF_SESSION);
	}

	static boolean isForeign(String sql, String respelled) {
		return !respelled.equals(sql) || DialectCalls.occurIn(sql) || SqlParser.hasLock(sql);
	}

	Target statements() {
		return this.statements;
	}

	/**
	 * Return the first part that may not give PostgreSQL's answer.
	 */
	public @Nullable Doubt doubt() {
		return this.doubt;
	}

	/**
	 * Note the doubt of a rule. Its place may be in a respelled copy of a part.
	 */
	public void note(Context context, Place part) {
		note(context.findings().firstDoubt(), part);
	}

	public void note(@Nullable Doubt found, Place part) {
		if (this.doubt == null && found != null) {
			int offset = found.place().sql().equals(part.text()) ? found.place().start() : 0;
			this.doubt = new Doubt(found.problem(), part.part(part.start() + offset, part.end()), found.remedy());
		}
	}

	public void forgetDoubt() {
		this.doubt = null;
	}

	/**
	 * Return the scope of an expression on one row of a table.
	 */
	public static Scope scope(Table table) {
		return new Scope(Namespace.of(RowType.of(table), table.name()));
	}

	/**
	 * Return plain SQL for a view, an index or a default, unless it would need a
	 * parameter.
	 */
	public static String checked(Context context, String sql) throws SQLException {
		Intervals.requireNoneLeft(sql);
		if (!context.slots().isEmpty()) {
			throw Unsupported.of("The time zone of the application in a view, an index or a default",
					"Calculate the time in the query");
		}
		return sql;
	}

	/**
	 * Return the context for plain SQL that does not have the rules of statements.
	 */
	public Context context(Use use) {
		return StatementEnvironment.newStoredContext((use == Use.VIEW) ? this.catalog : Catalog.NONE, use);
	}

	/**
	 * The catalog for an expression on one row. Its table may have newer labels than the
	 * schema.
	 */
	private record LabelsOfColumns(Table row, Catalog schema) implements Catalog {

		@Override
		public @Nullable Table table(@Nullable String schemaName, String name) {
			return name.equalsIgnoreCase(this.row.name()) ? this.row : null;
		}

		@Override
		public List<String> labels(String type) throws SQLException {
			for (Table.Column column : this.row.columns()) {
				if (type.equalsIgnoreCase(column.enumName()) && !column.labels().isEmpty()) {
					return column.labels();
				}
			}
			return this.schema.labels(type);
		}

		@Override
		public boolean sortsAlphabetically() throws SQLException {
			return this.schema.sortsAlphabetically();
		}

	}

}
