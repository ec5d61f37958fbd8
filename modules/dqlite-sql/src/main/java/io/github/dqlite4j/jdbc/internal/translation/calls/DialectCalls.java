package io.github.dqlite4j.jdbc.internal.translation.calls;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.analysis.Facts;
import io.github.dqlite4j.jdbc.internal.functions.JsonSql;
import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.functions.SqlFunction;
import io.github.dqlite4j.jdbc.internal.functions.SystemValue;
import io.github.dqlite4j.jdbc.internal.functions.TextSql;
import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.DialectClause;
import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.arithmetic.Intervals;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayValues;
import io.github.dqlite4j.jdbc.internal.translation.casts.Casts;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.CommonType;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.Comparisons;
import io.github.dqlite4j.jdbc.internal.translation.json.JsonOperators;
import io.github.dqlite4j.jdbc.internal.translation.json.JsonParts;
import io.github.dqlite4j.jdbc.internal.translation.json.JsonPaths;
import io.github.dqlite4j.jdbc.internal.translation.json.LiteralPath;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.EnumOrder;
import io.github.dqlite4j.jdbc.internal.translation.model.Findings.Feature;
import io.github.dqlite4j.jdbc.internal.translation.model.Origin;
import io.github.dqlite4j.jdbc.internal.translation.model.RepeatedOperands;
import io.github.dqlite4j.jdbc.internal.translation.model.SequenceUses;
import io.github.dqlite4j.jdbc.internal.translation.model.SqlLiterals;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.numbers.NumberPattern;
import io.github.dqlite4j.jdbc.internal.translation.text.JsonbTexts;
import io.github.dqlite4j.jdbc.internal.translation.text.Texts;
import io.github.dqlite4j.jdbc.internal.translation.time.CalendarTimes;
import io.github.dqlite4j.jdbc.internal.values.Digests;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Translates one call of a function that SQLite lacks: an entry of the
 * {@link Signatures}, or a rule that needs the types or values of the arguments. With a
 * wrong number of arguments, it goes to the engine, which names it.
 * <p>
 * {@code left(name, 2)} becomes {@code substr(name, 1, 2)}.
 */
public final class DialectCalls {

	private static final int MANY = 100;

	private static final Pattern RANDOM_TEXT = Pattern.compile("(?i)(pg_)?cast\\(\\s*+random\\(\\)(,| AS)");

	private static final Map<String, Rule> RULES = new HashMap<>();

