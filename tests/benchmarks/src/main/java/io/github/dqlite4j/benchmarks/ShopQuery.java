package io.github.dqlite4j.benchmarks;

import java.time.LocalDateTime;
import java.util.List;

/**
 * A query of the {@link Shop}, whose rows have a definite order.
 *
 * @param kind selects it on the command line
 * @param label its name in the table
 * @param sql the same for both databases
 * @param parameters their values
 */
record ShopQuery(String kind, String label, String sql, List<Object> parameters) {

	/**
	 * The kind for which PostgreSQL gets a GIN index. It comes last, because the index
	 * stays.
	 */
	static final String GIN = "gin";

	private static final String TOTALS = """
			with a as (select date_trunc('day', made) d, count(*) n from visit where id <= %2$d group by 1),
			b as (select date_trunc('day', made) d, count(*) n from inquiry where id <= %2$d group by 1)
			select count(*), sum(a.n + b.n) from a %1$s b on a.d = b.d""";

	private static final String CONTAINS = "select count(*) from orders where doc @> cast(? as jsonb)";

	private static final String COUPON = "{\"channel\": \"web\", \"coupon\": 7}";

	static final List<ShopQuery> ALL = List.of(join("a.made = b.made", ""), join("a.seen = b.seen", ", with a zone"),
			join("b.day = a.day + 1", ""), join("lower(a.name) = lower(b.name)", ""),
			of("join", "two totals for 4,000 days, joined", TOTALS.formatted("join", 4000)),
			of("join", "two totals for 730 days, with `full join`", TOTALS.formatted("full join", 730)),
			of("join", "31 days of a series, `left join` the orders",
					"""
							select d::date, count(id) from generate_series(date '2025-01-01', date '2025-01-31', interval '1 day') d
							left join orders on made::date = d::date group by 1 order by 1"""),
			of("join", "the same, by `date_trunc('day', made) = d`",
					"""
							select d, count(id) from generate_series(timestamp '2025-01-01', timestamp '2025-01-31', interval '1 day') d
							left join orders on date_trunc('day', made) = d group by 1 order by 1"""),
			of("status", "`status = ? order by made desc limit 20`",
					"select id from orders where status = ? order by made desc limit 20", "done"),
			of("status", "`status = ?` and one month of `made`",
					"select count(*), sum(customer) from orders where status = ? and made >= ? and made < ?", "done",
					LocalDateTime.of(2025, 3, 1, 0, 0), LocalDateTime.of(2025, 4, 1, 0, 0)),
			of("json", "`doc @> ?`", CONTAINS, COUPON),
			of("text", "`mail ~* '…'`",
					"select count(*) from customer where mail ~* '^[a-z0-9._%+-]+@[a-z0-9.-]+\\.[a-z]{2,}$'"),
			text("regexp_replace(body, '\\s+', ' ', 'g')"), text("regexp_replace(body, '[^0-9]', '', 'g')"),
			text("regexp_replace(body, '<[^>]*>', '', 'g')"), text("reverse(body)"), text("initcap(body)"),
			time("shipped > made + interval '2 days'", ""), time("paid > billed + interval '2 days'", ", with a zone"),
			time("extract(epoch from shipped - made) > 3600", ""),
			time("extract(epoch from paid - billed) > 3600", ", with a zone"),
			of("distinct", "`distinct on`: the last order of each customer",
					"select distinct on (customer) customer, id, status from orders order by customer, made desc"),
			of("distinct", "`distinct on`: the largest line of each product",
					"select distinct on (product) * from line order by product, quantity desc, id"),
			of("unicode", "a page in the alphabetical order, from an index",
					"select id, recipient from orders order by recipient, id limit 20"),
			of(GIN, "`doc @> ?`; PostgreSQL uses a GIN index", CONTAINS, COUPON));

	private static ShopQuery of(String kind, String label, String sql, Object... parameters) {
		return new ShopQuery(kind, label, sql, List.of(parameters));
	}

	private static ShopQuery join(String condition, String note) {
		return of("join", "a join on `" + condition + "`" + note,
				"select count(*), sum(a.id + b.id) from visit a join inquiry b on " + condition);
	}

	private static ShopQuery text(String call) {
		return of("text", "`" + call + "`", "select " + call + " from article");
	}

	private static ShopQuery time(String condition, String note) {
		return of("time", "`" + condition + "`" + note, "select count(*) from orders where " + condition);
	}

}
