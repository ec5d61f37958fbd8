package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.versions.internal.merging.ConvertedRows.Cells;
import io.github.dqlite4j.versions.internal.merging.ConvertedRows.Side;
import io.github.dqlite4j.versions.internal.merging.Lineage.Step;
import io.github.dqlite4j.versions.internal.merging.Matches.Match;

/**
 * Refuses the rows that a migration would have changed by statements that a merge can't
 * repeat. Of an UPDATE that no {@link MigrationRecorder} has seen, only the result is
 * known, so this guesses from the rows.
 *
 * @param table the name of the table
 * @param columns the IDs of its merged columns
 * @param converted its converted rows
 * @param matches those that belong together
 * @param violations receives the rows
 */
record Doubts(String table, List<String> columns, ConvertedRows converted, Matches matches, Violations violations) {

	/**
	 * Look at the changes of one side.
	 */
	void find(Side side, Clues clues) throws SQLException {
		Side other = this.converted.other(side);
		if (!clues.forced && isChangedCopy(side)) {
			refuse(other, (match) -> isChanged(match, other), "one side has replaced " + this.table
					+ " by a copy with other rows or values, while the other has written to it");
			return;
		}
		boolean fills = clues.fillsOthers;
		for (String id : this.columns) {
			List<Step> steps = this.converted.ownSteps(side, id);
			List<ColumnChange> conversions = steps.stream()
				.map(Step::change)
				.filter((change) -> change.kind() == ColumnChange.Kind.CONVERT)
				.toList();
			boolean added = !other.columns().all().contains(id);
			if (!added && !conversions.isEmpty()) {
				findConverted(side, id, conversions, clues);
			}
			fills |= added ? isFilled(side, id) : isRewritten(side, id, 2);
		}
		for (String id : side.columns().abandoned()) {
			boolean dropped = side.columns().dropped().contains(id);
			if (!clues.recorded && !Lineage.isNew(id) && (dropped ? fills && !other.columns().dropped().contains(id)
					: clues.fillsOthers && !other.columns().abandoned().contains(id))) {
				refuseWritten(other, id, "one side has " + (dropped ? "dropped " : "renamed the table of ") + this.table
						+ "." + id + " and may have moved its values elsewhere, while the other has written to it");
			}
		}
		if (this.matches.mayHaveMoved(side)) {
			findMoved(side, other);
		}
	}

	/**
	 * Return whether a side has dropped the table, and its successor lacks some of the
	 * rows as they were.
	 */
	private boolean isChangedCopy(Side side) {
		return side.columns().replacements() > this.converted.other(side).columns().replacements()
				&& this.matches.all().stream().anyMatch((match) -> match.base() != null && isChanged(match, side));
	}

	/**
	 * Return whether a side has inserted, updated or deleted a row.
	 */
	private boolean isChanged(Match match, Side side) {
		Cells row = match.of(side);
		if (row == null || match.base() == null) {
			return row != null || match.base() != null;
		}
		return this.columns.stream().anyMatch((id) -> match.isUpdated(side, id) || row.isConvertedApart(id));
	}

	private void findConverted(Side side, String id, List<ColumnChange> conversions, Clues clues) {
		Side other = this.converted.other(side);
		String name = this.table + "." + conversions.get(0).column();
		if (!clues.recorded && dependsOnUpdate(side, id, conversions)) {
			refuse(other, (match) -> match.of(other) != null && isChanged(match, other), "one side has converted "
					+ name
					+ " with the help of a new column that it has updated or dropped again, while the other has written to it");
		}
		else if (!clues.forced && side.columns()
			.steps(id)
			.stream()
			.anyMatch((step) -> step.widens() && SqlType.declared(step.change().to()).kind() != SqlType.Kind.TEXT)
				&& telling(side, id).isEmpty()) {
			refuseWritten(other, id, "one side has widened " + name
					+ ", and has no value that shows whether it has also changed the unit");
		}
		else if (!clues.recorded && isRewritten(side, id,
				conversions.stream().anyMatch((change) -> change.value() != null && change.calculates()) ? 2 : 1)) {
			refuseWritten(other, id, "one side has changed the type of " + name
					+ " and given most rows values that the conversion does not explain, while the other has written to it");
		}
		else if (!clues.forced && isConvertedAlready(other, id, conversions.get(0).column())) {
			refuseWritten(other, id,
					"one side has converted " + name + ", and the other seems to have done the same in another way");
		}
		else {
			SQLException reason = new SQLException(
					"both sides have updated " + name + ", and its conversion hides one of the updates",
					SqlState.INTEGRITY_CONSTRAINT_VIOLATION);
			for (Match match : this.matches.all()) {
				Cells row = match.of(other);
				if (row != null && row.isConvertedApart(id) && match.isUpdated(side, id)
						&& !match.isUpdated(other, id)) {
					this.violations.addUnconverted(this.table, row.written(), reason);
				}
			}
		}
	}