	static {
		Signatures.functions().forEach((name, function) -> {
			if (function.hasSql()) {
				add(name, (call) -> call.ofTable(function));
			}
		});
		addTimes();
		addTexts();
		add("GREATEST", (call) -> call.extreme("max"));
		add("LEAST", (call) -> call.extreme("min"));
		add("BOOL_AND EVERY", (call) -> call.renamed("min"));
		add("BOOL_OR", (call) -> call.renamed("max"));
		add("BIT_AND", (call) -> call.bits("min"));
		add("BIT_OR", (call) -> call.bits("max"));
		add("BIT_XOR", (call) -> call.bits("sum"));
		add("STDDEV STDDEV_SAMP STDDEV_POP VARIANCE VAR_SAMP VAR_POP",
				(call) -> new DistributionCalls(call.context, call.call, call.arguments, call.text).variance());
		add("PG_PERCENTILE_CONT",
				(call) -> new DistributionCalls(call.context, call.call, call.arguments, call.text).percentile());
		add("NUM_NONNULLS", (call) -> call.count("NOTNULL"));
		add("NUM_NULLS", (call) -> call.count("ISNULL"));
		add("JSON_BUILD_OBJECT JSONB_BUILD_OBJECT", (call) -> call.json("json_object"));
		add("JSON_BUILD_ARRAY JSONB_BUILD_ARRAY", (call) -> call.json("json_array"));
		add("JSONB_ARRAY_LENGTH", (call) -> JsonOperators.length(call.context, call.sql(0)));
		add("TO_JSON TO_JSONB ROW_TO_JSON", (call) -> call.result(
				"iif((" + call.sql(0) + ") IS NULL, NULL, json_quote(" + call.jsonValue(call.arguments.get(0)) + "))"));
		add("JSON_AGG JSONB_AGG", DialectCalls::jsonList);
		add("JSONB_CONTAINS", (call) -> JsonOperators.contains(call.context, call.call, call.arguments.get(0),
				call.arguments.get(1)));
		add("JSONB_EXISTS", (call) -> JsonOperators.exists(call.context, call.arguments.get(0),
				call.arguments.get(1).withSql(call.text(1))));
		add("JSONB_EXISTS_ANY JSONB_EXISTS_ALL", (call) -> JsonOperators.existsAmong(call.context,
				call.arguments.get(0), call.arguments.get(1), call.name().endsWith("all")));
		add("JSON_EXTRACT_PATH JSONB_EXTRACT_PATH JSON_EXTRACT_PATH_TEXT JSONB_EXTRACT_PATH_TEXT",
				(call) -> JsonParts.atPath(call.context, call.arguments, call.name()));
		add("JSON_OBJECT_AGG JSONB_OBJECT_AGG", DialectCalls::jsonObject);
		add("ARRAY_AGG", DialectCalls::array);
		add("JSONB_SET", DialectCalls::jsonSet);
		add("JSONB_DELETE_PATH", (call) -> new LiteralPath(call.context, String.valueOf(call.arguments.get(1).text()))
			.delete(call.arguments.get(0)));
		add("JSONB_PATH_EXISTS JSONB_PATH_QUERY_FIRST JSONB_PATH_QUERY_ARRAY",
				(call) -> JsonPaths.call(call.context, call.name(), call.arguments.get(0), call.arguments.get(1)));
		add("JSONB_STRIP_NULLS", (call) -> call
			.result(JsonSql.withoutNulls(RepeatedOperands.inSubquery(call.arguments.get(0).withSql(call.sql(0))))));
		add("UUID_TO_BIN BIN_TO_UUID", (call) -> Casts.exactCast(call.context, call.arguments.get(0), "uuid"));
		add("ENCODE", (call) -> call.hasFlag(1, "hex") ? call.result("iif((%1$s) IS NULL, NULL, lower(hex(%1$s)))"
			.formatted(Casts.exactCast(call.context, call.arguments.get(0), "bytea").sql())) : null);
		add("DECODE", DialectCalls::decode);
		add("NEXTVAL", (call) -> new SequenceCalls(call.context).next(call.arguments.get(0)));
		add("CURRVAL", (call) -> new SequenceCalls(call.context).current(call.arguments.get(0)));
		add("LASTVAL", (call) -> new SequenceCalls(call.context).last(SequenceUses.Action.LAST));
		add("LAST_INSERT_ID", (call) -> new SequenceCalls(call.context).last(SequenceUses.Action.FIRST_ID));
		add("SETVAL", (call) -> new SequenceCalls(call.context).set(call.call, call.arguments));
		add("PG_GET_SERIAL_SEQUENCE",
				(call) -> new SequenceCalls(call.context).ofColumn(call.literal(0), call.literal(1)));
	}

	private final Context context;

	private final Expression.Call call;

	private final List<Value> arguments;

	private final Splice text;

	private final SqlType type;

	/**
	 * Create the translation.
	 * @param text the call, in which all but the name and the arguments is translated
	 * @param type the type of its result
	 */
	DialectCalls(Context context, Expression.Call call, List<Value> arguments, Splice text, SqlType type) {
		this.context = context;
		this.call = call;
		this.arguments = arguments;
		this.text = text;
		this.type = type;
	}

	private static void addTimes() {
		for (SystemValue value : SystemValue.values()) {
			if (value.isClock()) {
				add(String.join(" ", value.names()), (call) -> call.times().clock(value));
			}
		}
		add("EXTRACT DATE_PART", (call) -> call.times().extract());
		add("DATE_TRUNC", (call) -> call.times().truncate());
		add("AGE", (call) -> call.times().age());
		add("MAKE_DATE", DialectCalls::date);
		add("TIMEZONE", (call) -> call.times().inZone());
		add("TO_CHAR",
				(call) -> call.arguments.get(0).isNumber()
						? call.result(NumberPattern.of(call.literal(1)).format(call.context, call.arguments.get(0)))
						: call.times().format());
		add("TO_DATE", (call) -> call.times().parse());
		add("PARSEDATETIME STR_TO_DATE", (call) -> call.times().parse());
		add("TO_TIMESTAMP", (call) -> call.times().parse());
		add("DATEADD TIMESTAMPADD", (call) -> call.times().addUnits());
		add("DATE_ADD DATE_SUB", (call) -> call.times().addInterval());
	}

