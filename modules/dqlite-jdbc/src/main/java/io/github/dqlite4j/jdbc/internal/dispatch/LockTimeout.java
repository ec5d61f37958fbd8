package io.github.dqlite4j.jdbc.internal.dispatch;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.session.Timeouts;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * Follows {@code SET lock_timeout} on a connection with row locks. Without them, it would
 * fail a statement whenever anybody writes any row.
 */
final class LockTimeout {

	private static final Pattern TIME = Pattern.compile(" *(\\d{1,10}(?:\\.\\d{1,9})?) *(ms|s|min|h|d|) *");

	private static final Map<String, Long> MILLIS = Map.of("", 1L, "ms", 1L, "s", 1000L, "min", 60_000L, "h",
			3_600_000L, "d", 86_400_000L);

	private static final SqlStatement READ = SqlParser.parse("SELECT 1").get(0);

	private LockTimeout() {
	}

	/**
	 * Follow SET and RESET.
	 * @return whether the statement does nothing else
	 */
	static boolean follow(Runner runner, SqlStatement statement, Statement tree, Deadline deadline)
			throws SQLException {
		if (!runner.options().rowLocks()) {
			return false;
		}
		List<String> words = statement.words();
		if (words.equals(List.of("RESET", "LOCK_TIMEOUT")) || words.equals(List.of("RESET", "ALL"))) {
			set(runner, null, false, deadline);
		}
		if (tree instanceof Definition.Settings all && all.settings().size() == 1
				&& all.settings().get(0).name().equals("LOCK_TIMEOUT")) {
			set(runner, time(all.settings().get(0).value()), words.indexOf("LOCAL") == 1, deadline);
			return true;
		}
		return false;
	}

	private static @Nullable Duration time(String text) throws SQLException {
		Matcher time = TIME.matcher(text.equalsIgnoreCase("DEFAULT") ? "0" : text);
		long millis = time.matches()
				? new BigDecimal(time.group(1)).multiply(BigDecimal.valueOf(MILLIS.getOrDefault(time.group(2), 1L)))
					.setScale(0, RoundingMode.HALF_UP)
					.longValue()
				: -1;
		if (millis < 0 || millis > Integer.MAX_VALUE) {
			throw SqlExceptions.data("lock_timeout can't be '" + text
					+ "': write milliseconds, or a time such as '2s', " + "of at most 24 days",
					SqlState.INVALID_PARAMETER_VALUE);
		}
		return (millis > 0) ? Duration.ofMillis(millis) : null;
	}

	private static void set(Runner runner, @Nullable Duration time, boolean local, Deadline deadline)
			throws SQLException {
		runner.executor().prepareContext(READ, deadline);
		Timeouts timeouts = runner.sessions().timeouts();
		timeouts.setLock(time, local);
		if (!runner.executor().transaction().isActive()) {
			timeouts.transactionEnded(true);
		}
	}

}
