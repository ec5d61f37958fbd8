package io.github.dqlite4j.jdbc.internal.translation.writes;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TimeTrigger;
import io.github.dqlite4j.jdbc.internal.schema.TimeTrigger.Condition;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.dialect.DialectRewriter;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.queries.Expressions;
import io.github.dqlite4j.jdbc.internal.translation.time.ClockSql;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeSql;
import org.jspecify.annotations.Nullable;

/**
 * Lets a write set the columns of {@linkplain TimeTrigger time triggers} itself.
 * <p>
 * If a trigger sets {@code made} to {@code now()}, {@code UPDATE d SET n = 1} becomes
 * {@code UPDATE d SET n = 1, `made` = dqlite_convert(dqlite_now(), …)}.
 */
public final class TimeTriggerColumns {

	private final Context context;

	private final @Nullable Table table;

	public TimeTriggerColumns(Context context, @Nullable Table table) {
		this.context = context;
		this.table = table;
	}

	private List<TimeTrigger> triggers(boolean onInsert) {
		// the stored triggers serve the writes of other triggers
		return (this.table != null && !this.context.isTrigger())
				? this.table.timeTriggers().stream().filter((trigger) -> trigger.onInsert() == onInsert).toList()
				: List.of();
	}

	/**
	 * Return the SQL of the value that a trigger gives its column.
	 */
	public String time(TimeTrigger trigger) throws SQLException {
		Expression expression = Objects
			.requireNonNull(StatementParser.expression(DialectRewriter.expression(trigger.time())));
		Assignments assignments = new Assignments(this.context, this.table);
		return assignments.sql(assignments.column(trigger.column()),
				new Expressions(this.context, new Scope()).of(expression));
	}

	boolean appliesToInserts() {
		return !triggers(true).isEmpty();
	}

	/**
	 * Return the SQL that an insert stores in a column.
	 * @param value what it would store, or {@code null} if it leaves the column out
	 */
	@Nullable String inserted(String column, @Nullable String value) throws SQLException {
		String sql = value;
		for (TimeTrigger trigger : triggers(true)) {
			if (trigger.column().equalsIgnoreCase(column)) {
				sql = (sql != null && trigger.conditions().contains(Condition.NO_VALUE))
						? "coalesce(" + sql + ", " + time(trigger) + ")" : time(trigger);
			}
		}
		return sql;
	}

	/**
	 * Return the assignments to put behind those of an update. The engine takes the last
	 * one for a column.
	 * @param assigned the columns that it names, in a set that ignores the case
	 * @param values the SQL of those that have a value of their own
	 * @param target the name of the table in the statement
	 */
	String assignments(Set<String> assigned, Map<String, String> values, String target) throws SQLException {
		StringBuilder added = new StringBuilder();
		Map<String, String> times = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		for (TimeTrigger trigger : triggers(false)) {
			String column = trigger.column();
			boolean keepsAssigned = trigger.conditions().contains(Condition.NOT_ASSIGNED) || !values.containsKey(column)
					&& (!trigger.conditions().isEmpty() || !trigger.compared().isEmpty());
			if (assigned.contains(column) && keepsAssigned
					|| !trigger.assigned().isEmpty() && trigger.assigned().stream().noneMatch(assigned::contains)) {
				continue;
			}
			String otherwise = times.getOrDefault(column, values.getOrDefault(column, old(target, column)));
			List<String> conditions = new ArrayList<>();
			if (trigger.conditions().contains(Condition.ROW_CHANGED)) {
				conditions.add(changes(List.copyOf(assigned), values, target));
			}
			if (!trigger.compared().isEmpty()) {
				conditions
					.add(changes(trigger.compared().stream().filter(assigned::contains).toList(), values, target));
			}
			if (trigger.conditions().contains(Condition.SAME_VALUE)) {
				conditions
					.add("NOT " + changes(values.containsKey(column) ? List.of(column) : List.of(), values, target));
			}
			if (trigger.conditions().contains(Condition.NO_VALUE)) {
				conditions.add("(" + otherwise + ") IS NULL");
			}
			String time = updateTime(trigger, target);
			times.put(column, conditions.isEmpty() ? time : "CASE WHEN " + String.join(" AND ", conditions) + " THEN "
					+ time + " ELSE " + otherwise + " END");
		}
		// if the time stayed the same, the stored trigger would update the row once more
		times.forEach((column, sql) -> added.append(", ")
			.append(Quoting.identifier(column))
			.append(" = ")
			.append(ClockSql.ofRepeatableStatement(this.context, sql)));
		return added.toString();
	}

	/**
	 * Return the time for an update. The driver reads the clock before the statement
	 * waits for the write lock. If another writer has given the row a later time
	 * meanwhile, the engine reads it again, so that the row's time does not go back.
	 */
	private String updateTime(TimeTrigger trigger, String target) throws SQLException {
		String time = time(trigger);
		String ofDriver = ClockSql.ofRepeatableStatement(this.context, time);
		String ofEngine = ClockSql.ofStatement(this.context, time);
		return ofDriver.equals(ofEngine) ? ofEngine : "CASE WHEN %1$s > %2$s AND %1$s <= %3$s THEN %3$s ELSE %2$s END"
			.formatted(old(target, trigger.column()), ofDriver, ofEngine);
	}

	private static String old(String target, String column) {
		return Quoting.identifier(target) + "." + Quoting.identifier(column);
	}

	/**
	 * Return the condition that one of several columns gets another value. One that gets
	 * it from a row of a subquery counts as changed.
	 */
	private String changes(List<String> columns, Map<String, String> values, String target) {
		return columns.isEmpty() ? "0"
				: columns.stream()
					.map((column) -> values.containsKey(column)
							? differs(column, old(target, column), values.get(column)) : "1")
					.collect(Collectors.joining(" OR ", "(", ")"));
	}

	private String differs(String name, String old, String value) {
		Table.Column column = (this.table != null) ? this.table.column(name) : null;
		if (column == null || !column.type().kind().isTemporal()) {
			return old + " COLLATE BINARY IS NOT (" + value + ")";
		}
		Kind kind = column.type().kind();
		return TimeSql.byValue(this.context, kind, old) + " IS NOT "
				+ TimeSql.byValue(this.context, kind, "(" + value + ")");
	}

}
