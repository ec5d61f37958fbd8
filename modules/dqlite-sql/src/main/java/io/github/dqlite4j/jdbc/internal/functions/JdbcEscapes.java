package io.github.dqlite4j.jdbc.internal.functions;

import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.type.TemporalText;

/**
 * Replaces JDBC escapes, such as {@code {ts '2026-11-21 14:30:00'}} and {@code {fn
 * ucase(name)}}, with SQL that the engine supports.
 */
public final class JdbcEscapes {

	/**
	 * Opens the parentheses around a time whose fields an escape reads. Only the
	 * translation knows whether it is an instant, and then takes its local time.
	 */
	public static final String LOCAL_TIME = "(/* local time */ ";

	private static final Set<String> UNITS = Set.of("CHARACTERS", "OCTETS");

	private static final Set<String> IN = Set.of("IN");

	/**
	 * JDBC allows a month or a day without the leading zero.
	 */
	private static final Pattern SINGLE_DIGIT = Pattern.compile("(?<![0-9.])[0-9](?![0-9])");

	private static final int MAX_DEPTH = 100;

	/**
	 * Some functions repeat an argument, so a text can multiply with each level. This
	 * many characters are always allowed.
	 */
	private static final int SHORT_TEXT = 1_000_000;

	private final String sql;

	private final String database;

	private final boolean numbersParameters;

	private final SqlTokens tokens;

	private int parameters;

	private boolean parametersMoved;

	private int nesting;

	private long written;

	private JdbcEscapes(String sql, String database, boolean numbersParameters) {
		this.sql = sql;
		this.database = database;
		this.numbersParameters = numbersParameters;
		this.tokens = new SqlTokens(sql);
	}

	/**
	 * Replace the escapes of a text.
	 * @param sql the text
	 * @param database the database, for {@code {fn database()}}
	 * @return the text without escapes; its parameters are numbered if a function repeats
	 * them or changes their order
	 * @throws SQLException if an escape is not supported or malformed
	 */
	public static String replace(String sql, String database) throws SQLException {
		if (sql.indexOf('{') < 0) {
			return sql;
		}
		JdbcEscapes escapes = new JdbcEscapes(sql, database, false);
		String replaced = escapes.readAll();
		return escapes.parametersMoved ? new JdbcEscapes(sql, database, true).readAll() : replaced;
	}

	/**
	 * Return the names of the numeric functions, separated by commas.
	 */
	public static String numericFunctions() {
		return JdbcFunctions.NUMERIC.names();
	}

	/**
	 * Return the names of the string functions, separated by commas.
	 */
	public static String stringFunctions() {
		return JdbcFunctions.STRING.names();
	}

	/**
	 * Return the names of the system functions, separated by commas.
	 */
	public static String systemFunctions() {
		return JdbcFunctions.SYSTEM.names();
	}

	/**
	 * Return the names of the time and date functions, separated by commas.
	 */
	public static String timeDateFunctions() {
		return JdbcFunctions.TIME.names();
	}

	private String readAll() throws SQLException {
		return readRest(0) + this.sql.substring(this.tokens.previousEnd());
	}

	/**
	 * Read until the end of the text or of the current escape.
	 * @param start the position to start at
	 * @param stop whether to stop earlier, at a token outside of parentheses
	 * @return the text up to the last token, without escapes
	 */
	private String read(int start, BooleanSupplier stop) throws SQLException {
		StringBuilder text = new StringBuilder();
		int copied = start;
		int depth = 0;
		while (!this.tokens.isAtEnd() && !this.tokens.is('}') && (depth > 0 || !stop.getAsBoolean())) {
			if (this.tokens.is('{') || this.tokens.type() == SqlToken.Type.PARAMETER) {
				text.append(this.sql, copied, this.tokens.start()).append(this.tokens.is('{') ? escape() : parameter());
				copied = this.tokens.previousEnd();
			}
			else {
				depth += this.tokens.is('(') ? 1 : 0;
				depth -= this.tokens.is(')') ? 1 : 0;
				this.tokens.next();
			}
		}
		return text.append(this.sql, copied, Math.max(copied, this.tokens.previousEnd())).toString();
	}

	private String readRest(int start) throws SQLException {
		return read(start, () -> false);
	}

	private String parameter() {
		this.parameters++;
		String text = this.tokens.text();
		int number = this.tokens.takeParameter();
		if (number == 0) {
			// the engine rejects it
			this.tokens.next();
		}
		return (this.numbersParameters && number > 0) ? "?" + number : text;
	}

