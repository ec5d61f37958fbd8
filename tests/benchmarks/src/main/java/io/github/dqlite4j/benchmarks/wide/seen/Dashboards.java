package io.github.dqlite4j.benchmarks.wide.seen;

import java.time.OffsetDateTime;
import java.util.List;

import io.github.dqlite4j.benchmarks.wide.Draw;
import io.github.dqlite4j.benchmarks.wide.Kind;
import io.github.dqlite4j.benchmarks.wide.jpa.Status;
import io.github.dqlite4j.benchmarks.wide.jpa.Tickets;

/**
 * Counts and sums for a screen.
 */
final class Dashboards {

	static final List<Kind> KINDS = List.of(
			Kind.query("count by status", "select status, count(*) from ticket group by status order by status"),
			Kind.query("a sum by a column without an index",
					"select priority, count(*), sum(cost) from ticket group by priority order by priority"),
			Kind.query("counts with filter",
					"""
							select count(*) filter (where status = 'OPEN'), count(*) filter (where urgent), sum(case when closed is null then 1 else 0 end)
							from ticket where project_id = ?""",
					(draw) -> List.of(draw.project())),
			Kind.query("a month by date_trunc",
					"""
							select date_trunc('day', opened) as day, count(*) from ticket where opened >= ? and opened < ? group by 1 order by 1""",
					(draw) -> days(draw, 30)),
			Kind.query("all months by to_char",
					"select to_char(booked, 'YYYY-MM') as month, sum(amount) from payment group by 1 order by 1"),
			Kind.query("distinct reporters of a quarter",
					"select count(distinct reporter_id) from ticket where opened >= ? and opened < ?",
					(draw) -> days(draw, 90)),
			Kind.query("the busiest ten",
					"""
							select a.id, a.name, count(t.id) as tickets from account a join ticket t on t.assignee_id = a.id where t.status = ?
							group by a.id, a.name order by tickets desc, a.id limit 10""",
					(draw) -> List.of(draw.either("OPEN", "ESCALATED"))),
			Kind.query("the mean time to close", """
					select priority, round(avg(extract(epoch from closed - opened)) / 3600, 2) from ticket
					where closed is not null and opened >= ? and opened < ? group by priority order by priority""",
					(draw) -> days(draw, 90)),
			Kind.query("a count by a value in JSON",
					"""
							select details ->> 'channel', count(*) from ticket where opened >= ? and opened < ? group by 1 order by 1""",
					(draw) -> days(draw, 90)),
			Kind.query("days of a series with a left join",
					"""
							select d::date, count(p.id) from generate_series(date '2025-01-01', date '2025-01-31', interval '1 day') d
							left join payment p on p.booked::date = d::date group by 1 order by 1"""),
			Kind.query("the last of each by distinct on",
					"""
							select distinct on (account_id) account_id, amount, booked from payment where currency = ? order by account_id, booked desc""",
					(draw) -> List.of("CHF")),
			Kind.query("a count with not exists",
					"""
							select count(*) from ticket t where t.status = ? and not exists (select 1 from note n where n.ticket_id = t.id)""",
					(draw) -> List.of(draw.either("OPEN", "WAITING"))),
			Kind.jpa("count", Tickets.class, (tickets, draw) -> tickets.count()),
			Kind.jpa("countBy two columns", Tickets.class,
					(tickets, draw) -> tickets.countByProjectIdAndStatus(draw.project(), Status.OPEN)),
			Kind.jpa("totals of a month", Tickets.class, (tickets, draw) -> {
				OffsetDateTime from = draw.time();
				return tickets.totalsByStatus(from.toInstant(), from.plusDays(30).toInstant());
			}));

	private Dashboards() {
	}

	private static List<OffsetDateTime> days(Draw draw, int days) {
		OffsetDateTime from = draw.time();
		return List.of(from, from.plusDays(days));
	}

}
