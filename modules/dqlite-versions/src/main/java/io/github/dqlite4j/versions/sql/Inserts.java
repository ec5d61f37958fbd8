package io.github.dqlite4j.versions.sql;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.hook.Execution;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.versions.internal.branches.IdRanges;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.IdCounters;
import io.github.dqlite4j.versions.internal.storage.Literals;

/**
 * Runs an {@code INSERT} on a branch, whose generated IDs must be in its own range.
 *
 * @param ranges the ranges of the branch
 */
record Inserts(IdRanges ranges) {

	private static final Set<String> INTO = Set.of("INTO");

	private static final Set<String> NO_VALUE = Set.of("NULL", "DEFAULT");

	private static final Set<String> END_OF_ITEM = Set.of("FROM", "WHERE", "UNION", "RETURNING");

	static boolean concern(SqlStatement statement) {
		List<String> words = statement.words();
		return statement.kind().writes() && !words.isEmpty()
				&& Set.of("INSERT", "REPLACE", "WITH").contains(words.get(0));
	}

	/**
	 * Run a statement.
	 * @param sql its text, with numbered parameters
	 */
	void run(String sql, Execution execution, Database.Work<?> proceed) throws SQLException {
		SqlTokens tokens = new SqlTokens(sql);
		tokens.skipTo(INTO);
		IdCounters.Table table = tokens.skip("INTO") ? this.ranges.find(tokens.takeQualifiedName()) : null;
		if (table == null) {
			proceed.run();
			return;
		}
		if (tokens.skip("AS")) {
			tokens.next();
		}
		int place = table.place();
		if (tokens.is('(')) {
			place = tokens.takeNames()
				.stream()
				.map(Literals::lowerCase)
				.toList()
				.indexOf(Literals.lowerCase(table.key()));
		}
		boolean few = tokens.isAt("DEFAULT") || tokens.isAt("VALUES") && sql.length() < IdRanges.MARGIN;
		if (place >= 0 && !lacksValue(tokens, place, execution) || !this.ranges.prepare(table) || few) {
			proceed.run();
		}
		else {
			this.ranges.guard(table.name(), proceed);
		}
	}

	/**
	 * Return whether a row has {@code NULL} or {@code DEFAULT} in the place of the key.
	 */
	private static boolean lacksValue(SqlTokens tokens, int place, Execution execution) throws SQLException {
		if (tokens.skip("VALUES")) {
			do {
				List<String> items = tokens.is('(') ? tokens.takeItems() : List.of();
				if (place < items.size() && isEmpty(new SqlTokens(items.get(place)), execution)) {
					return true;
				}
			}
			while (tokens.skip(','));
			return false;
		}
		if (tokens.isAt("DEFAULT")) {
			return true;
		}
		tokens.skipTo(Set.of("SELECT"));
		tokens.skip("SELECT");
		for (int i = 0; i < place && !tokens.isAtEnd() && !tokens.isAny(END_OF_ITEM);) {
			i += tokens.is(',') ? 1 : 0;
			tokens.skipOne();
		}
		return !tokens.isAtEnd() && isEmpty(tokens, execution);
	}

	private static boolean isEmpty(SqlTokens item, Execution execution) throws SQLException {
		return item.isAny(NO_VALUE) || item.text().matches("[?][0-9]+")
				&& execution.parameter(Integer.parseInt(item.text().substring(1))) == null;
	}

}
