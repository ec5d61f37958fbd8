package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.client.internal.DataUsage;
import io.github.dqlite4j.jdbc.internal.SqlState;

/**
 * Deletes the oldest history of a branch, for {@code dolt_gc}. It tries to delete all of
 * it in one transaction, and halves the portion whenever the node has no room for it.
 * <p>
 * Each portion leaves a valid history, so nothing has to remember an interrupted run. A
 * state only needs the images of <em>later</em> points. So points are deleted oldest
 * first, each with its images. The images of the oldest remaining point only tell whom to
 * blame, and can be replaced by {@link Origins} a few at a time. That is how a single
 * large commit is split.
 */
public final class HistoryPruner {

	/**
	 * The first {@code %2$s} images up to the point {@code %1$s}.
	 */
	private static final String OLDEST_IMAGES = """
			SELECT vc_gen, {key: #} FROM vc_h_{n} WHERE vc_gen <= %s ORDER BY vc_gen, {key: #} LIMIT %s""";

	private final Repository repository;

	private final Database database;

	/**
	 * Create an instance for a branch.
	 */
	public HistoryPruner(Repository repository) {
		this.repository = repository;
		this.database = repository.database();
	}

	/**
	 * Delete all points before the earliest one that some commits need. In a transaction
	 * of the application, there is only one portion.
	 * @param needed finds those commits. It is asked before each portion, because others
	 * can add tags and branches in between
	 */
	public void deleteBefore(Database.Work<Set<String>> needed) throws SQLException {
		boolean divisible = this.database.commitsEachStatement();
		long rows = Integer.MAX_VALUE;
		long target = Long.MAX_VALUE;
		while (true) {
			target = Math.min(target, firstPoint(needed.run()));
			try {
				if (deletePortion(target, rows)) {
					return;
				}
				// a few large rows must not slow down all that follow
				rows = Math.min(rows + rows / 4 + 1, Integer.MAX_VALUE);
			}
			catch (SQLException ex) {
				if (!SqlState.DISK_FULL.equals(ex.getSQLState())) {
					throw ex;
				}
				rows = divisible ? Math.min(rows, rowsUpTo(target)) / 2 : 0;
				if (rows == 0) {
					throw noRoom(divisible, ex);
				}
			}
		}
	}

	private static SQLException noRoom(boolean divisible, SQLException refusal) {
		String advice = divisible
				? "There is no room for dolt_gc to go on. It may have deleted a part of the old history. Give the nodes"
						+ " more room and call it again, or give up the history of a large table with CALL dolt_rm('--cached', table)"
				: "The history is too large for dolt_gc in one transaction, and nothing was deleted."
						+ " Call it outside a transaction, where it works in portions";
		return new SQLNonTransientException(advice + ". The node says: " + refusal.getMessage(), refusal.getSQLState(),
				refusal.getErrorCode(), refusal);
	}

	private long firstPoint(Set<String> commits) throws SQLException {
		long first = this.repository.log().lastPoint();
		for (String hash : commits) {
			Long point = this.repository.log().point(hash);
			point = (point != null) ? point : this.repository.merged().base(hash);
			first = (point != null) ? Math.min(first, point) : first;
		}
		return first;
	}

	/**
	 * Return the size of a portion that takes everything.
	 */
	private long rowsUpTo(long point) throws SQLException {
		long rows = Math.max(this.repository.merged().countBefore(point), this.database.number(
				"SELECT max((SELECT count(*) FROM vc_point WHERE gen <= ?1), (SELECT count(*) FROM vc_origin WHERE gen < ?1))",
				point));
		for (int history : histories()) {
			rows = Math.max(rows,
					this.database.number("SELECT count(*) FROM vc_h_" + history + " WHERE vc_gen <= ?", point));
		}
		return rows;
	}

	/**
	 * Delete one portion, atomically.
	 * @param target the point that is to be the oldest one in the end
	 * @param rows about how many rows to delete from each table
	 * @return whether nothing is left to delete
	 */
	boolean deletePortion(long target, long rows) throws SQLException {
		return this.database.atomically(() -> {
			this.database.strings(DataUsage.MAINTENANCE);
			long oldest = this.database.number("SELECT min(gen) FROM vc_point");
			if (oldest > target) {
				// another client has come further
				return true;
			}
			long first = reachableWith(rows, Math.min(target, oldest + rows));
			MergedCommits merged = this.repository.merged();
			if (merged.countBefore(first) > rows) {
				merged.deleteBefore(first, rows);
				return false;
			}
			// origins take room, and the next point may change the same rows again
			boolean keepsImagesOfFirst = oldest < first && first < target;
			boolean complete = deleteImages(keepsImagesOfFirst ? first - 1 : first, rows, first);
			merged.deleteBefore(first, rows);
			this.database.update("DELETE FROM vc_point WHERE gen < ?", first);
			this.database.update("DELETE FROM vc_schema WHERE gone <= ?", first);
			return complete && first == target && new Origins(this.database).deleteUnused(first, rows) < rows;
		});
	}

	/**
	 * Return the latest point, up to a limit, before which no table has more than a
	 * number of images.
	 */
	private long reachableWith(long rows, long limit) throws SQLException {
		long point = limit;
		for (int history : histories()) {
			point = this.database.number("SELECT coalesce((SELECT vc_gen FROM vc_h_" + history
					+ " WHERE vc_gen < ?1 ORDER BY vc_gen LIMIT 1 OFFSET ?2), ?1)", point, rows);
		}
		return point;
	}

	/**
	 * Replace the oldest images of each table by origins.
	 * @param last the last point whose images may be deleted
	 * @param first the oldest point that remains
	 * @return whether all were deleted
	 */
	private boolean deleteImages(long last, long rows, long first) throws SQLException {
		List<HistoryTable> tables = new ArrayList<>();
		for (int history : histories()) {
			if (this.database.exists("SELECT 1 FROM vc_h_" + history + " WHERE vc_gen <= ?", last)) {
				HistoryTable table = new HistoryColumns(this.database, history).sql();
				tables.add(table);
				// these need no origin, and free pages for those that do
				this.database.update("DELETE FROM vc_h_" + history + " AS r WHERE vc_gen < ? AND vc_gen < "
						+ table.lastChange("r", first), first);
			}
		}
		Origins origins = new Origins(this.database);
		Set<Integer> present = origins.keepFirstCommits(first);
		boolean complete = true;
		for (HistoryTable table : tables) {
			String images = table.fill(OLDEST_IMAGES.formatted(last, rows));
			if (present.contains(table.number())) {
				origins.keepAt(first, table, images);
			}
			origins.deleteBefore(first, table, images);
			complete &= this.database
				.update(table.fill("DELETE FROM vc_h_{n} WHERE (vc_gen, {key: #}) IN (") + images + ")") < rows;
		}
		return complete;
	}

	private List<Integer> histories() throws SQLException {
		return new OwnTables(this.database).named("vc_h_*")
			.stream()
			.map((table) -> Integer.valueOf(table.substring("vc_h_".length())))
			.toList();
	}

}
