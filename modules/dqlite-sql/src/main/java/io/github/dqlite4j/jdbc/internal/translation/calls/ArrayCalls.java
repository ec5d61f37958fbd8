package io.github.dqlite4j.jdbc.internal.translation.calls;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.ArrayText;
import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.ElementType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredValues;
import io.github.dqlite4j.jdbc.internal.schema.TimeValue;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayValues;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.Comparisons;
import io.github.dqlite4j.jdbc.internal.translation.indexes.IndexConditions;
import io.github.dqlite4j.jdbc.internal.translation.indexes.KeySets;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.EnumOrder;
import io.github.dqlite4j.jdbc.internal.translation.model.RepeatedOperands;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;

/**
 * The functions and comparisons that take arrays.
 * <p>
 * {@code 'a' = ANY(tags)} becomes
 * {@code ('a') IN (SELECT dqlite_item.value FROM …, json_each(…) AS dqlite_item)}.
 */
public final class ArrayCalls {

	private static final String COMPARED = "the array in the comparison";

	/**
	 * The functions whose own rules take arrays.
	 */
	private static final Pattern TAKE_ARRAYS = Pattern
		.compile("JSONB_SET|NUM_(NON)?NULLS|TO_JSONB?|JSONB?_(BUILD_.*|AGG)|JSONB_EXISTS_.*");

	private final Context context;

	public ArrayCalls(Context context) {
		this.context = context;
	}

	/**
	 * Translate a call, or return {@code null} if it has nothing to do with arrays.
	 */
	@Nullable Value translate(Expression.Call call, List<Value> arguments, Splice text, SqlType type,
			@Nullable IndexConditions searches) throws SQLException {
		String name = call.name();
		if (name.equals("PG_ARRAY")) {
			return ArrayValues.of(this.context, arguments);
		}
		if (name.equals("PG_ANY") && arguments.size() == 2) {
			if (call.arguments().get(1).bare() instanceof Expression.Call range && range.name().equals("ENUM_RANGE")) {
				throw Unsupported.of("The function enum_range", "Compare with the labels: x::text IN (SELECT enumlabel "
						+ "FROM pg_enum JOIN pg_type t ON t.oid = enumtypid WHERE typname = 'name')");
			}
			return Value.of(any(arguments.get(0), arguments.get(1), searches), type, Form.STORED);
		}
		Value result = new ArrayOperations(this.context).call(name, arguments);
		if (result != null || !ArrayValues.occurIn(arguments) || TAKE_ARRAYS.matcher(name).matches()) {
			return result;
		}
		Value first = arguments.get(0);
		if (name.equals("COALESCE")) {
			List<Value> values = ArrayValues.unify(this.context, arguments);
			return values.get(0).derived(text.put(call.arguments(), values.stream().map(Value::sql).toList()).text());
		}
		if (name.equals("COUNT") && arguments.size() == 1) {
			return Value.of(text.put(call.arguments().get(0), Comparisons.group(this.context, first)).text(), type,
					Form.STORED);
		}
		boolean ofDimension = (name.equals("ARRAY_LENGTH") || name.equals("ARRAY_UPPER")) && arguments.size() == 2
				&& new Value.Known(0, 1L).equals(arguments.get(1).known());
		if (ofDimension || name.equals("CARDINALITY") && arguments.size() == 1) {
			String length = "json_array_length(" + ((first.type().array() != null) ? first.sql()
					: ArrayValues.converted(this.context, first, new ArrayType(ElementType.TEXT, ""), "the array"))
					+ ")";
			return Value.of(ofDimension ? "nullif(" + length + ", 0)" : length, type, Form.STORED);
		}

		throw ArrayValues
			.refusal("The function " + name.toLowerCase(Locale.ROOT).replaceFirst("^pg_", "") + " with an array");
	}

	/**
	 * Return texts that are equal if the arrays are.
	 */
	public List<String> forms(List<Value> operands, boolean orders) throws SQLException {
		if (orders) {
			throw ArrayValues.refusal("Comparing arrays by their order");
		}
		Value leading = operands.stream()
			.filter((value) -> value.is(Kind.ARRAY) && value.known() == null)
			.findFirst()
			.orElse(null);
		if (leading == null) {
			throw ArrayValues.refusal("Comparing an array with a value that is no column of arrays");
		}
		ArrayValues.requireOneSpelling(leading);
		ArrayType own = ArrayValues.type(leading);
		List<String> forms = new ArrayList<>();
		for (Value value : operands) {
			ArrayValues.requireOneSpelling((value.known() == null) ? value : leading);
			if (own.element() == ElementType.NUMERIC && value.known() != null) {
				forms.add(this.context.derive(value, (given) -> withoutRounding(given, own)));
			}
			else {
				ArrayType type = (own.element() == ElementType.NUMERIC) ? own : (own.elements().kind() == Kind.INTEGER)
						? new ArrayType(ElementType.INT8, "") : own.unlimited();
				forms.add(ArrayValues.converted(this.context, value, type, COMPARED));
			}
		}
		return forms;
	}

