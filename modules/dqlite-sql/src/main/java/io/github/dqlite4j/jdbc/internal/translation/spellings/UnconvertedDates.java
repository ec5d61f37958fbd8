package io.github.dqlite4j.jdbc.internal.translation.spellings;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TimeValue;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Ranges;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeLiterals;

/**
 * Lets a literal such as {@code '2024/03/09'} or {@code '20240309'} find the rows in
 * which an earlier release has stored it unconverted, the second one as a number. Only a
 * comparison with such a literal pays for that.
 * <p>
 * In {@code due = '2024/03/09'}, the column becomes
 * {@code CASE due WHEN '2024/03/09' THEN '2024-03-09' ELSE due END}.
 */
public final class UnconvertedDates {

	/**
	 * The spellings that sort by their value, so that programs could ask for ranges.
	 */
	private static final Pattern SORTABLE = Pattern.compile("\\d{8}|\\d{4}[./]\\d\\d[./]\\d\\d( [\\d:.]++)?");

	private static final String LEAST_NUMBER = "10000101";

	private static final String GREATEST_NUMBER = "99991231";

	private UnconvertedDates() {
	}

	public static boolean apply(Context context, Value column, Value literal, boolean orders) {
		return column.column() != null && column.kind().isTemporal() && !context.isInSchema()
				&& TimeLiterals.standard(literal) != literal
				&& (!orders || !column.is(Kind.INSTANT) && SORTABLE.matcher(String.valueOf(literal.text())).matches());
	}

	/**
	 * Return the operands of a comparison, with such rows converted.
	 */
	public static List<Value> converted(Context context, List<Value> operands, boolean orders) throws SQLException {
		List<Value> converted = new ArrayList<>();
		for (Value value : operands) {
			List<Value> literals = (value.column() != null)
					? operands.stream().filter((other) -> apply(context, value, other, orders)).toList() : List.of();
			converted.add(literals.isEmpty() ? value
					: value.withSql(orders ? sortable(value.sql()) : listed(context, value, literals)));
		}
		return converted;
	}

	private static String listed(Context context, Value column, List<Value> literals) throws SQLException {
		StringBuilder sql = new StringBuilder("CASE " + column.sql());
		for (Value literal : literals) {
			sql.append(" WHEN " + literal.sql() + " THEN " + context.derive(TimeLiterals.standard(literal),
					(text) -> new TimeValue(text).stored(column.kind(), -1, null)));
		}
		return sql + " ELSE " + column.sql() + " END";
	}

	private static String sortable(String column) {
		return ("CASE WHEN %1$s BETWEEN %2$s AND %3$s THEN substr(%1$s, 1, 4) || '-' || substr(%1$s, 5, 2) || '-' || substr(%1$s, 7) "
				+ "WHEN %1$s GLOB '????[./]??[./]??*' THEN substr(%1$s, 1, 4) || '-' || substr(%1$s, 6, 2) || '-' || substr(%1$s, 9) ELSE %1$s END")
			.formatted(column, LEAST_NUMBER, GREATEST_NUMBER);
	}

	/**
	 * Return the bound of an index for the rows that are texts. {@code 2024/01/01} sorts
	 * after {@code 2024-12-31}, so an upper bound is the end of its year.
	 */
	public static String bound(Value column, String operator, Value literal) {
		String day = String.valueOf(TimeLiterals.standard(literal).text()).substring(0, TimeValue.DATE_LENGTH);
		return Ranges.of(column.sql(), operator, Quoting.literal(day),
				Quoting.literal(day.substring(0, day.indexOf('-')) + "~"));
	}

}
