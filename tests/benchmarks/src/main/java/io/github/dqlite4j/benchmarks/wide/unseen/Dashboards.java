package io.github.dqlite4j.benchmarks.wide.unseen;

import java.time.OffsetDateTime;
import java.util.List;

import io.github.dqlite4j.benchmarks.wide.Kind;
import io.github.dqlite4j.benchmarks.wide.jpa.Status;

/**
 * Counts and sums for a screen.
 */
final class Dashboards {

	static final List<Kind> KINDS = List.of(Kind.query("a table of two columns",
			"select project_id, priority, count(*) from ticket where status <> 'CLOSED' group by project_id, priority order by 3 desc, 1, 2 limit 50"),
			Kind.query("weeks with a running total",
					"""
							select date_trunc('week', booked) as week, sum(amount), sum(sum(amount)) over (order by date_trunc('week', booked))
							from payment where currency = ? and booked >= ? group by 1 order by 1""",
					(draw) -> List.of(draw.either("EUR", "CHF"), draw.time().withYear(2025))),
			Kind.query("hours of the day",
					"""
							select extract(hour from written) as hour, count(*), count(distinct author_id) from note where written >= ? and written < ?
							group by 1 order by 1""",
					(draw) -> {
						OffsetDateTime from = draw.time();
						return List.of(from, from.plusDays(60));
					}),
			Kind.query("a rating from JSON", """
					select details ->> 'channel' as channel, round(avg((details ->> 'rating')::integer), 2) from ticket
					where project_id = ? and (details ->> 'rating')::integer > 0 group by 1 order by 1""",
					(draw) -> List.of(draw.project())),
			Kind.query("tiles of several subqueries",
					"""
							select (select count(id) from account where active), (select count(id) from ticket where status = 'WAITING' and due < ?),
							(select max(opened) from ticket), (select count(distinct account_id) from login where seen > ?)""",
					(draw) -> List.of(draw.time().toLocalDate(), draw.time())),
			Kind.query("the choices of a filter",
					"select distinct a.team from account a where exists (select 1 from ticket t where t.assignee_id = a.id and t.status = ?) order by a.team",
					(draw) -> List.of(draw.either("WAITING", "ESCALATED"))),
			Kind.jpa("counts by a parent's column", OtherTickets.class,
					(tickets, draw) -> tickets.countByTeam(draw.either(Status.WAITING, Status.ESCALATED))),
			Kind.jpa("counts by year and month", OtherTickets.class,
					(tickets, draw) -> tickets.countByMonthDue(draw.project())));

	private Dashboards() {
	}

}
