package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.versions.ConstraintViolation;
import io.github.dqlite4j.versions.internal.merging.GuardedTable.Steps;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.RowChanges;

/**
 * Finds out whether an application could have made the changes of a merge row by row,
 * without an error from a {@link Guard}. The caller must roll this back.
 * <p>
 * The order of the writes on the other side is not known, but matters to a guard that
 * reads tables. So a refused change is tried again after the others, as for a booking of
 * a room that another change sets free. If it is still refused, a second attempt makes it
 * before them, as for a line of a bill that another change marks as paid.
 */
public final class GuardedReplay {

	private final Database database;

	private final Difference theirs;

	private final Sides sides;

	private final List<Steps> steps = new ArrayList<>();

	private boolean orderMatters;

	private int tables;

	/**
	 * Create an instance for a merge that has been applied.
	 */
	public GuardedReplay(Database database, Difference theirs, Sides sides) {
		this.database = database;
		this.theirs = theirs;
		this.sides = sides;
	}

	/**
	 * Add the changes of a table.
	 * @param guards those of the table
	 * @param trusted the guards that have passed the other side's changes as they are
	 * @param isRead whether any guard reads the table
	 */
	public void add(RowChanges made, List<Guard> guards, Set<Guard> trusted, boolean isRead) throws SQLException {
		Map<String, RowChanges> brought = this.theirs.rows();
		NetChanges net = new NetChanges(this.database, made, brought.get(made.table()), this.sides.brought());
		if (net.changes().isEmpty()) {
			return;
		}
		GuardedTable table = new GuardedTable(this.database, this.tables++, net);
		for (Guard guard : guards) {
			table.install(guard, trusted.contains(guard));
		}
		if (isRead) {
			table.rewind();
			this.orderMatters = true;
		}
		this.steps.addAll(table.steps());
	}

	/**
	 * Make all changes.
	 * @throws SQLException if a guard forbids some
	 */
	public void run() throws SQLException {
		this.database.run("SAVEPOINT vc_replay");
		List<Refusal> refused = attempt(this.steps);
		if (!refused.isEmpty() && this.orderMatters) {
			this.database.run("ROLLBACK TO vc_replay");
			List<Refusal> second = attempt(refusedFirst(refused));
			refused = (second.size() < refused.size()) ? second : refused;
		}
		if (!refused.isEmpty()) {
			throw Violations.forbidden(refused.getFirst().error(),
					refused.stream().limit(Violations.MOST).map(Refusal::violation).toList());
		}
	}

	private List<Steps> refusedFirst(List<Refusal> refused) {
		List<Steps> single = refused.stream().map(Refusal::step).toList();
		List<Steps> order = new ArrayList<>(single);
		for (Steps all : this.steps) {
			int first = all.first();
			for (Steps step : single.stream()
				.filter(all::includes)
				.sorted(Comparator.comparing(Steps::first))
				.toList()) {
				order.add(new Steps(all.table(), all.verb(), first, step.first() - 1));
				first = step.first() + 1;
			}
			order.add(new Steps(all.table(), all.verb(), first, all.last()));
		}
		order.removeIf((some) -> some.first() > some.last());
		return order;
	}

	/**
	 * Make changes, and repeat the refused ones while that helps. Each round turns their
	 * order around, so that a chain in which each waits for the next one needs only two.
	 */
	private List<Refusal> attempt(List<Steps> order) throws SQLException {
		List<Refusal> refused = round(order);
		int before = Integer.MAX_VALUE;
		while (this.orderMatters && refused.size() < before) {
			before = refused.size();
			refused = round(refused.reversed().stream().map(Refusal::step).toList());
		}
		return refused;
	}

	private List<Refusal> round(List<Steps> order) throws SQLException {
		List<Refusal> refused = new ArrayList<>();
		for (Steps some : order) {
			runOrSplit(some, refused);
		}
		return refused;
	}

	private void runOrSplit(Steps some, List<Refusal> refused) throws SQLException {
		if (!this.orderMatters && refused.size() >= Violations.MOST) {
			return;
		}
		try {
			some.run();
		}
		catch (SQLException ex) {
			if (ex.getErrorCode() != SqlErrors.RAISED) {
				throw ex;
			}
			if (some.first() == some.last()) {
				refused.add(new Refusal(some, String.valueOf(ex.getMessage()), String.valueOf(ex.getSQLState())));
				return;
			}
			for (Steps half : some.halves()) {
				runOrSplit(half, refused);
			}
		}
	}

	private record Refusal(Steps step, String message, String state) {

		SQLException error() {
			return new SQLException(this.message, this.state, SqlErrors.RAISED);
		}

		ConstraintViolation violation() {
			return new ConstraintViolation(this.step.tableName(), "trigger", this.step.row(), this.message);
		}

	}

}
