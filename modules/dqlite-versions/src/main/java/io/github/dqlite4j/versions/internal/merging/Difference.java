package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.storage.Alteration;
import io.github.dqlite4j.versions.internal.storage.History;
import io.github.dqlite4j.versions.internal.storage.Literals;
import io.github.dqlite4j.versions.internal.storage.RenamedColumns;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import org.jspecify.annotations.Nullable;

/**
 * The difference between two states, which can be in different databases.
 *
 * @param before the definitions of the first state
 * @param after the definitions of the second state
 * @param redefined whether the definitions differ
 * @param rows the rows that differ, by table
 * @param renamed the renamed columns
 */
public record Difference(Set<SchemaObject> before, Set<SchemaObject> after, boolean redefined,
		Map<String, RowChanges> rows, List<Collection<@Nullable Object>> renamed) {

	/**
	 * Return whether a table may have to be changed to apply this difference. If
	 * definitions differ, this is true for all tables.
	 */
	public boolean affects(String table) {
		return this.redefined || this.rows.containsKey(table) && !this.rows.get(table).rows().isEmpty();
	}

	/**
	 * Return whether the history of Flyway or Liquibase differs.
	 */
	public boolean changesMigrations() {
		return this.rows.values().stream().anyMatch((table) -> Migration.fits(table.columns()));
	}

	static Difference between(Repository repository, long from, long to, Predicate<String> tables) throws SQLException {
		History history = repository.history();
		Set<SchemaObject> before = history.schema(from);
		Set<SchemaObject> after = history.schema(to);
		return of(before, after, history.changes(History.tables(before), from, History.tables(after), to, tables),
				repository);
	}

	/**
	 * Return the rows that differ, grouped by table.
	 */
	public List<RowChange> changes() {
		return this.rows.values().stream().flatMap((table) -> table.rows().values().stream()).toList();
	}

	/**
	 * Return whether the rows or definitions of a table differ.
	 */
	public boolean changes(String table) {
		RowChanges changes = this.rows.get(table);
		return changes != null && !changes.rows().isEmpty()
				|| !definitions(this.before, table).equals(definitions(this.after, table));
	}

	/**
	 * Return the tables whose definitions or columns have changed between the first state
	 * and another one.
	 */
	public Set<String> altered(Set<SchemaObject> schema, List<Alteration> alterations) {
		Set<String> tables = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		Set<SchemaObject> base = withoutHistory(this.before);
		schema.stream()
			.filter((object) -> !base.contains(object.withoutHistory()))
			.forEach((object) -> tables.add(object.table()));
		alterations.forEach((alteration) -> tables.add(alteration.table()));
		tables.remove(Alteration.TYPES);
		return tables;
	}

	/**
	 * Return the definitions of a table with its indexes and triggers, or of a view.
	 */
	public static Set<String> definitions(Set<SchemaObject> schema, String table) {
		return schema.stream()
			.filter((object) -> object.table().equalsIgnoreCase(table))
			.map(SchemaObject::sql)
			.collect(Collectors.toCollection(TreeSet::new));
	}

	/**
	 * Return a short text that is the same as long as what differs in some tables is.
	 */
	public String digest(Collection<String> tables) {
		Set<String> lines = new TreeSet<>();
		tables.forEach((table) -> lines.add(table + definitions(this.before, table) + definitions(this.after, table)));
		for (RowChange change : changes()) {
			if (tables.contains(change.table())) {
				lines.add(change.table() + cells(change.from()) + cells(change.to()));
			}
		}
		return Decisions.digest(lines.toString());
	}

	private static List<String> cells(@Nullable Map<String, @Nullable Object> row) {
		return Decisions.orEmpty(row).values().stream().map(Literals::of).toList();
	}

	/**
	 * Compare the states of two databases. If both have had the state of the same commit,
	 * only rows that were changed since are compared, otherwise all rows.
	 * @param tables the tables whose rows are compared
	 */
	public static Difference between(Repository first, long from, Repository second, long to, Predicate<String> tables)
			throws SQLException {
		if (first == second) {
			return between(first, from, to, tables);
		}
		Map<String, Long> recent = second.log().pointsBefore(Long.MAX_VALUE);
		String shared = first.log().newestOf(recent.keySet());
		while (shared == null && !recent.isEmpty()) {
			recent = second.log().pointsBefore(Collections.min(recent.values()));
			shared = first.log().newestOf(recent.keySet());
		}
		long left = (shared != null) ? first.log().requirePoint(shared) : History.EMPTY;
		long right = (shared != null) ? Objects.requireNonNull(recent.get(shared)) : History.EMPTY;
		Map<String, RowChanges> rows = first.history().changes(from, left, tables);
		for (RowChanges changes : second.history().changes(right, to, tables).values()) {
			RowChanges earlier = rows.put(changes.table(), changes);
			if (earlier != null && !earlier.rows().isEmpty()) {
				List<String> columns = second.history().columns(changes.table(), to);
				for (Repository repository : List.of(first, second)) {
					earlier = earlier.renamed(new RenamedColumns(repository.database()).in(changes.table(), columns));
				}
				rows.put(changes.table(), CombinedChanges.followedBy(earlier, changes));
			}
		}
		return of(first.history().schema(from), second.history().schema(to), rows, second);
	}

	/**
	 * Return the difference from the second state to the first. This one is used up.
	 */
	public Difference inverse() {
		this.rows.replaceAll((table, changes) -> changes.inverse());
		return new Difference(this.after, this.before, this.redefined, this.rows, this.renamed);
	}

	/**
	 * Return this difference followed by another one. Both are used up.
	 * @param next the difference that starts at the end of this one
	 * @param names the renamed columns
	 */
	public Difference followedBy(Difference next, RenamedColumns names) throws SQLException {
		for (RowChanges changes : next.rows.values()) {
			RowChanges earlier = this.rows.put(changes.table(), changes);
			if (earlier != null && !earlier.rows().isEmpty()) {
				Set<String> columns = changes.columns();
				if (!columns.isEmpty() && !columns.equals(earlier.columns())) {
					earlier = earlier.renamed(names.in(changes.table(), columns));
				}
				this.rows.put(changes.table(), CombinedChanges.followedBy(earlier, changes));
			}
		}
		return new Difference(this.before, next.after, !withoutHistory(this.before).equals(withoutHistory(next.after)),
				this.rows, next.renamed);
	}

	/**
	 * Return the difference between the end and a merged start. This is how several merge
	 * bases become one, as in Git.
	 * @param other the difference between another start and the same end
	 * @param changes the changes that led to the other start from a state that both
	 * starts have had
	 */
	public Difference fromMergeWith(Difference other, Difference changes) throws SQLException {
		changes.rows.forEach((table, since) -> {
			RowChanges none = since.emptied();
			CombinedChanges.startFromMergeWith(this.rows.computeIfAbsent(table, (name) -> since.emptied()),
					other.rows.getOrDefault(table, none), since);
		});
		Set<SchemaObject> merged = SchemaMerge.merge(changes, this.before, new TreeSet<>());
		return new Difference(merged, this.after, this.redefined || changes.redefined, this.rows, this.renamed);
	}

	private static Difference of(Set<SchemaObject> before, Set<SchemaObject> after, Map<String, RowChanges> rows,
			Repository repository) throws SQLException {
		boolean redefined = !withoutHistory(before).equals(withoutHistory(after));
		return new Difference(before, after, redefined, rows, new RenamedColumns(repository.database()).all());
	}

	static Set<SchemaObject> withoutHistory(Set<SchemaObject> schema) {
		return schema.stream().map(SchemaObject::withoutHistory).collect(Collectors.toSet());
	}

}
