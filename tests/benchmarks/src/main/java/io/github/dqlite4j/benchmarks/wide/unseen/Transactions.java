package io.github.dqlite4j.benchmarks.wide.unseen;

import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.benchmarks.wide.Kind;

/**
 * Transactions of several statements, of the sorts that TPC-C has.
 */
final class Transactions {

	private static final LocalDateTime NOW = LocalDateTime.of(2026, 1, 2, 8, 0);

	static final List<Kind> KINDS = List
		.of(Kind.jdbc("dispatching the oldest bookings of a depot", (jdbc, draw) -> jdbc.inTransaction(() -> {
			List<Object> worths = new ArrayList<>();
			for (int desk = (int) draw.id("depot"); desk <= 40; desk += 4) {
				List<Object> oldest = jdbc.query(
						"select number, patron_id from booking where desk_id = ? and driver is null order by number limit 1",
						desk)
					.getFirst();
				Object number = oldest.getFirst();
				jdbc.update("update booking set driver = 1 where desk_id = ? and number = ?", desk, number);
				jdbc.update("update booking_line set dispatched = ? where desk_id = ? and number = ?", NOW, desk,
						number);
				Object worth = jdbc
					.query("select sum(amount) from booking_line where desk_id = ? and number = ?", desk, number)
					.getFirst()
					.getFirst();
				jdbc.update("update patron set balance = balance + ? where id = ?", worth, oldest.getLast());
				// keeps the work from running out
				jdbc.update("update booking set driver = null where desk_id = ? and number = ?", desk, number);
				worths.add(worth);
			}
			return worths;
		})).checkedBy("select sum(balance) from patron"),
				Kind.clientsOfJdbc("8 clients with 5 transfers each", 8, 5, (jdbc, draw) -> jdbc.inTransaction(() -> {
					List<Long> patrons = draw.ids("patron", 2);
					BigDecimal amount = draw.amount();
					for (long patron : patrons) {
						jdbc.query("select balance from patron where id = ? for update", patron);
					}
					jdbc.update("update patron set balance = balance - ? where id = ?", amount, patrons.getFirst());
					jdbc.update("update patron set balance = balance + ? where id = ?", amount, patrons.getLast());
					return jdbc.update("insert into receipt (patron_id, amount, paid) values (?, ?, ?)",
							patrons.getFirst(), amount, NOW);
				})).checkedBy("select sum(balance * id), (select sum(amount) from receipt) from patron"));

	private Transactions() {
	}

}
