package io.github.dqlite4j.chaos.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.chaos.check.Effect.Added;
import io.github.dqlite4j.chaos.check.Effect.Deleted;
import io.github.dqlite4j.chaos.check.Effect.Inserted;
import io.github.dqlite4j.chaos.check.Effect.Row;

/**
 * Compares parents, children and amounts with what the applied transactions were told. No
 * key is given twice, so the result does not depend on their order.
 */
public final class ParentsChecker {

	private final Map<Row, Inserted> inserted = new HashMap<>();

	private final Set<Row> deleted = new HashSet<>();

	private final Map<Row, Long> differences = new HashMap<>();

	private final List<Violation> violations = new ArrayList<>();

	private ParentsChecker() {
	}

	/**
	 * Check the final content.
	 * @param applied the effects of the applied transactions, in any order
	 * @param rows the final rows that have generated keys
	 * @param amounts the final amounts
	 * @return the violations
	 */
	public static List<Violation> check(List<Effect> applied, List<Inserted> rows, List<Added> amounts) {
		ParentsChecker checker = new ParentsChecker();
		applied.forEach(checker::apply);
		checker.checkReferences();
		checker.checkRows(rows);
		checker.checkAmounts(amounts);
		return checker.violations;
	}

	private void apply(Effect effect) {
		if (effect instanceof Inserted insert) {
			Inserted other = this.inserted.put(insert.row(), insert);
			if (other != null) {
				add(Anomaly.DOUBLED, "one key was given to %s and %s", other, insert);
			}
		}
		else if (effect instanceof Added added) {
			this.differences.merge(added.row(), added.amount(), Long::sum);
		}
		else if (effect instanceof Deleted && !this.deleted.add(effect.row())) {
			add(Anomaly.DOUBLED, "%s was deleted twice", effect.row());
		}
	}

	private void checkReferences() {
		this.deleted.stream()
			.filter((row) -> !this.inserted.containsKey(row))
			.forEach((row) -> add(Anomaly.OUT_OF_THIN_AIR, "%s was deleted, but never inserted", row));
		for (Inserted insert : this.inserted.values()) {
			Row parent = parent(insert);
			if (insert.parent() != 0
					&& (!this.inserted.containsKey(parent) || (remains(insert) && this.deleted.contains(parent)))) {
				add(Anomaly.ORPHAN, "%s has no parent", insert);
			}
		}
	}

	private static Row parent(Inserted insert) {
		return new Row(Row.PARENT, insert.parent());
	}

	private boolean remains(Inserted insert) {
		boolean cascaded = insert.row().table().equals(Row.CHILD) && this.deleted.contains(parent(insert));
		return !cascaded && !this.deleted.contains(insert.row());
	}

	private void checkRows(List<Inserted> rows) {
		Map<Row, Inserted> missing = new HashMap<>(this.inserted);
		for (Inserted row : rows) {
			Inserted told = missing.remove(row.row());
			if (told == null) {
				add(Anomaly.OUT_OF_THIN_AIR, "%s is of no applied transaction", row);
			}
			else if (!told.equals(row)) {
				add(Anomaly.WRONG_RESULT, "%s is stored as %s", told, row);
			}
			else if (!remains(told)) {
				add(this.deleted.contains(row.row()) ? Anomaly.LOST : Anomaly.ORPHAN, "%s outlived a delete", row);
			}
		}
		missing.values().stream().filter(this::remains).forEach((row) -> add(Anomaly.LOST, "%s is missing", row));
	}

	private void checkAmounts(List<Added> amounts) {
		amounts.forEach((stored) -> this.differences.merge(stored.row(), -stored.amount(), Long::sum));
		this.differences.forEach((row, difference) -> {
			if (difference != 0) {
				add(Anomaly.WRONG_BALANCE, "the amount of %s is off by %d", row, -difference);
			}
		});
	}

	private void add(Anomaly anomaly, String format, Object... arguments) {
		this.violations.add(new Violation(anomaly, String.format(format, arguments)));
	}

}
