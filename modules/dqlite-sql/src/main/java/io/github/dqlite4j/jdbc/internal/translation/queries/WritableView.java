package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

import io.github.dqlite4j.jdbc.internal.analysis.Namespace;
import io.github.dqlite4j.jdbc.internal.analysis.RowType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.WideDecimals;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.syntax.WrittenView;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.model.Arguments;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Findings.Feature;
import io.github.dqlite4j.jdbc.internal.translation.model.Relation;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import org.jspecify.annotations.Nullable;

/**
 * A view that is written through triggers with INSTEAD OF. The engine then runs its query
 * as it is stored, and would take wide decimals for texts. So the statement and the
 * triggers get the types of its wide columns, and the query is stored like that of a
 * trigger: {@code WHERE a > 9} becomes {@code WHERE key(a) > key(9)}.
 *
 * @param relation its columns
 * @param query the query that must be stored, or {@code null} if the written one will do
 */
public record WritableView(Relation relation, @Nullable String query) {

	private static final WritableView PLAIN = new WritableView(Relation.UNKNOWN, null);

	private static WritableView of(Catalog catalog, @Nullable Table table) throws SQLException {
		Statement.Derived view = (table != null) ? table.view() : null;
		if (view == null) {
			return PLAIN;
		}
		List<Table.Column> read = new ArrayList<>();
		Context context = StatementEnvironment.newContext((schema, name) -> {
			Table found = catalog.table(schema, name);
			read.addAll((found != null) ? found.columns() : List.of());
			// a later index must not change the translation
			return (found != null && found.view() == null) ? new Table(found.sql(), List.of()) : found;
		}, new Target(Target.Use.TRIGGER), Arguments.none());
		context.locks().setInView(true);
		try {
			context.analysis().add(view.query(), Namespace.empty());
			if (read.stream().noneMatch((column) -> column.type().isWide())) {
				return PLAIN;
			}
			TranslatedQuery rows = TranslatedQuery.of(context, view.query(), new Scope());
			String sql = rows.write((index, value) -> value.isWide() ? value.sql() : DecimalSql.loose(context, value));
			return new WritableView(rows.relation().named(view.columns()),
					(context.findings().has(Feature.WIDE_DECIMAL)) ? WrittenView.of(view.query().place().text(), sql)
							: null);
		}
		catch (SQLSyntaxErrorException | SQLFeatureNotSupportedException ex) {
			// the view is not translated, so the engine judges it
			return PLAIN;
		}
	}

	/**
	 * Return the columns that a write or a trigger sees of a table or view.
	 */
	public static RowType row(Catalog catalog, @Nullable Table table) throws SQLException {
		Table typed = typed(catalog, table);
		return (typed == table) ? RowType.of(table) : RowType.of(typed).only(SqlType::isWide);
	}

	/**
	 * Return a view with wide columns as a table in which only these have a type, and
	 * anything else as it is.
	 */
	public static @Nullable Table typed(Catalog catalog, @Nullable Table table) throws SQLException {
		WritableView view = of(catalog, table);
		if (table == null || table.view() == null || !view.hasWideColumn() || !view.relation.complete()) {
			return table;
		}
		String name = Quoting.name(table.view().written().head().name().text());
		StringJoiner sql = new StringJoiner(", ", "CREATE TABLE " + name + " (", ") WITHOUT ROWID");
		view.relation.columns().forEach((column) -> sql.add(declaration(column)));
		return new Table(sql.toString(), List.of());
	}

	private static String declaration(Relation.Output column) {
		Value value = column.value();
		String type = !value.isWide() ? ""
				: (value.column() != null) ? value.column().declaredType() : WideDecimals.TYPE;
		return Quoting.name(column.name()) + " " + type
				+ (value.type().isTrimmed() ? " " + WideDecimals.trimCheck(column.name()) : "");
	}

	private boolean hasWideColumn() {
		return this.relation.columns().stream().anyMatch((column) -> column.value().isWide());
	}

	/**
	 * Translate a stored definition that is marked as {@link WrittenView#WRITABLE}.
	 */
	public static String definition(Catalog catalog, String sql, Statement.Derived stored) throws SQLException {
		String query = of(catalog, new Table(sql, List.of())).query;
		return (query == null) ? sql : WrittenView.head(sql, stored).replace(WrittenView.WRITABLE, "CREATE VIEW ")
				+ WrittenView.FOR_TRIGGERS + query;
	}

	/**
	 * Refuse to translate a stored query a second time, after verbatim SQL has renamed
	 * something in it.
	 */
	static void requireWrittenQuery(Query.Source source, @Nullable Table table) throws SQLException {
		Statement.Derived view = (table != null) ? table.view() : null;
		if (view != null && view.query().place().sql().contains(WrittenView.FOR_TRIGGERS)) {
			throw Unsupported.of("The view " + source.name() + " with wide decimals after a verbatim RENAME",
					"Define it again with CREATE OR REPLACE VIEW");
		}
	}

	/**
	 * Doubt an UPDATE or DELETE of a view whose stored query does not fit its tables.
	 */
	public static void check(Context context, Query.Source target, @Nullable Table table) throws SQLException {
		WritableView view = of(context::table, table);
		Statement.Derived written = (table != null) ? table.view() : null;
		if (written != null
				&& (SqlParser.hasLock(written.query().place().text()) || WrittenView.hasOutdatedLock(written))) {
			context.locks().noteLockOfStoredView("A change of the view " + target.name() + ", which has a lock");
		}
		if (table != null && view.query != null && !table.sql().endsWith(view.query)
				|| view.hasWideColumn() && !view.relation.complete()) {
			context.findings()
				.doubt("Changing the view " + target.name() + " would compare its long decimals as texts",
						target.place(),
						"change its table, or create the view again with listed columns and a trigger INSTEAD OF");
		}
	}

}
