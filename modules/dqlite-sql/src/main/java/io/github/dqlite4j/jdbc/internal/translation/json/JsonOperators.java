package io.github.dqlite4j.jdbc.internal.translation.json;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.functions.JsonSql;
import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.ElementType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.StoredValues;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayValues;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.CopiedValues;
import io.github.dqlite4j.jdbc.internal.translation.model.Origin.Addition;
import io.github.dqlite4j.jdbc.internal.translation.model.PrintedSql;
import io.github.dqlite4j.jdbc.internal.translation.model.RepeatedOperands;
import io.github.dqlite4j.jdbc.internal.translation.model.SqlLiterals;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.text.JsonbTexts;
import io.github.dqlite4j.jdbc.internal.translation.text.Texts;
import io.github.dqlite4j.jdbc.internal.translation.time.ClockSql;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeSql;
import io.github.dqlite4j.jdbc.internal.values.Conversions;
import io.github.dqlite4j.jdbc.internal.values.JsonSyntax;
import io.github.dqlite4j.jdbc.internal.values.JsonbCollation;

/**
 * The operators of {@code jsonb}.
 * <p>
 * {@code doc - 'a'} becomes a query of the other members of {@code doc}.
 */
public final class JsonOperators {

	private static final ArrayType TEXTS = new ArrayType(ElementType.TEXT, "");

	private JsonOperators() {
	}

	/**
	 * Return whether a function of PostgreSQL gives {@code json} or {@code jsonb}.
	 * @param function its name in lower case
	 */
	public static SqlType typeOfCall(String function) {
		return (function.contains("json") && !function.contains("jsonb")) ? SqlType.PLAIN_JSON : SqlType.of(Kind.JSON);
	}

	/**
	 * Return texts that are equal if the documents are, or {@code null} for other
	 * operands.
	 */
	public static @Nullable List<String> forms(Context context, List<Value> operands) throws SQLException {
		// what one of SQLite's functions has made has no type, and no blanks either
		if (context.target().hasForms() && operands.stream().anyMatch((value) -> value.is(Kind.JSON))) {
			return inForm(context, operands);
		}
		if (!areDocuments(operands)) {
			return null;
		}
		if (!context.isQueryOrWrite()) {
			return null;
		}
		if (context.target().isInTable()) {
			return withoutBlanks(context, operands);
		}
		SqlType type = SqlType.of(Kind.JSON).copiedIf(CopiedValues.occurIn(operands));
		List<String> forms = new ArrayList<>();
		for (Value value : operands) {
			String sql = (value.is(Kind.TEXT) && value.known() != null && !type.copied())
					? context.derive(value,
							(text) -> Conversions.convert(TypedText.plain(text), "json", -1, "the comparison"))
					: value.sql();
			forms.add(byValue(context, Value.of(sql, type, Form.STORED).from(value.origin())).sql());
		}
		return forms;
	}

	/**
	 * With the stored form, {@code doc = ?} becomes {@code doc COLLATE dqlite_jsonb = ?},
	 * and the driver gives the parameter that form.
	 */
	private static List<String> inForm(Context context, List<Value> operands) throws SQLException {
		StoredValues conversion = new StoredValues(SqlType.of(Kind.JSON).withForm(StoredForm.JSONB), "the comparison",
				!CopiedValues.occurIn(operands));
		List<String> forms = new ArrayList<>();
		for (Value value : operands) {
			String sql = (value.known() != null) ? context.derive(value, conversion) : inForm(value);
			forms.add(forms.isEmpty() ? collated(context, sql) : sql);
		}
		return forms;
	}

	private static String inForm(Value document) {
		return (document.type().form() == StoredForm.JSONB) ? document.sql() : JsonbTexts.of(document.sql(), null);
	}

	private static String collated(Context context, String sql) {
		return context.origins().add(Addition.JSONB_COLLATION, sql + " " + JsonbCollation.CLAUSE);
	}

	/**
	 * Return a document so that the engine finds those of equal value, and any other
	 * value as it is.
	 */
	public static Value byValue(Context context, Value value) throws SQLException {
		if (value.is(Kind.JSON) && context.target().hasForms()) {
			return value.derived(collated(context, inForm(value)));
		}
		return (value.is(Kind.JSON) && context.isQueryOrWrite())
				? value.derived(CopiedValues.ifValid(value,
						JsonSql.canonical(RepeatedOperands.inSubquery(value), context.backend().hasExactDecimals())))
				: BareNumbers.areTexts(context, value) ? value.derived(BareNumbers.exact(context, value)) : value;
	}

