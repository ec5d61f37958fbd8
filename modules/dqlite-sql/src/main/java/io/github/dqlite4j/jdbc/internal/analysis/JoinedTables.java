package io.github.dqlite4j.jdbc.internal.analysis;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.analysis.Binding.Column;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import org.jspecify.annotations.Nullable;

/**
 * The tables of one FROM, and the columns that their joins give a star.
 */
public final class JoinedTables {

	private final List<FromItem> items = new ArrayList<>();

	/**
	 * The joins in parentheses that have an alias.
	 */
	private final Map<String, JoinedTables> joins = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	/**
	 * The columns of a star, which has those of USING and NATURAL only once.
	 */
	private final List<Column> columns = new ArrayList<>();

	/**
	 * The shared columns that may have the value of either table.
	 */
	private final Set<String> merged = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	/**
	 * Where the columns behind the last comma begin.
	 */
	private int firstJoined;

	private boolean comma;

	private boolean shares;

	private boolean reordered;

	private boolean withJsonEach;

	void add(FromItem item) {
		this.items.add(item);
		this.columns.addAll(item.columns());
	}

	/**
	 * Give all tables so far one name.
	 */
	JoinedTables as(String alias) {
		JoinedTables named = new JoinedTables();
		if (this.items.size() == 1) {
			named.add(new FromItem(alias, this.items.get(0).row(), this.items.get(0).source(), false));
		}
		else {
			named.addAll(this, this.columns);
			named.joins.put(alias, this);
		}
		return named;
	}

	@Nullable Column column(String name) {
		return this.columns.stream().filter((column) -> column.name().equalsIgnoreCase(name)).findFirst().orElse(null);
	}

	/**
	 * Add the tables on the right side of a comma or a join.
	 * @param sharedFirst whether a star begins with the shared columns, as in PostgreSQL
	 */
	Join join(JoinedTables right, Query.Join join, boolean sharedFirst) throws SQLException {
		boolean natural = join.words().contains("NATURAL");
		List<String> shared = natural ? this.columns.stream().map(Column::name).filter(right::hasColumn).toList()
				: join.using();
		if (this.withJsonEach && (!shared.isEmpty() || natural)) {
			throw Unsupported.of("USING or NATURAL behind LATERAL, unnest or a function of JSON", "Join with ON");
		}
		Join result = describe(right, join, shared);
		if (join.words().isEmpty()) {
			this.firstJoined = this.columns.size();
			this.comma = !this.items.isEmpty();
		}
		if (sharedFirst && !shared.isEmpty()) {
			List<Column> left = this.columns.subList(this.firstJoined, this.columns.size());
			List<Column> before = List.copyOf(left);
			left.sort(Comparator.comparingInt((column) -> position(column, shared)));
			this.reordered |= IntStream.range(0, left.size()).anyMatch((i) -> !left.get(i).isSame(before.get(i)));
		}
		this.shares |= !shared.isEmpty();
		if (join.keepsRight()) {
			this.merged.addAll(shared);
			this.columns.replaceAll((column) -> (position(column, shared) < shared.size())
					? either(column, right.column(column.name())) : column);
			makeNullable();
		}
		if (join.words().contains("LEFT") || join.words().contains("FULL")) {
			right.makeNullable();
		}
		result.shared().forEach(this::preferInstant);
		addAll(right, shared.isEmpty() ? right.columns
				: right.columns.stream().filter((column) -> position(column, shared) == shared.size()).toList());
		return result;
	}

	/**
	 * Return a shared column that also has the values of the right side, which may be
	 * unknown.
	 */
	private static Column either(Column left, @Nullable Column right) {
		DoubleText digits = (right != null) ? DoubleText.ofAny(List.of(left.facts(), right.facts()))
				: DoubleText.POSSIBLE;
		return new Column(left.table().with(digits), left.index(), false);
	}

	/**
	 * The shared column of a local time and an instant is an instant.
	 */
	private void preferInstant(Shared shared) {
		Column left = shared.left().get(0);
		Column right = shared.right();
		if (left.facts().type().kind() == Kind.TIMESTAMP && right.facts().type().kind() == Kind.INSTANT) {
			this.columns.replaceAll((column) -> column.isSame(left)
					? new Column(right.table().asNullable(), right.index(), false) : column);
			this.merged.add(right.name());
		}
	}

