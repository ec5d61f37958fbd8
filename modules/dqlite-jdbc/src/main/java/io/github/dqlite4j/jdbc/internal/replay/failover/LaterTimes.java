package io.github.dqlite4j.jdbc.internal.replay.failover;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.jdbc.internal.replay.Exchanges;
import io.github.dqlite4j.jdbc.internal.replay.InsertText;
import io.github.dqlite4j.jdbc.internal.replay.NotRepeatableException;
import io.github.dqlite4j.jdbc.internal.replay.Step;
import io.github.dqlite4j.jdbc.internal.replay.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.protocol.Parameters;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether others have stored later times than an interrupted transaction.
 * <p>
 * It began at 10:00:00 and stored {@code now() + interval '1 hour'}, and its replay runs
 * at 10:00:03. That expression gives 11:00:00 for its start and 11:00:03 for the present,
 * so its tables are searched for a value in that range. This works alike for local times
 * and epochs. Where the range can't be calculated, a later time may exist.
 */
final class LaterTimes {

	private static final String CLOCK = "DQLITE_NOW";

	/**
	 * The most rows of a table that are searched, since all writers wait meanwhile.
	 */
	private static final int MAX_ROWS = 100_000;

	private static final int MAX_RANGES = 16;

	private LaterTimes() {
	}

	/**
	 * Search the tables before the replay changes them.
	 * @param start the time of the transaction
	 */
	static boolean mayExist(String start, List<Step> steps, Collection<Table.Name> tables, Exchanges exchanges)
			throws IOException, EngineException, NotRepeatableException {
		Set<String> ranges = ranges(Quoting.literal(start), steps);
		if (ranges == null) {
			return true;
		}
		try {
			for (Table.Name name : tables) {
				// events are ordered by their commits
				if (!name.name().equals(EventTable.NAME)
						&& !exchanges.rows(search(Table.read(name, false, exchanges), ranges)).isEmpty()) {
					return true;
				}
			}
			return false;
		}
		catch (EngineException ex) {
			if (ex.kind() != FailureKind.STATEMENT) {
				throw ex;
			}
			return true;
		}
	}

	private static String search(Table table, Set<String> ranges) {
		String inRange = table.visible()
			.stream()
			.map((column) -> "t.%1$s > r.low AND t.%1$s <= r.high".formatted(table.column(column)))
			.collect(Collectors.joining(", "));
		return "WITH dqlite4j_ranges (low, high) AS MATERIALIZED (VALUES " + String.join(", ", ranges)
				+ ") SELECT 1 WHERE EXISTS (SELECT 1 FROM " + table.quoted() + " LIMIT 1 OFFSET " + MAX_ROWS
				+ ") OR EXISTS (SELECT 1 FROM dqlite4j_ranges r, " + table.quoted()
				+ " t WHERE r.low > r.high OR 1 IN (" + inRange + "))";
	}

	/**
	 * Return the ranges as rows for VALUES, or {@code null} if they are unknown or too
	 * many.
	 */
	private static @Nullable Set<String> ranges(String start, List<Step> steps) {
		Set<String> ranges = new LinkedHashSet<>(List.of("(" + start + ", " + CLOCK + "())"));
		Map<String, Optional<List<Expression>>> timesByText = new HashMap<>();
		for (Step step : steps) {
			Optional<List<Expression>> times = timesByText.computeIfAbsent(step.original().sql(), LaterTimes::times);
			if (times.isEmpty()) {
				return null;
			}
			for (Expression time : times.get()) {
				ranges.add("(" + at(start, time, step.parameters()) + ", " + at("NULL", time, step.parameters()) + ")");
			}
			if (ranges.size() > MAX_RANGES) {
				return null;
			}
		}
		return ranges;
	}

	/**
	 * Return the expressions in which a statement stores or selects the time, or nothing
	 * if it also uses the time in another way than these and its WHERE.
	 */
	private static Optional<List<Expression>> times(String sent) {
		if (clocks(sent) == 0) {
			return Optional.of(List.of());
		}
		String sql = unwrapped(numbered(sent));
		List<Expression> values = new ArrayList<>();
		List<Expression> conditions = new ArrayList<>();
		Statement statement = InsertText.parse(sql);
		if (statement instanceof Statement.Change change) {
			change.assignments().forEach((assignment) -> values.add(assignment.value()));
			Stream.ofNullable(change.where()).forEach(conditions::add);
		}
		else if (statement instanceof Statement.Insert insert) {
			Stream.ofNullable(insert.query()).forEach((query) -> addParts(query, values, conditions));
			for (Statement.Upsert upsert : insert.upserts()) {
				upsert.assignments().forEach((assignment) -> values.add(assignment.value()));
				Stream.ofNullable(upsert.where()).forEach(conditions::add);
			}
		}
		else if (statement instanceof Query query) {
			addParts(query, values, conditions);
		}
		List<Expression> times = new ArrayList<>();
		values.forEach((value) -> addTimes(value, times, conditions));
		long found = Stream.concat(times.stream(), conditions.stream())
			.mapToLong((expression) -> clocks(expression.place().text()))
			.sum();
		return (found == clocks(sql)) ? Optional.of(times) : Optional.empty();
	}

