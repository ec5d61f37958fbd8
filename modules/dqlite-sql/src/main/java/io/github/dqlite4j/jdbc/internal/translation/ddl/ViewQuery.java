package io.github.dqlite4j.jdbc.internal.translation.ddl;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.analysis.Binding;
import io.github.dqlite4j.jdbc.internal.analysis.JoinedTables;
import io.github.dqlite4j.jdbc.internal.analysis.Namespace;
import io.github.dqlite4j.jdbc.internal.analysis.RowType;
import io.github.dqlite4j.jdbc.internal.schema.SystemTables;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.NameChange;
import io.github.dqlite4j.jdbc.internal.syntax.ColumnLabels;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.queries.StatementEnvironment;
import org.jspecify.annotations.Nullable;

/**
 * The query of a view, with its names bound to the tables as they are before a change.
 * Each method returns another text for it, and may be called once.
 * <p>
 * Where no name can be written that keeps its meaning, as in {@code NATURAL JOIN}, the
 * table goes behind a query of its present columns: {@code FROM t} becomes
 * {@code FROM (SELECT `a` AS `a`, `b` AS `b` FROM t) AS `t`}.
 */
final class ViewQuery {

	private final String sql;

	private final NameChange change;

	private final Context context;

	private final Analysis analysis;

	private final Splice text;

	/**
	 * Analyze a query.
	 * @param query the tree of a text that has nothing else
	 */
	ViewQuery(Query query, NameChange change, Catalog catalog) throws SQLException {
		this.sql = query.place().sql();
		this.change = change;
		this.context = StatementEnvironment.newStoredContext(catalog, Target.Use.VIEW);
		this.analysis = this.context.analysis();
		this.text = new Splice(new Place(this.sql, 0, this.sql.length()));
		this.context.byPostgresRules(() -> {
			this.analysis.add(query, Namespace.empty());
			return Value.untyped(this.sql);
		});
	}

	/**
	 * Return the text in which no star can get other columns: {@code SELECT * FROM t}
	 * becomes {@code SELECT `a`, `b` FROM t}.
	 * @param marked whether the view follows the rules of PostgreSQL. Those of SQLite
	 * give the shared columns of a join another place
	 */
	String withListedStars(boolean marked) throws SQLException {
		List<Query.Source> wrapped = new ArrayList<>();
		for (Query.Select select : selects().filter(this::showsColumns).toList()) {
			for (Query.Item item : select.items().stream().filter((each) -> each.expression() == null).toList()) {
				JoinedTables.Star star = this.analysis.of(select).names().star(item.name());
				List<Query.Source> growing = new ArrayList<>();
				for (Binding.Column column : star.columns()) {
					Query.Source source = column.table().source();
					if (source != null && mayGrow(source)) {
						growing.add(source);
					}
				}
				String list = (growing.isEmpty() || !marked && shared(select).findAny().isPresent()) ? null
						: list(star);
				if (list != null) {
					this.text.put(item.place(), list);
				}
				else {
					wrapped.addAll(growing);
				}
			}
		}
		return wrap(wrapped);
	}

	/**
	 * The columns of a query behind EXISTS are never seen.
	 */
	private boolean showsColumns(Query.Select select) {
		return this.analysis.expressions()
			.stream()
			.noneMatch((each) -> each instanceof Expression.Subquery rows && rows.exists()
					&& rows.query().parts().size() == 1 && rows.query().parts().get(0) == select);
	}

	/**
	 * Return whether a source is a table or view that may get more columns. The engine
	 * names a calculated column without an alias by its text, which a rename changes. So
	 * a view that has one is only listed when it does get more.
	 */
	private boolean mayGrow(Query.Source source) throws SQLException {
		Table table = stored(source);
		RowType row = this.analysis.of(source).row();
		return table != null && row.complete() && !SystemTables.isDefinedBy(table.sql())
				&& (isChanged(source) || row.fields().stream().allMatch((field) -> field.label() == null));
	}

	/**
	 * Return the columns of a star, or {@code null} if one of them has no name to go by.
	 */
	private @Nullable String list(JoinedTables.Star star) throws SQLException {
		StringJoiner list = new StringJoiner(", ");
		for (Binding.Column column : star.columns()) {
			Query.Source source = Objects.requireNonNull(column.table().source());
			long namesakes = star.columns()
				.stream()
				.filter((other) -> other.name().equalsIgnoreCase(column.name())
						&& (other.table().source() == source || !column.needsTable()))
				.count();
			boolean calculated = column.table().row().fields().get(column.index()).label() != null;
			if (namesakes > 1 || calculated && !mayGrow(source)) {
				return null;
			}
			list.add((column.needsTable() ? Quoting.identifier(column.table().name()) + "." : "")
					+ item(column.name(), label(source, column.index()), false));
		}
		return star.complete() ? list.toString() : null;
	}

