package io.github.dqlite4j.benchmarks.wide.seen;

import java.time.LocalDate;
import java.util.List;

import io.github.dqlite4j.benchmarks.wide.Draw;
import io.github.dqlite4j.benchmarks.wide.Kind;

/**
 * Reports over large joins, of the sorts that TPC-H has.
 */
final class Reports {

	static final List<Kind> KINDS = List.of(Kind.query("totals of nearly all items", """
			select outcome, carrier, count(*), sum(quantity), sum(price * (1 - rebate)), round(avg(price), 2) from item
			where sent < ? group by outcome, carrier order by outcome, carrier""", (draw) -> List
		.of(LocalDate.of(2024, 11, 1 + draw.below(28)))), Kind.query("the rebates of a year",
				"""
						select sum(price * rebate) from item where sent >= ? and sent < ? and rebate between 0.03 and 0.05 and quantity < 20""",
				(draw) -> months(draw, 12)),
			Kind.query("the largest purchases under way",
					"""
							select p.id, p.placed, sum(i.price * (1 - rebate)) as worth from buyer b join purchase p on p.buyer_id = b.id
							join item i on i.purchase_id = p.id where b.sector = ? and p.placed < ? and i.sent > ?
							group by p.id, p.placed order by worth desc, p.id limit 10""",
					(draw) -> {
						LocalDate day = draw.month();
						return List.of(draw.any("health", "retail"), day, day);
					}),
			Kind.query("late purchases by urgency",
					"""
							select urgency, count(*) from purchase p where placed >= ? and placed < ?
							and exists (select 1 from item i where i.purchase_id = p.id and i.arrived > i.promised) group by urgency order by urgency""",
					(draw) -> months(draw, 3)),
			Kind.query("domestic sales by country",
					"""
							select c.name, sum(i.price * (1 - i.rebate)) as sales from country c join buyer b on b.country_id = c.id
							join purchase p on p.buyer_id = b.id join item i on i.purchase_id = p.id
							join vendor v on v.id = i.vendor_id and v.country_id = c.id
							where p.placed >= ? and p.placed < ? and c.continent = 'Europe' group by c.name order by sales desc, c.name""",
					(draw) -> months(draw, 12)),
			Kind.query("the cheapest vendor of some articles",
					"""
							select a.id, v.name, o.cost from article a join offer o on o.article_id = a.id join vendor v on v.id = o.vendor_id
							where a.weight = ? and a.material like '%steel' and o.cost = (select min(cost) from offer where article_id = a.id)
							order by o.cost, a.id, v.name limit 100""",
					(draw) -> List.of(1 + draw.below(50))),
			Kind.query("the margin by country and year",
					"""
							select c.name, extract(year from p.placed) as year, sum(i.price * (1 - i.rebate) - o.cost * i.quantity)
							from item i join article a on a.id = i.article_id join offer o on o.article_id = i.article_id and o.vendor_id = i.vendor_id
							join purchase p on p.id = i.purchase_id join vendor v on v.id = i.vendor_id join country c on c.id = v.country_id
							where a.name like ? group by 1, 2 order by 1, 2 desc""",
					(draw) -> List.of("%" + draw.any("plum", "rust", "teal") + "%")),
			Kind.query("the buyers who return most", """
					select b.id, b.name, c.name, sum(i.price) as lost from buyer b join country c on c.id = b.country_id
					join purchase p on p.buyer_id = b.id join item i on i.purchase_id = p.id
					where p.placed >= ? and p.placed < ? and i.outcome = 'returned' group by b.id, b.name, c.name
					order by lost desc, b.id limit 20""", (draw) -> months(draw, 3)),
			Kind.query("buyers by their number of purchases",
					"""
							select purchases, count(*) from (select b.id, count(p.id) as purchases from buyer b
							left join purchase p on p.buyer_id = b.id and p.remark not like ? group by b.id) counted group by purchases order by purchases""",
					(draw) -> List.of("%" + draw.any("plum", "rust") + "%router%")),
			Kind.query("the share of premium articles",
					"""
							select round(100 * sum(case when a.material like 'premium%' then i.price else 0 end) / sum(i.price), 2)
							from item i join article a on a.id = i.article_id where i.sent >= ? and i.sent < ?""",
					(draw) -> months(draw, 1)),
			Kind.query("small quantities of one brand",
					"""
							select count(*), sum(i.price) from item i join article a on a.id = i.article_id where a.brand = ? and a.packing = ?
							and i.quantity < (select avg(quantity) / 4 from item where article_id = a.id)""",
					(draw) -> List.of("Brand " + draw.below(25), draw.any("box", "tin", "bag"))),
			Kind.query("purchases of large quantities",
					"""
							select b.name, p.id, p.total from purchase p join buyer b on b.id = p.buyer_id
							where p.id in (select purchase_id from item group by purchase_id having sum(quantity) > ?) order by p.total desc, p.id limit 100""",
					(draw) -> List.of(175 + draw.below(5))),
			Kind.query("wealthy buyers without purchases", """
					select substring(phone from 1 for 2) as prefix, count(*), sum(balance) from buyer b
					where balance > (select avg(balance) from buyer where balance > 0) and sector <> ?
					and not exists (select 1 from purchase p where p.buyer_id = b.id) group by 1 order by 1""",
					(draw) -> List.of(draw.any("health", "retail"))));

	private Reports() {
	}

	private static List<LocalDate> months(Draw draw, int months) {
		LocalDate from = draw.month();
		return List.of(from, from.plusMonths(months));
	}

}
