package io.github.dqlite4j.jdbc.internal.translation.calls;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.functions.JsonSql;
import io.github.dqlite4j.jdbc.internal.functions.TextSql;
import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.ElementType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayValues;
import io.github.dqlite4j.jdbc.internal.translation.casts.Casts;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.Comparisons;
import io.github.dqlite4j.jdbc.internal.translation.json.JsonParts;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.RepeatedOperands;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.text.Texts;

/**
 * Joins, searches and takes apart arrays.
 * <p>
 * {@code tags[1]} becomes {@code json_extract(tags, '$[' || … || ']')}, with a position
 * that counts from 0.
 */
public final class ArrayOperations {

	private static final Set<String> NAMES = Set.of("ARRAY_APPEND", "ARRAY_PREPEND", "ARRAY_CAT", "ARRAY_REMOVE",
			"ARRAY_POSITION", "ARRAY_TO_STRING", "STRING_TO_ARRAY");

	private static final String NAME = "the array";

	private final Context context;

	ArrayOperations(Context context) {
		this.context = context;
	}

	static boolean has(String name) {
		return NAMES.contains(name);
	}

	/**
	 * Translate a call, or return {@code null} if it is none of these.
	 */
	@Nullable Value call(String name, List<Value> arguments) throws SQLException {
		if (arguments.size() == 3 && name.equals("ARRAY_TO_STRING")) {
			return text(arguments.get(0), arguments.get(1), arguments.get(2));
		}
		if (arguments.size() != 2) {
			return null;
		}
		Value first = arguments.get(0);
		Value second = arguments.get(1);
		return switch (name) {
			case "PG_SUBSCRIPT" -> first.is(Kind.JSON) ? JsonParts.atPath(this.context, arguments, "jsonb_extract_path")
					: at(first, second);
			case "JSONB_CONTAINS" -> ArrayValues.occurIn(arguments) ? shares(first, second, true) : null;
			case "ARRAYOVERLAP" -> shares(first, second, false);
			case "ARRAY_CAT" -> concatenated(first, second);
			case "ARRAY_APPEND" -> concatenated(first, single(second, first));
			case "ARRAY_PREPEND" -> concatenated(single(first, second), second);
			case "ARRAY_REMOVE" -> without(first, second);
			case "ARRAY_POSITION" ->
				Value.of(search(first, second, "SELECT min(key) + 1", "IS"), SqlType.INTEGER, Form.STORED);
			case "ARRAY_TO_STRING" -> text(first, second, null);
			case "STRING_TO_ARRAY" -> split(first, second);
			default -> null;
		};
	}

	/**
	 * Translate {@code ||}. A literal without a type is an array, and any other value an
	 * element.
	 */
	public Value joined(Value left, Value right) throws SQLException {
		return concatenated(isWhole(left) ? left : single(left, right), isWhole(right) ? right : single(right, left));
	}

	private static boolean isWhole(Value value) throws SQLException {
		if (value.is(Kind.NULL) && value.known() != null && value.known().parameter() > 0) {
			throw Unsupported.of("|| of an array and a parameter that is NULL", "Write array_append or array_cat");
		}
		return value.is(Kind.ARRAY) || value.is(Kind.NULL) || String.valueOf(value.text()).strip().startsWith("{");
	}

	/**
	 * Return an array of one element, for joining it with another array.
	 */
	private Value single(Value element, Value array) throws SQLException {
		ArrayType type = ArrayValues.type(array);
		if (element.known() != null && !element.is(Kind.DECIMAL) && !element.is(Kind.ARRAY)) {
			String sql = this.context.derive(element,
					(given) -> type.stored(TypedText.array(List.of(TypedText.plain(given).toString())), NAME));
			return Value.of("ifnull(" + sql + ", '[null]')", type.sqlType(), Form.STORED);
		}
		return Value
			.of("json_array(" + ArrayValues.item(this.context, element) + ")",
					ArrayValues.collecting(element).sqlType(), Form.STORED)
			.from(element.origin());
	}

	private Value concatenated(Value left, Value right) throws SQLException {
		List<Value> both = ArrayValues.unify(this.context, List.of(left, right));
		if (!ArrayValues.isPlain(ArrayValues.type(both.get(0)))) {
			throw ArrayValues.refusal("Joining arrays of the type " + ArrayValues.type(both.get(0)));
		}
		return both.get(0)
			.derived("coalesce('[' || trim(trim(%1$s, '[]') || ',' || trim(%2$s, '[]'), ',') || ']', %1$s, %2$s)"
				.formatted(both.get(0).sql(), both.get(1).sql()));
	}

