package io.github.dqlite4j.jdbc.internal.translation.indexes;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TimeValue;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.backend.TimeForm;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.IndexKey;
import io.github.dqlite4j.jdbc.internal.translation.model.IndexKey.Fit;
import io.github.dqlite4j.jdbc.internal.translation.model.Ranges;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.spellings.EqualSpellings;
import io.github.dqlite4j.jdbc.internal.translation.spellings.TimeOperands;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeComparison;
import org.jspecify.annotations.Nullable;

/**
 * The ranges in which an index has the rows of a {@link TimeComparison}, in all their
 * spellings.
 * <p>
 * {@code made >= '2026-03-01 10:00'} gets the condition {@code made >= '2026-03-01 1'},
 * which is not after any spelling of that time.
 */
final class TimeRanges {

	private final TimeComparison times;

	private final TimeOperands others;

	private final Context context;

	TimeRanges(TimeComparison times) {
		this.times = times;
		this.others = new TimeOperands(times);
		this.context = times.context();
	}

	/**
	 * Return a condition for an index that holds for all rows for which a comparison
	 * does, or {@code null}.
	 */
	@Nullable String range(Value rows, String operator, Value value) throws SQLException {
		boolean dates = this.times.form() == TimeForm.DATE;
		if (isShifted(rows)) {
			return nearby(new IndexKey(rows.sql(), Fit.SAME, false), operator, value);
		}
		if (dates ? !TimeComparison.mayHaveTime(rows) || value.column() != null
				: !TimeComparison.isInHand(value) && !value.is(Kind.TEXT) && !this.context.backend().convertsTimes()) {
			return null;
		}
		List<String> firsts = edges(value, true);
		List<String> lasts = edges(value, false);
		if (operator.equals("=")) {
			List<String> ranges = new ArrayList<>();
			for (int i = 0; i < firsts.size(); i++) {
				ranges.add(Ranges.between(rows.sql(), firsts.get(i),
						(value.known() != null) ? lasts.get(i) : lastBeside(value, lasts.get(i))));
				if (mayHaveT() && value.known() != null) {
					ranges.add(Ranges.between(rows.sql(), withT(firsts.get(i)), withT(lasts.get(i))));
				}
			}
			if (mayHaveOffset(value)) {
				ranges.add(rows.sql() + " = " + value.sql());
			}
			return String.join(" OR ", ranges);
		}
		return operator.startsWith(">") ? rows.sql() + " >= " + extreme("min", firsts)
				: rows.sql() + " <= " + lastOfDay(Objects.requireNonNull(rows.column()), extreme("max", lasts), value);
	}

	/**
	 * Return whether local times are compared as instants.
	 */
	boolean isShifted(Value rows) {
		return this.times.form() == TimeForm.UTC && !rows.is(Kind.INSTANT) && !this.context.slots().isInUtc();
	}

	/**
	 * Like {@link #range}, for entries in any spelling and zone. No zone is a whole day
	 * away from UTC.
	 */
	@Nullable String nearby(IndexKey key, String operator, Value value) throws SQLException {
		if (key.isFolded() || key.fit() == Fit.SAME && this.times.form() == TimeForm.DATE) {
			return null;
		}
		String time = this.times.operand(value);
		if (this.times.form() == TimeForm.TIME) {
			return Ranges.of(key.sql(), operator, "substr(" + time + ", 1, 5)", "substr(" + time + ", 1, 5) || '~'");
		}
		String day = "date(substr(" + time + ", 1, " + TimeValue.DATE_LENGTH + ") || ' 12:00', '";
		String year = (key.fit() == Fit.YEAR) ? " + 0" : "";
		return Ranges.of(key.sql(), operator, "ifnull(" + day + "-1 days')" + year + ", -9e999)",
				"ifnull((" + day + "1 days') || '~')" + year + ", x'')");
	}

