package io.github.dqlite4j.jdbc.internal.translation.stored;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.analysis.Facts.Trait;
import io.github.dqlite4j.jdbc.internal.functions.SqliteTimeFunctions;
import io.github.dqlite4j.jdbc.internal.schema.EngineNames;
import io.github.dqlite4j.jdbc.internal.schema.FormlessType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.StoredDefault;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.translation.arithmetic.Intervals;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayValues;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target.Part;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target.Use;
import io.github.dqlite4j.jdbc.internal.translation.calls.SequenceCalls;
import io.github.dqlite4j.jdbc.internal.translation.dialect.DialectRewriter;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.PrintedSql;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.SqlLiterals;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.queries.Expressions;
import io.github.dqlite4j.jdbc.internal.translation.queries.StatementEnvironment;
import io.github.dqlite4j.jdbc.internal.values.Decimals;

/**
 * Translates the default of a column. The driver adds it to each INSERT as it was meant.
 * What the schema keeps is for triggers, verbatim SQL and other programs.
 * <p>
 * For a {@code TIMESTAMP}, {@code now()} becomes a {@link StoredDefault} with the clock
 * and the zone of the connection that writes. Until every member has those, it gets the
 * clock of SQLite, so that such a table can be created during an upgrade.
 *
 * @param stored gets the doubts
 * @param column the column
 */
public record DefaultSql(StoredSql stored, Table.Column column) {

	/**
	 * Return what follows DEFAULT in the schema.
	 */
	public String of(Expression value) throws SQLException {
		String sql = value.place().text();
		if (value instanceof Expression.Literal literal) {
			String converted = constant(SqlLiterals.value(literal), sql, literal.value());
			// 'now' is no constant, and each INSERT translates it
			return literal.value().strip().matches("(?i)now(\\(\\))?") ? sql : converted;
		}
		if (this.column.type().kind().isNumber() && value instanceof Expression.Unary sign
				&& sign.operand() instanceof Expression.Literal && Decimals.parse(sql) != null) {
			return constant(this.column.type().isWide() ? SqlLiterals.text(sql) : SqlLiterals.number(sql, sql), sql,
					sql);
		}
		String original = StoredDefault.original(sql);
		String meant = (original != null) ? original : DialectRewriter.expression(sql);
		Expression expression = StatementParser.expression(DialectRewriter.expression(meant));
		if (expression != null && original == null && this.column.type().array() != null) {
			Context context = StatementEnvironment
				.newStoredContext(new ElementLabels(ArrayValues.type(Value.of(this.column)).labels()), Use.DEFAULT);
			return "(" + assigned(context, expression) + ")";
		}
		boolean foreign = original == null && StoredSql.isForeign(sql, meant);
		if (expression == null || SequenceCalls.isIn(meant)) {
			return foreign ? meant : sql;
		}
		if (foreign) {
			// what no INSERT could use is refused now
			Intervals.requireNoneLeft(
					new Expressions(this.stored.context(Use.INSERTED_DEFAULT), new Scope()).of(expression).sql());
		}
		String exact = forOurEngine(expression);
		if (exact == null && !foreign) {
			return sql;
		}
		String translated = (exact != null) ? exact : portable(meant, expression, value.place());
		if (exact != null && !foreign && original == null) {
			// without the parentheses that SQLite has needed
			meant = value.bare().place().text();
		}
		return (meant.contains("*/") || meant.contains("/*")) ? "(" + translated + ")"
				: StoredDefault.of(meant, translated);
	}

	/**
	 * Convert a literal, which ADD COLUMN gives to the rows that are there. A number that
	 * is rounded keeps its original for a later type with more digits.
	 * @param text the literal without its quotes
	 */
	private String constant(Value value, String sql, String text) throws SQLException {
		if (value.is(SqlType.Kind.TEXT) && FormlessType.withoutBareNumber(this.column, text) instanceof String interval
				&& !interval.equals(text)) {
			return SqlLiterals.of(interval);
		}
		BigDecimal written = this.column.type().kind().isNumber() ? Decimals.parse(text) : null;
		// the driver would not read a number with an exponent
		boolean isReal = written != null && this.column.type().form() == StoredForm.REAL;
		String converted = ArrayValues.stored(this.stored.context(Use.LITERAL_DEFAULT),
				isReal ? SqlLiterals.text(text) : value, this.column.type(), this.column.fullName());
		BigDecimal kept = Decimals.parse(converted.replaceAll("[()']", ""));
		if (written != null && kept != null && written.compareTo(kept) != 0) {
			return StoredDefault.of(sql, converted);
		}
		return isReal ? sql : converted;
	}

	/**
	 * Return what a statement would calculate, or {@code null} if plain SQL must do or
	 * will do. A default with SQLite's own times or random values keeps their meaning.
	 */
	private @Nullable String forOurEngine(Expression expression) throws SQLException {
		if (!this.stored.statements().hasForms() || expression.walk()
			.stream()
			.anyMatch((part) -> part instanceof Expression.Call call && SqliteTimeFunctions.has(call.name()))) {
			return null;
		}
		Context context = this.stored.context(Part.DEFAULT);
		String sql = assigned(context, expression);
		// a trigger leaves its defaults to the engine
		boolean getsForm = this.column.type().form().isSimple() && !(expression instanceof Expression.Name);
		boolean needed = getsForm || StoredSql.usesSession(sql)
				|| EngineNames.firstIn(sql) != null && !context.analysis().of(expression).has(Trait.VOLATILE)
						&& expression.walk().stream().noneMatch(Expression.Name.class::isInstance);
		return (needed && !PrintedSql.has(sql, "SELECT") && context.findings().firstDoubt() == null) ? sql : null;
	}

	/**
	 * Return the default in the functions of SQLite. If it has none, other programs fail
	 * unless they give a value.
	 */
	private String portable(String meant, Expression expression, Place written) throws SQLException {
		try {
			Context context = this.stored.context(Use.DEFAULT);
			String sql = assigned(context, expression);
			this.stored.note(context, written);
			return PrintedSql.has(StoredSql.checked(context, sql), "SELECT") ? meant : sql;
		}
		catch (SQLFeatureNotSupportedException ex) {
			return meant;
		}
	}

	private String assigned(Context context, Expression expression) throws SQLException {
		return ArrayValues.stored(context, new Expressions(context, new Scope()).orArray(expression),
				this.column.type(), this.column.fullName());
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
