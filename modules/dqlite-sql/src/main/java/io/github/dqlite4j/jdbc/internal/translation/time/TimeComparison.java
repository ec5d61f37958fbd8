package io.github.dqlite4j.jdbc.internal.translation.time;

import java.sql.SQLException;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredValues;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TimeValue;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.backend.TimeForm;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.CopiedValues;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.type.TemporalText;

/**
 * Compares times by their value: it chooses one spelling for all operands, in which texts
 * sort as times do.
 * <p>
 * {@code made > '2026-03-01 10:00'} becomes
 * {@code dqlite_convert(made, 'wall', -1, NULL) > '2026-03-01 10:00:00.000000000'}.
 *
 * @param context the statement
 * @param subject the operand that the others are compared with, or {@code null} if all
 * are literals, parameters or the clock
 * @param form the spelling
 * @param orders whether it asks for more than equality
 */
public record TimeComparison(Context context, @Nullable Value subject, TimeForm form, boolean orders) {

	private static final String NAME = "the time in the comparison";

	/**
	 * Return the comparison of some operands, or {@code null} if they are no times.
	 */
	public static @Nullable TimeComparison of(Context context, List<Value> operands, boolean orders) {
		List<Value> times = operands.stream().filter((value) -> value.kind().isTemporal()).toList();
		// one literal that is no time must not hide the others of a list
		boolean withTime = !times.isEmpty() && !context.isDefinition() && operands.stream()
			.anyMatch((value) -> value.known() != null && !value.is(Kind.NULL) && mayBeTime(context, value));
		if (times.isEmpty() || !operands.stream()
			.allMatch((value) -> mayBeTime(context, value) || withTime && value.text() != null)) {
			return null;
		}
		List<Value> stored = operands.stream().filter((value) -> !isInHand(value)).toList();
		Value subject = stored.stream()
			.filter((value) -> value.column() != null)
			.findFirst()
			.orElse(stored.isEmpty() ? null : stored.get(0));
		if (times.stream().anyMatch((value) -> value.is(Kind.TIME))) {
			return times.stream().allMatch((value) -> value.is(Kind.TIME))
					? new TimeComparison(context, subject, TimeForm.TIME, orders) : null;
		}
		boolean ofDates = stored.stream().allMatch((value) -> value.is(Kind.DATE));
		if (times.stream().allMatch((value) -> value.is(Kind.DATE))) {
			return ofDates ? new TimeComparison(context, subject, TimeForm.DATE, orders) : null;
		}
		// PostgreSQL gives a Timestamp the type of the date beside it
		if (ofDates && subject != null
				&& times.stream()
					.allMatch((value) -> value.is(Kind.DATE)
							|| value.is(Kind.MOMENT) && value.known() != null && value.known().parameter() > 0)) {
			return new TimeComparison(context, subject, TimeForm.DATE, orders);
		}
		boolean utc = subject == null || stored.stream().anyMatch(TimeComparison::isInstant);
		return new TimeComparison(context, subject, utc ? TimeForm.UTC : TimeForm.LOCAL, orders);
	}

	/**
	 * Return whether a value is a literal, a parameter or {@code CURRENT_TIMESTAMP}.
	 */
	public static boolean isInHand(Value value) {
		return value.known() != null || value.is(Form.NOW);
	}

	private static boolean isInstant(Value value) {
		return value.is(Kind.INSTANT) && !value.is(Form.SPELLED);
	}

	private static boolean mayBeTime(Context context, Value value) {
		if (value.known() != null && value.known().literal() instanceof String text) {
			return context.hasPostgresRules() || TimeValue.parse(new TimeValue(text).value()) != null
					|| TimeLiterals.standard(value) != value;
		}
		return value.kind().isTemporal() || value.is(Kind.NULL) || value.is(Kind.TEXT) && value.column() == null;
	}

	/**
	 * Return an operand in the spelling of this comparison.
	 */
	public String operand(Value value) throws SQLException {
		return operand(value, UnaryOperator.identity());
	}