	private static void addParts(Query query, List<Expression> values, List<Expression> conditions) {
		if (InsertText.isWrapped(query)) {
			addParts(query.with().get(0).query(), new ArrayList<>(), conditions);
		}
		for (Query.Part part : query.parts()) {
			if (part instanceof Query.Select select) {
				select.items().forEach((item) -> Stream.ofNullable(item.expression()).forEach(values::add));
				Stream.ofNullable(select.where()).forEach(conditions::add);
			}
			else if (part instanceof Query.Values list) {
				list.rows().forEach((row) -> values.addAll(row.items()));
			}
		}
	}

	/**
	 * Move the times of a {@linkplain InsertText#isWrapped wrapped} query to the outer
	 * one, which converts them to their stored form.
	 */
	private static String unwrapped(String sql) {
		if (!(InsertText.parse(sql) instanceof Statement.Insert insert) || insert.query() == null
				|| !InsertText.isWrapped(insert.query())) {
			return sql;
		}
		Query.CommonTable rows = insert.query().with().get(0);
		if (rows.query().parts().size() != 1 || !(rows.query().parts().get(0) instanceof Query.Select inner)
				|| inner.items().size() != rows.columns().size()) {
			return sql;
		}
		List<Expression> outer = new ArrayList<>();
		addParts(insert.query(), outer, new ArrayList<>());
		Map<Place, String> replacements = new HashMap<>();
		for (Expression part : outer.stream().flatMap((value) -> value.walk().stream()).toList()) {
			int column = (part instanceof Expression.Name name) ? rows.columns().indexOf(name.name()) : -1;
			Expression value = (column >= 0) ? inner.items().get(column).expression() : null;
			if (value != null && clocks(value.place().text()) > 0) {
				replacements.put(value.place(), "NULL");
				replacements.put(part.place(), "(" + value.place().text() + ")");
			}
		}
		return replaced(new Place(sql, 0, sql.length()), replacements);
	}

	/**
	 * Give each parameter its number, so that it can be moved.
	 */
	private static String numbered(String sql) {
		Map<Place, String> numbers = new HashMap<>();
		for (SqlTokens tokens = new SqlTokens(sql); !tokens.isAtEnd();) {
			int start = tokens.start();
			int number = tokens.takeParameter();
			if (number > 0) {
				numbers.put(new Place(sql, start, tokens.previousEnd()), "?" + number);
			}
			else {
				tokens.next();
			}
		}
		return replaced(new Place(sql, 0, sql.length()), numbers);
	}

	/**
	 * Add a value that depends on the time and on no row, or such values among which it
	 * chooses.
	 */
	private static void addTimes(Expression value, List<Expression> times, List<Expression> conditions) {
		if (clocks(value.place().text()) == 0) {
			return;
		}
		if (value.walk().stream().noneMatch(LaterTimes::dependsOnRowOrChance)) {
			times.add(value);
		}
		else if (value.bare() instanceof Expression.Case choice) {
			conditions.addAll(choice.conditions());
			choice.results().forEach((result) -> addTimes(result, times, conditions));
		}
		else if (value.bare() instanceof Expression.Call call && call.name().equals("COALESCE")) {
			call.arguments().forEach((argument) -> addTimes(argument, times, conditions));
		}
	}

	private static boolean dependsOnRowOrChance(Expression part) {
		return part instanceof Expression.Name || part instanceof Expression.Subquery
				|| part instanceof Expression.Unread || part instanceof Expression.In
				|| part instanceof Expression.Call call && call.name().startsWith("RANDOM");
	}

	private static long clocks(String sql) {
		return SqlTokens.all(sql).stream().filter((token) -> token.is(CLOCK)).count();
	}

	/**
	 * Return an expression without parameters. It has the time as
	 * {@code coalesce(?, dqlite_now())}.
	 * @param time a literal for that parameter; NULL stands for the present
	 */
	private static String at(String time, Expression expression, Parameters parameters) {
		List<Expression> parts = expression.walk();
		Set<Expression> clocks = parts.stream()
			.filter((part) -> part instanceof Expression.Call call && call.name().equals("COALESCE")
					&& call.arguments().get(call.arguments().size() - 1) instanceof Expression.Call last
					&& last.name().equals(CLOCK))
			.map((clock) -> Expression.operands(clock).get(0))
			.collect(Collectors.toSet());
		Map<Place, String> literals = new HashMap<>();
		for (Expression part : parts) {
			if (part instanceof Expression.Parameter parameter) {
				Object value = parameters.value(parameter.number() - 1);
				String literal = (value != null) ? "(" + ReplayedKeys.literal(value) + ")" : "NULL";
				literals.put(part.place(), clocks.contains(part) ? time : literal);
			}
		}
		return replaced(expression.place(), literals);
	}

	private static String replaced(Place whole, Map<Place, String> replacements) {
		StringBuilder text = new StringBuilder();
		int copied = whole.start();
		for (Place place : replacements.keySet().stream().sorted(Comparator.comparingInt(Place::start)).toList()) {
			text.append(whole.sql(), copied, place.start()).append(replacements.get(place));
			copied = place.end();
		}
		return text.append(whole.sql(), copied, whole.end()).toString();
	}

}
