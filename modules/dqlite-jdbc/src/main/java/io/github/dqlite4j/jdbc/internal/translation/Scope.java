package io.github.dqlite4j.jdbc.internal.translation;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

import io.github.dqlite4j.jdbc.internal.columns.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.Value.Form;
import org.jspecify.annotations.Nullable;

/**
 * The names that an expression can use.
 */
final class Scope {

	private final @Nullable Scope outer;

	private final Map<String, Relation> commonTables = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	private final List<Source> sources = new ArrayList<>();

	private final Map<String, Value> aliases = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	/**
	 * The query that uses the view whose scope this is.
	 */
	private final @Nullable Scope user;

	private final String view;

	Scope() {
		this(null, null, "");
	}

	private Scope(@Nullable Scope outer, @Nullable Scope user, String view) {
		this.view = view;
		this.outer = outer;
		this.user = user;
	}

	Scope inner() {
		return new Scope(this, null, "");
	}

	Scope ofView(String name) {
		return new Scope(null, this, name);
	}

	boolean isInView(String name) {
		Scope next = (this.outer != null) ? this.outer : this.user;
		return this.view.equalsIgnoreCase(name) || next != null && next.isInView(name);
	}

	void define(String name, Relation relation) {
		this.commonTables.put(name, relation);
	}

	@Nullable Relation commonTable(String name) {
		Relation relation = this.commonTables.get(name);
		return (relation != null || this.outer == null) ? relation : this.outer.commonTable(name);
	}

	/**
	 * Return whether a table of WITH would hide a table of a view that is put into the
	 * statement.
	 */
	boolean hides(String name) {
		Scope next = (this.outer != null) ? this.outer : this.user;
		return this.commonTables.containsKey(name) || next != null && next.hides(name);
	}

	/**
	 * Add a table of FROM.
	 * @param joined the columns that it shares with earlier tables
	 */
	void add(String name, Relation relation, Predicate<String> joined) throws SQLException {
		Set<String> shared = new HashSet<>();
		for (Relation.Output column : relation.columns()) {
			if (joined.test(column.name())) {
				shared.add(column.name());
				for (Source earlier : this.sources) {
					Comparisons.requireOneForm(column.name(), column.value(), earlier.relation.find(column.name()));
				}
			}
		}
		this.sources.add(new Source(name, relation, shared));
	}

	void alias(String name, Value value) {
		this.aliases.putIfAbsent(name, value);
	}

	@Nullable Value alias(String name) {
		return this.aliases.get(name);
	}

	/**
	 * Return whether an expression may be evaluated for each row of a table.
	 */
	boolean hasRows() {
		return !this.sources.isEmpty() || this.outer != null && this.outer.hasRows() || this.user != null;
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
	 * Find a column or an alias.
	 * @return the value, which has no type if a table may have it, or {@code null} if
	 * there certainly is none
	 */
	@Nullable Value find(Expression.Name name) {
		String qualifier = name.qualifier();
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
				if (value != null) {
					return value.at(name.place().text());
				}
				uncertain |= qualifier != null || !source.relation.complete();
			}
		}
		Value aliased = (qualifier == null) ? alias(name.name()) : null;
		if (uncertain) {
			return Value.of(name.place().text(), Kind.UNKNOWN);
		}
		if (aliased != null) {
			// the result column may be delivered in another form
			return aliased.is(Form.DIGITS) ? aliased : aliased.like(name.place().text());
		}
		return (this.outer != null) ? this.outer.find(name) : null;
	}

	/**
	 * Return the columns of a star.
	 * @param table the name before it
	 */
	Relation star(@Nullable String table) {
		List<Relation.Output> columns = new ArrayList<>();
		boolean complete = true;
		for (Source source : this.sources) {
			if (table == null || table.equalsIgnoreCase(source.name)) {
				complete &= source.relation.complete();
				for (Relation.Output column : source.relation.columns()) {
					if (table != null || !source.shared.contains(column.name())) {
						columns.add(new Relation.Output(column.name(),
								column.value().at(reference(source, column.name(), table == null))));
					}
				}
			}
		}
		return new Relation(columns, complete && !columns.isEmpty());
	}

	private String reference(Source source, String column, boolean merged) {
		boolean bare = source.name.isEmpty() || this.sources.size() == 1 || merged
				&& this.sources.stream().anyMatch((other) -> other.shared.stream().anyMatch(column::equalsIgnoreCase));
		return (bare ? "" : Quoting.identifier(source.name) + ".") + Quoting.identifier(column);
	}

	private record Source(String name, Relation relation, Set<String> shared) {
	}

}
