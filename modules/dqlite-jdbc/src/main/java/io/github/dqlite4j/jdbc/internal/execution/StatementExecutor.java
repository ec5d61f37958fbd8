package io.github.dqlite4j.jdbc.internal.execution;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransactionRollbackException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.LongWriteLog;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.replay.Recording;
import io.github.dqlite4j.jdbc.internal.replay.RepeatableAction;
import io.github.dqlite4j.jdbc.internal.schema.EngineNames;
import io.github.dqlite4j.jdbc.internal.session.CommitResolver;
import io.github.dqlite4j.jdbc.internal.session.Exchange;
import io.github.dqlite4j.jdbc.internal.session.Isolation;
import io.github.dqlite4j.jdbc.internal.session.Reading;
import io.github.dqlite4j.jdbc.internal.session.RowCounters;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.jdbc.internal.session.WritePermits;
import io.github.dqlite4j.jdbc.internal.transaction.Beginning;
import io.github.dqlite4j.jdbc.internal.transaction.Retry;
import io.github.dqlite4j.jdbc.internal.transaction.RowLocks;
import io.github.dqlite4j.jdbc.internal.transaction.Transaction;
import io.github.dqlite4j.jdbc.internal.transaction.TransactionClock;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementGuard;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.RowBatch;

/**
 * Runs the statements of one connection, either in auto-commit mode or in a transaction.
 * The first statement begins the transaction.
 */
public final class StatementExecutor {

	private static final Set<String> LOCKING_MODES = Set.of("IMMEDIATE", "EXCLUSIVE");

	private final SessionHolder sessions;

	private final Transaction transaction;

	private final Recording recording;

	private final Beginning beginning;

	private final Retry retry;

	private final WritePermits permits;

	private final AutoCommitWrites autoCommitWrites;

	private final JoinedStatements joined;

	private final RowCounters counters;

	private final UnaryOperator<SQLException> explainCommit;

	private final Isolation isolation;

	private CommitCheck commitCheck = (deadline) -> {
	};

	private boolean autoCommit = true;

	private boolean readOnly;

	private long writes;

	public StatementExecutor(SessionHolder sessions, Lock connectionLock, UnaryOperator<SQLException> explainCommit) {
		this.explainCommit = explainCommit;
		this.sessions = sessions;
		this.isolation = new Isolation(sessions);
		this.counters = sessions.counters();
		this.transaction = new Transaction(sessions, this.counters, connectionLock);
		this.recording = this.transaction.recording();
		this.retry = new Retry(sessions, this.transaction);
		this.beginning = new Beginning(sessions, this.transaction, this.retry);
		this.joined = new JoinedStatements(this, sessions, this.retry, this.beginning);
		this.permits = new WritePermits(sessions, this.transaction.rowLocks()::isParkable);
		this.autoCommitWrites = new AutoCommitWrites(sessions, this.permits, this.retry, this.counters);
	}

	public Transaction transaction() {
		return this.transaction;
	}

	/**
	 * Set what may refuse each commit of a transaction that has written.
	 */
	public void checkBeforeCommit(CommitCheck check) {
		this.commitCheck = check;
	}

	/**
	 * Return how often a statement or a batch has written rows.
	 */
	public long writes() {
		return this.writes;
	}

	public boolean isAutoCommit() {
		return this.autoCommit;
	}

	public void setAutoCommit(boolean autoCommit) {
		this.autoCommit = autoCommit;
	}

	public boolean isReadOnly() {
		return this.readOnly;
	}

	public void setReadOnly(boolean readOnly) {
		this.readOnly = readOnly;
	}

	/**
	 * Return the isolation level of transactions that are not read-only.
	 * @return a constant of {@link Connection}
	 */
	public int isolation() {
		return this.isolation.reported();
	}

	/**
	 * Set the isolation level. It has no effect if the URL sets a transaction mode.
	 * @param isolation a constant of {@link Connection}
	 * @throws SQLException if that would change the level of an open transaction
	 */
	public void setIsolation(int isolation) throws SQLException {
		this.isolation.set(isolation, this.transaction.isActive());
	}

