package io.github.dqlite4j.benchmarks.wide.unseen;

import java.util.Collections;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.benchmarks.wide.Kind;
import io.github.dqlite4j.benchmarks.wide.jpa.Status;

import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Sort;

/**
 * Pages and filters, for common and rare values.
 */
final class Pages {

	static final List<Kind> KINDS = List.of(Kind.query("several states, by fetch first",
			"select id, title, status from ticket where status in (?, ?) and priority >= ? order by opened desc offset ? rows fetch first ? rows only",
			(draw) -> List.of(draw.either("OPEN", "WAITING"), "ESCALATED", 4, 10 * draw.below(4), 10)),
			Kind.query("a project before a time",
					"select id, title, opened from ticket where project_id = ? and opened < ? order by opened desc limit 30",
					(draw) -> List.of(draw.project(), draw.time().plusDays(60))),
			Kind.query("a feed of children with their parents",
					"""
							select n.id, n.body, t.title, a.name from note n join ticket t on t.id = n.ticket_id join account a on a.id = n.author_id
							where not n.internal and t.project_id = ? order by n.id desc limit 15""",
					(draw) -> List.of(draw.project())),
			Kind.query("mine as reporter or assignee",
					"select id, title, status from ticket where (reporter_id = ? or assignee_id = ?) and closed is null order by priority desc, id limit 20",
					(draw) -> Collections.nCopies(2, draw.either(draw.agent(), draw.id("account")))),
			Kind.query("parents with a sum of children",
					"""
							select a.id, a.name, a.email, coalesce(sum(p.amount), 0), max(p.booked) from account a left join payment p on p.account_id = a.id
							where a.active group by a.id, a.name, a.email order by a.id desc limit ? offset ?""",
					(draw) -> List.of(10, 10 * draw.below(3))),
			Kind.query("without an answer",
					"""
							select t.id, t.title from ticket t left join note n on n.ticket_id = t.id where n.id is null and t.status = ?
							order by t.id desc limit 20""",
					(draw) -> List.of(draw.either("OPEN", "ESCALATED"))),
			Kind.query("with its total by a window",
					"select id, title, count(*) over () from ticket where assignee_id = ? order by due, id limit 20",
					(draw) -> List.of(draw.agent())),
			Kind.jpa("Page by a parent and states", OtherTickets.class,
					(tickets, draw) -> tickets.findByAssigneeIdAndStatusIn(draw.agent(),
							draw.either(List.of(Status.CLOSED), List.of(Status.OPEN, Status.WAITING)),
							PageRequest.of(0, 10, Sort.by("id").descending()))),
			Kind.jpa("Top10 by a parent's column", OtherTickets.class,
					(tickets, draw) -> tickets.findTop10ByProjectCodeAndUrgentTrueOrderByIdDesc("P-" + draw.project())),
			Kind.jpa("Page of distinct parents", OtherTickets.class,
					(tickets, draw) -> tickets.findCommentedBy(draw.id("account"),
							PageRequest.of(0, 5, Sort.by("opened")))),
			Kind.jpa("Window by a wide decimal", Payments.class,
					(payments, draw) -> payments.findFirst25ByCurrencyOrderByAmountDescIdAsc(draw.either("EUR", "CHF"),
							ScrollPosition.forward(Map.of("amount", draw.amount(), "id", draw.newUuid())))),
			Kind.jpa("Slice with optional filters over a join", Payments.class,
					(payments, draw) -> payments.search(
							draw.either(true, false) ? "User" + draw.id("account") + "@example.org" : null,
							draw.either(true, false) ? null : draw.amount(),
							PageRequest.of(0, 20, Sort.by("amount", "booked")))));

	private Pages() {
	}

}