	private Join describe(JoinedTables right, Query.Join join, List<String> names) {
		boolean acrossComma = this.comma && join.keepsRight();
		List<Shared> shared = new ArrayList<>();
		for (String name : names) {
			acrossComma |= this.columns.stream()
				.limit(this.firstJoined)
				.map(Column::name)
				.anyMatch(name::equalsIgnoreCase);
			Column column = right.column(name);
			if (column != null && hasColumn(name)) {
				shared.add(new Shared(named(name), column));
			}
		}
		return new Join(acrossComma, shared);
	}

	/**
	 * Return the size of the list if it lacks the column.
	 */
	private static int position(Column column, List<String> names) {
		return (int) names.stream().takeWhile((name) -> !name.equalsIgnoreCase(column.name())).count();
	}

	private void makeNullable() {
		this.items.replaceAll(FromItem::asNullable);
		this.columns.replaceAll((column) -> new Column(column.table().asNullable(), column.index(), false));
		this.joins.values().forEach(JoinedTables::makeNullable);
	}

	private void addAll(JoinedTables other, List<Column> added) {
		this.items.addAll(other.items);
		this.columns.addAll(added);
		this.joins.putAll(other.joins);
		this.merged.addAll(other.merged);
		this.withJsonEach |= other.withJsonEach;
		// the engine has an order of its own for USING in parentheses
		this.reordered |= other.shares;
		this.shares |= other.shares;
	}

	boolean isEmpty() {
		return this.items.isEmpty();
	}

	/**
	 * Return whether FROM has nothing but one stored table.
	 */
	public boolean isOneTable() {
		return this.items.size() == 1 && this.items.get(0).row().table() != null;
	}

	/**
	 * Return whether a column is of these tables, and not of an outer query.
	 */
	public boolean contains(Column column) {
		return this.items.stream().anyMatch(column.table()::isSame);
	}

	@Nullable FromItem table(String name) {
		return this.items.stream().filter((item) -> item.name().equalsIgnoreCase(name)).findFirst().orElse(null);
	}

	/**
	 * Return whether there is a LATERAL query with an alias, or for {@code null} with
	 * any.
	 */
	boolean hasLateralQuery(@Nullable String alias) {
		return this.withJsonEach && this.items.stream()
			.anyMatch((item) -> item.isLateralQuery() && (alias == null || alias.equalsIgnoreCase(item.name())));
	}

	/**
	 * Return whether one of the tables is known to have a column.
	 */
	public boolean hasColumn(String name) {
		return !named(name).isEmpty();
	}

	/**
	 * Return the column with a name from each table that has one.
	 */
	public List<Column> named(String name) {
		List<Column> found = new ArrayList<>();
		for (FromItem item : this.items) {
			Column column = item.find(name);
			if (column != null) {
				found.add(column);
			}
		}
		return found;
	}

	/**
	 * Find a column, or return {@code null} if there certainly is none.
	 */
	@Nullable Binding find(Expression.Name name) {
		String qualifier = name.qualifier();
		JoinedTables join = (qualifier != null) ? this.joins.get(qualifier) : null;
		if (join != null) {
			Column column = join.column(name.name());
			return (column != null) ? column : Binding.Unresolved.UNCERTAIN;
		}
		Column shared = (qualifier == null && this.merged.contains(name.name())) ? column(name.name()) : null;
		if (shared != null) {
			return shared;
		}
		boolean uncertain = false;
		for (FromItem item : this.items) {
			if (qualifier == null || qualifier.equalsIgnoreCase(item.name())) {
				Column column = item.find(name.name());
				if (column != null) {
					return column;
				}
				Table table = item.row().table();
				boolean rowId = name.name().equalsIgnoreCase("ctid");
				if (table != null && (rowId || name.name().equalsIgnoreCase("tableoid"))
						&& (qualifier != null || !hasColumn(name.name()))) {
					return new Binding.SystemColumn(table, rowId);
				}
				uncertain |= qualifier != null || !item.row().complete();
			}
		}
		return uncertain ? Binding.Unresolved.UNCERTAIN : (qualifier == null) ? onlyColumn(name.name()) : null;
	}

	/**
	 * Find a calculated column of a query or view by its label, as {@code s.sum} in
	 * {@code FROM (SELECT sum(qty) FROM item) s}.
	 */
	@Nullable Column findByLabel(Expression.Name name) throws SQLException {
		List<Column> found = ((name.qualifier() != null) ? star(name.qualifier()).columns : this.columns).stream()
			.filter((column) -> column.field().hasLabel(name))
			.toList();
		if (found.size() > 1) {
			throw ambiguousLabel(name);
		}
		return found.isEmpty() ? null : found.get(0).withTable(!found.get(0).table().name().isEmpty());
	}

