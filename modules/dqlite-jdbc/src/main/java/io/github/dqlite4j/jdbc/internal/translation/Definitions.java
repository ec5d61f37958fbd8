package io.github.dqlite4j.jdbc.internal.translation;

import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.columns.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.columns.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Limits;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Placeholders;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.TextCasts;
import io.github.dqlite4j.jdbc.sql.GeneratedIds;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.TableDefinition;
import org.jspecify.annotations.Nullable;

/**
 * Translates the expressions in the definition of a table. They are stored, so they get
 * only the functions that any SQLite has.
 */
final class Definitions {

	private final boolean strict;

	private final Translator.Catalog catalog;

	Definitions(boolean strict, Translator.Catalog catalog) {
		this.catalog = catalog;
		this.strict = strict;
	}

	String translate(SqlStatement statement) throws SQLException {
		String sql = statement.sql();
		List<String> words = statement.words();
		int table = words.indexOf("TABLE");
		if (table < 0 || table > 2) {
			boolean checked = this.strict && statement.parameterCount() == 0 && words.get(0).equals("CREATE");
			String named = checked ? Placeholders.numbered(sql, true) : sql;
			if (statement.parameterCount() == 0 && words.get(0).equals("CREATE")) {
				String plain = StoredSql.definition(named, this.catalog);
				if (!plain.equals(named)) {
					return plain;
				}
			}
			return words.contains("VIEW") ? TextCasts.replace(named) : named;
		}
		if (words.contains("VIRTUAL") || statement.parameterCount() > 0) {
			return sql;
		}
		if (this.strict) {
			GeneratedIds.requireSupported(statement);
		}
		TableDefinition definition = TableDefinition.parse(sql);
		if (definition.columns().size() > Limits.COLUMNS) {
			// the engine refuses it
			return sql;
		}
		Table columns = new Table(sql, List.of());
		Splice text = new Splice(new Place(sql, 0, sql.length()));
		for (TableDefinition.Column declared : definition.columns()) {
			Table.Column column = columns.column(declared.name());
			if (declared.defaultValue() != null && column != null) {
				putDefault(text, place(sql, declared.defaultValue()), column);
			}
			if (declared.generated() != null) {
				put(text, place(sql, declared.generated()), columns, column);
			}
		}
		for (TableDefinition.Span check : definition.checks()) {
			put(text, place(sql, check), columns, null);
		}
		return text.text();
	}

	private static Place place(String sql, TableDefinition.Span span) {
		return new Place(sql, span.start(), span.end());
	}

	private Context context(boolean refuses) {
		return new Context(new Translator((schema, name) -> null, false, refuses));
	}

	/**
	 * ADD COLUMN gives the default to the rows that are there.
	 */
	private void putDefault(Splice text, Place place, Table.Column column) throws SQLException {
		if (StatementParser.expression(place.text()) instanceof Expression.Literal literal) {
			String sql = Coercions.stored(context(this.strict), Literals.value(literal), column.type(),
					column.fullName());
			// 'now' is no constant, and each INSERT translates it
			text.put(place, literal.value().strip().matches("(?i)now(\\(\\))?") ? place.text() : sql);
		}
		else {
			text.put(place, StoredSql.defaultValue(place.text(), column));
		}
	}

	private void put(Splice text, Place place, Table table, Table.@Nullable Column column) throws SQLException {
		String sql = Placeholders.numbered(place.text(), this.strict);
		String plain = StoredSql.expression(sql, table, column);
		Expression expression = plain.equals(sql) ? StatementParser.expression(sql) : null;
		sql = plain;
		if (expression != null) {
			Context context = context(false);
			Scope scope = new Scope();
			scope.add(table.name(), decimalsAndSpellings(table));
			Value value = new Expressions(context, scope).of(expression);
			String translated = (column != null && column.type().kind() == Kind.DECIMAL && value.is(Kind.DECIMAL))
					? Coercions.stored(context, value, column.type(), column.fullName()) : value.sql();
			sql = context.slots().isEmpty()
					? new Splice(new Place(sql, 0, sql.length())).put(expression, translated).text() : sql;
		}
		text.put(place, sql);
	}

	/**
	 * Without the node's functions, the comparison of two times would be a long text.
	 */
	private static Relation decimalsAndSpellings(Table table) {
		return new Relation(
				Relation.of(table).columns().stream().filter((column) -> !column.value().kind().isTemporal()).toList(),
				false);
	}

}
