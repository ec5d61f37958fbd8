package io.github.dqlite4j.jdbc.internal.translation.comparisons;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.functions.Interval;
import io.github.dqlite4j.jdbc.internal.schema.DecimalTexts;
import io.github.dqlite4j.jdbc.internal.schema.FormlessType;
import io.github.dqlite4j.jdbc.internal.schema.SortKeys;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.StoredValues;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.translation.arithmetic.Intervals;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayValues;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.casts.Coercions;
import io.github.dqlite4j.jdbc.internal.translation.json.BareNumbers;
import io.github.dqlite4j.jdbc.internal.translation.json.JsonOperators;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.EnumOrder;
import io.github.dqlite4j.jdbc.internal.translation.model.Findings.Feature;
import io.github.dqlite4j.jdbc.internal.translation.model.IndexKey;
import io.github.dqlite4j.jdbc.internal.translation.model.IndexKey.Fit;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.numbers.StoredDecimals;
import io.github.dqlite4j.jdbc.internal.translation.spellings.TimeOperands;
import io.github.dqlite4j.jdbc.internal.translation.spellings.UnconvertedDates;
import io.github.dqlite4j.jdbc.internal.translation.text.CaseFolding;
import io.github.dqlite4j.jdbc.internal.translation.text.CharValues;
import io.github.dqlite4j.jdbc.internal.translation.text.PaddedTexts;
import io.github.dqlite4j.jdbc.internal.translation.text.TextOrder;
import io.github.dqlite4j.jdbc.internal.translation.text.Texts;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeComparison;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeSql;
import io.github.dqlite4j.jdbc.internal.values.Decimals;

/**
 * Brings operands into forms that the engine compares by value.
 * <p>
 * In SQLite, a calculated number equals no text. So {@code qty + 1 = '3'} becomes
 * {@code qty + 1 = 3}.
 */
public final class Comparisons {

	private static final Pattern POSITION = Pattern.compile("[-+(\\s]*+\\d++[)\\s]*+");

	private Comparisons() {
	}

	/**
	 * Return the operands of a comparison of the first with the others.
	 * @param orders whether it asks for more than equality
	 */
	public static List<String> forms(Context context, List<Value> given, boolean orders) throws SQLException {
		List<Value> operands = withValidLabels(context, FormOperands.compared(context, given));
		context.timeRules().note(given);
		EnumOrder labels = orders ? EnumOrder.forComparing(operands) : null;
		if (labels != null) {
			return labels.positions(operands);
		}
		List<String> documents = orders ? null : JsonOperators.forms(context, operands);
		documents = (documents != null) ? documents : BareNumbers.forms(context, operands, orders);
		if (documents != null) {
			return documents;
		}
		List<String> lengths = Intervals.forms(operands);
		if (lengths != null) {
			return lengths;
		}
		List<Value> converted = UnconvertedDates.converted(context, operands, orders);
		TimeComparison times = TimeComparison.of(context, converted, orders);
		if (times != null) {
			return new TimeOperands(times).forms(converted);
		}
		List<Value> exact = DecimalSql.withAllDigits(context, operands);
		if (exact.stream().anyMatch((value) -> value.is(Form.DIGITS))) {
			return decimals(context, exact, orders);
		}
		if (!orders && operands.size() == 2 && PaddedTexts.areJoined(context, operands.get(0), operands.get(1))) {
			return PaddedTexts.joined(context, operands.get(0), operands.get(1));
		}
		boolean withText = operands.stream().anyMatch((value) -> value.is(Kind.TEXT) && !value.is(Form.JSON_PART))
				|| operands.stream().allMatch((value) -> value.is(Kind.TEXT));

		Value typed = operands.stream()
			.filter((value) -> StoredValues.hasSpellings(value.kind()))
			.findFirst()
			.orElse(null);
		// only a column makes a number of a text by itself
		boolean quoted = context.hasPostgresRules() && operands.stream()
			.allMatch((value) -> value.known() != null && (value.text() != null || !value.is(Kind.TEXT)));
		boolean withNumber = operands.stream()
			.anyMatch((value) -> value.isNumber() && value.column() == null && (quoted || value.known() == null))
				&& operands.stream().noneMatch((value) -> value.is(Kind.TEXT) && value.known() == null);
		List<String> forms = new ArrayList<>();
		for (Value value : operands) {
			if (withNumber && value.is(Kind.TEXT)) {
				forms.add(context.derive(value, StoredValues::numberIfAny));
			}
			else if (typed != null && value.is(Kind.TEXT) && value.known() != null) {
				forms.add(Coercions.known(context, value, typed.type(), "the value in the comparison"));
			}
			else if (context.failsClosed() && !orders && !value.is(Form.JSON_PART)) {
				forms.add(CaseFolding.among(context, value, operands));
			}
			else if (withText && Texts.isOfSeries(value)) {
				forms.add(Texts.text(context, value));
			}
			else if (value.is(Form.JSON_PART)) {
				forms.add(withText ? Texts.text(context, value) : Texts.jsonValue(context, value));
			}
			else {
				forms.add(value.sql());
			}
		}
		return EqualRange.forms(context, operands, forms, orders);
	}

