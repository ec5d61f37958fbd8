package io.github.dqlite4j.benchmarks.wide.seen;

import java.util.List;

import io.github.dqlite4j.benchmarks.wide.Draw;
import io.github.dqlite4j.benchmarks.wide.Kind;
import io.github.dqlite4j.benchmarks.wide.R2dbc;
import reactor.core.publisher.Mono;

/**
 * Work through R2DBC.
 */
final class ReactiveWork {

	private static final String NOTES = "select count(*), sum(ticket_id) from note where body = 'Reactive'";

	static final List<Kind> KINDS = List.of(Kind.r2dbc("a lookup", ReactiveWork::lookUp),
			Kind.clientsOfR2dbc("16 clients with 20 lookups each", 16, 20, ReactiveWork::lookUp),
			Kind.r2dbc("a page", (r2dbc, draw) -> r2dbc.query(
					"select id, title, cost, opened from ticket where project_id = $1 order by id desc limit 20",
					draw.project())),
			Kind.r2dbc("5,000 rows",
					(r2dbc, draw) -> r2dbc.query(
							"select id, title, cost, opened from ticket where id > $1 order by id limit 5000",
							(long) draw.below(100))),
			Kind.r2dbc("an insert with its key", ReactiveWork::insert).checkedBy(NOTES),
			Kind.clientsOfR2dbc("16 clients with 5 inserts each", 16, 5, ReactiveWork::insert).checkedBy(NOTES));

	private ReactiveWork() {
	}

	private static Mono<?> lookUp(R2dbc r2dbc, Draw draw) {
		return r2dbc.query("select id, status, title, cost, opened from ticket where id = $1", draw.id("ticket"));
	}

	private static Mono<?> insert(R2dbc r2dbc, Draw draw) {
		return r2dbc.query("""
				insert into note (ticket_id, author_id, body, internal, written) values ($1, $2, 'Reactive', false, $3)
				returning id""", draw.id("ticket"), draw.id("account"), draw.time()).map(List::size);
	}

}
