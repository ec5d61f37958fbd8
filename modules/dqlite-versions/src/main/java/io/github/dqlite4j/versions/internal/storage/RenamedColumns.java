package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The names that columns have had. A merge uses them to find the values of a column that
 * has another name on the other branch.
 *
 * @param database the database of a branch
 */
public record RenamedColumns(Database database) {

	private static final String SAME_COLUMN = """
			WITH RECURSIVE pair (one, other) AS (SELECT former, present FROM vc_renamed WHERE name = ?1
					UNION SELECT present, former FROM vc_renamed WHERE name = ?1),
				same (one, other) AS (SELECT one, other FROM pair
					UNION SELECT s.one, p.other FROM same s JOIN pair p ON p.one = s.other)
			SELECT one, other FROM same""";

	/**
	 * Record that a column was renamed.
	 */
	public void add(String table, String former, String present) throws SQLException {
		addAll(List.of(List.of(table, former, present)));
	}

	/**
	 * Record the renamed columns of another branch.
	 */
	public void addAll(List<? extends Collection<@Nullable Object>> renamed) throws SQLException {
		this.database.updateAll("INSERT OR IGNORE INTO vc_renamed VALUES ", renamed, "");
	}

	/**
	 * Return the table, the former and the present name of each renamed column.
	 */
	public List<Collection<@Nullable Object>> all() throws SQLException {
		return this.database.query((row) -> List.of(row.getString(1), row.getString(2), row.getString(3)),
				"SELECT name, former, present FROM vc_renamed");
	}

	/**
	 * Return the names of renamed columns in a state of a table.
	 * @param table the name of the table
	 * @param columns the columns in this state
	 * @return the names in this state by each other name
	 */
	public Map<String, String> in(String table, Collection<String> columns) throws SQLException {
		Map<String, String> names = new HashMap<>();
		this.database.forEach((row) -> {
			String other = row.getString(1);
			String name = row.getString(2);
			if (columns.contains(name) && !columns.contains(other)) {
				names.putIfAbsent(other, name);
			}
		}, SAME_COLUMN, table);
		return names;
	}

}
