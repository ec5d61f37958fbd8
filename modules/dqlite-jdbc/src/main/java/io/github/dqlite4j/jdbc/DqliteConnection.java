package io.github.dqlite4j.jdbc;

import java.sql.Array;
import java.sql.Blob;
import java.sql.CallableStatement;
import java.sql.Clob;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.NClob;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLClientInfoException;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.SQLXML;
import java.sql.Savepoint;
import java.sql.Statement;
import java.sql.Struct;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.dispatch.GeneratedKeys;
import io.github.dqlite4j.jdbc.internal.dispatch.HookedStatements;
import io.github.dqlite4j.jdbc.internal.dispatch.PendingWrites;
import io.github.dqlite4j.jdbc.internal.dispatch.Preview;
import io.github.dqlite4j.jdbc.internal.dispatch.RewriteSwitch;
import io.github.dqlite4j.jdbc.internal.dispatch.Runner;
import io.github.dqlite4j.jdbc.internal.execution.Action;
import io.github.dqlite4j.jdbc.internal.execution.StatementExecutor;
import io.github.dqlite4j.jdbc.internal.functions.JdbcEscapes;
import io.github.dqlite4j.jdbc.internal.hook.CatalogAdditions;
import io.github.dqlite4j.jdbc.internal.hook.HookableConnection;
import io.github.dqlite4j.jdbc.internal.hook.OtherClients;
import io.github.dqlite4j.jdbc.internal.hook.StatementHook;
import io.github.dqlite4j.jdbc.internal.hook.TransactionState;
import io.github.dqlite4j.jdbc.internal.schema.Schemas;
import io.github.dqlite4j.jdbc.internal.schema.SearchPath;
import io.github.dqlite4j.jdbc.internal.session.Reading;
import io.github.dqlite4j.jdbc.internal.session.SessionCheck;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.jdbc.internal.syntax.SchemaNames;
import io.github.dqlite4j.jdbc.internal.transaction.Transaction;
import io.github.dqlite4j.jdbc.internal.transaction.TransactionActions;
import io.github.dqlite4j.jdbc.internal.translation.Translation;
import io.github.dqlite4j.jdbc.metadata.CatalogConnection;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.type.DqliteBlob;
import io.github.dqlite4j.jdbc.type.DqliteClob;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.protocol.RowBatch;

/**
 * A connection to the database of a cluster. It follows the leader: outside of a
 * transaction, a change of leader is transparent to the application.
 * <p>
 * Thread-safe: each call holds the lock of the connection, so concurrent calls run one
 * after the other.
 * <p>
 * This class and those of its statements are public only so that libraries can call the
 * methods of JDBC by reflection.
 */
public final class DqliteConnection implements CatalogConnection, HookableConnection, DqliteWrapper {

	/**
	 * The client info that exempts transactions from the node's limit on idle time while
	 * it is {@code true}.
	 */
	public static final String MAY_IDLE = "MayIdle";

	private static final String APPLICATION_NAME = "ApplicationName";

	static final Set<Integer> ISOLATION_LEVELS = Set.of(TRANSACTION_READ_UNCOMMITTED, TRANSACTION_READ_COMMITTED,
			TRANSACTION_REPEATABLE_READ, TRANSACTION_SERIALIZABLE);

	private static final long CLOSE_TIMEOUT_MILLIS = 1000;

	private final SessionHolder sessions;

	private final StatementExecutor executor;

	private final Runner runner;

	private final ReentrantLock lock;

	private final Set<DqliteStatement> statements;

	private final ColumnOrigins origins;

	private final Properties clientInfo;

	private int savepoints;

	private final PoolLoan loan;

	private final AtomicBoolean closed;

	private final @Nullable HookedStatements hooked;

	/**
	 * Only the application's own statements are verbatim. Those of versions need the
	 * driver's rules.
	 */
	private final boolean verbatim;

	private DqliteConnection(Cluster cluster, boolean verbatim) {
		this.verbatim = verbatim;
		this.lock = new ReentrantLock();
		this.runner = new Runner(cluster, this.lock);
		this.sessions = this.runner.sessions();
		this.executor = this.runner.executor();
		this.statements = ConcurrentHashMap.newKeySet();
		this.origins = new ColumnOrigins(this);
		this.clientInfo = new Properties();
		this.closed = new AtomicBoolean();
		this.hooked = null;
		this.loan = new PoolLoan(this, this.sessions, this.statements);
	}

