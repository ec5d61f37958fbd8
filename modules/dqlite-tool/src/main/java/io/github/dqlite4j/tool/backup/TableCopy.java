package io.github.dqlite4j.tool.backup;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * Copies the rows of one table as they are stored, also if the same INSERT would now fail
 * or compute other values.
 */
final class TableCopy {

	/**
	 * A node refuses a transaction or a statement as too large.
	 */
	static final String TOO_LARGE = SqlState.DISK_FULL;

	/**
	 * An index on a larger table could be a larger transaction than a batch of rows.
	 */
	private static final long LARGE_TABLE = 4L * 1024 * 1024;

	private final SourceFile source;

	private final RestoreTarget target;

	private final SourceTable table;

	private final boolean caseSensitiveLike;

	private final @Nullable RelaxedTable relaxed;

	private final Consumer<String> violations;

	private boolean ignoresChecks;

	/**
	 * Look at a table of the file.
	 * @param violations receives a sentence before rows are written that violate a CHECK,
	 * and may prevent this with an exception. The check of the file does not find them,
	 * because SQLite ignores these constraints when it only reads a file
	 */
	TableCopy(SourceFile source, RestoreTarget target, SchemaObject object, Consumer<String> violations)
			throws SQLException {
		this.violations = violations;
		this.source = source;
		this.target = target;
		this.caseSensitiveLike = source.needsCaseSensitiveLike(object.name());
		// converted values are new ones, for which the definition of the table holds
		this.relaxed = (source.convertsDates() || this.caseSensitiveLike) ? null
				: RelaxedTable.ifNeeded(source, object);
		SourceTable plain = source.table(object);
		this.table = (this.relaxed != null) ? plain.with(this.relaxed.storedColumns()) : plain;
	}

	SourceTable table() {
		return this.table;
	}

	/**
	 * Return whether the indexes must exist before the rows are copied.
	 */
	boolean needsIndexesFirst() {
		return this.caseSensitiveLike;
	}

	/**
	 * Return whether the indexes must exist before the rows are copied, if transactions
	 * have to be small.
	 */
	boolean hasLargeIndexes() throws SQLException {
		if (this.relaxed != null && !this.relaxed.failingColumns().isEmpty()) {
			// these columns are NULL while the rows are written
			return false;
		}
		return this.source.size(this.table.name()) > LARGE_TABLE;
	}

	/**
	 * Copy the rows.
	 * @param progress receives the number of rows of each batch that was written
	 */
	void run(LongConsumer progress) throws SQLException {
		if (this.table.shadow()) {
			this.target.inTransaction((connection) -> RestoreTarget.execute(connection,
					"DELETE FROM " + Quoting.name(this.table.name())));
		}
		RowBatchBuffer buffer = new RowBatchBuffer(this.table, this.source.isUtf8());
		try (Statement statement = this.source.connection().createStatement();
				ResultSet rows = statement.executeQuery(this.table.selectSql())) {
			boolean more = rows.next();
			while (more) {
				buffer.add(rows);
				more = rows.next();
				if (buffer.isFull() || !more) {
					write(buffer, 0, buffer.size());
					progress.accept(buffer.size());
					buffer.clear();
				}
			}
		}
		if (this.caseSensitiveLike || this.ignoresChecks) {
			// turning case_sensitive_like off does not undo all of its effects
			this.target.disconnect();
		}
	}

	private void write(RowBatchBuffer buffer, int from, int to) throws SQLException {
		try {
			this.target.inTransaction((connection) -> insert(connection, buffer, from, to));
		}
		catch (SQLException ex) {
			if (SqlState.CHECK_VIOLATION.equals(ex.getSQLState()) && !this.ignoresChecks
					&& !this.source.convertsDates()) {
				this.violations.accept("Rows of the table '" + this.table.name()
						+ "' violate a CHECK constraint as SQLite evaluates it now.");
				this.ignoresChecks = true;
				write(buffer, from, to);
			}
			else if (TOO_LARGE.equals(ex.getSQLState()) && to - from > 1) {
				write(buffer, from, (from + to) / 2);
				write(buffer, (from + to) / 2, to);
			}
			else {
				throw ex;
			}
		}
	}

	private void insert(Connection connection, RowBatchBuffer buffer, int from, int to) throws SQLException {
		if (this.ignoresChecks) {
			RestoreTarget.set(connection, "ignore_check_constraints = ON");
		}
		if (this.caseSensitiveLike) {
			RestoreTarget.set(connection, "case_sensitive_like = ON");
		}
		if (this.relaxed == null) {
			buffer.writeTo(connection, from, to);
			return;
		}
		// both changes are in this transaction, so no other connection sees the first
		String definition = definition(connection);
		define(connection, this.relaxed.relax(definition));
		buffer.writeTo(connection, from, to);
		define(connection, definition);
	}

	/**
	 * The driver may have renamed types, so this is not the text in the file.
	 */
	private String definition(Connection connection) throws SQLException {
		try (PreparedStatement query = RestoreTarget.prepare(connection,
				"SELECT sql FROM sqlite_schema WHERE type = 'table' AND name = ?")) {
			query.setString(1, this.table.name());
			try (ResultSet row = query.executeQuery()) {
				row.next();
				return row.getString(1);
			}
		}
	}

	private void define(Connection connection, String sql) throws SQLException {
		RestoreTarget.set(connection, "writable_schema = ON");
		try (PreparedStatement update = RestoreTarget.prepare(connection,
				"UPDATE sqlite_schema SET sql = ? WHERE type = 'table' AND name = ?")) {
			update.setString(1, sql);
			update.setString(2, this.table.name());
			update.executeUpdate();
		}
		RestoreTarget.set(connection, "writable_schema = RESET");
	}

}