	/**
	 * Refuse a literal or parameter beside an enum that is none of its labels. A stored
	 * view and the rows of versions may have labels that were renamed since.
	 */
	private static List<Value> withValidLabels(Context context, List<Value> operands) throws SQLException {
		EnumOrder order = EnumOrder.forComparing(operands);
		if (order == null || order.past() || context.isDefinition() || context.locks().isInView()) {
			return operands;
		}
		List<Value> checked = new ArrayList<>();
		for (Value value : operands) {
			checked.add((value.is(Kind.TEXT) && value.known() != null)
					? value.withSql(context.derive(value, (label) -> order.checked(label, "the enum"))) : value);
		}
		return checked;
	}

	private static List<String> decimals(Context context, List<Value> operands, boolean orders) throws SQLException {
		if (context.target().part() != Target.Part.NONE && operands.getFirst().isWide()
				&& operands.stream()
					.skip(1)
					.map(StoredDecimals::literal)
					.allMatch((each) -> each != null && each.signum() == 0)) {
			// the nearest double has the same sign, so any SQLite can run the usual a >=
			// 0
			return operands.stream().map((each) -> each.isWide() ? DecimalTexts.nearest(each.sql()) : "0").toList();
		}
		boolean inHand = operands.stream().allMatch((value) -> value.known() != null);
		boolean onlyDigits = operands.stream().allMatch((value) -> value.is(Form.DIGITS) || value.known() != null);
		boolean asStored = !orders && !inHand && areWholeDigits(operands);
		List<String> keys = operands.stream().anyMatch((value) -> StoredDecimals.apply(context, value))
				? StoredDecimals.forms(context, operands) : null;
		if (keys != null) {
			return keys;
		}
		boolean withText = operands.stream().anyMatch((value) -> value.is(Kind.TEXT) && value.column() != null);
		boolean withKnown = operands.stream().anyMatch((value) -> value.known() != null);
		boolean asDigits = (onlyDigits || comparesDigitsWithDigits(operands)) && context.backend().hasExactDecimals();
		List<String> forms = new ArrayList<>();
		for (Value value : operands) {
			if (withText && value.known() != null) {
				forms.add(value.sql());
			}
			else if (asStored) {
				forms.add((value.known() != null) ? context.derive(value, Comparisons::shortest) : value.sql());
			}
			else if (asDigits) {
				boolean ready = value.is(Form.DIGITS) && value.known() == null;
				String digits = ready ? value.sql() : DecimalSql.digits(context, value).sql();
				forms.add(forms.isEmpty() ? DecimalSql.collated(context, digits) : digits);
			}
			else {
				boolean text = value.is(Kind.TEXT) && (value.known() != null || value.column() != null && !withKnown);
				forms.add(text ? "CAST(" + value.sql() + " AS NUMERIC)" : DecimalSql.number(context, value));
			}
		}
		return forms;
	}

	/**
	 * Whole numbers have one spelling, which the index of a key finds.
	 */
	public static boolean areWholeDigits(List<Value> operands) {
		return operands.stream()
			.allMatch((value) -> value.known() != null
					|| value.is(Form.DIGITS) && value.column() != null && value.type().scale() == 0);
	}

	/**
	 * Return whether doubles would lose digits on both sides of one of the comparisons.
	 */
	private static boolean comparesDigitsWithDigits(List<Value> operands) {
		return operands.get(0).is(Form.DIGITS) && operands.stream().skip(1).anyMatch((value) -> value.is(Form.DIGITS))
				&& operands.stream().allMatch((value) -> value.is(Kind.DECIMAL) || value.is(Kind.INTEGER));
	}

	/**
	 * USING and NATURAL compare columns as they are stored.
	 */
	public static void requireOneForm(String name, Value column, @Nullable Value other) throws SQLException {
		if (other != null && (column.is(Kind.ARRAY) || other.is(Kind.ARRAY))) {
			throw ArrayValues.refusal("USING or NATURAL with the array " + name);
		}
		if (column.column() != null && FormlessType.of(column.column()) instanceof FormlessType type) {
			throw type.refusal("USING or NATURAL with", column.column().fullName());
		}
		boolean differ = other != null && column.kind().isTemporal() && other.kind().isTemporal()
				&& column.kind() != other.kind();
		if (differ) {
			throw SqlErrors.syntax("The columns named " + name + " have different types, whose equal values USING and "
					+ "NATURAL would not find. Join them with ON", SqlState.DATATYPE_MISMATCH);
		}
	}

