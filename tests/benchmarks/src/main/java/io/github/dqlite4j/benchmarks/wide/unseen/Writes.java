package io.github.dqlite4j.benchmarks.wide.unseen;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;

import io.github.dqlite4j.benchmarks.wide.Kind;
import io.github.dqlite4j.benchmarks.wide.jpa.Account;
import io.github.dqlite4j.benchmarks.wide.jpa.Note;
import io.github.dqlite4j.benchmarks.wide.jpa.Payment;
import io.github.dqlite4j.benchmarks.wide.jpa.Project;
import io.github.dqlite4j.benchmarks.wide.jpa.Ticket;
import jakarta.persistence.EntityManager;

/**
 * Single writes and batches, on tables with indexes and foreign keys.
 */
final class Writes {

	static final List<Kind> KINDS = List.of(
			Kind.jdbc("a change of JSON",
					(jdbc, draw) -> jdbc.update(
							"update ticket set details = jsonb_set(details, '{rating}', cast(? as jsonb)) where id = ?",
							String.valueOf(draw.below(7)), draw.id("ticket")))
				.checkedBy("select sum((details ->> 'rating')::integer) from ticket where id <= 50000"),
			Kind.jdbc("a batch of 200 upserts",
					(jdbc, draw) -> jdbc.inTransaction(() -> jdbc.batch(
							"insert into ticket_label (ticket_id, label_id) values (?, ?) on conflict do nothing", 200,
							(i) -> List.of(draw.id("ticket"), draw.id("label")))))
				.checkedBy("select count(*), sum(label_id) from ticket_label"),
			Kind.jdbc("copying 500 rows and deleting them", (jdbc, draw) -> {
				long first = 1 + draw.below(draw.rows("ticket") - 499);
				jdbc.update(
						"insert into login (token, account_id, hits, seen) select 'copy-' || id, reporter_id, 0, timestamptz '2020-01-01 00:00:00+00' from ticket where id between ? and ?",
						first, first + 499);
				return jdbc.update("delete from login where seen < ?", draw.time().withYear(2021));
			}).checkedBy("select count(*) from login"),
			Kind.jpaTransaction("a parent with five children", EntityManager.class, (entities, draw) -> {
				Account author = entities.getReference(Account.class, draw.id("account"));
				Instant now = draw.time().toInstant();
				Ticket ticket = new Ticket(entities.getReference(Project.class, draw.id("project")), author,
						"With notes", now);
				for (int i = 0; i < 5; i++) {
					ticket.getNotes().add(new Note(ticket, author, "Step " + i, now));
				}
				entities.persist(ticket);
				return ticket.getNotes().size();
			}).checkedBy("select count(*), sum(author_id) from note"),
			Kind.jpaTransaction("changes of an indexed decimal", Payments.class, (payments, draw) -> {
				List<Payment> found = payments.findByAccountIdIn(draw.ids("account", 2));
				found.forEach((payment) -> payment.setAmount(payment.getAmount().add(BigDecimal.ONE)));
				return found.size();
			}).checkedBy("select sum(amount) from payment"),
			Kind.jpaTransaction("a change under a lock", OtherTickets.class, (tickets, draw) -> {
				Ticket ticket = tickets.findLockedById(draw.id("ticket")).orElseThrow();
				ticket.setPriority(1 + ticket.getPriority() % 5);
				return ticket;
			}).checkedBy("select sum(version) from ticket"));

	private Writes() {
	}

}