	/**
	 * Create a connection that shares everything with another one, but has a hook.
	 */
	private DqliteConnection(DqliteConnection plain, StatementHook hook) {
		this.verbatim = plain.options().verbatim();
		this.sessions = plain.sessions;
		this.lock = plain.lock;
		this.statements = plain.statements;
		this.origins = plain.origins;
		this.clientInfo = plain.clientInfo;
		this.closed = plain.closed;
		this.hooked = new HookedStatements(hook);
		this.executor = plain.executor;
		this.runner = plain.runner;
		this.loan = plain.loan;
	}

	/**
	 * Open a connection, with versions of the data if the options ask for them.
	 * @param options the connection options
	 * @return the connection
	 * @throws SQLException if no leader is found in time
	 */
	static Connection connect(ConnectionOptions options) throws SQLException {
		if (options.dataVersion() == null) {
			return open(options, options.verbatim());
		}
		ConnectionOptions plain = options.withoutDataVersion();
		return ServiceLoader.load(ConnectionExtension.class, DqliteConnection.class.getClassLoader())
			.findFirst()
			.orElseThrow(() -> SqlExceptions.state(
					"versions=true needs the module dqlite-versions on the class path: add it",
					SqlState.SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION))
			.connect(options, new PlainDatabases(plain));
	}

	/**
	 * Open a connection.
	 * @param options the connection options
	 * @return the connection
	 * @throws SQLException if no leader is found in time
	 */
	static DqliteConnection open(ConnectionOptions options) throws SQLException {
		return open(options, false);
	}

	private static DqliteConnection open(ConnectionOptions options, boolean verbatim) throws SQLException {
		DqliteConnection connection = new DqliteConnection(Cluster.shared(options), verbatim);
		connection.sessions.session(Deadline.after(options.leaderTimeout()));
		return connection;
	}

	@Override
	public Connection withHook(StatementHook hook) throws SQLException {
		requireOpen();
		return new DqliteConnection(this, hook);
	}

	@Override
	public void migrating(boolean migrating) {
		this.executor.transaction().rowLocks().setMigrating(migrating);
		if (this.hooked != null) {
			this.hooked.migrating(this.runner, migrating);
		}
	}

	@Override
	public void lockForMigration() throws SQLException {
		this.executor.transaction().rowLocks().setBeginsMigration(true);
		try (Statement statement = createStatement()) {
			statement.execute("SELECT 1 FOR UPDATE");
		}
		finally {
			this.executor.transaction().rowLocks().setBeginsMigration(false);
		}
	}

	@Override
	public void watch(Consumer<SqlStatement> listener) {
		this.runner.watch(listener);
	}

	@Override
	public OtherClients otherClients() {
		return new ListedClients(this.sessions.cluster(), this.sessions.clientName());
	}

	@Override
	public TransactionState transactionState() throws SQLException {
		Transaction transaction = this.executor.transaction();
		return locked(() -> !transaction.isActive() ? TransactionState.NONE
				: transaction.hasOnlyRead() ? TransactionState.READING : TransactionState.WRITING);
	}

	@Override
	public void moveTo(Connection other) throws SQLException {
		Runner target = other.unwrap(DqliteConnection.class).runner;
		locked(() -> {
			if (this.executor.transaction().isActive()) {
				throw SqlExceptions.state("The database can't change in a transaction: commit or roll back",
						SqlState.ACTIVE_SQL_TRANSACTION);
			}
			for (DqliteStatement statement : this.statements) {
				statement.closeCursors();
			}
			this.runner.moveTo(target);
			return true;
		});
	}

	@Override
	public void checkNewSessions(SessionCheck check) {
		this.sessions.checkNewSessions(check);
	}

	@Nullable HookedStatements hooked() {
		return this.hooked;
	}

	boolean returnsRows(SqlStatement statement) {
		return (this.hooked != null) ? this.hooked.returnsRows(statement) : statement.kind().returnsRows();
	}

