package io.github.dqlite4j.jdbc.internal.translation.arrays;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.ArrayText;
import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.ElementType;
import io.github.dqlite4j.jdbc.internal.schema.EnumArrayColumn;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.casts.Casts;
import io.github.dqlite4j.jdbc.internal.translation.casts.Coercions;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.EnumOrder;
import io.github.dqlite4j.jdbc.internal.translation.model.Findings.Feature;
import io.github.dqlite4j.jdbc.internal.translation.model.PrintedSql;
import io.github.dqlite4j.jdbc.internal.translation.model.RepeatedOperands;
import io.github.dqlite4j.jdbc.internal.translation.model.SqlLiterals;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.text.Texts;
import io.github.dqlite4j.jdbc.internal.translation.time.ClockSql;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeSql;
import org.jspecify.annotations.Nullable;

/**
 * Makes, converts and stores arrays. The engine sees them as JSON, so a rule must ask for
 * an array with {@code Expressions.orArray}. All others refuse it.
 * <p>
 * {@code ARRAY[1, 2]} becomes {@code '[1,2]'}, and {@code '{a,b}'::text[]} becomes
 * {@code '["a","b"]'}.
 */
public final class ArrayValues {

	/**
	 * Elements that are never rounded, and that the JSON of an array spells as
	 * PostgreSQL's does.
	 */
	private static final Set<Kind> PLAIN = Set.of(Kind.TEXT, Kind.INTEGER, Kind.BOOLEAN, Kind.UUID, Kind.DATE);

	private ArrayValues() {
	}

	public static boolean occurIn(List<Value> values) {
		return values.stream().anyMatch((value) -> value.is(Kind.ARRAY));
	}

	public static SQLException refusal(String construct) {
		return Unsupported.of(construct,
				"Take the array apart with unnest, or see docs/definitions.md for what works with arrays");
	}

	/**
	 * Refuse a value if it is an array.
	 * @param use what is done with it, such as "Sorting by"
	 */
	public static void refuse(Value value, String use) throws SQLException {
		if (value.is(Kind.ARRAY)) {
			throw refusal(use + " an array");
		}
	}

	/**
	 * Refuse an array whose equal values may be stored as different texts.
	 */
	public static void requireOneSpelling(Value value) throws SQLException {
		ArrayType type = value.type().array();
		if (type != null && type.element() == ElementType.NUMERIC && type.size().isEmpty()) {
			throw Unsupported.of("Comparing arrays of numeric without a scale", "Declare one, as in numeric(12,2)[]");
		}
	}

	/**
	 * Return a text that sorts as an array does: element by element, with NULL last. An
	 * integer becomes its sign and 16 hex digits, so <code>{1,10}</code> follows
	 * <code>{1,9}</code>. Texts are compared by code point.
	 */
	public static String sortKey(Value array, boolean alphabetical) throws SQLException {
		ArrayType type = type(array);
		if (!isPlain(type) || !type.labels().isEmpty()) {
			throw refusal("Sorting by an array of the type " + type);
		}
		String element = (type.elements().kind() == Kind.INTEGER) ? "ifnull(atom >= 0, 2) || printf('%016x', atom)"
				: "iif(atom ISNULL, '2', '1' || " + (alphabetical ? "dqlite_order_key(atom))" : "hex(atom) || '00')");
		return overElements(array, "NULL",
				"SELECT ifnull(group_concat(" + element + ", ''), '') FROM json_each(dqlite_left)");
	}

	/**
	 * Return an array as PostgreSQL casts it to a text: <code>{a,"b c",NULL}</code>.
	 */
	private static Value asText(Context context, Value array) throws SQLException {
		String element = text(context, element(type(array), "member.atom"));
		String quoted = "iif(text = '' OR upper(text) = 'NULL' OR text GLOB '*[{},\"\\ ' || char(9, 10, 11, 12, 13) || ']*', "
				+ "'\"' || replace(replace(text, '\\', '\\\\'), '\"', '\\\"') || '\"', text)";
		return Value.of(overElements(array, "NULL", "SELECT '{' || ifnull(group_concat(ifnull(" + quoted
				+ ", 'NULL')), '') || '}' FROM (SELECT " + element + " AS text FROM json_each(dqlite_left) AS member)"),
				Kind.TEXT);
	}

