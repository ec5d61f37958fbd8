package io.github.dqlite4j.jdbc.internal.nesting;

import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Decides whether a replay may insert a row below the IDs that are in its table now.
 * <p>
 * A transaction was told the ID 7, and another one has since inserted 1007. If it keeps
 * the 7, its {@code UPDATE … WHERE id = (SELECT max(id) FROM t)} changes the other's row,
 * and the count is still 1. A query needs no such care, because its rows are compared.
 */
final class KeyOrder {

	/**
	 * The triggers of versions only copy the changed row.
	 */
	private static final String VIEWS_AND_TRIGGERS = """
			SELECT type, name, sql FROM main.sqlite_schema
			WHERE type = 'view' OR type = 'trigger' AND name NOT GLOB 'vc_*'""";

	private final boolean isolated;

	/**
	 * The names in lower case of the tables whose order may matter, among other words.
	 */
	private final Set<String> ordered = new HashSet<>();

	/**
	 * Find the tables that the writes of a transaction may query.
	 * @param isolated whether it has a snapshot, which can't contain later IDs
	 */
	KeyOrder(List<Step> steps, boolean isolated, Exchanges exchanges)
			throws IOException, EngineException, NotRepeatableException {
		this.isolated = isolated;
		steps.stream()
			.filter(Step::changesRows)
			.map((step) -> step.original().sql())
			.distinct()
			.forEach((sql) -> addNames(sql, false));
		Map<String, String> views = new HashMap<>();
		for (List<String> object : exchanges.rows(VIEWS_AND_TRIGGERS)) {
			if (object.get(0).equals("view")) {
				views.put(folded(object.get(1)), object.get(2));
			}
			else {
				addNames(object.get(2), true);
			}
		}
		while (!Collections.disjoint(this.ordered, views.keySet())) {
			List.copyOf(this.ordered)
				.stream()
				.map(views::remove)
				.filter(Objects::nonNull)
				.forEach((sql) -> addNames(sql, false));
		}
	}

	/**
	 * Add the names from the first query of a text on. With LIMIT, a DELETE or UPDATE is
	 * itself a query. The inserts of a trigger count too, since they get new IDs.
	 */
	private void addNames(String sql, boolean trigger) {
		List<SqlToken> tokens = SqlTokens.all(sql);
		boolean counts = tokens.stream().anyMatch((token) -> token.is("LIMIT"));
		for (int i = 1; i < tokens.size(); i++) {
			SqlToken token = tokens.get(i);
			counts |= token.is("FROM") && !tokens.get(i - 1).is("DELETE") || trigger && token.is("INTO");

			if (counts && !isInQualifiedColumn(tokens, i) && token.type() != SqlToken.Type.LITERAL) {
				this.ordered.add(folded(token.name()));
			}
		}
	}

	private static boolean isInQualifiedColumn(List<SqlToken> tokens, int index) {
		return index + 1 < tokens.size() && tokens.get(index + 1).is('.')
				|| tokens.get(index - 1).is('.') && !tokens.get(index - 2).name().equalsIgnoreCase("main");
	}

	/**
	 * Note that an INSERT gets new IDs, above which the transaction's later rows belong.
	 */
	void renumbered(String table) {
		this.ordered.add(folded(table));
	}

	/**
	 * Return whether a kept ID must be the highest of its table.
	 */
	boolean matters(String table) {
		return this.isolated || this.ordered.contains(folded(table));
	}

	private static String folded(String name) {
		return name.toLowerCase(Locale.ROOT);
	}

}
