package io.github.dqlite4j.jdbc.internal.translation;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.columns.Table;
import io.github.dqlite4j.jdbc.internal.stored.StoredDefault;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Parsed;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.syntax.WrittenView;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Translates the expressions of other databases in what a schema keeps. The result has
 * only the functions that any SQLite has. A text without such expressions stays as it is.
 */
public final class StoredSql {

	private static final String NOW = "strftime('%Y-%m-%d %H:%M:%f000000Z', 'now')";

	/**
	 * A CHECK may only use this clock. The end of its second is not before any time that
	 * was just taken.
	 */
	private static final String NOW_IN_CHECK = "(CURRENT_TIMESTAMP || '.999999999Z')";

	private static final Translator.Catalog NO_TABLES = (schema, name) -> null;

	private StoredSql() {
	}

	/**
	 * Return whether a definition other than a table may have something to translate.
	 */
	static boolean isForeign(String definition) throws SQLException {
		return ForeignCalls.occurIn(definition) || !StatementParser.read(definition).spellings().isEmpty()
				|| !triggerParts(definition).isEmpty();
	}

	/**
	 * Translate a CHECK, a generated column, or a term or the condition of an index.
	 * @param sql the expression
	 * @param table has its columns
	 * @throws SQLException if the functions of SQLite can't give its answer
	 */
	public static String expression(String sql, Table table) throws SQLException {
		return expression(sql, table, null);
	}

	/**
	 * Translate an expression.
	 * @param column the column that gets its value, if there is one
	 */
	static String expression(String sql, Table table, Table.@Nullable Column column) throws SQLException {
		Scope scope = new Scope();
		scope.add(table.name(), Relation.of(table));
		return expression(Context.stored(NO_TABLES, NOW_IN_CHECK), sql, scope, column);
	}

	private static String expression(Context context, String sql, Scope scope, Table.@Nullable Column column)
			throws SQLException {
		String respelled = Respelling.expression(sql);
		Expression expression = (!respelled.equals(sql) || ForeignCalls.occurIn(sql))
				? StatementParser.expression(respelled) : null;
		if (expression == null) {
			return sql;
		}
		Value value = new Expressions(context, scope).of(expression);
		return checked(context,
				(column != null) ? Coercions.stored(context, value, column.type(), column.fullName()) : value.sql());
	}

	private static String checked(Context context, String sql) throws SQLException {
		Intervals.requireNoneLeft(sql);
		if (!context.slots().isEmpty()) {
			throw Unsupported.of("The time zone of the application in a view, trigger, index or CHECK",
					"Calculate the time in the query");
		}
		return sql;
	}

	/**
	 * Translate a default. The driver adds it to each INSERT as it was meant. If SQLite
	 * can't calculate it, other programs fail unless they give a value.
	 */
	static String defaultValue(String sql, Table.Column column) throws SQLException {
		String meant = Respelling.expression(sql);
		if (StoredDefault.original(sql) != null || !ForeignCalls.occurIn(meant) && meant.equals(sql)) {
			return sql;
		}
		Expression expression = StatementParser.expression(meant);
		if (expression == null || SequenceCalls.isIn(meant)) {
			return meant;
		}
		// what no INSERT could use is refused now
		Intervals.requireNoneLeft(
				new Expressions(new Context(new Translator(NO_TABLES, true, false)), new Scope()).of(expression).sql());
		String portable = portableDefault(meant, column);
		return (meant.contains("*/") || meant.contains("/*")) ? "(" + portable + ")"
				: StoredDefault.of(meant, portable);
	}

	private static String portableDefault(String meant, Table.Column column) throws SQLException {
		try {
			String sql = expression(Context.stored(NO_TABLES, NOW), meant, new Scope(), column);
			return SqlTokens.all(sql).stream().anyMatch((token) -> token.is("SELECT")) ? meant : sql;
		}
		catch (SQLFeatureNotSupportedException ex) {
			return meant;
		}
	}

	/**
	 * Translate the definition of a view, an index or a trigger.
	 */
	static String definition(String sql, Translator.Catalog catalog) throws SQLException {
		if (!isForeign(sql)) {
			return sql;
		}
		Parsed<Statement> parsed = Respelling.statement(sql, catalog);
		String respelled = parsed.sql();
		Statement tree = parsed.tree();
		Splice text = new Splice(new Place(respelled, 0, respelled.length()));
		if (tree instanceof Statement.Derived view) {
			Context context = Context.stored(catalog, NOW);
			String portable = Rows.of(context, view.query(), new Scope())
				.write((index, value) -> DecimalSql.loose(context, value));
			text.put(view.query().place(), WrittenView.of(view.query().place().text(), checked(context, portable)));
		}
		else if (tree instanceof Statement.Index index) {
			Table table = catalog.table(null, index.table());
			for (Expression term : Stream.concat(index.terms().stream(), Stream.ofNullable(index.where())).toList()) {
				text.put(term, (table != null) ? expression(term.place().text(), table) : term.place().text());
			}
		}
		else {
			trigger(respelled, text, catalog);
		}
		return text.text();
	}

	private static void trigger(String sql, Splice text, Translator.Catalog catalog) throws SQLException {
		List<Place> parts = triggerParts(sql);
		SqlTokens tokens = new SqlTokens(sql);
		tokens.skipTo(Set.of("ON"));
		tokens.next();
		Relation row = Relation.of(parts.isEmpty() ? null : catalog.table(null, tokens.takeQualifiedName()));
		for (Place part : parts) {
			Context context = Context.stored(catalog, NOW);
			Scope scope = new Scope();
			scope.add("new", row);
			scope.add("old", row);
			Parsed<Statement> parsed = Respelling.statement(part.text(), catalog);
			if (!(parsed.tree() instanceof Statement.Unknown) && !part.text().startsWith("(")) {
				Splice translated = new Splice(new Place(parsed.sql(), 0, parsed.sql().length()));
				new Statements(context, translated, scope).translate(parsed.tree());
				text.put(part, checked(context, translated.text()));
			}
			else {
				text.put(part, expression(context, part.text(), scope, null));
			}
		}
	}

	/**
	 * Return the condition and the statements of a trigger that are foreign.
	 */
	private static List<Place> triggerParts(String sql) throws SQLException {
		SqlTokens tokens = new SqlTokens(sql);
		List<Place> parts = new ArrayList<>();
		if (!tokens.skip("CREATE", "TRIGGER") && !tokens.skip("CREATE", "TEMP", "TRIGGER")
				&& !tokens.skip("CREATE", "TEMPORARY", "TRIGGER")) {
			return parts;
		}
		tokens.skipTo(Set.of("WHEN", "BEGIN"));
		while (!tokens.isAtEnd()) {
			boolean condition = tokens.isAny(Set.of("WHEN"));
			tokens.next();
			int start = tokens.start();
			while (!tokens.isAtEnd() && !(condition ? tokens.isAny(Set.of("BEGIN")) : tokens.is(';'))) {
				tokens.next();
			}
			String part = sql.substring(start, Math.max(start, tokens.previousEnd()));
			if (ForeignCalls.occurIn(part) || (condition ? !part.equals(Respelling.expression(part))
					: !StatementParser.read(part).spellings().isEmpty())) {
				parts.add(new Place(sql, start, start + part.length()));
			}
		}
		return parts;
	}

}
