package io.github.dqlite4j.jdbc.internal.translation.text;

import java.sql.SQLException;
import java.util.List;
import java.util.StringJoiner;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.analysis.Facts.Trait;
import io.github.dqlite4j.jdbc.internal.functions.TextSql;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.syntax.Limits;
import io.github.dqlite4j.jdbc.internal.translation.backend.Backend;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.CopiedValues;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.numbers.Reals;
import io.github.dqlite4j.jdbc.internal.translation.time.ClockSql;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeSql;
import io.github.dqlite4j.jdbc.internal.values.Difference;
import io.github.dqlite4j.jdbc.internal.values.Words;

/**
 * Values as text, and parts of JSON.
 * <p>
 * For a {@code NUMERIC(9,2)}, {@code 'EUR ' || price} becomes
 * {@code 'EUR ' || dqlite_decimal(price, 2)}, which writes 1.50 and not 1.5.
 */
public final class Texts {

	private static final String QUOTED_FIELD = "iif(%1$s = '' OR %1$s GLOB '*[ \",()\\' || char(9, 45, 13) || ']*', '\"' || replace(replace(%1$s, '\\', '\\\\'), '\"', '\"\"') || '\"', %1$s)";

	/**
	 * The fewest digits that give the same double. The engine writes 1 / 73 with 17,
	 * where 15 do.
	 */
	private static final String SHORTEST = "CASE %1$s WHEN printf('%%!.15g', %1$s) + 0 THEN printf('%%!.15g', %1$s) "
			+ "WHEN printf('%%!.16g', %1$s) + 0 THEN printf('%%!.16g', %1$s) ELSE %1$s END";

	private Texts() {
	}

	/**
	 * Return a value as PostgreSQL writes it. A time loses the zeros at its end.
	 */
	public static String text(Context context, Value value) throws SQLException {
		if (!value.kind().isTemporal() || value.is(Kind.DATE) || !value.is(Form.STORED) || context.isDefinition()
				|| isOfSeries(value)) {
			return stored(context, value);
		}
		return ("CASE WHEN %1$s GLOB '*:??.???[0-9]????[0-9]' THEN rtrim(rtrim(%1$s, '0'), '.') WHEN %1$s GLOB '*:??.?????????Z' "
				+ "THEN rtrim(rtrim(%1$s, '0Z'), '.') || 'Z' ELSE %1$s END")
			.formatted(value.sql());
	}

	/**
	 * Like {@link #text}, where PostgreSQL casts any value to a text, as for {@code ||}.
	 * An instant is written in the zone of the JVM.
	 */
	public static String concatenated(Context context, Value value) throws SQLException {
		if (!value.is(Kind.INSTANT) || !context.backend().convertsTimes()) {
			return text(context, value);
		}
		return TimeSql.text(context, context.hasPostgresRules() ? ClockSql.precise(context, value) : value);
	}

	/**
	 * Like {@link #text}, but a time stays as a parameter would be stored.
	 */
	public static String stored(Context context, Value value) throws SQLException {
		return CopiedValues.ifValid(value, written(context, value));
	}

	/**
	 * Return a value for a function such as {@code concat}, which takes any type and
	 * prints it as a result would show it.
	 */
	public static Value asShown(Value value) {
		return (CharValues.isChar(value) || value.type().form().isAddress())
				? Value.of(CharValues.padded(value), Kind.TEXT).from(value.origin()) : value;
	}

	/**
	 * Return whether a value is an instant of a series, which is always written in the
	 * zone of the JVM.
	 */
	public static boolean isOfSeries(Value value) {
		return value.is(Kind.INSTANT) && value.origin().has(Trait.SERIES);
	}

