package io.github.dqlite4j.client;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

import io.github.dqlite4j.client.internal.Resolution;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.client.net.UnsentException;
import io.github.dqlite4j.internal.catalog.WriteEffectQueries;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.ValueType;
import org.jspecify.annotations.Nullable;

/**
 * Runs the writes of several connections in one transaction on one session, and reports
 * the outcome to each.
 * <p>
 * All writes are sent before the first response is received. If a write violates a
 * constraint, only that write is undone, and its connection repeats it alone to get the
 * error. Any other failure rolls back the group. If a failure has ended the transaction,
 * later writes may have committed separately and are in doubt. If the connection breaks,
 * the receipt of the COMMIT decides for all writes.
 * <p>
 * If a write is cancelled, the bundled engine rolls back the group and confirms that. The
 * other connections then repeat their writes.
 */
public final class GroupCommit {

	private final Session session;

	private final Supplier<Deadline> deadlines;

	private final ReentrantLock lock = new ReentrantLock();

	/**
	 * Whether the writes have been answered. Guarded by the lock.
	 */
	private boolean answered;

	/**
	 * Settles the writes as committed. Set just before the COMMIT is sent.
	 */
	private @Nullable Runnable whenCommitted;

	/**
	 * Create a group.
	 * @param session the session to use
	 * @param deadlines supplies the deadline of each exchange
	 */
	public GroupCommit(Session session, Supplier<Deadline> deadlines) {
		this.session = session;
		this.deadlines = deadlines;
	}

	/**
	 * Begin the transaction, unless the schema has triggers or constraints that behave
	 * differently in a shared transaction.
	 * @param rules the grouping rules of the database
	 * @return whether a transaction was begun
	 * @throws EngineException if the engine rejects it; no transaction is open then
	 * @throws IOException if the exchange was interrupted; nothing was written
	 */
	public boolean begin(GroupingRules rules) throws IOException, EngineException {
		long version = beginWithSchemaVersion();
		if (rules.isChecked(version)) {
			return true;
		}
		boolean suspicious = false;
		RowStream rows = this.session.query(WriteEffectQueries.CONFLICT_AND_TIMING_CLAUSES, Parameters.NONE,
				this.deadlines);
		while (rows.next()) {
			suspicious |= rows.row().type(0) == ValueType.TEXT && GroupingRules.isSuspicious(rows.row().getText(0));
		}
		if (suspicious) {
			rules.forbid("the schema has triggers or constraints that behave differently in a shared transaction");
			this.session.rollback(this.deadlines.get());
			return false;
		}
		rules.checked(version);
		return true;
	}

	/**
	 * Begin a transaction with the write lock and read the schema version, in one round
	 * trip.
	 */
	private long beginWithSchemaVersion() throws IOException, EngineException {
		RowStream rows = this.session.pipeline(this.deadlines)
			.read(List.of(Request.execute("BEGIN IMMEDIATE", Parameters.NONE),
					Request.query("PRAGMA schema_version", Parameters.NONE)), 0);
		long version = rows.next() ? rows.row().getLong(0) : 0;
		rows.close();
		return version;
	}

	/**
	 * Run the writes and end the transaction. The session is closed if that fails.
	 * @param writes the writes; all are settled when this method returns
	 */
	public void run(List<GroupedWrite> writes) {
		long before = this.session.appliedIndex();
		try (NodeConnection.Committing committing = this.session.connection().committing(true)) {
			writes.forEach((write) -> write.runsIn(this));
			List<GroupedWrite> group = prepare(writes);
			end(group, exchange(group));
		}
		catch (UnsentException | IllegalArgumentException ex) {
			rollBack();
			unsettled(writes).forEach(GroupedWrite::notExecuted);
		}
		catch (IOException | EngineException ex) {
			resolve(unsettled(writes), before, ex);
		}
		finally {
			markAnswered();
			if (!unsettled(writes).isEmpty()) {
				this.session.close();
				IOException failure = new IOException("the thread that ran the group commit has failed");
				unsettled(writes).forEach((write) -> write.inDoubt(failure));
			}
		}
	}

	private void resolve(List<GroupedWrite> writes, long before, Exception failure) {
		boolean overdue = this.session.isOverdue();
		Resolution outcome = this.session.outcomeAfter(before,
				overdue ? Deadline.within(Duration.ZERO) : Deadline.NEVER);
		if (outcome instanceof Resolution.Applied && this.whenCommitted != null) {
			this.whenCommitted.run();
			return;
		}
		if (failure instanceof IOException) {
			writes.forEach(GroupedWrite::connectionLost);
		}
		if (outcome instanceof Resolution.Never) {
			writes.forEach(overdue ? GroupedWrite::timedOut : GroupedWrite::notExecuted);
		}
		else {
			Resolution.Unknown why = (outcome instanceof Resolution.Unknown unknown) ? unknown : Resolution.INCOMPLETE;
			Exception doubt = EngineException.withReason(failure, why.reason());
			writes.forEach((write) -> write.inDoubt(doubt));
		}
	}