	private static Object shortest(Object value) throws SQLException {
		return Decimals.of(TypedText.plain(value)).stripTrailingZeros().toPlainString();
	}

	/**
	 * Return a value in a form that the engine groups by value.
	 */
	public static String group(Context context, Value value) throws SQLException {
		PaddedTexts.noteUnseenValues(value.column());
		if (value.type().form() == StoredForm.PADDED || FormlessType.of(value.column()) != null) {
			return FormOperands.inOneSpelling(context, value).sql();
		}
		if (value.is(Form.ROW)) {
			throw Unsupported.of("Sorting or grouping by a row", "List its columns");
		}
		String length = Intervals.written(context, value, Interval::length);
		if (length != null) {
			return length;
		}
		ArrayValues.requireOneSpelling(value);
		if (value.is(Form.DIGITS)) {
			return context.backend().hasExactDecimals() ? DecimalSql.collated(context, value.sql())
					: DecimalSql.number(context, value);
		}

		if (TimeSql.isRowOfStatement(context, value)) {
			return context.backend().timeOfRow(value.sql());
		}
		boolean spellings = value.kind().isTemporal() && !value.is(Kind.DATE) && value.known() == null
				&& !value.is(Form.NOW) && context.backend().convertsTimes();
		return spellings ? TimeSql.byValue(context, value.kind(), value.sql())
				: JsonOperators.byValue(context, value).sql();
	}

	/**
	 * Return a value in a form that the engine sorts by value, or by which an index is
	 * sorted.
	 * @param last whether no further term decides between equal values, which doubles may
	 * tell apart
	 */
	public static String order(Context context, Expression term, Value value, boolean last) throws SQLException {
		String collation = new TextOrder(context).ofTerm(term, value);
		if (!collation.isEmpty()) {
			return new TextOrder(context).apply(collation, group(context, value));
		}
		if (value.is(Kind.ARRAY)) {
			return ArrayValues.sortKey(value, ArrayValues.type(value).elements().kind() == Kind.TEXT
					&& new TextOrder(context).isAlphabetical(term));
		}
		EnumOrder labels = EnumOrder.forSorting(value);
		if (labels != null) {
			return labels.position(value.sql());
		}
		if (BareNumbers.areTexts(context, value)) {
			return BareNumbers.nearest(value);
		}
		if (StoredDecimals.apply(context, value)) {
			context.findings().note(Feature.WIDE_DECIMAL);
			return DecimalTexts.key(value.sql());
		}
		IndexKey key = indexKey(context, value);
		if (key != null && key.sorts() && (last || key.fit() != Fit.NEAR)) {
			return key.sql();
		}
		return (value.isIndexedColumn() && !value.is(Form.DIGITS)) ? value.sql() : group(context, value);
	}

	/**
	 * Keep the engine from taking a term of ORDER BY or GROUP BY for the number of a
	 * column. It folds conditions such as {@code 'a' IS NULL} to an integer first.
	 */
	public static String noPosition(Expression term, Value value, String key) {
		boolean folds = value.is(Kind.BOOLEAN) && value.column() == null && value.indexed() == null;
		boolean became = !key.equals(term.place().text()) && POSITION.matcher(key).matches();
		return (folds || became) ? "coalesce(" + key + ", NULL)" : key;
	}

	/**
	 * Return a result column in a form in which DISTINCT and UNION find equal values.
	 */
	public static Value distinct(Context context, Value value) throws SQLException {
		ArrayValues.requireOneSpelling(value);
		if (!value.is(Form.DIGITS)) {
			return TimeSql.stored(context, CharValues.trimmed(value));
		}
		String sql = group(context, value);
		return context.backend().hasExactDecimals() ? value.withSql(sql) : Value.of(sql, value.type(), Form.STORED);
	}

	/**
	 * Return the key of an expression or of a long decimal, or {@code null}.
	 */
	public static @Nullable IndexKey indexKey(Context context, Value value) throws SQLException {
		Table.Column column = value.column();
		Table table = (column != null && value.isIndexedColumn() && value.is(Form.DIGITS)
				&& context.backend().hasExactDecimals()) ? context.table(null, column.table()) : null;
		return (column != null && table != null && table.hasSortKey(column))
				? new IndexKey(SortKeys.ofDecimal(value.sql()), Fit.DIGITS, true) : value.indexed();
	}

}
