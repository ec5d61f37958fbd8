package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;

import io.github.dqlite4j.jdbc.internal.schema.SystemTables;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TableSize;
import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.WrittenView;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.model.Arguments;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.EarlierCtes;
import io.github.dqlite4j.jdbc.internal.translation.model.Relation;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The schema of one statement, with regard to the views that lack the
 * {@linkplain WrittenView#marked mark}. Such a view is older than format 7 of
 * definitions, or comes from verbatim SQL or another program. Its text does not tell
 * whether its author meant the rules of PostgreSQL or those of SQLite.
 * <p>
 * If PostgreSQL's rules refuse its query, it can only have meant SQLite's. The rules then
 * see a table in its place, so the engine runs it as it is stored. Any other one is
 * translated like a marked view, and gets a warning if {@link OtherAnswers} finds that
 * the choice may matter. Nothing is written, so copies and backups need no migration.
 */
public final class UnmarkedViews implements Catalog {

	private static final Logger logger = LoggerFactory.getLogger("io.github.dqlite4j.sql");

	private static final Set<String> warned = ConcurrentHashMap.newKeySet();

	private final Catalog stored;

	private final Target target;

	private final Map<String, Verdict> byDefinition = new HashMap<>();

	/**
	 * Has the same views, but neither warns nor has the parts of the statement.
	 */
	private final Catalog trial = new Catalog() {

		@Override
		public @Nullable Table table(@Nullable String schema, String name) throws SQLException {
			return find(schema, name).table();
		}

		@Override
		public List<String> labels(String type) throws SQLException {
			return UnmarkedViews.this.labels(type);
		}

	};

	/**
	 * Create the schema of a query or write.
	 */
	public UnmarkedViews(Catalog stored, Target target) {
		this.stored = stored;
		this.target = target;
	}

	/**
	 * Return what a user should know of a stored view, with the remedy.
	 * @return {@code null} if it has the mark, or the same rows by both rules
	 */
	public static @Nullable String notice(String view, Catalog catalog) throws SQLException {
		return new UnmarkedViews(catalog, Target.ofStatements(true)).find(null, view).notice();
	}

	@Override
	public @Nullable Table table(@Nullable String schema, String name) throws SQLException {
		Verdict verdict = find(schema, name);
		String notice = verdict.notice();
		if (notice != null) {
			warn(notice);
		}
		return verdict.table();
	}

	/**
	 * Warn of a stored view, with or without the mark, whose query would now be refused.
	 */
	public static void warnOfError(String view, String error) {
		warn("The view " + view + " has an error, and may give wrong rows (" + error
				+ "). Correct it, and create it again with CREATE OR REPLACE VIEW");
	}

	private static void warn(String notice) {
		if (warned.add(notice)) {
			logger.warn("{}. This is logged once", notice);
		}
	}

	@Override
	public List<String> labels(String type) throws SQLException {
		return this.stored.labels(type);
	}

	@Override
	public @Nullable TableSize size(Table table) throws SQLException {
		return this.stored.size(table);
	}

	@Override
	public boolean sortsAlphabetically() throws SQLException {
		return this.stored.sortsAlphabetically();
	}

	@Override
	public @Nullable EarlierCtes earlierParts() {
		return this.stored.earlierParts();
	}

	private Verdict find(@Nullable String schema, String name) throws SQLException {
		Table table = this.stored.table(schema, name);
		Statement.Derived view = (table != null) ? table.view() : null;
		if (view != null && WrittenView.isOutdated(view)) {
			return new Verdict(table,
					"The view " + name + " takes local times in UTC and decimals as doubles, because "
							+ "verbatim SQL or an earlier release has renamed one of its tables or columns. "
							+ "Create it again with CREATE OR REPLACE VIEW");
		}
		if (table == null || view == null || WrittenView.isMarked(view) || SystemTables.isDefinedBy(table.sql())) {
			return new Verdict(table, null);
		}
		// a view that reads itself finds this entry, and the engine reports the circle
		Verdict verdict = this.byDefinition.putIfAbsent(table.sql(), new Verdict(table, null));
		if (verdict == null) {
			verdict = judge(table, view);
			this.byDefinition.put(table.sql(), verdict);
		}
		return verdict;
	}

	private Verdict judge(Table table, Statement.Derived view) throws SQLException {
		String name = view.written().head().name().text();
		Context context = StatementEnvironment.newContext(this.trial, this.target, Arguments.none());
		try {
			context.analysis().addStoredView(name, view.query());
			TranslatedQuery rows = TranslatedQuery.of(context, view.query(), new Scope().ofView(name, false));
			rows.writeAsTable((index, value) -> value.sql());
			Doubt doubt = context.findings().firstDoubt();
			if (doubt != null) {
				return asStored(name, rows.relation().named(view.columns()), doubt.problem());
			}
		}
		catch (SQLException ex) {
			String state = String.valueOf(ex.getSQLState());
			if (ex.getErrorCode() == 0 && state.matches("(22|42).*")) {
				return asStored(name, Relation.UNKNOWN, String.valueOf(ex.getMessage()));
			}
			if (ex.getErrorCode() != 0 || !state.matches("(0A|54).*")) {
				throw ex;
			}
			// the driver has never run it, and its statements say why
			return new Verdict(table, null);
		}
		Set<String> reasons = OtherAnswers.in(context);
		return new Verdict(table,
				reasons.isEmpty() ? null
						: "The view " + name + " may have been written for the rules of SQLite, but follows those of "
								+ "PostgreSQL, where " + String.join("; ", reasons)
								+ ". Check its rows, and create it again with CREATE OR REPLACE VIEW");
	}

	/**
	 * The columns that it takes from a table keep their types for the rest of the
	 * statement.
	 */
	private static Verdict asStored(String name, Relation rows, String refusal) throws SQLException {
		StringJoiner columns = new StringJoiner(", ", "CREATE TABLE " + Quoting.name(name) + " (", ") WITHOUT ROWID");
		columns.setEmptyValue("CREATE VIRTUAL TABLE " + Quoting.name(name) + " USING stored_view");
		for (Relation.Output output : rows.complete() ? rows.columns() : List.<Relation.Output>of()) {
			Table.Column column = output.value().column();
			columns
				.add(Quoting.name(output.name().equalsIgnoreCase(output.label()) ? output.shownName() : output.name())
						+ " " + ((column != null) ? column.declaredType() : ""));
		}
		return new Verdict(new Table(columns.toString(), List.of()),
				"The view " + name + " runs as it is stored, by the rules of SQLite, because those of PostgreSQL "
						+ "refuse it (" + refusal + "). Correct it, and create it again with CREATE OR REPLACE VIEW");
	}

	/**
	 * What a name stands for.
	 *
	 * @param table what the rules see
	 * @param notice what a user should know of it
	 */
	private record Verdict(@Nullable Table table, @Nullable String notice) {
	}

}
