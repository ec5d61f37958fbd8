package io.github.dqlite4j.jdbc.internal.translation.indexes;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.analysis.Facts.Trait;
import io.github.dqlite4j.jdbc.internal.schema.SortKeys;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.translation.backend.Backend;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.Comparisons;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.IndexKey;
import io.github.dqlite4j.jdbc.internal.translation.model.IndexKey.Fit;
import io.github.dqlite4j.jdbc.internal.translation.model.Origin;
import io.github.dqlite4j.jdbc.internal.translation.model.Ranges;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.spellings.SpellingLookup;
import io.github.dqlite4j.jdbc.internal.translation.spellings.TimeOperands;
import io.github.dqlite4j.jdbc.internal.translation.spellings.UnconvertedDates;
import io.github.dqlite4j.jdbc.internal.translation.text.CaseFolding;
import io.github.dqlite4j.jdbc.internal.translation.text.PaddedTexts;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeComparison;
import org.jspecify.annotations.Nullable;

/**
 * The conditions by which an index finds the rows that are equal to any of many values.
 * <p>
 * For a timestamp, {@code made IN (SELECT …)} gets the condition
 * {@code made IN (WITH dqlite_items(item) AS (…) SELECT dqlite_row.`made` FROM dqlite_items CROSS JOIN …)},
 * which looks up the stored spellings of each item.
 */
public final class KeySets {

	/**
	 * The most decimals whose spellings are looked up. Each takes dozens of looks.
	 */
	private static final int MOST_LOOKED_UP = 100;

	private static final String ITEM = "dqlite_items.item";

	private static final String IN_DECIMALS = "0123456789.+-eE \t\n\013\f\r".chars()
		.mapToObj("\"\\u%04x\""::formatted)
		.collect(Collectors.joining(",", "'[", "]'"));

	private final Context context;

	private final Value rows;

	private final @Nullable IndexKey key;

	public KeySets(Context context, Value rows) throws SQLException {
		this.context = context;
		this.rows = rows;
		this.key = Comparisons.indexKey(context, rows);
	}

	/**
	 * Return a value as the text that a long decimal is compared with, or {@code null} if
	 * they are compared as doubles.
	 */
	static @Nullable String digits(Context context, Value value) throws SQLException {
		if (value.known() != null) {
			return value.is(Kind.BINARY) ? null : DecimalSql.digits(context, value).sql();
		}
		if (value.is(Form.DIGITS) || value.is(Kind.INTEGER)) {
			return value.sql();
		}
		return value.is(Kind.DECIMAL) ? digitsOfNumber(value.sql()) : null;
	}

	private static String digitsOfNumber(String number) {
		return "iif(typeof(%1$s) = 'real', dqlite_decimal(%1$s, 0), %1$s)".formatted(number);
	}

	/**
	 * Return what {@code ->>} may give for a part with a text.
	 */
	static List<String> inJson(String text) {
		return List.of(text, "CAST(" + text + " AS NUMERIC)", text + " = 'true'",
				"iif(json_valid(%1$s), json(%1$s), NULL)".formatted(text));
	}

	private boolean hasIndex() {
		Backend backend = this.context.backend();
		return backend.convertsTimes() && backend.hasExactDecimals() && backend.hasTextFunctions()
				&& (this.key != null || this.rows.isIndexedColumn());
	}

	@Nullable String ofList(List<Value> items) throws SQLException {
		List<Value> operands = Stream.concat(Stream.of(this.rows), items.stream()).toList();
		boolean decimals = this.rows.is(Form.DIGITS);
		if (!hasIndex() || this.key == null && !decimals && !this.rows.kind().isTemporal()
				|| decimals && Comparisons.areWholeDigits(operands)) {
			return null;
		}
		TimeComparison times = TimeComparison.of(this.context, operands, false);
		List<String> forms = new ArrayList<>();
		for (Value item : items) {
			String form = decimals ? digits(this.context, item) : (times != null || item.is(Kind.NULL) || fits(item))
					? DecimalSql.number(this.context, item) : null;
			if (form == null || item.origin().isBoundToRows()) {
				return null;
			}
			forms.addAll((times != null) ? new TimeOperands(times).spelled(item) : List.of(form));
		}
		String query = "VALUES (" + String.join("), (", forms) + ")";
		if (decimals && this.key == null && items.size() <= MOST_LOOKED_UP) {
			// for each row of a join, this would take longer than it saves
			return items.stream().allMatch((item) -> item.origin().isConstant()) ? storedDecimals(query) : null;
		}
		String among = among(query, times);
		String unconverted = items.stream()
			.filter((item) -> UnconvertedDates.apply(this.context, this.rows, item, false))
			.map(Value::sql)
			.collect(Collectors.joining(", "));
		return (among == null || unconverted.isEmpty()) ? among
				: among + " OR " + this.rows.sql() + " IN (" + unconverted + ")";
	}

