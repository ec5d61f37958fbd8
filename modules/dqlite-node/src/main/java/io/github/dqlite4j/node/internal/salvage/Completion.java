package io.github.dqlite4j.node.internal.salvage;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.backup.internal.VersionDatabases;
import io.github.dqlite4j.node.internal.salvage.Outcome.Loss;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.node.internal.transport.NodeSession.RefusedException;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;

/**
 * Has the engine compute what follows from the rows of a salvaged database, and check the
 * result. Only the engine has the functions and collations that indexes may use.
 */
public final class Completion {

	private static final String SCRATCH = "dqlite_salvage";

	/**
	 * SQLite creates these indexes from the statement of their table, and finds their
	 * roots in rows of their own.
	 */
	private static final String INDEXES_WITHOUT_ROW = """
			SELECT i.name, t.name FROM sqlite_schema t, pragma_index_list(t.name) i
			WHERE t.type = 'table' AND t.rootpage > 0 AND i.name NOT IN (SELECT name FROM sqlite_schema)
			AND NOT (i.origin = 'pk' AND (SELECT wr FROM pragma_table_list(t.name)))""";

	private static final String FULL_TEXT_TABLES = "SELECT name, sql FROM sqlite_schema"
			+ " WHERE sql LIKE 'CREATE VIRTUAL TABLE%USING%fts%'";

	private static final String REFERRING_TABLES = """
			SELECT DISTINCT t.name FROM sqlite_schema t, pragma_foreign_key_list(t.name) k
			WHERE t.type = 'table' AND t.rootpage > 0 AND k."table" = ? COLLATE NOCASE ORDER BY 1""";

	/** The tables of FTS3 to FTS5 that follow from the content. */
	private static final List<String> FULL_TEXT_PARTS = List.of("_data", "_idx", "_docsize", "_config", "_segments",
			"_segdir", "_stat");

	private static final Pattern CONTENTLESS = Pattern.compile("(?i)content\\s*=\\s*(''|\"\")");

	private static final int MOST_FINDINGS = 5;

	private final NodeSession session;

	private final Outcome outcome;

	/**
	 * Prepare the completion.
	 * @param session a session in which the database is open
	 * @param outcome says what is to do, and receives what is found
	 */
	public Completion(NodeSession session, Outcome outcome) {
		this.session = session;
		this.outcome = outcome;
	}

	/**
	 * Complete the database.
	 * @throws RefusedException if its rows or definitions contradict each other
	 */
	public void run() throws IOException {
		Set<String> tables = new TreeSet<>(this.outcome.withEmptyIndexes());
		if (this.outcome.tables().contains(Outcome.SCHEMA)) {
			completeSchema(tables);
		}
		for (String table : tables) {
			// this also sorts a table WITHOUT ROWID, which is the index of its key
			execute("REINDEX main." + quote(table));
		}
		for (List<String> table : this.session.rows(FULL_TEXT_TABLES, Parameters.NONE)) {
			rebuildFullText(table.get(0), table.get(1));
		}
		for (String table : this.outcome.tables()) {
			List<String> referring = this.session.texts(REFERRING_TABLES, Parameters.of(table));
			if (!referring.isEmpty()) {
				this.outcome.remark("foreign keys of " + String.join(", ", referring) + " may refer to lost rows of "
						+ table + ". PRAGMA foreign_key_check lists them.");
			}
		}
		new LostHistory(this.session, this.outcome).discard();
		check();
	}

	/**
	 * Say which branch a database holds, if it has lost rows. The session must have no
	 * database yet, and all must be complete.
	 */
	public void nameBranch() throws IOException {
		Matcher branch = VersionDatabases.BRANCH.matcher(this.outcome.database());
		if (this.outcome.tables().isEmpty() || !branch.matches()) {
			return;
		}
		this.session.open(new VersionDatabases(new DatabaseName(branch.group(2))).registry());
		if (!this.session.texts(VersionDatabases.HAS_NUMBERS, Parameters.NONE).isEmpty()) {
			for (String name : this.session.texts(VersionDatabases.NAME, Parameters.of(branch.group(1)))) {
				this.outcome.remark("the rows are those of the branch " + name + " of " + branch.group(2) + ".");
			}
		}
	}

