package io.github.dqlite4j.jdbc.internal.replay.suspension;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.jdbc.internal.replay.Bookkeeping;
import io.github.dqlite4j.jdbc.internal.replay.Effect;
import io.github.dqlite4j.jdbc.internal.replay.Exchanges;
import io.github.dqlite4j.jdbc.internal.replay.NotRepeatableException;
import io.github.dqlite4j.jdbc.internal.replay.RepeatableAction;
import io.github.dqlite4j.jdbc.internal.replay.Step;
import io.github.dqlite4j.jdbc.internal.replay.Survey;
import io.github.dqlite4j.jdbc.internal.replay.Table;
import io.github.dqlite4j.jdbc.sql.SqlStatement;

/**
 * Repeats a transaction whose effects are known, and checks that each step has its effect
 * again.
 * <p>
 * With READ COMMITTED, a statement is steered to change the same rows to the same values,
 * whatever else it finds now. Then all that the transaction has read of its own changes
 * holds. With a higher level, statements compute their values again, and must arrive at
 * the same ones.
 */
public final class Resumption {

	private final Survey survey;

	private final Replay replay;

	private final Exchanges exchanges;

	private final boolean reserved;

	/**
	 * Whether a row has got another key. Values may have been derived from the old one.
	 */
	private boolean keysMoved;

	Resumption(Survey survey, Replay replay, Exchanges exchanges, boolean reserved) {
		this.reserved = reserved;
		this.survey = survey;
		this.replay = replay;
		this.exchanges = exchanges;
	}

	void run() throws IOException, EngineException, NotRepeatableException {
		List<Step> steps = this.survey.steps();
		for (int i = 0; i < steps.size(); i++) {
			Step step = steps.get(i);
			Effect effect = step.effect();
			RepeatableAction action = step.action();
			Bookkeeping bookkeeping = step.bookkeeping();
			if (action != null) {
				repeat(action);
			}
			else if (bookkeeping != null) {
				repeat(bookkeeping);
			}
			else if (effect != null) {
				Set<Table.Name> moving = moving(i, effect);
				this.keysMoved |= !moving.isEmpty();
				repeat(step, effect, moving, this.survey.isIsolated() || this.keysMoved);
			}
			else if (!step.onlyReads()) {
				this.replay.run(step, Steering.NONE).requireSameSuccess(step);
			}
			else if (isLocked(step) || this.survey.isIsolated()) {
				requireSameRows(step);
			}
		}
		this.replay.end();
		this.survey.requireSameSchema(this.exchanges);
	}

	/**
	 * Return whether a step must find the same rows again. Where other clients could
	 * write meanwhile, only that protects what was read under a lock. Otherwise the inner
	 * transactions may change all but the locked rows.
	 */
	private boolean isLocked(Step step) {
		return step.isLocked()
				&& (!this.reserved || this.survey.isIsolated() || step.statement().has(SqlStatement.Trait.LOCKS_ROWS));
	}

	private void repeat(RepeatableAction action) throws IOException, EngineException, NotRepeatableException {
		this.replay.end();
		try {
			action.run();
		}
		catch (SQLException ex) {
			throw new NotRepeatableException("the commit of its version fails now: " + ex.getMessage());
		}
	}

	void repeat(Bookkeeping bookkeeping) throws IOException, EngineException, NotRepeatableException {
		if (!bookkeeping.isSettled()) {
			this.replay.end();
			bookkeeping.repeat(this.exchanges);
		}
	}

	boolean hasMovedKeys() {
		return this.keysMoved;
	}

	private void requireSameRows(Step query) throws IOException, EngineException, NotRepeatableException {
		boolean readsNoData = query.footprint().read().isEmpty()
				&& (query.footprint().varies() || !this.replay.canRun(query));
		if (!readsNoData && !this.replay.run(query, Steering.NONE).hasSameRows(query)) {
			throw new NotRepeatableException(query, "returns other rows now, which "
					+ (this.survey.isIsolated() ? "its isolation level" : "its lock (FOR UPDATE)") + " does not allow");
		}
	}

