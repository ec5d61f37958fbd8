package io.github.dqlite4j.jdbc.internal.functions;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

import io.github.dqlite4j.jdbc.internal.functions.SqlFunction.Trait;

/**
 * All functions that a statement can call. An entry has the names, the {@link Signature}s
 * and the {@link Trait}s.
 * <p>
 * To add a function that SQLite lacks, write an entry with its SQL, like that of
 * {@code left}. It then works in queries, definitions and HQL. An entry without SQL is a
 * function of the engine, or has a rule in the translation because its SQL depends on the
 * types or values of its arguments.
 */
final class FunctionTable {

	static final Map<String, SqlFunction> FUNCTIONS = new HashMap<>(512);

	static {
		addNumbers();
		addTexts();
		addTimes();
		addChoices();
		addAggregates();
		addJson();
		addArrays();
		addIds();
		addThoseOfTheEngine();
	}

	private FunctionTable() {
	}

	private static void addNumbers() {
		add("ABS", "number -> number");
		add("SIGN FLOOR CEIL CEILING", "float -> float | numeric -> numeric", Trait.UNTYPED_IN_DDL);
		add("ROUND", "float -> float | numeric int? -> numeric | +float int -> float", Trait.UNTYPED_IN_DDL);
		add("TRUNC", "float -> float | numeric int? -> numeric", Trait.UNTYPED_IN_DDL);
		add("MOD", "whole whole -> whole | numeric numeric -> numeric | +float float -> float", Trait.NEEDS_TYPE);
		add("PI", "-> float");
		add("SQRT", "float -> float | numeric -> numeric");
		add("DEGREES RADIANS", "float -> float", Trait.UNTYPED_IN_DDL);
		add("EXP LN LOG10", "float -> float | numeric -> numeric", Trait.PLATFORM_DEPENDENT);
		add("SIN COS TAN", "float -> float", Trait.PLATFORM_DEPENDENT);
		add("LOG", "float -> float | numeric -> numeric | numeric numeric -> numeric | +float float -> float",
				Trait.PLATFORM_DEPENDENT);
		add("LOG2", "float -> float", Trait.PLATFORM_DEPENDENT, Trait.EXTENSION);
		add("POW POWER", "float float -> float | numeric numeric -> numeric", Trait.PLATFORM_DEPENDENT);
		add("ASIN ACOS ATAN SINH COSH TANH ASINH ACOSH ATANH", "float -> float", Trait.PLATFORM_DEPENDENT,
				Trait.UNTYPED_IN_DDL);
		add("ATAN2", "float float -> float", Trait.PLATFORM_DEPENDENT, Trait.UNTYPED_IN_DDL);
		add("COT", "float -> float", (args) -> "(1.0 / tan(" + args.get(0) + "))", Trait.PLATFORM_DEPENDENT);
		add("TO_HEX", "bigint -> text", Trait.NEEDS_TYPE);
		// a fraction, but an integer by the rules of SQLite
		add("RANDOM", "-> any", Trait.VOLATILE);
	}

