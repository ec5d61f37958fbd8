package io.github.dqlite4j.development;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.jdbc.internal.script.StatementSplitter;
import org.jspecify.annotations.Nullable;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConnection;
import org.sqlite.core.Codes;

/**
 * The open database of a client, with its prepared statements. Used by the thread of the
 * client's connection; only {@link #interrupt()} can be called by other threads.
 */
final class Session implements AutoCloseable {

	/** About how many instructions all sessions have run, for tests of their growth. */
	static final LongAdder stepsRun = new LongAdder();

	/** The instructions of SQLite between two looks at the client. */
	private static final int STEPS = 1000;

	/** The engine's code for a write that returns a text with U+0000. */
	private static final int RETURNED_TEXT = 26381;

	private final WriteLock writeLock;

	private final Client client;

	private final SQLiteConnection connection;

	private final SqliteStatement lastInsertId;

	private final SessionFunctions functions;

	private final SchemaMark mark;

	private final GivenIds ids;

	private final List<@Nullable SqliteStatement> prepared = new ArrayList<>();

	private final ReentrantLock closing = new ReentrantLock();

	private volatile boolean running;

	private boolean closed;

	private boolean reserves;

	Session(Database database, Client client) throws SQLException {
		this.client = client;
		this.writeLock = database.writeLock();
		this.connection = database.connect();
		this.lastInsertId = new SqliteStatement(this.connection, "SELECT last_insert_rowid()");
		this.functions = new SessionFunctions(this.connection);
		this.mark = new SchemaMark(this.connection);
		this.ids = new GivenIds(this.connection);
		ProgressHandler.setHandler(this.connection, STEPS, new ProgressHandler() {

			@Override
			protected int progress() {
				stepsRun.add(STEPS);
				if (Session.this.running && client.mustStop()) {
					interrupt();
				}
				// any other result also fails a statement that has just committed
				return 0;
			}

		});
	}

	SessionFunctions functions() {
		return this.functions;
	}

	/**
	 * Prepare a statement with the lowest free ID.
	 */
	int prepare(String sql) throws SQLException, RequestFailure {
		SqliteStatement statement = compile(sql);
		int id = this.prepared.indexOf(null);
		if (id < 0) {
			id = this.prepared.size();
			this.prepared.add(statement);
		}
		else {
			this.prepared.set(id, statement);
		}
		return id;
	}

	SqliteStatement prepared(int id) throws RequestFailure {
		SqliteStatement statement = (id >= 0 && id < this.prepared.size()) ? this.prepared.get(id) : null;
		if (statement == null) {
			throw new RequestFailure(Codes.SQLITE_NOTFOUND, "no statement with the given id");
		}
		return statement;
	}

	void forget(int id) throws SQLException, RequestFailure {
		prepared(id).close();
		this.prepared.set(id, null);
	}

	/**
	 * Compile a text that contains a single statement.
	 */
	SqliteStatement compile(String text) throws SQLException, RequestFailure {
		String sql = SqlText.skipEmpty(text);
		String first = firstStatement(sql);
		if (first.length() < sql.length()) {
			// an error in the first statement takes precedence
			this.connection.prepareStatement(first).close();
			throw new RequestFailure(Codes.SQLITE_ERROR, "nonempty statement tail");
		}
		return new SqliteStatement(this.connection, sql);
	}

	/**
	 * Return the first statement of a text; the whole text if no other one follows.
	 */
	private String firstStatement(String sql) throws RequestFailure {
		if (sql.isEmpty()) {
			throw new RequestFailure(0, "empty statement");
		}
		if (SqlText.isForbidden(sql)) {
			throw new RequestFailure(Codes.SQLITE_AUTH, "not authorized");
		}
		int end = (sql.indexOf(';') < 0) ? sql.length() : StatementSplitter.endOfFirst(sql);
		return SqlText.skipEmpty(sql.substring(end)).isEmpty() ? sql : sql.substring(0, end);
	}

	/**
	 * Run all statements of a text. Each takes its parameters from the remaining values.
	 */
	void run(String script, @Nullable Object[] values) throws SQLException, RequestFailure {
		String rest = SqlText.skipEmpty(script);
		Object[] left = values;
		do {
			String first = firstStatement(rest);
			try (SqliteStatement statement = new SqliteStatement(this.connection, first)) {
				run(statement, left);
				left = Arrays.copyOfRange(left, Math.min(statement.parameterCount(), left.length), left.length);
			}
			rest = SqlText.skipEmpty(rest.substring(first.length()));
		}
		while (!rest.isEmpty());
	}

	/**
	 * Run a statement that returns no rows.
	 */
	void run(SqliteStatement statement, @Nullable Object[] values) throws SQLException, RequestFailure {
		try {
			if (begin(statement, values)) {
				throw new RequestFailure(Codes.SQLITE_ERROR, "rows yielded when none expected for EXEC request");
			}
		}
		finally {
			end(statement);
		}
	}

