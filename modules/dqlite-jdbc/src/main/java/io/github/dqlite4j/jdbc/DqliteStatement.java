package io.github.dqlite4j.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.dispatch.BatchEntries;
import io.github.dqlite4j.jdbc.internal.dispatch.Call;
import io.github.dqlite4j.jdbc.internal.dispatch.Cursors;
import io.github.dqlite4j.jdbc.internal.dispatch.GeneratedKeys;
import io.github.dqlite4j.jdbc.internal.dispatch.PendingWrites;
import io.github.dqlite4j.jdbc.internal.dispatch.Result;
import io.github.dqlite4j.jdbc.internal.execution.Action;
import io.github.dqlite4j.jdbc.internal.translation.Translation;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * Runs SQL text. If the text has several statements, all are run in order, and
 * {@link #getMoreResults()} returns their results.
 */
public class DqliteStatement implements Statement, BatchEntries, DqliteWrapper {

	private final DqliteConnection connection;

	private final boolean scrollable;

	private final List<Result> results = new ArrayList<>();

	private final List<ResultCursor> openCursors = new CopyOnWriteArrayList<>();

	private final Cursors cursors = new Opener();

	private final List<String> batch = new ArrayList<>();

	private Duration queryTimeout = Duration.ZERO;

	/**
	 * The end of the query timeout of a batch, while its parts run.
	 */
	private @Nullable Deadline wholeDeadline;

	private long maxRows;

	private int fetchSize;

	private boolean closeOnCompletion;

	private boolean poolable;

	private boolean escapeProcessing = true;

	private List<SqlStatement> lastText = List.of();

	private int currentResult;

	private GeneratedKeys generatedKeys = GeneratedKeys.none();

	/**
	 * Keeps {@link #cancel()} from hitting a later statement of the connection.
	 */
	private final ReentrantLock ending = new ReentrantLock();

	private volatile @Nullable Thread runner;

	/**
	 * The last result whose rows had not all arrived when it was opened.
	 */
	private volatile @Nullable RowStream streamed;

	private volatile boolean closed;

	DqliteStatement(DqliteConnection connection, boolean scrollable) {
		this.connection = connection;
		this.scrollable = scrollable;
	}

	DqliteConnection connection() {
		return this.connection;
	}

	@Override
	public DqliteConnection getConnection() throws SQLException {
		requireOpen();
		return this.connection;
	}

	final void requireOpen() throws SQLException {
		if (this.closed) {
			throw SqlExceptions.state("The statement is closed", SqlState.FUNCTION_SEQUENCE_ERROR);
		}
	}

	/**
	 * Run statements and store their results.
	 * @param statements the statements
	 * @param arguments the parameter values for each statement
	 * @param keys receives the generated keys
	 */
	final void run(List<SqlStatement> statements, @Nullable Object[] arguments, GeneratedKeys keys)
			throws SQLException {
		run(statements, arguments, keys, false);
	}

	@Override
	public void executeEntry(String sql) throws SQLException {
		run(parse(sql), Call.NO_ARGUMENTS, GeneratedKeys.none(), true);
	}

	private void run(List<SqlStatement> statements, @Nullable Object[] arguments, GeneratedKeys keys, boolean entry)
			throws SQLException {
		requireOpen();
		useKeys(keys);
		this.lastText = statements;
		boolean outermost = enter();
		try {
			Call call = call(outermost ? Call.Origin.APPLICATION : Call.Origin.BATCH, arguments);
			if (entry || !outermost) {
				this.connection.runner().runEntry(statements, call, this.results);
			}
			else {
				this.connection.runner().run(withMaxRows(statements), call, this.results);
			}
		}
		finally {
			leave(outermost);
		}
	}

	private List<SqlStatement> withMaxRows(List<SqlStatement> statements) {
		return (this.maxRows == 0 || !this.connection.options().rowLocks()) ? statements
				: statements.stream().map((statement) -> statement.lockingAtMost(this.maxRows)).toList();
	}

	final Call call(Call.Origin origin, @Nullable Object[] arguments) {
		return new Call(origin, arguments, this.generatedKeys, deadline(), this.connection.hooked(), this.cursors);
	}

	/**
	 * Run a batch, which has one query timeout and can be cancelled as a whole.
	 */
	final <T> T runBatch(Action<T> action) throws SQLException {
		Deadline deadline = deadline();
		boolean outermost = enter();
		Deadline outer = this.wholeDeadline;
		this.wholeDeadline = deadline;
		try {
			return action.run();
		}
		finally {
			this.wholeDeadline = outer;
			leave(outermost);
		}
	}

	/**
	 * Begin an execution.
	 * @return {@code false} if it is a part of a batch
	 */
	private boolean enter() throws SQLException {
		PendingWrites.require();
		this.connection.enter();
		boolean outermost = this.runner == null;
		this.runner = Thread.currentThread();
		return outermost;
	}

	private void leave(boolean outermost) {
		this.ending.lock();
		try {
			this.runner = outermost ? null : this.runner;
		}
		finally {
			this.ending.unlock();
			this.connection.leave();
		}
	}

	/**
	 * Cancel the current execution, which lasts until the last rows have arrived. The
	 * session ends: the node interrupts the statement and rolls back an open transaction.
	 * The next statement uses a new session.
	 */
	@Override
	public void cancel() throws SQLException {
		requireOpen();
		this.ending.lock();
		try {
			RowStream rows = this.streamed;
			if (this.runner != null || rows != null && rows.isArriving()) {
				this.connection.cancel();
			}
		}
		finally {
			this.ending.unlock();
		}
	}

	final DqliteResultSet open(@Nullable Translation query, RowStream rows, long limit) throws SQLException {
		if (rows.isArriving()) {
			this.streamed = rows;
		}
		ResultCursor cursor = this.scrollable ? new ScrollCursor(this, rows, limit)
				: new ForwardCursor(this, rows, limit);
		this.openCursors.add(cursor);
		DqliteResultSet results = new DqliteResultSet(cursor, query);
		results.setFetchSize(getFetchSize());
		return results;
	}

	/**
	 * Note that the statement of the current result has failed after some of its rows.
	 */
	void failed(SQLException failure) {
		if (!this.lastText.isEmpty()) {
			this.connection.failed(this.lastText.get(Math.min(this.currentResult, this.lastText.size() - 1)), failure);
		}
	}

	void closed(ResultCursor cursor) throws SQLException {
		this.openCursors.remove(cursor);
		if (this.openCursors.isEmpty()) {
			this.streamed = null;
		}
		if (this.closeOnCompletion && this.openCursors.isEmpty() && !this.closed) {
			close();
		}
	}

	List<SqlStatement> parse(String sql) throws SQLException {
		return this.connection.parse(this.escapeProcessing ? this.connection.nativeSQL(sql) : sql);
	}

	/**
	 * Run an SQL text.
	 * @return whether the first result has rows
	 */
	private boolean runText(String sql, GeneratedKeys keys) throws SQLException {
		run(parse(sql), Call.NO_ARGUMENTS, keys.fromReturning());
		return current().rows() != null;
	}

	private Result current() {
		return (this.currentResult < this.results.size()) ? this.results.get(this.currentResult) : Result.END;
	}

	@Override
	public boolean execute(String sql) throws SQLException {
		return runText(sql, GeneratedKeys.none());
	}

	@Override
	public boolean execute(String sql, int autoGeneratedKeys) throws SQLException {
		return runText(sql, GeneratedKeys.ofFlag(autoGeneratedKeys));
	}

	@Override
	public boolean execute(String sql, String[] columnNames) throws SQLException {
		return runText(sql, GeneratedKeys.of(columnNames));
	}

	@Override
	public boolean execute(String sql, int[] columnIndexes) throws SQLException {
		return runText(sql, GeneratedKeys.of(columnIndexes));
	}

	@Override
	public ResultSet executeQuery(String sql) throws SQLException {
		List<SqlStatement> statements = parse(sql);
		requireRows(statements);
		run(statements, Call.NO_ARGUMENTS, GeneratedKeys.none());
		return rows();
	}

	final void requireRows(List<SqlStatement> statements) throws SQLException {
		if (statements.size() != 1 || !this.connection.returnsRows(statements.get(0))) {
			throw SqlExceptions.state(
					"executeQuery needs one statement that returns rows: use execute or executeUpdate for others",
					SqlState.NOT_A_QUERY);
		}
	}

	final ResultSet rows() {
		return Objects.requireNonNull(current().rows());
	}

	@Override
	public long executeLargeUpdate(String sql) throws SQLException {
		return update(sql, GeneratedKeys.none());
	}

	private long update(String sql, GeneratedKeys keys) throws SQLException {
		List<SqlStatement> statements = parse(sql);
		run(statements, Call.NO_ARGUMENTS, forUpdate(statements, keys));
		return updateCount();
	}

	/**
	 * Return the number of changed rows; 0 for statements that change none.
	 */
	final long updateCount() {
		return Math.max(current().updateCount(), 0);
	}

	/**
	 * Check that a statement returns no rows other than requested keys.
	 */
	static GeneratedKeys forUpdate(List<SqlStatement> statements, GeneratedKeys keys) throws SQLException {
		if (!statements.isEmpty() && statements.get(0).kind().returnsRows()) {
			if (statements.get(0).kind() == StatementKind.RETURNING && keys.areRequested()) {
				return keys.fromReturning();
			}
			throw SqlExceptions.state(
					"executeUpdate can't run a statement that returns rows: use executeQuery or execute",
					SqlState.NOT_A_QUERY);
		}
		return keys;
	}

	@Override
	public long executeLargeUpdate(String sql, String[] columnNames) throws SQLException {
		return update(sql, GeneratedKeys.of(columnNames));
	}

	@Override
	public long executeLargeUpdate(String sql, int[] columnIndexes) throws SQLException {
		return update(sql, GeneratedKeys.of(columnIndexes));
	}

	@Override
	public long executeLargeUpdate(String sql, int autoGeneratedKeys) throws SQLException {
		return update(sql, GeneratedKeys.ofFlag(autoGeneratedKeys));
	}

	@Override
	public int executeUpdate(String sql) throws SQLException {
		return toInt(executeLargeUpdate(sql));
	}

	@Override
	public int executeUpdate(String sql, int autoGeneratedKeys) throws SQLException {
		return toInt(executeLargeUpdate(sql, autoGeneratedKeys));
	}

	@Override
	public int executeUpdate(String sql, String[] columnNames) throws SQLException {
		return toInt(executeLargeUpdate(sql, columnNames));
	}

	@Override
	public int executeUpdate(String sql, int[] columnIndexes) throws SQLException {
		return toInt(executeLargeUpdate(sql, columnIndexes));
	}

	@Override
	public void addBatch(String sql) throws SQLException {
		requireOpen();
		this.batch.add(sql);
	}

	@Override
	public void clearBatch() throws SQLException {
		requireOpen();
		this.batch.clear();
	}

	@Override
	public long[] executeLargeBatch() throws SQLException {
		requireOpen();
		List<Action<Long>> texts = this.batch.stream()
			.<Action<Long>>map((text) -> () -> update(text, GeneratedKeys.none()))
			.toList();
		this.batch.clear();
		return runBatch(() -> this.connection.runner().runBatch(texts, deadline()));
	}

	@Override
	public int[] executeBatch() throws SQLException {
		return Arrays.stream(executeLargeBatch()).mapToInt(DqliteStatement::toInt).toArray();
	}

	@Override
	public @Nullable ResultSet getResultSet() throws SQLException {
		requireOpen();
		return current().rows();
	}

	@Override
	public long getLargeUpdateCount() throws SQLException {
		requireOpen();
		return current().updateCount();
	}

	@Override
	public int getUpdateCount() throws SQLException {
		return toInt(getLargeUpdateCount());
	}

	@Override
	public boolean getMoreResults() throws SQLException {
		return getMoreResults(CLOSE_CURRENT_RESULT);
	}

	@Override
	public boolean getMoreResults(int what) throws SQLException {
		requireOpen();
		switch (what) {
			case CLOSE_CURRENT_RESULT -> {
				if (current().rows() != null) {
					rows().close();
				}
			}
			case CLOSE_ALL_RESULTS -> {
				for (ResultCursor cursor : this.openCursors) {
					cursor.close();
				}
			}
			case KEEP_CURRENT_RESULT -> {
			}
			default -> throw SqlExceptions.state("getMoreResults accepts CLOSE_CURRENT_RESULT, KEEP_CURRENT_RESULT or "
					+ "CLOSE_ALL_RESULTS, but not " + what, SqlState.INVALID_ATTRIBUTE_VALUE);
		}
		this.currentResult = Math.min(this.currentResult + 1, this.results.size());
		return current().rows() != null;
	}

	@Override
	public ResultSet getGeneratedKeys() throws SQLException {
		requireOpen();
		return open(this.generatedKeys.types(), this.generatedKeys.rows(), 0);
	}

	final void useKeys(GeneratedKeys keys) throws SQLException {
		closeResults();
		this.generatedKeys = keys;
	}

	private void closeResults() throws SQLException {
		this.results.clear();
		this.currentResult = 0;
		closeCursors();
	}

	final void closeCursors() throws SQLException {
		for (ResultCursor cursor : this.openCursors) {
			this.openCursors.remove(cursor);
			cursor.close();
		}
	}

	@Override
	public void close() throws SQLException {
		if (!this.closed) {
			Thread running = this.runner;
			if (running != null && running != Thread.currentThread()) {
				cancel();
			}
			this.closed = true;
			this.connection.closed(this);
			closeResults();
		}
	}

	/**
	 * Close the statement after its connection was closed, without sending a request.
	 */
	void abandon() {
		this.closed = true;
		this.openCursors.forEach(ResultCursor::abandon);
	}

	@Override
	public boolean isClosed() {
		return this.closed;
	}

	@Override
	public int getResultSetType() throws SQLException {
		return this.scrollable ? ResultSet.TYPE_SCROLL_INSENSITIVE : ResultSet.TYPE_FORWARD_ONLY;
	}

	@Override
	public int getResultSetConcurrency() throws SQLException {
		return ResultSet.CONCUR_READ_ONLY;
	}

	@Override
	public int getResultSetHoldability() throws SQLException {
		return ResultSet.HOLD_CURSORS_OVER_COMMIT;
	}

	/**
	 * Return the deadline of an execution that starts now.
	 */
	final Deadline deadline() {
		return (this.wholeDeadline != null) ? this.wholeDeadline : Deadline.after(this.queryTimeout);
	}

	/**
	 * Convert an update count to an int, as the older methods of JDBC do.
	 */
	static int toInt(long count) {
		return (int) Math.min(count, Integer.MAX_VALUE);
	}

	@Override
	public void closeOnCompletion() throws SQLException {
		requireOpen();
		this.closeOnCompletion = true;
	}

	@Override
	public boolean isCloseOnCompletion() throws SQLException {
		requireOpen();
		return this.closeOnCompletion;
	}

	@Override
	public void setQueryTimeout(int seconds) throws SQLException {
		requireOpen();
		if (seconds < 0) {
			throw SqlExceptions.state("The query timeout " + seconds + " is negative",
					SqlState.INVALID_ATTRIBUTE_VALUE);
		}
		this.queryTimeout = Duration.ofSeconds(seconds);
	}

	@Override
	public int getQueryTimeout() throws SQLException {
		requireOpen();
		return (int) this.queryTimeout.toSeconds();
	}

	@Override
	public void setLargeMaxRows(long max) throws SQLException {
		requireOpen();
		if (max < 0) {
			throw SqlExceptions.state("The maximum number of rows " + max + " is negative",
					SqlState.INVALID_ATTRIBUTE_VALUE);
		}
		this.maxRows = max;
	}

	@Override
	public long getLargeMaxRows() throws SQLException {
		requireOpen();
		return this.maxRows;
	}

	@Override
	public void setMaxRows(int max) throws SQLException {
		setLargeMaxRows(max);
	}

	@Override
	public int getMaxRows() throws SQLException {
		return toInt(getLargeMaxRows());
	}

	@Override
	public void setFetchSize(int rows) throws SQLException {
		requireOpen();
		if (rows < 0) {
			throw SqlExceptions.state("The fetch size " + rows + " is negative", SqlState.INVALID_ATTRIBUTE_VALUE);
		}
		this.fetchSize = rows;
	}

	@Override
	public int getFetchSize() throws SQLException {
		requireOpen();
		return this.fetchSize;
	}

	@Override
	public void setFetchDirection(int direction) throws SQLException {
		requireOpen();
		if (direction != ResultSet.FETCH_FORWARD) {
			throw SqlExceptions.unsupported("A fetch direction other than forward");
		}
	}

	@Override
	public int getFetchDirection() throws SQLException {
		return ResultSet.FETCH_FORWARD;
	}

	@Override
	public void setEscapeProcessing(boolean enable) throws SQLException {
		requireOpen();
		this.escapeProcessing = enable;
	}

	@Override
	public void setPoolable(boolean poolable) throws SQLException {
		requireOpen();
		this.poolable = poolable;
	}

	@Override
	public boolean isPoolable() throws SQLException {
		requireOpen();
		return this.poolable;
	}

	@Override
	public void setMaxFieldSize(int max) throws SQLException {
		requireOpen();
		if (max != 0) {
			throw SqlExceptions.unsupported("A maximum field size");
		}
	}

	@Override
	public int getMaxFieldSize() throws SQLException {
		return 0;
	}

	@Override
	public @Nullable SQLWarning getWarnings() throws SQLException {
		SQLWarning first = null;
		for (Result result : this.results) {
			if (result.warning() != null) {
				SQLWarning warning = new SQLWarning(result.warning(), SqlState.WARNING);
				if (first == null) {
					first = warning;
				}
				else {
					first.setNextWarning(warning);
				}
			}
		}
		return first;
	}

	@Override
	public void clearWarnings() throws SQLException {
		this.results.replaceAll((result) -> new Result(result.rows(), result.updateCount(), null));
	}

	@Override
	public void setCursorName(String name) throws SQLException {
		throw SqlExceptions.unsupported("setCursorName");
	}

	/**
	 * Opens the rows of an execution.
	 */
	private final class Opener implements Cursors {

		@Override
		public ResultSet open(@Nullable Translation query, RowStream rows) throws SQLException {
			return DqliteStatement.this.open(query, rows, getLargeMaxRows());
		}

		@Override
		public ResultSet openAside(@Nullable Translation query, RowStream rows) throws SQLException {
			return connection().resultOf(query, rows);
		}

	}

}
