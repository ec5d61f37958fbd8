package io.github.dqlite4j.jdbc.internal.replay.failover;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.client.internal.FailoverCounts.Refusal;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.jdbc.internal.replay.Bookkeeping;
import io.github.dqlite4j.jdbc.internal.replay.Exchanges;
import io.github.dqlite4j.jdbc.internal.replay.InsertText;
import io.github.dqlite4j.jdbc.internal.replay.KeyLookup;
import io.github.dqlite4j.jdbc.internal.replay.NotRepeatableException;
import io.github.dqlite4j.jdbc.internal.replay.Recording;
import io.github.dqlite4j.jdbc.internal.replay.Step;
import io.github.dqlite4j.jdbc.internal.replay.Survey;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * Runs the recorded statements of a transaction on a new session, and checks that each
 * gives the count, keys, rows or violation that the application was told. The application
 * would then have done the same if the transaction had begun only now.
 * <p>
 * Unlike a {@code Resumption}, it lets statements compute their values again:
 * {@code SET n = n + 1} adds to what others have committed in between.
 */
public final class FailoverReplay {

	private final List<Step> steps;

	private final boolean countersRead;

	private final Recording recording;

	private final boolean hasRowLocks;

	private final boolean idsWereReserved;

	/**
	 * The lookups by their queries and their inserts.
	 */
	private final Map<Step, KeyLookup> lookups = new HashMap<>();

	/**
	 * The index of the last step that has returned rows or a key. Earlier IDs must stay
	 * below its own, and it may have shown them.
	 */
	private int lastRead = -1;

	/**
	 * Prepare the replay. This sends nothing.
	 * @param hasRowLocks whether other transactions write beside it
	 * @param idsWereReserved whether its last leader has kept its IDs from being given
	 * again
	 * @throws NotRepeatableException if the record shows that it would be unsound
	 */
	public FailoverReplay(Recording recording, boolean hasRowLocks, boolean idsWereReserved)
			throws NotRepeatableException {
		this.hasRowLocks = hasRowLocks;
		this.idsWereReserved = idsWereReserved;
		this.steps = recording.stepsToReplay();
		this.countersRead = recording.areCountersRead();
		this.recording = recording;
		boolean inserted = false;
		for (int i = 0; i < this.steps.size(); i++) {
			Step step = this.steps.get(i);
			requireReplayable(step, inserted);
			inserted |= step.insertedTable() != null;
			this.lastRead = (step.rows() != null || step.isKeyRead()) ? i : this.lastRead;
			KeyLookup lookup = KeyLookup.at(this.steps, i);
			if (lookup != null) {
				this.lookups.put(step, lookup);
				lookup.inserts().forEach((insert) -> this.lookups.put(insert, lookup));
			}
		}
	}

	private void requireReplayable(Step step, boolean followsInsert) throws NotRepeatableException {
		SqlStatement statement = step.statement();
		Bookkeeping bookkeeping = step.bookkeeping();
		if (step.action() != null || Survey.writesVersions(step)) {
			throw new NotRepeatableException(Refusal.VERSIONS, "it has used version control");
		}
		if (statement.kind().writes() && !step.changesRows() || bookkeeping != null && bookkeeping.firstId() == 0) {
			throw new NotRepeatableException(Refusal.DDL, "it has changed the schema or the counter of a table");
		}
		if (step.rows() != null && !step.hasSucceeded() && !step.hasViolated()) {
			throw new NotRepeatableException(Refusal.OPEN_RESULT, "one of its results has arrived only in part");
		}
		Survey.requireOwnCounters(step, followsInsert);
		if (this.recording.hasUsedSequence() && step.insertedTable() != null && step.rows() != null
				&& !InsertText.hasFixedRows(step.original().sql(), true)) {
			throw new NotRepeatableException(step, "may give its keys to other rows now");
		}
	}

	/**
	 * Return whether the transaction publishes events, and all its other writes delete.
	 */
	public boolean addsOnlyEvents() {
		List<String> adding = this.steps.stream()
			.filter(Step::changesRows)
			.map((step) -> step.original().sql())
			.filter((sql) -> !new SqlTokens(sql).isAt("DELETE"))
			.toList();
		return !adding.isEmpty() && adding.stream().map(InsertText::target).allMatch(EventTable.NAME::equals);
	}

