package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

import io.github.dqlite4j.versions.RowChange;
import org.jspecify.annotations.Nullable;

/**
 * The commits in the log whose states this branch has not gone through, because they were
 * made on a merged branch. Each is stored as its changes since its first parent, so that
 * it can be read when that branch is deleted. Going back by first parents leads to a
 * point, the {@code base}.
 * <p>
 * The views can't read these changes, so {@code vc_m_…} repeats the rows. There, a
 * {@code run} is a line of commits from a base, in the order of {@code seq}.
 *
 * @param database the database of the branch
 */
public record MergedCommits(Database database) {

	/**
	 * Return whether a commit is stored.
	 */
	public boolean contains(String hash) throws SQLException {
		return base(hash) != null;
	}

	/**
	 * Return the point from which the stored changes lead to a commit, or {@code null}.
	 */
	public @Nullable Long base(String hash) throws SQLException {
		return (StoredFormat.of(this.database) < StoredFormat.CURRENT) ? null
				: this.database.value(Long.class, "SELECT base FROM vc_merged WHERE hash = ?", hash);
	}

	/**
	 * Return the commits from the first one after the base up to a stored one.
	 */
	public List<String> path(String hash) throws SQLException {
		return this.database.strings("""
				WITH RECURSIVE a (hash, seq, base) AS (SELECT hash, seq, base FROM vc_merged WHERE hash = ?
					UNION ALL SELECT m.hash, m.seq, m.base FROM a JOIN vc_commit c ON c.hash = a.hash
					JOIN vc_merged m ON m.hash = c.parent AND m.base = a.base)
				SELECT hash FROM a ORDER BY seq""", hash);
	}

	/**
	 * Return what a stored commit has changed, by table.
	 */
	public Map<String, MergedTable> changes(String hash) throws SQLException {
		Scratch scratch = this.database.scratch();
		Map<String, List<byte[]>> contents = new LinkedHashMap<>();
		Set<String> redefined = new HashSet<>();
		this.database.forEach((row) -> {
			contents.computeIfAbsent(row.getString(1), (name) -> scratch.list()).add(row.getBytes(3));
			if (row.getBoolean(2)) {
				redefined.add(row.getString(1));
			}
		}, "SELECT name, definition, content FROM vc_merged JOIN vc_merged_table USING (seq) WHERE hash = ? ORDER BY name, part",
				hash);
		Map<String, MergedTable> tables = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		for (Map.Entry<String, List<byte[]>> table : contents.entrySet()) {
			String name = table.getKey();
			tables.put(name, MergedTableCodec.decode(name, redefined.contains(name), table.getValue(), scratch));
		}
		return tables;
	}

	/**
	 * Store a commit of the log, unless the state of its first parent is not available.
	 * @param hash the commit
	 * @param parent its first parent
	 * @param tables its changes
	 * @param shown the views that repeat the rows
	 */
	public void add(String hash, String parent, Collection<MergedTable> tables, Views shown) throws SQLException {
		long seq = Objects
			.requireNonNull(this.database.value(Long.class, "SELECT coalesce(max(seq), 0) + 1 FROM vc_merged"));
		Long point = new CommitLog(this.database).point(parent);
		Place before = this.database
			.first((row) -> new Place(row.getLong(1), row.getLong(2), row.getLong(3), row.getBoolean(4)), """
					SELECT seq, run, base, seq = (SELECT max(seq) FROM vc_merged r WHERE r.run = m.run)
					FROM vc_merged m WHERE hash = ?""", parent);
		long run = seq;
		if (point == null && before != null) {
			point = before.base();
			run = before.isLast() ? before.run() : fork(before, seq);
		}
		if (point == null) {
			return;
		}
		this.database.update("INSERT INTO vc_merged VALUES (?, ?, ?, ?, 1)", seq, hash, run, point);
		for (MergedTable table : tables) {
			int part = 0;
			for (byte[] content : MergedTableCodec.encode(table)) {
				this.database.update("INSERT INTO vc_merged_table VALUES (?, ?, ?, ?, ?, ?)", seq,
						table.changes().table(), part++, !table.changes().rows().isEmpty(), table.redefined(), content);
			}
			shown.add(run, seq, table.changes());
		}
	}

	/**
	 * Begin a run with the rows of another one up to a commit.
	 */
	private long fork(Place parent, long run) throws SQLException {
		for (String table : rowTables()) {
			String columns = Database.quote(
					this.database.strings("SELECT name FROM pragma_table_info(?) WHERE cid > 0 ORDER BY cid", table));
			this.database.update("INSERT INTO " + table + " SELECT ?, " + columns + " FROM " + table
					+ " WHERE vc_run = ? AND vc_seq <= ? AND vc_after", run, parent.run(), parent.seq());
		}
		return run;
	}

