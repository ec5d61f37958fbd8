package io.github.dqlite4j.jdbc.internal.functions;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.github.dqlite4j.jdbc.internal.SqlErrors;

/**
 * A group of JDBC's functions. Most are names for a function of SQLite or of the
 * {@link FunctionTable}. Only those to which JDBC gives another meaning have SQL here.
 * The result is always plain SQL, because a verbatim statement is not translated further.
 */
final class JdbcFunctions {

	/**
	 * JDBC does not count trailing blanks.
	 */
	private static final String TRIMMED = "iif(typeof(#1) = 'blob', #1, rtrim(#1, ' '))";

	static final JdbcFunctions NUMERIC = new JdbcFunctions()
		.same("ABS", "ACOS", "ASIN", "ATAN", "COS", "DEGREES", "EXP", "FLOOR", "LOG10", "RADIANS", "SIGN", "SIN",
				"SQRT", "TAN")
		.form("ATAN2", "atan2(#1, #2)")
		.form("CEILING", "ceiling(#1)")
		.entries("COT")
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
		.entries("ASCII", "CHAR_LENGTH", "CHARACTER_LENGTH", "LOCATE", "REPEAT", "SPACE")
		.entry("CHAR_LENGTH CHARACTERS", "CHAR_LENGTH")
		.entry("CHARACTER_LENGTH CHARACTERS", "CHAR_LENGTH")
		.entry("POSITION", "LOCATE")
		.entry("POSITION CHARACTERS", "LOCATE")
		.form("CHAR_LENGTH OCTETS", "length(CAST(#1 AS BLOB))")
		.form("CHARACTER_LENGTH OCTETS", "length(CAST(#1 AS BLOB))")
		.form("POSITION OCTETS", "instr(CAST(#2 AS BLOB), CAST(#1 AS BLOB))")
		.form("LCASE", "lower(#1)")
		.form("UCASE", "upper(#1)")
		.form("REPLACE", "replace(#1, #2, #3)")
		.form("SUBSTRING", "substr(#1, #2)")
		.form("SUBSTRING", "substr(#1, #2, #3)")
		.form("SUBSTRING CHARACTERS", "substr(#1, #2, #3)")
		.form("LENGTH", "length(" + TRIMMED + ")")
		.form("LENGTH CHARACTERS", "length(" + TRIMMED + ")")
		.form("LENGTH OCTETS", "length(CAST(" + TRIMMED + " AS BLOB))")
		.form("CONCAT", "((#1) || (#2))")
		.form("INSERT", "(substr(#1, 1, max(#2, 1) - 1) || (#4) || substr(#1, max(#2, 1) + max(#3, 0)))")
		// a negative count gives an empty text, unlike in PostgreSQL
		.form("LEFT", "substr(#1, 1, #2)")
		// the characters before an added one, because a start of -0 means the whole text
		.form("RIGHT", "substr((#1) || ' ', -1, -max(#2, 0))");

	static final JdbcFunctions TIME = new JdbcFunctions().form("CURDATE", "CURRENT_DATE")
		.form("CURRENT_DATE", "CURRENT_DATE")
		.form("CURTIME", "CURRENT_TIME")
		.form("CURRENT_TIME", "CURRENT_TIME")
		.form("NOW", "CURRENT_TIMESTAMP")
		.form("CURRENT_TIMESTAMP", "CURRENT_TIMESTAMP")
		.entries("YEAR", "QUARTER", "MONTH", "MONTHNAME", "DAYOFYEAR", "DAYOFMONTH", "DAYOFWEEK", "DAYNAME", "HOUR",
				"MINUTE", "SECOND")
		.entry("EXTRACT YEAR", "YEAR")
		.entry("EXTRACT MONTH", "MONTH")
		.entry("EXTRACT DAY", "DAY")
		.entry("EXTRACT HOUR", "HOUR")
		.entry("EXTRACT MINUTE", "MINUTE")
		.entry("EXTRACT SECOND", "SECOND");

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

	private JdbcFunctions entries(String... names) {
		for (String name : names) {
			entry(name, name);
		}
		return this;
	}

	private JdbcFunctions entry(String name, String inTable) {
		SqlFunction function = Objects.requireNonNull(Signatures.function(inTable));
		List<String> places = new ArrayList<>();
		for (TypePattern argument : function.signatures().get(0).parameters()) {
			String place = "#" + (places.size() + 1);
			// the SQL of the table takes times apart as texts
			places.add(switch (argument) {
				// the engine would round the last half millisecond to the next day
				case DATE -> "(date(substr(" + JdbcEscapes.LOCAL_TIME + place + ") || '', 1, 10)) || '')";
				case TIME -> "(datetime(" + JdbcEscapes.LOCAL_TIME + place + ")) || '')";
				default -> place;
			});
			if (places.size() >= function.least()) {
				form(name, function.sql(places));
			}
		}
		return this;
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
			throw SqlErrors.unsupported("The JDBC function " + name + ", which has no equivalent in SQLite,");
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
			throw SqlErrors.unsupported("The JDBC function " + name + " with " + arguments + " argument(s)");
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
