package io.github.dqlite4j.jdbc.internal.session;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.LongWriteLog;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.UnsentException;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.replay.Exchanges;
import io.github.dqlite4j.jdbc.internal.replay.NotRepeatableException;
import io.github.dqlite4j.jdbc.sql.Pragma;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.protocol.Parameters;
import org.jspecify.annotations.Nullable;

/**
 * Holds the session of one JDBC connection. The session is opened on demand and closed
 * when it breaks or its node loses leadership. It is replaced by a session with the new
 * leader if that is transparent to the application.
 */
public final class SessionHolder {

	/**
	 * How long to wait for outstanding responses before a connection is closed.
	 */
	private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(500);

	/**
	 * The plan of a write needs the write lock.
	 */
	private static final Duration PLAN_LOCK_TIMEOUT = Duration.ofMillis(500);

	private static final Duration PLAN_SESSION_TIMEOUT = Duration.ofSeconds(2);

	private volatile Cluster cluster;

	private volatile @Nullable Session session;

	/**
	 * The prepared statements of the previous session.
	 */
	private List<String> statements = List.of();

	private final TransactionalSettings settings = new TransactionalSettings();

	private final Timeouts timeouts;

	private final LongWriteLog longWrites;

	private long lockWaitNanos;

	private final RowCounters counters = new RowCounters();

	private final SessionState state = new SessionState();

	private final ThreadUse threadUse = new ThreadUse();

	private @Nullable String applicationName;

	private @Nullable SessionCheck check;

	private boolean mayIdle;

	private boolean functions;

	private boolean forms;

	private long token;

	private volatile boolean closed;

	private volatile boolean cancelled;

	private volatile boolean closedByCancel;

	public SessionHolder(Cluster cluster) {
		this.cluster = cluster;
		this.timeouts = new Timeouts(cluster.options(), this.settings);
		this.longWrites = new LongWriteLog(cluster.options().busyTimeout());
		this.applicationName = cluster.options().applicationName();
	}

	public Cluster cluster() {
		return this.cluster;
	}

	/**
	 * Continue on another database, with the same settings. There must be no transaction.
	 */
	public void moveTo(SessionHolder other) {
		discard();
		this.statements = List.of();
		this.state.forgetTemporaryTables();
		this.state.defined(false);
		this.cluster = other.cluster;
		this.check = other.check;
	}

	/**
	 * Check each further session before it is used.
	 */
	public void checkNewSessions(SessionCheck check) {
		this.check = check;
	}

	public String clientName() {
		Session current = current();
		return (current != null) ? ClusterAdministration.clientName(current) : "";
	}

	/**
	 * Return a query for a setting that the engine does not return.
	 */
	public @Nullable String setting(Pragma pragma) {
		return switch (pragma.name()) {
			case "BUSY_TIMEOUT" -> "SELECT " + this.timeouts.busy().toMillis() + " AS timeout";
			case "JOURNAL_MODE" -> "SELECT 'wal' AS journal_mode";
			case "SYNCHRONOUS" -> "SELECT 2 AS synchronous";
			default -> null;
		};
	}

	/**
	 * Count the time since a moment as a wait for the write lock.
	 */
	public void lockWaitEnded(long start) {
		this.lockWaitNanos += System.nanoTime() - start;
	}

	/**
	 * Return the nanoseconds that the connection is known to have waited for the write
	 * lock since the last call.
	 */
	public long takeLockWait() {
		Session last = this.session;
		long nanos = this.lockWaitNanos + ((last != null) ? this.cluster.takeLockWait(last) : 0);
		this.lockWaitNanos = 0;
		return nanos;
	}

	public Timeouts timeouts() {
		return this.timeouts;
	}

	public LongWriteLog longWrites() {
		return this.longWrites;
	}

	public ThreadUse threadUse() {
		return this.threadUse;
	}

	public RowCounters counters() {
		return this.counters;
	}

	/**
	 * Run an EXPLAIN that the application must not notice. It begins no transaction, and
	 * does not replace a lost session.
	 */
	public List<List<String>> explain(String sql, Parameters parameters)
			throws IOException, EngineException, NotRepeatableException {
		Session own = current();
		try (Session other = (own != null) ? null : this.cluster.openSession(Deadline.after(PLAN_SESSION_TIMEOUT))) {
			Exchanges exchanges = new Exchanges((own != null) ? own : Objects.requireNonNull(other),
					() -> this.timeouts.ofExchange(Deadline.NEVER));
			exchanges.session().limitLockWait(Deadline.after(PLAN_LOCK_TIMEOUT), exchanges.deadlines().get());
			// explaining a write resets changes()
			RowCounters.Values before = this.counters.read(exchanges);
			List<List<String>> rows = exchanges.rows(sql, parameters);
			this.counters.keepChanges(before);
			return rows;
		}
	}