	/**
	 * Translate {@code ||} or {@code -}, or return {@code null} if it changes no
	 * document.
	 */
	public static @Nullable Value change(Context context, Value left, String operator, Value right)
			throws SQLException {
		if (operator.equals("||") && (left.is(Kind.JSON) && isDocument(context, right)
				|| right.is(Kind.JSON) && isDocument(context, left))) {
			return Value.of(JsonSql.joined(operand(left), operand(right)), Kind.JSON);
		}
		if (!operator.equals("-") || !left.is(Kind.JSON)) {
			return null;
		}
		String failure = context.backend()
			.failure(SqlState.INVALID_PARAMETER_VALUE,
					"The operator - removes a key from an object, or an item from an array. Ask jsonb_typeof first");
		if (right.is(Kind.INTEGER) && context.hasPostgresRules()) {
			return Value.of(JsonSql.withoutItem(operand(left), operand(right), failure), Kind.JSON);
		}
		if (context.target().isInTable() && (right.is(Kind.TEXT) || right.is(Kind.ARRAY))) {
			return withoutKey(context, left, right, failure);
		}
		if (right.is(Kind.TEXT) || right.is(Kind.NULL)) {
			return Value.of(JsonSql.without(operand(left),
					"nullif(json_array((" + operand(right) + ") || ''), '[null]')", failure), Kind.JSON);
		}
		return right.is(Kind.ARRAY) ? Value.of(JsonSql.without(operand(left), keys(context, right), failure), Kind.JSON)
				: null;
	}

	/**
	 * Translate {@code -} where there can be no subquery.
	 */
	private static Value withoutKey(Context context, Value document, Value key, String ofScalar) throws SQLException {
		String text = key.text();
		if (text == null || !text.matches("[^\"\\\\\\p{Cntrl}]++")) {
			throw Unsupported.of(
					"In a CHECK or a generated column, the operator - with anything but a plain literal key",
					"Write document - 'a' - 'b', or calculate it in a trigger");
		}
		String ofArray = context.backend()
			.failure(SqlState.NOT_SUPPORTED,
					"In a CHECK or a generated column, the operator - can not remove a text from an array. Use a trigger");
		return Value.of(JsonSql.withoutKey(document.sql(), text, ofScalar, ofArray), Kind.JSON);
	}

	/**
	 * Beside any other text, a document is concatenated as a text.
	 */
	private static boolean isDocument(Context context, Value value) {
		String text = value.text();
		if (text != null) {
			return JsonSyntax.isValid(text) && (context.hasPostgresRules() || text.strip().matches("(?s)[\\[{].*"));
		}
		return value.is(Kind.JSON) || context.hasPostgresRules() && value.known() != null && fits(value)
				|| value.is(Kind.UNKNOWN) && value.is(Form.UNTYPED) && value.column() == null;
	}

	private static String operand(Value value) throws SQLException {
		return RepeatedOperands.inSubquery(value);
	}

	/**
	 * Return an array as the JSON of its texts, for a subquery.
	 */
	public static String keys(Context context, Value array) throws SQLException {
		return RepeatedOperands.inSubquery(array.withSql(ArrayValues.converted(context, array, TEXTS, "the keys")));
	}

	/**
	 * Return whether the keys and values of an object need {@link #withLastKeys}. A
	 * random key can't be calculated twice.
	 */
	public static boolean mayRepeatKey(List<Value> pairs) {
		List<Value> keys = IntStream.range(0, pairs.size() / 2).mapToObj((i) -> pairs.get(2 * i)).toList();
		return keys.size() > 1 && keys.stream().allMatch((key) -> key.origin().isRepeatable())
				&& keys.stream().map(Value::text).filter(Objects::nonNull).distinct().count() < keys.size();
	}

	/**
	 * Build an object in which a repeated key has its last value. In outline,
	 * {@code jsonb_build_object(a, 1, b, 2)} becomes
	 * {@code json_remove(json_object(iif(a IN (b), 'x', a), 1, b, 2), '$.x')}.
	 */
	public static String withLastKeys(List<String> pairs) {
		List<String> marked = new ArrayList<>(pairs);
		List<String> later = new ArrayList<>();
		for (int i = pairs.size() / 2 * 2 - 2; i >= 0; i -= 2) {
			if (!later.isEmpty()) {
				marked.set(i, "iif((%1$s) || '' IN (%2$s), 'dqlite_repeated', %1$s)".formatted(pairs.get(i),
						String.join(", ", later)));
			}
			later.add(pairs.get(i));
		}
		return "json_remove(json_object(" + String.join(", ", marked) + ")"
				+ ", '$.dqlite_repeated'".repeat(later.size() - 1) + ")";
	}

	public static Value exists(Context context, Value document, Value key) throws SQLException {
		String general = JsonSql.exists(operand(JsonShortcuts.part(context, document)), operand(key));
		return Value.of(JsonShortcuts.has(context, document, key, general), Kind.BOOLEAN);
	}

	public static Value existsAmong(Context context, Value document, Value keys, boolean all) throws SQLException {
		return Value.of(JsonSql.existsAmong(operand(document), keys(context, keys), all), Kind.BOOLEAN);
	}

	/**
	 * Return {@code =} or {@code <>} of documents for a node that can't give them their
	 * form, or {@code null} for any other test.
	 */
	public static @Nullable String compare(Context context, Value left, String operator, Value right) {
		if (!context.isQueryOrWrite() || context.target().isInTable() || context.target().hasForms()) {
			return null;
		}
		if (!operator.equals("=") && !operator.equals("<>") || !areDocuments(List.of(left, right))
				|| CopiedValues.occurIn(List.of(left, right))) {
			return null;
		}
		return (operator.equals("=") ? "(" : "(NOT ")
				+ JsonSql.equal(left.sql(), right.sql(), context.backend().hasExactDecimals()) + ")";
	}

