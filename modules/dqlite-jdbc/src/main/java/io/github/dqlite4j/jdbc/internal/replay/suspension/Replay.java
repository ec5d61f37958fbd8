package io.github.dqlite4j.jdbc.internal.replay.suspension;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.jdbc.internal.replay.Effect;
import io.github.dqlite4j.jdbc.internal.replay.Exchanges;
import io.github.dqlite4j.jdbc.internal.replay.NotRepeatableException;
import io.github.dqlite4j.jdbc.internal.replay.Step;
import io.github.dqlite4j.jdbc.internal.replay.Survey;
import io.github.dqlite4j.jdbc.internal.replay.Table;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * Runs the steps of a transaction again, in order, and tells what each one does.
 */
final class Replay {

	static final Effect NO_EFFECT = new Effect(List.of(), Map.of(), Set.of(), Set.of(), null, Map.of());

	private static final Pattern SEES_WATCH = Pattern.compile("temp_schema|temp_master|temp\\.sqlite|table_list",
			Pattern.CASE_INSENSITIVE);

	private final Survey survey;

	private final Exchanges exchanges;

	private final Aside.Counters counters;

	private final Watch watch;

	/**
	 * What {@code last_insert_rowid()} would return without the watch, if that is known.
	 */
	private @Nullable Long rowid;

	private @Nullable Long changes;

	Replay(Survey survey, Exchanges exchanges, Aside.Counters counters) {
		this.survey = survey;
		this.exchanges = exchanges;
		this.counters = counters;
		this.watch = new Watch(survey, exchanges);
	}

	/**
	 * Return whether a step can be run: it may ask about a write before the transaction.
	 */
	boolean canRun(Step step) {
		if (!step.statement().has(SqlStatement.Trait.ASKS_CONNECTION)) {
			return true;
		}
		String sql = step.statement().sql().toLowerCase(Locale.ROOT);
		return this.changes != null && !sql.contains("total_changes")
				&& (this.rowid != null || !sql.contains("last_insert_rowid"));
	}

	Outcome run(Step step, Steering steering) throws IOException, EngineException, NotRepeatableException {
		if (step.changesRows()) {
			this.watch.prepare(steering);
		}
		else if (!step.onlyReads() || SEES_WATCH.matcher(step.statement().sql()).find()) {
			this.watch.remove();
		}
		Step repeated = new Step(step.statement(), step.parameters(), false);
		String violation = execute(repeated);
		Effect effect = step.changesRows() ? this.watch.effect() : NO_EFFECT;
		if (step.changesRows()) {
			count(step, repeated, effect);
		}
		return new Outcome(repeated, effect, violation);
	}

	private @Nullable String execute(Step step) throws IOException, EngineException, NotRepeatableException {
		SqlStatement statement = step.statement();
		if (statement.has(SqlStatement.Trait.ASKS_CONNECTION) && (step.changesRows() || step.onlyReads())) {
			if (!canRun(step)) {
				throw new NotRepeatableException(step, "depends on writes before the transaction");
			}
			statement = this.counters.answer(statement, (this.rowid != null) ? this.rowid : 0,
					(this.changes != null) ? this.changes : 0);
		}
		return step.execute(statement.sql(), step.parameters(), this.exchanges);
	}

	private void count(Step step, Step repeated, Effect effect) {
		this.changes = step.count();
		Response.Result result = repeated.result();
		if (step.footprint().writesVirtualTable() && result != null) {
			this.rowid = result.lastInsertId();
		}
		for (Effect.Change change : effect.changes()) {
			if (change.inserts() && change.table().equals(effect.target())
					&& this.survey.table(change.table()).rowid() != Table.Rowid.NONE) {
				this.rowid = Long.valueOf(change.after().get(0));
			}
		}
	}

	@Nullable Long rowid() {
		return this.rowid;
	}

	void end() throws IOException, EngineException {
		this.watch.remove();
	}

	/**
	 * What a step has done when it was run again.
	 *
	 * @param repeated what the application would have been told
	 * @param effect the changes
	 * @param violation the message of a violated constraint, or {@code null}
	 */
	record Outcome(Step repeated, Effect effect, @Nullable String violation) {

		void requireSameSuccess(Step step) throws NotRepeatableException {
			if (step.hasViolated() != (this.violation != null)) {
				throw new NotRepeatableException(step,
						(this.violation != null) ? "fails now: " + this.violation : "does not fail any more");
			}
		}

		boolean hasSameRows(Step step) {
			return step.hasSameRows(this.repeated);
		}

		boolean hasSameKey(Step step) {
			Response.Result first = step.result();
			Response.Result second = this.repeated.result();
			return !step.isKeyRead() || step.count() == 0 || first == null
					|| second != null && first.lastInsertId() == second.lastInsertId();
		}

	}

}
