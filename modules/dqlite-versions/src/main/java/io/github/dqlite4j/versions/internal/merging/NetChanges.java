package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange.Kind;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.storage.Alteration;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.RenamedColumns;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.TableShape;
import org.jspecify.annotations.Nullable;

/**
 * What a merge has done to the rows of a table, as the writes that a trigger would have
 * seen. Like {@code ALTER TABLE}, the filling or converting of a column is no such write.
 */
final class NetChanges {

	private final String table;

	private final TableShape shape;

	private final RowChanges theirs;

	/**
	 * The columns that the merge has added or converted.
	 */
	private final Set<String> altered = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	private final List<RowChange> changes;

	/**
	 * Find the writes.
	 * @param made how the rows differ from those before the merge
	 * @param theirs the changes that the merge has brought, if any
	 * @param brought the alterations that it has brought
	 */
	NetChanges(Database database, RowChanges made, @Nullable RowChanges theirs, List<Alteration> brought)
			throws SQLException {
		this.table = made.table();
		this.shape = TableShape.of(database, this.table);
		Map<String, String> names = new RenamedColumns(database).in(this.table, this.shape.columns());
		this.theirs = (theirs != null) ? theirs.renamed(names) : made.emptied();
		brought.stream()
			.filter((alteration) -> alteration.table().equalsIgnoreCase(this.table))
			.map(Alteration::change)
			.filter((change) -> Set.of(Kind.ADD, Kind.CONVERT, Kind.RELABEL).contains(change.kind()))
			.forEach((change) -> this.altered.add(names.getOrDefault(change.column(), change.column())));
		this.changes = made.scratch().list();
		if (this.shape.isKeyless()) {
			addByValue(made);
		}
		else {
			made.rows().values().forEach((change) -> add(change.from(), change.to()));
		}
	}

	private void add(@Nullable Map<String, @Nullable Object> from, @Nullable Map<String, @Nullable Object> to) {
		if (from == null || to == null) {
			this.changes.add(new RowChange(this.table, from, to));
		}
		else if (!agree(from, to)) {
			Map<String, @Nullable Object> old = new LinkedHashMap<>(to);
			this.shape.columns()
				.stream()
				.filter((column) -> from.containsKey(column) && !this.altered.contains(column))
				.forEach((column) -> old.put(column, from.get(column)));
			this.changes.add(new RowChange(this.table, old, to));
		}
	}

	/**
	 * Without a key, a merge only deletes and inserts rows. Such a pair is an update if
	 * the other side has made it by one, and is nothing if the rows are equal.
	 */
	private void addByValue(RowChanges made) {
		Map<List<@Nullable Object>, Deque<Map<String, @Nullable Object>>> removed = new HashMap<>();
		Map<List<@Nullable Object>, Deque<Map<String, @Nullable Object>>> added = new HashMap<>();
		for (RowChange change : made.rows().values()) {
			put(removed, change.from());
			put(added, change.to());
		}
		removed.forEach((values, rows) -> {
			for (var equal = added.getOrDefault(values, new ArrayDeque<>()); !rows.isEmpty() && !equal.isEmpty();) {
				rows.pop();
				equal.pop();
			}
		});
		for (RowChange change : this.theirs.rows().values()) {
			var from = (change.from() != null) ? removed.get(values(change.from())) : null;
			var to = (change.to() != null) ? added.get(values(change.to())) : null;
			if (from != null && to != null && !from.isEmpty() && !to.isEmpty()) {
				add(from.pop(), to.pop());
			}
		}
		removed.values().forEach((rows) -> rows.forEach((Map<String, @Nullable Object> row) -> add(row, null)));
		added.values().forEach((rows) -> rows.forEach((Map<String, @Nullable Object> row) -> add(null, row)));
	}

	private void put(Map<List<@Nullable Object>, Deque<Map<String, @Nullable Object>>> rows,
			@Nullable Map<String, @Nullable Object> row) {
		if (row != null) {
			rows.computeIfAbsent(values(row), (values) -> new ArrayDeque<>()).add(row);
		}
	}

	private List<@Nullable Object> values(Map<String, @Nullable Object> row) {
		return RowChanges.values(this.shape.columns().stream().filter(this::counts).toList(), row);
	}

	private boolean counts(String column) {
		return !this.altered.contains(column) && !column.equals(TableShape.ROWID);
	}

	private boolean agree(@Nullable Map<String, @Nullable Object> one, @Nullable Map<String, @Nullable Object> other) {
		if (one == null || other == null) {
			return one == other;
		}
		return this.shape.columns()
			.stream()
			.filter((column) -> counts(column) && one.containsKey(column) && other.containsKey(column))
			.allMatch((column) -> Objects.deepEquals(one.get(column), other.get(column)));
	}

	/**
	 * Return whether the other side has made a change from the same row to the same row.
	 */
	boolean isAsOnOtherSide(RowChange change) {
		Map<String, @Nullable Object> row = Objects.requireNonNull((change.to() != null) ? change.to() : change.from());
		RowChange their = this.theirs.rows().get(this.theirs.keyOf(row));
		return this.shape.isKeyless()
				|| their != null && agree(change.from(), their.from()) && agree(change.to(), their.to());
	}

	static Map<String, @Nullable Object> withoutRowid(Map<String, @Nullable Object> row) {
		Map<String, @Nullable Object> shown = new LinkedHashMap<>(row);
		shown.remove(TableShape.ROWID);
		return shown;
	}

	String table() {
		return this.table;
	}

	TableShape shape() {
		return this.shape;
	}

	List<RowChange> changes() {
		return this.changes;
	}

}