	private String escape() throws SQLException {
		int brace = this.tokens.start();
		if (++this.nesting > MAX_DEPTH) {
			throw tooComplex(brace, "is nested more than " + MAX_DEPTH + " deep");
		}
		this.tokens.next();
		int keyword = this.tokens.start();
		String name = this.tokens.text().toUpperCase(Locale.ROOT);
		this.tokens.next();
		String text = switch (name) {
			case "D", "T", "TS" -> temporal(name) + readRest(this.tokens.previousEnd());
			case "OJ" -> readRest(this.tokens.start());
			case "ESCAPE", "LIMIT" -> readRest(keyword);
			case "FN" -> function(brace) + readRest(this.tokens.previousEnd());
			default -> throw SqlErrors.unsupported("The JDBC escape {" + name + " …}");
		};
		if (!this.tokens.skip('}')) {
			throw malformed(brace, "has no closing '}'");
		}
		this.nesting--;
		this.written += text.length();
		if (this.written > SHORT_TEXT + (long) MAX_DEPTH * this.sql.length()) {
			throw tooComplex(brace, "makes the statement more than " + MAX_DEPTH + " times as long");
		}
		return text;
	}

	/**
	 * Read a date or time, and return the text that a parameter with its value has.
	 */
	private String temporal(String keyword) throws SQLException {
		if (!this.tokens.text().startsWith("'")) {
			return "";
		}
		String literal = this.tokens.takeName();
		try {
			TemporalText.Parts parts = TemporalText.parse(SINGLE_DIGIT.matcher(literal.strip()).replaceAll("0$0"));
			TemporalAccessor value = switch (keyword) {
				case "D" -> parts.requireDate();
				case "T" ->
					(parts.offset() != null) ? parts.requireTime().atOffset(parts.offset()) : parts.requireTime();
				default -> (parts.offset() != null) ? parts.offsetDateTime() : parts.dateTime();
			};
			return "'" + TemporalText.of(value) + "'";
		}
		catch (DateTimeException ex) {
			throw SqlErrors.data(
					"The JDBC escape {" + keyword.toLowerCase(Locale.ROOT) + " '" + literal
							+ "'} is not valid: write {d '2026-11-21'}, {t '14:30:00'} or {ts '2026-11-21 14:30:00'}",
					SqlState.INVALID_DATETIME_FORMAT);
		}
	}

	/**
	 * Read the call of a JDBC function, or only the name of another function, which is
	 * then translated like any call.
	 */
	private String function(int brace) throws SQLException {
		String written = this.tokens.takeName();
		String name = written.toUpperCase(Locale.ROOT);
		if (name.isEmpty()) {
			throw malformed(brace, "has no function: write a call such as {fn concat(a, b)}");
		}
		if (!JdbcFunctions.isDefined(name)) {
			return written;
		}
		int parametersBefore = this.parameters;
		List<String> arguments = new ArrayList<>();
		String word = this.tokens.skip('(') ? arguments(name, arguments, brace) : "";
		JdbcFunctions.Form form = JdbcFunctions.form((name + " " + word).strip(), arguments.size());
		this.parametersMoved |= this.parameters > parametersBefore && !form.keepsArgumentsInOrder();
		return form.fill(arguments, this.database);
	}

	/**
	 * Read the arguments of a call and its closing parenthesis.
	 * @return the keyword among them, such as OCTETS or YEAR; empty if there is none
	 */
	private String arguments(String function, List<String> arguments, int brace) throws SQLException {
		if (this.tokens.skip(')')) {
			return "";
		}
		String word = "";
		if (function.equals("EXTRACT")) {
			word = this.tokens.takeName();
			if (!this.tokens.skip("FROM")) {
				throw malformed(brace, "has no FROM: write {fn extract(YEAR FROM value)}");
			}
		}
		else if (function.equals("POSITION")) {
			arguments.add(argument(brace, () -> this.tokens.isAtEndOfItem() || this.tokens.isAny(IN)));
			if (!this.tokens.skip("IN") && !this.tokens.skip(',')) {
				throw malformed(brace, "has no IN: write {fn position(part IN text)}");
			}
		}
		do {
			arguments.add(argument(brace, this.tokens::isAtEndOfItem));
		}
		while (this.tokens.skip(','));
		if (!this.tokens.skip(')')) {
			throw malformed(brace, "has no closing ')'");
		}
		int last = arguments.size() - 1;
		if (last > 0 && JdbcFunctions.takesUnit(function)
				&& UNITS.contains(arguments.get(last).toUpperCase(Locale.ROOT))) {
			word = arguments.remove(last);
		}
		return word.toUpperCase(Locale.ROOT);
	}

	private String argument(int brace, BooleanSupplier stop) throws SQLException {
		String argument = read(this.tokens.start(), stop);
		if (argument.isEmpty()) {
			throw malformed(brace, "has an empty argument");
		}
		return argument;
	}

	private static SQLException tooComplex(int brace, String fault) {
		return SqlErrors.state("The JDBC escape at index " + brace + " " + fault + ": use SQL functions instead",
				SqlState.STATEMENT_TOO_COMPLEX);
	}

	private static SQLException malformed(int brace, String fault) {
		return SqlErrors.state("The JDBC escape at index " + brace + " " + fault,
				SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
	}

}
