package io.github.dqlite4j.jdbc.internal.translation.time;

import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredValues;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TimeValue;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.Context;
import io.github.dqlite4j.jdbc.internal.translation.CopiedValues;
import io.github.dqlite4j.jdbc.internal.translation.Value;
import io.github.dqlite4j.jdbc.internal.translation.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.indexes.IndexConditions;
import io.github.dqlite4j.jdbc.internal.translation.indexes.IndexKey;
import io.github.dqlite4j.jdbc.internal.translation.indexes.IndexKey.Fit;
import io.github.dqlite4j.jdbc.internal.translation.indexes.KeyConditions;
import io.github.dqlite4j.jdbc.internal.values.Conversions;
import io.github.dqlite4j.jdbc.internal.values.Difference;
import io.github.dqlite4j.jdbc.type.TemporalText;
import org.jspecify.annotations.Nullable;

/**
 * Compares times by their value, although they are stored in several spellings. Both
 * sides get one spelling, and a range of spellings lets an index find the rows.
 * <p>
 * {@code made > '2026-03-01 10:00'} becomes
 * {@code dqlite_convert(made, 'wall', -1, NULL) > '2026-03-01 10:00:00.000000000'}.
 */
public final class TimeComparisons {

	private static final String NAME = "the time in the comparison";

	private final Context context;

	/**
	 * The operand that the others are compared with, unless all are in hand.
	 */
	private final @Nullable Value subject;

	/**
	 * The spelling: {@code date}, {@code time}, {@code wall} or {@code utc}.
	 */
	private final String form;

	private boolean orders;

	private TimeComparisons(Context context, @Nullable Value subject, String form) {
		this.context = context;
		this.subject = subject;
		this.form = form;
	}