	private static void addTexts() {
		add("STRPOS",
				(call) -> call.result("instr(" + (call.arguments.get(0).is(Kind.BYTEA)
						? call.sql(0) + ", " + Casts.exactCast(call.context, call.arguments.get(1), "bytea").sql()
						: call.text(0) + ", " + call.text(1)) + ")"));
		add("PG_SUBSTRING", DialectCalls::substring);
		add("TRANSLATE", (call) -> call.result(TextSql.translate(call.text(0), call.literal(1), call.literal(2))));
		add("INITCAP", (call) -> call.result(Texts.initcap(call.context, call.textOfOneRow())));
		// these replace the SQL of the table, which is slow for long texts
		add("LPAD RPAD", (call) -> call.result(Texts.pad(call.context, call.name().equals("lpad"), call.text(0),
				call.sql(1), call.has(2) ? call.arguments.get(2) : null)));
		add("REVERSE", (call) -> call.result(Texts.reverse(call.context, call.textOfOneRow())));
		add("TO_HEX", (call) -> call.result("iif((%1$s) IS NULL, NULL, printf('%%x', (%1$s) & %2$s))"
			.formatted(call.sql(0), call.arguments.get(0).isInt() ? "0xffffffff" : "-1")));
		add("MD5", DialectCalls::md5);
		add("SHA256", (call) -> call.digest(Casts.exactCast(call.context, call.arguments.get(0), "bytea").sql()));
		add("CONVERT_TO", DialectCalls::utf8);
		add("REGEXP_MATCH", (call) -> call.regex().match());
		add("REGEXP_SPLIT_TO_ARRAY", (call) -> call.regex().split());
		add("REGEXP_LIKE PG_SIMILAR", (call) -> call.result(call.regex().test()));
		add("REGEXP_REPLACE", (call) -> call.result(call.regex().replace()));
	}

	private static void add(String names, Body body) {
		for (String name : names.split(" ")) {
			SqlFunction function = Objects.requireNonNull(Signatures.function(name), name);
			RULES.put(name, new Rule(function.least(), Math.min(function.most(), MANY), body));
		}
	}

	/**
	 * Return how many arguments a function takes, or {@code null} if there is none of
	 * this name.
	 */
	public static @Nullable String arity(String name) {
		Rule rule = RULES.get(name);
		return (rule != null) ? rule.least() + ((rule.most() > rule.least()) ? " to " + rule.most() : "") : null;
	}

	public static Set<String> names() {
		return Set.copyOf(RULES.keySet());
	}

	public static boolean has(String name) {
		return RULES.containsKey(name) && !name.equals("JSONB_SET");
	}

	/**
	 * Return whether a text may have an expression that SQLite lacks, once it is
	 * respelled.
	 */
	public static boolean occurIn(String sql) {
		List<SqlToken> tokens = SqlTokens.all(sql);
		for (int i = 0; i < tokens.size(); i++) {
			SqlToken token = tokens.get(i);
			boolean called = i + 1 < tokens.size() && tokens.get(i + 1).is('(') && token.type() == SqlToken.Type.WORD
					&& !(i > 0 && (tokens.get(i - 1).is("INTO") || tokens.get(i - 1).is("VIEW")));
			if (called && (token.is("PG_CAST") || isForeign(token.text().toUpperCase(Locale.ROOT))) || token.is("ILIKE")
					|| token.is("LOCALTIMESTAMP")) {
				return true;
			}
		}
		return false;
	}

	public @Nullable Value translate() throws SQLException {
		Rule rule = RULES.get(this.call.name());
		int count = this.arguments.size();
		if (this.call.name().equals("STRING_AGG") && this.call.distinct() && count == 2) {
			return distinctTexts();
		}
		return (rule != null && count >= rule.least() && count <= rule.most()) ? rule.body().apply(this) : null;
	}

	private Value result(String sql) {
		return Value.of(sql, (this.type.kind() == Kind.JSON) ? JsonOperators.typeOfCall(name()) : this.type,
				Form.STORED);
	}

	private static Value text(String sql) {
		return Value.of(sql, Kind.TEXT);
	}

	private Value ofTable(SqlFunction function) throws SQLException {
		List<String> values = new ArrayList<>();
		for (int i = 0; i < this.arguments.size(); i++) {
			values.add(switch (function.signatures().get(0).parameter(i)) {
				case TEXT -> text(i);
				case DATE, TIME -> CalendarTimes.wall(this.context, this.arguments.get(i));
				default -> sql(i);
			});
		}
		Value value = result(function.sql(values));
		return function.is(SqlFunction.Trait.VOLATILE) ? this.context.findings().note(Feature.RANDOM_VALUE, value)
				: value;
	}