	/**
	 * Decimals with more digits than a column has are equal to none of its arrays.
	 */
	private static String withoutRounding(Object given, ArrayType type) throws SQLException {
		String exact = type.unlimited().stored(given, COMPARED);
		for (String element : ArrayText.parse(exact)) {
			if (element != null && new BigDecimal(element).stripTrailingZeros().scale() > type.elements().scale()) {
				return exact;
			}
		}
		return type.stored(given, COMPARED);
	}

	/**
	 * Return the SQL of {@code value = ANY (array)}. IN treats NULL in the same way, and
	 * uses an index of the value.
	 */
	private String any(Value value, Value array, @Nullable IndexConditions searches) throws SQLException {
		ArrayValues.refuse(value, "Searching with ANY or ALL for");
		if (array.known() == null && !array.is(Kind.ARRAY)) {
			throw Unsupported.of("ANY or ALL of a value that is no array", "Declare its column like text[]");
		}
		if (array.column() != null && this.context.target().isInTable()) {
			throw Unsupported.of("ANY or ALL of the array " + array.column().name() + " in a CHECK or generated column",
					"Test it in a trigger before INSERT OR UPDATE: "
							+ "IF NOT (new.a = ANY (new.b)) THEN RAISE EXCEPTION '…'; END IF");
		}
		ArrayType own = array.type().array();
		boolean adapts = own == null || array.known() != null && value.known() == null && !value.is(Kind.UNKNOWN)
				&& !(value.isNumber() && own.elements().kind() == Kind.DECIMAL);
		ArrayType type = (own == null || adapts) ? ArrayValues.like(value) : own;
		String json = adapts ? this.context.derive(array, (given) -> compared(given, type)) : array.sql();
		Value item = ArrayValues.element(type, "dqlite_item.value");
		List<String> forms = Comparisons.forms(this.context, List.of(sought(value, item), item), false);
		// json_each would take a column such as "path" for its own
		String query = "SELECT " + forms.get(1) + " FROM (SELECT coalesce("
				+ RepeatedOperands.inSubquery(array.withSql(json))
				+ ", '[null]') AS dqlite_array), json_each(dqlite_array) AS dqlite_item";
		String test = "((" + forms.get(0) + ") IN (" + query + "))";
		if (searches == null) {
			return test;
		}
		String condition = new KeySets(this.context, value).ofQuery(item, query, array.origin());
		boolean narrows = condition == null && adapts && value.isIndexedColumn() && value.kind().isTemporal();
		return searches.and(value, narrows ? range(value, array, type) : condition, test);
	}

	/**
	 * Times are compared in one spelling, which their index lacks. It can still find the
	 * days, or the minutes of a day, from the first element to the last.
	 */
	private String range(Value column, Value array, ArrayType type) throws SQLException {
		String first = this.context.derive(array, (given) -> edge(given, type, true));
		String last = this.context.derive(array, (given) -> edge(given, type, false));
		String low = column.is(Kind.TIME) ? first : "date(" + first + ", '-1 days')";
		String high = column.is(Kind.TIME) ? last + " || '~'" : "date(" + last + ", '2 days')";
		return column.sql() + " >= ifnull(" + low + ", '') AND " + column.sql() + " < ifnull(" + high + ", '~')";
	}

	/**
	 * Return the first or last day or minute. With a NULL there is none, because all
	 * others then give NULL.
	 */
	private static @Nullable String edge(Object given, ArrayType type, boolean first) throws SQLException {
		int length = (type.element() == ElementType.TIME) ? "00:00".length() : TimeValue.DATE_LENGTH;
		TreeSet<String> starts = new TreeSet<>();
		for (String element : ArrayText.parse(type.stored(given, COMPARED))) {
			if (element == null) {
				return null;
			}
			starts.add(element.substring(0, length));
		}
		return first ? starts.pollFirst() : starts.pollLast();
	}

	/**
	 * Return a value that can be compared with the elements.
	 */
	Value sought(Value value, Value item) throws SQLException {
		EnumOrder labels = item.labels();
		if (labels != null && value.known() != null && value.is(Kind.TEXT)) {
			return item.withSql(this.context.derive(value, (given) -> labels.checked(given, "the array")));
		}
		if (value.known() != null && value.is(Kind.TEXT) && !item.is(Kind.TEXT)) {
			return item
				.withSql(this.context.derive(value, new StoredValues(item.type(), "the value before ANY", true)));
		}
		boolean fits = value.kind() == item.kind() || value.is(Kind.NULL) || value.isNumber() && item.isNumber()
				|| value.kind().isTemporal() && item.kind().isTemporal()
				|| value.known() != null && (value.is(Kind.INTEGER) && item.is(Kind.BOOLEAN)
						|| value.is(Kind.BOOLEAN) && item.is(Kind.INTEGER));
		if (!fits) {
			throw Unsupported.of("ANY or ALL with elements of another type than the value", "Cast the value");
		}
		return value;
	}

	private static String compared(Object given, ArrayType type) throws SQLException {
		if (type.element() == ElementType.DATE && TypedText.plain(given) instanceof String text) {
			for (String element : ArrayText.parse(text)) {
				if (element != null && element.length() > TimeValue.DATE_LENGTH) {
					throw Unsupported.of("Comparing a date with an array of timestamps", "Bind an array of dates");
				}
			}
		}
		return type.stored(given, COMPARED);
	}

}
