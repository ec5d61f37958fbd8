package io.github.dqlite4j.jdbc.sql;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;

/**
 * Rejects statements that would crash a node, make a database unusable, or silently lose
 * data.
 */
public final class StatementGuard {

	private static final Map<String, String> REFUSED_PRAGMAS = Map.ofEntries(
			Map.entry("WAL_CHECKPOINT", "every node checkpoints its copy of the database automatically"),
			Map.entry("WAL_AUTOCHECKPOINT", "every node checkpoints its copy of the database automatically"),
			Map.entry("LOCKING_MODE", "the engine manages the locks"),
			Map.entry("READ_UNCOMMITTED", "no transaction reads what another has not committed"),
			Map.entry("DELETE_DATABASE", "it would delete the database under all connections; drop its tables instead"),
			Map.entry("OPTIMIZE", "it can write without the write lock, which blocks all writers; run ANALYZE instead"),
			Map.entry("INCREMENTAL_VACUUM", "its changes would not be replicated; run VACUUM instead"),
			Map.entry("IGNORE_CHECK_CONSTRAINTS", "a node can't restart with rows that violate a constraint"));

	/**
	 * PRAGMAs that can be read but not set. Limits and directories apply to the whole
	 * process of the node.
	 */
	private static final Map<String, String> READ_ONLY_PRAGMAS = Map.of("PAGE_SIZE",
			"the page size of a replicated database is fixed", "WRITABLE_SCHEMA",
			"a mistake in the schema table would make the database unusable on all nodes", "HARD_HEAP_LIMIT",
			"it would apply to the whole process of the node", "SOFT_HEAP_LIMIT",
			"it would apply to the whole process of the node", "TEMP_STORE_DIRECTORY",
			"it would apply to the whole process of the node", "DATA_STORE_DIRECTORY",
			"it would apply to the whole process of the node", "MAX_PAGE_COUNT",
			"a transaction that reaches it is silently rolled back, and later statements would commit separately",
			"COUNT_CHANGES", "every write would return a row, which crashes the node");

	private static final Set<String> EFFECTIVE_WHEN_EXPLAINED = Set.of("PRAGMA", "VACUUM", "ATTACH", "DETACH");

	private StatementGuard() {
	}

	/**
	 * Check a statement before it is sent.
	 * @param statement the statement
	 * @throws SQLException if the statement is rejected; the message names the reason and
	 * the alternative
	 */
	public static void check(SqlStatement statement) throws SQLException {
		if (statement.has(SqlStatement.Trait.UNCLOSED_COMMENT)) {
			throw SqlErrors.syntax("A comment begins with /* and hides the rest of the text: close it with */",
					SqlState.SYNTAX_ERROR);
		}
		if (statement.has(SqlStatement.Trait.INVALID_ESCAPE)) {
			throw refused(statement, "an escape in E'…' gives NUL or no character of UTF-8; write a backslash as \\\\");
		}
		List<String> words = statement.words();
		switch (words.isEmpty() ? "" : words.get(0)) {
			case "PRAGMA" -> checkPragma(statement);
			case "EXPLAIN" -> checkExplained(statement);
			case "ATTACH", "DETACH" -> throw refused(statement,
					"changes to an attached database are not replicated; open a second data source instead");
			case "VACUUM" -> {
				if (words.contains("INTO")) {
					throw refused(statement, "it would write a file only on the leader's machine");
				}
			}
			default -> {
				if (statement.has(SqlStatement.Trait.OPTIMIZES) && !statement.kind().writes()) {
					throw refused(statement, "a query that writes has no write lock, which blocks all writers; use"
							+ " INSERT INTO table(table) VALUES ('optimize') instead");
				}
			}
		}
	}

	private static void checkPragma(SqlStatement statement) throws SQLException {
		Pragma pragma = statement.pragma();
		if (pragma == null) {
			return;
		}
		String reason = REFUSED_PRAGMAS.get(pragma.name());
		if (reason == null && pragma.hasValue()) {
			reason = READ_ONLY_PRAGMAS.get(pragma.name());
		}
		if (reason != null) {
			throw refused(statement, reason);
		}
		List<String> words = statement.words();
		if (pragma.name().equals("JOURNAL_MODE") && pragma.hasValue() && !words.get(words.size() - 1).equals("WAL")) {
			throw refused(statement, "the journal of a replicated database is always a write-ahead log");
		}
	}

	/**
	 * Some PRAGMAs take effect during compilation, even in an EXPLAIN.
	 */
	private static void checkExplained(SqlStatement statement) throws SQLException {
		List<String> words = statement.words();
		int index = (words.size() > 1 && words.get(1).equals("QUERY")) ? 3 : 1;
		if (words.size() > index && EFFECTIVE_WHEN_EXPLAINED.contains(words.get(index))) {
			throw refused(statement, "EXPLAIN can execute a statement of this kind");
		}
	}

	private static SQLException refused(SqlStatement statement, String reason) {
		String sql = statement.sql();
		String shown = (sql.length() > 100) ? sql.substring(0, 100) + "…" : sql;
		return new SQLFeatureNotSupportedException("'" + shown + "' is refused: " + reason);
	}

}