	private static void addTexts() {
		add("LENGTH OCTET_LENGTH", "text -> int | bytea -> int");
		add("CHAR_LENGTH CHARACTER_LENGTH", "text -> int", (args) -> "length(" + args.get(0) + ")");
		add("BIT_LENGTH", "bytea -> int | text -> int", (args) -> "(length(CAST(" + args.get(0) + " AS BLOB)) * 8)");
		add("LOWER UPPER INITCAP", "text -> text");
		add("TRIM LTRIM RTRIM", "text text? -> text | bytea bytea -> bytea");
		add("BTRIM", "text text? -> text | bytea bytea -> bytea", (args) -> "trim(" + String.join(", ", args) + ")");
		add("SUBSTR", "text int int? -> text | bytea int int? -> bytea");
		add("SUBSTRING PG_SUBSTRING", "text int int? -> text | bytea int int? -> bytea | text text text? -> text");
		add("REPLACE TRANSLATE", "text text text -> text");
		add("CONCAT", "any any* -> text");
		add("CONCAT_WS", "text any any* -> text");
		add("FORMAT", "text any* -> text", Trait.UNTYPED_IN_DDL);
		add("STRPOS", "text text -> int | +bytea bytea -> int");
		add("INSTR", "any any -> int", Trait.EXTENSION);
		add("LOCATE", "text text bigint? -> int",
				(args) -> TextSql.locate(args.get(0), args.get(1), (args.size() > 2) ? args.get(2) : null),
				Trait.EXTENSION);
		add("STARTS_WITH", "text text -> bool", (args) -> "(instr(" + String.join(", ", args) + ") = 1)");
		add("LEFT", "text int -> text", (args) -> TextSql.left(args.get(0), args.get(1)));
		add("RIGHT", "text int -> text", (args) -> TextSql.right(args.get(0), args.get(1)));
		add("SPLIT_PART", "text text int -> text", (args) -> TextSql.splitPart(args.get(0), args.get(1), args.get(2)));
		add("REPEAT", "text int -> text", (args) -> TextSql.repeat(args.get(0), args.get(1)));
		add("SPACE", "bigint -> text", (args) -> TextSql.repeat("' '", args.get(0)), Trait.EXTENSION);
		add("LPAD", "text int text? -> text", (args) -> pad(true, args));
		add("RPAD", "text int text? -> text", (args) -> pad(false, args));
		add("REVERSE", "text -> text", (args) -> TextSql.reverse(args.get(0)), Trait.SUBQUERY);
		add("ASCII", "text -> int", (args) -> "ifnull(unicode(%1$s), length(%1$s))".formatted(args.get(0)));
		add("UNICODE", "any -> int", Trait.EXTENSION);
		add("CHR", "int -> text", (args) -> "(char(%1$s) || substr('', %1$s))".formatted(args.get(0)));
		add("REGEXP_LIKE", "text text text? -> bool");
		add("PG_SIMILAR", "text text -> bool");
		add("REGEXP_REPLACE", "text text text text? -> text");
		add("MD5", "text -> text | bytea -> text");
		add("SHA256", "bytea -> bytea");
		add("CONVERT_TO", "text text -> bytea");
		add("REGEXP_MATCH REGEXP_SPLIT_TO_ARRAY", "text text text? -> array");
		add("ENCODE", "bytea text -> text");
		add("DECODE", "text text -> bytea");
	}

	private static void addTimes() {
		add(names(SystemValue.INSTANT), "int? -> timestamptz", Trait.STABLE);
		add(names(SystemValue.LOCAL) + " " + names(SystemValue.UTC), "int? -> timestamp", Trait.STABLE);
		add(names(SystemValue.DATE), "int? -> date", Trait.STABLE);
		add(names(SystemValue.TIME), "int? -> time", Trait.STABLE);
		add("EXTRACT", "text timestamptz -> numeric | text time -> numeric | text interval -> numeric");
		add("DATE_PART", "text timestamptz -> float | text time -> float | text interval -> float");
		add("DATE_TRUNC", "text timestamptz -> timestamptz | text timestamp -> timestamp");
		add("AGE", "timestamptz timestamptz? -> interval", Trait.STABLE);
		add("MAKE_DATE", "int int int -> date");
		add("TIMEZONE", "text timestamptz -> timestamp | text timestamp -> timestamptz");
		add("TO_CHAR",
				"timestamptz text -> text | time text -> text | numeric text -> text | float text -> text | interval text -> text");
		add("TO_DATE", "text text -> date");
		add("TO_TIMESTAMP", "float -> timestamptz | text text -> timestamptz");
		add("PARSEDATETIME", "text text -> timestamptz", Trait.EXTENSION);
		// the format or the unit decides whether these give a date
		add("STR_TO_DATE", "text text -> any", Trait.EXTENSION);
		add("DATEADD TIMESTAMPADD", "text float any -> any", Trait.EXTENSION);
		add("DATE_ADD DATE_SUB", "any interval -> any", Trait.EXTENSION);
		String ofDate = "date -> int | timestamptz -> int";
		for (String name : List.of("YEAR", "QUARTER", "MONTH", "DAY")) {
			add(name, ofDate, (args) -> field(args, name.toLowerCase(Locale.ROOT)), Trait.EXTENSION);
		}
		add("DAYOFMONTH", ofDate, (args) -> field(args, "day"), Trait.EXTENSION);
		add("DAYOFYEAR", ofDate, (args) -> field(args, "doy"), Trait.EXTENSION);
		add("DAYOFWEEK", ofDate, (args) -> "(" + field(args, "dow") + " + 1)", Trait.EXTENSION);
		add("DAYNAME", "date -> text | timestamptz -> text", (args) -> CalendarSql.name(args.get(0), "Day", false),
				Trait.EXTENSION);
		add("MONTHNAME", "date -> text | timestamptz -> text", (args) -> CalendarSql.name(args.get(0), "Month", false),
				Trait.EXTENSION);
		String ofTime = "time -> int | timestamptz -> int";
		add("HOUR", ofTime, (args) -> field(args, "hour"), Trait.EXTENSION);
		add("MINUTE", ofTime, (args) -> field(args, "minute"), Trait.EXTENSION);
		add("SECOND", ofTime, (args) -> "CAST(" + field(args, "second") + " AS INTEGER)", Trait.EXTENSION);
		add("DATE", "any any* -> date | -> any", Trait.STABLE, Trait.EXTENSION);
		add("TIME", "any any* -> time | -> any", Trait.STABLE, Trait.EXTENSION);
		add("DATETIME", "any any* -> timestamp | -> any", Trait.STABLE, Trait.EXTENSION);
		add("STRFTIME", "any* -> text", Trait.STABLE, Trait.EXTENSION);
		add("JULIANDAY", "any* -> float", Trait.STABLE, Trait.SQLITE);
		add("UNIXEPOCH", "any* -> bigint", Trait.STABLE, Trait.SQLITE);
		add("TIMEDIFF", "any any -> text", Trait.STABLE, Trait.SQLITE);
	}

