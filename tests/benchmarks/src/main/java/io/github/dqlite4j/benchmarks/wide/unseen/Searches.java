package io.github.dqlite4j.benchmarks.wide.unseen;

import java.util.List;

import io.github.dqlite4j.benchmarks.wide.Kind;

/**
 * What PostgreSQL answers from a GIN index, and the alphabetical order.
 */
final class Searches {

	static final List<Kind> KINDS = List.of(
			Kind.query("an array contains",
					"select id, name from product where tags @> array[cast(? as text)] order by id limit 20",
					(draw) -> List.of(draw.either("tag" + draw.below(10), "tag" + (10 + draw.below(990))))),
			Kind.query("a count of nested jsonb",
					"select count(*), min(price) from product where attributes @> cast(? as jsonb)",
					(draw) -> List.of("{\"origin\": {\"plant\": " + draw.below(500) + "}}")),
			Kind.query("completion of a prefix", "select sku, name from product where sku like ? order by sku limit 10",
					(draw) -> List.of("SKU-" + (1 + draw.below(draw.rows("product") / 100)) + "1%")));

	private Searches() {
	}

}
