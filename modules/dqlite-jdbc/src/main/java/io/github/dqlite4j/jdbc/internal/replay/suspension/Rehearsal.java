package io.github.dqlite4j.jdbc.internal.replay.suspension;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.jdbc.internal.replay.Bookkeeping;
import io.github.dqlite4j.jdbc.internal.replay.Effect;
import io.github.dqlite4j.jdbc.internal.replay.Exchanges;
import io.github.dqlite4j.jdbc.internal.replay.NotRepeatableException;
import io.github.dqlite4j.jdbc.internal.replay.Recording;
import io.github.dqlite4j.jdbc.internal.replay.Step;
import io.github.dqlite4j.jdbc.internal.replay.Survey;
import io.github.dqlite4j.jdbc.internal.replay.Table;
import org.jspecify.annotations.Nullable;

/**
 * Learns the effect of each step, which recording does not know. The transaction is
 * undone and run again under a watch, on the same data, because it keeps the write lock.
 * Only values from the clock or from chance can differ then. They are pinned to those of
 * the witnesses, and the transaction is run once more.
 */
final class Rehearsal {

	private static final int MAX_RUNS = 6;

	private final Survey survey;

	private final Exchanges exchanges;

	private final Aside.Counters counters;

	private final Witnesses witnesses;

	private final Map<Step, Map<Attempt, Steering.Order>> pins = new HashMap<>();

	/**
	 * The effects in the last run of the steps that had none before.
	 */
	private final Map<Step, Effect> learned = new LinkedHashMap<>();

	private final Map<Step, Step> rereads = new HashMap<>();

	private @Nullable NotRepeatableException difference;

	private boolean writesDiffer;

	Rehearsal(Survey survey, Witnesses witnesses, Exchanges exchanges, Aside.Counters counters) {
		this.survey = survey;
		this.witnesses = witnesses;
		this.exchanges = exchanges;
		this.counters = counters;
	}

	/**
	 * Give each step its effect. Afterwards the transaction has changed nothing.
	 */
	void run() throws IOException, EngineException, NotRepeatableException {
		boolean known = this.survey.steps().stream().noneMatch((step) -> step.changesRows() && step.effect() == null);
		for (int run = 1; !known; run++) {
			runOnce();
			Map<Witnesses.Row, List<String>> rows = this.witnesses.read();
			known = rows.equals(this.witnesses.original()) && (this.difference == null || endsTheSame());
			if (!known && (run == MAX_RUNS || !pin(rows))) {
				throw (this.difference != null) ? this.difference
						: new NotRepeatableException("the rows that it changes depend on the clock or on chance");
			}
		}
		undo();
		this.rereads.forEach(Step::adoptRows);
		this.learned.forEach((step, effect) -> step.effect(effect.withPinned(pinnedColumns(step))));
	}

	private void undo() throws IOException, EngineException {
		this.exchanges.run("ROLLBACK TO " + Recording.START_NAME);
	}

	private void runOnce() throws IOException, EngineException, NotRepeatableException {
		undo();
		this.learned.clear();
		this.rereads.clear();
		this.difference = null;
		this.writesDiffer = false;
		Replay replay = new Replay(this.survey, this.exchanges, this.counters);
		Resumption earlier = new Resumption(this.survey, replay, this.exchanges, false);
		boolean varied = false;
		long length = 0;
		for (Step step : this.survey.steps()) {
			Effect effect = step.effect();
			Bookkeeping bookkeeping = step.bookkeeping();
			if (bookkeeping != null) {
				earlier.repeat(bookkeeping);
			}
			else if (effect != null) {
				earlier.repeat(step, effect);
			}
			else if (step.changesRows()) {
				effect = learn(step, replay);
				varied |= step.footprint().varies();
			}
			else if (!step.onlyReads()) {
				replay.run(step, Steering.NONE).requireSameSuccess(step);
			}
			else if (varied && replay.canRun(step)) {
				read(step, replay);
			}
			length += (effect != null) ? effect.length() : 0;
			if (length > Exchanges.MAX_CHARACTERS) {
				throw Exchanges.tooLarge();
			}
		}
	}

	private Effect learn(Step step, Replay replay) throws IOException, EngineException, NotRepeatableException {
		List<Steering.Order> orders = List.copyOf(this.pins.getOrDefault(step, Map.of()).values());
		Replay.Outcome outcome = replay.run(step, new Steering(orders, null));
		this.learned.put(step, outcome.effect());
		// the engine neither counts nor returns a row that was steered
		if (step.hasViolated() != (outcome.violation() != null)
				|| orders.isEmpty() && step.count() != outcome.repeated().count()) {
			this.writesDiffer = true;
			differs(step);
		}
		boolean sameAnswer = outcome.hasSameRows(step) && outcome.hasSameKey(step);
		if (!sameAnswer && (orders.isEmpty() || !isWitnessed(outcome.effect()))) {
			differs(step);
		}
		return outcome.effect();
	}

