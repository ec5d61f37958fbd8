package io.github.dqlite4j.versions.internal.storage;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.Commit;
import org.jspecify.annotations.Nullable;

/**
 * The commits in the database of a branch, and its points: the states that it has had,
 * each with the hash of its commit.
 */
public final class CommitLog {

	private static final String COMMIT = "SELECT hash, parent, parent2, committer, email, date, message FROM ";

	private final Database database;

	CommitLog(Database database) {
		this.database = database;
	}

	/**
	 * Return the last commit.
	 */
	public Commit head() throws SQLException {
		return Objects.requireNonNull(this.database.first(CommitLog::commit, COMMIT + "vc_head"));
	}

	/**
	 * Return the number of the last point.
	 */
	public long lastPoint() throws SQLException {
		return Objects.requireNonNull(this.database.value(Long.class, "SELECT max(gen) FROM vc_point"));
	}

	/**
	 * Return the last point with the state of a commit.
	 * @return the number of the point, or {@code null} if this database does not have the
	 * state
	 */
	public @Nullable Long point(String hash) throws SQLException {
		return this.database.value(Long.class, "SELECT max(gen) FROM vc_point WHERE hash = ?", hash);
	}

	/**
	 * Return the commits of the log that were merged without storing their states.
	 */
	public List<String> mergedInFormat1() throws SQLException {
		String lacking = "hash NOT IN (SELECT hash FROM vc_point) AND height > (SELECT c.height FROM vc_point p "
				+ "JOIN vc_commit c USING (hash) ORDER BY p.gen LIMIT 1)";
		if (StoredFormat.of(this.database) > 1) {
			if (!this.database.exists("SELECT 1 FROM vc_format WHERE upgraded")) {
				return List.of();
			}
			lacking += " AND hash NOT IN (SELECT hash FROM vc_merged)";
		}
		return this.database
			.strings("SELECT hash FROM vc_commit WHERE " + lacking + " AND hash IN (SELECT commit_hash FROM dolt_log)");
	}

	/**
	 * Return the first point of a commit that has one.
	 */
	public long firstPoint(String hash) throws SQLException {
		return Objects
			.requireNonNull(this.database.value(Long.class, "SELECT min(gen) FROM vc_point WHERE hash = ?", hash));
	}

	/**
	 * Return the point at which a commit was made here, right after its first parent, or
	 * {@code null}.
	 */
	public @Nullable Long pointAfterParent(String hash) throws SQLException {
		return this.database.value(Long.class, """
				SELECT min(p.gen) FROM vc_point p JOIN vc_commit c ON c.hash = p.hash
				JOIN vc_point q ON q.gen = p.gen - 1 AND q.hash = c.parent WHERE p.hash = ?""", hash);
	}

	/**
	 * Return the commit of a point.
	 */
	public String hashAt(long point) throws SQLException {
		return Objects
			.requireNonNull(this.database.value(String.class, "SELECT hash FROM vc_point WHERE gen = ?", point));
	}

	/**
	 * Return the first parents of some commits by their hashes, with parents first.
	 */
	public Map<String, String> firstParents(Collection<String> hashes) throws SQLException {
		Map<String, String> parents = new LinkedHashMap<>();
		this.database.forEach((row) -> parents.put(row.getString(1), row.getString(2)), """
				SELECT hash, parent FROM vc_commit WHERE hash IN (SELECT value FROM json_each(?)) AND parent IS NOT NULL
				ORDER BY height""", json(hashes));
		return parents;
	}

	/**
	 * Return the last points before another one, newest first.
	 * @return the numbers of the points by the hashes of their commits
	 */
	public Map<String, Long> pointsBefore(long point) throws SQLException {
		Map<String, Long> points = new LinkedHashMap<>();
		this.database.query((row) -> points.putIfAbsent(row.getString(1), row.getLong(2)),
				"SELECT hash, gen FROM vc_point WHERE gen < ? ORDER BY gen DESC LIMIT 1000", point);
		return points;
	}

	/**
	 * Return the first of some commits whose state this database has had, or
	 * {@code null}.
	 */
	public @Nullable String newestOf(Collection<String> hashes) throws SQLException {
		return this.database.value(String.class, """
				SELECT j.value FROM json_each(?) j WHERE EXISTS (SELECT 1 FROM vc_point WHERE hash = j.value)
				ORDER BY j.key LIMIT 1""", json(hashes));
	}

	static String json(Collection<String> hashes) {
		return "[\"" + String.join("\", \"", hashes) + "\"]";
	}

	/**
	 * Return the last point with the state of a commit, which must exist.
	 */
	public long requirePoint(String hash) throws SQLException {
		Long point = point(hash);
		if (point == null) {
			throw noState(hash);
		}
		return point;
	}

