package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.jdbc.internal.execution.StatementExecutor;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import org.jspecify.annotations.Nullable;

/**
 * Names the triggers whose locks have kept a write from being compiled. The engine only
 * names a function. Verbatim SQL and earlier drivers store an advisory lock as it is
 * written, and only our nodes of this release run a translated one.
 */
final class LockingTriggers {

	private static final Pattern FUNCTION = Pattern.compile(
			"(?i)(?:no such function: |unsafe use of )(dqlite_(?:lock_row|lock_key|hash_key)|pg_\\w*advisory_xact_lock\\w*|hashtext\\w*)");

	private LockingTriggers() {
	}

	/**
	 * Return the failure of a write with the names of such triggers, or {@code null} if
	 * it has another cause.
	 */
	static @Nullable SQLException explain(SQLException failure, SqlStatement write, StatementExecutor executor) {
		Matcher missing = FUNCTION.matcher(String.valueOf(failure.getMessage()));
		if (!write.kind().writes() || write.has(SqlStatement.Trait.ADVISORY_LOCK) || !missing.find()) {
			return null;
		}
		String function = missing.group(1).toLowerCase(Locale.ROOT);
		try {
			String triggers = SchemaStatements
				.rows(executor, Deadline.NEVER, ObjectQueries.TRIGGERS_WITH_LOCK, function)
				.stream()
				.map((row) -> "the trigger " + row.get(0) + " on " + row.get(1))
				.collect(Collectors.joining(", and in "));
			String remedy = function.startsWith("dqlite_")
					? "This leader can't run it. Upgrade all nodes. On another engine, create the trigger without the lock"
					: "It was stored without a translation. Drop the trigger, and create it again";
			return triggers.isEmpty() ? null : with(failure, ". There is a lock in " + triggers + ". " + remedy);
		}
		catch (SQLException ex) {
			failure.addSuppressed(ex);
			return null;
		}
	}

	private static SQLException with(SQLException failure, String addition) {
		String message = failure.getMessage() + addition;
		return (failure instanceof BatchUpdateException batch)
				? new BatchUpdateException(message, failure.getSQLState(), failure.getErrorCode(),
						batch.getLargeUpdateCounts(), failure.getCause())
				: new SQLSyntaxErrorException(message, failure.getSQLState(), failure.getErrorCode(),
						failure.getCause());
	}

}