	/**
	 * Run a statement that returns rows.
	 * @param statement the statement
	 * @param parameters the parameter values
	 * @param deadline when to give up
	 * @return the rows
	 * @throws SQLException if it fails
	 */
	public RowStream query(SqlStatement statement, Parameters parameters, Deadline deadline) throws SQLException {
		if (statement.has(SqlStatement.Trait.CASCADES_TO_OWN_ROWS)) {
			return new SelectedDelete(this, this.sessions.cluster(), statement, parameters, deadline).query();
		}
		Duration lockTimeout = statement.lockTimeout();
		if (lockTimeout != null && !lockTimeout.equals(this.sessions.timeouts().lock())) {
			return queryWithLockTimeout(lockTimeout, statement, parameters, deadline);
		}
		prepareContext(statement, deadline);
		if (statement.pragma() != null) {
			String setting = this.sessions.setting(statement.pragma());
			RowStream rows = run((setting != null) ? SqlStatement.ofCatalog(setting, 0) : statement, parameters,
					deadline);
			changed(statement);
			return rows;
		}
		if (statement.has(SqlStatement.Trait.ASKS_CONNECTION)) {
			RowCounters.Answers answers = this.counters.answer(statement);
			RowStream rows = run(answers.statement(), parameters, deadline);
			answers.restoreNames(rows);
			return rows;
		}
		return run(statement, parameters, deadline);
	}

	private RowStream queryWithLockTimeout(Duration lockTimeout, SqlStatement statement, Parameters parameters,
			Deadline deadline) throws SQLException {
		this.sessions.timeouts().setLockOfStatement(lockTimeout);
		try {
			return query(statement, parameters, deadline);
		}
		finally {
			this.sessions.timeouts().setLockOfStatement(null);
		}
	}

	/**
	 * Run a query and read its first row.
	 * @param query the query
	 * @param parameters the parameter values
	 * @param deadline when to give up
	 * @param reader reads the row
	 * @return what the reader returned, or {@code null} if there is no row
	 * @throws SQLException if it fails
	 */
	public <T> @Nullable T first(SqlStatement query, Parameters parameters, Deadline deadline,
			Function<RowBatch, T> reader) throws SQLException {
		RowStream rows = query(query, parameters, deadline);
		return reading(() -> {
			T value = rows.next() ? reader.apply(rows.row()) : null;
			rows.close();
			return value;
		});
	}

	/**
	 * Return when the transaction or the next statement begins, or {@code null} if that
	 * runs alone.
	 */
	public @Nullable String time(boolean ofStatement, Deadline deadline) throws SQLException {
		if (!this.autoCommit || this.transaction.isActive()) {
			prepareContext(TransactionClock.QUERY, deadline);
		}
		TransactionClock clock = this.transaction.clock();
		return this.transaction.isActive() ? clock.time(ofStatement, this.retry, this.sessions, deadline) : null;
	}

	private RowStream run(SqlStatement statement, Parameters parameters, Deadline deadline) throws SQLException {
		Supplier<Deadline> deadlines = () -> this.sessions.timeouts().ofExchange(deadline);
		boolean star = statement.has(SqlStatement.Trait.STAR);
		if (statement.kind() == StatementKind.RETURNING) {
			return returning(statement, parameters, deadline, deadlines);
		}
		if (this.transaction.isBegun() && this.transaction.rowLocks().mustLockBefore(statement)) {
			this.beginning.lockSnapshot(deadline);
		}
		if (this.transaction.hasPermit()) {
			this.beginning.send(deadline);
		}
		boolean begins = this.transaction.needsBegin();
		boolean explains = statement.words().indexOf("EXPLAIN") == 0;
		RowStream rows = this.retry.run(statement.sql(), parameters, false, deadline, (session) -> {
			if (begins && !session.isInTransaction()) {
				this.beginning.withNext(session);
			}
			if (explains) {
				return session.queryAfterSchemaCheck(statement.sql(), parameters, deadlines);
			}
			return star ? session.queryWithStar(statement.sql(), false, parameters, deadlines)
					: session.query(statement.sql(), parameters, deadlines);
		});
		if (this.transaction.isBegun() && statement.pragma() == null && !this.recording.ignoresQueries()) {
			this.recording.add(statement, statement.sql(), parameters);
			this.recording.told(rows);
			if (statement.has(SqlStatement.Trait.ADVISORY_LOCK)) {
				this.transaction.nesting().tookAdvisoryLock(statement);
			}
		}
		return rows;
	}

