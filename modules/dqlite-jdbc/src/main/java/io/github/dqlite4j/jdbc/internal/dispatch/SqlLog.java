package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.Connection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.github.dqlite4j.jdbc.internal.execution.StatementExecutor;
import io.github.dqlite4j.jdbc.internal.values.Difference;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs what statements become, and warns of those that have another effect than it seems.
 */
final class SqlLog {

	private static final Logger logger = LoggerFactory.getLogger("io.github.dqlite4j.sql");

	private static final int MOST = 1000;

	private static final List<String> OF_ACCESS = List.of("GRANT", "REVOKE", "CREATE USER", "CREATE ROLE", "ALTER USER",
			"ALTER ROLE");

	private static final Set<String> logged = ConcurrentHashMap.newKeySet();

	private SqlLog() {
	}

	static void translated(String original, String sent) {
		if (logger.isDebugEnabled()) {
			logger.debug("{} {}", original, original.equals(sent) ? "needs no translation" : "becomes " + sent);
		}
	}

	/**
	 * Warn if a statement seems to restrict access. Its text can hold a password.
	 * @return the warning, or {@code null} for another statement
	 */
	static @Nullable String withoutEffect(SqlStatement statement) {
		String start = String.join(" ", statement.words());
		for (String command : OF_ACCESS) {
			if (start.startsWith(command)) {
				String warning = command + " has no effect: dqlite has no users. To protect a cluster, set a secret"
						+ " (spring.datasource.dqlite.secret, or DQLITE_SECRET). For read-only access, see 'dqlite reader'";
				once(warning);
				return warning;
			}
		}
		return null;
	}

	/**
	 * Warn if a translated statement waits for the whole lock, although it says not to.
	 */
	static void ignoredClauses(SqlStatement sent, StatementExecutor executor) {
		if (sent.has(SqlStatement.Trait.ASKS_NOT_TO_WAIT) && (!sent.has(SqlStatement.Trait.NAMES_LOCKS)
				|| executor.isolation() > Connection.TRANSACTION_READ_COMMITTED)) {
			Difference.LOCK_WAIT.appliesTo("NOWAIT or SKIP LOCKED");
		}
	}

	static void step(String sql) {
		logger.debug("A step of a change of the schema: {}", sql);
	}

	/**
	 * Statements that differ only in their values have the same warning.
	 */
	static void once(@Nullable String warning) {
		if (warning != null && logged.size() < MOST && logged.add(warning)) {
			logger.warn("{}{}", warning,
					(logged.size() < MOST) ? "" : ". Further statements of this kind are not logged");
		}
	}

}
