package io.github.dqlite4j.benchmarks.wide.seen;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.benchmarks.wide.Draw;
import io.github.dqlite4j.benchmarks.wide.Jdbc;
import io.github.dqlite4j.benchmarks.wide.Kind;

/**
 * Transactions of several statements, of the sorts that TPC-C has. Each locks its rows in
 * the order of the tables and keys, so none can deadlock.
 */
final class Transactions {

	private static final LocalDateTime NOW = LocalDateTime.of(2026, 1, 1, 12, 0);

	private static final String TOTALS = """
			select (select sum(takings) from depot), (select sum(next_number) from desk), (select sum(balance) from patron),
			(select sum(sold) from stock), (select sum(amount) from booking_line), (select count(*) from receipt)""";

	static final List<Kind> KINDS = List.of(Kind.jdbc("a patron's last booking", Transactions::lastBooking),
			Kind.jdbc("goods that run short", (jdbc, draw) -> jdbc.inTransaction(() -> {
				int desk = (int) draw.id("desk");
				return jdbc.query(
						"""
								select count(distinct s.goods_id) from booking_line l join stock s on s.goods_id = l.goods_id and s.depot_id = ?
								where l.desk_id = ? and l.number > ? and s.quantity < ?""",
						1 + desk % 4, desk, draw.rows("booking") / 40 - 20, 15 + draw.below(10));
			})), Kind.jdbc("a booking of ten lines", Transactions::book).checkedBy(TOTALS),
			Kind.jdbc("a payment", Transactions::pay).checkedBy(TOTALS),
			Kind.clientsOfJdbc("8 clients with 4 of a mix each", 8, 4, (jdbc, draw) -> {
				int choice = draw.below(10);
				if (choice == 0) {
					lastBooking(jdbc, draw);
				}
				else if (choice < 6) {
					book(jdbc, draw);
				}
				else {
					pay(jdbc, draw);
				}
				return choice;
			}).checkedBy(TOTALS));

	private Transactions() {
	}

	private static Object lastBooking(Jdbc jdbc, Draw draw) throws SQLException {
		long patron = draw.id("patron");
		return jdbc.inTransaction(() -> {
			Object name = jdbc.query("select name, balance from patron where id = ?", patron);
			List<Object> last = jdbc.query(
					"select desk_id, number from booking where patron_id = ? order by made desc, number desc limit 1",
					patron)
				.getFirst();
			return List.of(name, jdbc.query(
					"select goods_id, quantity, amount from booking_line where desk_id = ? and number = ? order by line",
					last.toArray()));
		});
	}

	private static Object book(Jdbc jdbc, Draw draw) throws SQLException {
		int desk = (int) draw.id("desk");
		int depot = 1 + desk % 4;
		long patron = draw.id("patron");
		return jdbc.inTransaction(() -> {
			Object terms = jdbc.query("select p.rebate, d.vat from patron p, depot d where p.id = ? and d.id = ?",
					patron, depot);
			Object number = jdbc.query("select next_number from desk where id = ? for update", desk)
				.getFirst()
				.getFirst();
			jdbc.update("update desk set next_number = next_number + 1 where id = ?", desk);
			jdbc.update("insert into booking (desk_id, number, patron_id, made) values (?, ?, ?, ?)", desk, number,
					patron, NOW);
			List<List<?>> lines = new ArrayList<>();
			for (long goods : draw.ids("goods", 10)) {
				Object price = jdbc.query("select price, name from goods where id = ?", goods).getFirst().getFirst();
				jdbc.update(
						"""
								update stock set quantity = case when quantity > 12 then quantity - 1 else 100 end, sold = sold + 1
								where depot_id = ? and goods_id = ?""",
						depot, goods);
				lines.add(List.of(desk, number, lines.size() + 1, goods, price));
			}
			jdbc.batch(
					"insert into booking_line (desk_id, number, line, goods_id, quantity, amount) values (?, ?, ?, ?, 1, ?)",
					lines.size(), lines::get);
			return List.of(terms, lines);
		});
	}

	private static Object pay(Jdbc jdbc, Draw draw) throws SQLException {
		int desk = (int) draw.id("desk");
		BigDecimal amount = draw.amount();
		String surname = "Family " + (draw.id("patron") + 2) / 3;
		return jdbc.inTransaction(() -> {
			jdbc.update("update depot set takings = takings + ? where id = ?", amount, 1 + desk % 4);
			jdbc.update("update desk set takings = takings + ? where id = ?", amount, desk);
			Object patron = jdbc.query("select id, name from patron where surname = ? order by name, id", surname)
				.getFirst()
				.getFirst();
			jdbc.update("update patron set balance = balance - ?, payments = payments + 1 where id = ?", amount,
					patron);
			jdbc.update("insert into receipt (patron_id, amount, paid) values (?, ?, ?)", patron, amount, NOW);
			return patron;
		});
	}

}
