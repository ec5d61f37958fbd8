package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.analysis.Binding;
import io.github.dqlite4j.jdbc.internal.analysis.RowType;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Limits;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.queries.JoinGraph.Condition;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * A query that takes the place of a table in FROM, and has the {@link JoinKeys} as
 * further columns. Its OFFSET keeps the engine from merging it, but also from moving
 * conditions into it. So it repeats those that concern only its table.
 */
final class KeyedCopy {

	private static final Set<String> ROW_IDS = Set.of("ROWID", "_ROWID_", "OID", "CTID");

	private static final String APART = " LIMIT -1 OFFSET 0)";

	private final Context context;

	private final Scope scope;

	private final JoinGraph graph;

	private final int table;

	private final Query.Source source;

	private final List<Query.Item> items;

	private final StringBuilder added = new StringBuilder();

	/**
	 * Create a copy without keys.
	 * @param items the result columns of the query that reads it
	 */
	KeyedCopy(Context context, Scope scope, JoinGraph graph, int table, List<Query.Item> items) {
		this.context = context;
		this.scope = scope;
		this.graph = graph;
		this.table = table;
		this.source = graph.source(table);
		this.items = items;
	}

	/**
	 * Return whether the statement means the same with the copy.
	 */
	boolean isPossible() {
		boolean star = this.items.stream().anyMatch((item) -> item.expression() == null);
		return this.graph.sources().stream().skip(star ? 0 : this.table).noneMatch((each) -> each.join().keepsRight())
				&& canStandIn();
	}

	/**
	 * Like {@link #isPossible()}, for a caller that sees to RIGHT JOIN and FULL JOIN.
	 */
	boolean canStandIn() {
		Analysis analysis = this.context.analysis();
		return analysis.of(this.source).row().fields().size() < Limits.COLUMNS / 2
				&& this.items.stream().allMatch((item) -> item.expression() != null || canList(item.name()))
				&& analysis.expressions().stream().noneMatch(this::needsStoredTable) && !hasIndexHint()
				&& !(analysis.hasWholeRow() && hasNaturalJoin());
	}

	private boolean hasNaturalJoin() {
		return this.graph.sources().stream().anyMatch((each) -> each.join().words().contains("NATURAL"));
	}

	private boolean canList(@Nullable String star) {
		List<Query.Source> sources = this.graph.sources();
		return this.scope.star(star).complete() && areDistinct(sources.stream().map(Query.Source::aliasOrName))
				&& sources.stream()
					.allMatch((each) -> !each.aliasOrName().isEmpty() && areDistinct(
							this.context.analysis().of(each).row().fields().stream().map(RowType.Field::name)));
	}

	private static boolean areDistinct(Stream<String> names) {
		return names.allMatch(new TreeSet<>(String.CASE_INSENSITIVE_ORDER)::add);
	}

	/**
	 * A query has neither {@code b.rowid} nor {@code main.b.made}.
	 */
	private boolean needsStoredTable(Expression part) {
		if (!(part instanceof Expression.Name name)
				|| name.qualifier() != null && !this.source.aliasOrName().equalsIgnoreCase(name.qualifier())) {
			return false;
		}
		return ROW_IDS.contains(name.name().toUpperCase(Locale.ROOT))
				&& !(this.context.analysis().binding(name) instanceof Binding.Column)
				|| SqlTokens.all(name.place().text()).stream().filter((token) -> token.is('.')).count() > 1;
	}

	private boolean hasIndexHint() {
		SqlTokens rest = new SqlTokens(this.source.place().sql().substring(this.source.place().end()));
		if (this.source.alias() != null) {
			rest.skip("AS");
			rest.next();
		}
		return rest.isAt("INDEXED") || rest.isAt("NOT", "INDEXED");
	}

	/**
	 * Add a column, and return its name.
	 */
	String addKey(String sql) {
		String name = this.context.newColumnName();
		this.added.append(", ").append(sql).append(" AS ").append(name);
		return name;
	}

	void put(Splice text, DeferredTests deferred) throws SQLException {
		List<String> filters = new ArrayList<>();
		for (Condition condition : this.graph.conditions()) {
			Expression test = condition.test();
			String early = (test != null && this.graph.filters(condition, this.table)) ? deferred.early(test) : null;
			if (early != null) {
				filters.add("(" + early + ")");
			}
		}
		put(text, filters, "");
	}

	/**
	 * Put the copy in the place of its table.
	 * @param further columns that are calculated from the keys, each behind a comma
	 */
	void put(Splice text, List<String> filters, String further) throws SQLException {
		String where = filters.isEmpty() ? "" : " WHERE " + String.join(" AND ", filters);
		Place place = this.source.place();
		Table stored = this.context.analysis().of(this.source).row().table();
		if (this.context.analysis().hasWholeRow() && stored != null && stored.hasRowid()
				&& text.text(place).endsWith(place.text())) {
			// by which count(b.*) tells that an outer join has found a row
			this.added.append(", _rowid_ AS _rowid_");
		}
		String name = this.source.aliasOrName().isEmpty() ? "" : " AS " + Quoting.identifier(this.source.aliasOrName());
		boolean aliased = this.source.alias() != null;
		text.wrap(place, (rows) -> {
			String copy = "(SELECT " + columns(stored) + this.added + " FROM " + rows + (aliased ? name : "") + where
					+ APART;
			return (further.isEmpty() ? copy : "(SELECT *" + further + " FROM " + copy + APART) + (aliased ? "" : name);
		});
		this.scope.expectKeys();
	}

	/**
	 * Return the columns that the statement may name. The engine does not read the
	 * others, but would spend steps on each of them in every row.
	 */
	private String columns(@Nullable Table stored) {
		if (stored == null || this.context.analysis().hasWholeRow() || hasNaturalJoin()
				|| this.items.stream().anyMatch((item) -> item.expression() == null)) {
			return "*";
		}
		List<String> words = SqlTokens.all(this.source.place().sql()).stream().map(SqlToken::name).toList();
		return stored.columns()
			.stream()
			.map(Table.Column::name)
			.filter((name) -> words.stream().anyMatch(name::equalsIgnoreCase))
			.map(Quoting::identifier)
			.collect(Collectors.joining(", "));
	}

}
