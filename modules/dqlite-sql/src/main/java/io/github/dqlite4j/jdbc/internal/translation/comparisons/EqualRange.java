package io.github.dqlite4j.jdbc.internal.translation.comparisons;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Ranges;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.spellings.EqualSpellings;
import io.github.dqlite4j.jdbc.internal.translation.text.PaddedTexts;

/**
 * The stored values that PostgreSQL takes for equal to a parameter or literal, in a
 * column without its {@link StoredForm}. Such a {@code REAL} is stored as a double, so
 * the {@code float} 1.7 equals all that round to it. In a {@code CHAR(n)}, a text equals
 * itself with any blanks.
 * <p>
 * For a {@code CHAR(3)}, {@code code < 'AB'} becomes
 * {@code code < iif(code BETWEEN … AND …, code, 'AB')}.
 *
 * @param first the SQL of the least one
 * @param last that of the greatest one
 */
public record EqualRange(String first, String last) {

	/**
	 * Return the range, or {@code null} if the comparison needs none.
	 */
	public static @Nullable EqualRange of(Context context, Value column, Value value, boolean orders)
			throws SQLException {
		if (orders && PaddedTexts.apply(context, column, value)) {
			return new EqualRange(PaddedTexts.padded(context, value, 0),
					PaddedTexts.padded(context, value, column.type().size()));
		}
		if (column.column() == null || !value.is(Kind.DOUBLE) || value.known() == null
				|| !column.column().lacksForm(StoredForm.REAL)
				|| !EqualSpellings.isOther(context, value.known(), Kind.DOUBLE)) {
			return null;
		}
		return new EqualRange(context.derive(value, (given) -> edge(given, Double.NEGATIVE_INFINITY)),
				context.derive(value, (given) -> edge(given, Double.POSITIVE_INFINITY)));
	}

	private static Object edge(Object given, double direction) {
		Object plain = TypedText.plain(given);
		if (!(plain instanceof Double number)) {
			return plain;
		}
		double halfway = (number + Math.nextAfter(number.floatValue(), direction)) / 2;
		return ((float) halfway == number.floatValue()) ? halfway : Math.nextAfter(halfway, number);
	}

	/**
	 * Let each operand of a comparison take the value of the column where it equals that.
	 */
	static List<String> forms(Context context, List<Value> operands, List<String> forms, boolean orders)
			throws SQLException {
		List<String> result = new ArrayList<>(forms);
		boolean list = !orders && operands.size() > 2;
		for (int i = list ? 1 : 0; i < operands.size(); i++) {
			Value column = operands.get((i == 0 && operands.size() == 2) ? 1 : 0);
			EqualRange range = of(context, column, operands.get(i), orders);
			if (range != null) {
				result.set(i, "iif(%1$s BETWEEN %2$s AND %3$s, %1$s, %4$s)".formatted(column.sql(), range.first,
						range.last, forms.get(i)));
			}
		}
		return result;
	}

	/**
	 * Return the condition by which an index finds the items of IN, or {@code null} if
	 * none of them has a range.
	 */
	public static @Nullable String among(Context context, Value column, List<Value> items, int mostRanges)
			throws SQLException {
		List<EqualRange> ranges = new ArrayList<>();
		boolean any = false;
		for (Value item : items) {
			EqualRange range = of(context, column, item, false);
			any |= range != null;
			String number = DecimalSql.number(context, item);
			ranges.add((range != null) ? range : new EqualRange(number, number));
		}
		if (!any || items.stream().anyMatch((item) -> item.known() == null)) {
			return null;
		}
		if (ranges.size() <= mostRanges) {
			return ranges.stream()
				.map((range) -> Ranges.between(column.sql(), range.first, range.last))
				.collect(Collectors.joining(" OR "));
		}
		String all = ranges.stream()
			.map((range) -> range.first + "), (" + range.last)
			.collect(Collectors.joining("), (", "(column1 + 0) FROM (VALUES (", ")))"));
		return Ranges.between(column.sql(), "(SELECT min" + all, "(SELECT max" + all);
	}

}
