package io.github.dqlite4j.jdbc.internal.translation.backend;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.DecimalTexts;
import io.github.dqlite4j.jdbc.internal.schema.TimeValue;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * SQL with only the functions of SQLite: a part of the schema, which any program must be
 * able to read, or a statement on another engine.
 *
 * @param slots the parameters of the statement
 * @param storedClock the current instant in a part of the schema, which has no zone and
 * no parameters; otherwise {@code null}
 * @param isStatement whether it is a statement, whose SQL need not keep its bytes
 */
public record PlainSqlite(Slots slots, @Nullable String storedClock, boolean isStatement) implements Backend {

	static final String CLOCK = "strftime('%Y-%m-%d %H:%M:%f000000Z', 'now')";

	/**
	 * SQLite allows no other clock in a CHECK. The end of its second is not before any
	 * time that was just taken.
	 */
	static final String CLOCK_OF_ROWS = "(CURRENT_TIMESTAMP || '.999999999Z')";

	private static final String MILLISECONDS = "strftime('%Y-%m-%d %H:%M:%f', 'now'";

	private static final String NO_ZONES = "The engine of this cluster cannot convert between local times and instants. "
			+ "Run the JVM in UTC, or calculate the time in the application and bind it";

	private static final String WITH_OFFSET = "'????-??-?????:??:??*[+-]??:??'";

	/**
	 * Return the SQL that fails in any SQLite. That reports the message as a bad path,
	 * which {@code EngineErrors} reads.
	 */
	public static String badPath(String state, String message) {
		return "json_extract('0', " + Quoting.literal("!" + state + " " + message) + ")";
	}

	/**
	 * Return the SQL that fails where the rules of a zone are needed.
	 */
	public static String lackOfZone() {
		return badPath(SqlState.NOT_SUPPORTED, NO_ZONES);
	}

	@Override
	public boolean hasExactDecimals() {
		return false;
	}

	@Override
	public boolean convertsTimes() {
		return false;
	}

	@Override
	public boolean hasTextFunctions() {
		return false;
	}

	@Override
	public boolean checksValues() {
		return false;
	}

	@Override
	public boolean sortsInAggregates() {
		return false;
	}

	@Override
	public String failure(String state, String message) {
		return badPath(state, message);
	}

	@Override
	public String required(String sql, String state, String message) {
		return sql;
	}

	@Override
	public String unless(String condition, String state, String message, String sql) {
		return sql;
	}

	@Override
	public String convert(String sql, String type, int size, @Nullable String name) {
		return sql;
	}

	@Override
	public String rounded(String converted) {
		return "round(" + converted + ")";
	}

	@Override
	public String divisor(String dividend, String divisor) {
		return "iif((" + divisor + ") = 0 AND (" + dividend + ") NOTNULL, "
				+ failure(SqlState.DIVISION_BY_ZERO, "Division by zero: use nullif(divisor, 0)") + ", " + divisor + ")";
	}

	@Override
	public String number(String digits) {
		return "CAST(" + digits + " AS NUMERIC)";
	}

	@Override
	public String digits(String number, int leastScale) {
		return DecimalTexts.ofNumber(number);
	}

	@Override
	public String caseFunction(boolean lower) {
		return lower ? "lower" : "upper";
	}

	@Override
	public String now(Moment moment) {
		return (this.storedClock != null) ? this.storedClock : "(" + MILLISECONDS + ") || '000000Z')";
	}

	@Override
	public String localNow() {
		return (this.storedClock != null)
				? unshifted("substr(" + this.storedClock + ", 1, " + TimeValue.TIMESTAMP_LENGTH + ")", "false")
				: "(" + MILLISECONDS + ", " + this.slots.currentOffsetModifier() + ") || '000000')";
	}

	@Override
	public String toLocal(String instant, boolean isClock) {
		return (isClock && this.storedClock == null) ? localNow() : unshifted(instant, "(" + instant + ") ISNULL");
	}

	@Override
	public String toUtc(String local) {
		return unshifted(local, "ifnull(" + hasZone(local) + ", 1)");
	}

	/**
	 * Return a time that is not converted. Outside UTC, a statement fails unless a
	 * condition says that there was nothing to convert.
	 */
	private String unshifted(String time, String isRight) {
		if (!this.isStatement || this.slots.isInUtc()) {
			return time;
		}
		return "iif(" + isRight + ", " + time + ", " + lackOfZone() + ")";
	}

	/**
	 * Return the test for a time that is stored with a Z or an offset.
	 */
	public static String hasZone(String time) {
		return "substr(" + time + ", 17) GLOB '*[Z+-]*'";
	}

	@Override
	public String time(String sql, TimeForm form) {
		String text = (form == TimeForm.TIME) ? sql + " || substr('00:00:00.000000000', length(" + sql + ") + 1)"
				: "substr(replace(" + sql + ", 'T', ' ') || substr('0000-01-01 00:00:00.000000000', length(" + sql
						+ ") + 1), 1, " + TimeValue.TIMESTAMP_LENGTH + ")";
		return "CASE typeof(" + sql + ") WHEN 'text' THEN " + text + " ELSE " + sql + " END";
	}

	@Override
	public String timeOfRow(String column) {
		return ("iif(%1$s GLOB %2$s, datetime(substr(%1$s, 1, 19) || substr(%1$s, -6)) || '.' || "
				+ "substr(substr(%1$s, 21, max(length(%1$s) - 26, 0)) || '000000000', 1, 9), %3$s)")
			.formatted(column, WITH_OFFSET, time(column, TimeForm.UTC));
	}

	@Override
	public String checkedTime(String sql, TimeForm form) {
		return time("(" + sql + ")", form);
	}

	@Override
	public String firstSpelling(String time) {
		return "max(rtrim(" + time + ", '0:. '), substr(" + time + ", 1, 5))";
	}

	@Override
	public String lastSpelling(String time) {
		return "(" + time + " || 'Z')";
	}

}