	static SQLException ambiguousLabel(Expression.Name name) {
		return SqlErrors.syntax("The column " + name.name() + " is ambiguous. Give the columns different aliases",
				SqlState.AMBIGUOUS_COLUMN);
	}

	/**
	 * The alias of a function with one column also names that column.
	 */
	private @Nullable Column onlyColumn(String alias) {
		return (isSetReturning(alias) && !hasLateralQuery(alias) && star(alias).columns.size() == 1)
				? star(alias).columns.get(0) : null;
	}

	private boolean isSetReturning(String alias) {
		return this.withJsonEach
				&& this.items.stream().anyMatch((item) -> item.isSetReturning() && item.name().equalsIgnoreCase(alias));
	}

	Star star(@Nullable String table) {
		JoinedTables whole = (table != null) ? this.joins.get(table) : this;
		List<FromItem> meant = (whole != null) ? whole.items
				: this.items.stream().filter((item) -> item.name().equalsIgnoreCase(table)).toList();
		List<Column> all = new ArrayList<>(
				(whole != null) ? whole.columns : meant.stream().flatMap((item) -> item.columns().stream()).toList());
		if (this.items.size() > 1 || this.withJsonEach) {
			all.replaceAll((column) -> column.withTable(
					!column.table().name().isEmpty() && (whole == null || !whole.merged.contains(column.name()))));
		}
		return new Star(all, !all.isEmpty() && meant.stream().allMatch((item) -> item.row().complete()));
	}

	/**
	 * Return whether the engine would give a star other columns. For {@code a.*} it takes
	 * a shared column from either table.
	 */
	public boolean mustList(@Nullable String table, boolean sharedFirst) {
		return (table != null)
				? this.joins.containsKey(table) || isSetReturning(table) || sharedFirst && !this.merged.isEmpty()
				: this.reordered || this.withJsonEach || this.items.stream().anyMatch(FromItem::isDistinctOn);
	}

	/**
	 * Note that the engine will see the columns of {@code json_each} beside these tables.
	 */
	void expectJsonEach() {
		this.withJsonEach = true;
	}

	/**
	 * Return whether a column of {@code json_each} would hide a name.
	 */
	public boolean hides(Expression.Name name) {
		return this.withJsonEach && name.qualifier() == null && SetReturningCalls.hide(name.name());
	}

	/**
	 * Like {@link #find}, for a name that must get its table before it.
	 */
	@Nullable Binding findQualified(Expression.Name name) throws SQLException {
		List<Column> found = candidates(name);
		if (found.isEmpty()) {
			return find(name);
		}
		Column column = found.get(0);
		if (found.size() > 1 || column.table().name().isEmpty() || this.merged.contains(column.name())) {
			throw ambiguous(name);
		}
		return column.withTable(true);
	}

	/**
	 * Return all columns that a name may mean.
	 */
	List<Column> candidates(Expression.Name name) {
		return ((name.qualifier() != null) ? star(name.qualifier()).columns : this.columns).stream()
			.filter((column) -> column.name().equalsIgnoreCase(name.name()))
			.toList();
	}

	/**
	 * Report an ambiguous name that the engine would miss, because it does not see the
	 * columns of LATERAL and {@code unnest}. A stored view may have the latter.
	 */
	void checkAmbiguity(Expression.Name name, Analysis analysis) throws SQLException {
		List<Column> found = this.withJsonEach ? candidates(name) : List.of();
		if (found.size() < 2) {
			return;
		}
		for (Column column : found) {
			Query.Source source = column.table().source();
			if (source != null && SetReturningCalls.lateralQuery(source) != null) {
				throw ambiguous(name);
			}
			if (column.table().isSetReturning()) {
				analysis.refuse(ambiguous(name));
			}
		}
	}

	static SQLException ambiguous(Expression.Name name) {
		return SqlErrors.syntax(
				"The column " + name.name() + " is ambiguous. " + ((name.qualifier() != null)
						? "Give the columns different aliases" : "Write the name or alias of its table before it"),
				SqlState.AMBIGUOUS_COLUMN);
	}

	/**
	 * The known columns of a star, and whether these are all.
	 */
	public record Star(List<Column> columns, boolean complete) {
	}

	/**
	 * How a source meets those before it.
	 *
	 * @param acrossComma whether the tables before a comma would take part in SQLite
	 * @param shared the columns of USING or NATURAL
	 */
	public record Join(boolean acrossComma, List<Shared> shared) {
	}

	/**
	 * A column of USING or NATURAL, in each earlier table that has it and in the joined
	 * one.
	 */
	public record Shared(List<Column> left, Column right) {
	}

}