	private static void addChoices() {
		add("COALESCE GREATEST LEAST", "same same* -> same");
		add("NULLIF", "whole whole -> first | number number -> number | same same -> first", Trait.UNTYPED_IN_DDL);
		add("IFNULL", "same same -> same", Trait.EXTENSION);
		add("IIF IF", "any same same? -> same | any any any any any* -> any", Trait.EXTENSION);
		add("NUM_NONNULLS NUM_NULLS", "any any* -> int");
		add("ROW", "any* -> any");
	}

	private static void addAggregates() {
		add("COUNT", "any? -> bigint", Trait.AGGREGATE);
		add("SUM", "int -> bigint | numeric -> numeric | float -> float | interval -> interval", Trait.AGGREGATE,
				Trait.NEEDS_TYPE);
		add("AVG", "numeric -> numeric | float -> float | interval -> interval", Trait.AGGREGATE, Trait.NEEDS_TYPE);
		add("STDDEV STDDEV_SAMP STDDEV_POP VARIANCE VAR_SAMP VAR_POP", "numeric -> numeric | float -> float",
				Trait.AGGREGATE);
		add("PG_PERCENTILE_CONT", "float float text -> float", Trait.AGGREGATE, Trait.EXTENSION);
		add("TOTAL", "float -> float", Trait.AGGREGATE, Trait.EXTENSION);
		add("MIN MAX",
				"same -> same | +bool -> bool | +uuid -> uuid | +bytea -> first | +json -> json | +same same same* -> same",
				Trait.AGGREGATE_OF_ONE);
		add("BOOL_AND BOOL_OR EVERY", "bool -> bool", Trait.AGGREGATE);
		add("BIT_AND BIT_OR BIT_XOR", "whole -> whole", Trait.AGGREGATE);
		add("STRING_AGG", "text text -> text | bytea bytea -> bytea", Trait.AGGREGATE);
		add("GROUP_CONCAT", "any any? -> text", Trait.AGGREGATE, Trait.EXTENSION);
		add("ARRAY_AGG", "same -> array", Trait.AGGREGATE, Trait.NEEDS_TYPE);
		add("JSON_AGG JSONB_AGG", "any -> json", Trait.AGGREGATE, Trait.NEEDS_TYPE);
		add("JSON_OBJECT_AGG JSONB_OBJECT_AGG", "any any -> json", Trait.AGGREGATE);
		add("ROW_NUMBER RANK DENSE_RANK", "-> bigint", Trait.WINDOW);
		add("PERCENT_RANK CUME_DIST", "-> float", Trait.WINDOW);
		add("NTILE", "int -> int", Trait.WINDOW);
		add("LAG LEAD", "same int? same? -> same", Trait.WINDOW, Trait.NEEDS_TYPE);
		add("FIRST_VALUE LAST_VALUE", "same -> same", Trait.WINDOW, Trait.NEEDS_TYPE);
		add("NTH_VALUE", "same int -> same", Trait.WINDOW, Trait.NEEDS_TYPE);
	}

