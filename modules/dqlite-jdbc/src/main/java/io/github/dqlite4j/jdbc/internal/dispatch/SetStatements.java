package io.github.dqlite4j.jdbc.internal.dispatch;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.commands.Settings;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.session.Timeouts;
import io.github.dqlite4j.jdbc.internal.session.TransactionalSettings.Setting;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.type.SqlExceptions;

/**
 * Runs the SET and RESET that change the connection. The rules for definitions accept or
 * refuse the others.
 */
final class SetStatements {

	private static final Pattern TIME = Pattern.compile(" *(\\d{1,10}(?:\\.\\d{1,9})?) *(ms|s|min|h|d|) *");

	private static final Map<String, Long> MILLIS = Map.of("ms", 1L, "s", 1000L, "min", 60_000L, "h", 3_600_000L, "d",
			86_400_000L);

	private static final SqlStatement READ = SqlParser.parse("SELECT 1").get(0);

	private SetStatements() {
	}

	/**
	 * Follow SET and RESET.
	 * @return whether the statement does nothing else
	 */
	static boolean follow(Runner runner, SqlStatement statement, Statement tree, Deadline deadline)
			throws SQLException {
		List<String> words = statement.words();
		if (words.size() == 2 && words.get(0).equals("RESET")) {
			for (String name : Settings.TIMEOUTS) {
				if (words.get(1).equals(name) || words.get(1).equals("ALL")) {
					set(runner, timeout(runner, name), Duration.ZERO, false, deadline);
				}
			}
		}
		if (!(tree instanceof Definition.Settings all)) {
			return false;
		}
		// another setting of the statement may be refused
		SchemaChange others = Settings.plan(all);
		for (Definition.Setting setting : all.settings()) {
			if (Settings.TIMEOUTS.contains(setting.name())) {
				Duration time = time(setting);
				if (words.get(0).equals("SET")) {
					set(runner, timeout(runner, setting.name()), time, words.indexOf("LOCAL") == 1, deadline);
				}
				else if (!time.isZero()) {
					throw Refusals.unsupported(Place.shown(statement.sql()), "a database has no settings: send the SET "
							+ "on each connection, as with spring.datasource.hikari.connection-init-sql");
				}
			}
		}
		return others == SchemaChange.NOTHING
				&& all.settings().stream().map(Definition.Setting::name).allMatch(Settings.TIMEOUTS::contains);
	}

	private static Setting<Duration> timeout(Runner runner, String name) {
		Timeouts timeouts = runner.sessions().timeouts();
		return name.equals("STATEMENT_TIMEOUT") ? timeouts.statementSetting() : timeouts.lockSetting();
	}

	private static Duration time(Definition.Setting setting) throws SQLException {
		String text = setting.value();
		Matcher time = TIME.matcher(Settings.restores(setting) ? "0" : text);
		// MySQL counts in seconds
		long unit = setting.name().endsWith("LOCK_WAIT_TIMEOUT") ? 1000 : 1;
		long millis = time.matches()
				? new BigDecimal(time.group(1)).multiply(BigDecimal.valueOf(MILLIS.getOrDefault(time.group(2), unit)))
					.setScale(0, RoundingMode.HALF_UP)
					.longValue()
				: -1;
		if (millis < 0 || millis > Integer.MAX_VALUE && unit == 1) {
			throw SqlExceptions.data(
					setting.name().toLowerCase(Locale.ROOT) + " can't be '" + text
							+ "': write milliseconds, or a time such as '2s', of at most 24 days",
					SqlState.INVALID_PARAMETER_VALUE);
		}
		return Duration.ofMillis(Math.min(millis, Integer.MAX_VALUE));
	}

	/**
	 * Change a setting in the transaction, which begins here unless auto-commit is on.
	 * @param local whether its commit undoes that
	 */
	static <T> void set(Runner runner, Setting<T> setting, T value, boolean local, Deadline deadline)
			throws SQLException {
		runner.executor().prepareContext(READ, deadline);
		setting.set(value, local);
		if (!runner.executor().transaction().isActive()) {
			runner.sessions().settings().transactionEnded(true);
		}
	}

}
