package io.github.dqlite4j.tool.backup;

import java.io.Closeable;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.internal.DataUsage;
import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.FailureOutcome;
import io.github.dqlite4j.jdbc.internal.schema.EngineNames;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.metadata.CatalogConnection;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.tool.cli.CommandFailure;

/**
 * The database to restore into, in many transactions. While the restore is unfinished,
 * the database contains a journal table that counts the transactions. After a failover,
 * the count shows whether a transaction in doubt was applied or must be repeated. All
 * statements run verbatim, so that values and definitions arrive as they are in the file.
 */
final class RestoreTarget implements Closeable {

	/**
	 * Exists while a restore is unfinished.
	 */
	static final String JOURNAL = "dqlite_unfinished_restore";

	private static final Logger logger = LoggerFactory.getLogger(RestoreTarget.class);

	private static final Duration PATIENCE = Duration.ofMinutes(1);

	private final DataSource dataSource;

	private @Nullable Connection connection;

	private long step;

	RestoreTarget(DataSource dataSource) {
		this.dataSource = dataSource;
	}

	/**
	 * Return another database of the cluster that options name.
	 */
	static RestoreTarget of(ConnectionOptions options, DatabaseName database) {
		return new RestoreTarget(new DqliteDataSource(options.toBuilder().database(database.value()).build()));
	}

	/**
	 * Check for an unfinished restore.
	 * @return its source, or {@code null} if there is none
	 */
	@Nullable String unfinished() throws SQLException {
		if (!journalExists()) {
			return null;
		}
		List<String> sources = texts("SELECT source FROM " + JOURNAL);
		return sources.isEmpty() ? "an unknown file" : sources.get(0);
	}

	/**
	 * Return the names of all objects in the schema, except for the journal and internal
	 * tables.
	 * @param type {@code table}, {@code view}, {@code trigger} or {@code %} for all
	 */
	List<String> names(String type) throws SQLException {
		return texts("SELECT name FROM sqlite_schema WHERE type LIKE '" + type + "' AND name <> '" + JOURNAL
				+ "' AND name <> '" + EventTable.NAME
				+ "' AND name NOT LIKE 'sqlite\\_%' ESCAPE '\\' ORDER BY rowid DESC");
	}

	/**
	 * Return the statement that has created a table.
	 */
	String definition(String table) throws SQLException {
		return String.join("", texts("SELECT sql FROM sqlite_schema WHERE type = 'table' AND name = "
				+ Quoting.literal(table) + " COLLATE NOCASE"));
	}

	/**
	 * Return whether every member of the cluster can run a definition that calls our
	 * functions.
	 */
	boolean hasForms() throws SQLException {
		return connect().unwrap(CatalogConnection.class).allHaveForms();
	}

	/**
	 * Refuse a file with a definition that a member of the cluster could not run.
	 */
	void requireEngineFor(SourceFile file) throws SQLException {
		for (SchemaObject object : file.objects()) {
			String needed = EngineNames.firstStoredBy(object.sql());
			if (needed != null) {
				if (!hasForms()) {
					throw new CommandFailure("Nothing was restored: '" + object.name() + "' in " + file.path()
							+ " needs " + needed
							+ ", which not every member of the cluster is known to have. Run all of them with the"
							+ " engine of this release, and finish a rolling upgrade first.");
				}
				return;
			}
		}
	}

	/**
	 * Create the journal.
	 * @param source the source of the restore
	 */
	void begin(String source) throws SQLException {
		if (journalExists()) {
			this.step = number("SELECT max(step) FROM " + JOURNAL);
			return;
		}
		Patience patience = new Patience();
		while (!journalExists()) {
			attempt(patience, () -> {
				Connection current = connect();
				current.setAutoCommit(false);
				execute(current, "CREATE TABLE " + JOURNAL + " (source TEXT NOT NULL, started TEXT NOT NULL,"
						+ " step INTEGER NOT NULL)");
				try (var insert = prepare(current, "INSERT INTO " + JOURNAL + " VALUES (?, datetime('now'), 0)")) {
					insert.setString(1, source);
					insert.executeUpdate();
				}
				current.commit();
			});
		}
	}

	/**
	 * Run a transaction exactly once, even if the leader changes.
	 * @param work the content of the transaction; called again if it was not applied
	 */
	void inTransaction(Work work) throws SQLException {
		Patience patience = new Patience();
		long next = this.step + 1;
		while (this.step < next) {
			attempt(patience, () -> {
				if (number("SELECT max(step) FROM " + JOURNAL) == next) {
					// applied by an attempt whose response was lost
					this.step = next;
					return;
				}
				Connection current = connect();
				// has no effect inside a transaction, and ends with the session
				execute(current, "PRAGMA foreign_keys = OFF");
				current.setAutoCommit(false);
				// after a write, the driver can't continue in another session
				execute(current, "DELETE FROM " + JOURNAL + " WHERE 0");
				// the rows of a full database may take more pages than before
				execute(current, DataUsage.MAINTENANCE);
				execute(current, "UPDATE " + JOURNAL + " SET step = " + next);
				work.run(current);
				current.commit();
				this.step = next;
			});
		}
	}

