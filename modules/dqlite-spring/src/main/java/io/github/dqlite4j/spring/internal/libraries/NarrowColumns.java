package io.github.dqlite4j.spring.internal.libraries;

import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.spring.internal.libraries.LibraryDatabase.Column;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The columns that a library's script for SQLite or MySQL declares too narrow for what
 * the library writes. SQLite enforces no type, but the driver does. So such a column gets
 * the type that it has in the script for PostgreSQL, once, before the library uses it. A
 * column of any other type is the application's choice, and stays.
 */
enum NarrowColumns {

	SESSIONS(new Change("INTEGER", "BIGINT", List.of("creation_time", "last_access_time", "expiry_time"))),

	CHAT_MEMORY(new Change("INTEGER", "TIMESTAMP", List.of("timestamp")),
			new Change("INTEGER", "BIGINT", List.of("sequence_id"))),

	EVENT_PUBLICATIONS(new Change("VARCHAR(4000)", "TEXT", List.of("serialized_event")),
			new Change("VARCHAR(512)", "TEXT", List.of("listener_id", "event_type"))),

	BATCH_EXECUTIONS(new Change("VARCHAR(100)", "VARCHAR(2500)", List.of("exit_code")),
			new Change("INTEGER", "BIGINT", List.of("commit_count", "read_count", "filter_count", "write_count",
					"read_skip_count", "write_skip_count", "process_skip_count", "rollback_count")));

	private static final Logger logger = LoggerFactory.getLogger(NarrowColumns.class);

	private final List<Change> changes;

	NarrowColumns(Change... changes) {
		this.changes = List.of(changes);
	}

	/**
	 * Widen the columns of a table on dqlite, if it exists. Instances that start together
	 * may each do so, with the same result.
	 */
	void widen(JdbcOperations jdbc, ConnectionOptions options, String table) {
		if (options.verbatim()) {
			return;
		}
		Map<String, Column> columns = LibraryDatabase.columnsOf(jdbc, table);
		List<String> actions = new ArrayList<>();
		for (Change change : this.changes) {
			for (String name : change.columns()) {
				Column column = columns.get(name);
				if (column != null && column.isDeclared(change.narrow())) {
					actions.add("ALTER COLUMN \"" + name + "\" TYPE " + change.wide());
				}
			}
		}
		if (!actions.isEmpty()) {
			execute(jdbc, table, "ALTER TABLE " + table + " " + String.join(", ", actions));
		}
	}

	private static void execute(JdbcOperations jdbc, String table, String sql) {
		ConnectionCallback<Boolean> alter = (connection) -> {
			try (Statement statement = connection.createStatement()) {
				statement.execute(sql);
			}
			// a pool may have auto-commit switched off
			if (!connection.getAutoCommit() && !TransactionSynchronizationManager.isActualTransactionActive()) {
				connection.commit();
			}
			return true;
		};
		try {
			jdbc.execute(alter);
		}
		catch (DataAccessException ex) {
			throw new IllegalStateException("The table " + table + " would refuse values that its library writes, "
					+ "and could not be widened. Start again, or run: " + sql, ex);
		}
		logger.info("Widened the table {} for the values that its library writes: {}", table, sql);
	}

	private record Change(String narrow, String wide, List<String> columns) {
	}

}
