package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

/**
 * The rows of both tables, by table and key. The values are literals, so that 1 and '1'
 * differ.
 */
record Snapshot(Map<String, List<String>> rows) {

	static Snapshot read(Connection connection, String suffix) throws SQLException {
		Map<String, List<String>> rows = new TreeMap<>();
		for (String row : TestNode.query(connection,
				"SELECT 'item ' || quote(id) || '|' || quote(code) || '|' || quote(a) || '|' || quote(b) FROM item"
						+ suffix)) {
			put(rows, row);
		}
		for (String row : TestNode.query(connection,
				"SELECT 'pair ' || quote(x) || ' ' || quote(y) || '|' || quote(v) FROM pair" + suffix)) {
			put(rows, row);
		}
		return new Snapshot(rows);
	}

	private static void put(Map<String, List<String>> rows, String row) {
		List<String> cells = List.of(row.split("\\|", -1));
		rows.put(cells.get(0), cells.subList(1, cells.size()));
	}

	/**
	 * Merge column by column.
	 * @return the merged rows, or {@code null} if there is a conflict
	 */
	static @Nullable Snapshot merge(Snapshot base, Snapshot ours, Snapshot theirs) {
		Map<String, List<String>> merged = new TreeMap<>();
		Set<String> keys = new TreeSet<>(ours.rows.keySet());
		keys.addAll(theirs.rows.keySet());
		for (String key : keys) {
			List<String> before = base.rows.get(key);
			List<String> own = ours.rows.get(key);
			List<String> their = theirs.rows.get(key);
			if (own != null && their != null) {
				String[] cells = new String[own.size()];
				for (int i = 0; i < cells.length; i++) {
					if (own.get(i).equals(their.get(i)) || before != null && their.get(i).equals(before.get(i))) {
						cells[i] = own.get(i);
					}
					else if (before != null && own.get(i).equals(before.get(i))) {
						cells[i] = their.get(i);
					}
					else {
						return null;
					}
				}
				merged.put(key, List.of(cells));
			}
			else {
				List<String> only = (own != null) ? own : their;
				if (before == null) {
					merged.put(key, only);
				}
				else if (!before.equals(only)) {
					return null;
				}
			}
		}
		return new Snapshot(merged);
	}

	/**
	 * Return this snapshot with the rows of another one in the tables that differ between
	 * two others.
	 */
	Snapshot with(Snapshot other, Snapshot before, Snapshot after) {
		Map<String, List<String>> mixed = new TreeMap<>();
		for (String table : List.of("item", "pair")) {
			Map<String, List<String>> changed = after.table(table);
			boolean differs = !before.table(table).equals(changed);
			mixed.putAll((differs ? other : this).table(table));
		}
		return new Snapshot(mixed);
	}

	Map<String, List<String>> table(String name) {
		Map<String, List<String>> table = new TreeMap<>(this.rows);
		table.keySet().removeIf((key) -> !key.startsWith(name));
		return table;
	}

	/**
	 * Return whether the codes of all items are unique.
	 */
	boolean isValid() {
		Set<String> codes = new HashSet<>();
		return this.rows.entrySet()
			.stream()
			.allMatch((row) -> !row.getKey().startsWith("item") || row.getValue().get(0).equals("NULL")
					|| codes.add(row.getValue().get(0)));
	}

}