	/**
	 * Return the tables in which another client has taken keys of a step that the
	 * application does not know.
	 */
	private Set<Table.Name> moving(int index, Effect effect)
			throws IOException, EngineException, NotRepeatableException {
		Set<Table.Name> moving = new HashSet<>();
		for (Table.Name name : effect.generating()) {
			Table table = this.survey.table(name);
			if (table.rowid() == Table.Rowid.KEY && !this.survey.isKeySeen(index, name)) {
				LongSummaryStatistics keys = effect.insertedKeys(name).summaryStatistics();
				if (!this.exchanges
					.rows("SELECT 1 FROM " + table.quoted() + " WHERE " + table.column(0) + " BETWEEN " + keys.getMin()
							+ " AND " + keys.getMax() + " LIMIT 1")
					.isEmpty()) {
					moving.add(name);
				}
			}
		}
		return moving;
	}

	/**
	 * Repeat a step on the data on which it has last run.
	 */
	void repeat(Step step, Effect effect) throws IOException, EngineException, NotRepeatableException {
		repeat(step, effect, Set.of(), false);
	}

	private void repeat(Step step, Effect effect, Set<Table.Name> moving, boolean computes)
			throws IOException, EngineException, NotRepeatableException {
		if (step.hasViolated() && effect.changes().isEmpty() && !isLocked(step)) {
			return;
		}
		List<Steering.Order> orders = new ArrayList<>();
		for (Effect.Change change : effect.changes()) {
			// a column that is not assigned would hide that it is computed differently
			// now
			List<Integer> assigned = (computes || change.changed().isEmpty())
					? this.survey.table(change.table()).visible() : change.changed();
			orders
				.add(new Steering.Order(change, values(change, effect, moving, computes), Set.copyOf(assigned), false));
		}
		boolean bounded = !computes && !isLocked(step) && !step.hasViolated();
		Replay.Outcome outcome = this.replay.run(step, new Steering(orders, bounded ? effect : null));
		outcome.requireSameSuccess(step);
		if (!comparable(outcome.effect(), moving).equals(comparable(effect, moving))
				|| !outcome.effect().displaced().equals(effect.displaced())
				|| step.footprint().writesVirtualTable() && !outcome.hasSameKey(step)) {
			throw new NotRepeatableException(step, "does not have the same effect any more: "
					+ "another transaction has changed its rows or taken its keys");
		}
		step.effect(outcome.effect().withPinned(effect.pinned()));
	}

	private Map<Integer, String> values(Effect.Change change, Effect effect, Set<Table.Name> moving, boolean computes) {
		Table table = this.survey.table(change.table());
		Set<Integer> pinned = effect.pinned().getOrDefault(change.table(), Set.of());
		Map<Integer, String> values = new TreeMap<>();
		for (int column : change.deletes() ? List.<Integer>of() : table.visible()) {
			boolean generatedKey = column == 0 && table.rowid() != Table.Rowid.NONE && change.inserts();
			boolean forced = generatedKey ? !moving.contains(change.table())
					: !computes || pinned.contains(column) || change.inserts() && table.varying().contains(column);
			if (forced) {
				values.put(column, change.after().get(column));
			}
		}
		return values;
	}

	/**
	 * Return how often each change occurs. The order may differ with the query plan.
	 */
	private Map<Effect.Change, Integer> comparable(Effect effect, Set<Table.Name> moving) {
		Map<Effect.Change, Integer> counts = new HashMap<>();
		for (Effect.Change change : effect.changes()) {
			Table table = this.survey.table(change.table());
			List<String> after = table.visible(change.after());
			if (change.inserts() && moving.contains(change.table())) {
				after = after.subList(1, after.size());
			}
			counts.merge(new Effect.Change(change.table(), 0, table.visible(change.before()), after), 1, Integer::sum);
		}
		return counts;
	}

}
