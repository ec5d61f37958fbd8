package io.github.dqlite4j.node.internal.salvage;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;

/**
 * Keeps the versions of a salvaged database from giving wrong rows. An earlier state of a
 * table is its present rows with the old ones put back, so a loss of either spoils all
 * its states. Its history gets the number -1, which every release of the versions refuses
 * to read. They delete its remains, and begin a new one with the next commit.
 *
 * @param session has the database open
 * @param outcome names the tables that have lost rows, and receives the consequences
 */
record LostHistory(NodeSession session, Outcome outcome) {

	/**
	 * The tables that describe all commits.
	 */
	private static final List<String> OF_COMMITS = List.of("vc_point", "vc_commit", "vc_schema", "vc_renamed",
			"vc_alteration", "vc_origin", "vc_merged", "vc_merged_table");

	/**
	 * Selects nothing without versions. They are known by any of several definitions,
	 * because some may be lost.
	 */
	private static final String NAMES = """
			SELECT name FROM sqlite_schema WHERE name GLOB 'vc_*'
			AND EXISTS (SELECT 1 FROM sqlite_schema WHERE instr(sql, 'vc_point (gen ') OR instr(sql, ' FROM vc_point '))""";

	/**
	 * The histories that need a table. One that is not attached to its table has copies
	 * of all rows.
	 */
	private static final String HISTORIES_OF_TABLE = """
			SELECT CAST(history AS TEXT), name FROM vc_live WHERE history > 0 AND name = ?1
			UNION SELECT CAST(history AS TEXT), name FROM vc_schema
			WHERE history > 0 AND ?1 IN ('vc_d_' || history, 'vc_h_' || history, 'vc_m_' || history)""";

	/**
	 * Drops the triggers of the histories that match a pattern, and the views that show
	 * them to any client.
	 */
	private static final String DROPS = """
			SELECT format('DROP %s "%w"', type, name) FROM sqlite_schema
			WHERE type = 'trigger' AND name GLOB 'vc_' || ?1 || '_[duvbi]' AND instr(sql, ' INTO vc_d_')
			OR type = 'view' AND sql GLOB 'CREATE VIEW "dolt_*" AS* vc_[hs]_' || ?1 || ' *'""";

	private static final List<String> FIRST_COMMIT = List.of("""
			INSERT INTO vc_commit VALUES (lower(hex(randomblob(16))), NULL, NULL, 0, 'dqlite', '',
			strftime('%Y-%m-%d %H:%M:%S.000000000Z'), 'Begin again after damage')""",
			"INSERT INTO vc_point SELECT 0, hash, 1, date FROM vc_commit");

	/**
	 * Discard what is no longer right, if the database has versions.
	 */
	void discard() throws IOException {
		List<String> harmed = this.outcome.tables();
		List<String> existing = this.session.texts(NAMES, Parameters.NONE);
		if (existing.isEmpty()) {
			return;
		}
		if (harmed.contains(Outcome.SCHEMA) || harmed.stream().anyMatch(OF_COMMITS::contains)) {
			beginAgain(existing);
			return;
		}
		Set<String> names = new TreeSet<>();
		for (String table : harmed) {
			for (List<String> history : this.session.rows(HISTORIES_OF_TABLE, Parameters.of(table))) {
				detach(history.get(0));
				execute("UPDATE vc_schema SET history = -1 WHERE history = " + history.get(0));
				names.add(history.get(1));
			}
		}
		if (!names.isEmpty()) {
			this.outcome.remark("the history of " + String.join(", ", names) + " is lost. Put back the rows that you"
					+ " can, and call dolt_commit to begin a new one. See docs/recovery.md.");
		}
	}

	private void beginAgain(List<String> existing) throws IOException {
		detach("[0-9]*");
		for (String table : OF_COMMITS) {
			if (existing.contains(table)) {
				execute("DELETE FROM " + table);
			}
		}
		if (existing.containsAll(List.of("vc_commit", "vc_point"))) {
			for (String statement : FIRST_COMMIT) {
				execute(statement);
			}
		}
		this.outcome.remark("the versions have lost their own rows or definitions, so all commits are gone. Call"
				+ " dolt_commit('-Am', ...) to begin again, or restore a backup. See docs/recovery.md.");
	}

	private void detach(String histories) throws IOException {
		for (String drop : this.session.texts(DROPS, Parameters.of(histories))) {
			execute(drop);
		}
	}

	private void execute(String sql) throws IOException {
		this.session.ask(Request.execute(sql, Parameters.NONE), Response.Result.class);
	}

}