	private static boolean areDocuments(List<Value> operands) {
		return operands.stream().anyMatch((value) -> value.is(Kind.JSON))
				&& operands.stream().allMatch(JsonOperators::fits);
	}

	private static boolean fits(Value value) {
		return value.is(Kind.JSON) || value.is(Kind.NULL)
				|| value.is(Kind.TEXT) && value.column() == null && !value.is(Form.JSON_PART);
	}

	public static Value contains(Context context, Expression.Call call, Value whole, Value part) throws SQLException {
		boolean ofParts = call.arguments()
			.stream()
			.anyMatch((argument) -> argument.bare() instanceof Expression.Binary binary
					&& binary.operator().equals("->"));
		if (!whole.is(Kind.JSON) && !part.is(Kind.JSON) && !ofParts) {
			throw Unsupported.of("The operator @> or <@ on anything but JSON", "Cast a document with ::jsonb");
		}
		if (context.backend().hasTextFunctions()) {
			// json() is slow, and only needed to respell or refuse what is no standard
			// text
			return Value.of("coalesce(dqlite_json_contains(%1$s, %2$s), dqlite_json_contains(json(%1$s), json(%2$s)))"
				.formatted(operand(JsonbTexts.withDigits(context, JsonShortcuts.part(context, whole))),
						operand(JsonbTexts.withDigits(context, part))),
					Kind.BOOLEAN);
		}
		String failure = context.backend()
			.failure(SqlState.STATEMENT_TOO_COMPLEX, "The operator @> looks for at most " + JsonSql.DEEPEST
					+ " levels of objects and arrays. Select a part with -> first");
		return Value.of(JsonSql.contains(operand(whole), operand(part), failure, context.backend().hasExactDecimals()),
				Kind.BOOLEAN);
	}

	/**
	 * The engine gives any other document than an array the length 0.
	 */
	public static Value length(Context context, String document) {
		String length = "json_array_length(" + document + ")";
		return Value.of(context.isQueryOrWrite() ? "iif(json_type(" + document + ") <> 'array', "
				+ context.backend()
					.failure(SqlState.INVALID_PARAMETER_VALUE,
							"jsonb_array_length got JSON that is no array. Ask jsonb_typeof first")
				+ ", " + length + ")" : length, SqlType.INTEGER, Form.STORED);
	}

	/**
	 * A CHECK can have no subquery. Empty documents and words have only one spelling
	 * without their blanks.
	 */
	private static List<String> withoutBlanks(Context context, List<Value> operands) {
		if (operands.stream()
			.filter((value) -> !Arrays.asList("{}", "[]", "null", "true", "false")
				.contains(PrintedSql.constant(value.sql())))
			.count() > 1) {
			context.findings()
				.doubt("A CHECK or a generated column compares the texts of JSON", new Place("", 0, 0),
						"compare its parts with ->>");
		}
		return operands.stream().map((value) -> "json(" + value.sql() + ")").toList();
	}

	/**
	 * In a table, index or view, the result of {@code ->} has no type. It is JSON beside
	 * other JSON or a key.
	 */
	public static Value asOperand(Expression written, Value value, Value other) {
		boolean part = value.is(Kind.UNKNOWN) && written.bare() instanceof Expression.Binary step
				&& step.operator().equals("->");
		return (part && (other.is(Kind.JSON) || other.text() != null && SqlLiterals.unquoted(other) == other))
				? Value.of(value.sql(), Kind.JSON).from(value.origin()) : value;
	}

	/**
	 * Return a value as an argument of SQLite's functions that build JSON.
	 * @param user what a refusal calls the expression around it
	 */
	public static String jsonValue(Context context, Value value, String user) throws SQLException {
		if (value.is(Kind.ARRAY)) {
			ArrayType type = ArrayValues.type(value);
			return "json(" + (ArrayValues.isPlain(type) ? value.sql()
					: ArrayValues.overElements(value, "NULL",
							"SELECT json_group_array(" + jsonValue(context, ArrayValues.element(type, "atom"), user)
									+ ") FROM json_each(dqlite_left)"))
					+ ")";
		}
		if (value.kind().isTemporal() && !value.is(Kind.DATE)) {
			if (!context.backend().convertsTimes()) {
				throw Unsupported.of(user + " with a time in a definition or on this engine", "Format it with to_char");
			}
			Value time = ClockSql.precise(context, value);
			return "replace(" + TimeSql.text(context, Value.of(time.sql(), time.kind()), ":00") + ", ' ', 'T')";
		}
		if (value.is(Kind.DOUBLE) && !context.isDefinition()) {
			return "json(" + Texts.text(context, value) + ")";
		}
		String sql = (value.is(Kind.DOUBLE) || value.is(Kind.JSON)) ? JsonbTexts.withDigits(context, value).sql()
				: Texts.text(context, value);
		return (value.is(Kind.BOOLEAN) || value.is(Kind.DECIMAL) || value.is(Kind.JSON)) ? "json(" + sql + ")" : sql;
	}

}