	private RowStream returning(SqlStatement statement, Parameters parameters, Deadline deadline,
			Supplier<Deadline> deadlines) throws SQLException {
		String sql = this.transaction.nesting().avoidReservedKeys(statement.sql());
		boolean star = statement.has(SqlStatement.Trait.STAR);
		Exchange<RowStream> exchange = (session) -> star ? session.queryWithStar(sql, true, parameters, deadlines)
				: session.query(sql, parameters, deadlines);
		RowStream rows;
		if (this.transaction.isActive()) {
			// for an older engine a star reads the schema first, which needs the lock
			boolean bringsBegin = (!star || this.sessions.hasForms()) && this.beginning.isLeftToWrite();
			if (!bringsBegin) {
				this.beginning.send(deadline);
			}
			this.recording.add(statement, sql, parameters);
			rows = bringsBegin ? this.beginning.queryFirst(sql, star, parameters, deadline)
					: this.retry.run(sql, parameters, false, deadline, exchange);
			this.recording.told(rows);
		}
		else {
			return this.autoCommitWrites.query(statement, sql, parameters, deadline);
		}
		this.counters.ran(statement);
		this.writes++;
		return rows;
	}

	/**
	 * Run a statement that returns no rows and does not control transactions.
	 * @param statement the statement
	 * @param parameters the parameter values
	 * @param deadline when to give up
	 * @return the result, whose numbers may belong to an earlier statement
	 * @throws SQLException if it fails
	 */
	public Response.Result execute(SqlStatement statement, Parameters parameters, Deadline deadline)
			throws SQLException {
		if (statement.has(SqlStatement.Trait.CASCADES_TO_OWN_ROWS)) {
			return new SelectedDelete(this, this.sessions.cluster(), statement, parameters, deadline).execute();
		}
		prepareContext(statement, deadline);
		if (statement.pragma() != null && statement.pragma().name().equals("BUSY_TIMEOUT")) {
			this.sessions.timeouts().setBusy(statement.busyTimeout());
		}
		if (statement.pragma() != null && this.sessions.setting(statement.pragma()) != null
				|| statement.kind() == StatementKind.SAVEPOINT && this.transaction.runEarlySavepoint(statement)) {
			followSavepoint(statement);
			return new Response.Result(0, 0);
		}
		String sql = text(statement);
		if (statement.kind().writes() && !this.transaction.isActive()) {
			return executeAlone(statement, sql, parameters, deadline);
		}
		boolean bringsBegin = statement.kind().countsRows() && this.beginning.isLeftToWrite();
		if (!bringsBegin) {
			this.beginning.send(deadline);
		}
		boolean recorded = statement.kind() != StatementKind.PRAGMA_SETTING;
		if (recorded) {
			this.recording.add(statement, sql, parameters);
		}
		Response.Result result = bringsBegin ? this.beginning.executeFirst(sql, parameters, deadline)
				: this.retry.run(sql, parameters, false, deadline,
						(session) -> session.execute(sql, parameters, this.sessions.timeouts().ofExchange(deadline)));
		if (recorded) {
			this.recording.told(result);
		}
		this.counters.ran(statement, result);
		changed(statement);
		return result;
	}

	/**
	 * A definition or a long write gets a transaction, in which it stops only the writers
	 * of its tables. The statement runs alone again if that is lost with the leader, or
	 * if a long write has met an idle writer of its table, whose rows it may not need.
	 */
	private Response.Result executeAlone(SqlStatement statement, String sql, Parameters parameters, Deadline deadline)
			throws SQLException {
		boolean defines = this.transaction.rowLocks().gainsByTransaction(statement);
		Response.Result result = defines ? tryInTransaction(statement, true, parameters, deadline) : null;
		while (result == null) {
			try {
				result = this.autoCommitWrites.run(statement, sql, parameters, deadline);
				changed(statement);
			}
			catch (SQLException ex) {
				if (ex.getErrorCode() != FailureKind.LONG_WRITE_CODE) {
					throw ex;
				}
				result = tryInTransaction(statement, false, parameters, deadline);
			}
		}
		return result;
	}

	private Response.@Nullable Result tryInTransaction(SqlStatement statement, boolean defines, Parameters parameters,
			Deadline deadline) throws SQLException {
		Session earlier = this.transaction.lastLost();
		try {
			return Atomically.run(this, defines, deadline, () -> {
				if (!defines) {
					this.transaction.rowLocks().expectLongWrite();
				}
				return execute(statement, parameters, deadline);
			});
		}
		catch (SQLException ex) {
			Session lost = this.transaction.lastLost();
			if (ex instanceof SQLTransactionRollbackException && lost != null && lost != earlier) {
				// a leader that has not noticed the loss still keeps its tables
				this.retry.run(false, deadline, (next) -> {
					next.fence(lost, this.sessions.timeouts().ofExchange(deadline));
					return true;
				});
			}
			else if (defines || ex.getErrorCode() != FailureKind.ROW_TIMEOUT_CODE) {
				throw ex;
			}
			prepareContext(statement, deadline);
			return null;
		}
	}

