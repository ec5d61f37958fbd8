package io.github.dqlite4j.versions.internal.branches;

import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.merging.TableContent;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.History;
import io.github.dqlite4j.versions.internal.storage.Literals;
import io.github.dqlite4j.versions.internal.storage.MergedTable;
import io.github.dqlite4j.versions.internal.storage.Row;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import io.github.dqlite4j.versions.internal.storage.Scratch;
import io.github.dqlite4j.versions.internal.storage.TableShape;
import org.jspecify.annotations.Nullable;

/**
 * The query for the rows of a table at a merged commit: those of the base, except for the
 * changed ones, which the query contains.
 */
final class MergedRows {

	private final State state;

	/**
	 * The expression for each column in a row of the base, by the name that it has so
	 * far.
	 */
	private Map<String, String> columns = new LinkedHashMap<>();

	private @Nullable String base;

	private List<String> key = List.of();

	/**
	 * The changed rows by key, with {@code null} for a removed one.
	 */
	private final Map<List<@Nullable Object>, @Nullable List<@Nullable Object>> byKey = new LinkedHashMap<>();

	/**
	 * All rows, once a change can't be found by a key.
	 */
	private List<List<@Nullable Object>> byValue;

	private final Scratch scratch;

	private MergedRows(State state) {
		this.state = state;
		this.scratch = state.repository().database().scratch();
		this.byValue = this.scratch.list();
	}

	/**
	 * Return the query for a table that exists in a state.
	 * @param state the state
	 * @param name the name of the table
	 * @param commits the changes of the merged commits of the state
	 * @param local whether the query runs in the database of the state
	 */
	static Query of(State state, String name, List<Map<String, MergedTable>> commits, boolean local)
			throws SQLException {
		MergedRows rows = new MergedRows(state);
		List<MergedTable> changes = commits.stream()
			.map((commit) -> commit.get(name))
			.filter(Objects::nonNull)
			.toList();
		rows.begin(name);
		boolean keyed = local && changes.stream()
			.map(MergedTable::changes)
			.allMatch((some) -> some.hasKey() && !some.key().contains(TableShape.ROWID));
		if (!keyed) {
			rows.readBase();
		}
		for (MergedTable change : changes) {
			if (keyed) {
				rows.applyByKey(change);
			}
			else {
				rows.applyByValue(change);
			}
		}
		return new Query(List.copyOf(rows.columns.keySet()), rows.query());
	}

	/**
	 * Read a table of a state, or return {@code null} if it has none or its history is
	 * lost.
	 */
	static @Nullable TableContent read(State state, String name) throws SQLException {
		List<Map<String, MergedTable>> commits = state.changes();
		SchemaObject table = History.tables(state.schema(commits)).get(name);
		if (table == null || table.history() < 0) {
			return null;
		}
		MergedRows rows = new MergedRows(state);
		rows.begin(name);
		rows.readBase();
		commits.stream().map((commit) -> commit.get(name)).filter(Objects::nonNull).forEach(rows::applyByValue);
		return new TableContent(table.sql(), List.copyOf(rows.columns.keySet()), rows.byValue);
	}

	private void begin(String name) throws SQLException {
		History history = this.state.repository().history();
		SchemaObject table = history.tables(this.state.point()).get(name);
		if (table != null) {
			Map<String, @Nullable String> defined = history.definedColumns(table.name(), this.state.point());
			defined.remove(TableShape.ROWID);
			defined.keySet().forEach((column) -> this.columns.put(column, Database.quote(column)));
			this.base = History.rows(table, defined, this.state.point());
		}
	}

	private void readBase() throws SQLException {
		if (this.base != null) {
			List<String> names = List.copyOf(this.columns.keySet());
			this.state.repository()
				.database()
				.forEach((row) -> this.byValue.add(new ArrayList<>(Row.read(row, names, 1).values())), this.base);
			this.base = null;
		}
	}

