package io.github.dqlite4j.jdbc.internal.translation.ddl;

import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.analysis.Facts;
import io.github.dqlite4j.jdbc.internal.analysis.Namespace;
import io.github.dqlite4j.jdbc.internal.analysis.RowType;
import io.github.dqlite4j.jdbc.internal.functions.TextSql;
import io.github.dqlite4j.jdbc.internal.schema.FormlessType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredExpression;
import io.github.dqlite4j.jdbc.internal.schema.StoredValues;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Identifier;
import io.github.dqlite4j.jdbc.internal.syntax.Limits;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.dialect.DialectRewriter;
import io.github.dqlite4j.jdbc.internal.translation.model.Arguments;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.queries.Expressions;
import io.github.dqlite4j.jdbc.internal.translation.queries.StatementEnvironment;
import io.github.dqlite4j.jdbc.internal.translation.queries.WritableView;

/**
 * Gives the expressions of a new table, index or trigger the checks of a statement, so
 * {@code CHECK (made > 1900000000)} is refused like that condition in a query.
 * <p>
 * What exists already is not checked. A script with IF NOT EXISTS may repeat at each
 * start what an earlier release has accepted, and ALTER TABLE translates stored triggers
 * again.
 *
 * @param catalog the tables
 */
record DefinitionCheck(Catalog catalog) {

	/**
	 * Check a table, an index or a trigger. A view is checked when it is created.
	 */
	void check(Statement tree) throws SQLException {
		try {
			if (tree instanceof TableDefinition table) {
				part(table, null);
			}
			else if (tree instanceof Statement.Index index) {
				index(index);
			}
			else if (tree instanceof Definition.Trigger trigger) {
				trigger(trigger);
			}
		}
		catch (SQLException ex) {
			// this is only asked now, so that a new table needs no round trip for it
			if (!exists(tree)) {
				throw ex;
			}
		}
	}

	/**
	 * Return whether there is a table, an index or a trigger with the name of a
	 * definition.
	 */
	boolean exists(Statement tree) throws SQLException {
		if (tree instanceof TableDefinition table) {
			return this.catalog.table(table.isTemporary() ? "temp" : "main", table.name()) != null;
		}
		if (tree instanceof Statement.Index index) {
			Table table = this.catalog.table(null, index.table());
			return table != null
					&& table.indexes().stream().anyMatch((old) -> old.name().equalsIgnoreCase(index.name()));
		}
		if (tree instanceof Definition.Trigger trigger) {
			Table table = this.catalog.table(null, trigger.table().text());
			// SQLite stores the name right after these words
			return table != null && table.otherTriggers()
				.stream()
				.map((old) -> Identifier.parse(old.substring("CREATE TRIGGER".length())).text())
				.anyMatch(trigger.head().name().text()::equalsIgnoreCase);
		}
		return false;
	}

	/**
	 * Check columns and constraints.
	 * @param whole has the columns that the tree lacks
	 */
	void part(TableDefinition definition, @Nullable Table whole) throws SQLException {
		// the engine refuses more columns
		if (definition.isVirtual() || definition.columns().size() > Limits.COLUMNS) {
			return;
		}
		Table table = new Table(definition, whole);
		Namespace row = Namespace.of(RowType.of(table), table.name());
		for (TableDefinition.Column declared : definition.columns()) {
			Table.Column column = Objects.requireNonNull(table.column(declared.name()));
			String given = column.defaultValue();
			// the driver has written uuidv7() as SQL that builds its text
			if (given != null && !given.contains(TextSql.ORDERED_UUID)) {
				value(given, column, Namespace.empty());
			}
			Expression generated = declared.generated();
			if (generated != null) {
				value(StoredExpression.at(generated.place()).meant(), column, row);
			}
		}
		for (List<String> key : table.keys()) {
			for (String name : key) {
				requireOneSpelling(table.column(name));
			}
		}
		List<Place> ofTypes = DdlTranslator.checksOfTypes(definition);
		for (Expression check : definition.checks()) {
			if (!ofTypes.contains(check.place())) {
				condition(check, row);
			}
		}
	}

	/**
	 * The terms only matter for ranges. A query has the same checks, and NULLS NOT
	 * DISTINCT mixes types on purpose.
	 */
	private void index(Statement.Index index) throws SQLException {
		Table table = this.catalog.table(null, index.table());
		if (table == null) {
			return;
		}
		for (Table.Column column : index.unique() ? table.columns() : List.<Table.Column>of()) {
			if (index.terms().stream().anyMatch((term) -> term.uses(column.name()))) {
				requireOneSpelling(column);
			}
		}
		Expression where = index.where();
		if (where != null) {
			condition(where, Namespace.of(RowType.of(table), table.name()));
		}
	}

	private void trigger(Definition.Trigger trigger) throws SQLException {
		Namespace rows = Namespace.of(WritableView.row(this.catalog, this.catalog.table(null, trigger.table().text())),
				"new", "old");
		Expression when = trigger.when();
		if (when != null) {
			condition(when, rows);
		}
		for (Place part : trigger.statements()) {
			context().analysis().add(DialectRewriter.statement(part.text(), this.catalog).tree(), rows);
		}
	}

	private static void requireOneSpelling(Table.@Nullable Column column) throws SQLException {
		if (column != null && FormlessType.of(column) instanceof FormlessType type) {
			throw type.refusal("A unique key with", column.fullName());
		}
	}

	private void value(String sql, Table.Column column, Namespace names) throws SQLException {
		Expression value = StatementParser.expression(DialectRewriter.expression(sql));
		if (value != null) {
			context().analysis().addValue(value, column, names);
		}
	}

	private void condition(Expression written, Namespace names) throws SQLException {
		Expression condition = StatementParser
			.expression(DialectRewriter.expression(StoredExpression.at(written.place()).meant()));
		if (condition == null) {
			return;
		}
		Context context = context();
		context.analysis().addCondition(condition, names);
		for (Expression part : condition.walk()) {
			if (hasLiteralToConvert(context.analysis(), part)) {
				convertLiterals(context, part, names);
			}
		}
	}

	private static boolean hasLiteralToConvert(Analysis analysis, Expression test) {
		List<Facts> operands = Expression.operands(test).stream().map(analysis::of).toList();
		return analysis.of(test).type().kind() == Kind.BOOLEAN
				&& operands.stream().anyMatch((each) -> each.operand().literal() instanceof String)
				&& operands.stream()
					.map((each) -> each.type().kind())
					.anyMatch((kind) -> kind.isTemporal() || StoredValues.hasSpellings(kind));
	}

	/**
	 * The rules of a statement refuse the literal in {@code due > 'soon'}, which stored
	 * SQL would keep as it is.
	 */
	private static void convertLiterals(Context context, Expression test, Namespace names) throws SQLException {
		try {
			new Expressions(context, new Scope(names)).of(test);
		}
		catch (SQLException ex) {
			// all else is for the rules of the definition to decide
			if (ex instanceof SQLDataException) {
				throw ex;
			}
		}
	}

	private Context context() {
		return StatementEnvironment.newContext(this.catalog, Target.ofStatements(true), Arguments.none());
	}

}
