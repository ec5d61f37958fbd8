package io.github.dqlite4j.benchmarks.wide.unseen;

import java.util.List;

import io.github.dqlite4j.benchmarks.wide.Kind;

/**
 * Work through R2DBC.
 */
final class ReactiveWork {

	static final List<Kind> KINDS = List.of(
			Kind.r2dbc("select * of some children",
					(r2dbc, draw) -> r2dbc.query(
							"select note.* from note where note.author_id = $1 order by note.id limit $2",
							draw.id("account"), 10)),
			Kind.r2dbc("a count and a sum",
					(r2dbc, draw) -> r2dbc.query(
							"select count(ticket.id), sum(cost) from ticket where assignee_id = $1 and status = $2",
							draw.agent(), "OPEN")),
			Kind.r2dbc("a transaction that reads and updates", (r2dbc, draw) -> {
				String token = draw.hash("login");
				return r2dbc.inTransaction(r2dbc.query("select hits from login where token = $1", token)
					.delayUntil((rows) -> r2dbc.update("update login set hits = hits + 1 where token = $1", token)));
			}).checkedBy("select sum(hits) from login"));

	private ReactiveWork() {
	}

}
