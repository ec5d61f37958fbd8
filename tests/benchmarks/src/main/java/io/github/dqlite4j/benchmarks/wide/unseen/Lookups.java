package io.github.dqlite4j.benchmarks.wide.unseen;

import java.util.List;

import io.github.dqlite4j.benchmarks.wide.Kind;
import io.github.dqlite4j.benchmarks.wide.jpa.Tickets;

/**
 * A few rows by a key.
 */
final class Lookups {

	static final List<Kind> KINDS = List.of(
			Kind.query("t.* with a parent's column",
					"select a.*, p.code from project p join account a on a.id = p.owner_id where p.code = ?",
					(draw) -> List.of("P-" + draw.id("project"))),
			Kind.query("by a text key that has not expired",
					"select account_id, hits from login where token = ? and seen > ?",
					(draw) -> List.of(draw.hash("login"), draw.time().minusYears(1))),
			Kind.jdbc("by any of an array",
					(jdbc, draw) -> jdbc.query("select id, name, email from account where id = any (?) order by id",
							jdbc.connection().createArrayOf("bigint", draw.ids("account", 10).toArray()))),
			Kind.query("the labels of a ticket as one text",
					"""
							select t.id, t.title, (select string_agg(l.name, ',' order by l.name) from ticket_label x join label l on l.id = x.label_id
							where x.ticket_id = t.id) from ticket t where t.id = ?""",
					(draw) -> List.of(draw.id("ticket") / 20 * 20 + 1)),
			Kind.jpa("findFirstBy with an order", Payments.class,
					(payments, draw) -> payments.findFirstByAccountIdOrderByBookedDesc(draw.id("account"))),
			Kind.jpaTransaction("an entity and its lazy relations", Tickets.class,
					(tickets, draw) -> tickets.findById(draw.id("ticket") / 60 * 60 + 1)
						.map((ticket) -> List.of(ticket.shown(), ticket.getProject().shown(),
								ticket.getReporter().shown(), ticket.getLabels().size(), ticket.getNotes().size()))));

	private Lookups() {
	}

}
