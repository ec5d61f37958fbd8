package io.github.dqlite4j.versions.internal.storage;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * The tables and views that exist once in each database with versions. A point is a state
 * that the database has had {@code since} an instant. It is {@code live} if it belongs to
 * the current history, which a reset changes. {@code vc_schema} has the columns of a
 * table by their present names, which the history uses, and by those that they had then.
 * Views are stored in the database, so that all clients can use them. The log is read in
 * order, so that a LIMIT ends it early.
 */
final class VersionTables {

	/**
	 * The first statement, which takes the write lock.
	 */
	static final String FIRST = "CREATE TABLE IF NOT EXISTS vc_staged (name TEXT PRIMARY KEY) WITHOUT ROWID";

	private static final String CONFLICT = "CREATE TABLE vc_conflict (id TEXT PRIMARY KEY, branch TEXT NOT NULL) WITHOUT ROWID";

	/**
	 * The changes of a main branch that was created by an earlier snapshot.
	 */
	static final List<String> UPGRADE = List.of(
			"ALTER TABLE vc_point ADD COLUMN since TIMESTAMP(9) NOT NULL DEFAULT ''",
			"UPDATE vc_point SET since = (SELECT date FROM vc_commit c WHERE c.hash = vc_point.hash)", CONFLICT);

	/**
	 * The present definitions that have versions.
	 */
	static final String LIVE = """
			CREATE VIEW vc_live AS WITH
				own AS MATERIALIZED (SELECT tbl_name, CAST(substr(name, 4) AS INTEGER) AS history FROM sqlite_schema
					WHERE type = 'trigger' AND name GLOB 'vc_[0-9]*_d')
			SELECT s.type, s.name, s.tbl_name, replace(s.sql, '%s', '') AS sql, coalesce(o.history, 0) AS history
				FROM sqlite_schema s LEFT JOIN own o ON s.type = 'table' AND o.tbl_name = s.name
				WHERE s.sql IS NOT NULL AND s.name NOT GLOB 'vc_*' AND s.name NOT GLOB 'sqlite_*'
				AND s.tbl_name NOT GLOB 'dolt_*' AND s.tbl_name NOT GLOB 'vc_*'
				AND s.tbl_name NOT IN (SELECT name FROM vc_virtual)
				AND (s.tbl_name IN (SELECT tbl_name FROM own) OR NOT coalesce((SELECT i.ignored FROM dolt_ignore i
					WHERE s.tbl_name GLOB replace(i.pattern, '%%', '*') ORDER BY length(i.pattern) DESC LIMIT 1), 0))"""
		.formatted(IdCounters.MARK);

	static final List<String> CREATE = List.of("""
			CREATE TABLE vc_point (gen INTEGER PRIMARY KEY, hash TEXT NOT NULL, live INTEGER NOT NULL,
				since TIMESTAMP(9) NOT NULL)""", "CREATE INDEX vc_point_hash ON vc_point (hash)", """
			CREATE TABLE vc_commit (hash TEXT PRIMARY KEY, parent TEXT, parent2 TEXT,
				height INTEGER NOT NULL, committer TEXT NOT NULL, email TEXT NOT NULL, date TIMESTAMP(9) NOT NULL,
				message TEXT NOT NULL) WITHOUT ROWID""", """
			CREATE TABLE vc_schema (type TEXT NOT NULL, name TEXT NOT NULL, tbl_name TEXT NOT NULL,
				sql TEXT NOT NULL, history INTEGER NOT NULL, columns TEXT, names TEXT, born INTEGER NOT NULL,
				gone INTEGER)""", """
			CREATE TABLE vc_renamed (name TEXT COLLATE NOCASE, former TEXT, present TEXT,
				PRIMARY KEY (name, former, present)) WITHOUT ROWID""", """
			CREATE TABLE dolt_conflicts ("table" TEXT PRIMARY KEY, num_conflicts INTEGER NOT NULL)
				WITHOUT ROWID""", CONFLICT,
			"CREATE TABLE dolt_ignore (pattern TEXT PRIMARY KEY, ignored INTEGER NOT NULL) WITHOUT ROWID", """
					CREATE VIEW vc_head AS SELECT p.gen, c.* FROM vc_point p JOIN vc_commit c ON c.hash = p.hash
						ORDER BY p.gen DESC LIMIT 1""",
			"""
					CREATE VIEW vc_virtual AS SELECT s.name FROM sqlite_schema v JOIN sqlite_schema s ON s.name = v.name
						OR s.name GLOB v.name || '_*' AND substr(s.name, length(v.name) + 2) IN ('data', 'idx', 'content',
							'docsize', 'config', 'segments', 'segdir', 'stat', 'node', 'rowid', 'parent')
						WHERE v.sql LIKE 'CREATE VIRTUAL TABLE%'""",
			LIVE, """
					CREATE VIEW vc_redefined AS SELECT DISTINCT tbl_name COLLATE NOCASE AS name FROM (
						SELECT type, name, tbl_name, sql, history FROM vc_live
						UNION ALL SELECT type, name, tbl_name, sql, history FROM vc_schema WHERE gone IS NULL)
						GROUP BY type, name, tbl_name, sql, history HAVING count(*) = 1""", """
					CREATE VIEW dolt_log AS WITH RECURSIVE a (hash, height, date) AS (
							SELECT hash, height, date FROM vc_head
							UNION SELECT p.hash, p.height, p.date FROM a JOIN vc_commit c ON c.hash = a.hash
							JOIN vc_commit p ON p.hash IN (c.parent, c.parent2) ORDER BY 2 DESC, 3 DESC)
						SELECT c.hash AS commit_hash, c.committer, c.email, c.date, c.message
						FROM a CROSS JOIN vc_commit c ON c.hash = a.hash""", """
					CREATE VIEW dolt_commits AS SELECT hash AS commit_hash, committer, email, date, message
						FROM vc_commit ORDER BY height DESC, date DESC""", """
					CREATE VIEW dolt_commit_ancestors AS
						SELECT hash AS commit_hash, parent AS parent_hash, 0 AS parent_index FROM vc_commit
						UNION ALL SELECT hash, parent2, 1 FROM vc_commit WHERE parent2 IS NOT NULL""");

