package io.github.dqlite4j.tool.backup;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.tool.backup.internal.RowBatches;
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

	/**
	 * A batch of rows is one transaction. That is one entry of the replicated log, and
	 * blocks others while it is sent.
	 */
	private static final long BATCH_BYTES = 4L * 1024 * 1024;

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
		try (RowBatches<SourceRow> batches = batchesOf(this.source, this.table)) {
			batches.forEach((rows) -> {
				write(rows);
				progress.accept(rows.size());
			});
		}
		if (this.caseSensitiveLike || this.ignoresChecks) {
			// turning case_sensitive_like off does not undo all of its effects
			this.target.disconnect();
		}
	}

	/**
	 * Begin to read the rows of a table.
	 */
	static RowBatches<SourceRow> batchesOf(SourceFile source, SourceTable table) throws SQLException {
		boolean utf8 = source.isUtf8();
		return new RowBatches<>(source.connection(), table.selectSql(), utf8, BATCH_BYTES,
				(values) -> SourceRow.of(values, utf8));
	}

	private void write(List<SourceRow> rows) throws SQLException {
		try {
			this.target.inTransaction((connection) -> insert(connection, rows));
		}
		catch (SQLException ex) {
			if (SqlState.CHECK_VIOLATION.equals(ex.getSQLState()) && !this.ignoresChecks
					&& !this.source.convertsDates()) {
				this.violations.accept("Rows of the table '" + this.table.name()
						+ "' violate a CHECK constraint as SQLite evaluates it now.");
				this.ignoresChecks = true;
				write(rows);
			}
			else if (TOO_LARGE.equals(ex.getSQLState()) && rows.size() > 1) {
				write(rows.subList(0, rows.size() / 2));
				write(rows.subList(rows.size() / 2, rows.size()));
			}
			else {
				throw ex;
			}
		}
	}

	private void insert(Connection connection, List<SourceRow> rows) throws SQLException {
		if (this.ignoresChecks) {
			RestoreTarget.set(connection, "ignore_check_constraints = ON");
		}
		if (this.caseSensitiveLike) {
			RestoreTarget.set(connection, "case_sensitive_like = ON");
		}
		if (this.relaxed == null) {
			RowInserts.write(connection, this.table, rows);
			return;
		}
		// both changes are in this transaction, so no other connection sees the first
		String definition = definition(connection);
		define(connection, this.relaxed.relax(definition));
		RowInserts.write(connection, this.table, rows);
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
