package io.github.dqlite4j.jdbc.internal.translation.indexes;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.analysis.Binding;
import io.github.dqlite4j.jdbc.internal.analysis.Facts.Trait;
import io.github.dqlite4j.jdbc.internal.schema.SortKeys;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.Comparisons;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.EqualRange;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.IndexKey;
import io.github.dqlite4j.jdbc.internal.translation.model.IndexKey.Fit;
import io.github.dqlite4j.jdbc.internal.translation.model.Origin;
import io.github.dqlite4j.jdbc.internal.translation.model.Ranges;
import io.github.dqlite4j.jdbc.internal.translation.model.SqlLiterals;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.spellings.EqualSpellings;
import io.github.dqlite4j.jdbc.internal.translation.spellings.SpellingLookup;
import io.github.dqlite4j.jdbc.internal.translation.spellings.TimeOperands;
import io.github.dqlite4j.jdbc.internal.translation.spellings.UnconvertedDates;
import io.github.dqlite4j.jdbc.internal.translation.text.CaseFolding;
import io.github.dqlite4j.jdbc.internal.translation.text.PaddedTexts;
import io.github.dqlite4j.jdbc.internal.translation.text.Texts;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeComparison;

/**
 * The conditions by which an index finds the rows for the comparisons of one conjunction.
 * <p>
 * For {@code lower(name) = 'ab'}, the condition is
 * {@code lower(name) IN (SELECT … dqlite_spellings('ab', 'lower') …) OR …}.
 */
final class KeyConditions {

	private final Context context;

	/**
	 * The last bound of each key and direction, for keys that also have entries outside
	 * any range.
	 */
	private final Map<List<String>, String> bounds = new HashMap<>();

	private boolean joined;

	KeyConditions(Context context) {
		this.context = context;
	}

	/**
	 * Note that another comparison joins the tables by an index.
	 */
	void noteJoin() {
		this.joined = true;
	}

	/**
	 * Return the condition, or {@code null} if there is none or the comparison uses the
	 * index itself. Its bounds are inclusive, because the operands may be the first of
	 * two rows.
	 */
	@Nullable String of(Value rows, String operator, Value value) throws SQLException {
		if (!rows.isIndexedColumn() && rows.indexed() == null || value.origin().isBoundToRows()) {
			return null;
		}
		IndexKey key = Comparisons.indexKey(this.context, rows);
		if (operator.equals("IS")) {
			// IS TRUE is no comparison
			String equal = (value.is(Kind.BOOLEAN) && value.known() == null) ? null : of(rows, "=", value);
			return (equal == null) ? null : equal + " OR " + ((key != null) ? key.sql() : rows.sql()) + " IS iif(("
					+ value.sql() + ") IS NULL, NULL, x'')";
		}
		String inclusive = operator.equals("=") ? operator : operator.charAt(0) + "=";
		return (key != null) ? ofKey(rows, key, inclusive, value) : ofColumn(rows, inclusive, value);
	}

	private @Nullable String ofColumn(Value rows, String operator, Value value) throws SQLException {
		boolean equal = operator.equals("=");
		if (equal && EqualSpellings.apply(this.context, rows, value)) {
			return EqualSpellings.test(this.context, rows, value);
		}
		if (equal && PaddedTexts.areJoined(this.context, rows, value)) {
			return PaddedTexts.partners(this.context, rows, value);
		}
		EqualRange equals = EqualRange.of(this.context, rows, value, !equal);
		if (equals != null) {
			return Ranges.of(rows.sql(), operator, equals.first(), equals.last());
		}
		if (equal && rows.is(Form.DIGITS)) {
			return new KeySets(this.context, rows).ofList(List.of(value));
		}
		Table.Column column = rows.column();
		if (!equal && rows.labels() != null && column != null && value.known() != null) {
			Table table = this.context.table(null, column.table());
			return (table == null || table.hasSortKey(column))
					? String.join(" " + operator + " ", rows.labels().positions(List.of(rows, value)))
					: rows.sql() + " IN " + rows.labels().labelsThatAre(operator, value.sql());
		}
		TimeComparison times = TimeComparison.of(this.context, List.of(rows, value), false);
		if (times == null) {
			return null;
		}
		String range = new TimeRanges(times).range(rows, operator, value);
		if (!UnconvertedDates.apply(this.context, rows, value, !equal)) {
			return range;
		}
		if (!equal) {
			String bound = UnconvertedDates.bound(rows, operator, value);
			String withNumbers = rangeOr(new IndexKey(rows.sql(), Fit.SAME, false), operator, bound,
					Ranges.numbers(rows.sql()));
			// numbers sort before all texts, so only a lower bound hides them
			return this.bounds.containsKey(List.of(rows.sql(), ">=")) ? withNumbers : bound;
		}
		return (range != null) ? range + " OR " + rows.sql() + " = " + value.sql()
				: rows.sql() + " IN (" + new TimeOperands(times).spelled(value).get(0) + ", " + value.sql() + ")";
	}