	private static final int MAX_TERMS = 400;

	private VersionTables() {
	}

	/**
	 * Return the statements that create the views over all tables.
	 * @param histories the names of the tables by the number of their history
	 * @param all the same, with the tables that were dropped or are detached
	 */
	static List<String> summaries(Map<Integer, String> histories, Map<Integer, String> all) {
		return List.of("DROP VIEW IF EXISTS dolt_status", "DROP VIEW IF EXISTS dolt_diff",
				"""
						CREATE VIEW dolt_status AS
						SELECT DISTINCT name AS table_name, EXISTS (SELECT 1 FROM vc_staged s WHERE s.name = t.name) AS staged,
							status FROM (
							SELECT r.name, CASE WHEN NOT EXISTS (SELECT 1 FROM vc_schema h WHERE h.gone IS NULL AND h.name = r.name COLLATE NOCASE)
								THEN 'new table' WHEN EXISTS (SELECT 1 FROM vc_live l WHERE l.name = r.name COLLATE NOCASE)
								THEN 'modified' ELSE 'deleted' END AS status FROM vc_redefined r
							UNION ALL SELECT "table", 'conflict' FROM dolt_conflicts"""
						+ unionAll(histories, "SELECT %2$s, 'modified' WHERE EXISTS (SELECT 1 FROM vc_w_%1$d)")
						+ ") t ORDER BY name",
				diff(histories, all));
	}

	/**
	 * Return the view of the tables that each commit has changed. For an uncommitted
	 * table without a history, it can't tell whether rows have changed.
	 */
	private static String diff(Map<Integer, String> histories, Map<Integer, String> all) {
		String points = """
				SELECT born AS gen, tbl_name AS name, 0 AS data, 1 AS definition FROM vc_schema
				UNION ALL SELECT gone, tbl_name, 0, 1 FROM vc_schema WHERE gone IS NOT NULL""" + unionAll(all, """
				SELECT p.gen, s.name, 1, 0 FROM vc_schema s JOIN vc_point p
					ON p.gen BETWEEN s.born AND coalesce(s.gone, 9e18) WHERE s.history = %1$d
					AND (EXISTS (SELECT 1 FROM vc_h_%1$d WHERE vc_gen = p.gen)
					OR p.gen = (SELECT min(born) FROM vc_schema WHERE history = %1$d)
					AND EXISTS (SELECT 1 FROM vc_s_%1$d WHERE vc_gen = p.gen))""");
		Map<Integer, String> detached = new TreeMap<>(all);
		detached.keySet().removeAll(histories.keySet());
		String working = """
				SELECT r.name, iif(r.name IN (SELECT name FROM vc_live WHERE type = 'table' AND history = 0), NULL, 0)
					AS data, 1 AS definition FROM vc_redefined r"""
				+ unionAll(histories, "SELECT %2$s, 1, 0 WHERE EXISTS (SELECT 1 FROM vc_w_%1$d)")
				+ unionAll(detached, """
						SELECT name, 1, 0 FROM vc_schema WHERE history = %1$d AND gone IS NULL
							AND name COLLATE NOCASE NOT IN (SELECT name FROM vc_live)
							AND EXISTS (SELECT 1 FROM vc_d_%1$d WHERE vc_old)""");
		return """
				CREATE VIEW dolt_diff AS SELECT t.hash AS commit_hash, t.name AS table_name, c.committer, c.email, c.date,
					c.message, max(t.data) > 0 AS data_change, max(t.definition) > 0 AS schema_change FROM (
					SELECT p.hash, x.name, x.data, x.definition FROM (%s) x JOIN vc_point p ON p.gen = x.gen AND p.live
					UNION ALL SELECT hash, name, data, definition FROM vc_merged JOIN vc_merged_table USING (seq)
						WHERE live AND (data OR definition)
					UNION ALL SELECT iif(name IN (SELECT name FROM vc_staged), 'STAGED', 'WORKING'), * FROM (%s)
				) t LEFT JOIN vc_commit c ON c.hash = t.hash
				GROUP BY t.hash, t.name ORDER BY c.height DESC NULLS FIRST, c.date DESC, t.hash DESC, t.name"""
			.formatted(points, working);
	}

	/**
	 * Return the part of a {@code UNION} that queries all tables. Tables are grouped,
	 * because the engine limits the number of terms.
	 */
	static String unionAll(Map<Integer, String> histories, String template) {
		List<String> queries = histories.entrySet()
			.stream()
			.map((table) -> template.formatted(table.getKey(), Quoting.literal(table.getValue())))
			.toList();
		StringBuilder union = new StringBuilder();
		for (int i = 0; i < queries.size(); i += MAX_TERMS) {
			List<String> group = queries.subList(i, Math.min(i + MAX_TERMS, queries.size()));
			union.append(" UNION ALL SELECT * FROM (").append(String.join(" UNION ALL ", group)).append(')');
		}
		return union.toString();
	}

}