	CatalogAdditions catalogAdditions(@Nullable String tablePattern) throws SQLException {
		return (this.hooked != null) ? this.hooked.hook().catalog(tablePattern) : CatalogAdditions.NONE;
	}

	String url() {
		return DqliteUrl.format((this.hooked != null) ? this.hooked.hook().options() : options());
	}

	@Override
	public <T> T unwrap(Class<T> type) throws SQLException {
		if (type == RewriteSwitch.class) {
			return type.cast(this.runner.rewriteSwitch());
		}
		return (this.hooked != null && !type.isInstance(this) && isWrapperFor(type))
				? type.cast(this.hooked.hook().api()) : DqliteWrapper.super.unwrap(type);
	}

	@Override
	public boolean isWrapperFor(Class<?> type) {
		return type.isInstance(this) || type == RewriteSwitch.class
				|| this.hooked != null && type.isInstance(this.hooked.hook().api());
	}

	StatementExecutor executor() {
		return this.executor;
	}

	Runner runner() {
		return this.runner;
	}

	ColumnOrigins origins() {
		return this.origins;
	}

	/**
	 * Return the options. On a branch, they name the database that stores it.
	 */
	public ConnectionOptions options() {
		return this.sessions.cluster().options();
	}

	void requireOpen() throws SQLException {
		if (this.closed.get()) {
			throw SqlExceptions.state("The connection is closed", SqlState.CONNECTION_DOES_NOT_EXIST);
		}
	}

	/**
	 * Run an action while holding the lock of the connection.
	 */
	<T> T locked(Action<T> action) throws SQLException {
		PendingWrites.settle();
		enter();
		try {
			return action.run();
		}
		finally {
			leave();
		}
	}

	/**
	 * Acquire the lock of the connection until {@link #leave()}.
	 */
	void enter() throws SQLException {
		this.lock.lock();
		if (this.closed.get()) {
			this.lock.unlock();
			requireOpen();
		}
		if (this.lock.getHoldCount() == 1 && !this.executor.transaction().isBegun()) {
			this.sessions.resume();
		}
	}

	void leave() {
		this.lock.unlock();
	}

	/**
	 * Return the means to act between the statements of a transaction. This is no API.
	 * @return the actions of this connection
	 */
	public TransactionActions actions() {
		PendingWrites.settle();
		return this.executor.transaction().betweenStatements();
	}

	/**
	 * Set whether a transaction simply goes on after a failed query, for a library that
	 * finds out by one whether a table exists. This is no API.
	 * @param expected whether it does, at most until the connection returns to its pool
	 */
	public void expectFailedQueries(boolean expected) throws SQLException {
		locked(() -> {
			this.runner.errors().ignoreQueries(expected);
			return true;
		});
	}

