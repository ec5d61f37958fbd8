package io.github.dqlite4j.client;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * An auto-commit write that can be committed together with others while it waits in the
 * write queue. The thread that holds the write permit then runs it on another session.
 * <p>
 * Created by the waiting thread and settled by the thread that runs the group. If neither
 * {@link #result()} nor {@link #doubt()} is set, the write was not executed.
 */
public final class GroupedWrite {

	/**
	 * The maximum length of all texts and blobs of a write, so that a group can be sent
	 * at once.
	 */
	private static final int MAX_LENGTH = 4 * 1024;

	private static final long CANCEL_CHECK_MILLIS = 100;

	private final Session session;

	private final String sql;

	private final Parameters parameters;

	private final CountDownLatch settled = new CountDownLatch(1);

	private volatile @Nullable GroupCommit group;

	private boolean overdue;

	private boolean connectionLost;

	private Response.@Nullable Result result;

	private @Nullable Exception doubt;

	private long leader;

	private GroupedWrite(Session session, String sql, Parameters parameters) {
		this.session = session;
		this.sql = sql;
		this.parameters = parameters;
	}

	/**
	 * Create a write for a group commit.
	 * @param session the session that would otherwise run it
	 * @param sql a statement that returns no rows
	 * @param parameters the parameter values
	 * @return the write, or {@code null} if it is too large for a group
	 */
	public static @Nullable GroupedWrite offer(Session session, String sql, Parameters parameters) {
		return (parameters.length() < MAX_LENGTH) ? new GroupedWrite(session, sql, parameters) : null;
	}

	String sql() {
		return this.sql;
	}

	Parameters parameters() {
		return this.parameters;
	}

	/**
	 * Return whether the write may still run, because it was not cancelled.
	 */
	boolean mayRun() {
		return !this.session.isClosed();
	}

	/**
	 * Return about how many bytes the request has.
	 */
	long length() {
		return this.sql.length() + this.parameters.length();
	}

	void runsIn(GroupCommit running) {
		this.group = running;
	}

	void timedOut() {
		this.overdue = true;
		notExecuted();
	}

	/**
	 * Return whether the write was interrupted after the read timeout, and not applied.
	 */
	public boolean isTimedOut() {
		return this.overdue;
	}

	void connectionLost() {
		this.connectionLost = true;
	}

	/**
	 * Return whether the connection of the group broke, and no receipt shows that the
	 * write ran to its end.
	 */
	public boolean mayHaveEndedNode() {
		return this.connectionLost;
	}

	void committed(Response.Result response, long nodeId) {
		this.result = response;
		this.leader = nodeId;
		this.settled.countDown();
	}

	void notExecuted() {
		this.settled.countDown();
	}

	void inDoubt(Exception cause) {
		this.doubt = cause;
		this.settled.countDown();
	}

	boolean isSettled() {
		return this.settled.getCount() == 0;
	}

	/**
	 * Wait until the write is settled. No timeout is needed, because the thread that runs
	 * it has deadlines. An interrupt is restored afterwards. If the write is cancelled,
	 * its group is abandoned.
	 */
	void awaitSettled() {
		boolean interrupted = false;
		while (!isSettled()) {
			try {
				if (!this.settled.await(CANCEL_CHECK_MILLIS, TimeUnit.MILLISECONDS) && !mayRun()) {
					GroupCommit running = this.group;
					if (running != null) {
						running.abandon();
					}
				}
			}
			catch (InterruptedException ex) {
				interrupted = true;
			}
		}
		if (interrupted) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Return the result if the write was committed.
	 * @return the result, or {@code null} if it was not executed or is in doubt
	 */
	public Response.@Nullable Result result() {
		return this.result;
	}

	/**
	 * Return why the write is in doubt.
	 * @return the cause, or {@code null} if the outcome is known
	 */
	public @Nullable Exception doubt() {
		return this.doubt;
	}

	/**
	 * Return whether the write was committed on a different node than that of the
	 * writer's own session. That session must not be used for reads, because its node may
	 * have lost leadership without noticing and may lack the write.
	 */
	public boolean isCommittedElsewhere() {
		return this.result != null && this.leader != this.session.nodeId();
	}

}