	/**
	 * Return the current session, or open a new one with the leader.
	 * @param deadline when to give up
	 * @return the session
	 * @throws SQLException if there is no leader, or the previous session had state that
	 * can't be restored
	 */
	public Session session(Deadline deadline) throws SQLException {
		Session current = current();
		if (current != null && !current.isSuperseded()) {
			return current;
		}
		discard();
		if (this.closed) {
			throw SqlExceptions.state("The connection is closed", SqlState.CONNECTION_DOES_NOT_EXIST);
		}
		requireNotCancelled();
		if (this.state.hasTemporaryTables()) {
			this.state.forgetTemporaryTables();
			throw SqlExceptions.connectionLost("The session was lost with its temporary tables; nothing was executed",
					new IOException("the node lost leadership or the connection broke"));
		}
		try {
			Session opened = checked(open(deadline));
			opened.reportTo(this.longWrites);
			opened.prepareOnNextUse(this.statements);
			this.closedByCancel = false;
			this.session = opened;
			this.functions = opened.hasFunctions();
			this.forms = opened.hasForms();
			this.state.sessionOpened();
			if (this.closed) {
				opened.close();
			}
			requireNotCancelled();
			return opened;
		}
		catch (IOException ex) {
			throw SqlExceptions.cannotConnect(ex);
		}
	}

	private Session checked(Session opened) throws SQLException {
		try {
			if (this.check != null) {
				ThreadUse.runUncounted(this.check);
			}
			return opened;
		}
		catch (SQLException ex) {
			opened.close();
			throw ex;
		}
	}

	private Session open(Deadline deadline) throws IOException {
		Session opened = this.cluster.openSession(deadline);
		try {
			opened.introduce(this.applicationName, this.mayIdle, this.timeouts.ofExchange(deadline));
			if (hasToken()) {
				opened.reserve(this.token, false, this.timeouts.ofExchange(deadline));
			}
			this.state.applyTo(opened, this.timeouts.ofExchange(deadline));
			return opened;
		}
		catch (IOException | EngineException ex) {
			opened.close();
			throw new IOException(
					"The settings of the connection could not be made at " + opened.node() + ": " + ex.getMessage(),
					ex);
		}
	}

	private void requireNotCancelled() throws SQLException {
		if (this.cancelled) {
			throw SqlExceptions.timedOut("The statement was cancelled", new UnsentException("nothing was written"));
		}
	}

	/**
	 * Return the current session.
	 * @return the session, or {@code null} if there is none or it is closed
	 */
	public @Nullable Session current() {
		Session current = this.session;
		return (current != null && !current.isClosed()) ? current : null;
	}

	/**
	 * Return a session whose node was recently confirmed as the leader. If the session
	 * was idle or a node may have failed, the node is asked first, because a write on a
	 * broken connection would be in doubt.
	 * @param deadline when to give up
	 * @return the session
	 * @throws SQLException if there is no leader, or the previous session had state that
	 * can't be restored
	 */
	public Session sessionForWrite(Deadline deadline) throws SQLException {
		Session current = session(deadline);
		if (!current.needsLeaderCheck() || leads(current, this.timeouts.ofExchange(deadline))) {
			return current;
		}
		discard();
		return session(deadline);
	}

	private static boolean leads(Session session, Deadline deadline) {
		try {
			return session.isLeader(deadline);
		}
		catch (IOException | EngineException ex) {
			// replace the session, whatever the reason
			return false;
		}
	}

	/**
	 * Return whether the connection is usable.
	 * @param deadline when to give up
	 * @param replace whether a lost session may be replaced
	 * @return whether a leader answers in time
	 */
	public boolean isValid(Deadline deadline, boolean replace) {
		Session current = current();
		if (current != null) {
			if (leads(current, deadline)) {
				return true;
			}
			discard();
			return false;
		}
		if (!replace || this.state.hasTemporaryTables()) {
			return false;
		}
		try {
			session(deadline);
			return true;
		}
		catch (SQLException ex) {
			// only the result matters here; the next statement reports the reason
			return false;
		}
	}

	/**
	 * Return whether the node of the last session has the functions of translated
	 * statements.
	 */
	public boolean hasFunctions() {
		return this.functions;
	}

