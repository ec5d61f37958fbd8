package io.github.dqlite4j.jdbc.sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.github.dqlite4j.jdbc.type.SqlExceptions;

/**
 * A group of JDBC's functions, with the SQL that gives their results. An argument that
 * occurs twice in this SQL is evaluated twice: a subquery would evaluate it once, but
 * could not contain aggregates or window functions.
 */
final class JdbcFunctions {

	/**
	 * The date of the first argument. With its time, the engine would round the last half
	 * millisecond of a day to the next day.
	 */
	private static final String DATE = "substr(#1, 1, 10)";

	static final JdbcFunctions NUMERIC = new JdbcFunctions()
		.same("ABS", "ACOS", "ASIN", "ATAN", "COS", "DEGREES", "EXP", "FLOOR", "LOG10", "RADIANS", "SIGN", "SIN",
				"SQRT", "TAN")
		.form("ATAN2", "atan2(#1, #2)")
		.form("CEILING", "ceiling(#1)")
		.form("COT", "(1.0 / tan(#1))")
		.form("LOG", "ln(#1)")
		// % drops fractions, and mod() rounds large integers
		.form("MOD", "iif(typeof((#1) * 0 + (#2) * 0) = 'integer', (#1) % (#2), mod(#1, #2))")
		.form("PI", "pi()")
		.form("POWER", "power(#1, #2)")
		.form("ROUND", "round(#1)")
		// round() treats a negative number of places as 0
		.form("ROUND",
				"(CASE WHEN (#2) < 0 THEN round((#1) / pow(10, -(#2)), 0) * pow(10, -(#2)) ELSE round(#1, #2) END)");

	static final JdbcFunctions STRING = new JdbcFunctions().same("CHAR", "LTRIM", "OCTET_LENGTH", "RTRIM", "SOUNDEX")
		.form("ASCII", "unicode(#1)")
		.lengthIn("CHAR_LENGTH", "#1")
		.lengthIn("CHARACTER_LENGTH", "#1")
		// trailing blanks are not counted
		.lengthIn("LENGTH", "iif(typeof(#1) = 'blob', #1, rtrim(#1))")
		.form("CONCAT", "((#1) || (#2))")
		.form("INSERT", "(substr(#1, 1, max(#2, 1) - 1) || (#4) || substr(#1, max(#2, 1) + max(#3, 0)))")
		.form("LCASE", "lower(#1)")
		.form("LEFT", "substr(#1, 1, #2)")
		.form("LOCATE", "instr(#2, #1)")
		.form("LOCATE",
				"(CASE instr(substr(#2, max(#3, 1)), #1) WHEN 0 THEN 0 "
						+ "ELSE instr(substr(#2, max(#3, 1)), #1) + max(#3, 1) - 1 END)")
		.form("POSITION", "instr(#2, #1)")
		.form("POSITION CHARACTERS", "instr(#2, #1)")
		.form("POSITION OCTETS", "instr(CAST(#2 AS BLOB), CAST(#1 AS BLOB))")
		// zeroblob() treats NULL as 0
		.form("REPEAT", "iif((#2) IS NULL, NULL, replace(hex(zeroblob(#2)), '00', #1))")
		.form("REPLACE", "replace(#1, #2, #3)")
		// the characters before an added one, because a start of -0 means the whole text
		.form("RIGHT", "substr((#1) || ' ', -1, -max(#2, 0))")
		.form("SPACE", "iif((#1) IS NULL, NULL, replace(hex(zeroblob(#1)), '00', ' '))")
		.form("SUBSTRING", "substr(#1, #2)")
		.form("SUBSTRING", "substr(#1, #2, #3)")
		.form("SUBSTRING CHARACTERS", "substr(#1, #2, #3)")
		.form("UCASE", "upper(#1)");

	static final JdbcFunctions TIME = new JdbcFunctions().form("CURDATE", "date('now')")
		.form("CURRENT_DATE", "CURRENT_DATE")
		.form("CURTIME", "time('now')")
		.form("CURRENT_TIME", "CURRENT_TIME")
		.form("NOW", "datetime('now')")
		.form("CURRENT_TIMESTAMP", "CURRENT_TIMESTAMP")
		.form("DAYNAME",
				named("%w", DATE, 0, "Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"))
		.form("DAYOFWEEK", "(strftime('%w', " + DATE + ") + 1)")
		.field("DAYOFYEAR", "%j", DATE)
		.field("DAYOFMONTH", "%d", DATE)
		.field("HOUR", "%H", "#1")
		.field("MINUTE", "%M", "#1")
		.field("MONTH", "%m", DATE)
		.form("MONTHNAME",
				named("%m", DATE, 1, "January", "February", "March", "April", "May", "June", "July", "August",
						"September", "October", "November", "December"))
		.form("QUARTER", "((strftime('%m', " + DATE + ") + 2) / 3)")
		.field("SECOND", "%S", "#1")
		.field("YEAR", "%Y", DATE)
		.field("EXTRACT YEAR", "%Y", DATE)
		.field("EXTRACT MONTH", "%m", DATE)
		.field("EXTRACT DAY", "%d", DATE)
		.field("EXTRACT HOUR", "%H", "#1")
		.field("EXTRACT MINUTE", "%M", "#1")
		.field("EXTRACT SECOND", "%S", "#1");

