package io.github.dqlite4j.jdbc.internal.nesting;

import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.internal.catalog.WriteEffectQueries;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Decides whether a replay may keep generated values, although others have committed
 * higher ones since.
 * <p>
 * A transaction was told the ID 7, and another one has since inserted 1007. If it keeps
 * the 7, its {@code UPDATE … WHERE id = (SELECT max(id) FROM t)} changes the other's row,
 * and the count is still 1. So no write may query a table that the transaction writes. A
 * SELECT needs no such care, because its rows are compared.
 */
final class KeyOrder {

	private static final String QUERYING = "one of its writes or a trigger queries a table that it has changed";

	private final boolean isolated;

	private final boolean queriesOwnTable;

	/**
	 * The tables in which triggers give rows new IDs, above which the transaction's later rows
	 * belong.
	 */
	private final Set<String> renumbered = new HashSet<>();

	/**
	 * Examine the writes of a transaction.
	 * @param isolated whether it has a snapshot, which can't contain later IDs
	 */
	KeyOrder(List<Step> steps, boolean isolated, Exchanges exchanges)
			throws IOException, EngineException, NotRepeatableException {
		Map<String, Step> writes = new HashMap<>();
		steps.stream().filter(Step::changesRows).forEach((step) -> writes.put(step.original().sql(), step));
		Set<String> queried = new HashSet<>();
		writes.keySet().forEach((sql) -> queried.addAll(queriedNames(sql)));
		Map<String, String> views = new HashMap<>();
		for (List<String> object : exchanges.rows(WriteEffectQueries.VIEWS_AND_TRIGGERS)) {
			if (object.get(0).equals("view")) {
				views.put(folded(object.get(1)), object.get(2));
			}
			else {
				queried.addAll(queriedNames(object.get(2)));
				this.renumbered.addAll(namesAfter("INTO", object.get(2)));
			}
		}
		while (!Collections.disjoint(queried, views.keySet())) {
			List.copyOf(queried)
				.stream()
				.map(views::remove)
				.filter(Objects::nonNull)
				.forEach((sql) -> queried.addAll(queriedNames(sql)));
		}
		this.isolated = isolated;
		this.queriesOwnTable = !queried.isEmpty() && writesAny(queried, writes.values(), exchanges);
	}

	private static boolean writesAny(Set<String> names, Collection<Step> writes, Exchanges exchanges)
			throws IOException, EngineException, NotRepeatableException {
		Map<List<String>, Table.Name> roots = Footprint.roots(exchanges);
		for (Step write : writes) {
			if (Footprint.of(write, roots, exchanges)
				.written()
				.stream()
				.anyMatch((table) -> names.contains(folded(table.name())))) {
				return true;
			}
		}
		return false;
	}

	/**
	 * Return the tables and views that a text may query, among other words. With LIMIT, a
	 * DELETE or UPDATE is itself a query.
	 */
	private static Set<String> queriedNames(String sql) {
		Set<String> names = namesAfter("FROM", sql);
		SqlTokens tokens = new SqlTokens(sql);
		tokens.skipTo(Set.of("LIMIT"));
		if (!tokens.isAtEnd()) {
			names.addAll(namesAfter("DELETE", sql));
			names.addAll(namesAfter("UPDATE", sql));
		}
		return names;
	}

	private static Set<String> namesAfter(String word, String sql) {
		Set<String> names = new HashSet<>();
		List<SqlToken> tokens = SqlTokens.all(sql);
		boolean found = false;
		for (int i = 0; i < tokens.size(); i++) {
			SqlToken token = tokens.get(i);
			if (found && token.type() != SqlToken.Type.LITERAL && !isInQualifiedColumn(tokens, i)) {
				names.add(folded(token.name()));
			}
			found |= token.is(word) && (i == 0 || !tokens.get(i - 1).is("DELETE"));
		}
		return names;
	}

	private static boolean isInQualifiedColumn(List<SqlToken> tokens, int index) {
		return index + 1 < tokens.size() && tokens.get(index + 1).is('.')
				|| tokens.get(index - 1).is('.') && !tokens.get(index - 2).name().equalsIgnoreCase("main");
	}

	/**
	 * Refuse a transaction that its time or its values of sequences could mislead. They
	 * are parameters of its statements, so it can't get new ones.
	 */
	void requireHarmless(Recording recording) throws NotRepeatableException {
		if (recording.hasUsedSequence() && (this.isolated || this.queriesOwnTable)) {
			throw new NotRepeatableException("others may have passed its value of a sequence, and "
					+ (this.isolated ? "it is above READ COMMITTED" : QUERYING));
		}
		if (recording.hasUsedClock() && this.queriesOwnTable) {
			throw new NotRepeatableException("others may have written a later time than its now(), and " + QUERYING);
		}
	}

	/**
	 * Return whether a kept ID must be the highest of its table.
	 */
	boolean matters(String table) {
		return this.isolated || this.queriesOwnTable || this.renumbered.contains(folded(table));
	}

	private static String folded(String name) {
		return name.toLowerCase(Locale.ROOT);
	}

}
