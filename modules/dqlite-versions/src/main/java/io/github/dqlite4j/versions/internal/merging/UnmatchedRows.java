package io.github.dqlite4j.versions.internal.merging;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.storage.History;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a script has inserted on one side, and not in the same way on the other.
 * Their keys mean nothing there: a script that numbers the states of orders may have
 * given 2 to SENT on a branch, and to NEW on main. So an edit of such a row, or a
 * reference to it, can't be merged.
 */
final class UnmatchedRows {

	private final String table;

	private final List<String> key;

	private final Set<List<@Nullable Object>> keys = new HashSet<>();

	/**
	 * The columns that may hold such a key, by table.
	 */
	private final Map<String, List<List<String>>> references = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	private final Set<String> derived = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	/**
	 * Compare the rows of two runs.
	 * @param others the table after the script on the other side
	 * @param side the side of the inserted rows
	 */
	UnmatchedRows(String table, List<Map<String, @Nullable Object>> inserted, @Nullable TableContent others,
			MigratingSide side) {
		Map<String, SchemaObject> tables = History.tables(side.changes().after());
		List<String> columns = inserted.get(0)
			.keySet()
			.stream()
			.filter((column) -> others == null || others.columns().contains(column))
			.toList();
		List<String> primary = TableDefinition.parse(Objects.requireNonNull(tables.get(table)).sql()).primaryColumns();
		this.table = table;
		this.key = primary.isEmpty() ? columns : primary;
		Set<List<@Nullable Object>> same = new HashSet<>();
		for (int i = 0; others != null && i < others.rows().size(); i++) {
			same.add(values(columns, others.named(others.rows().get(i))));
		}
		for (Map<String, @Nullable Object> row : inserted) {
			if (!same.contains(values(columns, row))) {
				this.keys.add(values(this.key, row));
			}
		}
		if (!this.keys.isEmpty()) {
			findReferences(tables.values(), side);
		}
	}

	/**
	 * Besides foreign keys, any column counts that a script has calculated from the
	 * table.
	 */
	private void findReferences(Collection<SchemaObject> tables, MigratingSide side) {
		for (SchemaObject child : tables) {
			TableDefinition.parse(child.sql())
				.constraints(Constraint.Kind.FOREIGN_KEY)
				.stream()
				.filter((foreign) -> foreign.reference().parent().text().equalsIgnoreCase(this.table))
				.forEach((foreign) -> referencesOf(child.name()).add(foreign.columns()));
		}
		side.steps()
			.flatMap((step) -> Stream.ofNullable(step.access()))
			.filter((access) -> access.reads()
				.stream()
				.anyMatch((read) -> !read.target() && read.table().equalsIgnoreCase(this.table)))
			.forEach((access) -> {
				this.derived.add(access.table());
				access.assigned().forEach((column) -> referencesOf(access.table()).add(List.of(column)));
			});
	}

	private List<List<String>> referencesOf(String child) {
		return this.references.computeIfAbsent(child, (name) -> new ArrayList<>());
	}

	/**
	 * Return the tables that scripts may have calculated from these rows.
	 */
	Set<String> derivedTables() {
		return this.derived;
	}

	/**
	 * Return whether an edit changes or deletes one of the rows, or makes a reference to
	 * it.
	 */
	boolean areMeantBy(RowChange edit) {
		return edit.table().equalsIgnoreCase(this.table) && edit.from() != null
				&& this.keys.contains(values(this.key, edit.from()))
				|| referencesOf(edit.table()).stream()
					.anyMatch((columns) -> this.keys.contains(values(columns, edit.to()))
							&& !values(columns, edit.to()).equals(values(columns, edit.from())));
	}

	private static List<@Nullable Object> values(List<String> columns, @Nullable Map<String, @Nullable Object> row) {
		return RowChanges.values(columns, TracedRow.cells(Decisions.orEmpty(row)));
	}

}