	static final JdbcFunctions SYSTEM = new JdbcFunctions().form("DATABASE", "'#0'")
		.form("IFNULL", "ifnull(#1, #2)")
		// dqlite has no users
		.form("USER", "''");

	private static final List<JdbcFunctions> ALL = List.of(NUMERIC, STRING, TIME, SYSTEM);

	/**
	 * The functions of JDBC for which the engine has no equivalent.
	 */
	private static final Set<String> UNSUPPORTED = Set.of("RAND", "TRUNCATE", "DIFFERENCE", "WEEK", "TIMESTAMPADD",
			"TIMESTAMPDIFF", "CONVERT");

	/**
	 * The functions of the engine for calls with a number of arguments that JDBC does not
	 * define.
	 */
	private static final Map<String, String> OF_ENGINE = Map.of("CHAR", "char", "CONCAT", "concat", "LTRIM", "ltrim",
			"RTRIM", "rtrim", "CURDATE", "date", "CURTIME", "time", "NOW", "datetime");

	private final SortedSet<String> names = new TreeSet<>();

	/**
	 * The forms by the name, followed by the keyword of the call if it has one.
	 */
	private final Map<String, List<Form>> forms = new HashMap<>();

	private JdbcFunctions() {
	}

	private JdbcFunctions form(String name, String sql) {
		this.names.add(name.split(" ")[0]);
		this.forms.computeIfAbsent(name, (key) -> new ArrayList<>()).add(new Form(sql));
		return this;
	}

	private JdbcFunctions same(String... names) {
		for (String name : names) {
			form(name, name.toLowerCase(Locale.ROOT) + "(#1)");
		}
		return this;
	}

	private JdbcFunctions lengthIn(String name, String text) {
		return form(name, "length(" + text + ")").form(name + " CHARACTERS", "length(" + text + ")")
			.form(name + " OCTETS", "length(CAST(" + text + " AS BLOB))");
	}

	private JdbcFunctions field(String name, String format, String time) {
		return form(name, "CAST(strftime('" + format + "', " + time + ") AS INTEGER)");
	}

	private static String named(String format, String time, int first, String... names) {
		StringBuilder form = new StringBuilder("(CASE CAST(strftime('" + format + "', " + time + ") AS INTEGER)");
		for (int i = 0; i < names.length; i++) {
			form.append(" WHEN ").append(first + i).append(" THEN '").append(names[i]).append('\'');
		}
		return form.append(" END)").toString();
	}

	/**
	 * Return the names in upper case and in order, separated by commas.
	 */
	String names() {
		return String.join(",", this.names);
	}

	/**
	 * Return whether JDBC defines a function.
	 * @param name the name in upper case
	 */
	static boolean isDefined(String name) {
		return UNSUPPORTED.contains(name) || ALL.stream().anyMatch((group) -> group.names.contains(name));
	}

	/**
	 * Return whether the last argument of a function can be CHARACTERS or OCTETS.
	 * @param name the name in upper case
	 */
	static boolean takesUnit(String name) {
		return STRING.forms.containsKey(name + " CHARACTERS");
	}

	/**
	 * Find the SQL for a call.
	 * @param name the name in upper case, followed by the keyword of the call if it has
	 * one: {@code EXTRACT YEAR}, {@code LENGTH OCTETS}
	 * @param arguments the number of arguments
	 * @return the SQL
	 * @throws SQLException if the engine has no equivalent
	 */
	static Form form(String name, int arguments) throws SQLException {
		if (UNSUPPORTED.contains(name)) {
			throw SqlExceptions.unsupported("The JDBC function " + name + ", which has no equivalent in SQLite,");
		}
		for (JdbcFunctions group : ALL) {
			for (Form form : group.forms.getOrDefault(name, List.of())) {
				if (form.arguments() == arguments) {
					return form;
				}
			}
		}
		String function = OF_ENGINE.get(name);
		if (function == null) {
			throw SqlExceptions.unsupported("The JDBC function " + name + " with " + arguments + " argument(s)");
		}
		return new Form(IntStream.rangeClosed(1, arguments)
			.mapToObj((place) -> "#" + place)
			.collect(Collectors.joining(", ", function + "(", ")")));
	}

	/**
	 * The SQL for a call.
	 *
	 * @param sql the text, with {@code #1} for the first argument and {@code #0} for the
	 * name of the database
	 */
	record Form(String sql) {

		private static final Pattern PLACE = Pattern.compile("#([0-9]+)");

		private List<Integer> places() {
			return PLACE.matcher(this.sql).results().map((place) -> Integer.valueOf(place.group(1))).toList();
		}

		private int arguments() {
			return places().stream().max(Integer::compare).orElse(0);
		}

		/**
		 * Return whether each argument occurs once, and in the order of the call.
		 */
		boolean keepsArgumentsInOrder() {
			return places().equals(IntStream.rangeClosed(1, arguments()).boxed().toList());
		}

		String fill(List<String> arguments, String database) {
			return PLACE.matcher(this.sql).replaceAll((match) -> {
				int place = Integer.parseInt(match.group(1));
				return Matcher.quoteReplacement((place == 0) ? database : arguments.get(place - 1));
			});
		}

	}

}
