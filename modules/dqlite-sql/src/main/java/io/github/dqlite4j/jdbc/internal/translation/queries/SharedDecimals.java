package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.StringJoiner;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.analysis.Binding;
import io.github.dqlite4j.jdbc.internal.analysis.JoinedTables;
import io.github.dqlite4j.jdbc.internal.analysis.RowType;
import io.github.dqlite4j.jdbc.internal.schema.WideDecimals;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.Comparisons;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.FormOperands;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;

/**
 * Makes USING and NATURAL compare decimals by value where their texts may differ, as
 * {@code 1.0} and {@code 1.00} do. These joins have no place for a collation, so the
 * tables bring it along: in {@code a JOIN b USING (k)}, {@code a} becomes
 * {@code (SELECT id, k COLLATE dqlite_decimal AS k FROM a) AS a}.
 */
final class SharedDecimals {

	private SharedDecimals() {
	}

	static void put(Context context, Splice text, JoinedTables.Join join, Scope scope) throws SQLException {
		for (JoinedTables.Shared shared : join.shared()) {
			for (Binding.Column left : shared.left()) {
				giveForm(context, text, left, scope.value(shared.right()), scope);
			}
			giveForm(context, text, shared.right(), scope.value(shared.left().getFirst()), scope);
			if (shared.left().stream().anyMatch((left) -> differ(scope.value(left), scope.value(shared.right())))) {
				for (Binding.Column column : Stream.concat(shared.left().stream(), Stream.of(shared.right()))
					.toList()) {
					Value value = scope.value(column).withSql(Quoting.identifier(column.name()));
					replace(text, column, value.is(Form.DIGITS) ? Comparisons.group(context, value)
							: "CAST(" + value.sql() + " AS NUMERIC)", "");
				}
			}
		}
	}

	/**
	 * An older column is read in the form of the new one that it is joined with.
	 */
	private static void giveForm(Context context, Splice text, Binding.Column column, Value other, Scope scope)
			throws SQLException {
		String sql = FormOperands.shared(context, scope.value(column).withSql(Quoting.identifier(column.name())),
				other);
		if (sql != null) {
			replace(text, column, sql, "");
		}
	}

	private static boolean differ(Value one, Value other) {
		if (!one.is(Form.DIGITS) || !other.is(Form.DIGITS)) {
			// a column of numbers converts the text by itself
			return (one.isWide() || other.isWide()) && one.isNumber() && other.isNumber()
					&& (one.isWide() ? other : one).column() == null;
		}
		return !WideDecimals.areSpelledAlike(one.type(), other.type());
	}

	/**
	 * Read the table of a column through a query that has other SQL for it.
	 * @param end what follows the table in that query
	 */
	static void replace(Splice text, Binding.Column column, String sql, String end) throws SQLException {
		Query.Source source = column.table().source();
		RowType row = column.table().row();
		if (source == null || source.arguments() != null || !row.complete()) {
			throw Unsupported.of("USING or NATURAL with the column " + column.name() + " of this table",
					"Join with ON");
		}
		StringJoiner start = new StringJoiner(", ", "SELECT ", " FROM ");
		for (int i = 0; i < row.fields().size(); i++) {
			start.add(((i == column.index()) ? sql + " AS " : "") + Quoting.identifier(row.fields().get(i).name()));
		}
		if (source.query() != null) {
			text.wrap(source.query().place(), (query) -> start + "(" + query + ")" + end);
		}
		else {
			text.wrap(source.place(), (table) -> "(" + start + table + end + ")"
					+ ((source.alias() == null) ? " AS " + Quoting.identifier(source.name()) : ""));
		}
	}

}
