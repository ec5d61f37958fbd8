package io.github.dqlite4j.tool.internal.convert;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.model.ForeignKey;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.tool.cli.Output;
import io.github.dqlite4j.tool.cli.Progress;
import io.github.dqlite4j.versions.Versions;
import io.github.dqlite4j.versions.internal.branches.BranchChanges;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.VirtualTables;

/**
 * Converts one database or branch, in one transaction that has the whole lock.
 * <p>
 * Foreign keys and CHECKs are off meanwhile: a parent changes before its children, and an
 * old row may fail a CHECK on the clock. Both are asked before the commit, because rows
 * may have been written since the {@link Survey}. The application's triggers are dropped
 * first, and created last.
 */
final class Conversion {

	private final Statements database;

	private final Survey survey;

	private final Plan plan;

	private final Progress progress;

	/** The tables and views whose rows or definitions change. */
	private final Set<String> tables;

	Conversion(Connection connection, Survey survey, Progress progress) {
		this.database = new Statements(connection);
		this.survey = survey;
		this.plan = survey.plan();
		this.progress = progress;
		this.tables = this.plan.changedTables();
		this.tables.addAll(survey.spellings().keySet());
	}

	/**
	 * Convert and commit. The caller must close the connection, which rolls back after a
	 * failure, and ends the settings.
	 */
	void run() throws SQLException {
		Connection connection = this.database.connection();
		// has no effect inside a transaction
		this.database.run("PRAGMA foreign_keys = OFF");
		connection.setAutoCommit(false);
		this.progress.showTime("wait for the write lock");
		requirePlannedState();
		this.database.runUnchanged("PRAGMA ignore_check_constraints = ON");
		Map<String, Long> orphans = orphans();
		commitVersion("Changes before dqlite convert");
		dropAttached();
		convertTables();
		createAttached();
		this.progress.showTime("check the result");
		verify(orphans);
		BranchChanges.announceRewrite(new Database(connection));
		commitVersion("Convert old columns and definitions");
		this.progress.showTime("commit");
		connection.commit();
	}

	private void requirePlannedState() throws SQLException {
		// after a change of the leader, the transaction begins in another session
		if (this.database.number("SELECT * FROM pragma_foreign_keys") != 0) {
			throw new SQLException("The leader has changed");
		}
		if (!Schema.read(this.database).equals(this.plan.before())) {
			throw new SQLException("Another client has changed the schema meanwhile");
		}
	}

	/**
	 * A commit of its own lets a merge repeat the conversion for the rows of another
	 * branch. Tables that were never committed stay so.
	 */
	private void commitVersion(String message) throws SQLException {
		if (this.database.connection().isWrapperFor(Versions.class)) {
			this.database.runTranslated("CALL dolt_commit('-a', '--skip-empty', '--author', 'dqlite', '-m', "
					+ Quoting.literal(message) + ")");
		}
	}

	private void dropAttached() throws SQLException {
		for (SchemaObject object : this.plan.before().objects()) {
			if (object.is("trigger") && this.tables.contains(object.table())
					|| object.is("index") && !this.plan.after().has(object)) {
				this.database.run(object.drop());
			}
		}
	}

	private void convertTables() throws SQLException {
		for (TablePlan table : this.plan.tables()) {
			this.progress.showTime("convert " + Output.printable(table.name()));
			List<OldSpelling> spellings = this.survey.spellings().get(table.name());
			if (spellings != null) {
				this.database.run(OldSpelling.update(table.name(), spellings));
			}
			if (table.alteration() != null) {
				this.database.runTranslated(table.alteration());
			}
		}
	}

	/**
	 * Create the indexes and triggers as the rehearsal has stored them. Triggers fire by
	 * their age, so they keep their order.
	 */
	private void createAttached() throws SQLException {
		Schema present = Schema.read(this.database);
		List<SchemaObject> ordered = Stream.concat(
				this.plan.before().objects().stream().flatMap((old) -> Stream.ofNullable(this.plan.after().like(old))),
				this.plan.after().objects().stream())
			.distinct()
			.toList();
		for (SchemaObject object : ordered) {
			if ((object.is("index") || object.is("trigger")) && present.like(object) == null) {
				this.progress.showTime("create " + Output.printable(Definitions.subject(object)));
				this.database.run(object.sql());
			}
		}
		new VirtualTables(new Database(this.database.connection())).rebuildIndexesOf(this.survey.rows()
			.stream()
			.filter(ConvertedRows::changesAnyValue)
			.map((rows) -> rows.table().name())
			.toList());
	}

	/**
	 * Count the rows without a parent, in each table whose keys the conversion can break.
	 */
	private Map<String, Long> orphans() throws SQLException {
		Map<String, Long> orphans = new HashMap<>();
		for (TablePlan table : this.plan.tables()) {
			for (ForeignKey key : new TableDraft(table.name(), table.before().sql()).references()) {
				SchemaObject parent = this.plan.before().like(new SchemaObject("main", "table", key.parent(), "", ""));
				if (parent != null && key.fits(new TableDraft(parent))
						&& (this.tables.contains(table.name()) || this.tables.contains(key.parent()))) {
					orphans.merge(table.name(),
							this.database.number("SELECT count(*)" + key.rows(new TableDraft(parent), false)),
							Long::sum);
				}
			}
		}
		return orphans;
	}

	private void verify(Map<String, Long> formerOrphans) throws SQLException {
		Schema present = Schema.read(this.database);
		for (SchemaObject object : this.plan.after().objects()) {
			if (!present.has(object)) {
				throw new SQLException("The cluster has stored the " + Definitions.subject(object)
						+ " in another way than this tool expects. Use the tool of the cluster's release");
			}
		}
		for (ConvertedRows rows : this.survey.rows()) {
			String table = rows.table().name();
			for (Map.Entry<String, String> check : Obstacles.checks(rows).entrySet()) {
				if (this.database.number("SELECT EXISTS (SELECT 1 FROM main." + Quoting.name(table) + " WHERE NOT "
						+ check.getValue() + ")") > 0) {
					throw new SQLException("The " + check.getKey() + " of " + table + " refuses a row",
							SqlState.CHECK_VIOLATION);
				}
			}
		}
		for (Map.Entry<String, Long> table : orphans().entrySet()) {
			if (table.getValue() > formerOrphans.getOrDefault(table.getKey(), 0L)) {
				throw new SQLException("A row of " + table.getKey() + " would lose its parent",
						SqlState.FOREIGN_KEY_VIOLATION);
			}
		}
	}

}