	private Value at(Value array, Value position) throws SQLException {
		if (!array.is(Kind.ARRAY)) {
			throw Unsupported.of("A subscript of a value that is neither an array nor JSON",
					"Cast the value, or write AS before an alias");
		}
		String index = Casts.exactCast(this.context, position, "integer").sql();
		return ArrayValues.element(ArrayValues.type(array),
				"json_extract(" + array.sql() + ", '$[' || nullif(max(" + index + " - 1, -1), -1) || ']')");
	}

	/**
	 * Return whether an array has all elements of another one, or any. NULL equals no
	 * element.
	 */
	private Value shares(Value whole, Value part, boolean all) throws SQLException {
		if (!whole.is(Kind.ARRAY) && !part.is(Kind.ARRAY)) {
			throw Unsupported.of("The operator && on anything but arrays",
					"Write AND between conditions, and compare the ends of ranges");
		}
		ArrayType own = ArrayValues.type((whole.type().array() != null) ? whole : part);
		ArrayType type = (own.elements().kind() == Kind.INTEGER) ? new ArrayType(ElementType.INT8, "")
				: own.unlimited();
		List<String> forms = Comparisons.forms(this.context,
				List.of(ArrayValues.element(type, "member.atom"), ArrayValues.element(type, "sought.atom")), false);
		String exists = all ? "NOT EXISTS" : "EXISTS";
		return Value.of(JsonSql.test(operand(whole, type), operand(part, type),
				exists + " (SELECT 1 FROM json_each(dqlite_right) AS sought WHERE " + exists
						+ " (SELECT 1 FROM json_each(dqlite_left) AS member WHERE " + forms.get(0) + " = "
						+ forms.get(1) + "))"),
				Kind.BOOLEAN);
	}

	private String operand(Value array, ArrayType type) throws SQLException {
		return RepeatedOperands.inSubquery(array.withSql(ArrayValues.converted(this.context, array, type, NAME)));
	}

	private Value without(Value array, Value element) throws SQLException {
		Value texts = array.inner();
		if (texts != null && texts.inner() != null && new Value.Known(0, null).equals(element.known())) {
			return array
				.derived("iif(" + array.sql() + " ISNULL, NULL, '[' || ifnull(" + texts.inner().sql() + ", '') || ']')")
				.around(texts);
		}
		return array.derived(search(array, element,
				"SELECT '[' || ifnull(group_concat(" + JsonSql.member("member") + "), '') || ']'", "IS NOT"));
	}

	/**
	 * Return a query of the elements that an operator relates to a value.
	 */
	private String search(Value array, Value value, String select, String operator) throws SQLException {
		ArrayType type = ArrayValues.type(array);
		Value element = ArrayValues.element(type, "member.atom");
		List<String> forms = Comparisons.forms(this.context,
				List.of(element, new ArrayCalls(this.context).sought(value, element)), false);
		return ArrayValues.overElements(array, RepeatedOperands.inSubquery(value.withSql(forms.get(1))), select
				+ " FROM json_each(dqlite_left) AS member WHERE " + forms.get(0) + " " + operator + " dqlite_right");
	}

	private Value text(Value array, Value separator, @Nullable Value forNull) throws SQLException {
		String element = ArrayValues.text(this.context, ArrayValues.element(ArrayValues.type(array), "member.atom"));
		Value aggregate = array.inner();
		String marked = (aggregate != null && forNull == null) ? aggregate.sql()
				: ArrayValues.overElements(array, (forNull != null) ? RepeatedOperands.inSubquery(forNull) : "NULL",
						"SELECT group_concat(" + TextSql.marked("ifnull(" + element + ", dqlite_right)")
								+ ") FROM json_each(dqlite_left) AS member");
		return Value.of("iif((" + array.sql() + ") ISNULL OR (" + separator.sql() + ") ISNULL, NULL, ifnull("
				+ TextSql.withSeparator(marked, separator.sql()) + ", ''))", Kind.TEXT);
	}

	/**
	 * The separator is replaced in the JSON of the text, so it must not be a part of an
	 * escape. An empty one replaces nothing, which leaves one element.
	 */
	private Value split(Value text, Value separator) throws SQLException {
		if (!String.valueOf(separator.text()).matches("[ -~&&[^\"\\\\\\p{Alnum}]]*+")) {
			throw Unsupported.of("string_to_array with a separator that is no literal of punctuation or blanks",
					"Replace the separator with such a one first");
		}
		return Value.of(
				"('[' || replace(ifnull(nullif(json_quote((%1$s) || ''), '\"\"'), ''), %2$s, '\",\"') || substr(%1$s, 1, 0) || ']')"
					.formatted(Texts.text(this.context, text), separator.sql()),
				new ArrayType(ElementType.TEXT, "").sqlType(), Form.STORED);
	}

}