	/**
	 * Note that a statement has failed after some of its rows.
	 */
	void failed(SqlStatement statement, SQLException failure) {
		this.lock.lock();
		try {
			this.runner.errors().failed(statement, this.hooked != null, failure);
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Read from an open result. This fails if the connection is closed.
	 */
	<T> T reading(Reading<T> step) throws SQLException {
		this.lock.lock();
		try {
			return this.executor.reading(step);
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Called by a pool before it lends the connection. The settings at the first call are
	 * those that {@link #endRequest()} returns to.
	 */
	@Override
	public void beginRequest() throws SQLException {
		locked(() -> {
			this.loan.begin();
			return true;
		});
	}

	/**
	 * Called by a pool when it gets the connection back. Closes results, rolls back, and
	 * undoes the borrower's settings. Nothing is sent if there is nothing to undo.
	 */
	@Override
	public void endRequest() throws SQLException {
		this.lock.lock();
		try {
			if (!this.closed.get() && this.loan.end()) {
				this.runner.takeRolledBackText();
				this.runner.errors().reset();
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Cancel the current statement. Does not wait for the lock of the connection.
	 */
	void cancel() {
		this.sessions.cancel();
	}

	void closed(DqliteStatement statement) {
		this.statements.remove(statement);
	}

	@Override
	public Statement createStatement() throws SQLException {
		requireOpen();
		return create(false);
	}

	@Override
	public Statement createStatement(int type, int concurrency) throws SQLException {
		return create(isScrollable(type, concurrency));
	}

	@Override
	public Statement createStatement(int type, int concurrency, int holdability) throws SQLException {
		return createStatement(type, concurrency);
	}

	private boolean isScrollable(int type, int concurrency) throws SQLException {
		requireOpen();
		if (concurrency != ResultSet.CONCUR_READ_ONLY) {
			throw SqlExceptions.unsupported("An updatable result set");
		}
		return switch (type) {
			case ResultSet.TYPE_FORWARD_ONLY -> false;
			case ResultSet.TYPE_SCROLL_INSENSITIVE -> true;
			default -> throw SqlExceptions.unsupported("A result set that is sensitive to changes");
		};
	}

	@Override
	public PreparedStatement prepareStatement(String sql) throws SQLException {
		return prepare(sql, false, GeneratedKeys.none());
	}

	@Override
	public PreparedStatement prepareStatement(String sql, int type, int concurrency) throws SQLException {
		return prepare(sql, isScrollable(type, concurrency), GeneratedKeys.none());
	}

	@Override
	public PreparedStatement prepareStatement(String sql, int type, int concurrency, int holdability)
			throws SQLException {
		return prepareStatement(sql, type, concurrency);
	}

	@Override
	public PreparedStatement prepareStatement(String sql, int autoGeneratedKeys) throws SQLException {
		return prepare(sql, false, GeneratedKeys.ofFlag(autoGeneratedKeys));
	}

	@Override
	public PreparedStatement prepareStatement(String sql, String[] columnNames) throws SQLException {
		return prepare(sql, false, GeneratedKeys.of(columnNames));
	}

	@Override
	public PreparedStatement prepareStatement(String sql, int[] columnIndexes) throws SQLException {
		return prepare(sql, false, GeneratedKeys.of(columnIndexes));
	}

	private <S extends DqliteStatement> S opened(S statement) {
		this.statements.add(statement);
		return statement;
	}

	private Statement create(boolean scrollable) {
		return opened(new DqliteStatement(this, scrollable));
	}

	private PreparedStatement prepare(String sql, boolean scrollable, GeneratedKeys keys) throws SQLException {
		return opened(new DqlitePreparedStatement(this, parseOne(sql), scrollable, keys));
	}

	List<SqlStatement> parse(String sql) {
		return SchemaNames.parse(this.verbatim ? SqlParser.verbatim(sql) : sql);
	}

	private SqlStatement parseOne(String sql) throws SQLException {
		List<SqlStatement> parsed = parse(nativeSQL(sql));
		if (parsed.size() != 1) {
			throw SqlExceptions.state("prepareStatement accepts one statement, but the text has " + parsed.size()
					+ ": use Statement.execute for scripts", SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
		}
		return parsed.get(0);
	}

	/**
	 * Return what the engine would get for each statement of a text, without running any.
	 * This is no API.
	 * @param sql the text, whose parameters are taken for NULL
	 * @param emptyNode starts a node on which steps can be tried, and returns its address
	 * @return the statements, with comments for what can't be shown
	 * @throws SQLException if the driver would refuse one
	 */
	public List<String> translate(String sql, Action<String> emptyNode) throws SQLException {
		return locked(() -> new Preview(this.runner, this.hooked).of(parse(nativeSQL(sql)), emptyNode));
	}

	/**
	 * Return what the engine would get for one query or write, with the parameters that
	 * the driver adds. This is no API.
	 * @param sql the statement
	 * @return its translation
	 * @throws SQLException if the driver would refuse it
	 */
	public Translation translation(String sql) throws SQLException {
		return locked(() -> new Preview(this.runner, this.hooked).translation(parse(sql).getFirst()));
	}

	@Override
	public String nativeSQL(String sql) throws SQLException {
		requireOpen();
		return JdbcEscapes.replace((this.hooked != null) ? HookedStatements.withoutCallEscape(sql) : sql,
				options().database().withoutPrefix());
	}

	@Override
	public void setAutoCommit(boolean autoCommit) throws SQLException {
		locked(() -> {
			if (autoCommit && !this.executor.isAutoCommit()) {
				if (this.executor.transaction().isBegun()) {
					PendingWrites.require();
				}
				this.loan.endTransaction(() -> this.runner.errors().commit(Deadline.NEVER));
			}
			this.executor.setAutoCommit(autoCommit);
			return true;
		});
	}

	@Override
	public boolean getAutoCommit() throws SQLException {
		requireOpen();
		return this.executor.isAutoCommit();
	}

	@Override
	public void commit() throws SQLException {
		PendingWrites.require();
		locked(() -> {
			requireManualCommit("commit");
			this.runner.errors().commit(Deadline.NEVER);
			return true;
		});
	}

	@Override
	public void rollback() throws SQLException {
		locked(() -> {
			if (!this.runner.takeRolledBackText()) {
				requireManualCommit("rollback");
			}
			this.executor.rollback(Deadline.NEVER);
			return true;
		});
	}

	private void requireManualCommit(String call) throws SQLException {
		if (this.executor.isAutoCommit() && !this.executor.transaction().isActive()) {
			throw SqlExceptions.state(call + "() is not allowed in auto-commit mode: call setAutoCommit(false) first",
					SqlState.INVALID_TRANSACTION_STATE);
		}
	}

	@Override
	public Savepoint setSavepoint() throws SQLException {
		return setSavepoint(null);
	}

	@Override
	public Savepoint setSavepoint(@Nullable String name) throws SQLException {
		return locked(() -> {
			DqliteSavepoint savepoint = new DqliteSavepoint(++this.savepoints, name);
			savepoint("SAVEPOINT " + savepoint.sqlName());
			return savepoint;
		});
	}

	@Override
	public void rollback(Savepoint savepoint) throws SQLException {
		locked(() -> {
			leaveSavepoint("ROLLBACK TO " + own(savepoint).sqlName());
			return true;
		});
	}

	@Override
	public void releaseSavepoint(Savepoint savepoint) throws SQLException {
		locked(() -> {
			leaveSavepoint("RELEASE " + own(savepoint).sqlName());
			return true;
		});
	}

	/**
	 * A savepoint ends with its transaction. If that has to be repeated, an exception
	 * here would hide the one that says so, and the next statement or the commit reports
	 * it.
	 */
	private void leaveSavepoint(String sql) throws SQLException {
		boolean heldLocks = this.executor.transaction().seemsToHoldLocks();
		try {
			savepoint(sql);
		}
		catch (SQLException ex) {
			if (!this.executor.transaction().mustRestart()) {
				throw ex;
			}
			if (heldLocks) {
				this.executor.transaction().failedInSilence();
			}
		}
	}

	private void savepoint(String sql) throws SQLException {
		this.runner.savepoint(SqlParser.parse(sql).get(0), this.hooked != null);
	}

	private static DqliteSavepoint own(Savepoint savepoint) throws SQLException {
		if (savepoint instanceof DqliteSavepoint own) {
			return own;
		}
		throw SqlExceptions.state("The savepoint belongs to another driver", SqlState.INVALID_SAVEPOINT_SPECIFICATION);
	}

	/**
	 * Close the connection. A statement of another thread has a short time to finish, and
	 * is then aborted as by {@link #abort}.
	 */
	@Override
	public void close() throws SQLException {
		if (!lockedInTime()) {
			this.sessions.close();
			this.lock.lock();
		}
		try {
			if (!this.closed.get()) {
				end();
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	private void end() {
		this.closed.set(true);
		this.sessions.end();
		this.executor.transaction().ended();
		this.runner.closed();
		this.statements.forEach(DqliteStatement::abandon);
	}

	private boolean lockedInTime() {
		try {
			return this.lock.tryLock() || this.lock.tryLock(CLOSE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	@Override
	public boolean isClosed() {
		return this.closed.get();
	}

	@Override
	public void abort(@Nullable Executor executor) throws SQLException {
		if (executor == null) {
			throw SqlExceptions.state("abort needs an executor, such as Runnable::run",
					SqlState.INVALID_ATTRIBUTE_VALUE);
		}
		this.closed.set(true);
		this.sessions.close();
		executor.execute(() -> {
			this.lock.lock();
			try {
				this.executor.transaction().ended();
				this.runner.closed();
			}
			finally {
				this.lock.unlock();
			}
		});
	}

	@Override
	public boolean isValid(int seconds) throws SQLException {
		if (seconds < 0) {
			throw SqlExceptions.state("The timeout " + seconds + " is negative", SqlState.INVALID_ATTRIBUTE_VALUE);
		}
		if (this.closed.get()) {
			return false;
		}
		Deadline deadline = Deadline.after(Duration.ofSeconds(seconds))
			.earlier(Deadline.after(this.sessions.timeouts().read()));
		return locked(() -> this.sessions.isValid(deadline, !this.executor.transaction().isBegun()));
	}

	@Override
	public DatabaseMetaData getMetaData() throws SQLException {
		requireOpen();
		return new DqliteDatabaseMetaData(this);
	}

	@Override
	public DqlitePreparedStatement prepareCatalogQuery(String sql, int parameterCount) throws SQLException {
		requireOpen();
		return opened(new DqlitePreparedStatement(this, SqlStatement.ofCatalog(sql, parameterCount), false,
				GeneratedKeys.none()));
	}

	@Override
	public ResultSet resultOf(RowBatch rows) throws SQLException {
		return resultOf(null, RowStream.of(rows));
	}

	ResultSet resultOf(@Nullable Translation query, RowStream rows) throws SQLException {
		requireOpen();
		DqliteStatement statement = opened(new DqliteStatement(this, false));
		statement.closeOnCompletion();
		return statement.open(query, rows, 0);
	}

	/**
	 * Set the isolation level of transactions. Uncommitted changes of others are never
	 * visible, even with {@link #TRANSACTION_READ_UNCOMMITTED}.
	 */
	@Override
	public void setTransactionIsolation(int level) throws SQLException {
		if (!ISOLATION_LEVELS.contains(level)) {
			throw SqlExceptions.state("The isolation level " + level + " is unknown", SqlState.INVALID_ATTRIBUTE_VALUE);
		}
		locked(() -> {
			this.executor.setIsolation(level);
			return true;
		});
	}

	@Override
	public int getTransactionIsolation() throws SQLException {
		requireOpen();
		return this.executor.isolation();
	}

	@Override
	public void setReadOnly(boolean readOnly) throws SQLException {
		locked(() -> {
			if (this.executor.transaction().isActive() && readOnly != this.executor.isReadOnly()) {
				throw SqlExceptions.state("setReadOnly is not allowed inside a transaction",
						SqlState.ACTIVE_SQL_TRANSACTION);
			}
			this.executor.setReadOnly(readOnly);
			return true;
		});
	}

	@Override
	public boolean isReadOnly() throws SQLException {
		requireOpen();
		return this.executor.isReadOnly();
	}

	@Override
	public void setNetworkTimeout(@Nullable Executor executor, int milliseconds) throws SQLException {
		requireOpen();
		if (milliseconds < 0) {
			throw SqlExceptions.state("The network timeout " + milliseconds + " is negative",
					SqlState.INVALID_ATTRIBUTE_VALUE);
		}
		this.sessions.timeouts().setRead(Duration.ofMillis(milliseconds));
	}

	@Override
	public int getNetworkTimeout() throws SQLException {
		requireOpen();
		return Math.toIntExact(this.sessions.timeouts().read().toMillis());
	}

	@Override
	public Blob createBlob() throws SQLException {
		requireOpen();
		return new DqliteBlob(new byte[0]);
	}

	@Override
	public Clob createClob() throws SQLException {
		return createNClob();
	}

	@Override
	public NClob createNClob() throws SQLException {
		requireOpen();
		return new DqliteClob("");
	}

	@Override
	public Map<String, Class<?>> getTypeMap() throws SQLException {
		requireOpen();
		return new HashMap<>();
	}

	@Override
	public void setTypeMap(Map<String, Class<?>> map) throws SQLException {
		throw SqlExceptions.unsupported("setTypeMap");
	}

	@Override
	public int getHoldability() throws SQLException {
		requireOpen();
		return ResultSet.HOLD_CURSORS_OVER_COMMIT;
	}

	@Override
	public void setHoldability(int holdability) throws SQLException {
		// results are always held
	}

	@Override
	public @Nullable String getCatalog() throws SQLException {
		return null;
	}

	@Override
	public void setCatalog(@Nullable String catalog) throws SQLException {
		// there are no catalogs
	}

	@Override
	public String getSchema() throws SQLException {
		List<String> path = this.runner.schemas().names();
		return path.isEmpty() ? Schemas.PUBLIC : (path.size() == 1) ? path.get(0) : searchPath().current();
	}

	@Override
	public void setSchema(@Nullable String schema) throws SQLException {
		List<String> path = Stream.ofNullable(schema).toList();
		setSearchPath(path);
		path.forEach(this::announceSchema);
	}

	@Override
	public SearchPath searchPath() throws SQLException {
		return locked(() -> this.runner.schemas().read(Deadline.NEVER));
	}

	@Override
	public void setSearchPath(List<String> names) {
		this.runner.schemas().choose(names);
	}

	@Override
	public boolean allHaveForms() throws SQLException {
		return locked(() -> this.executor.allHaveForms(Deadline.NEVER));
	}

	@Override
	public void endLocalSettings() throws SQLException {
		this.runner.endLocalSettings();
	}

	@Override
	public void announceSchema(String name) {
		this.runner.schemas().announce(name);
	}

	@Override
	public void announceTable(String name) {
		this.runner.schemas().map(name);
	}

	@Override
	public @Nullable SQLWarning getWarnings() throws SQLException {
		return null;
	}

	@Override
	public void clearWarnings() throws SQLException {
		// there are no warnings
	}

	@Override
	public void setClientInfo(String name, @Nullable String value) throws SQLClientInfoException {
		requireOpenForClientInfo();
		if (value != null) {
			this.clientInfo.setProperty(name, value);
		}
		else {
			this.clientInfo.remove(name);
		}
		introduce();
	}

	@Override
	public void setClientInfo(Properties properties) throws SQLClientInfoException {
		requireOpenForClientInfo();
		this.clientInfo.clear();
		this.clientInfo.putAll(properties);
		introduce();
	}

	private void introduce() {
		this.lock.lock();
		try {
			this.sessions.introduce(this.clientInfo.getProperty(APPLICATION_NAME),
					Boolean.parseBoolean(this.clientInfo.getProperty(MAY_IDLE)));
		}
		finally {
			this.lock.unlock();
		}
	}

	private void requireOpenForClientInfo() throws SQLClientInfoException {
		if (isClosed()) {
			throw new SQLClientInfoException("The connection is closed", SqlState.CONNECTION_DOES_NOT_EXIST, Map.of());
		}
	}

	@Override
	public @Nullable String getClientInfo(String name) throws SQLException {
		requireOpen();
		return this.clientInfo.getProperty(name);
	}

	@Override
	public Properties getClientInfo() throws SQLException {
		requireOpen();
		Properties copy = new Properties();
		copy.putAll(this.clientInfo);
		return copy;
	}

	@Override
	public CallableStatement prepareCall(String sql) throws SQLException {
		return prepareCall(sql, ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_READ_ONLY);
	}

	@Override
	public CallableStatement prepareCall(String sql, int type, int concurrency) throws SQLException {
		if (this.hooked == null) {
			throw SqlExceptions.unsupported("prepareCall");
		}
		return opened(new DqlitePreparedStatement.Procedure(this, parseOne(sql), isScrollable(type, concurrency)));
	}

	@Override
	public CallableStatement prepareCall(String sql, int type, int concurrency, int holdability) throws SQLException {
		return prepareCall(sql, type, concurrency);
	}

	@Override
	public Array createArrayOf(String typeName, Object[] elements) throws SQLException {
		requireOpen();
		return DqliteArray.of(DqliteArray.type(this, typeName), elements);
	}

	@Override
	public Struct createStruct(String typeName, Object[] attributes) throws SQLException {
		throw SqlExceptions.unsupported("createStruct");
	}

	@Override
	public SQLXML createSQLXML() throws SQLException {
		throw SqlExceptions.unsupported("createSQLXML");
	}

}