	private static void addJson() {
		add("JSON_BUILD_OBJECT JSONB_BUILD_OBJECT JSON_BUILD_ARRAY JSONB_BUILD_ARRAY", "any* -> json");
		add("TO_JSON TO_JSONB ROW_TO_JSON", "any -> json", Trait.NEEDS_TYPE);
		add("JSON_TYPEOF JSONB_TYPEOF", "json -> text", (
				args) -> ("CASE json_type(%1$s) WHEN 'text' THEN 'string' WHEN 'integer' THEN 'number' WHEN 'real' THEN 'number' "
						+ "WHEN 'true' THEN 'boolean' WHEN 'false' THEN 'boolean' ELSE json_type(%1$s) END")
					.formatted(args.get(0)));
		add("JSONB_ARRAY_LENGTH", "json -> int");
		add("JSON_ARRAY_LENGTH", "json -> int | +any any? -> int", Trait.UNTYPED_IN_DDL);
		add("JSONB_CONTAINS", "json json -> bool | array array -> bool");
		add("JSONB_EXISTS", "json text -> bool");
		add("JSONB_EXISTS_ANY JSONB_EXISTS_ALL", "json array -> bool");
		add("JSON_EXTRACT_PATH JSONB_EXTRACT_PATH", "json text* -> json");
		add("JSON_EXTRACT_PATH_TEXT JSONB_EXTRACT_PATH_TEXT", "json text* -> text");
		add("JSONB_SET", "json any json bool? -> json");
		add("JSONB_DELETE_PATH", "json any -> json");
		add("JSONB_STRIP_NULLS", "json -> json");
		add("JSONB_PATH_EXISTS", "json any -> bool");
		add("JSONB_PATH_QUERY_FIRST JSONB_PATH_QUERY_ARRAY", "json any -> json");
		add("JSON_ARRAY_ELEMENTS JSONB_ARRAY_ELEMENTS", "json -> json", Trait.SET_RETURNING);
		add("JSON_ARRAY_ELEMENTS_TEXT JSONB_ARRAY_ELEMENTS_TEXT JSON_OBJECT_KEYS JSONB_OBJECT_KEYS", "json -> text",
				Trait.SET_RETURNING);
	}

	private static void addArrays() {
		add("PG_ARRAY", "same* -> array");
		add("PG_ANY", "same array -> bool");
		add("PG_SUBSCRIPT", "array float -> same | json text -> json | json int -> json");
		add("CARDINALITY", "array -> int");
		add("ARRAY_LENGTH ARRAY_UPPER", "array int -> int");
		add("ARRAY_APPEND ARRAY_REMOVE", "array same -> array");
		add("ARRAY_PREPEND", "same array -> array");
		add("ARRAY_CAT", "array array -> array");
		add("ARRAYOVERLAP", "array array -> bool");
		add("ARRAY_POSITION", "array same -> int");
		add("ARRAY_TO_STRING", "array text text? -> text");
		add("STRING_TO_ARRAY", "text text -> array");
		add("UNNEST", "array -> same", Trait.SET_RETURNING);
	}