	public static ArrayType type(Value value) throws SQLException {
		ArrayType type = value.type().array();
		if (type == null) {
			throw Unsupported.of("An array of unknown type", "Cast it, as in CAST(? AS text[])");
		}
		return type;
	}

	/**
	 * Return the value of {@code ARRAY[…]}.
	 */
	public static Value of(Context context, List<Value> items) throws SQLException {
		if (occurIn(items)) {
			throw ArrayText.severalDimensions();
		}
		List<Value> typed = items.stream().filter((item) -> !item.is(Kind.NULL)).toList();
		List<@Nullable String> constants = constants(items);
		if (constants == null) {
			return calculated(context, items, typed);
		}
		// a text takes the type of the others
		Value widest = typed.stream()
			.filter((item) -> !item.is(Kind.TEXT))
			.max(Comparator.comparing(Value::kind))
			.orElse(SqlLiterals.text(""));
		return constant(TypedText.array(constants),
				widest.is(Kind.INTEGER) ? new ArrayType(integers(typed), "") : like(widest));
	}

	private static @Nullable List<@Nullable String> constants(List<Value> items) {
		List<@Nullable String> constants = new ArrayList<>();
		for (Value item : items) {
			Value.Known known = item.known();
			String cast = (item.is(Kind.UUID) || item.kind().isTemporal()) ? PrintedSql.constant(item.sql()) : null;
			if (item.is(Kind.BOOLEAN) && item.column() == null
					&& (item.origin().isWord("TRUE") || item.origin().isWord("FALSE"))) {
				constants.add(String.valueOf(item.origin().isWord("TRUE")));
			}
			else if (known != null && known.parameter() == 0) {
				constants.add((known.literal() != null) ? TypedText.plain(known.literal()).toString() : null);
			}
			else if (cast != null) {
				constants.add(cast);
			}
			else {
				return null;
			}
		}
		return constants;
	}

	private static ElementType integers(List<Value> items) {
		boolean small = items.stream()
			.allMatch((item) -> (item.known() != null && item.known().literal() instanceof Long number)
					? number == number.intValue() : item.text() != null || item.type().size() == Integer.SIZE);
		return small ? ElementType.INT4 : ElementType.INT8;
	}

	private static Value constant(Object given, ArrayType type) throws SQLException {
		String json = type.stored(given, "the array");
		// as a text, it is converted like any other literal
		Object literal = (type.elements().kind() == Kind.TEXT) ? json : TypedText.array(ArrayText.parse(json));
		return Value.of(Quoting.literal(json), type.sqlType(), Form.STORED).knownAs(new Value.Known(0, literal));
	}

	private static Value calculated(Context context, List<Value> items, List<Value> typed) throws SQLException {
		Value first = typed.isEmpty() ? SqlLiterals.text("") : typed.get(0);
		boolean spelled = context.backend().checksValues() || first.is(Kind.TEXT) || first.is(Kind.INTEGER);
		if (!spelled || first.is(Kind.UNKNOWN) || !typed.stream().allMatch((item) -> item.is(first.kind()))) {
			throw Unsupported.of("ARRAY[…] of these calculated values",
					"Cast them to one type, or bind the whole array with setArray");
		}
		StringJoiner sql = new StringJoiner(", ", "json_array(", ")");
		for (Value item : items) {
			sql.add(item(context, item));
		}
		return Value.of(sql.toString(),
				(first.is(Kind.INTEGER) ? new ArrayType(integers(typed), "") : collecting(first)).sqlType(),
				Form.STORED);
	}

