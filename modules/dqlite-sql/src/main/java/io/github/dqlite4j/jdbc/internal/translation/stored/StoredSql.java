package io.github.dqlite4j.jdbc.internal.translation.stored;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.analysis.Namespace;
import io.github.dqlite4j.jdbc.internal.analysis.RowType;
import io.github.dqlite4j.jdbc.internal.schema.DecimalTexts;
import io.github.dqlite4j.jdbc.internal.schema.StoredDefault;
import io.github.dqlite4j.jdbc.internal.schema.StoredExpression;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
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
import io.github.dqlite4j.jdbc.internal.translation.calls.SequenceCalls;
import io.github.dqlite4j.jdbc.internal.translation.dialect.DialectRewriter;
import io.github.dqlite4j.jdbc.internal.translation.model.Arguments;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Findings.Feature;
import io.github.dqlite4j.jdbc.internal.translation.model.PrintedSql;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.SqlLiterals;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.numbers.StoredDecimals;
import io.github.dqlite4j.jdbc.internal.translation.queries.Expressions;
import io.github.dqlite4j.jdbc.internal.translation.queries.StatementEnvironment;
import io.github.dqlite4j.jdbc.internal.translation.text.CaseFolding;
import io.github.dqlite4j.jdbc.internal.values.Decimals;
import io.github.dqlite4j.jdbc.internal.values.Floats;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Translates the expressions that a schema keeps. The result has only the functions that
 * any SQLite has. Most that have no spelling of another database stay as they are, and
 * are only checked for a {@link #doubt()}.
 * <p>
 * For a {@code NUMERIC(9,2)}, {@code GENERATED ALWAYS AS (p * 2)} becomes
 * {@code GENERATED ALWAYS AS (round((p) * (2), 2))}.
 */
public final class StoredSql {

	private static final List<String> OF_SESSION = List.of("dqlite_session_zone", "dqlite_transaction_time",
			"dqlite_statement_time");

	private static final List<String> CLOCK_WORDS = List.of("CURRENT_TIMESTAMP", "CURRENT_DATE", "CURRENT_TIME");

	private final Catalog catalog;

	private final Target statements;

	private @Nullable Doubt doubt;

	private boolean repeats;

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
		if (part == Part.CHECK && usesAny(sql, OF_SESSION)) {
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
		if (part.dependsOnlyOnRow()
				&& (usesAny(sql, OF_SESSION) || usesAny(sql, CLOCK_WORDS) || PlainSqlite.lacksZone(sql))) {
			throw SqlErrors.syntax("The expression " + shown + " of " + subject
					+ " is not immutable: it depends on the clock, or on the time zone of the session. "
					+ "Name a zone, as in made AT TIME ZONE 'UTC'", SqlState.INVALID_OBJECT_DEFINITION);
		}
		if (PlainSqlite.lacksZone(sql) || !context.slots().isEmpty()) {
			throw Unsupported.of("On this engine, the local time in " + shown + " of " + subject,
					"Run the JVM in UTC, or use only TIMESTAMP WITH TIME ZONE there");
		}
		if (context.target().isInTable() && usesAny(sql, List.of("SELECT"))) {
			throw Unsupported.of("In " + subject + ", " + shown + ", which needs a subquery,", "Do that in a trigger");
		}
		return sql;
	}

	private static boolean usesAny(String sql, List<String> words) {
		return SqlTokens.all(sql).stream().anyMatch((token) -> words.stream().anyMatch(token::is));
	}

	/**
	 * Note that the definition is stored already, and is translated again for another
	 * type.
	 */
	public void repeat() {
		this.repeats = true;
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

	/**
	 * Note a comparison of a boolean with a text that an index keeps as it is.
	 */
	public void noteBooleanAsText(Expression part, Table table) throws SQLException {
		this.doubt = (this.doubt != null) ? this.doubt : new StoredMeaning(table).booleanAsText(part);
	}

	public void forgetDoubt() {
		this.doubt = null;
	}

	public static boolean isForeign(String sql, String respelled) {
		return !respelled.equals(sql) || DialectCalls.occurIn(sql) || SqlParser.hasLock(sql);
	}

	/**
	 * Translate an expression that SQLite would calculate in another way.
	 * @return {@code null} if it is left to the other rules
	 */
	private @Nullable String exact(Context context, String sql, Place part, Table table, Table.@Nullable Column column)
			throws SQLException {
		String respelled = DialectRewriter.expression(sql);
		Expression expression = StatementParser.expression(respelled);
		Doubt difference = (expression != null) ? new StoredMeaning(table).in(expression) : null;
		boolean foreign = isForeign(sql, respelled);
		if (expression == null || difference == null
				|| foreign && expression.walk().stream().noneMatch(Expression.Like.class::isInstance)) {
			return null;
		}
		Value value = context.byPostgresRules(() -> new Expressions(context, scope(table)).of(expression));
		return stored(context, value, part, column);
	}

	/**
	 * Return the scope of an expression on one row of a table.
	 */
	public static Scope scope(Table table) {
		return scope(table.name(), RowType.of(table));
	}

	private static Scope scope(String name, RowType columns) {
		return new Scope(Namespace.of(columns, name));
	}

	/**
	 * Translate an expression if it has a spelling or a function of another database.
	 */
	private String foreign(Context context, String sql, Place part, Scope scope, Table.@Nullable Column column)
			throws SQLException {
		String respelled = DialectRewriter.expression(sql);
		Expression expression = isForeign(sql, respelled) ? StatementParser.expression(respelled) : null;
		if (expression == null) {
			return sql;
		}
		return stored(context, new Expressions(context, scope).orArray(expression), part, column);
	}

	private String stored(Context context, Value value, Place part, Table.@Nullable Column column) throws SQLException {
		String translated = (column != null) ? ArrayValues.stored(context, value, column.type(), column.fullName())
				: value.sql();
		note(context, part);
		return checked(context, translated);
	}

	public static String checked(Context context, String sql) throws SQLException {
		Intervals.requireNoneLeft(sql);
		CaseFolding.warnOfGuards(sql);
		if (!context.slots().isEmpty()) {
			throw Unsupported.of("The time zone of the application in a view, trigger, index or CHECK",
					"Calculate the time in the query");
		}
		return sql;
	}

	/**
	 * Translate a default. The driver adds one that is calculated to each INSERT as it
	 * was meant. If SQLite can't calculate it, other programs fail unless they give a
	 * value.
	 */
	public String defaultValue(Expression value, Table.Column column) throws SQLException {
		String sql = value.place().text();
		String number = (value instanceof Expression.Literal literal) ? literal.value() : sql;
		if (column.type().form() == StoredForm.REAL && Decimals.parse(number) instanceof BigDecimal written) {
			double real = (Double) Floats.real(number, column.fullName());
			return (new BigDecimal(real).compareTo(written) == 0) ? sql : StoredDefault.of(sql, Floats.literal(real));
		}
		if (value instanceof Expression.Literal literal) {
			String converted = constant(SqlLiterals.value(literal), literal.value(), column);
			// 'now' is no constant, and each INSERT translates it
			return literal.value().strip().matches("(?i)now(\\(\\))?") ? sql : converted;
		}
		if (column.type().kind().isNumber() && value instanceof Expression.Unary sign
				&& sign.operand() instanceof Expression.Literal && Decimals.parse(sql) != null) {
			return constant(column.type().isWide() ? SqlLiterals.text(sql) : SqlLiterals.number(sql, sql), sql, column);
		}
		String meant = DialectRewriter.expression(sql);
		Expression array = (column.type().array() != null) ? StatementParser.expression(meant) : null;
		if (array != null) {
			Context context = StatementEnvironment
				.newStoredContext(new ElementLabels(ArrayValues.type(Value.of(column)).labels()), Use.DEFAULT);
			Value given = new Expressions(context, new Scope()).orArray(array);
			return "(" + ArrayValues.stored(context, given, column.type(), column.fullName()) + ")";
		}
		if (StoredDefault.original(sql) != null || !isForeign(sql, meant)) {
			return sql;
		}
		Expression expression = StatementParser.expression(meant);
		if (expression == null || SequenceCalls.isIn(meant)) {
			return meant;
		}
		// what no INSERT could use is refused now
		Intervals.requireNoneLeft(new Expressions(context(Use.INSERTED_DEFAULT), new Scope()).of(expression).sql());
		String portable = portableDefault(meant, value.place(), column);
		return (meant.contains("*/") || meant.contains("/*")) ? "(" + portable + ")"
				: StoredDefault.of(meant, portable);
	}

	/**
	 * Convert a default, which ADD COLUMN gives to the rows that are there. A number that
	 * is rounded keeps its original for a later type with more digits.
	 */
	private String constant(Value value, String text, Table.Column column) throws SQLException {
		String converted = ArrayValues.stored(context(Use.LITERAL_DEFAULT), value, column.type(), column.fullName());
		BigDecimal written = column.type().kind().isNumber() ? Decimals.parse(text) : null;
		BigDecimal stored = Decimals.parse(converted.replaceAll("[()']", ""));
		return (written != null && stored != null && written.compareTo(stored) != 0)
				? StoredExpression.of(text.strip(), converted) : converted;
	}

	private String portableDefault(String meant, Place part, Table.Column column) throws SQLException {
		try {
			String sql = foreign(context(Use.DEFAULT), meant, part, new Scope(), column);
			return PrintedSql.has(sql, "SELECT") ? meant : sql;
		}
		catch (SQLFeatureNotSupportedException ex) {
			return meant;
		}
	}

	public String ofIndex(Expression expression, Table table, boolean unique, boolean isCondition) throws SQLException {
		String written = expression.place().text();
		Expression wide = ((unique || isCondition) && StoredDecimals.occurIn(expression, table))
				? StatementParser.expression(DialectRewriter.expression(written)) : null;
		if (wide != null) {
			Context context = context(Use.INDEX);
			Value value = new Expressions(context, scope(table)).of(wide);
			return stored(context, value.isWide() ? value.withSql(DecimalTexts.trimmed(value.sql())) : value,
					expression.place(), null);
		}
		StoredMeaning meaning = new StoredMeaning(table);
		// what is translated as a whole gets its booleans that way
		boolean whole = isForeign(written, DialectRewriter.expression(written))
				|| unique && meaning.in(expression) != null;
		String sql = whole ? written : meaning.withBooleans(expression);
		Place part = sql.equals(written) ? expression.place() : new Place(sql, 0, sql.length());
		String exact = unique ? exact(context(Use.INDEX), part.text(), part, table, null) : null;
		return (exact != null) ? exact : condition(context(Use.INDEX), part, scope(table));
	}

	/**
	 * Translate an expression of an index or a trigger if it is foreign, and check it if
	 * not.
	 */
	public String condition(Context context, Place part, Scope scope) throws SQLException {
		String sql = part.text();
		if (isForeign(sql, DialectRewriter.expression(sql))) {
			return foreign(context, sql, part, scope, null);
		}
		Expression expression = StatementParser.expression(sql);
		if (expression != null) {
			boolean needed = check(context, part, () -> new Expressions(context, scope).of(expression));
			if (needed && context.target().runsOnWrites()
					|| context.isTrigger() && context.findings().firstDoubt() == null) {
				return stored(context, new Expressions(context, scope).of(expression), part, null);
			}
		}
		return sql;
	}

	/**
	 * Apply the rules to a part in the spelling of SQLite, and note their doubts. What a
	 * rule refuses is one too.
	 * @return whether the result must be stored even with a doubt, because SQLite would
	 * take wide decimals for texts
	 */
	public boolean check(Context context, Place part, Trial rules) throws SQLException {
		boolean needed = false;
		context.findings().leaveAsWritten();
		try {
			rules.run();
			needed = context.findings().has(Feature.WIDE_DECIMAL) && context.slots().isEmpty();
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
		note(context, part);
		return needed;
	}

	public Context context(Use use) {
		boolean readsTables = use == Use.VIEW || use == Use.TRIGGER;
		Context context = StatementEnvironment.newStoredContext(readsTables ? this.catalog : Catalog.NONE, use);
		if (this.repeats) {
			context.repeat();
		}
		return context;
	}

	/**
	 * Applies the rules to a part.
	 */
	@FunctionalInterface
	public interface Trial {

		void run() throws SQLException;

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

	/**
	 * The catalog for a default such as {@code '{ok}'::mood[]}, whose cast can only name
	 * the enum of its column.
	 */
	private record ElementLabels(List<String> ofColumn) implements Catalog {

		@Override
		public @Nullable Table table(@Nullable String schema, String name) {
			return null;
		}

		@Override
		public List<String> labels(String type) {
			return this.ofColumn;
		}

	}

}
