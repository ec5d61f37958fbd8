package io.github.dqlite4j.spring.boot.autoconfigure.diagnostics;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.Leftover;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/**
 * Analyzes a failure that a {@link Leftover} explains. It comes before Boot's analyzers,
 * which advise to complete the settings of the other database.
 */
@Order(0)
class LeftoverFailureAnalyzer implements FailureAnalyzer {

	/**
	 * Boot, the pools, Flyway and Testcontainers have no common exception for a driver
	 * that is missing or does not fit.
	 */
	private static final Pattern NO_DRIVER = Pattern.compile("(?i)(load|suitable|get|instantiate) (jdbc )?driver"
			+ "|Could not find class \\[\\S+Driver]|Could not resolve placeholder 'spring.datasource.url'"
			+ "|driver class \\S+ (was )?not found|Driver must not be null|claims to not accept jdbcUrl"
			+ "|must start with .jdbc"
			+ "|suitable jdbc url|Unsupported Database|No (Flyway )?database (plugin )?found to handle");

	/**
	 * The SQLStates of a server that is not there, a wrong password and an unknown
	 * database.
	 */
	private static final Pattern NO_CONNECTION = Pattern.compile("08...|28...|3D000");

	private static final Pattern UNKNOWN_KEY = Pattern.compile("the key (\\S+) is unknown");

	private static final int MOST_CAUSES = 100;

	private final @Nullable BeanFactory beanFactory;

	private final @Nullable Environment environment;

	LeftoverFailureAnalyzer(@Nullable BeanFactory beanFactory, @Nullable Environment environment) {
		this.beanFactory = beanFactory;
		this.environment = environment;
	}

	@Override
	public @Nullable FailureAnalysis analyze(Throwable failure) {
		if (this.environment == null || !(this.beanFactory instanceof ConfigurableListableBeanFactory beans)) {
			return null;
		}
		List<String> ours = List.of(beans.getBeanNamesForType(DqliteConnectionDetails.class, true, false));
		List<Leftover> connections = new ArrayList<>(Leftover.ofDataSource(this.environment, beans, ours));
		connections.addAll(Leftover.ofMigrations(this.environment));
		Throwable unreachable = null;
		for (Throwable cause : Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
			.limit(MOST_CAUSES)
			.toList()) {
			Matcher key = UNKNOWN_KEY.matcher(String.valueOf(cause.getMessage()));
			List<Leftover> properties = (cause.getCause() == null && key.find())
					? Leftover.ofDriver(this.environment, key.group(1)) : List.of();
			if (!properties.isEmpty()) {
				return analysis("The application uses dqlite, but with a property of another driver", properties, cause,
						"");
			}
			unreachable = isOfOtherDatabase(cause) ? cause : unreachable;
		}
		if (unreachable != null && !connections.isEmpty()) {
			connections.addAll(Leftover.ofDialects(this.environment, beans));
			return analysis("The application has the dqlite starter, but is set up for another database", connections,
					unreachable, " If you do want the other database, add its driver and see that it runs.");
		}
		return null;
	}

	private static boolean isOfOtherDatabase(Throwable cause) {
		if (cause instanceof SQLException refusal && NO_CONNECTION.matcher("" + refusal.getSQLState()).matches()) {
			String type = cause.getClass().getName();
			if (!type.startsWith("java.sql.") && !type.startsWith("io.github.dqlite4j.")) {
				return true;
			}
		}
		return NO_DRIVER.matcher(String.valueOf(cause.getMessage())).find();
	}

	private static FailureAnalysis analysis(String problem, List<Leftover> settings, Throwable cause, String advice) {
		return new FailureAnalysis(
				String.format("%s%nThe failure: %s", Leftover.describe(problem, settings), cause.getMessage()),
				Leftover.remedy(settings) + advice, cause);
	}

}