	private void applyByKey(MergedTable change) {
		if (change.redefined()) {
			List<String> former = redefine(change);
			for (Map.Entry<List<@Nullable Object>, @Nullable List<@Nullable Object>> row : this.byKey.entrySet()) {
				List<@Nullable Object> values = row.getValue();
				if (values != null) {
					row.setValue(rearranged(values, former, change));
				}
			}
		}
		if (change.after().isEmpty()) {
			this.byKey.clear();
			this.base = null;
			return;
		}
		this.key = change.changes().key().stream().map((column) -> nameOf(column, change.after())).toList();
		change.changes()
			.rows()
			.forEach((key, row) -> this.byKey.put(key, (row.to() != null) ? values(row.to(), change.after()) : null));
	}

	private void applyByValue(MergedTable change) {
		Map<List<@Nullable Object>, Integer> removed = this.scratch.map();
		for (RowChange row : change.changes().rows().values()) {
			if (row.from() != null) {
				removed.merge(TableContent.comparable(values(row.from(), change.before())), 1, Integer::sum);
			}
		}
		List<String> former = redefine(change);
		List<List<@Nullable Object>> before = this.byValue;
		this.byValue = this.scratch.list();
		for (List<@Nullable Object> row : before) {
			Integer left = removed.computeIfPresent(TableContent.comparable(row), (same, count) -> count - 1);
			if (left == null || left < 0) {
				this.byValue.add(rearranged(row, former, change));
			}
		}
		for (RowChange row : change.changes().rows().values()) {
			if (row.to() != null) {
				this.byValue.add(values(row.to(), change.after()));
			}
		}
	}

	/**
	 * Give the base the columns that the table has after a commit.
	 * @return the names of the former columns in the rows of that commit
	 */
	private List<String> redefine(MergedTable change) {
		List<String> former = this.columns.keySet()
			.stream()
			.map((name) -> change.before().getOrDefault(name, ""))
			.toList();
		List<String> expressions = List.copyOf(this.columns.values());
		this.columns = new LinkedHashMap<>();
		change.after().forEach((name, stored) -> {
			int place = former.indexOf(stored);
			this.columns.put(name, (place >= 0) ? expressions.get(place) : Literals.of(change.added().get(stored)));
		});
		this.columns.remove(TableShape.ROWID);
		return former;
	}

	private static List<@Nullable Object> rearranged(List<@Nullable Object> row, List<String> former,
			MergedTable change) {
		Map<String, @Nullable Object> cells = new HashMap<>(change.added());
		for (int i = 0; i < former.size(); i++) {
			cells.put(former.get(i), row.get(i));
		}
		return values(cells, change.after());
	}

	private static List<@Nullable Object> values(Map<String, @Nullable Object> row, Map<String, String> names) {
		List<@Nullable Object> values = new ArrayList<>();
		names.values()
			.stream()
			.filter((name) -> !name.equals(TableShape.ROWID))
			.forEach((name) -> values.add(row.get(name)));
		return values;
	}

	private static String nameOf(String stored, Map<String, String> names) {
		return names.keySet().stream().filter((name) -> stored.equals(names.get(name))).findFirst().orElse(stored);
	}

	private String query() {
		List<List<@Nullable Object>> rows = new ArrayList<>(this.byValue);
		this.byKey.values().stream().filter(Objects::nonNull).forEach(rows::add);
		String changed = "SELECT * FROM (" + Literals.query(this.columns.keySet(), rows) + ")";
		if (this.base == null) {
			return changed;
		}
		String others = "SELECT " + String.join(", ", this.columns.values()) + " FROM (" + this.base + ")";
		if (!this.byKey.isEmpty()) {
			List<List<@Nullable Object>> keys = new ArrayList<>();
			for (List<@Nullable Object> some : this.byKey.keySet()) {
				List<@Nullable Object> values = new ArrayList<>(some);
				values.replaceAll((value) -> (value instanceof ByteBuffer bytes) ? bytes.array() : value);
				keys.add(values);
			}
			others += " WHERE (" + this.key.stream().map(this.columns::get).collect(Collectors.joining(", "))
					+ ") NOT IN (" + Literals.query(this.key, keys) + ")";
		}
		return changed + " UNION ALL " + others;
	}

	/**
	 * A query.
	 *
	 * @param columns the names of its columns
	 * @param sql its text
	 */
	record Query(List<String> columns, String sql) {
	}

}
