package io.github.dqlite4j.versions.internal.merging;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import org.jspecify.annotations.Nullable;

/**
 * The part of a trigger that forbids changes: its queries that raise an error, without
 * its writes. It is read from tokens, because a verbatim trigger need not have a tree.
 *
 * @param trigger the stored trigger
 * @param after whether it fires after the change
 * @param verb {@code INSERT}, {@code UPDATE} or {@code DELETE}
 * @param condition what must hold for it to fire
 * @param queries its queries, each with a semicolon
 */
public record Guard(SchemaObject trigger, boolean after, String verb, String condition, String queries) {

	private static final Set<String> VERBS = Set.of("INSERT", "UPDATE", "DELETE");

	/**
	 * Read a definition.
	 * @return {@code null} unless it is a trigger that raises errors
	 */
	public static @Nullable Guard of(SchemaObject object) {
		if (!object.type().equals("trigger")) {
			return null;
		}
		SqlTokens tokens = new SqlTokens(object.sql());
		tokens.skip("CREATE", "TRIGGER");
		tokens.takeQualifiedName();
		boolean after = tokens.isAt("AFTER");
		tokens.skipTo(VERBS);
		String verb = tokens.takeName().toUpperCase(Locale.ROOT);
		List<String> assigned = new ArrayList<>();
		while (tokens.skip("OF") || tokens.skip(',')) {
			assigned.add("new.%1$s IS NOT old.%1$s COLLATE BINARY".formatted(Database.quote(tokens.takeName())));
		}
		tokens.skip("ON");
		tokens.takeQualifiedName();
		tokens.skip("FOR", "EACH", "ROW");
		String condition = assigned.isEmpty() ? "1" : "(" + String.join(" OR ", assigned) + ")";
		if (tokens.skip("WHEN")) {
			condition += " AND (" + takeCondition(tokens) + ")";
		}
		tokens.skip("BEGIN");
		String queries = takeQueries(tokens, raisesError(condition));
		return queries.isEmpty() ? null : new Guard(object, after, verb, aborting(condition), aborting(queries));
	}

	private static String takeCondition(SqlTokens tokens) {
		int start = tokens.start();
		while (!tokens.isAtEnd() && !tokens.isAt("BEGIN")) {
			// a column may be called begin
			tokens.skip('.');
			tokens.skipOne();
		}
		return tokens.since(start);
	}

	/**
	 * Return the queries of a body, or an empty text if the trigger raises no error.
	 */
	private static String takeQueries(SqlTokens tokens, boolean conditionRaises) {
		StringBuilder queries = new StringBuilder();
		while (!tokens.isAtEnd()) {
			boolean isQuery = tokens.isAny(Set.of("SELECT", "WITH", "VALUES"));
			int start = tokens.start();
			while (!tokens.isAtEnd() && !tokens.skip(';')) {
				tokens.next();
			}
			queries.append(isQuery ? tokens.since(start) : "");
		}
		return (conditionRaises || raisesError(queries.toString())) ? queries + "SELECT 1;" : "";
	}

	private static boolean raisesError(String sql) {
		return !waysToFail(sql).isEmpty();
	}

	/**
	 * {@code ROLLBACK} would end the transaction of the merge, and {@code FAIL} would
	 * keep a part of a statement.
	 */
	private static String aborting(String sql) {
		StringBuilder text = new StringBuilder(sql);
		waysToFail(sql).reversed().forEach((way) -> text.replace(way.start(), way.end(), "ABORT"));
		return text.toString();
	}

	private static List<SqlToken> waysToFail(String sql) {
		List<SqlToken> tokens = SqlTokens.all(sql);
		List<SqlToken> ways = new ArrayList<>();
		for (int i = 2; i < tokens.size(); i++) {
			if (tokens.get(i - 2).is("RAISE") && tokens.get(i - 1).is('(') && !tokens.get(i).is("IGNORE")) {
				ways.add(tokens.get(i));
			}
		}
		return ways;
	}

	/**
	 * Return whether a trigger with this name and table is among some definitions.
	 */
	public boolean isAmong(Set<SchemaObject> definitions) {
		return definitions.stream()
			.anyMatch((other) -> other.type().equals("trigger") && other.name().equalsIgnoreCase(this.trigger.name())
					&& other.table().equalsIgnoreCase(this.trigger.table()));
	}

	/**
	 * Return the tables that it may read, also through views.
	 * @param relations the query of each view, and an empty text for each table
	 */
	public Set<String> reads(Map<String, String> relations) {
		Set<String> named = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		addNames(this.condition + " " + this.queries, relations, named);
		return named.stream()
			.filter((name) -> "".equals(relations.get(name)))
			.collect(Collectors.toCollection(() -> new TreeSet<>(String.CASE_INSENSITIVE_ORDER)));
	}

	private static void addNames(String sql, Map<String, String> relations, Set<String> named) {
		List<SqlToken> tokens = SqlTokens.all(sql);
		for (int i = 0; i < tokens.size(); i++) {
			boolean isColumn = i > 1 && tokens.get(i - 1).is('.') && !tokens.get(i - 2).is("MAIN");
			String query = (isColumn || tokens.get(i).type() == SqlToken.Type.LITERAL) ? null
					: relations.get(tokens.get(i).name());
			if (query != null && named.add(tokens.get(i).name())) {
				addNames(query, relations, named);
			}
		}
	}

}