	/**
	 * Return whether the node of the last session {@linkplain Session#hasForms has
	 * forms}.
	 */
	public boolean hasForms() {
		return this.forms;
	}

	/**
	 * Present the token of a {@code Reservation}, now and in each new session. A new
	 * leader knows no reservation, and refuses writes with its token.
	 * @param token the token, or 0 for none
	 */
	public void present(long token, Deadline deadline) {
		this.token = token;
		Session current = current();
		try {
			if (current != null && current.token() != token) {
				current.reserve(token, false, this.timeouts.ofExchange(deadline));
			}
		}
		catch (EngineException | IOException ex) {
			// the next statement reports what was lost with the session
			discard();
		}
	}

	public boolean hasToken() {
		return this.token != 0;
	}

	/**
	 * Return whether the connection may see tables that others do not.
	 */
	public boolean hasOwnTables() {
		return this.state.hasOwnTables();
	}

	/**
	 * Return a number that changes when the connection may see another schema because of
	 * what it has done itself.
	 */
	public long schemaChanges() {
		return this.state.schemaChanges();
	}

	public SessionState state() {
		return this.state;
	}

	/**
	 * Return what SET has changed.
	 */
	public TransactionalSettings settings() {
		return this.settings;
	}

	/**
	 * Take the present settings as those that {@link #reset()} returns to.
	 */
	public void keepSettings() {
		this.state.keep();
		this.timeouts.keep();
	}

	/**
	 * Undo the timeouts and PRAGMAs since {@link #keepSettings()}. Not all settings can
	 * be read, so a changed session is replaced.
	 */
	public void reset() {
		this.timeouts.reset();
		if (this.state.reset()) {
			discard();
		}
	}

	/**
	 * Tell the node who the client is, now and in each new session.
	 * @param applicationName the name, or {@code null} for that of the options
	 * @param mayIdle whether transactions are exempt from the limit on idle time
	 */
	public void introduce(@Nullable String applicationName, boolean mayIdle) {
		this.applicationName = (applicationName != null) ? applicationName : this.cluster.options().applicationName();
		this.mayIdle = mayIdle;
		Session current = current();
		try {
			if (current != null) {
				current.introduce(this.applicationName, mayIdle, this.timeouts.ofExchange(Deadline.NEVER));
			}
		}
		catch (IOException ex) {
			// the next statement reports what was lost with the session
			discard();
		}
	}

	/**
	 * Return whether the connection can go on with a new session.
	 */
	public boolean isReplaceable() {
		return !this.closed && !this.state.needsTemporaryTables();
	}

	/**
	 * Close the session because it can't be used any more. The server rolls back an open
	 * transaction.
	 */
	public void discard() {
		Session current = this.session;
		if (current != null) {
			this.statements = current.statements();
			this.lockWaitNanos += this.cluster.takeLockWait(current);
			current.end(Deadline.within(CLOSE_TIMEOUT));
			this.session = null;
		}
	}

	/**
	 * Close the session to cancel its current exchange. Thread-safe.
	 */
	public void cancel() {
		this.cancelled = true;
		Session current = current();
		if (current != null) {
			this.closedByCancel = true;
			current.close();
		}
		this.cluster.writeQueue().cancel(this);
	}

	/**
	 * Allow exchanges again after {@link #cancel()}.
	 */
	public void resume() {
		this.cancelled = false;
	}

	/**
	 * Return whether the session was closed to cancel its current exchange.
	 */
	public boolean isCancelled() {
		return this.cancelled;
	}

	public boolean isGivenUp(Exception failure, Deadline deadline) {
		return this.cancelled
				|| failure instanceof IOException ex && (SqlExceptions.isTimeout(ex) || deadline.isOver());
	}

	/**
	 * Return whether {@link #cancel()} has closed the last session, even if its statement
	 * has succeeded.
	 */
	public boolean wasClosedByCancel() {
		return this.closedByCancel;
	}

	/**
	 * Return whether the application has closed or aborted the connection.
	 */
	public boolean isClosed() {
		return this.closed;
	}

	/**
	 * Close the idle session permanently.
	 */
	public void end() {
		this.closed = true;
		discard();
	}

	/**
	 * Close the session permanently, even during an exchange. Thread-safe.
	 */
	public void close() {
		this.closed = true;
		Session current = this.session;
		if (current != null) {
			current.close();
		}
		this.cluster.writeQueue().cancel(this);
	}

}