	/**
	 * Run several DDL statements of an open transaction in one round trip. The engine
	 * stops at the first one that fails.
	 * @param statements the statements
	 * @param deadline when to give up
	 * @return {@code false} if they can't be run together; none was run then
	 * @throws SQLException if one of them fails
	 */
	public boolean defineTogether(List<SqlStatement> statements, Deadline deadline) throws SQLException {
		return this.joined.define(statements, deadline);
	}

	/**
	 * Run several writes of a transaction in one round trip, all or none.
	 * @param statements the statement of each write; none may end the transaction
	 * @param rows how many rows each must change, or {@code Write.ANY_ROWS}
	 * @return their results; none if one had not the expected outcome, and nothing has
	 * changed
	 * @throws SQLException if the transaction has failed, or has not got the write lock
	 */
	public List<Response.Result> writeTogether(List<SqlStatement> statements, List<Parameters> values,
			List<Integer> rows, Deadline deadline) throws SQLException {
		return this.joined.write(statements, values, rows, deadline);
	}

	private void followSavepoint(SqlStatement statement) {
		if (statement.kind() == StatementKind.SAVEPOINT) {
			this.sessions.settings().follow(statement);
		}
	}

	private void changed(SqlStatement statement) {
		this.writes += statement.kind().countsRows() ? 1 : 0;
		followSavepoint(statement);
		this.sessions.state().ran(statement, this.transaction.isBegun());
		if (statement.pragma() != null && this.transaction.isBegun()) {
			this.recording.addPragma();
		}
	}

	/**
	 * Run one statement with several sets of values. Without an open transaction, either
	 * all are executed or none.
	 * @param statement the statement, which returns no rows
	 * @param batch the parameter values of each execution
	 * @param deadline when to give up
	 * @return the outcome of each execution, up to a value that can't be sent
	 * @throws SQLException if the batch as a whole fails
	 */
	public List<Response> executeBatch(SqlStatement statement, List<Parameters> batch, Deadline deadline)
			throws SQLException {
		beginBatch(statement, deadline);
		List<Response> outcomes = this.joined.batch(statement, text(statement), batch, deadline);
		this.counters.ran(statement);
		if (outcomes.stream().anyMatch(Response.Result.class::isInstance)) {
			changed(statement);
		}
		return outcomes;
	}

	/**
	 * Begin the transaction of a batch on the node, unless it has begun.
	 */
	public void beginBatch(SqlStatement statement, Deadline deadline) throws SQLException {
		prepareContext(statement, deadline);
		this.beginning.send(deadline);
	}

	/**
	 * Return the SQL text to send.
	 */
	String text(SqlStatement statement) {
		if (statement.kind() == StatementKind.DEFINITION) {
			return statement.sql();
		}
		String sql = statement.has(SqlStatement.Trait.ASKS_CONNECTION)
				? this.counters.answer(statement).statement().sql() : statement.sql();
		return (statement.kind() == StatementKind.INSERT || statement.kind() == StatementKind.RETURNING)
				? this.transaction.nesting().avoidReservedKeys(sql) : sql;
	}

	/**
	 * Note that the application gets the rowids of the last executions as generated keys.
	 */
	public void keysRead(int executions) {
		this.recording.keysRead(executions);
	}

	/**
	 * Run the query that reads the keys of a batch by their rowids.
	 */
	public void lookUpKeys(RepeatableAction lookup) throws SQLException {
		this.recording.lookUpKeys(lookup);
	}

	/**
	 * Note that the connection has taken a value of a sequence.
	 */
	public void sequenceUsed() {
		if (!this.autoCommit || this.transaction.isActive()) {
			this.recording.sequenceUsed();
		}
	}

	/**
	 * Run BEGIN, COMMIT or ROLLBACK.
	 * @param statement the statement
	 * @param deadline when to give up
	 * @throws SQLException if it fails
	 */
	public void control(SqlStatement statement, Deadline deadline) throws SQLException {
		switch (statement.kind()) {
			case BEGIN -> {
				if (this.transaction.isActive()) {
					throw SqlExceptions.state(
							"BEGIN is not allowed, because a transaction is already open: commit or roll back first",
							SqlState.ACTIVE_SQL_TRANSACTION);
				}
				this.transaction.rowLocks().reset();
				boolean locks = statement.words().stream().anyMatch(LOCKING_MODES::contains);
				open(statement.words().contains("DEFERRED"), locks, deadline);
			}
			case COMMIT -> commit(deadline);
			default -> rollback(deadline);
		}
	}

