package io.github.dqlite4j.jdbc.internal.translation.json;

import java.util.List;

import io.github.dqlite4j.jdbc.internal.schema.JsonColumns;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.values.Conversions;
import org.jspecify.annotations.Nullable;

/**
 * Documents that are only a number, in a definition that does not compare JSON by value.
 * In a column with numeric affinity, the engine finds that 10 is above 9, and that 1.0 is
 * 1. That also holds for a {@linkplain JsonColumns column that keeps its text}.
 * <p>
 * {@code ORDER BY doc} becomes
 * {@code ORDER BY iif(doc = CAST(doc AS NUMERIC), CAST(doc AS NUMERIC), doc)}.
 */
public final class BareNumbers {

	private BareNumbers() {
	}

	/**
	 * Return whether a value may come from such a column.
	 */
	public static boolean areTexts(Context context, Value value) {
		return value.is(Kind.JSON) && (keepsText(value.column())
				|| value.origin().hasPart((part) -> keepsText(context.analysis().of(part).column())));
	}

	private static boolean keepsText(Table.@Nullable Column column) {
		return column != null && JsonColumns.writtenName(column.declaredType()) != null;
	}

	/**
	 * Return the operands of a comparison, or {@code null} if it needs no such forms.
	 * @param orders whether it asks for more than equality
	 */
	public static @Nullable List<String> forms(Context context, List<Value> operands, boolean orders) {
		return operands.stream().noneMatch((value) -> areTexts(context, value)) ? null
				: operands.stream().map((value) -> orders ? nearest(value) : exact(context, value)).toList();
	}

	/**
	 * Return a value as a number if it is one. The comparison with the cast tells that.
	 */
	public static String nearest(Value value) {
		return "iif((%1$s) = CAST(%1$s AS NUMERIC), CAST(%1$s AS NUMERIC), %1$s)".formatted(value.sql());
	}

	/**
	 * Return a value as a number if that keeps all its digits.
	 */
	public static String exact(Context context, Value value) {
		return context.backend().convert(value.sql(), "json", Conversions.EXACT, null);
	}

}
