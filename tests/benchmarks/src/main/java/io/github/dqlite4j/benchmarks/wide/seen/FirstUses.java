package io.github.dqlite4j.benchmarks.wide.seen;

import java.util.List;

import io.github.dqlite4j.benchmarks.wide.Jdbc;
import io.github.dqlite4j.benchmarks.wide.Kind;

/**
 * Statements and connections that are used once.
 */
final class FirstUses {

	static final List<Kind> KINDS = List.of(
			Kind.jdbc("a lookup with a literal",
					(jdbc, draw) -> jdbc.query("select id, title, opened from ticket where id = " + draw.id("ticket")
							+ " and version < " + (1000 + draw.number()))),
			Kind.jdbc("a join that was never sent",
					(jdbc, draw) -> jdbc
						.query("""
								select t.id, t.title as title_%s, p.name, r.name, (select count(*) from note n where n.ticket_id = t.id) from ticket t
								join project p on p.id = t.project_id left join account r on r.id = t.assignee_id where t.id = ?"""
							.formatted(draw.number()), draw.id("ticket"))),
			Kind.jdbc("a connection and a lookup", (jdbc, draw) -> {
				try (Jdbc another = jdbc.another()) {
					return another.query("select name from account where id = ?", draw.id("account"));
				}
			}));

	private FirstUses() {
	}

}
