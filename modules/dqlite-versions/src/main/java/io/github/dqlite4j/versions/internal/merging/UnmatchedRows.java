package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.DataAccess;
import io.github.dqlite4j.jdbc.internal.schema.DeclaredId;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.merging.MigrationTrace.Hit;
import io.github.dqlite4j.versions.internal.storage.History;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import org.jspecify.annotations.Nullable;

/**
 * The results of a script on one side that the other side lacks. An edit of the yielding
 * side can't be merged if it concerns such a row, because the merge would not see it, or
 * take it for the edit of another row.
 * <p>
 * A script that numbers the states of orders may have given 2 to SENT on a branch, and to
 * NEW on main. The branch's edit of the state 2, or its reference to it, then means
 * nothing on main.
 *
 * @param table a table that the script has written
 * @param timeline reads its states
 * @param yielding the run on the side that yields
 * @param prevailing the other run
 */
record UnmatchedRows(String table, MigrationRule.Timeline timeline, MigrationRun yielding, MigrationRun prevailing) {

	/**
	 * Return the results of the prevailing side that the yielding one has undone. Against
	 * the usual merge base, that is no change. It may only lack what comes from the other
	 * side's new rows, and under generated keys the two can't be told apart.
	 */
	List<Hit> undoneResults() throws SQLException {
		TableContent last = this.timeline.tables(this.yielding.side.head()).read(this.table);
		if (last == null) {
			return List.of();
		}
		TableDefinition definition = TableDefinition.parse(last.sql());
		List<String> key = key(definition, last.columns());
		boolean generated = DeclaredId.numberedKey(definition) != null || definition.columns()
			.stream()
			.anyMatch((column) -> key.contains(column.name()) && column.defaultValue() != null);
		List<RowChange> undone = lacking(this.prevailing.results(this.table), last, key, generated);
		if (!generated && !this.yielding.trace.table(this.table).untraced) {
			Set<List<@Nullable Object>> own = keys(this.yielding.inserted(this.table), key);
			undone.removeIf((result) -> result.from() == null && !own.contains(values(key, result.to())));
		}
		return undone.stream().map(this::hit).toList();
	}

	/**
	 * Return the edits that change, delete or refer to a row which the yielding side's
	 * run has inserted, and which the merge replaces.
	 * @param rehearsed the tables whose merged rows after the scripts are known
	 */
	List<Hit> editsOfReplacedRows(Map<String, TableContent> rehearsed) throws SQLException {
		List<RowChange> inserted = this.yielding.inserted(this.table);
		Map<String, SchemaObject> tables = History.tables(this.yielding.side.changes().after());
		SchemaObject definition = tables.get(this.table);
		if (inserted.isEmpty() || definition == null) {
			return List.of();
		}
		String commit = this.timeline.has(this.prevailing.commit) ? this.prevailing.commit
				: this.prevailing.side.head();
		TableContent merged = rehearsed.containsKey(this.table) ? rehearsed.get(this.table)
				: this.timeline.tables(commit).read(this.table);
		List<String> key = key(TableDefinition.parse(definition.sql()),
				Decisions.orEmpty(inserted.get(0).to())
					.keySet()
					.stream()
					.filter((column) -> merged == null || merged.columns().contains(column))
					.toList());
		Set<List<@Nullable Object>> keys = keys((merged != null) ? lacking(inserted, merged, key, true) : inserted,
				key);
		if (keys.isEmpty()) {
			return List.of();
		}
		List<Hit> hits = new ArrayList<>();
		Map<String, List<List<String>>> references = references(tables.values());
		for (RowChange edit : this.yielding.laterEdits()) {
			if (edit.table().equalsIgnoreCase(this.table) && edit.from() != null
					&& keys.contains(values(key, edit.from()))
					|| references.getOrDefault(edit.table(), List.of())
						.stream()
						.anyMatch((columns) -> keys.contains(values(columns, edit.to()))
								&& !values(columns, edit.to()).equals(values(columns, edit.from())))) {
				hits.add(hit(edit));
			}
		}
		derivations().map(DataAccess::table)
			.filter((derived) -> !rehearsed.containsKey(derived))
			.distinct()
			.forEach((derived) -> hits.addAll(this.yielding.hits(derived)));
		return hits;
	}