	private static String item(String name, String label, boolean aliased) {
		boolean same = name.equalsIgnoreCase(label);
		return Quoting.identifier(same ? label : name) + ((same && !aliased) ? "" : " AS " + Quoting.identifier(label));
	}

	/**
	 * Return what PostgreSQL calls a column of a source.
	 */
	private String label(Query.Source source, int index) throws SQLException {
		RowType row = this.analysis.of(source).row();
		Table table = row.table();
		if (table != null) {
			return table.label(table.columns().get(index));
		}
		Query query = namingQuery(source);
		if (query != null && query.parts().get(0) instanceof Query.Select select) {
			int rest = index;
			for (Query.Item item : select.items()) {
				List<Binding.Column> star = (item.expression() != null) ? null
						: this.analysis.of(select).names().star(item.name()).columns();
				if (rest < ((star != null) ? star.size() : 1)) {
					return (star == null) ? ColumnLabels.of(item)
							: label(Objects.requireNonNull(star.get(rest).table().source()), star.get(rest).index());
				}
				rest -= (star != null) ? star.size() : 1;
			}
		}
		return row.fields().get(index).name();
	}

	/**
	 * Return the query that gives the columns of a source their names, if one does.
	 */
	private @Nullable Query namingQuery(Query.Source source) throws SQLException {
		Query.CommonTable common = commonTable(source);
		if (common != null) {
			return common.columns().isEmpty() ? common.query() : null;
		}
		Table table = stored(source);
		Statement.Derived view = (table != null) ? table.view() : null;
		return (view == null) ? source.query() : view.columns().isEmpty() ? view.query() : null;
	}

	/**
	 * Return the text in which each name means the same column after the change, and each
	 * result has the same name. Before {@code a} is renamed, {@code SELECT a FROM t}
	 * becomes {@code SELECT `t`.a AS `a` FROM t}.
	 */
	String withFixedNames() throws SQLException {
		Splice fixed = this.text.copy();
		boolean fixable = selects().noneMatch(this::joinsByChangedName);
		for (Expression.Name name : names()) {
			if (name.qualifier() == null && this.change.affects(name.name())) {
				String reference = reference(name);
				fixable &= reference != null;
				fixed.put(name, Objects.requireNonNullElse(reference, ""));
			}
		}
		for (Query.Item item : selects().flatMap((select) -> select.items().stream()).toList()) {
			if (item.expression() != null && item.name() == null && this.change.renames(ColumnLabels.of(item))) {
				fixed.put(item.place().behind(), " AS " + Quoting.identifier(ColumnLabels.of(item)));
			}
		}
		return fixable ? fixed.text() : wrap(changedSources());
	}

	private boolean joinsByChangedName(Query.Select select) {
		List<Query.Source> sources = withParentheses(select.from()).toList();
		return sources.stream().anyMatch((source) -> source.join().words().contains("NATURAL"))
				&& sources.stream().anyMatch(this::isChanged) || shared(select).anyMatch(this.change::affects);
	}

	/**
	 * Return the names of the columns of USING and NATURAL.
	 */
	private Stream<String> shared(Query.Select select) {
		return withParentheses(select.from()).flatMap((source) -> this.analysis.of(source).join().shared().stream())
			.map((shared) -> shared.right().name());
	}

	private static Stream<Query.Source> withParentheses(Query.From from) {
		return from.sources()
			.stream()
			.flatMap((source) -> (source.nested() == null) ? Stream.of(source)
					: Stream.concat(Stream.of(source), withParentheses(source.nested())));
	}

	/**
	 * Return a spelling of a name that no other column can take over, or {@code null}.
	 */
	private @Nullable String reference(Expression.Name name) {
		Binding binding = this.analysis.binding(name);
		if (binding instanceof Binding.Column column && !column.table().name().isEmpty()
				&& column.name().equalsIgnoreCase(name.name())) {
			return Quoting.identifier(column.table().name()) + "." + name.place().text();
		}
		if (binding instanceof Binding.ResultColumn result
				&& selects().anyMatch((select) -> select.groups().contains(name))) {
			return Integer.toString(result.index() + 1);
		}
		return null;
	}