	private TimeCalls times() {
		return new TimeCalls(this.context, this.call.name(), this.arguments, this.type);
	}

	private boolean has(int index) {
		return index < this.arguments.size();
	}

	private String text(int index) throws SQLException {
		return Texts.text(this.context, this.arguments.get(index));
	}

	private String sql(int index) throws SQLException {
		return DecimalSql.number(this.context, this.arguments.get(index));
	}

	private String name() {
		return this.call.name().toLowerCase(Locale.ROOT);
	}

	private String literal(int index) throws SQLException {
		String literal = this.arguments.get(index).text();
		if (literal == null) {
			throw Unsupported.of(name() + " with " + Doubt.excerpt(this.call.arguments().get(index).place().text())
					+ " instead of a literal", "Write the text into the statement");
		}
		return literal;
	}

	private boolean hasFlag(int index, String flag) throws SQLException {
		if (has(index) && !literal(index).equals(flag)) {
			throw Unsupported.of(name() + " with the flags " + Quoting.literal(literal(index)),
					"Use only '" + flag + "'");
		}
		return has(index);
	}

	/**
	 * Call another function, with the FILTER and OVER of this one.
	 */
	private String renamed(String function, List<String> values) throws SQLException {
		Place whole = this.call.place();
		int end = this.arguments.isEmpty() ? this.call.argumentsEnd() - 1
				: this.call.arguments().get(this.arguments.size() - 1).place().end();
		return this.text.copy()
			.put(new Place(whole.sql(), whole.start(), end), function + "(" + String.join(", ", values))
			.text();
	}

	private Value renamed(String function) throws SQLException {
		return result(renamed(function, List.of(sql(0))));
	}

	/**
	 * Translate an aggregate of intervals, or return {@code null} for any other call.
	 */
	@Nullable Value ofIntervals() throws SQLException {
		return (this.arguments.size() != 1 || this.call.distinct()) ? null : Intervals.aggregate(this.context,
				this.call.name(), this.arguments.get(0), (function, argument) -> renamed(function, List.of(argument)));
	}

	/**
	 * Aggregate integers bit by bit.
	 */
	private Value bits(String function) throws SQLException {
		Value value = this.arguments.get(0);
		if (!value.is(Kind.INTEGER) || this.call.distinct()) {
			throw Unsupported.of(name() + " with DISTINCT, or of anything but integers,",
					"Select the integers in a subquery");
		}
		StringJoiner bits = new StringJoiner(" | ", "(", ")");
		for (int bit = 0; bit < Long.SIZE; bit++) {
			bits.add("(" + renamed(function, List.of("(" + value.sql() + ") >> " + bit + " & 1")) + " & 1 << " + bit
					+ ")");
		}
		return value.derived(bits.toString());
	}

	private Value distinctTexts() throws SQLException {
		return result(
				TextSql.withSeparator(renamed("group_concat", List.of(listed(TextSql.marked(text(0))))), text(1)));
	}

	/**
	 * SQLite's functions return NULL if any argument is, and PostgreSQL's only if all
	 * are.
	 */
	private Value extreme(String function) throws SQLException {
		List<Value> values = CommonType.unify(this.context, this.arguments);
		if (values.size() > 1 && values.get(0).type().form() == StoredForm.PADDED) {
			return values.get(0).derived(ignoringNull(function, values.stream().map(Value::sql).toList()));
		}
		Value first = Comparisons.distinct(this.context, values.get(0));
		if (values.size() == 1) {
			return first.picked("(" + first.sql() + ")");
		}
		EnumOrder labels = first.labels();
		if (labels != null) {
			return labels.label(ignoringNull(function, labels.positions(values)), first);
		}
		List<String> forms = new ArrayList<>();
		for (Value value : values) {
			forms.add(Comparisons.distinct(this.context, value).sql());
		}
		return first.derived(ignoringNull(function, forms));
	}

	private static String ignoringNull(String function, List<String> values) {
		List<String> rotated = new ArrayList<>(values);
		List<String> operands = new ArrayList<>();
		for (int i = 0; i < values.size(); i++) {
			operands.add("coalesce(" + String.join(", ", rotated) + ")");
			Collections.rotate(rotated, -1);
		}
		return function + "(" + String.join(", ", operands) + ")";
	}

