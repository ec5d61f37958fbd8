package io.github.dqlite4j.jdbc.internal.translation.model;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.analysis.NodeTypes;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredValues;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.values.Decimals;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes literals.
 */
public final class SqlLiterals {

	private static final Pattern QUOTED = Pattern.compile("-?\\d{1,1000}+(\\.\\d{1,1000}+)?");

	private SqlLiterals() {
	}

	public static Value value(Expression.Literal literal) {
		String sql = literal.place().text();
		return switch (literal.kind()) {
			case NULL -> Value.of(sql, Kind.NULL).knownAs(new Value.Known(0, null));
			case TEXT -> Value.of(sql, Kind.TEXT).knownAs(new Value.Known(0, literal.value()));
			case BYTES -> Value.of(sql, Kind.BINARY);
			case NUMBER -> number(sql, sql);
		};
	}

	public static Value text(String text) {
		return Value.of(Quoting.literal(text), Kind.TEXT).knownAs(new Value.Known(0, text));
	}

	/**
	 * Return the value of a number, which may have a minus sign.
	 */
	public static Value number(String sql, String digits) {
		Value value = Value.of(sql, NodeTypes.ofNumber(digits), Form.STORED);
		return switch (value.kind()) {
			case INTEGER -> value.knownAs(new Value.Known(0, Long.parseLong(digits)));
			case DECIMAL -> value.softIf(true)
				.knownAs(new Value.Known(0, TypedText.decimal(new BigDecimal(digits).toPlainString())));
			default -> value;
		};
	}

	/**
	 * Return the number in a literal such as {@code '0.10'}, and any other value as it
	 * is.
	 */
	public static Value unquoted(Value value) {
		return (value.known() != null && value.known().literal() instanceof String text
				&& QUOTED.matcher(text).matches()) ? number("(" + text + ")", text) : value;
	}

	/**
	 * Return the results of one expression or column. If the others are numbers,
	 * PostgreSQL reads a text in quotes as a number too.
	 */
	public static List<Value> besideNumbers(List<Value> values) throws SQLException {
		if (values.stream().noneMatch(Value::isNumber) || !values.stream()
			.allMatch((value) -> value.isNumber() || value.is(Kind.NULL) || value.text() != null)) {
			return values;
		}
		List<Value> numbers = new ArrayList<>();
		for (Value value : values) {
			String text = value.text();
			if (text != null && CopiedValues.occurIn(values) && StoredValues.numberIfAny(text) instanceof String) {
				return values;
			}
			String digits = (text != null) ? Decimals.of(text).toPlainString() : null;
			numbers.add((digits != null) ? number("(" + digits + ")", digits) : value);
		}
		return numbers;
	}

	public static String of(@Nullable Object value) {
		if (value instanceof String text) {
			return Quoting.literal(text);
		}
		if (value instanceof byte[] bytes) {
			return "x'" + HexFormat.of().formatHex(bytes) + "'";
		}
		String text = String.valueOf(value).replace("Infinity", "9e999");
		return text.startsWith("-") ? "(" + text + ")" : text;
	}

}
