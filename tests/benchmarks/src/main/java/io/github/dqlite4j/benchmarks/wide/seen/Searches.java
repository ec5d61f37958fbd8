package io.github.dqlite4j.benchmarks.wide.seen;

import java.util.List;

import io.github.dqlite4j.benchmarks.wide.Kind;

/**
 * What PostgreSQL answers from a GIN index, and the alphabetical order.
 */
final class Searches {

	static final List<Kind> KINDS = List.of(
			Kind.query("jsonb contains",
					"select id, name from product where attributes @> cast(? as jsonb) order by id",
					(draw) -> List.of("{\"color\": \"teal\", \"size\": " + draw.below(50) + "}")),
			Kind.query("ilike with trigrams", "select id, name from product where name ilike ? order by id limit 20",
					(draw) -> List.of("%" + draw.hash("product").substring(0, 5) + "%")),
			Kind.query("an index on a value in JSON",
					"select id, name from product where attributes ->> 'model' = ? order by id",
					(draw) -> List.of("M" + draw.below(5000))),
			Kind.query("an alphabetical page",
					"select id, name from product where name >= ? order by name, id limit 20",
					(draw) -> List.of(draw.any("blue", "Écru", "navy r", "Teal"))),
			Kind.query("the alphabetical order without an index",
					"select id, maker from product where price < ? order by maker, id limit 50",
					(draw) -> List.of(200 + draw.below(20))));

	private Searches() {
	}

}
