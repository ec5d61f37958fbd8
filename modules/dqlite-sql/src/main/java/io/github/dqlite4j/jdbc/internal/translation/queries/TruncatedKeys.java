package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

import io.github.dqlite4j.jdbc.internal.functions.CalendarSql;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.translation.backend.Backend;
import io.github.dqlite4j.jdbc.internal.translation.backend.TimeForm;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.queries.JoinKeys.Side;
import io.github.dqlite4j.jdbc.internal.translation.time.CalendarTimes;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeComparison;
import org.jspecify.annotations.Nullable;

/**
 * Cheaper {@link JoinKeys} for a calendar, as in {@code date_trunc('day', opened) = d}.
 * The key of a row is only its local day, such as {@code 2026-03-01}, which is neither
 * made a timestamp again nor an instant. The calendar does the reverse: {@code d} has the
 * key of the day that it begins, or else NULL.
 */
final class TruncatedKeys {

	/**
	 * The characters of a time that each unit keeps.
	 */
	private static final Map<String, Integer> LENGTHS = Map.of("year", 4, "month", 7, "day", 10);

	/**
	 * If the clocks skip this much, midnight may fall on the next day.
	 */
	private static final int HOURS_OF_A_SKIPPED_DAY = 23;

	private final Context context;

	private final Scope scope;

	private final JoinSearches searches;

	TruncatedKeys(Context context, Scope scope, JoinSearches searches) {
		this.context = context;
		this.scope = scope;
		this.searches = searches;
	}

	/**
	 * Return the keys of two sides, which are equal exactly if the sides are, or
	 * {@code null} if there are no such.
	 */
	@Nullable List<String> of(Side one, Side other) throws SQLException {
		TimeComparison times = TimeComparison.of(this.context, List.of(one.value(), other.value()), false);
		if (times != null && this.context.backend().convertsTimes()
				&& (times.form() == TimeForm.LOCAL || times.form() == TimeForm.UTC && !skipsDay())) {
			Period first = period(one);
			Period second = period(other);
			if (first != null && second != null && first.unit().equals(second.unit())) {
				return List.of(first.key(), second.key());
			}
			if (first != null && second == null && isCalendar(other)) {
				return List.of(first.key(), begunBy(other, first.unit(), times.form()));
			}
			if (first == null && second != null && isCalendar(one)) {
				return List.of(begunBy(one, second.unit(), times.form()), second.key());
			}
		}
		return null;
	}

	/**
	 * Its key costs more than the usual one, so a calendar must promise few rows: it is
	 * calculated, or has each date once.
	 */
	private boolean isCalendar(Side side) throws SQLException {
		return side.table() != JoinGraph.OUTSIDE && (!this.searches.isStored(side.table())
				|| side.value().is(Kind.DATE) && JoinSearches.isUnique(side.operand()));
	}

	private boolean skipsDay() {
		return this.context.slots()
			.zone()
			.getRules()
			.getTransitions()
			.stream()
			.anyMatch((change) -> change.getDuration().toHours() >= HOURS_OF_A_SKIPPED_DAY);
	}

	/**
	 * Return the period to which a side cuts a stored time, if it does.
	 */
	private @Nullable Period period(Side side) throws SQLException {
		Expression node = side.operand().node();
		List<Expression> operands = (node != null) ? Expression.operands(node.bare()) : List.of();
		if (node != null && node.bare().castType() != null) {
			return (side.value().is(Kind.DATE) && storedTime(operands.get(0)) != null)
					? new Period("day", "+(" + side.value().sql() + ")") : null;
		}
		if (node == null || !(node.bare() instanceof Expression.Call call) || !call.name().equals("DATE_TRUNC")
				|| operands.size() != 2 || !(operands.get(0) instanceof Expression.Literal literal)) {
			return null;
		}
		String unit = literal.value().toLowerCase(Locale.ROOT);
		Value time = LENGTHS.containsKey(unit) ? storedTime(operands.get(1)) : null;
		return (time != null) ? new Period(unit, prefix(CalendarTimes.wall(this.context, time), unit)) : null;
	}

	private @Nullable Value storedTime(Expression operand) throws SQLException {
		Value value = new Expressions(this.context, this.scope).orArray(operand);
		return (value.column() != null && (value.is(Kind.TIMESTAMP) || value.is(Kind.INSTANT))) ? value : null;
	}

	private String begunBy(Side side, String unit, TimeForm form) {
		Backend backend = this.context.backend();
		String compared = "(" + side.form() + ")";
		String local = (form == TimeForm.UTC)
				? backend.time(backend.toLocal(compared + " || 'Z'", false), TimeForm.LOCAL) : compared;
		String start = Objects.requireNonNull(CalendarSql.truncated(local, unit));
		return "iif(" + ((form == TimeForm.UTC) ? backend.time(backend.toUtc(start), form) : start) + " = " + compared
				+ ", " + prefix(local, unit) + ", NULL)";
	}

	private static String prefix(String local, String unit) {
		return "substr(" + local + ", 1, " + LENGTHS.get(unit) + ")";
	}

	private record Period(String unit, String key) {
	}

}
