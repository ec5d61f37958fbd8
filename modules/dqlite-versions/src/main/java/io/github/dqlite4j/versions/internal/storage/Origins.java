package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/**
 * The commits that rows come from. A row is blamed on the commit of the last point that
 * has changed it. This would be wrong where a point only brings the work of others: a
 * merge, a reset, or a new type of a column. Such a point stores the origin of each row
 * in {@code vc_origin}.
 *
 * @param database the database of the branch
 */
public record Origins(Database database) {

	private static final String INSERT = "INSERT OR REPLACE INTO vc_origin SELECT {n}, {text: r.#}, ";

	/**
	 * Stands in for the tables that format 1 lacks.
	 */
	private static final String FORMAT_1 = """
			WITH vc_origin (history, key, gen, hash) AS (VALUES (0, '', 0, '')), vc_merged (hash) AS (VALUES (''))\s""";

	private static final int ROWS_AT_ONCE = 1000;

	/**
	 * Return the commits that have last changed some rows.
	 * @param table the table at the point
	 * @param point the point
	 * @param rows the rows
	 * @return the hashes, in the order of the rows
	 */
	public List<String> at(SchemaObject table, long point, List<Map<String, @Nullable Object>> rows)
			throws SQLException {
		HistoryTable history = new HistoryColumns(this.database, table.history()).sql();
		List<String> key = List.copyOf(history.shape().key().keySet());
		Map<String, String> names = new RenamedColumns(this.database).in(table.name(), history.columns());
		String start = ((StoredFormat.of(this.database) == 1) ? FORMAT_1 : "") + "SELECT " + history.blame("v", point)
				+ " FROM (SELECT column1 AS vc_place, " + aliases(key) + " FROM (VALUES ";
		String cells = "(?" + ", ?".repeat(key.size()) + ")";
		List<String> hashes = new ArrayList<>();
		for (int first = 0; first < rows.size(); first += ROWS_AT_ONCE) {
			int count = Math.min(ROWS_AT_ONCE, rows.size() - first);
			List<@Nullable Object> values = new ArrayList<>();
			for (int i = first; i < first + count; i++) {
				values.add(i);
				addKey(values, key, rows.get(i), names);
			}
			hashes.addAll(this.database.strings(
					start + String.join(", ", Collections.nCopies(count, cells)) + ")) v ORDER BY vc_place",
					values.toArray()));
		}
		return hashes;
	}

	private static String aliases(List<String> key) {
		return IntStream.range(0, key.size())
			.mapToObj((i) -> "column" + (i + 2) + " AS " + Database.quote(key.get(i)))
			.collect(Collectors.joining(", "));
	}

	private static void addKey(List<@Nullable Object> values, List<String> key, Map<String, @Nullable Object> row,
			Map<String, String> names) {
		for (String column : key) {
			String name = row.containsKey(column) ? column
					: names.entrySet()
						.stream()
						.filter((other) -> other.getValue().equals(column) && row.containsKey(other.getKey()))
						.map(Map.Entry::getKey)
						.findFirst()
						.orElse(column);
			values.add(row.get(name));
		}
	}

	/**
	 * Return whether a point has origins.
	 */
	public boolean existAt(long point) throws SQLException {
		return StoredFormat.of(this.database) > 1
				&& this.database.exists("SELECT 1 FROM vc_origin WHERE history = 0 AND key = '' AND gen = ?", point);
	}

	private void mark(long point) throws SQLException {
		this.database.update("INSERT OR IGNORE INTO vc_origin VALUES (0, '', ?, '')", point);
	}

	/**
	 * Store the origins of some rows at a point, unless they have one there.
	 * @param table the table at that point
	 * @param point the point
	 * @param rows the rows
	 * @param hashes the commit of each row
	 */
	public void add(SchemaObject table, long point, List<Map<String, @Nullable Object>> rows, List<String> hashes)
			throws SQLException {
		HistoryTable history = new HistoryColumns(this.database, table.history()).sql();
		List<String> key = List.copyOf(history.shape().key().keySet());
		Map<String, String> names = new RenamedColumns(this.database).in(table.name(), history.columns());
		List<List<@Nullable Object>> values = new ArrayList<>();
		for (int i = 0; i < rows.size(); i++) {
			List<@Nullable Object> cells = new ArrayList<>(List.of(hashes.get(i)));
			addKey(cells, key, rows.get(i), names);
			values.add(cells);
		}
		this.database.updateAll(
				history.fill(INSERT).replace("OR REPLACE", "OR IGNORE") + point
						+ ", vc_hash FROM (SELECT column1 AS vc_hash, " + aliases(key) + " FROM (VALUES ",
				values, ")) r");
		mark(point);
	}