	/**
	 * Start a statement, after waiting for the write lock if necessary. {@link #end} must
	 * always follow.
	 * @return whether there is a row
	 */
	boolean begin(SqliteStatement statement, @Nullable Object[] values) throws SQLException, RequestFailure {
		this.client.runs(statement.sql());
		if (statement.isWriting()) {
			this.writeLock.acquire(this.client);
			this.ids.beforeWrite();
		}
		else if (!this.writeLock.isHeldBy(this.client) && !this.reserves) {
			this.client.holds("read");
		}
		this.client.requireNotEnded();
		this.client.is("running");
		this.mark.check();
		this.functions.statementBegins(statement);
		this.running = true;
		return statement.run(values);
	}

	/**
	 * End a statement, and release the write lock unless a transaction is open.
	 */
	void end(SqliteStatement statement) throws SQLException {
		this.running = false;
		statement.reset();
		boolean inTransaction = isInTransaction();
		this.functions.statementEnded(inTransaction);
		if (inTransaction) {
			this.client.is("idle in transaction");
			if (this.writeLock.isHeldBy(this.client)) {
				this.ids.ran(statement.sql(), statement.isWriting(), this.reserves);
			}
			return;
		}
		try {
			this.ids.ended(statement.sql());
		}
		finally {
			this.writeLock.release(this.client);
			showIdle();
		}
	}

	private void showIdle() {
		this.client.holds(this.reserves ? "write" : "none");
		this.client.is(this.reserves ? "stepped aside" : "idle");
	}

	/**
	 * See {@link WriteLock#reserve}.
	 */
	boolean reserve(long token, boolean wanted) {
		boolean before = this.reserves;
		this.reserves = this.writeLock.reserve(this.client, token, wanted);
		if (before && !this.writeLock.isHeldBy(this.client)) {
			showIdle();
		}
		return this.reserves;
	}

	/**
	 * Return the current row of a statement. Like the engine, undo the statement instead
	 * if the protocol would cut off a text.
	 */
	@Nullable Object[] row(SqliteStatement statement) throws SQLException, RequestFailure {
		@Nullable Object[] values = statement.row();
		for (int i = 0; i < values.length; i++) {
			if (values[i] instanceof String text && text.indexOf(0) >= 0) {
				abandon(statement);
				throw new RequestFailure(statement.isWriting() ? RETURNED_TEXT : Codes.SQLITE_ERROR, "[22021] Column "
						+ (i + 1)
						+ " of the result has a text with the character U+0000, which can't be sent as text. Select"
						+ " CAST(x AS BLOB) to get all its bytes"
						+ (statement.isWriting() ? ". The write was rolled back, with its transaction" : ""));
			}
		}
		return values;
	}

	/**
	 * Undo a statement whose rows can't be sent. {@link #end} alone would commit it.
	 */
	void abandon(SqliteStatement statement) {
		interrupt();
		try {
			statement.next();
		}
		catch (SQLException ex) {
			// the interrupt has rolled it back
		}
	}

	/**
	 * Return whether a transaction is open. SQLite rejects another BEGIN in this case.
	 */
	private boolean isInTransaction() throws SQLException {
		try {
			this.connection.getDatabase()._exec("BEGIN");
		}
		catch (SQLException ex) {
			return true;
		}
		this.connection.getDatabase()._exec("COMMIT");
		return false;
	}

	SchemaMark mark() {
		return this.mark;
	}

	long lastInsertId() throws SQLException {
		this.lastInsertId.run();
		try {
			return (Long) this.lastInsertId.row()[0];
		}
		finally {
			this.lastInsertId.reset();
		}
	}

	long changes() throws SQLException {
		return this.connection.getDatabase().changes();
	}

	/**
	 * Interrupt the running statement, if any. Otherwise SQLite would leave its
	 * write-ahead log behind.
	 */
	void interrupt() {
		this.closing.lock();
		try {
			if (this.running && !this.closed) {
				this.connection.getDatabase().interrupt();
			}
		}
		catch (SQLException ex) {
			throw new IllegalStateException("SQLite can't interrupt the statement", ex);
		}
		finally {
			this.closing.unlock();
		}
	}

	/**
	 * Close the database. Rolls back an open transaction.
	 */
	@Override
	public void close() throws SQLException {
		this.closing.lock();
		try (this.connection) {
			this.closed = true;
			if (this.writeLock.isHeldBy(this.client) && isInTransaction()) {
				this.connection.getDatabase()._exec("ROLLBACK");
			}
			this.ids.ended("ROLLBACK");
		}
		finally {
			this.closing.unlock();
			this.writeLock.reserve(this.client, 0, false);
			this.writeLock.release(this.client);
		}
	}

}
