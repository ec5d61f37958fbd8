package io.github.dqlite4j.r2dbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.SqlState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open rows of a result. Only the thread of the connection uses them.
 */
final class Cursor {

	private static final Logger logger = LoggerFactory.getLogger(Cursor.class);

	/**
	 * How long unwanted rows are received to keep their transaction.
	 */
	private static final Duration GRACE = Duration.ofSeconds(30);

	private final Link link;

	private final Statement statement;

	private final ResultSet rows;

	private final String sql;

	private final boolean changedRows;

	private final List<Cursor> ofStatement;

	private final Cancellation cancellation;

	private final DqliteRowMetadata metadata;

	private boolean closed;

	/**
	 * Open a cursor.
	 * @param changedRows whether the statement has changed the rows that it returns
	 * @param ofStatement the open cursors of the statement; the last one closes it
	 */
	Cursor(Link link, Statement statement, ResultSet rows, String sql, boolean changedRows, List<Cursor> ofStatement)
			throws SQLException {
		this.link = link;
		this.statement = statement;
		this.rows = rows;
		this.sql = sql;
		this.changedRows = changedRows;
		this.ofStatement = ofStatement;
		this.cancellation = new Cancellation(link, GRACE);
		this.metadata = DqliteRowMetadata.of(rows.getMetaData());
		ofStatement.add(this);
		link.opened(this);
	}

	Worker worker() {
		return this.link.worker();
	}

	Cancellation cancellation() {
		return this.cancellation;
	}

	String sql() {
		return this.sql;
	}

	boolean hasChangedRows() {
		return this.changedRows;
	}

	boolean next() throws SQLException {
		requireOpen();
		this.cancellation.enter(this.statement);
		try {
			if (this.cancellation.isRequested()) {
				this.cancellation.request();
			}
			return this.rows.next();
		}
		finally {
			this.cancellation.leave();
		}
	}

	DqliteRow row() throws SQLException {
		requireOpen();
		return new DqliteRow(this.rows, this.metadata, this.sql);
	}

	private void requireOpen() throws SQLException {
		if (this.closed) {
			throw new SQLNonTransientException("The connection was closed or released before all rows were read: "
					+ "consume each result while its connection is in use", SqlState.INVALID_CURSOR_STATE);
		}
	}

	/**
	 * End the statement on the node if it is still sending rows.
	 */
	void interrupt() {
		try {
			this.statement.cancel();
		}
		catch (SQLException ex) {
			logger.debug("The statement has ended before it was cancelled: {}", ex.getMessage());
		}
	}

	/**
	 * Close before the last row. In a transaction, the rest is received and dropped.
	 */
	void discard() {
		if (this.closed) {
			return;
		}
		if (!this.link.hasTransactionToKeep()) {
			interrupt();
			closeQuietly();
			return;
		}
		this.cancellation.enter(this.statement);
		try {
			this.cancellation.request();
			closeQuietly();
		}
		finally {
			this.cancellation.leave();
		}
	}

	private void closeQuietly() {
		try {
			close();
		}
		catch (SQLException ex) {
			failedInSilence(ex);
		}
	}

	/**
	 * Note a failure that the subscriber does not get, because it has cancelled.
	 */
	void failedInSilence(Throwable failure) {
		this.link.transactions().failedInSilence(failure);
		logger.debug("The rest of a result was not received: {}", failure.getMessage());
	}

	void close() throws SQLException {
		this.closed = true;
		this.link.closed(this);
		this.ofStatement.remove(this);
		try {
			this.rows.close();
		}
		finally {
			if (this.ofStatement.isEmpty()) {
				this.statement.close();
			}
		}
	}

}