	/**
	 * Return the condition that finds the spellings of such a text in an index.
	 */
	String spellings(String term, String time) {
		String first = edgeOnNode(time, true);
		String last = edgeOnNode(time, false);
		String minute = "substr(" + time + ", 1, 16) || 'Z'";
		return Ranges.between(term, first, last) + (mayHaveT() ? " OR "
				+ Ranges.between(term, "max(" + withT(first) + ", substr(" + time + ", 1, 10) || 'T')", withT(last))
				+ " OR " + term + " IN (" + minute + ", " + withT(minute) + ")" : "");
	}

	/**
	 * Return whether an operand is a text that rows may hold with its offset. An index
	 * has {@code 09:00+02:00} at 09:00, and not at 07:00.
	 */
	private boolean mayHaveOffset(Value value) {
		String literal = value.text();
		return mayHaveT() && value.is(Kind.TEXT) && value.known() != null
				&& (literal == null || TimeOperands.hasOffset(literal));
	}

	private boolean mayHaveT() {
		return this.times.form() == TimeForm.LOCAL || this.times.form() == TimeForm.UTC;
	}

	private static String withT(String time) {
		return "replace(" + time + ", ' ', 'T')";
	}

	/**
	 * Earlier releases stored a literal with its T, which sorts behind all other times of
	 * its day. One look into the index tells whether that day has any.
	 */
	private String lastOfDay(Table.Column column, String last, Value value) {
		if (!mayHaveT() || !column.leads() || !TimeComparison.isInHand(value)) {
			return lastBeside(value, last);
		}
		String name = Quoting.identifier(column.name());
		String day = "substr(" + last + ", 1, " + TimeValue.DATE_LENGTH + ")";
		return "coalesce((SELECT " + day + " || 'U' FROM " + Quoting.identifier(column.table()) + " WHERE " + name
				+ " > " + day + " || 'T' AND " + name + " < " + day + " || 'U'), " + last + ")";
	}

	/**
	 * {@code 2026-03-01T10:00} sorts after {@code 2026-03-01 23:00}. So if the operand
	 * has a {@code T}, extend the range to the end of its day.
	 */
	private String lastBeside(Value value, String last) {
		boolean asWritten = (value.known() != null)
				? value.is(Kind.TEXT) && (value.text() == null || value.text().contains("T"))
						&& EqualSpellings.isOther(this.context, value.known(), Kind.TIMESTAMP)
				: value.column() != null || value.is(Kind.TEXT);
		return (mayHaveT() && asWritten && !this.context.isDefinition()) ? "iif(" + value.sql()
				+ " GLOB '??????????T*', substr(" + last + ", 1, " + TimeValue.DATE_LENGTH + ") || 'U', " + last + ")"
				: last;
	}

	private static String extreme(String function, List<String> edges) {
		return (edges.size() == 1) ? edges.get(0) : function + "(" + String.join(", ", edges) + ")";
	}

	private List<String> edges(Value value, boolean first) throws SQLException {
		UnaryOperator<Object> edge = (text) -> edge(text, first);
		List<String> edges = new ArrayList<>();
		for (String sql : Arrays.asList(this.times.operand(value, edge), this.others.other(value, edge))) {
			if (sql != null) {
				edges.add((value.known() != null) ? sql : edgeOnNode(sql, first));
			}
		}
		return edges;
	}

	private Object edge(Object time, boolean first) {
		if (!(time instanceof String text) || TimeValue.parse(text) == null) {
			return time;
		}
		if (this.times.form() == TimeForm.DATE) {
			return first ? text : text + "~";
		}
		// a Z sorts behind the digits that a shorter spelling lacks
		int end = text.length();
		int least = first ? "00:00".length() : text.indexOf('.');
		while (least >= 0 && end > least && "0:. ".indexOf(text.charAt(end - 1)) >= 0) {
			end--;
		}
		return text.substring(0, end) + (first ? "" : "Z");
	}

	private String edgeOnNode(String time, boolean first) {
		if (this.times.form() == TimeForm.DATE) {
			return first ? time : "(" + time + " || '~')";
		}
		return first ? this.context.backend().firstSpelling(time) : this.context.backend().lastSpelling(time);
	}

}