	/**
	 * Run the statements.
	 * @param exchanges a session that has just begun the transaction
	 * @param listener is told of IDs that the application has not read, and that differ
	 * now
	 * @throws NotRepeatableException if a result differs; the caller ends the session
	 * @throws EngineException if the session is lost
	 */
	public void run(Exchanges exchanges, KeyListener listener)
			throws IOException, EngineException, NotRepeatableException {
		KeyOrder order = new KeyOrder(this.steps, this.recording.isIsolated(), exchanges);
		order.requireHarmless(this.recording, this.steps, exchanges);
		ReplayedKeys keys = new ReplayedKeys(exchanges, order, this.lookups,
				this.idsWereReserved && exchanges.session().knowsGivenIds());
		Map<Step, Response.Result> moved = new LinkedHashMap<>();
		for (int i = 0; i < this.steps.size(); i++) {
			Step step = this.steps.get(i);
			Bookkeeping bookkeeping = step.bookkeeping();
			if (bookkeeping != null) {
				keys.retake(bookkeeping);
			}
			// any other step is the interrupted one, or was not executed
			else if (step.hasSucceeded() || step.hasViolated()) {
				keepKeys(i, keys);
				KeyLookup lookup = this.lookups.get(step);
				if (lookup != null && lookup.query() == step) {
					step.parameters(Parameters.of(lookup.rowids(moved)));
				}
				Step repeated = repeat(step, exchanges);
				Response.Result other = otherKey(step, repeated);
				if (other != null) {
					moved.put(step, other);
				}
			}
		}
		moved.forEach((step, now) -> {
			listener.moved(Objects.requireNonNull(step.result()), now);
			step.told(now);
		});
	}

	private void keepKeys(int index, ReplayedKeys keys) throws IOException, EngineException, NotRepeatableException {
		Step step = this.steps.get(index);
		String table = step.insertedTable();
		step.restore();
		if (table == null || !isKeyRead(step) && index > this.lastRead) {
			return;
		}
		if (this.countersRead && keys.hasUnknownIds(step, table)) {
			throw new NotRepeatableException(step, "may generate another ID than currval has returned");
		}
		// a hidden rowid is not reserved, and an open transaction may have taken it
		keys.keep(step, table, !this.hasRowLocks || isKeyRead(step) || step.rows() != null);
	}

	private boolean isKeyRead(Step step) {
		return step.isKeyRead() && !this.lookups.containsKey(step) || this.countersRead;
	}

	private static Step repeat(Step step, Exchanges exchanges)
			throws IOException, EngineException, NotRepeatableException {
		Step repeated = new Step(step.statement(), step.parameters(), false);
		String violation;
		try {
			violation = repeated.execute(step.statement().sql(), step.markedParameters(), exchanges);
		}
		catch (EngineException ex) {
			if (ex.kind().endsSession()) {
				throw ex;
			}
			throw new NotRepeatableException(step, "fails now: " + ex.getMessage());
		}
		if (!Objects.equals(violation, step.violation())) {
			throw new NotRepeatableException(step,
					(violation != null) ? "fails now: " + violation : "does not fail any more");
		}
		if (step.count() != repeated.count()) {
			throw new NotRepeatableException(step, "changes " + repeated.count() + " rows now, not " + step.count());
		}
		if (!step.hasSameRows(repeated)) {
			throw new NotRepeatableException(step, (step.insertedTable() != null)
					? "can't keep the keys or other values that it has returned" : "returns other rows now");
		}
		return repeated;
	}

	/**
	 * Return the new result of an INSERT if it has generated another ID.
	 */
	private Response.@Nullable Result otherKey(Step step, Step repeated) throws NotRepeatableException {
		Response.Result before = step.result();
		Response.Result now = repeated.result();
		if (step.insertedTable() == null || before == null || now == null
				|| before.lastInsertId() == now.lastInsertId()) {
			return null;
		}
		if (isKeyRead(step)) {
			throw new NotRepeatableException(step, "can't keep the key " + before.lastInsertId());
		}
		return now;
	}

	/**
	 * Corrects what a connection remembers of its last IDs.
	 */
	@FunctionalInterface
	public interface KeyListener {

		/**
		 * Note that an INSERT has other IDs now.
		 * @param before the very result that its first execution has returned
		 */
		void moved(Response.Result before, Response.Result now);

	}

}
