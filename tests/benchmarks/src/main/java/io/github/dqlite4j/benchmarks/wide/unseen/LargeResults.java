package io.github.dqlite4j.benchmarks.wide.unseen;

import java.sql.PreparedStatement;
import java.util.List;

import io.github.dqlite4j.benchmarks.wide.Jdbc;
import io.github.dqlite4j.benchmarks.wide.Kind;

/**
 * Results of thousands of rows.
 */
final class LargeResults {

	static final List<Kind> KINDS = List.of(Kind.query("an export of a join", """
			select n.id, n.body, n.written, a.email, a.public_id from note n join account a on a.id = n.author_id
			where n.id > ? order by n.id limit 10000""", (draw) -> List.of(draw.below(50))),
			Kind.jdbc("wide decimals with a fetch size", (jdbc, draw) -> jdbc.inTransaction(() -> {
				try (PreparedStatement query = jdbc.connection()
					.prepareStatement("select id, amount, booked from payment where account_id <= ? order by booked")) {
					query.setFetchSize(500);
					query.setLong(1, 2000 + draw.below(50));
					return Jdbc.read(query.executeQuery());
				}
			})));

	private LargeResults() {
	}

}