	/**
	 * Keep the origins of the rows that a new definition has left as they were, apart
	 * from dropped columns and the types of values.
	 * @param former the history that has the stored rows
	 * @param table the history of the table from now on
	 * @param point the new point
	 */
	void carry(int former, HistoryTable table, long point) throws SQLException {
		HistoryTable old = new HistoryColumns(this.database, former).sql();
		Set<String> key = old.shape().key().keySet();
		if (!table.shape().columns().containsAll(key) || former != table.number() && old.shape().isKeyless()) {
			return;
		}
		StringBuilder same = new StringBuilder("d.vc_old");
		for (String column : table.shape().columns()) {
			if (old.columns().contains(column)) {
				same.append((key.contains(column) ? " AND d.%1$s = r.%1$s"
						: " AND (d.%1$s IS r.%1$s COLLATE BINARY OR CAST(d.%1$s AS TEXT) = CAST(r.%1$s AS TEXT) COLLATE BINARY)")
					.formatted(Database.quote(column)));
			}
		}
		this.database.run(table.fill(INSERT) + point + ", " + old.blame("d", point - 1) + " FROM "
				+ ((former == table.number()) ? "vc_w_" : "vc_d_") + former + " d JOIN " + Database.quote(table.name())
				+ " r ON " + same);
		mark(point);
	}

	/**
	 * Give the rows the origins that they had at the point to which they were reset.
	 * @param target that point
	 * @param point the new point
	 */
	void restore(long target, long point) throws SQLException {
		History history = new History(this.database);
		Map<String, SchemaObject> then = history.tables(target);
		for (SchemaObject table : history.tables(point).values()) {
			SchemaObject former = then.get(table.name());
			if (former == null || former.history() <= 0 || table.history() <= 0) {
				continue;
			}
			HistoryTable old = new HistoryColumns(this.database, former.history()).sql();
			HistoryTable now = new HistoryColumns(this.database, table.history()).sql(table.name(),
					TableShape.of(this.database, table.name()));
			String all = now.fill(INSERT) + point + ", " + old.blame("r", target) + now.fill(" FROM {table} r");
			if (former.history() != table.history()) {
				if (now.shape().columns().containsAll(old.shape().key().keySet())) {
					this.database.run(all);
				}
				continue;
			}
			this.database.update(
					all + now.fill(" WHERE ({key: r.#}) IN (SELECT {key: #} FROM vc_h_{n} WHERE vc_gen > ?)"), target);
			String others = "SELECT key FROM vc_origin WHERE history = " + table.history()
					+ " GROUP BY key HAVING max(gen) > " + target + " AND max(gen) < " + point;
			if (this.database.exists(others)) {
				this.database.run(all + now.fill(" WHERE {text: r.#} IN (") + others + ")");
			}
		}
	}

	/**
	 * Keep the commits that have created the tables of a point, before the earlier points
	 * are deleted. They are the origin of all rows that have never changed.
	 * @return the numbers of the tables' histories
	 */
	Set<Integer> keepFirstCommits(long point) throws SQLException {
		Set<Integer> histories = new HashSet<>();
		for (SchemaObject table : new History(this.database).tables(point).values()) {
			if (table.history() > 0) {
				histories.add(table.history());
				this.database.update("""
						INSERT OR IGNORE INTO vc_origin SELECT ?1, '*', -1, hash FROM vc_point
						WHERE gen >= (SELECT min(born) FROM vc_schema WHERE history = ?1) ORDER BY gen LIMIT 1""",
						table.history());
			}
		}
		return histories;
	}

	/**
	 * Keep the origins of some rows at a point, before their images are deleted.
	 * @param keys a query with the keys of the rows
	 */
	void keepAt(long point, HistoryTable history, String keys) throws SQLException {
		this.database.update(history.fill(INSERT) + "?1, " + history.blame("r", point)
				+ history.fill(" FROM vc_s_{n} r WHERE r.vc_gen = ?1 AND ({key: r.#}) IN (SELECT {key: #} FROM (")
				+ keys + "))", point);
	}

	/**
	 * Delete the origins of some rows before a point.
	 * @param keys a query with the keys of the rows
	 */
	void deleteBefore(long point, HistoryTable history, String keys) throws SQLException {
		this.database.update(history
			.fill("DELETE FROM vc_origin WHERE history = {n} AND gen < ? AND key IN (SELECT {text: #} FROM (") + keys
				+ "))", point);
	}

	/**
	 * Delete some of the origins that neither the oldest point nor a later one uses.
	 * @return their number
	 */
	int deleteUnused(long oldest, long most) throws SQLException {
		return this.database.update(
				"""
						DELETE FROM vc_origin WHERE (history, key, gen) IN (SELECT history, key, gen FROM vc_origin o
						WHERE gen >= 0 AND gen < ?1 AND (history NOT IN (SELECT history FROM vc_schema WHERE history > 0 AND born <= ?1)
						OR EXISTS (SELECT 1 FROM vc_origin n WHERE n.history = o.history AND n.key = o.key
							AND n.gen > o.gen AND n.gen <= ?1)) LIMIT ?2)""",
				oldest, most);
	}

}
