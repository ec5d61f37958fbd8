package io.github.dqlite4j.jdbc.internal.nesting;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.github.dqlite4j.client.internal.FailoverCounts.Refusal;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * Runs the recorded statements of a transaction on a new session, and checks that each
 * gives the count, keys, rows or violation that the application was told. The application
 * would then have done the same if the transaction had begun only now.
 * <p>
 * Unlike a {@link Resumption}, it lets statements compute their values again:
 * {@code SET n = n + 1} adds to what others have committed in between.
 */
public final class FailoverReplay {

	private final List<Step> steps;

	private final boolean countersRead;

	/**
	 * The index of the last step that has returned rows, and may have shown earlier keys.
	 */
	private int lastRead = -1;

	/**
	 * Prepare the replay. This sends nothing.
	 * @throws NotRepeatableException if the record shows that it would be unsound
	 */
	public FailoverReplay(Recording recording) throws NotRepeatableException {
		this.steps = recording.stepsToReplay();
		this.countersRead = recording.areCountersRead();
		boolean inserted = false;
		for (int i = 0; i < this.steps.size(); i++) {
			Step step = this.steps.get(i);
			requireReplayable(step, inserted);
			inserted |= step.insertedTable() != null;
			this.lastRead = (step.rows() != null) ? i : this.lastRead;
		}
	}

	private static void requireReplayable(Step step, boolean followsInsert) throws NotRepeatableException {
		SqlStatement statement = step.statement();
		Bookkeeping bookkeeping = step.bookkeeping();
		if (step.action() != null || Survey.writesVersions(step)) {
			throw new NotRepeatableException(Refusal.VERSIONS, "it has called versions");
		}
		if (statement.kind().writes() && !step.changesRows() || bookkeeping != null && bookkeeping.firstId() == 0) {
			throw new NotRepeatableException(Refusal.DDL, "it has changed the schema or the counter of a table");
		}
		if (step.rows() != null && !step.hasSucceeded() && !step.hasViolated()) {
			throw new NotRepeatableException(Refusal.OPEN_RESULT, "one of its results has arrived only in part");
		}
		Survey.requireOwnCounters(step, followsInsert);
		if (step.changesRows() && hasUncheckedReads(step)) {
			throw new NotRepeatableException(step, "may write other rows now, although its result is the same");
		}
	}

	/**
	 * Return whether a write depends on rows that no result shows. With a kept key,
	 * {@code SELECT max(id)} finds the row of another writer. After {@code DO NOTHING}, a
	 * returned key may go to another of the rows.
	 */
	private static boolean hasUncheckedReads(Step write) {
		return SqlTokens.all(write.original().sql())
			.stream()
			.anyMatch((token) -> token.is("SELECT")
					|| write.rows() != null && (token.is("NOTHING") || token.is("IGNORE")));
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
		ReplayedKeys keys = new ReplayedKeys(exchanges);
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
		keys.keep(step, table);
	}

	private boolean isKeyRead(Step step) {
		return step.isKeyRead() || this.countersRead;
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
			throw new NotRepeatableException(step, "returns other rows now");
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
			throw new NotRepeatableException(step,
					"can't keep the key " + before.lastInsertId() + ", which another transaction has taken");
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
