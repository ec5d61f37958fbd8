package io.github.dqlite4j.jdbc.internal.translation;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.type.SqlExceptions;

/**
 * The tables of one FROM, and the columns that their joins give a star.
 */
final class JoinedTables {

	private final List<Source> sources = new ArrayList<>();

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

	/**
	 * The sources that are {@link Members}, whose columns are expressions.
	 */
	private final Set<String> members = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	private boolean withMembers;

	private boolean withKeys;

	/**
	 * Add a table.
	 */
	void add(String name, Relation relation) {
		this.sources.add(new Source(name, relation));
		relation.columns().forEach((column) -> this.columns.add(new Column(name, column)));
	}

	/**
	 * Give all tables so far one name.
	 */
	JoinedTables as(String alias) {
		JoinedTables named = new JoinedTables();
		if (this.sources.size() == 1) {
			named.add(alias, this.sources.get(0).relation);
		}
		else {
			named.addAll(this, this.columns);
			named.joins.put(alias, this);
		}
		return named;
	}

	boolean hasComma() {
		return this.comma;
	}

	List<String> namesBeforeComma() {
		return this.columns.stream().limit(this.firstJoined).map(Column::name).toList();
	}

	/**
	 * Return the names of the columns by which USING or NATURAL joins other tables.
	 */
	List<String> shared(JoinedTables right, Query.Join join) {
		return join.words().contains("NATURAL")
				? this.columns.stream().map(Column::name).filter(right::hasColumn).toList() : join.using();
	}

	/**
	 * Return the value of a column that USING or NATURAL names, or {@code null}.
	 */
	@Nullable Value column(String name) {
		return this.columns.stream()
			.filter((column) -> column.name().equalsIgnoreCase(name))
			.map((column) -> column.output.value())
			.findFirst()
			.orElse(null);
	}

	/**
	 * Add the tables on the right side of a comma or a join.
	 * @param sharedFirst whether a star begins with the shared columns, as in PostgreSQL
	 */
	void join(JoinedTables right, Query.Join join, boolean sharedFirst) throws SQLException {
		List<String> shared = shared(right, join);
		if (this.withMembers && (!shared.isEmpty() || join.words().contains("NATURAL"))) {
			throw Unsupported.of("USING or NATURAL behind unnest or a function of JSON", "Join with ON");
		}
		for (Column column : right.columns) {
			for (Source earlier : (column.positionIn(shared) < shared.size()) ? this.sources : List.<Source>of()) {
				Comparisons.requireOneForm(column.name(), column.output.value(), earlier.relation.find(column.name()));
			}
		}
		if (join.words().isEmpty()) {
			this.firstJoined = this.columns.size();
			this.comma = !this.sources.isEmpty();
		}
		if (sharedFirst && !shared.isEmpty()) {
			List<Column> left = this.columns.subList(this.firstJoined, this.columns.size());
			List<Column> before = List.copyOf(left);
			left.sort(Comparator.comparingInt((column) -> column.positionIn(shared)));
			this.reordered |= !left.equals(before);
		}
		this.shares |= !shared.isEmpty();
		if (join.keepsRight()) {
			this.merged.addAll(shared);
			makeOptional();
		}
		if (join.words().contains("LEFT") || join.words().contains("FULL")) {
			right.makeOptional();
		}
		addAll(right, right.columns.stream().filter((column) -> column.positionIn(shared) == shared.size()).toList());
	}

	private void makeOptional() {
		this.sources.replaceAll((source) -> new Source(source.name, source.relation.optional()));
		this.columns.replaceAll((column) -> new Column(column.table, column.output.optional()));
		this.joins.values().forEach(JoinedTables::makeOptional);
	}

	private void addAll(JoinedTables other, List<Column> added) {
		this.sources.addAll(other.sources);
		this.columns.addAll(added);
		this.joins.putAll(other.joins);
		this.merged.addAll(other.merged);
		this.members.addAll(other.members);
		this.withMembers |= other.withMembers;
		// the engine has an order of its own for USING in parentheses
		this.reordered |= other.shares;
		this.shares |= other.shares;
	}

	boolean isEmpty() {
		return this.sources.isEmpty();
	}

	boolean isOneTable() {
		return this.sources.size() == 1 && this.sources.get(0).relation.isTable();
	}

	boolean hasTable(String name) {
		return this.sources.stream().anyMatch((source) -> source.name.equalsIgnoreCase(name));
	}

	boolean hasColumn(String name) {
		return this.sources.stream().anyMatch((source) -> source.relation.find(name) != null);
	}

	/**
	 * Return the {@link Relation.Output#copies()} of the columns with a name, or 0 if
	 * there is none.
	 */
	int copies(String name) {
		return this.sources.stream()
			.flatMap((source) -> source.relation.columns().stream())
			.filter((column) -> column.name().equalsIgnoreCase(name))
			.mapToInt(Relation.Output::copies)
			.max()
			.orElse(0);
	}

