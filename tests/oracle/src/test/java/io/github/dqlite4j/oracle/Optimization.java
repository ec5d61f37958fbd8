package io.github.dqlite4j.oracle;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.translation.rewrites.Rewrite;
import io.github.dqlite4j.testing.Sql;

/**
 * A rewrite of the compiler or an edit of the planner. The product lists them, so a new
 * one is tested without a change here.
 */
sealed interface Optimization {

	/**
	 * Return all optimizations.
	 * @param database has the engine, which names its edits
	 */
	static List<Optimization> all(Database database) throws SQLException {
		try (Connection connection = database.connect()) {
			String edits = Sql.rows(connection, QuerySchema.VERBATIM + "select dqlite_planner_edits()").getFirst();
			return Stream
				.<Optimization>concat(Stream.of(Rewrite.values()).map(Pass::new),
						Stream.of(edits.split(",")).map(Edit::new))
				.toList();
		}
	}

	String name();

	/**
	 * Return the others of a list.
	 */
	default List<Optimization> removedFrom(List<Optimization> all) {
		return all.stream().filter((other) -> !equals(other)).toList();
	}

	record Pass(Rewrite rewrite) implements Optimization {

		@Override
		public String name() {
			return this.rewrite.name();
		}

	}

	record Edit(String name) implements Optimization {
	}

}
