package io.github.dqlite4j.benchmarks.wide.unseen;

import java.time.LocalDate;
import java.util.List;

import io.github.dqlite4j.benchmarks.wide.Kind;

/**
 * Reports over large joins, of the sorts that TPC-H has.
 */
final class Reports {

	static final List<Kind> KINDS = List.of(Kind.query("trade between two countries",
			"""
					select vc.name, bc.name, extract(year from i.sent), sum(i.price) from item i join vendor v on v.id = i.vendor_id
					join purchase p on p.id = i.purchase_id join buyer b on b.id = p.buyer_id join country vc on vc.id = v.country_id
					join country bc on bc.id = b.country_id where (vc.name = ? and bc.name = ? or vc.name = ? and bc.name = ?)
					and i.sent between date '2021-01-01' and date '2022-12-31' group by 1, 2, 3 order by 1, 2, 3""",
			(draw) -> {
				String one = "Country " + (1 + draw.below(12));
				String other = "Country " + (13 + draw.below(12));
				return List.of(one, other, other, one);
			}),
			Kind.query("the most valuable stock",
					"""
							with worth as (select o.article_id, sum(o.cost * o.available) as amount from offer o join vendor v on v.id = o.vendor_id
							join country c on c.id = v.country_id where c.name = ? group by o.article_id)
							select article_id, amount from worth where amount > 2 * (select avg(amount) from worth) order by amount desc, article_id""",
					(draw) -> List.of("Country " + draw.id("country"))),
			Kind.query("delays by carrier",
					"""
							select i.carrier, count(*) filter (where p.urgency in ('express', 'high')), count(*), max(i.arrived - i.promised)
							from purchase p join item i on i.purchase_id = p.id where i.carrier in (?, ?) and i.arrived > i.promised and i.sent < i.promised
							and i.arrived >= ? and i.arrived < ? group by i.carrier order by i.carrier""",
					(draw) -> {
						LocalDate from = draw.month();
						return List.of(draw.any("air", "barge"), draw.any("rail", "sea"), from, from.plusYears(1));
					}),
			Kind.query("the best three vendors of each continent",
					"""
							select continent, name, sales from (select c.continent, v.name, sum(i.price * i.quantity) as sales,
							row_number() over (partition by c.continent order by sum(i.price * i.quantity) desc, v.id) as place
							from item i join vendor v on v.id = i.vendor_id join country c on c.id = v.country_id where i.sent >= ? and i.sent < ?
							group by c.continent, v.id, v.name) ranked where place <= 3 order by continent, place""",
					(draw) -> {
						LocalDate from = draw.month();
						return List.of(from, from.plusMonths(3));
					}),
			Kind.query("vendors of each sort of article",
					"""
							select a.brand, a.packing, count(distinct o.vendor_id) as vendors from article a join offer o on o.article_id = a.id
							where a.brand <> ? and a.weight in (3, 11, 19, 27, 35, 43) and o.vendor_id not in (select id from vendor where balance < 0)
							group by a.brand, a.packing order by vendors desc, a.brand, a.packing""",
					(draw) -> List.of("Brand " + draw.below(25))),
			Kind.query("vendors who alone were late",
					"""
							select v.name, count(*) as purchases from vendor v join country c on c.id = v.country_id join item i on i.vendor_id = v.id
							join purchase p on p.id = i.purchase_id where c.name = ? and p.state = 'paid' and i.arrived > i.promised
							and not exists (select 1 from item j where j.purchase_id = p.id and j.vendor_id <> v.id and j.arrived > j.promised)
							group by v.name order by purchases desc, v.name limit 50""",
					(draw) -> List.of("Country " + draw.id("country"))));

	private Reports() {
	}

}