	private void open(boolean snapshot, boolean locks, Deadline deadline) throws SQLException {
		int level = this.isolation.effective();
		snapshot |= level == Connection.TRANSACTION_SERIALIZABLE && !locks && this.sessions.cluster().isReader();
		this.transaction.open(this.readOnly || snapshot || level == Connection.TRANSACTION_REPEATABLE_READ);
		this.recording.start(this.readOnly, snapshot || locks || level >= Connection.TRANSACTION_REPEATABLE_READ);
		recordForReplay();
		chooseLock(null, false);
		if (snapshot || locks) {
			this.transaction.rowLocks().requireWhole();
		}
		if (locks) {
			this.recording.lockedExplicitly();
		}
		if (!this.readOnly && !snapshot && (locks || level == Connection.TRANSACTION_SERIALIZABLE)) {
			lock(null, false, deadline);
		}
	}

	/**
	 * Begin a transaction that writes.
	 * @param first its first statement, if that is known
	 * @param defines whether it may change definitions
	 * @param deadline when to give up
	 * @throws SQLException if the lock was not available in time; there is no transaction
	 * then
	 */
	public void lock(@Nullable SqlStatement first, boolean defines, Deadline deadline) throws SQLException {
		boolean locked = false;
		chooseLock(first, defines);
		this.transaction.open(false);
		recordForReplay();
		try {
			this.transaction.nesting().makeRoom(deadline);
			acquirePermit(deadline);
			this.beginning.send(deadline);
			locked = true;
		}
		finally {
			if (!locked) {
				this.transaction.ended();
			}
		}
	}

	/**
	 * Check that a statement may run, begin its transaction if it is the first one, and
	 * wait for the write permit if needed.
	 * @param statement the statement
	 * @param deadline when to give up
	 * @throws SQLException if the statement is not allowed, or the wait timed out
	 */
	public void prepareContext(SqlStatement statement, Deadline deadline) throws SQLException {
		prepareContext(statement, false, deadline);
	}

	/**
	 * Like {@link #prepareContext(SqlStatement, Deadline)}.
	 * @param defines whether to lock as for a definition. Outside a transaction, the
	 * statement must be in one that began so
	 */
	void prepareContext(SqlStatement statement, boolean defines, Deadline deadline) throws SQLException {
		this.transaction.requireUsable();
		StatementGuard.check(statement);
		requireWritable(statement);
		this.transaction.nesting().checkAdvisoryLock(statement);
		if (this.transaction.isAside()) {
			resume(deadline);
		}
		if (statement.kind() == StatementKind.DEFINITION) {
			requireEngineOfAll(statement, deadline);
		}
		boolean alone = this.autoCommit && !this.transaction.isActive();
		chooseLock(statement, defines);
		if ((alone ? statement.kind().writes() : statement.needsWriteLock()) && !this.transaction.hasPermit()) {
			this.transaction.nesting().makeRoom(deadline);
		}
		else if (!this.transaction.hasPermit()) {
			this.transaction.nesting().presentToken(deadline);
		}
		if (this.transaction.isAside()) {
			// making room has outdated its snapshot
			resume(deadline);
		}
		if (!this.transaction.isActive() && statement.kind().beginsTransaction()) {
			if (!this.autoCommit) {
				open(false, false, deadline);
			}
			else if (statement.kind() == StatementKind.SAVEPOINT) {
				throw SqlExceptions.state("A savepoint needs a transaction: call setAutoCommit(false) first",
						SqlState.NO_ACTIVE_SQL_TRANSACTION);
			}
		}
		if (statement.needsWriteLock() && this.transaction.isActive() && !this.transaction.hasPermit()) {
			acquirePermit(deadline);
		}
		this.transaction.actions().runWaiting(this.beginning, deadline);
	}

	/**
	 * Refuse a definition that a member of the cluster could not run as its leader.
	 */
	private void requireEngineOfAll(SqlStatement definition, Deadline deadline) throws SQLException {
		String needed = EngineNames.firstStoredBy(definition.sql());
		if (needed != null && !allHaveForms(deadline)) {
			throw EngineNames.refusal(needed, this.retry.run(false, deadline, Session::isBundledEngine));
		}
	}