	private @Nullable String ofKey(Value rows, IndexKey key, String operator, Value value) throws SQLException {
		TimeComparison times = TimeComparison.of(this.context, List.of(rows, value), false);
		if (times != null) {
			String range = new TimeRanges(times).nearby(key, operator, value);
			return (range == null || key.fit() != Fit.DAY) ? range
					: rangeOr(key, operator, range, key.sql() + " IS NULL");
		}
		return switch (key.fit()) {
			case DIGITS -> digits(rows, key, operator, value);
			case NEAREST, NEAR, ROUNDED -> near(rows, key, operator, value);
			case LOWER, UPPER -> !this.context.backend().hasTextFunctions() ? null : operator.equals("=")
					? folded(key, Texts.text(this.context, value)) : foldedRange(key, operator, value);
			case SAME -> key.ofJson() ? jsonPart(key, operator, value) : same(rows, key, operator, value);
			case COLLATED -> collated(rows, key, operator, value);
			case DAY, YEAR -> null;
		};
	}

	/**
	 * The engine does not join two bounds that each stand in an OR.
	 */
	private String rangeOr(IndexKey key, String operator, String range, String others) {
		this.bounds.put(List.of(key.sql(), operator), range);
		String opposite = operator.equals("=") ? null
				: this.bounds.get(List.of(key.sql(), operator.equals(">=") ? "<=" : ">="));
		return ((opposite != null) ? opposite + " AND " : "") + range + " OR " + others;
	}

	/**
	 * Decimals may be compared as numbers, and not by their collation.
	 */
	private @Nullable String collated(Value rows, IndexKey key, String operator, Value value) throws SQLException {
		if (!rows.is(Form.DIGITS)) {
			return itself(rows, key, operator, value);
		}
		String text = KeySets.digits(this.context, value);
		return (text != null) ? key.sql() + " " + operator + " (" + text + ") || ''" : null;
	}

	/**
	 * Return the condition for an index that has the value itself. The engine would
	 * convert that to the type of a column or cast beside it, and so use no index. The
	 * plus sign takes that type away.
	 * <p>
	 * The development node also needs the collation of the index for {@code =}.
	 */
	private @Nullable String itself(Value rows, IndexKey key, String operator, Value value) {
		Expression node = value.origin().node();
		boolean alike = value.is(rows.kind())
				&& (rows.is(Kind.INTEGER) || rows.is(Kind.UUID) || rows.is(Kind.TEXT) && operator.equals("="));
		if (!alike || node == null || rows.origin().has(Trait.COLLATE) || value.origin().has(Trait.COLLATE)
				|| this.context.analysis().of(node).collation() != null) {
			return null;
		}
		boolean needed = key.fit() == Fit.COLLATED
				|| value.known() == null && (value.column() != null || node.bare().castType() != null);
		return needed ? key.sql() + " " + operator + " +(" + value.sql() + ")" : null;
	}