	private Value count(String test) {
		return result(this.arguments.stream()
			.map((value) -> "((" + value.sql() + ") " + test + ")")
			.collect(Collectors.joining(" + ", "(", ")")));
	}

	private Value json(String function) throws SQLException {
		List<String> values = new ArrayList<>();
		for (Value value : this.arguments) {
			values.add(jsonValue(value));
		}
		return result((function.equals("json_object") && JsonOperators.mayRepeatKey(this.arguments))
				? JsonOperators.withLastKeys(values) : renamed(function, values));
	}

	private static boolean isForeign(String name) {
		return has(name) || ArrayOperations.has(name) || DialectClause.Members.isFunction(name);
	}

	/**
	 * Return the argument of an aggregate that lists values. PostgreSQL sorts them to
	 * find the distinct ones, and programs rely on that.
	 */
	private String listed(String item) throws SQLException {
		if (!this.call.distinct()) {
			return item;
		}
		boolean sorts = this.call.order().isEmpty() && this.context.backend().sortsInAggregates()
				&& !this.arguments.get(0).is(Kind.JSON);
		return "DISTINCT " + item + (sorts ? " ORDER BY " + Comparisons.order(this.context,
				this.call.arguments().get(0), this.arguments.get(0).indexedAs(null), true) + " NULLS LAST" : "");
	}

	private Value jsonList() throws SQLException {
		Value item = this.call.distinct() ? JsonOperators.byValue(this.context, this.arguments.get(0))
				: this.arguments.get(0);
		return result("nullif(" + renamed("json_group_array", List.of(listed(jsonValue(item)))) + ", '[]')");
	}

	/**
	 * The engine would keep both values of a repeated key, and read the first. The form
	 * of a {@code jsonb} has the last. Otherwise that key is refused: patching leaves one
	 * of each key, so a comparison tells whether there is any.
	 */
	private Value jsonObject() throws SQLException {
		boolean time = this.arguments.get(0).kind().isTemporal() && this.context.backend().convertsTimes();
		String key = "coalesce((" + (time ? jsonValue(this.arguments.get(0)) : text(0)) + ") || '', "
				+ this.context.backend()
					.failure(SqlState.INVALID_PARAMETER_VALUE,
							"A key of " + name() + " is NULL. Add FILTER (WHERE key IS NOT NULL)")
				+ ")";
		if (this.call.distinct()) {
			throw Unsupported.of("DISTINCT in " + name(), "Select the distinct rows in a subquery");
		}
		String keys = renamed("json_group_object", List.of(key, "0"));
		String object = renamed("json_group_object", List.of(key, jsonValue(this.arguments.get(1))));
		if (JsonOperators.typeOfCall(name()).isJsonb() && this.context.target().hasForms()) {
			return result(JsonbTexts.of("nullif(" + object + ", '{}')", name()));
		}
		return result("iif(json_patch('{}', " + keys + ") = " + keys + ", nullif(" + object + ", '{}'), " + this.context
			.backend()
			.failure(SqlState.DUPLICATE_JSON_OBJECT_KEY_VALUE,
					"A key occurs twice in " + name() + ". Select one row for each key first, as with DISTINCT ON")
				+ ")");
	}

	/**
	 * No subquery can take an aggregate apart. So the result has the list of its texts
	 * inside it, for {@code array_to_string}, and that has its items without NULL, for
	 * {@code array_remove}.
	 */
	private Value array() throws SQLException {
		Value value = this.arguments.get(0);
		EnumOrder order = this.context.hasPostgresRules() ? value.labels() : null;
		SqlType type = ((order != null) ? ArrayType.ofEnum(order.labels()) : ArrayValues.collecting(value)).sqlType();
		String item = ArrayValues.item(this.context, value);
		Value texts = text(
				renamed("group_concat", List.of(listed(TextSql.marked(ArrayValues.text(this.context, value))))));
		Value present = text(renamed("group_concat", List.of(listed("nullif(json_quote(" + item + "), 'null')"))));
		return Value.of("nullif(" + renamed("json_group_array", List.of(listed(item))) + ", '[]')", type, Form.STORED)
			.around(texts.around(present));
	}

	private String jsonValue(Value value) throws SQLException {
		// inside a json, nothing will put the keys of a jsonb in order
		return JsonOperators.jsonValue(this.context,
				JsonOperators.typeOfCall(name()).isJsonb() ? value : JsonbTexts.printed(this.context, value), name());
	}