	/**
	 * Return whether every member can run a definition that calls our functions.
	 */
	public boolean allHaveForms(Deadline deadline) throws SQLException {
		return this.retry.run(false, deadline,
				(session) -> session.allHaveForms(this.sessions.timeouts().ofExchange(deadline)));
	}

	private void chooseLock(@Nullable SqlStatement statement, boolean defines) {
		RowLocks rowLocks = this.transaction.rowLocks();
		if (!this.transaction.isActive()) {
			rowLocks.reset();
		}
		if (defines) {
			rowLocks.requireDefinitions();
		}
		if (!this.readOnly && this.isolation.effective() > Connection.TRANSACTION_READ_COMMITTED) {
			rowLocks.requireTables();
		}
		if (statement != null) {
			rowLocks.note(statement);
		}
	}

	/**
	 * Repeat a transaction that has stepped aside.
	 */
	private void resume(Deadline deadline) throws SQLException {
		try {
			this.transaction.nesting().requireNotLost(deadline);
			this.transaction.nesting().makeRoom(deadline);
			acquirePermit(deadline);
			this.beginning.send(deadline);
		}
		catch (SQLException ex) {
			this.transaction.broken(ex);
			this.transaction.rollback().abandon(deadline);
			throw ex;
		}
		this.transaction.nesting().resume(deadline);
	}

	private void recordForReplay() {
		if (this.sessions.cluster().options().replay()) {
			this.recording.startForReplay();
		}
	}

	private void acquirePermit(Deadline deadline) throws SQLException {
		try {
			this.transaction.permit(this.permits.acquire(deadline));
		}
		catch (SQLRecoverableException ex) {
			throw this.transaction.failures().lost(ex);
		}
	}

	/**
	 * Reject a statement that writes or locks on a read-only connection.
	 */
	public void requireWritable(SqlStatement statement) throws SQLException {
		if (this.readOnly && statement.needsWriteLock()) {
			throw SqlExceptions.state("The connection is read-only (setReadOnly or @Transactional(readOnly = true)): "
					+ "it can't run a statement that writes or locks", SqlState.READ_ONLY_SQL_TRANSACTION);
		}
		if (statement.has(SqlStatement.Trait.LOCKS_ROWS) && this.sessions.cluster().isReader()) {
			throw SqlExceptions.deniedToReader();
		}
	}

	/**
	 * Commit. If that fails, there is no transaction any more.
	 * @param deadline when to give up
	 * @throws SQLException if the commit fails or its outcome is unknown
	 */
	public void commit(Deadline deadline) throws SQLException {
		if (!this.transaction.isUsable()) {
			SQLException cause = this.transaction.failure();
			rollback(deadline);
			throw SqlExceptions.restart("an earlier error has ended it",
					(cause != null) ? cause : new SQLException("unknown"));
		}
		LongWriteLog.Write write = this.sessions.longWrites().beginCommit();
		boolean committed = false;
		try {
			if (this.transaction.isAside()) {
				resume(deadline);
			}
			if (this.transaction.hasPermit() && this.transaction.isBegun()) {
				this.commitCheck.run(deadline);
				sendCommit(deadline);
			}
			committed = true;
			this.transaction.ends().committed();
		}
		finally {
			if (write != null) {
				write.end(committed);
			}
			rollback(deadline);
		}
	}

	private void sendCommit(Deadline deadline) throws SQLException {
		try {
			this.retry.run(true, deadline,
					new CommitResolver(this.sessions, this.retry.fatalStatements()).commit(deadline));
		}
		catch (SQLException ex) {
			throw this.explainCommit.apply(ex);
		}
	}

	/**
	 * Roll back. This also succeeds if the session is lost.
	 */
	public void rollback(Deadline deadline) {
		this.transaction.rollback().run(deadline);
	}

	/**
	 * Read from an open result.
	 * @param step reads the rows
	 * @return its result
	 * @throws SQLException if the statement failed after some rows, or the connection
	 * broke
	 */
	public <T> T reading(Reading<T> step) throws SQLException {
		return this.retry.reading(step);
	}

	/**
	 * Determine the effect of a failure on the open transaction.
	 * @param failure the failure
	 * @param deadline when to give up
	 * @return the exception to throw
	 */
	public SQLException failedInTransaction(Response.Failure failure, Deadline deadline) {
		return this.transaction.failures().failed(new EngineException(failure), deadline);
	}

	/**
	 * Looks at a transaction before its commit.
	 */
	@FunctionalInterface
	public interface CommitCheck {

		/**
		 * Refuse the commit by an exception.
		 */
		void run(Deadline deadline) throws SQLException;

	}

}