	private void read(Step query, Replay replay) throws IOException, EngineException, NotRepeatableException {
		Replay.Outcome outcome = replay.run(query, Steering.NONE);
		this.rereads.put(query, outcome.repeated());
		if (!outcome.hasSameRows(query) && !variesByItself(query)) {
			differs(query);
		}
	}

	/**
	 * Return whether the witnesses prove that the transaction has arrived at the same
	 * rows. Values that it has read and then overwritten or deleted do not matter then,
	 * unless a savepoint can bring them back.
	 */
	private boolean endsTheSame() {
		List<Step> uncertain = this.survey.uncertain();
		if (this.writesDiffer || uncertain.isEmpty()) {
			return false;
		}
		Map<Witnesses.Row, Step> remaining = new HashMap<>();
		for (Step step : uncertain) {
			for (Effect.Change change : this.learned.getOrDefault(step, Replay.NO_EFFECT).changes()) {
				Step earlier = change.inserts() ? null : remaining.remove(rowOf(change.table(), change.before()));
				if (earlier != null && this.survey.savepoints().isOpenBetween(earlier, step)) {
					return false;
				}
				if (!change.deletes()) {
					remaining.put(rowOf(change), step);
				}
				else if (step.footprint().varies()) {
					return false;
				}
			}
		}
		return this.witnesses.original().keySet().containsAll(remaining.keySet());
	}

	private void differs(Step step) {
		if (this.difference == null) {
			this.difference = new NotRepeatableException(step,
					"has had a result that depends on the clock or on chance, and can't be restored");
		}
	}

	/**
	 * Return whether a query uses the clock or chance, and can't have seen a value of the
	 * transaction that is lost.
	 */
	private boolean variesByItself(Step query) {
		return query.footprint().varies() && this.learned.entrySet()
			.stream()
			.allMatch((write) -> !write.getKey().footprint().varies() || isWitnessed(write.getValue())
					|| Collections.disjoint(write.getKey().footprint().written(), query.footprint().read()));
	}

	private boolean isWitnessed(Effect effect) {
		return effect.changes()
			.stream()
			.allMatch((change) -> change.deletes() || this.witnesses.original().containsKey(rowOf(change)));
	}

	private Witnesses.Row rowOf(Effect.Change change) {
		return rowOf(change.table(), change.after());
	}

	private Witnesses.Row rowOf(Table.Name table, List<String> image) {
		return new Witnesses.Row(table, this.survey.table(table).keyOf(image));
	}

	/**
	 * Pin each value that differs from its witness, in the last change that has set it.
	 * If writes went another way, other values may differ only for that reason, so
	 * defaults are pinned first.
	 * @return whether a value was pinned
	 */
	private boolean pin(Map<Witnesses.Row, List<String>> rows) {
		return this.writesDiffer && pin(rows, true) || pin(rows, false);
	}

	private boolean pin(Map<Witnesses.Row, List<String>> rows, boolean onlyDefaults) {
		Map<Witnesses.Row, Set<Integer>> settled = new HashMap<>();
		List<Step> steps = new ArrayList<>(this.learned.keySet());
		Collections.reverse(steps);
		boolean pinned = false;
		for (Step step : steps) {
			List<Effect.Change> changes = new ArrayList<>(this.learned.getOrDefault(step, Replay.NO_EFFECT).changes());
			Collections.reverse(changes);
			for (Effect.Change change : changes) {
				Witnesses.Row row = change.deletes() ? null : rowOf(change);
				List<String> original = this.witnesses.original().get(row);
				List<String> present = rows.get(row);
				if (row == null || original == null || present == null) {
					continue;
				}
				for (int column : change.changed()) {
					boolean isDefault = this.survey.table(change.table()).varying().contains(column);
					if (settled.computeIfAbsent(row, (key) -> new HashSet<>()).add(column)
							&& (isDefault || !onlyDefaults) && !original.get(column).equals(present.get(column))) {
						pinned |= pin(step, change, column, original.get(column));
					}
				}
			}
		}
		return pinned;
	}

	private boolean pin(Step step, Effect.Change change, int column, String literal) {
		Steering.Order order = this.pins.computeIfAbsent(step, (key) -> new LinkedHashMap<>())
			.computeIfAbsent(new Attempt(change.table(), change.inserts(), change.number()),
					(attempt) -> new Steering.Order(change, new TreeMap<>(), new HashSet<>(change.changed()), true));
		order.assigned().add(column);
		return order.values().put(column, literal) == null;
	}

	private Map<Table.Name, Set<Integer>> pinnedColumns(Step step) {
		Map<Table.Name, Set<Integer>> columns = new HashMap<>();
		this.pins.getOrDefault(step, Map.of())
			.forEach((attempt, order) -> columns.computeIfAbsent(attempt.table(), (table) -> new HashSet<>())
				.addAll(order.values().keySet()));
		return columns;
	}

	private record Attempt(Table.Name table, boolean inserts, int number) {

	}

}
