package io.github.dqlite4j.benchmarks.wide.seen;

import java.util.List;

import io.github.dqlite4j.benchmarks.wide.Kind;
import io.github.dqlite4j.benchmarks.wide.jpa.Accounts;
import io.github.dqlite4j.benchmarks.wide.jpa.Tickets;

/**
 * A few rows by a key.
 */
final class Lookups {

	static final List<Kind> KINDS = List.of(
			Kind.query("by an identity key", "select id, email, name, active from account where id = ?",
					(draw) -> List.of(draw.id("account"))),
			Kind.query("by a key from a sequence", "select id, status, title, cost, opened from ticket where id = ?",
					(draw) -> List.of(draw.id("ticket"))),
			Kind.query("select * by a key", "select * from ticket where id = ?", (draw) -> List.of(draw.id("ticket"))),
			Kind.query("by a UUID", "select id, amount, currency, booked from payment where id = ?",
					(draw) -> List.of(draw.uuid("payment"))),
			Kind.query("by lower(email)", "select id, name from account where lower(email) = lower(?)",
					(draw) -> List.of("USER" + draw.id("account") + "@example.org")),
			Kind.query("a row with its three parents",
					"""
							select t.id, t.title, p.name, r.name, a.name from ticket t join project p on p.id = t.project_id
							join account r on r.id = t.reporter_id left join account a on a.id = t.assignee_id where t.id = ?""",
					(draw) -> List.of(draw.id("ticket"))),
			Kind.query("the newest child with limit ?",
					"select id, body, written from note where author_id = ? order by written desc limit ?",
					(draw) -> List.of(draw.id("account"), 1)),
			Kind.jpa("findById", Tickets.class, (tickets, draw) -> tickets.findById(draw.id("ticket"))),
			Kind.jpa("findByEmail", Accounts.class,
					(accounts, draw) -> accounts.findByEmail("User" + draw.id("account") + "@example.org")),
			Kind.jpa("existsBy a UUID", Accounts.class,
					(accounts, draw) -> accounts.existsByPublicId(draw.either(draw.uuid("account"), draw.newUuid()))),
			Kind.jpa("findAllById of 20", Tickets.class,
					(tickets, draw) -> tickets.findAllById(draw.ids("ticket", 20))
						.stream()
						.map((ticket) -> ticket.shown().toString())
						.sorted()
						.toList()),
			Kind.jpa("an entity graph with a collection", Tickets.class,
					(tickets, draw) -> tickets.findWithNotesById(draw.id("ticket") / 12 * 12 + 1)
						.map((ticket) -> List.of(ticket, ticket.getProject(), ticket.getReporter(),
								ticket.getNotes()))),
			Kind.jpa("the children of a parent", Tickets.class,
					(tickets, draw) -> tickets.findByReporterIdOrderById(draw.id("account"))));

	private Lookups() {
	}

}