	private static void addIds() {
		add(names(SystemValue.RANDOM_UUID), "-> uuid", (args) -> TextSql.RANDOM_UUID, Trait.VOLATILE);
		add(names(SystemValue.ORDERED_UUID), "-> uuid", (args) -> TextSql.ORDERED_UUID, Trait.VOLATILE);
		add("GEN_RANDOM_BYTES", "int -> bytea", (args) -> "randomblob(" + args.get(0) + ")", Trait.VOLATILE);
		add("UUID_TO_BIN BIN_TO_UUID", "any -> uuid", Trait.EXTENSION);
		add("NEXTVAL CURRVAL", "text -> bigint", Trait.VOLATILE);
		add("SETVAL", "text bigint bool? -> bigint", Trait.VOLATILE);
		add("LASTVAL LAST_INSERT_ID", "-> bigint", Trait.VOLATILE);
		add("PG_GET_SERIAL_SEQUENCE", "text text -> text", Trait.STABLE);
		add("PG_ADVISORY_XACT_LOCK PG_ADVISORY_XACT_LOCK_SHARED", "any any? -> text", Trait.STABLE);
		add("SET_CONFIG", "text text bool -> text", Trait.STABLE);
		add(names(SystemValue.USER), "-> text", (args) -> SystemValue.USER_NAME, Trait.EXTENSION);
	}

	/**
	 * These take any value, and the engine checks their number.
	 */
	private static void addThoseOfTheEngine() {
		add("CHAR HEX PRINTF QUOTE SOUNDEX TYPEOF UNISTR UNISTR_QUOTE JSON_TYPE JSON_PRETTY", "any* -> text",
				Trait.SQLITE);
		add("SQLITE_VERSION SQLITE_SOURCE_ID SQLITE_COMPILEOPTION_GET", "any? -> text", Trait.SQLITE);
		add("RANDOMBLOB", "any -> any", Trait.SQLITE, Trait.VOLATILE);
		add("CHANGES TOTAL_CHANGES LAST_INSERT_ROWID", "-> bigint", Trait.SQLITE, Trait.VOLATILE);
		add("GLOB LIKE MATCH LIKELY UNLIKELY LIKELIHOOD UNHEX ZEROBLOB SUBTYPE SQLITE_LOG SQLITE_COMPILEOPTION_USED "
				+ "RTREECHECK RTREEDEPTH RTREENODE", "any* -> any", Trait.SQLITE);
		add("JSON JSON_ARRAY JSON_ARRAY_INSERT JSON_ERROR_POSITION JSON_EXTRACT JSON_INSERT JSON_OBJECT JSON_PATCH "
				+ "JSON_QUOTE JSON_REMOVE JSON_REPLACE JSON_SET JSON_VALID JSONB JSONB_ARRAY JSONB_ARRAY_INSERT "
				+ "JSONB_EXTRACT JSONB_INSERT JSONB_OBJECT JSONB_PATCH JSONB_REMOVE JSONB_REPLACE", "any* -> any",
				Trait.SQLITE);
		add("JSON_GROUP_ARRAY JSON_GROUP_OBJECT JSONB_GROUP_ARRAY JSONB_GROUP_OBJECT MEDIAN MODE PERCENTILE "
				+ "PERCENTILE_CONT PERCENTILE_DISC STDEV DQLITE_SUM DQLITE_AVG", "any* -> any", Trait.SQLITE,
				Trait.AGGREGATE);
		add("DQLITE_VAR_SAMP DQLITE_VAR_POP DQLITE_DOUBLE_VAR_SAMP DQLITE_DOUBLE_VAR_POP DQLITE_PERCENTILE",
				"any* -> any", Trait.SQLITE, Trait.AGGREGATE);
		add("BM25 HIGHLIGHT SNIPPET OFFSETS MATCHINFO OPTIMIZE", "any* -> any", Trait.SQLITE, Trait.FULL_TEXT);
		add("DQLITE_NOW", "-> any", Trait.SQLITE, Trait.STABLE);
	}

	private static void add(String names, String signatures, Trait... traits) {
		add(names, new SqlFunction(signatures, null, traits));
	}

	private static void add(String names, String signatures, Function<List<String>, String> sql, Trait... traits) {
		add(names, new SqlFunction(signatures, sql, traits));
	}

	private static void add(String names, SqlFunction function) {
		for (String name : names.split(" ")) {
			FUNCTIONS.put(name, function);
		}
	}

	private static String names(SystemValue value) {
		return String.join(" ", value.names());
	}

	private static String pad(boolean left, List<String> args) {
		return TextSql.pad(left, args.get(0), args.get(1), (args.size() > 2) ? args.get(2) : "' '");
	}

	private static String field(List<String> args, String name) {
		return Objects.requireNonNull(CalendarSql.field(args.get(0), name));
	}

}
