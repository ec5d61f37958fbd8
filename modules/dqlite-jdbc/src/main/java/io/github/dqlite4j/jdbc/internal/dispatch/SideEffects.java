package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.internal.catalog.WriteEffectQueries;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.TimeTrigger;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Finds the tables that a write may reach through foreign keys and triggers.
 */
final class SideEffects {

	private static final Set<String> WITHOUT_EFFECT = Set.of("NO ACTION", "RESTRICT");

	private static final Set<String> BODY = Set.of("WHEN", "BEGIN", "AS");

	private final SchemaSession session;

	private final Set<String> tables = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	private SideEffects(SchemaSession session) {
		this.session = session;
	}

	/**
	 * Return the tables that may be changed or read besides the rows of a write.
	 */
	static Set<String> of(SchemaSession session, String table, boolean deletes, boolean changesKey)
			throws SQLException {
		SideEffects effects = new SideEffects(session);
		effects.follow(table, deletes, changesKey);
		return effects.tables;
	}

	/**
	 * Return the tables that TRUNCATE empties with a table: all that refer to it.
	 */
	static Set<String> ofTruncate(SchemaSession session, String table) throws SQLException {
		Set<String> tables = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		Deque<String> parents = new ArrayDeque<>(List.of(table));
		while (!parents.isEmpty()) {
			session.rows(WriteEffectQueries.CHILDREN, parents.remove())
				.stream()
				.map((key) -> key.get(0))
				.filter(tables::add)
				.forEach(parents::add);
		}
		return tables;
	}

	/**
	 * Return the tokens of the triggers that an event fires, such as {@code UPDATE}.
	 */
	static List<SqlToken> triggerBodies(SchemaSession session, String table, String event) throws SQLException {
		List<SqlToken> bodies = new ArrayList<>();
		for (List<String> trigger : session.rows(WriteEffectQueries.TRIGGERS_AND_VIEW, table)) {
			List<SqlToken> tokens = SqlTokens.all(trigger.get(0));
			List<SqlToken> head = tokens.stream().takeWhile((token) -> BODY.stream().noneMatch(token::is)).toList();
			if (TimeTrigger.parse(trigger.get(0)) == null && head.stream().anyMatch((token) -> token.is(event))) {
				bodies.addAll(tokens.subList(head.size(), tokens.size()));
			}
		}
		return bodies;
	}

	private void follow(String table, boolean deletes, boolean changesKey) throws SQLException {
		if (deletes || changesKey) {
			for (List<String> key : this.session.rows(WriteEffectQueries.CHILDREN, table)) {
				if (deletes && !WITHOUT_EFFECT.contains(key.get(1))
						|| changesKey && !WITHOUT_EFFECT.contains(key.get(2))) {
					add(key.get(0));
				}
			}
		}
		for (List<String> trigger : this.session.rows(WriteEffectQueries.TRIGGERS_AND_VIEW, table)) {
			if (TimeTrigger.parse(trigger.get(0)) == null) {
				addNamed(trigger.get(0));
			}
		}
	}

	/**
	 * Any word counts, so that a body that the parser lacks hides no table.
	 */
	private void addNamed(String definition) throws SQLException {
		SqlTokens tokens = new SqlTokens(definition);
		tokens.skipTo(BODY);
		List<SqlToken> body = SqlTokens.all(definition.substring(tokens.start()));
		for (List<String> name : this.session.rows(ObjectQueries.NAMES)) {
			if (body.stream()
				.anyMatch((token) -> token.type() != SqlToken.Type.LITERAL
						&& token.name().equalsIgnoreCase(name.get(0)))) {
				add(name.get(0));
			}
		}
	}

	private void add(String table) throws SQLException {
		if (this.tables.add(table)) {
			follow(table, true, true);
		}
	}

}