	private void completeSchema(Set<String> withEmptyIndexes) throws IOException {
		// this creates sqlite_sequence if it is lost
		if (!this.session.texts("SELECT name FROM sqlite_schema WHERE sql LIKE '%AUTOINCREMENT%'", Parameters.NONE)
			.isEmpty()) {
			execute("CREATE TABLE " + SCRATCH + " (id INTEGER PRIMARY KEY AUTOINCREMENT)");
			execute("DROP TABLE " + SCRATCH);
		}
		for (List<String> index : this.session.rows(INDEXES_WITHOUT_ROW, Parameters.NONE)) {
			// the empty tree of such a table is that of an empty index
			execute("CREATE TABLE " + SCRATCH + " (id PRIMARY KEY) WITHOUT ROWID");
			execute("PRAGMA writable_schema = ON");
			this.session.ask(
					Request.execute("UPDATE sqlite_schema SET type = 'index', name = ?, tbl_name = ?, sql = NULL"
							+ " WHERE name = '" + SCRATCH + "'", Parameters.of(index.get(0), index.get(1))),
					Response.Result.class);
			execute("PRAGMA writable_schema = RESET");
			withEmptyIndexes.add(index.get(1));
		}
	}

	/**
	 * The content is in the part {@code _content}, in a table that the statement names,
	 * or nowhere.
	 */
	private void rebuildFullText(String table, String sql) throws IOException {
		List<String> harmed = this.outcome.tables();
		List<String> parts = FULL_TEXT_PARTS.stream().map(table::concat).filter(harmed::contains).toList();
		String statement = sql.toLowerCase(Locale.ROOT);
		boolean isContentless = CONTENTLESS.matcher(sql).find();
		boolean hasLostContent = !isContentless && (harmed.contains(table + "_content") || statement.contains("content")
				&& harmed.stream().anyMatch((other) -> statement.contains(other.toLowerCase(Locale.ROOT))));
		if (parts.isEmpty() && !hasLostContent) {
			return;
		}
		try {
			// FTS5 reads its version and the structure of its index before any command
			if (parts.contains(table + "_config")) {
				execute("INSERT OR IGNORE INTO " + quote(table + "_config") + " VALUES ('version', 4)");
			}
			if (parts.contains(table + "_data")) {
				execute("REPLACE INTO " + quote(table + "_data") + " VALUES (1, x''), (10, zeroblob(7))");
			}
			execute("INSERT INTO " + quote(table) + " (" + quote(table) + ") VALUES ('"
					+ (isContentless ? "delete-all" : "rebuild") + "')");
			parts.forEach(this.outcome::forget);
			this.outcome.rename(table + "_content", table);
			if (isContentless) {
				this.outcome.note(table, Loss.CERTAIN, 0);
			}
		}
		catch (RefusedException ex) {
			requireAboutStatement(ex);
			this.outcome.remark("the full-text table " + table + " can't be rebuilt, so drop it and create it again. "
					+ ex.getMessage());
		}
	}

	/**
	 * A finding does not keep the other rows from being saved. It may be older than the
	 * damage, as that of a violated CHECK.
	 */
	private void check() throws IOException {
		List<String> findings;
		try {
			findings = this.session.texts("PRAGMA integrity_check(" + MOST_FINDINGS + ")", Parameters.NONE);
		}
		catch (RefusedException ex) {
			requireAboutStatement(ex);
			findings = List.of(String.valueOf(ex.getMessage()));
		}
		if (!findings.equals(List.of("ok"))) {
			this.outcome.remark("PRAGMA integrity_check still fails: " + String.join("; ", findings).replace('\n', ' ')
					+ ". Correct these rows, or drop their table and create it again.");
		}
	}

	private static void requireAboutStatement(RefusedException ex) throws RefusedException {
		if (!ex.isAboutStatement()) {
			throw ex;
		}
	}

	private void execute(String sql) throws IOException {
		this.session.ask(Request.execute(sql, Parameters.NONE), Response.Result.class);
	}

	private static String quote(String name) {
		return '"' + name.replace("\"", "\"\"") + '"';
	}

}
