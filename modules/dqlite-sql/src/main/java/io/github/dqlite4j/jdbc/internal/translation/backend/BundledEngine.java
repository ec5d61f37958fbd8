package io.github.dqlite4j.jdbc.internal.translation.backend;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * A statement on our own engine, which has the functions whose names begin with
 * {@code dqlite_}.
 *
 * @param slots the parameters of the statement
 * @param keepsTime whether {@code now()} stays the same in a transaction
 */
record BundledEngine(Slots slots, boolean keepsTime) implements Backend {

	@Override
	public boolean hasExactDecimals() {
		return true;
	}

	@Override
	public boolean convertsTimes() {
		return true;
	}

	@Override
	public boolean hasTextFunctions() {
		return true;
	}

	@Override
	public boolean checksValues() {
		return true;
	}

	@Override
	public boolean sortsInAggregates() {
		return true;
	}

	@Override
	public String failure(String state, String message) {
		return "dqlite_fail('" + state + "', " + Quoting.literal(message) + ")";
	}

	@Override
	public String required(String sql, String state, String message) {
		return "coalesce(" + sql + ", " + failure(state, message) + ")";
	}

	@Override
	public String unless(String condition, String state, String message, String sql) {
		return "iif(" + condition + ", " + failure(state, message) + ", " + sql + ")";
	}

	@Override
	public String convert(String sql, String type, int size, @Nullable String name) {
		return "dqlite_convert(" + sql + ", '" + type + "', " + size + ", "
				+ ((name != null) ? Quoting.literal(name) : "NULL") + ")";
	}

	@Override
	public String rounded(String converted) {
		return converted;
	}

	@Override
	public String divisor(String dividend, String divisor) {
		return "dqlite_divisor(iif((" + dividend + ") IS NULL, NULL, " + divisor + "))";
	}

	@Override
	public String number(String digits) {
		return "dqlite_number(" + digits + ")";
	}

	@Override
	public String digits(String number, int leastScale) {
		return "dqlite_decimal(" + number + ", " + leastScale + ")";
	}

	@Override
	public String caseFunction(boolean lower) {
		return lower ? "dqlite_lower" : "dqlite_upper";
	}

	@Override
	public String now(Moment moment) {
		if (this.slots.hasSession()) {
			return (moment == Moment.TRANSACTION) ? "dqlite_transaction_time()" : "dqlite_statement_time()";
		}
		// without a transaction, the driver binds NULL
		return (this.keepsTime && moment != Moment.EXECUTION)
				? "coalesce(" + this.slots.clock(moment == Moment.STATEMENT) + ", dqlite_now())" : "dqlite_now()";
	}

	@Override
	public String localNow() {
		return "dqlite_shift(" + now(Moment.TRANSACTION) + ", " + this.slots.currentOffset() + ", 'local')";
	}

	@Override
	public String toLocal(String instant, boolean isClock) {
		return shifted(instant, "local");
	}

	@Override
	public String toUtc(String local) {
		return shifted(local, "utc");
	}

	@Override
	public String time(String sql, TimeForm form) {
		return convert(sql, form.conversion(), -1, null);
	}

	@Override
	public String timeOfRow(String column) {
		return time(column, TimeForm.UTC);
	}

	@Override
	public String checkedTime(String sql, TimeForm form) {
		return convert(sql, form.conversion(), -1, "the calculation with times");
	}

	@Override
	public String firstSpelling(String time) {
		return convert(time, "first", -1, null);
	}

	@Override
	public String lastSpelling(String time) {
		return "iif(typeof(%1$s) = 'text', rtrim(rtrim(%1$s, '0'), '.') || 'Z', %1$s)".formatted(time);
	}

	private String shifted(String time, String to) {
		return this.slots.isInUtc() ? time : "dqlite_shift(" + time + ", " + this.slots.zoneRules() + ", '" + to + "')";
	}

}
