package io.github.dqlite4j.benchmarks.wide.seen;

import java.time.OffsetDateTime;
import java.util.List;

import io.github.dqlite4j.benchmarks.wide.Kind;
import io.github.dqlite4j.benchmarks.wide.jpa.Tickets;

import org.springframework.data.domain.Limit;

/**
 * Results of thousands of rows.
 */
final class LargeResults {

	static final List<Kind> KINDS = List.of(
			Kind.query("10,000 narrow rows",
					"select id, project_id, priority from ticket where id > ? order by id limit 10000",
					(draw) -> List.of(draw.below(draw.rows("ticket") / 100))),
			Kind.query("10,000 rows of all types", "select * from ticket where id > ? order by id limit 10000",
					(draw) -> List.of(draw.below(draw.rows("ticket") / 100))),
			Kind.jpa("2,000 entities", Tickets.class, (tickets, draw) -> {
				OffsetDateTime from = draw.time().withYear(2024);
				return tickets.findByOpenedBetweenOrderByOpened(from.toInstant(), from.plusYears(1).toInstant(),
						Limit.of(2000));
			}));

	private LargeResults() {
	}

}