	/**
	 * Run work that may be applied twice, and so needs no journal. It is repeated if the
	 * leader changes.
	 */
	<T> T repeatable(Repeatable<T> work) throws SQLException {
		Patience patience = new Patience();
		List<T> result = new ArrayList<>();
		while (result.isEmpty()) {
			attempt(patience, () -> result.add(work.run(connect())));
		}
		return result.get(0);
	}

	/**
	 * Run statements in one transaction.
	 */
	void run(List<String> statements) throws SQLException {
		inTransaction((connection) -> {
			for (String statement : statements) {
				execute(connection, statement);
			}
		});
	}

	/**
	 * Drop the journal, because the restore is complete.
	 */
	void finish() throws SQLException {
		clearEvents();
		Patience patience = new Patience();
		while (journalExists()) {
			attempt(patience, () -> execute(connect(), "DROP TABLE " + JOURNAL));
		}
	}

	/**
	 * Tell running applications that their data was restored, so that they clear their
	 * caches.
	 */
	void clearEvents() throws SQLException {
		Patience patience = new Patience();
		AtomicBoolean cleared = new AtomicBoolean(definition(EventTable.NAME).isEmpty());
		while (!cleared.get()) {
			attempt(patience, () -> {
				execute(connect(), EventTable.CLEAR);
				cleared.set(true);
			});
		}
	}

	/**
	 * Free the memory of a database that was cleared.
	 */
	void shrink() throws SQLException {
		attempt(new Patience(), () -> execute(connect(), "VACUUM"));
	}

	private void attempt(Patience patience, Attempt attempt) throws SQLException {
		try {
			attempt.run();
		}
		catch (SQLException ex) {
			// the failed work may have left settings in the session
			disconnect();
			FailureOutcome outcome = FailureOutcome.of(ex);
			boolean repeatable = outcome.isNotApplied() || outcome.isInDoubt();
			if (!repeatable || patience.isOver()) {
				throw ex;
			}
			logger.info("Repeating a transaction of the restore: {}", ex.getMessage());
		}
		finally {
			endTransaction();
		}
	}

	private void endTransaction() throws SQLException {
		Connection current = this.connection;
		if (current == null || current.getAutoCommit()) {
			return;
		}
		try {
			current.rollback();
			current.setAutoCommit(true);
		}
		catch (SQLException ex) {
			logger.debug("Closing a connection after a failed transaction", ex);
			disconnect();
		}
	}

	private boolean journalExists() throws SQLException {
		return number("SELECT count(*) FROM sqlite_schema WHERE name = '" + JOURNAL + "'") > 0;
	}

	long number(String sql) throws SQLException {
		return Long.parseLong(texts(sql).get(0));
	}

	/**
	 * Run a query outside of a transaction.
	 * @return the first column of all rows, {@code 0} for NULL
	 */
	List<String> texts(String sql) throws SQLException {
		List<String> texts = new ArrayList<>();
		try (Statement statement = connect().createStatement();
				ResultSet rows = statement.executeQuery(SqlParser.asStored(sql))) {
			while (rows.next()) {
				String text = rows.getString(1);
				texts.add((text != null) ? text : "0");
			}
		}
		return texts;
	}

	static void execute(Connection connection, String sql) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.execute(SqlParser.asStored(sql));
		}
	}

	static PreparedStatement prepare(Connection connection, String sql) throws SQLException {
		return connection.prepareStatement(SqlParser.asStored(sql));
	}

	/**
	 * Change a setting of the session, also one that the driver refuses to applications.
	 * @param setting what follows PRAGMA
	 */
	static void set(Connection connection, String setting) throws SQLException {
		try (PreparedStatement pragma = connection.unwrap(CatalogConnection.class)
			.prepareCatalogQuery("PRAGMA " + setting, 0)) {
			pragma.execute();
		}
	}

	private Connection connect() throws SQLException {
		Connection current = this.connection;
		if (current == null) {
			current = this.dataSource.getConnection();
			this.connection = current;
		}
		return current;
	}

	/**
	 * End the session. The next statement opens a new one.
	 */
	void disconnect() throws SQLException {
		Connection current = this.connection;
		this.connection = null;
		if (current != null) {
			current.close();
		}
	}

	@Override
	public void close() throws IOException {
		try {
			disconnect();
		}
		catch (SQLException ex) {
			throw new IOException("The connection to the cluster can't be closed", ex);
		}
	}

	/**
	 * The time for repeating work. It begins with the first failure, because the work
	 * itself may take longer.
	 */
	private static final class Patience {

		private @Nullable Deadline deadline;

		boolean isOver() {
			if (this.deadline == null) {
				this.deadline = Deadline.within(PATIENCE);
			}
			return this.deadline.isOver();
		}

	}

	/**
	 * The content of a transaction.
	 */
	@FunctionalInterface
	interface Work {

		void run(Connection connection) throws SQLException;

	}

	@FunctionalInterface
	interface Repeatable<T> {

		T run(Connection connection) throws SQLException;

	}

	@FunctionalInterface
	private interface Attempt {

		void run() throws SQLException;

	}

}
