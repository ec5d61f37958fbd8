package io.github.dqlite4j.benchmarks.wide;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.sql.SQLException;
import java.time.Duration;

import io.github.dqlite4j.benchmarks.wide.jpa.Tickets;

import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;

/**
 * Runs light work until the JVMs have compiled the code that all work of an API shares.
 * Cold code would slow down mainly dqlite, whose nodes are JVMs too.
 */
final class WarmUp {

	private static final Duration ROUND = Duration.ofMillis(500);

	private static final double SHARE_OF_AN_IDLE_COMPILER = 0.05;

	private static final String ROWS = """
			select i, 'row ' || i, i * 0.25, timestamptz '2024-01-01 00:00:00+00' from generate_series(1, %s) as g (i)""";

	private WarmUp() {
	}

	static void run(Kind.Api api, Databases databases, Duration limit) throws SQLException {
		Kind kind = switch (api) {
			case JDBC ->
				Kind.jdbc("warm-up", (jdbc, draw) -> draw.either(true, false) ? jdbc.query(ROWS.formatted("?"), 5)
						: jdbc.inTransaction(() -> jdbc.query(ROWS.formatted("?"), 1)));
			case R2DBC -> Kind.r2dbc("warm-up", (r2dbc, draw) -> r2dbc.query(ROWS.formatted("$1"), 3));
			case JPA -> Kind.jpa("warm-up", Tickets.class,
					(tickets, draw) -> draw.either(true, false) ? tickets.findById(draw.id("ticket"))
							: tickets.findByIdLessThan(9, PageRequest.of(0, 5, Sort.by("id"))));
		};
		CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
		Duration round = (limit.compareTo(ROUND) < 0) ? limit : ROUND;
		for (long left = limit.dividedBy(round); left > 0; left--) {
			long before = compiler.getTotalCompilationTime();
			databases.race(kind).run(round);
			if (compiler.getTotalCompilationTime() - before < round.toMillis() * SHARE_OF_AN_IDLE_COMPILER) {
				return;
			}
		}
	}

}