	public static Value cast(Context context, Value value, String declared) throws SQLException {
		if (!ArrayType.isWritten(declared)) {
			if (SqlType.declared(declared).kind() == Kind.TEXT && value.known() == null) {
				return Casts.exactCast(context, asText(context, value), declared);
			}
			throw refusal("The cast of an array to " + Place.shown(declared));
		}
		String element = EnumArrayColumn.elementName(declared);
		List<String> labels = (element != null) ? context.labels(element) : List.of();
		ArrayType type = labels.isEmpty() ? ArrayType.written(declared) : ArrayType.ofEnum(labels);
		Value.Known known = value.known();
		Value cast = Value.of(converted(context, value, type, "the cast"), type.sqlType(), Form.STORED);
		if (known != null && known.literal() != null) {
			return constant(known.literal(), type);
		}
		if (known == null && !labels.isEmpty() && value.is(Kind.ARRAY) && !labels.equals(type(value).labels())) {
			return cast.withSql(overElements(value, "NULL",
					"SELECT iif(count(*), %s, dqlite_left) FROM json_each(dqlite_left) WHERE atom NOT IN (%s)"
						.formatted(
								context.backend()
									.failure(SqlState.INVALID_TEXT_REPRESENTATION,
											"An element of the array is no label of the enum in the cast"),
								String.join(", ", labels.stream().map(Quoting::literal).toList()))));
		}
		// a parameter can still be converted to the type of its column
		boolean loses = !type.size().isEmpty() || type.element() == ElementType.DATE
				|| type.element() == ElementType.FLOAT4;
		return (known != null && !loses) ? cast.knownAs(known) : cast;
	}

	/**
	 * Return the SQL that stores a value in a column of any type.
	 */
	public static String stored(Context context, Value value, SqlType type, String name) throws SQLException {
		ArrayType array = type.array();
		return (array != null) ? converted(context, value, array, name) : Coercions.stored(context, value, type, name);
	}

	public static String converted(Context context, Value value, ArrayType type, String name) throws SQLException {
		context.findings().note(Feature.ARRAY);
		if (value.known() != null) {
			String sql = context.derive(value, (given) -> type.stored(given, name));
			if (!sql.equals(value.sql())) {
				context.findings()
					.doubtIfLeftAsWritten("An array that is written as a text is not supported here",
							"write it as ARRAY[…]");
			}
			return sql;
		}
		if (value.is(Kind.NULL) || value.is(Kind.ARRAY) && type.includes(type(value))) {
			return value.sql();
		}
		Kind target = type.elements().kind();
		Kind source = value.is(Kind.ARRAY) ? type(value).elements().kind() : Kind.UNKNOWN;
		if (value.column() == null && context.backend().checksValues()
				&& (source == Kind.TEXT && (target == source || target == Kind.UUID || target == Kind.INTEGER)
						|| source == Kind.INTEGER && target == source)) {
			Value element = element(type(value), "atom");
			String checked = context
				.byPostgresRules(() -> element.withSql(Coercions.stored(context, element, type.elements(), name)))
				.sql();
			return overElements(value, "NULL", "SELECT json_group_array(" + checked + ") FROM json_each(dqlite_left)");
		}
		throw SqlErrors.syntax(
				"Converting " + (value.is(Kind.ARRAY) ? type(value) : "a value that is no array") + " to " + type
						+ " for " + name + " is not supported. Bind the whole array with setArray",
				SqlState.DATATYPE_MISMATCH);
	}