	/**
	 * Return the comparison of some operands, or {@code null} if they are no times.
	 */
	public static @Nullable TimeComparisons of(Context context, List<Value> operands) {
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
					? new TimeComparisons(context, subject, "time") : null;
		}
		if (times.stream().allMatch((value) -> value.is(Kind.DATE))) {
			return stored.stream().allMatch((value) -> value.is(Kind.DATE))
					? new TimeComparisons(context, subject, "date") : null;
		}
		boolean utc = subject == null || stored.stream().anyMatch(TimeComparisons::isInstant);
		return new TimeComparisons(context, subject, utc ? "utc" : "wall");
	}

	private static boolean isInHand(Value value) {
		return value.known() != null || value.is(Form.NOW);
	}

	private static boolean isInstant(Value value) {
		return value.is(Kind.INSTANT) && !value.is(Form.SPELLED);
	}

	private static boolean mayBeTime(Context context, Value value) {
		if (value.known() != null && value.known().literal() instanceof String text) {
			return context.isStrict() || TimeValue.parse(new TimeValue(text).value()) != null
					|| TimeLiterals.standard(value) != value;
		}
		return value.kind().isTemporal() || value.is(Kind.NULL) || value.is(Kind.TEXT) && value.column() == null;
	}

	public List<String> forms(List<Value> operands, boolean byOrder) throws SQLException {
		this.orders = byOrder;
		// a join of dates keeps its indexes
		boolean joins = operands.stream().allMatch((value) -> value.column() != null);
		List<String> forms = new ArrayList<>();
		for (Value value : operands) {
			String main = (joins && this.form.equals("date")) ? value.sql() : main(value, UnaryOperator.identity());
			String other = other(value, UnaryOperator.identity());
			forms.add(
					(other != null) ? "CASE WHEN " + isOtherRow() + " THEN " + other + " ELSE " + main + " END" : main);
		}
		return (this.subject == null || this.context.isDefinition()) ? forms
				: besideNumbers(this.subject, operands, besideTimes(this.subject, operands, forms));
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
			if (value.is(Kind.TEXT) && ((literal != null) ? TimeValue.parse(literal) == null : value.known() == null
					|| !this.context.isStrict() && this.context.isOtherSpelling(value.known(), Kind.TIMESTAMP))) {
				forms.set(i,
						"iif(typeof(%1$s) <> 'text' AND CAST(%2$s AS NUMERIC) = (%2$s), CAST(%2$s AS NUMERIC), %3$s)"
							.formatted(rows.sql(), value.sql(), forms.get(i)));
			}
		}
		return forms;
	}

	/**
	 * Programs for SQLite keep times in columns of dates. Such a row is compared with the
	 * time of a text that has one.
	 */
	private List<String> besideTimes(Value rows, List<Value> operands, List<String> forms) throws SQLException {
		if (!this.form.equals("date") || rows.column() == null || operands.stream().noneMatch(this::hasTimeOfDay)) {
			return forms;
		}
		TimeComparisons times = new TimeComparisons(this.context, rows, "wall");
		for (int i = 0; i < operands.size(); i++) {
			forms.set(i, "iif(length(" + rows.sql() + ") > " + TimeValue.DATE_LENGTH + ", "
					+ times.main(operands.get(i), UnaryOperator.identity()) + ", " + forms.get(i) + ")");
		}
		return forms;
	}

	private boolean hasTimeOfDay(Value value) {
		return !this.context.isStrict() && value.is(Kind.TEXT) && value.known() != null && this.context
			.isOtherSpelling(Objects.requireNonNull(TimeLiterals.standard(value).known()), Kind.DATE);
	}

	/**
	 * Return an operand in the spelling of this comparison.
	 * @param edge changes the text of a parameter or literal
	 */
	private String main(Value value, UnaryOperator<Object> edge) throws SQLException {
		if (value.known() != null) {
			return this.context.derive(TimeLiterals.standard(value), (given) -> edge
				.apply(isStoredAsGiven(value) ? asGiven(given) : spelled(given, this.form.equals("utc"))));
		}
		if (this.form.equals("date")) {
			return mayHaveTime(value) ? "CASE typeof(" + value.sql() + ") WHEN 'text' THEN "
					+ CopiedValues.ifValid(value, "substr(" + value.sql() + ", 1, " + TimeValue.DATE_LENGTH + ")")
					+ " ELSE " + value.sql() + " END" : value.sql();
		}
		// SQLite's datetime() has whole seconds, like its CURRENT_TIMESTAMP
		if (value.is(Form.NOW)
				&& !(this.subject != null && this.subject.is(Kind.TIMESTAMP) && this.subject.is(Form.SPELLED))) {
			return isNowLocal() ? TimeSql.localNow(this.context) : utcNow();
		}
		return TimeSql.spelled(this.context, this.form.equals("utc") ? TimeSql.utc(this.context, value) : value.sql(),
				this.form);
	}

	/**
	 * Earlier releases stored a time in a column of dates if they were given one. Only an
	 * equality lets an index use its further columns, so such a date is taken as it is.
	 */
	private static boolean mayHaveTime(Value date) {
		return date.column() != null && date.column().use() != Table.Use.BEFORE_OTHERS;
	}

	/**
	 * Return whether a value is a text that would be stored without applying a zone.
	 */
	private boolean isStoredAsGiven(Value value) {
		return value.is(Kind.TEXT) && value.known() != null && value.known().parameter() > 0 && this.form.equals("utc")
				&& !this.context.isStrict();
	}

	private static Object asGiven(Object text) throws SQLException {
		return Objects.requireNonNull(Conversions.convert(TypedText.plain(text), "utc", -1, null));
	}

	private String utcNow() {
		return "substr(" + TimeSql.now(this.context) + ", 1, " + TimeValue.TIMESTAMP_LENGTH + ")";
	}

	private boolean isNowLocal() {
		return this.context.isStrict() && this.form.equals("wall") && this.subject != null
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

	private Object spelled(Object given, boolean utc) throws SQLException {
		TimeValue time = new TimeValue(given);
		String name = (this.context.isStrict() && !mayBeInCopy(given)
				|| this.orders && StoredValues.isBeyond9999(given)) ? NAME : null;
		if (this.form.equals("date") || this.form.equals("time")) {
			return time.stored(this.form.equals("date") ? Kind.DATE : Kind.TIME, -1, name);
		}
		Table.Column column = (this.subject != null) ? this.subject.column() : null;
		boolean date = this.subject != null && this.subject.is(Kind.DATE);
		String text = TypedText.plain(given).toString();
		if (date && TypedText.kindOf(given) == Kind.MOMENT && !text.endsWith("00:00:00.000000000")) {
			Difference.TIME_BESIDE_DATE.appliesTo((column != null) ? column.fullName() : "A calculated date");
		}
		if (TypedText.kindOf(given) == Kind.INSTANT
				&& (date || !utc && column != null && isLocalBeside(column, (TypedText) given))) {
			return time.local();
		}
		return utc ? time.utc(name) : time.wall(name);
	}

	/**
	 * Return whether an instant is compared by its local time, as PostgreSQL does with an
	 * {@code OffsetDateTime}. An {@code Instant} is not, because Hibernate keeps those as
	 * times of UTC.
	 */
	private boolean isLocalBeside(Table.Column column, TypedText instant) {
		if (column.type().kind() != Kind.TIMESTAMP || !this.context.isStrictStatement() || this.context.isInUtc()) {
			return false;
		}
		if (instant.instant() == null) {
			Difference.INSTANT_WITHOUT_ZONE.appliesTo(column.fullName());
		}
		// the local time of the first or last day may have no year of four digits
		return instant.instant() != null && !instant.text().startsWith("9999") && !instant.text().startsWith("0000");
	}

	/**
	 * Return an operand for the rows that are not of their column's kind, if it is
	 * another one for them: instants in a column without a zone, as Hibernate stores
	 * them, and local times that an earlier release stored in a column of instants.
	 */
	private @Nullable String other(Value value, UnaryOperator<Object> edge) throws SQLException {
		Value rows = this.subject;
		if (rows == null || rows.column() == null || !isInHand(value) || value.is(Kind.NULL)
				|| isStoredAsGiven(value)) {
			return null;
		}
		if (rows.is(Kind.INSTANT) && this.form.equals("utc")) {
			boolean local = !value.is(Kind.INSTANT)
					&& !(value.known() != null && hasOffset(String.valueOf(TimeLiterals.standard(value).text())));
			return (local && !this.context.isInUtc())
					? this.context.derive(TimeLiterals.standard(value),
							(given) -> edge.apply(spelled(given, given instanceof String text && hasOffset(text))))
					: null;
		}
		if (!rows.is(Kind.TIMESTAMP) || !this.form.equals("wall")
				|| !(value.is(Kind.MOMENT)
						|| value.is(Kind.INSTANT) && value.known() != null && this.context.isStrictStatement()
						|| value.is(Form.NOW) && isNowLocal())
				|| this.context.isInUtc()) {
			return null;
		}
		return value.is(Form.NOW) ? utcNow() : this.context.derive(value, (given) -> edge.apply(spelled(given, true)));
	}

	private static boolean hasOffset(String text) {
		TemporalText.Parts parts = TimeValue.parse(text);
		return parts != null && parts.offset() != null;
	}

	private String isOtherRow() {
		Value rows = Objects.requireNonNull(this.subject);
		return rows.is(Kind.INSTANT) ? TimeSql.isLocalInstant(rows.sql()) : "substr(" + rows.sql() + ", -1) = 'Z'";
	}

	/**
	 * Return a condition for an index that holds for all rows for which a comparison
	 * does, or {@code null}.
	 */
	public @Nullable String range(Value rows, String operator, Value value) throws SQLException {
		boolean dates = this.form.equals("date");
		if (isShifted(rows)) {
			return nearby(new IndexKey(rows.sql(), Fit.SAME, false), operator, value);
		}
		if (dates ? !mayHaveTime(rows) && !hasTimeOfDay(value) || value.column() != null
				: !isInHand(value) && !value.is(Kind.TEXT) && !this.context.hasFunctions()) {
			return null;
		}
		List<String> firsts = edges(value, true);
		List<String> lasts = edges(value, false);
		if (operator.equals("=")) {
			List<String> ranges = new ArrayList<>();
			for (int i = 0; i < firsts.size(); i++) {
				ranges.add(IndexConditions.between(rows.sql(), firsts.get(i),
						(value.known() != null) ? lasts.get(i) : lastBeside(value, lasts.get(i))));
				if (mayHaveT() && value.known() != null) {
					ranges.add(IndexConditions.between(rows.sql(), withT(firsts.get(i)), withT(lasts.get(i))));
				}
			}
			if (mayHaveOffset(value)) {
				ranges.add(rows.sql() + " = " + value.sql());
			}
			return String.join(" OR ", ranges);
		}
		if (mayHaveOffset(value) && isStoredAsGiven(value)) {
			firsts.add(this.context.derive(value, (text) -> edgeOfAnyOffset(text, true)));
			lasts.add(this.context.derive(value, (text) -> edgeOfAnyOffset(text, false)));
		}
		return operator.startsWith(">") ? rows.sql() + " >= " + extreme("min", firsts)
				: rows.sql() + " <= " + lastOfDay(Objects.requireNonNull(rows.column()), extreme("max", lasts), value);
	}

	/**
	 * Return whether local times are compared as instants.
	 */
	public boolean isShifted(Value rows) {
		return this.form.equals("utc") && !rows.is(Kind.INSTANT) && !this.context.isInUtc();
	}

	/**
	 * Like {@link #range}, for entries in any spelling and zone. No zone is a whole day
	 * away from UTC.
	 */
	public @Nullable String nearby(IndexKey key, String operator, Value value) throws SQLException {
		if (key.isFolded() || key.fit() == Fit.SAME && this.form.equals("date")) {
			return null;
		}
		String time = main(value, UnaryOperator.identity());
		if (this.form.equals("time")) {
			return KeyConditions.range(key.sql(), operator, "substr(" + time + ", 1, 5)",
					"substr(" + time + ", 1, 5) || '~'");
		}
		String day = "date(substr(" + time + ", 1, " + TimeValue.DATE_LENGTH + ") || ' 12:00', '";
		String year = (key.fit() == Fit.YEAR) ? " + 0" : "";
		return KeyConditions.range(key.sql(), operator, "ifnull(" + day + "-1 days')" + year + ", -9e999)",
				"ifnull((" + day + "1 days') || '~')" + year + ", x'')");
	}

	/**
	 * Return the texts with which the rows are compared for an operand.
	 */
	public List<String> spelled(Value value) throws SQLException {
		return Stream
			.concat(Stream.of(main(value, UnaryOperator.identity())),
					Stream.ofNullable(other(value, UnaryOperator.identity())))
			.toList();
	}

	/**
	 * Return the condition that finds the spellings of such a text in an index.
	 */
	public String spellings(String term, String time) {
		String first = edgeOnNode(time, true);
		String last = edgeOnNode(time, false);
		String minute = "substr(" + time + ", 1, 16) || 'Z'";
		return IndexConditions.between(term, first, last) + (mayHaveT() ? " OR " + IndexConditions.between(term,
				"max(" + withT(first) + ", substr(" + time + ", 1, 10) || 'T')", withT(last)) + " OR " + term + " IN ("
				+ minute + ", " + withT(minute) + ")" : "");
	}

	/**
	 * Return whether an operand is a text that rows may hold with its offset. An index
	 * has {@code 09:00+02:00} at 09:00, and not at 07:00.
	 */
	private boolean mayHaveOffset(Value value) {
		String literal = value.text();
		return mayHaveT() && value.is(Kind.TEXT) && value.known() != null && (literal == null || hasOffset(literal));
	}

	/**
	 * A program that binds offsets has probably stored them, so widen its range by the
	 * largest one. For another text, return an edge that widens nothing.
	 */
	private static Object edgeOfAnyOffset(Object given, boolean first) {
		TemporalText.Parts parts = TimeValue.parse(given);
		if (parts == null || parts.date() == null || !TimeValue.endsWithOffset(given)) {
			return first ? "~" : "";
		}
		String time = TemporalText.of(parts.offsetDateTime()
			.withOffsetSameInstant(first ? ZoneOffset.MIN : ZoneOffset.MAX)
			.toLocalDateTime());
		return first ? time : time.startsWith("+") ? "~" : time.replace(' ', 'T');
	}

	private boolean mayHaveT() {
		return this.form.equals("wall") || this.form.equals("utc");
	}

	private static String withT(String time) {
		return "replace(" + time + ", ' ', 'T')";
	}

	/**
	 * Earlier releases stored a literal with its T, which sorts behind all other times of
	 * its day. One look into the index tells whether that day has any.
	 */
	private String lastOfDay(Table.Column column, String last, Value value) {
		if (!mayHaveT() || !column.leads() || !isInHand(value)) {
			return lastBeside(value, last);
		}
		String name = Quoting.identifier(column.name());
		String day = "substr(" + last + ", 1, " + TimeValue.DATE_LENGTH + ")";
		return "coalesce((SELECT " + day + " || 'U' FROM " + Quoting.identifier(column.table()) + " WHERE " + name
				+ " > " + day + " || 'T' AND " + name + " < " + day + " || 'U'), " + last + ")";
	}

	/**
	 * Without that look, only an operand that has a T itself pays for the rest of its
	 * day.
	 */
	private String lastBeside(Value value, String last) {
		boolean asWritten = (value.known() != null)
				? value.is(Kind.TEXT) && (value.text() == null || value.text().contains("T"))
						&& this.context.isOtherSpelling(value.known(), Kind.TIMESTAMP)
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
		for (String sql : Arrays.asList(main(value, edge), other(value, edge))) {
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
		if (this.form.equals("date")) {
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
		if (this.form.equals("date")) {
			return first ? time : "(" + time + " || '~')";
		}
		if (this.context.hasFunctions()) {
			return (first ? "dqlite_convert(%s, 'first', -1, NULL)"
					: "iif(typeof(%1$s) = 'text', rtrim(rtrim(%1$s, '0'), '.') || 'Z', %1$s)")
				.formatted(time);
		}
		return first ? "max(rtrim(" + time + ", '0:. '), substr(" + time + ", 1, 5))" : "(" + time + " || 'Z')";
	}

}
