package io.github.dqlite4j.jdbc.internal.translation.spellings;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TimeValue;
import io.github.dqlite4j.jdbc.internal.translation.backend.PlainSqlite;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.backend.TimeForm;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeComparison;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeLiterals;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeShortcuts;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeSql;
import io.github.dqlite4j.jdbc.type.TemporalText;

/**
 * Writes the operands of each {@link TimeComparison}, so that it also finds the rows that
 * are not of their column's kind: epochs, and instants among local times or the reverse.
 * Earlier releases, Hibernate and programs for SQLite store those.
 * <p>
 * In Berlin, a {@code Timestamp} beside the local time {@code made} becomes
 * {@code CASE WHEN substr(made, 17) GLOB '*[Z+-]*' THEN ?2 ELSE ?1 END}, with its time in
 * UTC as the second parameter.
 */
public final class TimeOperands {

	private final TimeComparison times;

	private final Context context;

	private final @Nullable Value subject;

	public TimeOperands(TimeComparison times) {
		this.times = times;
		this.context = times.context();
		this.subject = times.subject();
	}

	/**
	 * Return the SQL of each operand.
	 */
	public List<String> forms(List<Value> operands) throws SQLException {
		// a join of dates keeps its indexes
		boolean joins = operands.stream().allMatch((value) -> value.column() != null);
		if (joins && this.context.target().part() != Target.Part.NONE
				&& operands.stream().map(Value::kind).distinct().count() == 1) {
			// stored times of one kind sort as texts, so any SQLite can run this
			return operands.stream().map(Value::sql).toList();
		}
		List<String> forms = new ArrayList<>();
		for (Value value : operands) {
			String main = (joins && this.times.form() == TimeForm.DATE) ? value.sql() : countsOffset(value, operands)
					? this.context.backend().timeOfRow(value.sql()) : this.times.operand(value);
			String other = other(value, UnaryOperator.identity());
			forms.add(
					(other != null) ? "CASE WHEN " + isOtherRow() + " THEN " + other + " ELSE " + main + " END" : main);
		}
		return (this.subject == null || this.context.isInSchema()) ? forms
				: besideNumbers(this.subject, operands, forms);
	}

	/**
	 * Return the operands that order a column of dates and a given day as they are
	 * stored, or {@code null}. A row may have a time behind its date, which need not be
	 * cut off: {@code due <= '2026-03-01'} becomes {@code due <= '2026-03-01~'}.
	 * @param operator one of the four that order
	 */
	public static @Nullable List<String> ofDay(Context context, Value rows, String operator, Value day)
			throws SQLException {
		boolean isDay = day.known() != null
				&& (day.kind().isTemporal() || day.text() instanceof String text && TimeValue.parse(text) != null);
		boolean isCalculated = day.known() == null && day.is(Kind.DATE) && day.column() == null && !day.type().copied()
				&& day.origin().isConstant();
		if (!(isDay || isCalculated) || context.isInSchema() || !rows.is(Kind.DATE) || !TimeComparison.mayHaveTime(rows)
				|| rows.type().copied() || UnconvertedDates.apply(context, rows, day, true)
				|| !(TimeComparison.of(context, List.of(rows, day), true) instanceof TimeComparison times)
				|| times.form() != TimeForm.DATE) {
			return null;
		}
		boolean isEnd = operator.equals("<=") || operator.equals(">");
		if (isCalculated) {
			return List.of(rows.sql(), isEnd ? "((" + day.sql() + ") || '~')" : day.sql());
		}
		return List.of(rows.sql(), times.operand(day, (text) -> (isEnd && text instanceof String) ? text + "~" : text));
	}

	/**
	 * Return whether a row with an offset is the instant that it is read as. Beside a
	 * text, a local column drops the offsets of both, so that the text finds its row.
	 */
	private boolean countsOffset(Value value, List<Value> operands) {
		return TimeSql.isRowOfStatement(this.context, value) && (value.is(Kind.INSTANT)
				? this.times.form() == TimeForm.UTC
				: this.times.form() == TimeForm.LOCAL && operands.stream().noneMatch((other) -> other.is(Kind.TEXT)));
	}

	/**
	 * Programs for SQLite keep epochs in columns of times, and compare them with texts
	 * such as that of {@code strftime('%s')}. The column itself would make a number of
	 * such a text, but its translation does not.
	 */
	private List<String> besideNumbers(Value rows, List<Value> operands, List<String> forms) {
		for (int i = 0; rows.column() != null && i < operands.size(); i++) {
			Value value = operands.get(i);
			String literal = value.text();
			if (value.is(Kind.TEXT) && ((literal != null) ? TimeValue.parse(literal) == null : value.known() == null)) {
				forms.set(i,
						"iif(typeof(%1$s) <> 'text' AND CAST(%2$s AS NUMERIC) = (%2$s), CAST(%2$s AS NUMERIC), %3$s)"
							.formatted(rows.sql(), value.sql(), forms.get(i)));
			}
		}
		return forms;
	}

	/**
	 * Return an operand for the rows that are not of their column's kind, if it is
	 * another one for them: instants in a column without a zone, as Hibernate stores
	 * them, and local times that an earlier release stored in a column of instants.
	 */
	public @Nullable String other(Value value, UnaryOperator<Object> edge) throws SQLException {
		Value rows = this.subject;
		if (rows == null || rows.column() == null || !TimeComparison.isInHand(value) || value.is(Kind.NULL)
				|| this.context.target().part() != Target.Part.NONE) {
			return null;
		}
		if (rows.is(Kind.INSTANT) && this.times.form() == TimeForm.UTC) {
			boolean local = !value.is(Kind.INSTANT)
					&& !(value.known() != null && hasOffset(String.valueOf(TimeLiterals.standard(value).text())));
			return (local && !this.context.slots().isInUtc())
					? this.context.derive(TimeLiterals.standard(value),
							(given) -> edge
								.apply(this.times.spelled(given, given instanceof String text && hasOffset(text))))
					: null;
		}
		if (!rows.is(Kind.TIMESTAMP) || this.times.form() != TimeForm.LOCAL
				|| !(value.is(Kind.MOMENT)
						|| value.is(Kind.INSTANT) && value.known() != null && this.context.isQueryOrWrite()
						|| value.is(Form.NOW) && this.times.isNowLocal())
				|| this.context.slots().isInUtc()) {
			return null;
		}
		return value.is(Form.NOW) ? this.times.utcNow()
				: this.context.derive(value, (given) -> edge.apply(this.times.spelled(given, true)));
	}

	public static boolean hasOffset(String text) {
		TemporalText.Parts parts = TimeValue.parse(text);
		return parts != null && parts.offset() != null;
	}

	private String isOtherRow() {
		Value rows = Objects.requireNonNull(this.subject);
		return rows.is(Kind.INSTANT) ? TimeSql.isLocalInstant(this.context, rows)
				: this.context.isDefinition() ? "substr(" + rows.sql() + ", -1) = 'Z'"
						: TimeShortcuts.zoneTest(this.context, rows, true, PlainSqlite.hasZone(rows.sql()));
	}

	/**
	 * Return the texts with which the rows are compared for an operand.
	 */
	public List<String> spelled(Value value) throws SQLException {
		return Stream
			.concat(Stream.of(this.times.operand(value)), Stream.ofNullable(other(value, UnaryOperator.identity())))
			.toList();
	}

}
