package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

import io.github.dqlite4j.jdbc.internal.analysis.Environment;
import io.github.dqlite4j.jdbc.internal.analysis.RowType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.model.Arguments;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.EarlierCtes;
import io.github.dqlite4j.jdbc.internal.translation.model.MaterializedCte;
import io.github.dqlite4j.jdbc.internal.translation.model.StoredRows;
import org.jspecify.annotations.Nullable;

/**
 * Tells the analysis of one statement about the schema, the parameters and the target.
 */
public final class StatementEnvironment implements Environment {

	private final Context context;

	private final Catalog catalog;

	/**
	 * The rules must get the very tables and views that were analyzed, even if the
	 * catalog has met a newer schema since.
	 */
	private final Map<TableName, @Nullable Table> found = new HashMap<>();

	private StatementEnvironment(Context context, Catalog catalog) {
		this.context = context;
		this.catalog = catalog;
	}

	/**
	 * Return the context of a statement, whose analysis has this environment.
	 */
	public static Context newContext(Catalog catalog, Target target, Arguments arguments) {
		return new Context(catalog, target, arguments, (context) -> new StatementEnvironment(context, catalog));
	}

	/**
	 * Return the context of a part of the schema.
	 */
	public static Context newStoredContext(Catalog catalog, Target.Use use) {
		return newContext(catalog, new Target(use), Arguments.none());
	}

	@Override
	public @Nullable Table find(@Nullable String schema, String name) throws SQLException {
		String lower = name.toLowerCase(Locale.ROOT);
		TableName key = new TableName(schema, lower);
		if (!lower.startsWith("sqlite_") && !lower.startsWith("pragma_") && !this.found.containsKey(key)) {
			this.found.put(key, this.context.timeRules().note(this.catalog.table(schema, name)));
		}
		return this.found.get(key);
	}

	@Override
	public @Nullable RowType supplied(Query.Source source, boolean inView) throws SQLException {
		EarlierCtes earlier = this.catalog.earlierParts();
		MaterializedCte rows = (earlier != null) ? earlier.results(source, inView) : null;
		if (rows != null) {
			return rows.rowType();
		}
		Table history = HistoryViews.history(this.context, source);
		if (history != null) {
			return RowType.of(history);
		}
		return Sources.isDual(this.context, source) ? new RowType(List.of(), true, null) : null;
	}

	@Override
	public @Nullable Table declaredBy(Query query) throws SQLException {
		return this.context.timeRules().note(StoredRows.declaredBy(query));
	}

	@Override
	public RowType written(Query.Source target) throws SQLException {
		return WritableView.row(this::find, find(target.schema(), target.name()));
	}

	@Override
	public String nameOf(Query.Item item) {
		return SelectList.name(item, Objects.requireNonNull(item.expression()));
	}

	@Override
	public Kind boundKind(int parameter) {
		return this.context.arguments().boundKind(parameter);
	}

	@Override
	public boolean hasPostgresRules() {
		return this.context.hasPostgresRules();
	}

	@Override
	public boolean convertsTimes() {
		return this.context.backend().convertsTimes();
	}

	@Override
	public boolean hasEnum(String name) throws SQLException {
		return !this.catalog.labels(name).isEmpty();
	}

	@Override
	public boolean checksStatement() {
		return !this.context.isDefinition();
	}

	private record TableName(@Nullable String schema, String name) {
	}

}
