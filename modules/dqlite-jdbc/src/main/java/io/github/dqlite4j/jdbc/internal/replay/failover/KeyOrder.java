package io.github.dqlite4j.jdbc.internal.replay.failover;

import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.internal.catalog.WriteEffectQueries;
import io.github.dqlite4j.jdbc.internal.replay.Exchanges;
import io.github.dqlite4j.jdbc.internal.replay.Footprint;
import io.github.dqlite4j.jdbc.internal.replay.InsertText;
import io.github.dqlite4j.jdbc.internal.replay.NotRepeatableException;
import io.github.dqlite4j.jdbc.internal.replay.Recording;
import io.github.dqlite4j.jdbc.internal.replay.Step;
import io.github.dqlite4j.jdbc.internal.replay.Table;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Decides whether a replay may keep generated values, although others have committed
 * higher ones since.
 * <p>
 * A transaction was told the ID 7, and another one has since inserted 1007. If it keeps
 * the 7, its {@code UPDATE … WHERE id = (SELECT max(id) FROM t)} changes the other's row,
 * and the count is still 1. So if a write, or a trigger that it fires, queries a table
 * that the transaction writes, its kept values must still be the highest. A SELECT needs
 * no such care, because its rows are compared. Nor does the condition of
 * {@code INSERT … SELECT 'k' WHERE NOT EXISTS (…)}, whose answer is the count.
 */
final class KeyOrder {

	private static final String QUERYING = "one of its writes or a trigger queries a table that it has changed";

	private final boolean isolated;

	private final boolean queriesOwnTable;

	/**
	 * The tables in which triggers give rows new IDs, above which the transaction's later
	 * rows belong.
	 */
	private final Set<String> renumbered = new HashSet<>();

	private final Set<Table.Name> written = new LinkedHashSet<>();

	/**
	 * Examine the writes of a transaction.
	 * @param isolated whether it has a snapshot, which can't contain later IDs
	 */
	KeyOrder(List<Step> steps, boolean isolated, Exchanges exchanges)
			throws IOException, EngineException, NotRepeatableException {
		Map<String, List<Step>> writes = steps.stream()
			.filter(Step::changesRows)
			.collect(Collectors.groupingBy((step) -> step.original().sql()));
		Map<String, String> views = new HashMap<>();
		Map<String, String> triggers = new HashMap<>();
		for (List<String> object : exchanges.rows(WriteEffectQueries.VIEWS_AND_TRIGGERS)) {
			(object.get(0).equals("view") ? views : triggers).put(folded(object.get(1)), object.get(2));
		}
		Set<String> queried = new HashSet<>();
		if (!triggers.isEmpty() || writes.keySet().stream().anyMatch((sql) -> !queriedNames(sql).isEmpty())) {
			Map<List<String>, Table.Name> roots = Footprint.roots(exchanges);
			Set<String> aggregates = Set.copyOf(exchanges.column(WriteEffectQueries.AGGREGATES));
			for (List<Step> executions : writes.values()) {
				Footprint footprint = footprint(executions.get(0), roots, exchanges);
				List<String> fired = footprint.triggers()
					.stream()
					.map((name) -> triggers.get(folded(name)))
					.filter(Objects::nonNull)
					.toList();
				for (String trigger : fired) {
					queried.addAll(queriedNames(trigger));
					this.renumbered.addAll(namesAfter("INTO", trigger));
				}
				queried.addAll(queriedNames(unconfirmedText(executions, fired, aggregates)));
				this.written.addAll(footprint.written());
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
		this.queriesOwnTable = this.written.stream().anyMatch((table) -> queried.contains(folded(table.name())));
	}

	private static Footprint footprint(Step write, Map<List<String>, Table.Name> roots, Exchanges exchanges)
			throws IOException, EngineException, NotRepeatableException {
		try {
			return Footprint.of(write, roots, exchanges);
		}
		catch (EngineException ex) {
			if (ex.kind() != FailureKind.STATEMENT) {
				throw ex;
			}
			// it had failed for a missing table, or else it will fail in the replay
			return Footprint.UNKNOWN;
		}
	}

	/**
	 * Return the text of a write, without a condition whose answer its counts confirm. A
	 * count of 0 confirms nothing if a trigger also runs for a row that is left out.
	 */
	private static String unconfirmedText(List<Step> executions, List<String> triggers, Set<String> aggregates) {
		String sql = executions.get(0).original().sql();
		boolean confirmed = executions.stream().allMatch((step) -> step.count() > 0)
				|| triggers.stream().noneMatch(KeyOrder::precedesInsert);
		return confirmed ? InsertText.withoutConditionOfItsRow(sql, aggregates) : sql;
	}

	private static boolean precedesInsert(String trigger) {
		SqlTokens tokens = new SqlTokens(trigger);
		tokens.skipTo(Set.of("AFTER", "INSERT", "UPDATE", "DELETE"));
		return tokens.isAt("INSERT");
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
	 * Refuse a transaction that its {@code now()} or its values of sequences could
	 * mislead. The application may know them, so it can't get new ones. The times that
	 * its triggers have set can be taken anew: it only knows those from compared rows.
	 */
	void requireHarmless(Recording recording, List<Step> steps, Exchanges exchanges)
			throws IOException, EngineException, NotRepeatableException {
		if (recording.hasUsedSequence() && (this.isolated || this.queriesOwnTable)) {
			throw new NotRepeatableException("others may have passed its value of a sequence, and "
					+ (this.isolated ? "it is above READ COMMITTED" : QUERYING));
		}
		String time = recording.startTime();
		if (time != null && this.queriesOwnTable && LaterTimes.mayExist(time, steps, this.written, exchanges)) {
			if (recording.hasUsedClock()) {
				throw new NotRepeatableException(
						"others may have written a later time than its now(), and " + QUERYING);
			}
			recording.forgetStatementTimes();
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