	/**
	 * Return the result of {@link #withFixedNames} with the new name. A table keeps its
	 * old one as an alias.
	 */
	String withNewName() throws SQLException {
		String newName = Quoting.identifier(Objects.requireNonNull(this.change.newName()));
		for (Query.Source source : this.change.renamesTable() ? changedSources() : List.<Query.Source>of()) {
			boolean hidden = this.analysis.of(source).names().commonTable(this.change.newName()) != null;
			this.text.put(source.place(), (hidden ? "main." : "") + newName + alias(source));
		}
		for (Expression.Name name : names()) {
			if (this.change.renames(name.name()) && this.analysis.binding(name) instanceof Binding.Column column
					&& isChanged(Objects.requireNonNull(column.table().source()))) {
				String qualifier = name.qualifier();
				this.text.put(name, ((qualifier != null) ? Quoting.identifier(qualifier) + "." : "") + newName);
			}
		}
		return this.text.text();
	}

	private String wrap(List<Query.Source> sources) throws SQLException {
		for (Query.Source source : sources.stream().distinct().toList()) {
			List<RowType.Field> fields = this.analysis.of(source).row().fields();
			StringJoiner list = new StringJoiner(", ", "(SELECT ", " FROM " + source.place().text() + ")");
			List<Integer> used = IntStream.range(0, fields.size())
				.filter((i) -> mayUse(fields.get(i).name()))
				.boxed()
				.toList();
			for (int i : (used.isEmpty() && !fields.isEmpty()) ? List.of(0) : used) {
				list.add(item(fields.get(i).name(), label(source, i), true));
			}
			this.text.put(source.place(), list + alias(source));
		}
		return this.text.text();
	}

	/**
	 * A column that the view does not use can still be dropped.
	 */
	private boolean mayUse(String column) {
		return names().stream()
			.anyMatch((name) -> name.name().equalsIgnoreCase(column)
					|| this.analysis.binding(name) == Binding.Unresolved.WHOLE_ROW)
				|| selects()
					.anyMatch((select) -> shared(select).anyMatch(column::equalsIgnoreCase) || showsColumns(select)
							&& select.items().stream().anyMatch((item) -> item.expression() == null));
	}

	private static String alias(Query.Source source) {
		return (source.alias() == null) ? " AS " + Quoting.identifier(source.name()) : "";
	}

	/**
	 * Return the parts of this text. The analysis also has those of other views.
	 */
	private Stream<Query.Select> selects() {
		return this.analysis.clauses(Query.Select.class)
			.stream()
			.filter((select) -> select.behindFrom().sql().equals(this.sql));
	}

	/**
	 * Return the names of columns, and the aliases in GROUP BY. An alias in ORDER BY goes
	 * before any column.
	 */
	private List<Expression.Name> names() {
		Stream<Expression> aliases = selects().flatMap((select) -> select.groups().stream())
			.filter((term) -> this.analysis.binding(term) instanceof Binding.ResultColumn);
		Stream<Expression> selected = this.analysis.clauses(Query.class)
			.stream()
			.flatMap((query) -> query.order().stream())
			.filter((term) -> this.analysis.binding(term) instanceof Binding.Column);
		return Stream.of(this.analysis.expressions().stream(), aliases, selected)
			.flatMap((terms) -> terms)
			.filter((term) -> term instanceof Expression.Name && term.place().sql().equals(this.sql))
			.map(Expression.Name.class::cast)
			.distinct()
			.toList();
	}

	private List<Query.Source> changedSources() {
		return selects().flatMap((select) -> select.from().tables()).filter(this::isChanged).toList();
	}

	private boolean isChanged(Query.Source source) {
		return isStored(source) && source.name().equalsIgnoreCase(this.change.table());
	}

	private @Nullable Table stored(Query.Source source) throws SQLException {
		return isStored(source) ? this.context.table(source.schema(), source.name()) : null;
	}

	private boolean isStored(Query.Source source) {
		return !source.name().isEmpty() && source.arguments() == null && commonTable(source) == null;
	}

	private Query.@Nullable CommonTable commonTable(Query.Source source) {
		return (source.schema() == null) ? this.analysis.of(source).names().commonTable(source.name()) : null;
	}

}