	/**
	 * Give values one type of array: the widest of those that are not in hand.
	 */
	public static List<Value> unify(Context context, List<Value> values) throws SQLException {
		List<Value> typed = values.stream().filter((value) -> value.type().array() != null).toList();
		if (typed.isEmpty()) {
			throw refusal("Combining arrays of unknown type");
		}
		List<Value> fixed = typed.stream().filter((value) -> value.known() == null).toList();
		ArrayType widest = null;
		for (Value value : fixed.isEmpty() ? typed : fixed) {
			widest = (widest == null || widest.labels().isEmpty() && type(value).includes(widest)) ? type(value)
					: widest;
		}
		ArrayType common = Objects.requireNonNull(widest);
		List<Value> unified = new ArrayList<>();
		for (Value value : values) {
			unified.add(Value.of(converted(context, value, common, "the array"), common.sqlType(), Form.STORED));
		}
		return unified;
	}

	/**
	 * Return the type of an array of values like one.
	 */
	public static ArrayType like(Value value) throws SQLException {
		ElementType element = ElementType.of(value.kind());
		if (element == null) {
			throw Unsupported.of("An array of bytes, of JSON or for a value of unknown type",
					"Cast the value, or list the values: IN (?, ?, ?)");
		}
		return new ArrayType(element, "");
	}

	/**
	 * Return the type of an array of calculated values.
	 */
	public static ArrayType collecting(Value item) throws SQLException {
		if (item.is(Kind.DOUBLE) && item.origin().node() instanceof Expression.Call call
				&& call.name().equals("SIGN")) {
			return new ArrayType(ElementType.INT8, "");
		}
		if (item.is(Kind.DOUBLE)) {
			throw Unsupported.of("An array of calculated doubles", "Cast the values to numeric");
		}
		return item.is(Kind.INTEGER) ? new ArrayType(integers(List.of(item)), "") : like(item);
	}

	/**
	 * Return a calculated value as the JSON of an array has it.
	 */
	public static String item(Context context, Value value) throws SQLException {
		return switch (value.kind()) {
			case BOOLEAN -> "json(" + Texts.text(context, value) + ")";
			case INTEGER -> (value.isInt() && value.column() == null)
					? Coercions.stored(context, value, SqlType.INTEGER, "the array") : value.sql();
			case TEXT, DECIMAL -> "(" + Texts.text(context, value) + ") || ''";
			default -> TimeSql.stored(context, ClockSql.precise(context, value)).sql();
		};
	}

	/**
	 * Return the element in a value that SQLite has read from the JSON of an array.
	 */
	public static Value element(ArrayType type, String sql) {
		SqlType elements = type.unlimited().elements();
		return Value
			.of((elements.kind() == Kind.DOUBLE) ? "CAST(" + sql + " AS REAL)" : sql, elements,
					(elements.kind() == Kind.DECIMAL) ? Form.DIGITS : Form.STORED)
			.sortedBy(type.labels().isEmpty() ? null : new EnumOrder(type.labels(), true));
	}

	/**
	 * Return an element as PostgreSQL writes it in a list.
	 */
	public static String text(Context context, Value element) throws SQLException {
		String text = element.kind().isTemporal() ? TimeSql.text(context, element) : Texts.text(context, element);
		return element.is(Kind.BOOLEAN) ? "substr(" + text + ", 1, 1)" : text;
	}

	/**
	 * Return whether an operand asks to be compared as it is stored, as the views of
	 * versions do.
	 */
	public static boolean isAsStored(Expression operand) {
		return operand instanceof Expression.Unary unary && unary.operator().equals("COLLATE")
				&& unary.place().text().endsWith("COLLATE BINARY");
	}

	public static boolean isPlain(ArrayType type) {
		return PLAIN.contains(type.elements().kind());
	}

	/**
	 * Return a query of {@code dqlite_left} and {@code dqlite_right}, or NULL if the
	 * array is.
	 */
	public static String overElements(Value array, String other, String query) throws SQLException {
		return "(SELECT (" + query + ") FROM (SELECT " + RepeatedOperands.inSubquery(array) + " AS dqlite_left, "
				+ other + " AS dqlite_right) WHERE dqlite_left NOTNULL)";
	}

}