	/**
	 * Return the failure for a commit whose state is not available.
	 */
	public static SQLException noState(String hash) {
		return new SQLException("The state of commit " + hash + " is not available: it is on another branch, or its "
				+ "branch or history was deleted", SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
	}

	/**
	 * Add commits of another branch, without their rows.
	 * @param other the other branch
	 * @param hashes the hashes of the commits
	 */
	public void addAll(CommitLog other, Set<String> hashes) throws SQLException {
		List<String> columns = List.of("hash", "parent", "parent2", "height", "committer", "email", "date", "message");
		List<Collection<@Nullable Object>> commits = other.database.query((row) -> Row.read(row, columns, 1).values(),
				"SELECT " + Database.quote(columns) + " FROM vc_commit WHERE hash IN (SELECT value FROM json_each(?))",
				json(hashes));
		this.database.updateAll("INSERT OR IGNORE INTO vc_commit (" + Database.quote(columns) + ") VALUES ", commits,
				"");
		new AlterationLog(this.database).addAll(new AlterationLog(other.database), hashes);
	}

	/**
	 * Return all commits in this database.
	 */
	public CommitGraph graph() throws SQLException {
		return graph("SELECT * FROM vc_commit");
	}

	/**
	 * Return the history of the last commit.
	 * @param limit the maximum number of commits
	 */
	public CommitGraph recentGraph(int limit) throws SQLException {
		// with IN, the engine would read the whole log
		return graph("SELECT c.* FROM (SELECT commit_hash FROM dolt_log LIMIT ?) CROSS JOIN vc_commit c "
				+ "ON c.hash = commit_hash", limit);
	}

	private CommitGraph graph(String commits, @Nullable Object... parameters) throws SQLException {
		Map<String, List<String>> parents = new HashMap<>();
		Map<String, Long> points = new HashMap<>();
		this.database.forEach((row) -> {
			String hash = row.getString(1);
			parents.put(hash, Stream.of(row.getString(2), row.getString(3)).filter(Objects::nonNull).toList());
			long point = row.getLong(4);
			if (!row.wasNull()) {
				points.put(hash, point);
			}
		}, "SELECT hash, parent, parent2, (SELECT max(gen) FROM vc_point p WHERE p.hash = c.hash) FROM (" + commits
				+ ") c", parameters);
		return new CommitGraph(parents, points);
	}

	/**
	 * Return a commit, or {@code null} if this database does not know it.
	 */
	public @Nullable Commit find(String hash) throws SQLException {
		return this.database.first(CommitLog::commit, COMMIT + "vc_commit WHERE hash = ?", hash);
	}

	/**
	 * Return whether a commit belongs to the history of the last one.
	 */
	public boolean contains(Commit commit) throws SQLException {
		return this.database.exists("SELECT 1 FROM dolt_log WHERE commit_hash = ?", commit.hash());
	}

	/**
	 * Return the commit whose state this database had at an instant, or {@code null} if
	 * there was none. Commits of merged branches do not count.
	 */
	public @Nullable Commit find(Instant instant) throws SQLException {
		return this.database.first(CommitLog::commit, COMMIT + """
				vc_commit WHERE hash = (SELECT hash FROM vc_point WHERE since <= ? ORDER BY gen DESC LIMIT 1)""",
				instant);
	}

	/**
	 * Return the history of the last commit, newest first.
	 */
	public List<Commit> commits() throws SQLException {
		return this.database.query(CommitLog::commit,
				COMMIT + "vc_commit WHERE hash IN (SELECT commit_hash FROM dolt_log) ORDER BY height DESC, date DESC");
	}

	/**
	 * Return those of some commits that this database knows, each with the length of the
	 * longest way to it from the first commit.
	 */
	public Map<Commit, Long> heights(Set<String> hashes) throws SQLException {
		Map<Commit, Long> heights = new HashMap<>();
		this.database.forEach((row) -> heights.put(commit(row), row.getLong("height")),
				"SELECT * FROM vc_commit WHERE hash IN (SELECT value FROM json_each(?))", json(hashes));
		return heights;
	}

	private static Commit commit(ResultSet row) throws SQLException {
		List<String> parents = Stream.of(row.getString("parent"), row.getString("parent2"))
			.filter(Objects::nonNull)
			.toList();
		return new Commit(row.getString("hash"), parents,
				new Author(row.getString("committer"), row.getString("email")), row.getObject("date", Instant.class),
				row.getString("message"));
	}

	/**
	 * Insert a commit after the last one.
	 * @return the hash of the last one, or {@code null} if there was none
	 */
	public @Nullable String insert(Draft draft) throws SQLException {
		String parent = this.database.value(String.class, """
				INSERT INTO vc_commit SELECT ?1, last.hash, ?2, coalesce((SELECT max(height) + 1 FROM vc_commit
					WHERE hash IN (last.hash, ?2)), 0), ?3, ?4, ?5, ?6
				FROM (SELECT (SELECT hash FROM vc_head) AS hash) last RETURNING parent""", draft.hash(), draft.merged(),
				draft.author().name(), draft.author().email(), draft.date(), draft.message());
		addPoint(draft.hash(), draft.date());
		return parent;
	}

	/**
	 * Add a point for the recorded state, which is that of a commit.
	 */
	public void addPoint(String hash, Instant since) throws SQLException {
		this.database.update("INSERT INTO vc_point SELECT coalesce(max(gen) + 1, 0), ?, 1, ? FROM vc_point", hash,
				since);
	}

	/**
	 * Let the views show the commits of the log, each once: as a merged commit if it is
	 * stored as one, otherwise at its first point.
	 */
	public void markLivePoints() throws SQLException {
		this.database.run("""
				UPDATE vc_point SET live = NOT live WHERE live <> (hash IN (SELECT commit_hash FROM dolt_log)
					AND hash NOT IN (SELECT hash FROM vc_merged)
					AND gen = (SELECT min(gen) FROM vc_point p WHERE p.hash = vc_point.hash))""",
				"UPDATE vc_merged SET live = NOT live WHERE live <> (hash IN (SELECT commit_hash FROM dolt_log))");
	}

}
