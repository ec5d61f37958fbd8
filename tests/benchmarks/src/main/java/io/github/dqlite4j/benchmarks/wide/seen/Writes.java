package io.github.dqlite4j.benchmarks.wide.seen;

import java.util.List;

import io.github.dqlite4j.benchmarks.wide.Draw;
import io.github.dqlite4j.benchmarks.wide.Kind;
import io.github.dqlite4j.benchmarks.wide.jpa.Account;
import io.github.dqlite4j.benchmarks.wide.jpa.Project;
import io.github.dqlite4j.benchmarks.wide.jpa.Ticket;
import io.github.dqlite4j.benchmarks.wide.jpa.Tickets;
import jakarta.persistence.EntityManager;

/**
 * Single writes and batches, on tables with indexes and foreign keys.
 */
final class Writes {

	private static final String NEW_NOTE = "insert into note (ticket_id, author_id, body, internal, written) values (?, ?, ?, false, ?)";

	private static final String NOTES = "select count(*), sum(ticket_id), sum(author_id) from note";

	private static final String PAYMENTS = "select count(*), sum(amount) from payment";

	private static final String NEW_TICKETS = "select count(*), sum(reporter_id) from ticket where id > 99999999";

	static final List<Kind> KINDS = List.of(
			Kind.jdbc("an insert with its key",
					(jdbc, draw) -> jdbc.query(NEW_NOTE + " returning id", newNote(draw).toArray()).size())
				.checkedBy(NOTES),
			Kind.jdbc("an update by a key",
					(jdbc, draw) -> jdbc.update("update account set team = ? where id = ?", "team-" + draw.below(40),
							draw.id("account")))
				.checkedBy("select team, count(*) from account group by team order by team"),
			Kind.jdbc("an upsert", (jdbc, draw) -> jdbc.update("""
					insert into login (token, account_id, hits, seen) values (?, ?, 1, ?)
					on conflict (token) do update set hits = login.hits + 1, seen = excluded.seen""",
					draw.either(draw.hash("login"), draw.newUuid().toString()), draw.id("account"), draw.time()))
				.checkedBy("select count(*), sum(hits), max(seen) from login"),
			Kind.clientsOfJdbc("16 clients with 5 inserts each", 16, 5,
					(jdbc, draw) -> jdbc.update(NEW_NOTE, newNote(draw).toArray()))
				.checkedBy(NOTES),
			Kind.jdbc("a batch of 500 inserts",
					(jdbc, draw) -> jdbc.inTransaction(() -> jdbc.batch(NEW_NOTE, 500, (i) -> newNote(draw))))
				.checkedBy(NOTES),
			Kind.jdbc("a batch of 500 updates of an indexed decimal",
					(jdbc, draw) -> jdbc.inTransaction(() -> jdbc.batch("update payment set amount = ? where id = ?",
							500, (i) -> List.of(draw.amount(), draw.uuid("payment")))))
				.checkedBy(PAYMENTS),
			Kind.jdbc("a batch of 1,000 inserts with random keys",
					(jdbc, draw) -> jdbc.inTransaction(() -> jdbc.batch(
							"insert into payment (id, account_id, amount, currency, booked) values (?, ?, ?, 'EUR', ?)",
							1000, (i) -> List.of(draw.newUuid(), draw.id("account"), draw.amount(), draw.time()))))
				.checkedBy(PAYMENTS),
			Kind.jdbc("an update of 1,000 neighbouring rows", (jdbc, draw) -> {
				long first = 1 + draw.below(draw.rows("ticket") - 999);
				return jdbc.update("update ticket set cost = cost + 1 where id between ? and ?", first, first + 999);
			}).checkedBy("select sum(cost) from ticket"),
			Kind.jpaTransaction("save with a sequence", EntityManager.class,
					(entities, draw) -> persistTickets(entities, draw, 1))
				.checkedBy(NEW_TICKETS),
			Kind.jpaTransaction("saveAll of 50", EntityManager.class,
					(entities, draw) -> persistTickets(entities, draw, 50))
				.checkedBy(NEW_TICKETS),
			Kind.jpaTransaction("a change of a versioned entity", Tickets.class, (tickets, draw) -> {
				Ticket ticket = tickets.findById(draw.id("ticket")).orElseThrow();
				ticket.setPriority(1 + ticket.getPriority() % 5);
				return ticket;
			}).checkedBy("select count(*), sum(priority) from ticket where version > 0"),
			Kind.jpaTransaction("a modifying query", Tickets.class,
					(tickets, draw) -> tickets.setPriorities(draw.id("account"), 1 + draw.below(5)))
				.checkedBy("select sum(priority) from ticket"));

	private Writes() {
	}

	private static List<Object> newNote(Draw draw) {
		return List.of(draw.id("ticket"), draw.id("account"), "Please try it again.", draw.time());
	}

	private static int persistTickets(EntityManager entities, Draw draw, int count) {
		for (int i = 0; i < count; i++) {
			entities.persist(new Ticket(entities.getReference(Project.class, draw.id("project")),
					entities.getReference(Account.class, draw.id("account")), "A new ticket", draw.time().toInstant()));
		}
		return count;
	}

}