	private List<Response> exchange(List<GroupedWrite> group) throws IOException {
		List<Response> responses = this.session.pipeline(this.deadlines).exchange(requests(group));
		markAnswered();
		return responses;
	}

	private void markAnswered() {
		this.lock.lock();
		try {
			this.answered = true;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Interrupt the writes, unless that would leave them in doubt. Thread-safe.
	 */
	void abandon() {
		this.lock.lock();
		try {
			if (!this.answered && this.session.isBundledEngine()) {
				this.session.close();
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	private static List<GroupedWrite> unsettled(List<GroupedWrite> writes) {
		return writes.stream().filter((write) -> !write.isSettled()).toList();
	}

	private List<GroupedWrite> prepare(List<GroupedWrite> writes) throws IOException {
		List<GroupedWrite> group = new ArrayList<>(writes.size());
		for (GroupedWrite write : writes) {
			try {
				this.session.preparedStatements().prepareIfUsedAgain(write.sql(), this.session, this.deadlines.get());
				group.add(write);
			}
			catch (EngineException ex) {
				// its connection repeats the write alone and gets the same error
				write.notExecuted();
			}
		}
		return group;
	}

	private List<Request> requests(List<GroupedWrite> group) {
		List<Request> requests = new ArrayList<>(group.size());
		for (GroupedWrite write : group) {
			int id = this.session.preparedStatements().idOf(write.sql());
			requests.add((id >= 0) ? Request.execute(id, write.parameters())
					: Request.execute(write.sql(), write.parameters()));
		}
		return requests;
	}

	private void end(List<GroupedWrite> group, List<Response> responses) throws IOException, EngineException {
		List<FailureKind> failures = new ArrayList<>();
		for (Response response : responses) {
			if (response instanceof Response.Failure failure) {
				failures.add(FailureKind.of(failure));
			}
			else {
				this.session.expect(Response.Result.class, response);
			}
		}
		if (!failures.isEmpty() && !isOpen()) {
			settleEnded(group, responses);
		}
		else if (!failures.stream().allMatch(FailureKind.CONSTRAINT::equals) || !commit(group, responses)) {
			rollBack();
			group.forEach(GroupedWrite::notExecuted);
		}
	}

	private void settle(GroupedWrite write, Response response) {
		if (response instanceof Response.Result result) {
			write.committed(result, this.session.nodeId());
		}
		else {
			write.notExecuted();
		}
	}

	/**
	 * Return whether the transaction is still open, in which case a second BEGIN fails.
	 */
	private boolean isOpen() throws IOException {
		try {
			this.session.begin("BEGIN", this.deadlines.get());
		}
		catch (UnsentException ex) {
			return false;
		}
		catch (EngineException ex) {
			return ex.kind() == FailureKind.STATEMENT;
		}
		rollBack();
		return false;
	}

	/**
	 * Commit the transaction, and settle its writes if that succeeds.
	 * @return whether it was committed; if not, nothing was
	 * @throws IOException if the outcome is unknown
	 */
	private boolean commit(List<GroupedWrite> group, List<Response> responses) throws IOException, EngineException {
		this.whenCommitted = () -> {
			for (int i = 0; i < group.size(); i++) {
				settle(group.get(i), responses.get(i));
			}
		};
		try {
			this.session.commit(this.deadlines.get());
			this.whenCommitted.run();
			return true;
		}
		catch (EngineException ex) {
			if (ex.kind() == FailureKind.OUTCOME_UNKNOWN) {
				throw ex;
			}
			return false;
		}
	}

	/**
	 * Settle a group whose transaction was ended by a failed write. That write and
	 * earlier ones were rolled back. Later ones ran outside of a transaction.
	 */
	private void settleEnded(List<GroupedWrite> group, List<Response> responses) {
		this.session.close();
		boolean open = true;
		for (int i = 0; i < group.size(); i++) {
			boolean failed = responses.get(i) instanceof Response.Failure failure
					&& FailureKind.of(failure) != FailureKind.OUTCOME_UNKNOWN;
			if (open && failed && this.session.connection().isOverdue()) {
				group.get(i).timedOut();
			}
			else if (open || failed) {
				group.get(i).notExecuted();
			}
			else {
				group.get(i).inDoubt(new IOException("the group's transaction had already ended"));
			}
			open &= responses.get(i) instanceof Response.Result;
		}
	}

	private void rollBack() {
		try {
			this.session.rollback(this.deadlines.get());
		}
		catch (EngineException ex) {
			if (ex.kind() != FailureKind.STATEMENT) {
				this.session.close();
			}
		}
		catch (IOException ex) {
			// the server rolls back when the connection is closed
			this.session.close();
		}
	}

}
