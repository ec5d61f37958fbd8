package io.github.dqlite4j.jdbc.internal.translation.model;

import java.util.List;

import io.github.dqlite4j.jdbc.internal.schema.SqlType;

/**
 * A column of a {@link SqlType#COPIED} type may hold a text that is not of that type,
 * such as {@code 'n/a'} among prices. A change of form leaves such a text as it is, and a
 * literal beside the column may be one.
 * <p>
 * In a comparison, the date {@code due} becomes
 * {@code … iif(julianday(due) IS NOT NULL, substr(due, 1, 10), due) …}.
 */
public final class CopiedValues {

	private CopiedValues() {
	}

	public static boolean occurIn(List<Value> values) {
		return values.stream().anyMatch((value) -> value.type().copied());
	}

	/**
	 * Return the SQL of another form of a value, which applies only if it is of its type.
	 */
	public static String ifValid(Value value, String form) {
		if (!value.type().copied() || form.equals(value.sql())) {
			return form;
		}
		return switch (value.kind()) {
			case JSON -> choose("json_valid(%s)", value, form);
			case DATE, TIME, TIMESTAMP, INSTANT -> choose("julianday(%s) IS NOT NULL", value, form);
			default -> ifNumber(value, form);
		};
	}

	/**
	 * Return the SQL of another form of a value, which applies only if it is a number.
	 */
	public static String ifNumber(Value value, String form) {
		return choose("CAST(%1$s AS NUMERIC) = (%1$s)", value, form);
	}

	private static String choose(String test, Value value, String form) {
		return "iif(" + test.formatted(value.sql()) + ", " + form + ", " + value.sql() + ")";
	}

}