	/**
	 * Find a column.
	 * @return the value, which has no type if a table may have it, or {@code null} if
	 * there certainly is none
	 */
	@Nullable Value find(Expression.Name name) {
		String qualifier = name.qualifier();
		JoinedTables join = (qualifier != null) ? this.joins.get(qualifier) : null;
		if (join != null) {
			return Objects.requireNonNullElse(join.star(null).find(name.name()), Value.of("", Kind.UNKNOWN))
				.at(name.place().text());
		}
		boolean uncertain = false;
		for (Source source : this.sources) {
			if (qualifier == null || qualifier.equalsIgnoreCase(source.name)) {
				Value value = source.relation.find(name.name());
				if (value == null && name.name().equalsIgnoreCase("ctid") && source.relation.isTable()
						&& (qualifier != null || !hasColumn(name.name()))) {
					// how PostgreSQL tells equal rows apart
					return Value.of(((qualifier != null) ? Quoting.identifier(qualifier) + "." : "") + "_rowid_",
							Kind.INTEGER);
				}
				if (value == null && name.name().equalsIgnoreCase("tableoid") && source.relation.isTable()
						&& source.relation.at(0).column() != null && (qualifier != null || !hasColumn(name.name()))) {
					// as in the views of the catalog, the ID of a table is its name
					return Value.of(Quoting.literal(Objects.requireNonNull(source.relation.at(0).column()).table()),
							Kind.TEXT);
				}
				if (value != null) {
					return this.members.contains(source.name) ? value : value.at(name.place().text());
				}
				uncertain |= qualifier != null || !source.relation.complete();
			}
		}
		return uncertain ? Value.of(name.place().text(), Kind.UNKNOWN)
				: (qualifier == null) ? onlyColumn(name.name()) : null;
	}

	/**
	 * Return the columns of a star.
	 * @param table the name before it, if any
	 */
	Relation star(@Nullable String table) {
		JoinedTables whole = (table != null) ? this.joins.get(table) : this;
		List<Source> meant = (whole != null) ? whole.sources
				: this.sources.stream().filter((source) -> source.name.equalsIgnoreCase(table)).toList();
		Stream<Column> all = (whole != null) ? whole.columns.stream() : meant.stream()
			.flatMap((source) -> source.relation.columns().stream().map((column) -> new Column(source.name, column)));
		List<Relation.Output> outputs = all.map((column) -> reference(column, whole != null && whole.isMerged(column)))
			.toList();
		return new Relation(outputs,
				!outputs.isEmpty() && meant.stream().allMatch((source) -> source.relation.complete()));
	}

	/**
	 * Return whether the engine would not give the columns of {@link #star}. For
	 * {@code a.*} it takes a shared column from either table.
	 */
	boolean mustList(@Nullable String table, boolean strict) {
		if (this.withKeys) {
			return true;
		}
		return (table != null)
				? this.joins.containsKey(table) || this.members.contains(table) || strict && !this.merged.isEmpty()
				: this.reordered || this.withMembers;
	}

	private boolean isMerged(Column column) {
		return this.merged.contains(column.name());
	}

	private Relation.Output reference(Column column, boolean isMerged) {
		if (this.members.contains(column.table)) {
			return column.output;
		}
		boolean bare = column.table.isEmpty() || this.sources.size() == 1 && !this.withMembers || isMerged;
		return new Relation.Output(column.name(),
				column.output.value()
					.at((bare ? "" : Quoting.identifier(column.table) + ".") + Quoting.identifier(column.name())),
				1, column.output.label());
	}

	/**
	 * Note that the engine will see the columns of {@code json_each} beside these tables.
	 */
	void expectMembers() {
		this.withMembers = true;
	}

	/**
	 * Note that a table has added columns, which a star must not show.
	 */
	void expectKeys() {
		this.withKeys = true;
	}

	void addMembers(String name, Relation relation) {
		add(name, relation);
		this.members.add(name);
	}

	/**
	 * Return whether a column of {@code json_each} would hide a name.
	 */
	boolean hides(Expression.Name name) {
		return this.withMembers && name.qualifier() == null && Members.hide(name.name());
	}

	/**
	 * Like {@link #find}, but write the table before the column.
	 */
	@Nullable Value findQualified(Expression.Name name) throws SQLException {
		List<Column> found = this.columns.stream()
			.filter((column) -> column.name().equalsIgnoreCase(name.name()))
			.toList();
		if (found.isEmpty()) {
			return find(name);
		}
		Column column = found.get(0);
		if (found.size() > 1 || column.table.isEmpty() || isMerged(column)) {
			throw SqlExceptions.syntax(
					"The column " + name.name() + " is ambiguous. Write the name or alias of its table before it",
					"42702");
		}
		return this.members.contains(column.table) ? column.output.value()
				: column.output.value().at(Quoting.identifier(column.table) + "." + name.place().text());
	}

	/**
	 * The alias of a function with one column also names that column.
	 */
	private @Nullable Value onlyColumn(String alias) {
		return (this.members.contains(alias) && star(alias).columns().size() == 1) ? star(alias).at(0) : null;
	}

	private record Source(String name, Relation relation) {
	}

	private record Column(String table, Relation.Output output) {

		String name() {
			return this.output.name();
		}

		/**
		 * Return the size of the list if it lacks this name.
		 */
		int positionIn(List<String> names) {
			return (int) names.stream().takeWhile((name) -> !name.equalsIgnoreCase(name())).count();
		}

	}

}