	/**
	 * Return whether a column was converted from a new one that the rows of the other
	 * side lack, or was emptied into one.
	 */
	private boolean dependsOnUpdate(Side side, String id, List<ColumnChange> conversions) {
		Stream<String> involved = conversions.stream().anyMatch(ColumnChange::discardsValues)
				? side.columns().all().stream()
				: side.columns().steps(id).stream().flatMap((step) -> step.inputs().stream());
		Set<String> shared = this.converted.other(side).columns().all();
		return involved.anyMatch(
				(each) -> !shared.contains(each) && (side.columns().dropped().contains(each) || isFilled(side, each)));
	}

	/**
	 * Return whether a side has written values to a new column. Without old rows, an
	 * UPDATE leaves no trace.
	 */
	private boolean isFilled(Side side, String id) {
		return this.matches.all().stream().anyMatch((match) -> match.isUpdated(side, id))
				|| this.matches.all().stream().noneMatch((match) -> match.base() != null && match.of(side) != null);
	}

	/**
	 * Return whether a side has updated most values of a column. NULL and 0 do not count,
	 * because most calculations keep them.
	 */
	private boolean isRewritten(Side side, String id, int least) {
		List<Match> telling = telling(side, id);
		long updated = telling.stream().filter((match) -> match.isUpdated(side, id)).count();
		return updated >= least && updated * 2 > telling.size();
	}

	private List<Match> telling(Side side, String id) {
		return this.matches.all().stream().filter((match) -> {
			Cells base = match.base();
			Object value = (base != null && match.of(side) != null) ? base.get(id) : null;
			return value != null && !(value instanceof Unknown)
					&& !(value instanceof Number number && number.doubleValue() == 0);
		}).toList();
	}

	/**
	 * Return whether a side has updated most values to what the conversion makes of the
	 * base.
	 */
	private boolean isConvertedAlready(Side side, String id, String name) {
		List<Match> telling = telling(side, id);
		return 2 * telling.stream()
			.filter((match) -> match.isUpdated(side, id)
					&& Objects.deepEquals(Objects.requireNonNull(match.of(side)).written().get(name),
							Objects.requireNonNull(match.base()).get(id)))
			.count() > telling.size();
	}

	private void refuseWritten(Side side, String id, String why) {
		refuse(side, (match) -> {
			Cells row = match.of(side);
			Cells base = match.base();
			return row != null
					&& ((base != null) ? !row.agrees(base, id) || row.isConvertedApart(id) : row.get(id) != null);
		}, why);
	}

	private void refuse(Side side, Predicate<Match> refused, String why) {
		SQLException reason = new SQLException(why, SqlState.INTEGRITY_CONSTRAINT_VIOLATION);
		for (Match match : this.matches.all()) {
			Cells row = (match.of(side) != null) ? match.of(side) : match.base();
			if (row != null && refused.test(match)) {
				this.violations.addUnconverted(this.table, row.written(), reason);
			}
		}
	}

	/**
	 * Without a key that lasts, a changed row looks like a deleted and a new one, and
	 * would miss the changes of the other side.
	 */
	private void findMoved(Side side, Side other) {
		SQLException reason = new SQLException(
				"both sides have changed rows of " + this.table
						+ " that no key identifies before and after its migration",
				SqlState.INTEGRITY_CONSTRAINT_VIOLATION);
		for (Match match : this.matches.all()) {
			Cells base = match.base();
			if (base != null && match.of(side) == null && (match.of(other) == null
					|| this.columns.stream().anyMatch((id) -> Lineage.isNew(id) && match.isUpdated(other, id)))) {
				this.violations.addUnconverted(this.table, base.written(), reason);
			}
		}
	}

	/**
	 * What is known about a side.
	 *
	 * @param forced whether the user wants the rows merged regardless
	 * @param recorded whether its data statements need not be guessed
	 * @param fillsOthers whether it has filled new tables, or new columns of other tables
	 */
	record Clues(boolean forced, boolean recorded, boolean fillsOthers) {
	}

}