	/**
	 * Return the results that a state of the table does not show.
	 * @param byValue whether a row with the key of an inserted one and other values is
	 * another row
	 */
	private static List<RowChange> lacking(List<RowChange> results, TableContent state, List<String> key,
			boolean byValue) {
		Map<List<@Nullable Object>, Map<String, @Nullable Object>> rows = state.byKey(key);
		List<RowChange> lacking = new ArrayList<>();
		for (RowChange result : results) {
			Map<String, @Nullable Object> from = Decisions.orEmpty(result.from());
			Map<String, @Nullable Object> to = Decisions.orEmpty(result.to());
			Map<String, @Nullable Object> row = rows.get(values(key, to.isEmpty() ? from : to));
			if (from.isEmpty() ? row == null || byValue && !agree(row, to) : row != null && isBefore(row, from, to)) {
				lacking.add(result);
			}
		}
		return lacking;
	}

	private static boolean agree(Map<String, @Nullable Object> one, Map<String, @Nullable Object> other) {
		List<String> columns = one.keySet().stream().filter(other::containsKey).toList();
		return values(columns, one).equals(values(columns, other));
	}

	/**
	 * Return whether a row lacks a part of an update or deletion.
	 */
	private static boolean isBefore(Map<String, @Nullable Object> row, Map<String, @Nullable Object> from,
			Map<String, @Nullable Object> to) {
		return to.isEmpty() || to.keySet()
			.stream()
			.anyMatch((column) -> !Objects.deepEquals(from.get(column), to.get(column))
					&& Objects.deepEquals(from.get(column), row.get(column)));
	}

	/**
	 * Return by table the columns that may hold a key of this one: its foreign keys, and
	 * what a script has calculated from it.
	 */
	private Map<String, List<List<String>>> references(Collection<SchemaObject> tables) {
		Map<String, List<List<String>>> references = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		BiConsumer<String, List<String>> add = (child,
				columns) -> references.computeIfAbsent(child, (name) -> new ArrayList<>()).add(columns);
		for (SchemaObject child : tables) {
			TableDefinition.parse(child.sql())
				.constraints(Constraint.Kind.FOREIGN_KEY)
				.stream()
				.filter((foreign) -> foreign.reference().parent().text().equalsIgnoreCase(this.table))
				.forEach((foreign) -> add.accept(child.name(), foreign.columns()));
		}
		derivations()
			.forEach((access) -> access.assigned().forEach((column) -> add.accept(access.table(), List.of(column))));
		return references;
	}

	/**
	 * Return the statements that may have calculated from the rows of this table.
	 */
	private Stream<DataAccess> derivations() {
		return this.yielding.side.steps()
			.flatMap((step) -> Stream.ofNullable(step.access()))
			.filter((access) -> access.reads()
				.stream()
				.anyMatch((read) -> !read.target() && read.table().equalsIgnoreCase(this.table)));
	}

	private Hit hit(RowChange change) {
		return new Hit(this.yielding.script(this.table), change.table(), change, false, false);
	}

	private static List<String> key(TableDefinition definition, List<String> columns) {
		return definition.primaryColumns().isEmpty() ? columns : definition.primaryColumns();
	}

	private static Set<List<@Nullable Object>> keys(List<RowChange> inserted, List<String> key) {
		Set<List<@Nullable Object>> keys = new HashSet<>();
		inserted.forEach((row) -> keys.add(values(key, row.to())));
		return keys;
	}

	private static List<@Nullable Object> values(List<String> columns, @Nullable Map<String, @Nullable Object> row) {
		return RowChanges.values(columns, TracedRow.cells(Decisions.orEmpty(row)));
	}

}
