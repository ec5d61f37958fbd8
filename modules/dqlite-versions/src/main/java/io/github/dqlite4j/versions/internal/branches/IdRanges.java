package io.github.dqlite4j.versions.internal.branches;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.versions.Versions;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.IdCounters;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.StoredFormat;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the IDs that a branch generates away from those of all others, however many these
 * generate. Before its first insert into a table, the branch takes a range, and the main
 * branch continues after it. No other client of the main branch has to know about it.
 *
 * @param branches all branches
 * @param database the database of a branch other than the main one
 */
public record IdRanges(Branches branches, Database database) {

	/**
	 * How many IDs are left in a range at least when a statement begins.
	 */
	public static final int MARGIN = 10_000;

	/**
	 * How many IDs are generated before the main branch is asked again, if it was locked.
	 */
	private static final int WHILE_LOCKED = 1_000;

	private static final int LOCK_WAIT_MILLIS = 2_000;

	private static final Logger logger = LoggerFactory.getLogger(IdRanges.class);

	/**
	 * Return a table if the engine generates its key, otherwise {@code null}.
	 */
	public IdCounters.@Nullable Table find(String name) throws SQLException {
		return this.database.<IdCounters.@Nullable Table>asBookkeeping(name,
				() -> new IdCounters(this.database).find(name));
	}

	/**
	 * Make sure that the next IDs of a table are in a range of this branch.
	 * @return whether the table has a range; one that was never committed has none
	 */
	public boolean prepare(IdCounters.Table table) throws SQLException {
		return this.database.asBookkeeping(table.name(), () -> hasOrTakesRange(table));
	}

	private boolean hasOrTakesRange(IdCounters.Table table) throws SQLException {
		int format = StoredFormat.of(this.database);
		if (format == StoredFormat.CURRENT && hasSpace(table, MARGIN)) {
			return true;
		}
		if (format == StoredFormat.NONE
				|| !this.database.exists("SELECT 1 FROM vc_schema WHERE gone IS NULL AND name = ?", table.name())) {
			return false;
		}
		Long lastInserted = this.database.value(Long.class, "SELECT last_insert_rowid()");
		Repository.open(this.database);
		return this.database.atomically(() -> {
			IdCounters.Table locked = Objects.requireNonNullElse(find(table.name()), table);
			boolean hasRange = hasSpace(locked, MARGIN) || take(locked, GeneratedIds.RANGE);
			setLastInserted(lastInserted);
			return hasRange;
		});
	}

	/**
	 * Replace the ranges that a change has left, in its transaction. An insert that waits
	 * for the write lock has already looked at its range.
	 */
	void renew() throws SQLException {
		if (StoredFormat.of(this.database) != StoredFormat.CURRENT) {
			return;
		}
		for (String name : this.database.strings("""
				SELECT name FROM vc_id_range JOIN sqlite_sequence USING (name)
				WHERE seq NOT BETWEEN first AND last""")) {
			this.database.update("DELETE FROM vc_id_range WHERE name = ?", name);
			IdCounters.Table table = find(name);
			if (table != null) {
				take(table, GeneratedIds.RANGE);
			}
		}
	}

	/**
	 * The insert that follows may ask for {@code last_insert_rowid()}. Only another
	 * insert can set it, and a rollback leaves it.
	 */
	private void setLastInserted(@Nullable Long rowid) throws SQLException {
		this.database.run("SAVEPOINT vc_rowid");
		this.database.update("INSERT OR REPLACE INTO sqlite_sequence (rowid, name, seq) VALUES (?, '', 0)", rowid);
		this.database.run("ROLLBACK TO vc_rowid", "RELEASE vc_rowid");
	}

	private boolean hasSpace(IdCounters.Table table, long count) throws SQLException {
		return table.hasCounter() && this.database.exists("SELECT 1 FROM vc_id_range WHERE name = ? AND "
				+ this.database.counter(table.name()) + " BETWEEN first AND last - ?", table.name(), count);
	}