	private static String written(Context context, Value value) throws SQLException {
		if (isOfSeries(value)) {
			return TimeSql.text(context, value);
		}
		if (value.is(Form.JSON_PART) && !context.hasPostgresRules() && value.inner() != null) {
			return value.inner().sql();
		}
		if (value.is(Kind.JSON)) {
			return JsonbTexts.text(context, value);
		}
		if (value.is(Kind.BYTEA)) {
			return "iif(" + value.sql() + " IS NULL, NULL, '\\x' || lower(hex(" + value.sql() + ")))";
		}
		if (value.type().form() == StoredForm.PADDED) {
			return CharValues.trimmed(value).sql();
		}
		if (value.type().form() == StoredForm.INET) {
			// unlike a result, the text of an address always has its mask
			return "((%1$s) || iif(instr(%1$s, '/'), '', iif(instr(%1$s, ':'), '/128', '/32')))".formatted(value.sql());
		}
		if (value.is(Kind.DOUBLE) && context.target().hasForms()) {
			return (Reals.isRealOrFloat(context, value) ? "dqlite_real_text(" : "dqlite_double_text(") + value.sql()
					+ ")";
		}
		if (value.is(Kind.DOUBLE) && (context.isQueryOrWrite() || value.soft())) {
			if (context.isQueryOrWrite() && !value.origin().has(Trait.VOLATILE)) {
				Difference.DOUBLE_AS_TEXT.appliesTo((value.column() != null) ? value.column().fullName() : "A double");
			}
			return "rtrim(replace((" + (context.isDefinition() ? value.sql() : SHORTEST.formatted(value.sql()))
					+ ") || 'e', '.0e', 'e'), 'e')";
		}
		if (value.is(Kind.BOOLEAN)) {
			String other = (value.column() != null || value.type().copied()) ? " ELSE " + value.sql() : "";
			return "CASE " + value.sql() + " WHEN 1 THEN 'true' WHEN 0 THEN 'false'" + other + " END";
		}
		if (!value.is(Kind.DECIMAL) || !context.backend().hasExactDecimals()) {
			return value.sql();
		}
		String digits = DecimalSql.digits(context, value).sql();
		return (value.column() != null && DecimalSql.mayBeText(context, value))
				? "iif(typeof(%1$s) = 'text', %1$s, %2$s)".formatted(value.sql(), digits) : digits;
	}

	public static String initcap(Context context, String text) {
		Backend backend = context.backend();
		return backend.hasTextFunctions()
				? "dqlite_initcap(" + text + ", " + context.slots().constant(Words.characters()) + ")"
				: TextSql.initcap(text, backend.caseFunction(true), backend.caseFunction(false));
	}

	/**
	 * Stored SQL makes a copy of the filler for each character, which is too much for one
	 * that may be long.
	 */
	public static String pad(Context context, boolean left, String text, String length, @Nullable Value filler)
			throws SQLException {
		String fill = (filler != null) ? text(context, filler) : "' '";
		String stored = TextSql.pad(left, text, length, fill);
		if (filler == null || filler.text() != null || context.isDefinition() || context.isStored()
				|| context.indexes().hasPart(stored) || filler.origin().has(Trait.VOLATILE)) {
			return stored;
		}
		return TextSql.pad(left, text, length, fill, "(" + length + ") / max(length(" + fill + "), 1) + 1");
	}

	public static String reverse(Context context, String text) {
		return context.backend().hasTextFunctions() ? "dqlite_reverse(" + text + ")" : TextSql.reverse(text);
	}

	/**
	 * Return a part of JSON as a number if it is one.
	 */
	public static String jsonValue(Context context, Value part) {
		return (context.hasPostgresRules() && part.inner() != null) ? part.inner().sql() : part.sql();
	}

	/**
	 * Return the text of a row as PostgreSQL writes it, such as {@code (1,,"a b")}.
	 */
	public static Value row(Context context, List<Value> fields) throws SQLException {
		StringJoiner row = new StringJoiner(" || ',' || ", "('(' || ", " || ')')");
		for (Value field : fields) {
			String text = (field.is(Form.ROW) && field.inner() != null) ? field.inner().sql()
					: field.kind().isTemporal() ? TimeSql.text(context, ClockSql.precise(context, field))
							: text(context, field.is(Kind.BINARY) ? field.withType(Kind.BYTEA) : field);
			String form = field.is(Kind.BOOLEAN) ? "substr(%s, 1, 1)" : field.isNumber() ? "%s" : QUOTED_FIELD;
			row.add("ifnull(" + form.formatted("(" + text + ")") + ", '')");
			Limits.requireProportion(row.length(), field.sql());
		}
		return Value.of(row.toString(), Kind.TEXT);
	}

}