	/**
	 * Like {@link #operand(Value)}, with a change of the text of a parameter or literal.
	 */
	public String operand(Value value, UnaryOperator<Object> edge) throws SQLException {
		if (value.known() != null) {
			return this.context.derive(TimeLiterals.standard(value),
					(given) -> edge.apply(spelled(given, this.form == TimeForm.UTC)));
		}
		if (this.form == TimeForm.DATE) {
			return (mayHaveTime(value) && this.context.target().part() == Target.Part.NONE)
					? "CASE typeof(" + value.sql() + ") WHEN 'text' THEN "
							+ CopiedValues.ifValid(value,
									"substr(" + value.sql() + ", 1, " + TimeValue.DATE_LENGTH + ")")
							+ " ELSE " + value.sql() + " END"
					: value.sql();
		}
		// SQLite's datetime() has whole seconds, like its CURRENT_TIMESTAMP
		if (value.is(Form.NOW)
				&& !(this.subject != null && this.subject.is(Kind.TIMESTAMP) && this.subject.is(Form.SPELLED))) {
			return isNowLocal() ? ClockSql.localNow(this.context) : utcNow();
		}
		return this.context.backend()
			.time(this.form == TimeForm.UTC ? TimeSql.utc(this.context, value) : value.sql(), this.form);
	}

	/**
	 * Earlier releases stored a time in a column of dates if they were given one. Only an
	 * equality lets an index use its further columns, so such a date is taken as it is.
	 */
	public static boolean mayHaveTime(Value date) {
		return date.column() != null && date.column().use() != Table.Use.BEFORE_OTHERS;
	}

	public String utcNow() {
		return ClockSql.withoutZone(ClockSql.now(this.context));
	}

	public boolean isNowLocal() {
		return this.context.hasPostgresRules() && this.form == TimeForm.LOCAL && this.subject != null
				&& this.subject.kind().isTemporal() && !this.subject.is(Form.SPELLED);
	}

	/**
	 * Return whether a value may be one that a copy holds in place of a time. Words that
	 * PostgreSQL reads as times would find the wrong rows.
	 */
	private boolean mayBeInCopy(Object given) {
		String text = TypedText.plain(given).toString().strip();
		return this.subject != null && this.subject.type().copied()
				&& (this.orders ? text.isEmpty() : !text.matches("(?i)now(\\(\\))?|epoch|today|tomorrow|yesterday"));
	}

	/**
	 * Return the text of a literal or parameter in this comparison.
	 * @param utc whether a time with a date is wanted in UTC, or else as a local time
	 */
	public Object spelled(Object given, boolean utc) throws SQLException {
		TimeValue time = new TimeValue(given);
		String name = (this.context.hasPostgresRules() && !mayBeInCopy(given)
				|| this.orders && StoredValues.isBeyond9999(given)) ? NAME : null;
		boolean hasForm = this.context.timeRules().of(this.subject).hasForm();
		boolean date = this.subject != null && this.subject.is(Kind.DATE);
		if (this.form == TimeForm.DATE) {
			return time.stored(Kind.DATE, -1, name);
		}
		if (date && !utc && given instanceof TypedText typed && typed.takesTypeOfDate()) {
			return new TimeValue(time.stored(Kind.DATE, -1, name)).wall(name);
		}
		if (given instanceof TypedText typed && typed.kind() == Kind.INSTANT && this.form != TimeForm.TIME
				&& (date || !utc && isLocal(typed, hasForm))) {
			return hasForm ? besideLocalTimes(time.local(), typed) : time.local();
		}
		if (this.form == TimeForm.TIME) {
			return hasForm ? time.formed(Kind.TIME, -1, name) : time.stored(Kind.TIME, -1, name);
		}
		Object text = utc ? time.utc(name) : time.wall(name);
		return hasForm ? TimeValue.inMicroseconds(text) : text;
	}

	/**
	 * PostgreSQL compares local times with an instant as instants, and takes an hour that
	 * the clocks repeat for its second pass. So an instant of the first pass lies before
	 * all of that hour, between two microseconds.
	 */
	private static Object besideLocalTimes(String local, TypedText instant) {
		ZoneOffsetTransition change = ZoneId.systemDefault()
			.getRules()
			.getTransition(TemporalText.parse(local).dateTime());
		return (change != null && instant.instant() != null && instant.instant().isBefore(change.getInstant()))
				? TemporalText.of(change.getDateTimeAfter().minusNanos(1)) : TimeValue.inMicroseconds(local);
	}

	/**
	 * Return whether an instant is compared by its local time, as PostgreSQL does with an
	 * {@code OffsetDateTime}. That of Hibernate counts in UTC, and so does any
	 * {@code Instant} beside an older column.
	 */
	private boolean isLocal(TypedText instant, boolean hasForm) {
		if (this.subject == null || !this.subject.is(Kind.TIMESTAMP) || !hasForm && this.subject.column() == null
				|| !this.context.isQueryOrWrite() || this.context.slots().isInUtc()) {
			return false;
		}
		// the local time of the first or last day may have no year of four digits
		return instant.instant() != null && !instant.text().startsWith("9999") && !instant.text().startsWith("0000");
	}

}
