package io.github.dqlite4j.jdbc.internal.translation.comparisons;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredValues;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayValues;
import io.github.dqlite4j.jdbc.internal.translation.casts.Coercions;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.CopiedValues;
import io.github.dqlite4j.jdbc.internal.translation.model.EnumOrder;
import io.github.dqlite4j.jdbc.internal.translation.model.SqlLiterals;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.numbers.StoredDecimals;
import io.github.dqlite4j.jdbc.internal.translation.text.CharValues;

/**
 * Gives values that are results of one expression, or of one column, the same type and
 * form.
 * <p>
 * Beside the timestamp {@code made}, the literal in {@code coalesce(made, '2026-3-1')}
 * becomes {@code '2026-03-01 00:00:00.000000000'}.
 */
public final class CommonType {

	private CommonType() {
	}

	public static List<Value> unify(Context context, List<Value> given) throws SQLException {
		if (ArrayValues.occurIn(given)) {
			return ArrayValues.unify(context, given);
		}
		List<Value> formed = FormOperands.unified(context, given);
		if (formed != null) {
			return formed;
		}
		List<Value> trimmed = given.stream().map(CharValues::trimmed).toList();
		List<Value> values = context.isDefinition() ? trimmed : SqlLiterals.besideNumbers(trimmed);
		if (values.stream().anyMatch((value) -> value.is(Kind.DECIMAL))) {
			return unifyNumbers(context,
					DecimalSql.withAllDigits(context, values.stream().map(SqlLiterals::unquoted).toList()));
		}
		List<Value> typed = typed(values);
		boolean soft = hasSoftDouble(typed);
		if (!context.isDefinition() && typed.stream()
			.map(Value::kind)
			.collect(Collectors.toSet())
			.equals(Set.of(Kind.INTEGER, Kind.DOUBLE))) {
			return values.stream()
				.map((value) -> Value
					.of((value.is(Kind.INTEGER) && !soft) ? "((" + value.sql() + ") + 0.0)" : value.sql(), Kind.DOUBLE)
					.softIf(soft))
				.toList();
		}
		List<Value> fixed = typed.stream().filter((value) -> value.known() == null && !value.is(Form.NOW)).toList();
		List<Value> leading = fixed.isEmpty() ? typed : fixed;
		Value widest = leading.stream()
			.max(Comparator.comparing((value) -> value.derived("").kind()))
			.orElse(Value.of("", Kind.NULL))
			.derived("");
		boolean times = widest.kind().isTemporal();
		boolean converts = times || StoredValues.hasSpellings(widest.kind());
		boolean alike = typed.stream()
			.allMatch((value) -> value.kind() == widest.kind() || times && value.kind().isTemporal()
					|| widest.is(Kind.JSON) && context.isQueryOrWrite() && value.is(Kind.TEXT) && value.known() != null
					|| converts && value.known() != null
							&& (value.is(Kind.TEXT) || widest.is(Kind.BOOLEAN) && value.is(Kind.INTEGER)
									|| widest.is(Kind.BYTEA) && value.is(Kind.BINARY)));
		SqlType type = typed.stream().anyMatch(Value::isBigint) ? SqlType.BIGINT
				: (widest.isInt() && typed.stream().allMatch(Value::isInt)) ? SqlType.INTEGER
						: SqlType.of(widest.kind());
		type = (widest.is(Kind.JSON)
				&& typed.stream().anyMatch((value) -> value.is(Kind.JSON) && !value.type().isJsonb()))
						? SqlType.PLAIN_JSON : type;
		Value common = alike ? Value.of("", type.copiedIf(CopiedValues.occurIn(values)), widest.form()) : mixed(typed);
		common = common.sortedBy(EnumOrder.forChoice(values)).softIf(soft);
		List<Value> unified = new ArrayList<>();
		for (Value value : values) {
			boolean other = value.kind() != widest.kind() || value.is(Form.NOW);
			unified.add(common.withSql((alike && converts && other && !widest.is(Form.SPELLED))
					? Coercions.stored(context, value, common.type(), "the expression") : value.sql()));
		}
		return unified;
	}

	/**
	 * Return what stands for values of several kinds. PostgreSQL would give them one
	 * type, unless one of them is only SQLite's.
	 */
	private static Value mixed(List<Value> values) {
		boolean numbers = values.stream()
			.allMatch((value) -> value.is(Kind.INTEGER) || value.is(Kind.DOUBLE) || value.is(Kind.BOOLEAN));
		return (numbers || values.stream().anyMatch((value) -> value.is(Kind.UNKNOWN) && !value.is(Form.UNTYPED)))
				? Value.of("", Kind.UNKNOWN) : Value.untyped("");
	}

	private static boolean hasSoftDouble(List<Value> values) {
		return values.stream().anyMatch((value) -> value.is(Kind.DOUBLE) && value.soft());
	}

	private static List<Value> typed(List<Value> values) {
		return values.stream().filter((value) -> !value.is(Kind.NULL)).toList();
	}

	private static List<Value> unifyNumbers(Context context, List<Value> values) throws SQLException {
		List<Value> typed = typed(values);
		boolean soft = typed.stream().allMatch(DecimalSql::isSoft);
		boolean exact = typed.stream()
			.allMatch((value) -> value.is(Kind.DECIMAL) || value.is(Kind.INTEGER) || !soft && value.isWidenedInteger());
		int least = typed.stream().mapToInt(DecimalSql::scale).min().orElse(-1);
		int most = typed.stream().mapToInt(DecimalSql::scale).max().orElse(-1);
		boolean asDigits = exact && context.backend().hasExactDecimals()
				&& (typed.stream().anyMatch((value) -> value.is(Form.DIGITS)) || least != most && !soft);
		boolean approximate = typed.stream().anyMatch((value) -> value.is(Kind.DOUBLE));
		SqlType type = SqlType.decimal((least == most) ? least : -1).copiedIf(CopiedValues.occurIn(values));
		if (exact && typed.stream().anyMatch((value) -> StoredDecimals.apply(context, value))) {
			return values.stream()
				.map((value) -> StoredDecimals.result(context, value, (least < 0) ? -1 : most))
				.toList();
		}
		List<Value> unified = new ArrayList<>();
		for (Value value : values) {
			String sql = CopiedValues.ifValid(value,
					asDigits ? DecimalSql.digits(context, value).sql() : DecimalSql.number(context, value));
			unified.add(exact ? Value.of(sql, type, asDigits ? Form.DIGITS : Form.STORED).softIf(soft) : approximate
					? Value.of(sql, Kind.DOUBLE).softIf(hasSoftDouble(typed)) : mixed(typed).withSql(sql));
		}
		return unified;
	}

}