	private List<String> rowTables() throws SQLException {
		return new OwnTables(this.database).named("vc_m_*");
	}

	/**
	 * Let the views show stored commits that have entered the log, and not their points.
	 */
	public void show(Collection<String> hashes) throws SQLException {
		String json = CommitLog.json(hashes);
		this.database
			.update("UPDATE vc_merged SET live = 1 WHERE NOT live AND hash IN (SELECT value FROM json_each(?))", json);
		this.database.update("""
				UPDATE vc_point SET live = 0 WHERE live
				AND hash IN (SELECT m.hash FROM json_each(?) j CROSS JOIN vc_merged m ON m.hash = j.value)""", json);
	}

	/**
	 * Return the views of the tables of the last commit.
	 */
	public Views views() throws SQLException {
		return new Views(this.database, new History(this.database).tables(Long.MAX_VALUE));
	}

	long countBefore(long point) throws SQLException {
		return this.database.number("SELECT count(*) FROM vc_merged WHERE base < ?", point);
	}

	/**
	 * Delete some of the commits whose base is before a point. The newest go first,
	 * because a commit needs its parents.
	 */
	void deleteBefore(long point, long commits) throws SQLException {
		Long seq = this.database.value(Long.class,
				"SELECT min(seq) FROM (SELECT seq FROM vc_merged WHERE base < ? ORDER BY seq DESC LIMIT ?)", point,
				commits);
		if (seq == null) {
			return;
		}
		String deleted = "FROM vc_merged WHERE base < ?1 AND seq >= ?2";
		for (String table : rowTables()) {
			// a run has the number of its first commit, and may begin with copied rows
			this.database.update("DELETE FROM " + table + " WHERE max(vc_run, vc_seq) >= ?2 AND vc_run IN (SELECT run "
					+ deleted + ")", point, seq);
		}
		this.database.update("DELETE FROM vc_merged_table WHERE seq IN (SELECT seq " + deleted + ")", point, seq);
		this.database.update("DELETE " + deleted, point, seq);
	}

	private record Place(long seq, long run, long base, boolean isLast) {
	}

	/**
	 * Repeats changed rows for the views, in the columns that the histories have.
	 */
	public static final class Views {

		private final Database database;

		private final Map<String, SchemaObject> tables;

		private final Map<String, TableShape> shapes = new HashMap<>();

		private Views(Database database, Map<String, SchemaObject> tables) {
			this.database = database;
			this.tables = tables;
		}

		private void add(long run, long seq, RowChanges all) throws SQLException {
			SchemaObject table = this.tables.get(all.table());
			if (table == null || table.history() <= 0 || all.rows().isEmpty()) {
				return;
			}
			TableShape shape = this.shapes.get(table.name());
			if (shape == null) {
				HistoryColumns columns = new HistoryColumns(this.database, table.history());
				columns.completeMerged();
				shape = columns.stored();
				this.shapes.put(table.name(), shape);
			}
			List<String> key = List.copyOf(shape.key().keySet());
			Set<String> known = new HashSet<>(shape.types().keySet());
			known.remove("vc_old");
			RowChanges changes = all.renamed(new RenamedColumns(this.database).in(table.name(), known)).by(key);
			for (List<RowChange> some : Parts.of(changes.rows().values())) {
				insert(table, run, seq, key, known, some);
			}
		}

		private void insert(SchemaObject table, long run, long seq, List<String> key, Set<String> known,
				List<RowChange> changes) throws SQLException {
			Map<List<String>, List<List<@Nullable Object>>> rows = new LinkedHashMap<>();
			for (RowChange change : changes) {
				Map<String, @Nullable Object> either = Objects
					.requireNonNull((change.from() != null) ? change.from() : change.to());
				if (key.stream().map(either::get).anyMatch(Objects::isNull)) {
					continue;
				}
				for (int after = 0; after <= 1; after++) {
					Map<String, @Nullable Object> row = (after == 1) ? change.to() : change.from();
					List<String> columns = (row != null) ? row.keySet().stream().filter(known::contains).toList() : key;
					List<@Nullable Object> values = new ArrayList<>(List.of(run, seq, after, (row != null) ? 1 : 0));
					columns.forEach((column) -> values.add(((row != null) ? row : either).get(column)));
					rows.computeIfAbsent(columns, (same) -> new ArrayList<>()).add(values);
				}
			}
			for (Map.Entry<List<String>, List<List<@Nullable Object>>> some : rows.entrySet()) {
				this.database.updateAll("INSERT OR REPLACE INTO vc_m_" + table.history()
						+ " (vc_run, vc_seq, vc_after, vc_exists, " + Database.quote(some.getKey()) + ") VALUES ",
						some.getValue(), "");
			}
		}

	}

}
