package io.github.dqlite4j.jdbc.internal.translation;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.schema.Slot;
import io.github.dqlite4j.jdbc.internal.syntax.Placeholders;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.translation.backend.Slots;
import io.github.dqlite4j.jdbc.internal.translation.model.SequenceUses;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import org.jspecify.annotations.Nullable;

/**
 * The values that are generated for a statement, by sequences and by its table.
 *
 * @param steps what must be done with sequences before each execution, in this order
 * @param countedTable the table whose counter gives the new rows their ids, in lower case
 * @param onlyInserts whether each row that the statement counts is a new one
 */
public record GeneratedValues(List<Step> steps, @Nullable String countedTable, boolean onlyInserts) {

	/**
	 * That of a statement that generates nothing.
	 */
	public static final GeneratedValues NONE = new GeneratedValues(List.of(), null, false);

	static GeneratedValues of(SequenceUses uses, Slots given) throws SQLException {
		boolean forEachRow = uses.calls()
			.stream()
			.anyMatch((call) -> call.needsQuery() && call.action() == SequenceUses.Action.NEXT);
		List<Step> steps = new ArrayList<>();
		for (SequenceUses.Call call : uses.calls()) {
			if (call.needsQuery() && call.query() == null || forEachRow && call.action() == SequenceUses.Action.LAST) {
				throw Unsupported.of("A sequence in this statement",
						"Take its value in a statement of its own, and bind it");
			}
			steps.add(new Step(call.action(), call.name(), (call.query() != null) ? query(call.query(), given) : null,
					call.argument()));
		}
		return (steps.isEmpty() && uses.countedTable() == null) ? NONE
				: new GeneratedValues(steps, uses.countedTable(), uses.onlyInserts());
	}

	private static Translation query(String sql, Slots given) {
		List<Slot> slots = new ArrayList<>();
		String text = Placeholders.renumbered(sql, given.all(), slots);
		return new Translation(
				new SqlStatement(text, StatementKind.QUERY, List.of("SELECT"), null, slots.size(), Set.of()), slots,
				null);
	}

	/**
	 * Return whether a step asks the database, so that it must see all earlier
	 * executions.
	 */
	public boolean asksDatabase() {
		return !this.steps.isEmpty() && this.steps.stream().anyMatch((step) -> step.query() != null);
	}

	/**
	 * One use of a sequence. Its {@linkplain SequenceUses#RESULTS results} are further
	 * arguments of the statement.
	 *
	 * @param action what it does
	 * @param name gives the name of the sequence as SQL
	 * @param query for {@code NEXT}, counts the values unless one is needed; for
	 * {@code SET}, returns the arguments of each call
	 * @param argument the index of its first result among the arguments
	 */
	public record Step(SequenceUses.Action action, Slot name, @Nullable Translation query, int argument) {
	}

}
