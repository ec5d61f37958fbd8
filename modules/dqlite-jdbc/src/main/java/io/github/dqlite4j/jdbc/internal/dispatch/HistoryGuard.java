package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.internal.catalog.VersionQueries;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.changes.HistoryHazard;
import io.github.dqlite4j.jdbc.internal.execution.Action;
import io.github.dqlite4j.jdbc.internal.execution.Atomically;
import io.github.dqlite4j.jdbc.internal.execution.StatementExecutor;
import io.github.dqlite4j.jdbc.internal.schema.EnumColumn;
import io.github.dqlite4j.jdbc.internal.schema.SystemTables;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the statements that would destroy or falsify the history of versions.
 * <p>
 * An earlier state of a table is its present rows, corrected by what the triggers of the
 * history have stored. So any client may change rows, and add or rename things. But a
 * {@link HistoryHazard} takes rows or values past the triggers, and is only safe if the
 * hook of the versions runs it. Only such a statement costs a query, which asks whether
 * the database has versions.
 */
final class HistoryGuard {

	private static final String REMEDY = ". Use a connection with versions=true, which needs dqlite-versions on the class"
			+ " path. In Spring Boot, set spring.datasource.dqlite.versions.enabled=true";

	private static final String TABLES = VersionQueries.tables(SystemTables.CONDITION);

	private final Runner runner;

	private boolean ofVersions;

	HistoryGuard(Runner runner) {
		this.runner = runner;
	}

	/**
	 * Note that the statements without a hook are those that the versions send
	 * themselves.
	 */
	void belongsToVersions() {
		this.ofVersions = true;
	}

	/**
	 * Return what has to be checked before a statement runs, or {@code null}. What is
	 * sent as stored is the product's own work, such as a restore.
	 */
	@Nullable HistoryHazard hazardOf(SqlStatement statement, Call call) throws SQLException {
		HistoryHazard hazard = HistoryHazard.of(statement);
		if (hazard == null || call.isStep() || statement.has(SqlStatement.Trait.AS_STORED)
				|| this.ofVersions && (call.hook() == null || hazard.isSafeWithVersions())
				|| SchemaStatements.hasNoEffect(statement)) {
			return null;
		}
		StatementExecutor executor = this.runner.executor();
		boolean mayWrite = !executor.isReadOnly() && !this.runner.sessions().cluster().isReader();
		return (mayWrite && !rows(call.deadline(), VersionQueries.HAS_VERSIONS).isEmpty()) ? hazard : null;
	}

	/**
	 * Run a statement unless it harms a history. The check locks as a definition does, or
	 * a table could get its first commit while the statement waits for that.
	 */
	Result run(HistoryHazard hazard, SqlStatement statement, Deadline deadline, Action<Result> action)
			throws SQLException {
		StatementExecutor executor = this.runner.executor();
		Action<Result> checked = () -> {
			check(hazard, statement, deadline);
			return action.run();
		};
		return (!statement.fitsInTransaction() || executor.transaction().rowLocks().sparesDefinitions()) ? checked.run()
				: Atomically.writing(executor, statement, true, deadline, checked);
	}

	private void check(HistoryHazard hazard, SqlStatement statement, Deadline deadline) throws SQLException {
		List<String> tables = harmedTables(hazard, deadline);
		if (tables.isEmpty() || new IdleDefinitions(this.runner.executor(), deadline)
			.include(StatementParser.read(statement.sql()).tree())) {
			return;
		}
		String table = tables.get(0);
		throw SqlExceptions.state(switch (hazard.subject()) {
			case TABLE, TYPE -> "Nothing was changed: " + table + " has versions or belongs to them, and this statement"
					+ " could destroy or falsify their history" + REMEDY;
			case TRIGGER -> "Nothing was changed: the trigger keeps the history of " + table
					+ ". To give up that history, run CALL dolt_rm('--cached', '" + table + "') with versions=true";
			case TEMPORARY_TRIGGER ->
				"Nothing was changed: a temporary trigger AFTER INSERT could falsify the history of " + table
						+ ". Create it without TEMP, on a connection with versions=true";
			case ROW_IDS -> "VACUUM would mix up the history of " + tables
					+ ", which have no primary key: add one, or exclude the tables with dolt_ignore";
		}, SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
	}

	private List<String> harmedTables(HistoryHazard hazard, Deadline deadline) throws SQLException {
		List<List<String>> harmed = switch (hazard.subject()) {
			case TABLE,
					TEMPORARY_TRIGGER ->
				rows(deadline, TABLES).stream()
					.filter((table) -> !table.get(0).equals(EventTable.NAME))
					.filter((table) -> hazard.namesLasting(table.get(0), table.get(1).equals("1")))
					.toList();
			case TYPE -> rows(deadline, VersionQueries.COLUMN_TYPES).stream()
				.filter((column) -> hazard.names(EnumColumn.name(column.get(1))))
				.toList();
			case TRIGGER -> rows(deadline, VersionQueries.TRIGGERS).stream()
				.filter((trigger) -> hazard.names(trigger.get(1)))
				.toList();
			case ROW_IDS -> rows(deadline, VersionQueries.TABLES_WITHOUT_KEY);
		};
		return harmed.stream().map((row) -> row.get(0)).toList();
	}

	private List<List<String>> rows(Deadline deadline, String query) throws SQLException {
		return SchemaStatements.rows(this.runner.executor(), deadline, query);
	}

}