	public @Nullable String ofQuery(Value item, String query, Origin origin) throws SQLException {
		String condition = (hasIndex() && origin.isRepeatable()) ? ofQuery(item, query) : null;
		if (condition != null) {
			this.context.origins().repeat(origin);
		}
		return condition;
	}

	private @Nullable String ofQuery(Value item, String query) throws SQLException {
		if (PaddedTexts.areJoined(this.context, this.rows, item)) {
			return PaddedTexts.among(this.context, this.rows, item, query);
		}
		List<Value> operands = List.of(this.rows, item);
		TimeComparison times = TimeComparison.of(this.context, operands, false);
		boolean asStored = this.rows.column() != null && item.column() != null
				&& (this.rows.is(Kind.DATE) && item.is(Kind.DATE) || Comparisons.areWholeDigits(operands));
		return (asStored || times == null && !fits(item)) ? null : among(query, times);
	}

	private boolean fits(Value item) {
		return this.rows.isNumber() ? item.is(Kind.DECIMAL) || item.is(Kind.INTEGER) || item.is(this.rows.kind())
				: item.is(this.rows.is(Kind.UUID) ? Kind.UUID : Kind.TEXT) && !item.origin().has(Trait.COLLATE);
	}

	private @Nullable String among(String query, @Nullable TimeComparison times) throws SQLException {
		String entries = (times != null) ? times(times) : (this.key != null) ? entries(this.key) : null;
		return (entries == null) ? null : ((this.key != null) ? this.key.sql() : this.rows.sql())
				+ " IN (WITH dqlite_items(item) AS (SELECT DISTINCT * FROM (" + query + ")) " + entries + ")";
	}

	private @Nullable String times(TimeComparison times) throws SQLException {
		if (this.key != null) {
			return null;
		}
		SpellingLookup lookup = SpellingLookup.of(this.context, this.rows);
		if (lookup == null || new TimeRanges(times).isShifted(this.rows)) {
			return null;
		}
		if (this.rows.is(Kind.INSTANT)) {
			// an instant that is stored with its offset can be up to a day away
			return lookup.beside(
					"(SELECT DISTINCT iif(typeof(item) = 'text', substr(item, 1, 10), item) AS item FROM dqlite_items) AS dqlite_items",
					Ranges.between(lookup.term(),
							"iif(typeof(%1$s) = 'text', ifnull(date(%1$s, '-1 days'), %1$s), %1$s)".formatted(ITEM),
							"iif(typeof(%1$s) = 'text', ifnull(date(%1$s, '1 days'), %1$s) || '~', %1$s)"
								.formatted(ITEM)));
		}
		return lookup.beside("dqlite_items", new TimeRanges(times).spellings(lookup.term(), ITEM));
	}

	private @Nullable String entries(IndexKey index) throws SQLException {
		if (index.isFolded()) {
			SpellingLookup lookup = SpellingLookup.of(this.context, this.rows);
			return (lookup != null)
					? lookup.beside("dqlite_items", CaseFolding.spellings(index.function(), lookup.term(), ITEM))
					: null;
		}
		if (index.fit() == Fit.DIGITS) {
			return "SELECT " + SortKeys.ofDecimal("digits") + " FROM (SELECT DISTINCT " + digitsOfNumber(ITEM)
					+ " AS digits FROM dqlite_items)";
		}
		if (index.fit() == Fit.COLLATED || index.fit() == Fit.SAME && !index.ofJson() && this.rows.is(Kind.TEXT)) {
			// the concatenation makes a text without the type of its column
			return "SELECT " + (this.rows.is(Form.DIGITS) ? digitsOfNumber(ITEM) : ITEM) + " || '' FROM dqlite_items";
		}
		if (index.ofJson()) {
			return inJson(ITEM).stream()
				.map((form) -> "SELECT +(" + form + ") FROM dqlite_items")
				.collect(Collectors.joining(" UNION ALL "));
		}
		return (index.fit() == Fit.SAME && !index.isValue(this.rows)
				&& (this.rows.isNumber() || this.rows.is(Kind.UUID))) ? "SELECT item FROM dqlite_items" : null;
	}

	/**
	 * Without a sort key, follow each entry of the index for as long as it has the digits
	 * of a decimal.
	 */
	private @Nullable String storedDecimals(String query) throws SQLException {
		SpellingLookup lookup = SpellingLookup.of(this.context, this.rows);
		if (lookup == null) {
			return null;
		}
		String starts = lookup.starts("SELECT " + SortKeys.digits("column1") + " FROM (" + query + ")", IN_DECIMALS,
				"start || value GLOB '*[eE]*' OR instr(goal, trim(replace(start || value, '.', ''), " + SortKeys.PADDING
						+ ")) = 1");
		return this.rows.sql() + " IN (" + starts
				+ "SELECT start FROM dqlite_starts UNION ALL SELECT column1 || '' FROM (" + query + "))";
	}

}
