package io.github.dqlite4j.node.internal.indexes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.node.internal.transport.NodeSession.RefusedException;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks what SQLite has computed from the rows of one database, and rebuilds the indexes
 * that differ. It never changes a row or a definition. Each index is rebuilt by one
 * statement, so the repair can be interrupted, repeated, and run by several nodes at
 * once.
 */
final class IndexRepair {

	private static final Logger logger = LoggerFactory.getLogger(IndexRepair.class);

	private static final String TABLES = "SELECT name FROM sqlite_schema WHERE type = 'table'";

	/**
	 * Partial indexes, and those on an expression or a virtual generated column.
	 */
	private static final String COMPUTED_INDEXES = """
			SELECT i.name FROM pragma_index_list(?1) i WHERE i.partial OR EXISTS (
				SELECT 1 FROM pragma_index_info(i.name) k
				WHERE k.cid = -2 OR k.cid IN (SELECT cid FROM pragma_table_xinfo(?1) WHERE hidden = 2))""";

	private static final String FULL_TEXT_TABLES = TABLES + " AND sql LIKE 'CREATE VIRTUAL TABLE%USING%fts%'";

	private static final String TABLES_WITH_CHECKS = TABLES + " AND sql LIKE '%CHECK%'";

	private final NodeSession session;

	private final DatabaseName database;

	private boolean sound = true;

	/**
	 * Prepare the repair.
	 * @param session a session with the leader, in which the database is open
	 * @param database the database
	 */
	IndexRepair(NodeSession session, DatabaseName database) {
		this.session = session;
		this.database = database;
	}

	/**
	 * Check all tables, and log what was rebuilt and what can't be mended.
	 * @return whether nothing is left for the operator to mend
	 * @throws IOException if the repair was interrupted and should be repeated
	 */
	boolean run() throws IOException {
		List<String> fullText = this.session.texts(FULL_TEXT_TABLES, Parameters.NONE);
		List<String> withChecks = this.session.texts(TABLES_WITH_CHECKS, Parameters.NONE);
		for (String table : this.session.texts(TABLES, Parameters.NONE)) {
			try {
				if (fullText.contains(table)) {
					repairFullText(table);
				}
				else {
					repairIndexes(table);
				}
				if (withChecks.contains(table)) {
					checkRows(table);
				}
			}
			catch (RefusedException ex) {
				requireAboutStatement(ex);
				report("The table '{}' of the database '{}' can't be checked after a change of SQLite's version: {}."
						+ " Queries may miss its rows. Correct the rows that cause this error, and run REINDEX", table,
						ex.getMessage());
			}
		}
		return this.sound;
	}

	private void repairIndexes(String table) throws IOException {
		List<String> indexes = this.session.texts(COMPUTED_INDEXES, Parameters.of(table));
		if (indexes.isEmpty() || problems("integrity_check", table).isEmpty()) {
			return;
		}
		// the list of problems is cut off, so it may not name every index
		for (String index : indexes) {
			rebuild(index, "REINDEX main." + quote(index));
		}
	}

	private void repairFullText(String table) throws IOException {
		if (!problems("quick_check", table).isEmpty()) {
			rebuild(table, "INSERT INTO " + quote(table) + " (" + quote(table) + ") VALUES ('rebuild')");
		}
	}

	private void rebuild(String index, String statement) throws IOException {
		try {
			this.session.ask(Request.execute(statement, Parameters.NONE), Response.Result.class);
			logger.info("Rebuilt the index '{}' of the database '{}', because this version of SQLite computes"
					+ " other entries for its table", index, this.database);
		}
		catch (RefusedException ex) {
			requireAboutStatement(ex);
			report("The index '{}' of the database '{}' was computed by another version of SQLite and can't be"
					+ " rebuilt: {}. Queries that use it may miss rows. Find the rows at fault with NOT INDEXED after"
					+ " the name of the table, correct them, and run REINDEX", index, ex.getMessage());
		}
	}

	private void checkRows(String table) throws IOException {
		List<String> problems = problems("quick_check", table);
		if (!problems.isEmpty()) {
			report("The table '{}' of the database '{}' has rows that this version of SQLite rejects: {}. Correct the"
					+ " rows or the constraint: until then, a backup of the database can't be restored", table,
					problems.get(0));
		}
	}

	private List<String> problems(String check, String table) throws IOException {
		List<String> lines = new ArrayList<>(
				this.session.texts("PRAGMA main." + check + "(" + quote(table) + ")", Parameters.NONE));
		lines.remove("ok");
		return lines;
	}

	private static void requireAboutStatement(RefusedException ex) throws RefusedException {
		if (!ex.isAboutStatement()) {
			throw ex;
		}
	}

	private void report(String message, String name, @Nullable String reason) {
		this.sound = false;
		logger.error(message, name, this.database, reason);
	}

	private static String quote(String name) {
		return '"' + name.replace("\"", "\"\"") + '"';
	}

}