	/**
	 * Run a statement that may insert any number of rows. If it leaves the range, this is
	 * extended, unless another branch has generated the next IDs.
	 * @throws SQLException if it has; the statement is undone, and can be repeated
	 */
	public void guard(String name, Database.Work<?> insert) throws SQLException {
		long lacking = this.database.atomically(() -> {
			IdCounters.Table table = Objects.requireNonNull(find(name));
			long before = last(table);
			this.database.run("SAVEPOINT vc_ids");
			insert.run();
			long after = last(table);
			boolean fits = this.database.asBookkeeping(name, () -> hasSpace(table, 0) || extend(table, after + MARGIN));
			if (!fits) {
				this.database.run("ROLLBACK TO vc_ids");
				this.database.asBookkeeping(name, () -> take(table, after - before + GeneratedIds.RANGE));
			}
			this.database.run("RELEASE vc_ids");
			return fits ? 0 : after - before;
		});
		if (lacking > 0) {
			throw new SQLException("Nothing was inserted: " + lacking + " IDs of table " + name
					+ " would reach those of another branch. This branch has taken a larger range: repeat the statement",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
	}

	private long last(IdCounters.Table table) throws SQLException {
		return this.database.asBookkeeping(table.name(), () -> new IdCounters(this.database).last(table));
	}

	private boolean extend(IdCounters.Table table, long last) throws SQLException {
		Long end = this.database.value(Long.class, "SELECT last FROM vc_id_range WHERE name = ?", table.name());
		boolean extended = end != null && onMain(table, (counters, main) -> {
			if (main != null && counters.last(main) > end || this.branches.lastReserved(table.name()) >= end) {
				return 0L;
			}
			this.branches.reserveIds(table.name(), last - GeneratedIds.RANGE, 0);
			return last;
		}) > 0;
		if (extended) {
			this.database.update("UPDATE vc_id_range SET last = ? WHERE name = ?", last, table.name());
		}
		return extended;
	}

	private boolean take(IdCounters.Table table, long size) throws SQLException {
		IdCounters own = new IdCounters(this.database);
		long present = own.last(table);
		long last = onMain(table,
				(counters, main) -> reserve(table, present, (main != null) ? counters.last(main) : 0, size) + size);
		long first = last - size;
		if (last == 0) {
			long main = this.branches.read(Versions.MAIN, (repository) -> {
				IdCounters counters = new IdCounters(repository.database());
				IdCounters.Table same = counters.find(table.name());
				return (same != null) ? counters.last(same) : 0L;
			});
			first = reserve(table, present, main + GeneratedIds.RANGE, size);
			last = first + size - GeneratedIds.RANGE + MARGIN + WHILE_LOCKED;
		}
		own.set(table, first);
		this.database.update("INSERT OR REPLACE INTO vc_id_range VALUES (?, ?, ?)", table.name(), first, last);
		return true;
	}

	/**
	 * Return the ID before a new range. This is the one that the branch was created with
	 * if no other follows it.
	 */
	private long reserve(IdCounters.Table table, long own, long main, long size) throws SQLException {
		boolean unused = own > 0 && own >= main && own == this.branches.lastReserved(table.name())
				&& !this.database.exists("SELECT 1 FROM vc_id_range WHERE name = ?", table.name());
		long first = unused ? own
				: this.branches.reserveIds(table.name(), Math.max(own, main - GeneratedIds.RANGE), GeneratedIds.RANGE);
		if (size > GeneratedIds.RANGE) {
			this.branches.reserveIds(table.name(), first + size - GeneratedIds.RANGE, 0);
		}
		return first;
	}

	/**
	 * With the write lock of the main branch, choose the ID after which it continues.
	 * @return the ID, or 0 if there is none or the main branch is locked
	 */
	private long onMain(IdCounters.Table table, Choice choice) throws SQLException {
		try (Connection connection = this.branches.connectAlone(Versions.MAIN);
				Statement statement = connection.createStatement()) {
			statement.execute("PRAGMA busy_timeout = " + LOCK_WAIT_MILLIS);
			Database main = new Database(connection);
			try {
				main.begin();
			}
			catch (SQLException ex) {
				if (String.valueOf(ex.getSQLState()).startsWith("08")) {
					throw ex;
				}
				logger.warn("The main branch is locked, so it can't skip the next IDs of table {} yet: {}",
						table.name(), ex.getMessage());
				return 0;
			}
			Repository.open(main);
			IdCounters counters = new IdCounters(main);
			IdCounters.Table same = counters.find(table.name());
			long last = choice.last(counters, same);
			if (same != null && last > 0) {
				counters.set(same, last);
			}
			main.run("COMMIT");
			return last;
		}
	}

	private interface Choice {

		long last(IdCounters counters, IdCounters.@Nullable Table table) throws SQLException;

	}

}