	private @Nullable String digits(Value rows, IndexKey key, String operator, Value value) throws SQLException {
		String text = isOnlyChecked(rows, value) ? null : KeySets.digits(this.context, value);
		return (text == null || operator.equals("=") && Comparisons.areWholeDigits(List.of(rows, value))) ? null
				: key.sql() + " " + operator + " (SELECT " + SortKeys.ofDecimal("dqlite_text") + " FROM (SELECT " + text
						+ " AS dqlite_text))";
	}

	/**
	 * Return whether a value comes from the same row, or from one that is joined in
	 * another way. Sort keys would then be calculated for each row, and find none.
	 */
	private boolean isOnlyChecked(Value rows, Value value) {
		Origin origin = value.origin();
		return !origin.isConstant() && !origin.has(Trait.SUBQUERY)
				&& (this.joined || origin.hasPart((part) -> rows.origin().hasPart((own) -> areOfOneRow(own, part))));
	}

	private boolean areOfOneRow(Expression left, Expression right) {
		return this.context.analysis().binding(left) instanceof Binding.Column one
				&& this.context.analysis().binding(right) instanceof Binding.Column other
				&& one.table().name().equals(other.table().name());
	}

	private @Nullable String near(Value rows, IndexKey key, String operator, Value given) throws SQLException {
		Value value = SqlLiterals.unquoted(given);
		if (!value.isNumber() && value.known() == null) {
			return null;
		}
		String number = "(" + DecimalSql.number(this.context, value) + ")";
		String unit = (key.fit() == Fit.ROUNDED) ? " + 1e-" + rows.type().leastScale() : "";
		String margin = " (abs(" + number + " * 1e-9) + 1e-3" + unit + ")";
		return Ranges.of(key.sql(), operator, number + " -" + margin, number + " +" + margin);
	}

	/**
	 * An entry is its value up to the first letter beyond ASCII. Some of those fold to an
	 * i or a later letter.
	 */
	private static @Nullable String foldedRange(IndexKey key, String operator, Value value) {
		return (key.ofJson() || !value.is(Kind.TEXT) || value.origin().has(Trait.COLLATE)) ? null
				: Ranges.of(key.sql(), operator, start(value.sql(), '~'),
						start(value.sql(), (key.fit() == Fit.LOWER) ? 'h' : 'H') + SpellingLookup.END);
	}

	private static String start(String text, char highest) {
		String characters = IntStream.rangeClosed(' ', highest)
			.mapToObj(Character::toString)
			.collect(Collectors.joining());
		return "substr(%1$s, 1, length(%1$s) - length(ltrim(%1$s, %2$s)))".formatted(text, Quoting.literal(characters));
	}

	private static String folded(IndexKey key, String text) {
		String spellings = CaseFolding.spellings(key.function(), key.sql(), text);
		return key.ofJson() ? spellings + " OR %s = %s(iif(json_valid(lower(%3$s)), lower(%3$s) ->> '$', NULL))"
			.formatted(key.sql(), key.function(), text) : spellings;
	}

	private @Nullable String jsonPart(IndexKey key, String operator, Value value) {
		if (!value.is(Kind.TEXT) || value.origin().has(Trait.COLLATE)) {
			return null;
		}
		String text = "(" + value.sql() + ")";
		return operator.equals("=") ? key.sql() + " IN (" + String.join(", ", KeySets.inJson(text)) + ")"
				: rangeOr(key, operator, key.sql() + " " + operator + " " + text, Ranges.numbers(key.sql()));
	}

	private @Nullable String same(Value rows, IndexKey key, String operator, Value given) throws SQLException {
		if (key.isValue(rows)) {
			return itself(rows, key, operator, given);
		}
		if (!rows.isNumber() && !rows.is(Kind.UUID) && !rows.is(Kind.BOOLEAN)) {
			return null;
		}
		Value value = rows.isNumber() ? SqlLiterals.unquoted(given) : given;
		if (rows.isNumber() ? !value.isNumber() : value.known() == null && !value.is(rows.kind())) {
			return null;
		}
		return key.sql() + " " + operator + " (" + (rows.isNumber() ? DecimalSql.number(this.context, value)
				: Comparisons.forms(this.context, List.of(rows, value), false).get(1)) + ")";
	}

}
