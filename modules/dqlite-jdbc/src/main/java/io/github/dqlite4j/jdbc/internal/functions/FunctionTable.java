package io.github.dqlite4j.jdbc.internal.functions;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.functions.SqlFunction.Argument;
import io.github.dqlite4j.jdbc.internal.functions.SqlFunction.Nature;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;

/**
 * The functions that SQLite lacks, and whose SQL follows from that of their arguments. An
 * entry makes a function work in queries, definitions, JDBC escapes and HQL. One that
 * must know the types or values of its arguments is a rule of the translation instead.
 */
public final class FunctionTable {

	private static final Map<String, SqlFunction> FUNCTIONS = new TreeMap<>();

	static {
		addTexts();
		addTimes();
		add("COT", "value", Kind.DOUBLE, (args) -> "(1.0 / tan(" + args.get(0) + "))");
		add("JSON_TYPEOF JSONB_TYPEOF", "value", Kind.TEXT, (
				args) -> ("CASE json_type(%1$s) WHEN 'text' THEN 'string' WHEN 'integer' THEN 'number' WHEN 'real' THEN 'number' "
						+ "WHEN 'true' THEN 'boolean' WHEN 'false' THEN 'boolean' ELSE json_type(%1$s) END")
					.formatted(args.get(0)));
		add("GEN_RANDOM_BYTES", "value", Kind.BYTEA, Nature.RANDOM, (args) -> "randomblob(" + args.get(0) + ")");
		add(names(SystemValue.RANDOM_UUID), "", Kind.UUID, Nature.RANDOM, (args) -> TextSql.RANDOM_UUID);
		add(names(SystemValue.ORDERED_UUID), "", Kind.UUID, Nature.RANDOM, (args) -> TextSql.ORDERED_UUID);
		add(names(SystemValue.USER), "", Kind.TEXT, (args) -> SystemValue.USER_NAME);
	}

	private FunctionTable() {
	}

	/**
	 * Return the functions by their names in upper case.
	 */
	public static Map<String, SqlFunction> functions() {
		return Collections.unmodifiableMap(FUNCTIONS);
	}

	private static void addTexts() {
		add("BTRIM", "text text?", Kind.TEXT, (args) -> "trim(" + String.join(", ", args) + ")");
		add("CHAR_LENGTH CHARACTER_LENGTH", "text", Kind.INTEGER, (args) -> "length(" + args.get(0) + ")");
		add("BIT_LENGTH", "value", Kind.INTEGER, (args) -> "(length(CAST(" + args.get(0) + " AS BLOB)) * 8)");
		add("LOCATE", "text text value?", Kind.INTEGER,
				(args) -> TextSql.locate(args.get(0), args.get(1), (args.size() > 2) ? args.get(2) : null));
		add("STARTS_WITH", "text text", Kind.BOOLEAN, (args) -> "(instr(" + String.join(", ", args) + ") = 1)");
		add("LEFT", "text value", Kind.TEXT, (args) -> TextSql.left(args.get(0), args.get(1)));
		add("RIGHT", "text value", Kind.TEXT, (args) -> TextSql.right(args.get(0), args.get(1)));
		add("SPLIT_PART", "text text value", Kind.TEXT,
				(args) -> TextSql.splitPart(args.get(0), args.get(1), args.get(2)));
		add("REPEAT", "text value", Kind.TEXT, (args) -> TextSql.repeat(args.get(0), args.get(1)));
		add("SPACE", "value", Kind.TEXT, (args) -> TextSql.repeat("' '", args.get(0)));
		add("LPAD", "text value text?", Kind.TEXT, (args) -> pad(true, args));
		add("RPAD", "text value text?", Kind.TEXT, (args) -> pad(false, args));
		add("REVERSE", "text", Kind.TEXT, Nature.SUBQUERY, (args) -> TextSql.reverse(args.get(0)));
		add("ASCII", "text", Kind.INTEGER, (args) -> "ifnull(unicode(%1$s), length(%1$s))".formatted(args.get(0)));
		add("CHR", "value", Kind.TEXT, (args) -> "(char(%1$s) || substr('', %1$s))".formatted(args.get(0)));
	}

	private static void addTimes() {
		for (String name : List.of("YEAR", "QUARTER", "MONTH", "DAY")) {
			add(name, "date", Kind.INTEGER, (args) -> field(args, name.toLowerCase(Locale.ROOT)));
		}
		add("DAYOFMONTH", "date", Kind.INTEGER, (args) -> field(args, "day"));
		add("DAYOFYEAR", "date", Kind.INTEGER, (args) -> field(args, "doy"));
		add("DAYOFWEEK", "date", Kind.INTEGER, (args) -> "(" + field(args, "dow") + " + 1)");
		add("DAYNAME", "date", Kind.TEXT,
				(args) -> named(field(args, "isodow"), "Monday Tuesday Wednesday Thursday Friday Saturday Sunday"));
		add("MONTHNAME", "date", Kind.TEXT, (args) -> named(field(args, "month"),
				"January February March April May June July August September October November December"));
		add("HOUR", "time", Kind.INTEGER, (args) -> field(args, "hour"));
		add("MINUTE", "time", Kind.INTEGER, (args) -> field(args, "minute"));
		add("SECOND", "time", Kind.INTEGER, (args) -> "CAST(" + field(args, "second") + " AS INTEGER)");
	}

	private static void add(String names, String arguments, Kind result, Function<List<String>, String> body) {
		add(names, arguments, result, Nature.PLAIN, body);
	}

	/**
	 * Add an entry.
	 * @param arguments their forms; a question mark follows those that may be left out
	 */
	private static void add(String names, String arguments, Kind result, Nature nature,
			Function<List<String>, String> body) {
		List<String> words = Stream.of(arguments.split(" ")).filter((word) -> !word.isEmpty()).toList();
		SqlFunction function = new SqlFunction(
				words.stream().map((word) -> Argument.valueOf(word.replace("?", "").toUpperCase(Locale.ROOT))).toList(),
				(int) words.stream().filter((word) -> !word.endsWith("?")).count(), result, nature, body);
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

	/**
	 * Return the name at a position, counted from 1.
	 */
	private static String named(String position, String names) {
		StringBuilder sql = new StringBuilder("(CASE " + position);
		int number = 1;
		for (String name : names.split(" ")) {
			sql.append(" WHEN ").append(number++).append(" THEN '").append(name).append('\'');
		}
		return sql.append(" END)").toString();
	}

}