	/**
	 * SQLite has a function of this name for its own paths.
	 */
	private @Nullable Value jsonSet() throws SQLException {
		Value steps = this.arguments.get(1);
		String path = String.valueOf(steps.text());
		if (!steps.is(Kind.ARRAY) && !path.startsWith("{")) {
			return null;
		}
		if (this.arguments.get(0).is(Kind.ARRAY) || this.arguments.get(2).is(Kind.ARRAY)) {
			throw Unsupported.of("An array as a document of jsonb_set", "Convert it with to_jsonb");
		}
		Value creates = has(3)
				? Casts.exactCast(this.context, this.arguments.get(3), "boolean").from(this.arguments.get(3).origin())
				: null;
		return steps.is(Kind.ARRAY)
				? JsonPaths.set(this.context, this.arguments.get(0).withSql(sql(0)),
						JsonOperators.keys(this.context, steps), this.arguments.get(2).withSql(sql(2)), creates)
				: new LiteralPath(this.context, path).set(this.arguments.get(0).withSql(sql(0)), sql(2),
						(creates != null) ? creates.sql() : null);
	}

	private Value decode() throws SQLException {
		String text = literal(0).replaceAll("\\s", "");
		boolean hex = !literal(1).equals("base64") && hasFlag(1, "hex");
		try {
			return result(SqlLiterals.of(hex ? HexFormat.of().parseHex(text) : Base64.getDecoder().decode(text)));
		}
		catch (IllegalArgumentException ex) {
			throw SqlErrors.data("The text of decode is not " + literal(1) + ". Correct it",
					SqlState.INVALID_PARAMETER_VALUE);
		}
	}

	/**
	 * Return the argument of a function that is a subquery on another engine, where
	 * {@code count(*)} would count other rows.
	 */
	private String textOfOneRow() throws SQLException {
		if (this.context.isForOtherEngine() && Origin.isBoundToRows(this.call)) {
			throw Unsupported.of(name() + " of a count, window or volatile value on this engine",
					"Calculate the value in a subquery of FROM, and use that column");
		}
		return text(0);
	}

	private Value date() throws SQLException {
		String text = "(printf('%%04d-%%02d-%%02d', %1$s, %2$s, %3$s) || substr('', (%1$s) + (%2$s) + (%3$s)))"
			.formatted(sql(0), sql(1), sql(2));
		return Casts.exactCast(this.context, text(text), "date");
	}

	private Value substring() throws SQLException {
		if (this.arguments.get(1).is(Kind.TEXT)) {
			return result(regex().substring());
		}
		boolean bytes = this.arguments.get(0).is(Kind.BYTEA);
		return result(TextSql.substring(bytes ? sql(0) : text(0), sql(1), has(2) ? sql(2) : null));
	}

	private RegexCalls regex() {
		return new RegexCalls(this.context, this.call, this.arguments);
	}

	private Value md5() throws SQLException {
		Value value = this.arguments.get(0);
		if (value.known() != null) {
			return result(this.context.derive(value, (given) -> Digests.md5(TypedText.plain(given))));
		}
		if (RANDOM_TEXT.matcher(this.call.arguments().get(0).place().text()).lookingAt()) {
			// the digest of a random value is just as random
			return this.context.findings().note(Feature.RANDOM_VALUE, text("lower(hex(randomblob(16)))"));
		}
		return digest(value.is(Kind.BYTEA) ? sql(0) : text(0));
	}

	private Value digest(String data) throws SQLException {
		if (!this.context.backend().hasTextFunctions()) {
			throw Unsupported.of(name() + " in a definition or on this engine", "Calculate it in the application");
		}
		if (this.context.analysis().of(this.call).has(Facts.Trait.JSON_TEXT)
				&& this.context.findings().has(Feature.OTHER_JSON_TEXT)) {
			throw Unsupported.of(name() + " of a text of JSON that PostgreSQL spells differently",
					"Take the digest of its values, as in md5(document ->> 'a'), or of a jsonb on the latest engine");
		}
		return result("dqlite_" + name() + "(" + data + ")");
	}

	private Value utf8() throws SQLException {
		if (!literal(1).matches("(?i)UTF-?8")) {
			throw Unsupported.of("convert_to with the encoding " + literal(1), "Use 'UTF8'");
		}
		return result("CAST(" + text(0) + " AS BLOB)");
	}

	@FunctionalInterface
	private interface Body {

		@Nullable Value apply(DialectCalls call) throws SQLException;

	}

	private record Rule(int least, int most, Body body) {
	}

}
