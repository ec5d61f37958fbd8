package io.github.dqlite4j.benchmarks.wide.unseen;

import java.util.List;
import java.util.stream.Collectors;

import io.github.dqlite4j.benchmarks.wide.Kind;

/**
 * Statements and connections that are used once.
 */
final class FirstUses {

	static final List<Kind> KINDS = List.of(
			Kind.jdbc("a list of literals",
					(jdbc, draw) -> jdbc.query("select id, email from account where id in (%s) order by id".formatted(
							draw.ids("account", 25).stream().map(String::valueOf).collect(Collectors.joining(", "))))),
			Kind.jdbc("a page with a comment for tracing", (jdbc, draw) -> jdbc
				.query("select id, title, opened from ticket where reporter_id = ? order by id desc limit 10 /* trace="
						+ draw.newUuid() + " */", draw.id("account"))));

	private FirstUses() {
	}

}
