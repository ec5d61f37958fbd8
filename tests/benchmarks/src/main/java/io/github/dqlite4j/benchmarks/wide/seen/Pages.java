package io.github.dqlite4j.benchmarks.wide.seen;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.benchmarks.wide.Kind;
import io.github.dqlite4j.benchmarks.wide.jpa.Accounts;
import io.github.dqlite4j.benchmarks.wide.jpa.Projects;
import io.github.dqlite4j.benchmarks.wide.jpa.Status;
import io.github.dqlite4j.benchmarks.wide.jpa.Ticket;
import io.github.dqlite4j.benchmarks.wide.jpa.Tickets;

import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Sort;
import org.springframework.data.jpa.domain.Specification;

/**
 * Pages and filters, for common and rare values.
 */
final class Pages {

	static final List<Kind> KINDS = List.of(
			Kind.query("the newest by status",
					"select id, title, opened from ticket where status = ? order by opened desc limit ?",
					(draw) -> List.of(draw.either("CLOSED", "ESCALATED"), 20)),
			Kind.query("the newest of all with an offset",
					"select id, title, opened from ticket order by opened desc limit ? offset ?",
					(draw) -> List.of(20, 20 * draw.below(10))),
			Kind.query("a deep offset", "select id, title, status from ticket order by id limit 50 offset ?",
					(draw) -> List.of(draw.rows("ticket") / 10 + draw.below(100))),
			Kind.query("select * of a project by id",
					"select * from ticket where project_id = ? order by id desc limit 25",
					(draw) -> List.of(draw.project())),
			Kind.query("the newest with two joins",
					"""
							select t.id, t.title, p.name, r.name from ticket t join project p on p.id = t.project_id
							join account r on r.id = t.reporter_id where not p.archived and t.status = ? order by t.opened desc limit ?""",
					(draw) -> List.of(draw.either("OPEN", "WAITING"), 20)),
			Kind.query("keyset by a row value",
					"select id, title, opened from ticket where (opened, id) < (?, ?) order by opened desc, id desc limit 20",
					(draw) -> List.of(draw.time().plusDays(30), draw.id("ticket"))),
			Kind.query("keyset with or",
					"select id, title, opened from ticket where opened > ? or opened = ? and id > ? order by opened, id limit ?",
					(draw) -> {
						OffsetDateTime last = draw.time();
						return List.of(last, last, draw.id("ticket"), 20);
					}),
			Kind.query("optional filters", """
					select id, title from ticket where (cast(? as bigint) is null or reporter_id = ?)
					and (cast(? as varchar) is null or status = ?) order by opened desc limit 20""", (draw) -> {
				long reporter = draw.id("account");
				String status = draw.either("CLOSED", "");
				return status.isEmpty() ? Arrays.asList(reporter, reporter, null, null)
						: List.of(reporter, reporter, status, status);
			}),
			Kind.query("with a count of children", """
					select t.id, t.title, count(n.id) from ticket t left join note n on n.ticket_id = t.id
					group by t.id, t.title order by t.id limit ? offset ?""",
					(draw) -> List.of(20, 20 * draw.below(5))),
			Kind.query("with exists",
					"""
							select t.id, t.title from ticket t where exists (select 1 from note n where n.ticket_id = t.id and n.author_id = ?)
							order by t.opened desc limit 20""",
					(draw) -> List.of(draw.id("account"))),
			Kind.query("a boolean and is null",
					"select id, title from ticket where urgent and assignee_id is null order by opened limit ?",
					(draw) -> List.of(draw.either(10, 25))),
			Kind.query("by a wide decimal",
					"select id, amount from payment where amount >= ? order by amount, id limit 20",
					(draw) -> List.of(draw.amount())),
			Kind.query("by a value in JSON",
					"select id, title from ticket where details ->> 'channel' = ? order by opened desc limit 20",
					(draw) -> List.of(draw.any("mail", "web", "phone", "chat"))),
			Kind.jpa("Page of findAll", Tickets.class,
					(tickets, draw) -> tickets.findAll(PageRequest.of(draw.below(5), 20, Sort.by("id")))),
			Kind.jpa("Page by status", Tickets.class,
					(tickets, draw) -> tickets.findByStatus(draw.either(Status.OPEN, Status.ESCALATED),
							newest(draw.either(draw.below(5), 0)))),
			Kind.jpa("Slice by status", Tickets.class,
					(tickets, draw) -> tickets.findSliceByStatus(draw.either(Status.CLOSED, Status.WAITING),
							newest(draw.below(5)))),
			Kind.jpa("Slice with an entity graph", Tickets.class,
					(tickets, draw) -> tickets.findByProjectId(draw.project(), newest(draw.below(3)))),
			Kind.jpa("Window by keyset", Tickets.class,
					(tickets, draw) -> tickets.findFirst20ByOrderByOpenedDescIdDesc(ScrollPosition.forward(
							Map.of("opened", draw.time().plusDays(30).toInstant(), "id", draw.id("ticket"))))),
			Kind.jpa("Page with optional filters", Tickets.class,
					(tickets,
							draw) -> draw.either(true, false)
									? tickets.search(Status.OPEN, draw.agent(), null, newest(0))
									: tickets.search(null, null, draw.id("account"), newest(0))),
			Kind.jpa("Page by a Specification", Tickets.class,
					(tickets, draw) -> tickets.findAll(openIn(draw.project(), draw.time().toInstant()), newest(0))),
			Kind.jpa("Slice through a join table", Tickets.class,
					(tickets, draw) -> tickets.findByLabelsName(draw.either("label-1", "label-" + (2 + draw.below(19))),
							newest(0))),
			Kind.jpa("parents with their counts", Projects.class,
					(projects, draw) -> projects.findWithTicketCounts(PageRequest.of(1 + draw.below(3), 5))),
			Kind.jpa("Page containing a text", Accounts.class,
					(accounts, draw) -> accounts.findByNameContainingIgnoreCase(draw.either("berg", "ada kim"),
							PageRequest.of(0, 20, Sort.by("name", "id")))));

	private Pages() {
	}

	private static Pageable newest(int page) {
		return PageRequest.of(page, 20, Sort.by("opened").descending());
	}

	private static Specification<Ticket> openIn(long project, Instant from) {
		return (ticket, query, criteria) -> criteria.and(criteria.equal(ticket.get("project").get("id"), project),
				ticket.get("status").in(Status.OPEN, Status.WAITING),
				criteria.between(ticket.get("opened"), from, from.plus(Duration.ofDays(60))));
	}

}
