package io.github.dqlite4j.jdbc.internal.running;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * A parsed CREATE, ALTER or DROP SEQUENCE.
 *
 * @param verb what it does
 * @param conditional whether it has IF EXISTS or IF NOT EXISTS
 * @param name the name of the sequence
 * @param newName the name after RENAME TO, or {@code null}
 * @param clauses the options in the order of the text
 */
record SequenceCommand(Verb verb, boolean conditional, String name, @Nullable String newName, List<Clause> clauses) {

	/**
	 * Parse a statement.
	 * @param sql a statement that begins with CREATE, ALTER or DROP SEQUENCE
	 * @return the command
	 * @throws SQLException if it is malformed (42601)
	 */
	static SequenceCommand parse(String sql) throws SQLException {
		SqlTokens tokens = new SqlTokens(sql);
		Verb verb = Verb.valueOf(takeWord(tokens));
		tokens.skip("SEQUENCE");
		boolean conditional = tokens.skip("IF", "NOT", "EXISTS") || tokens.skip("IF", "EXISTS");
		String name = name(tokens);
		if (verb == Verb.ALTER && tokens.skip("RENAME", "TO")) {
			String newName = name(tokens);
			if (!tokens.isAtEnd()) {
				throw malformed("RENAME TO can't be followed by '" + tokens.text() + "': use a second ALTER SEQUENCE");
			}
			return new SequenceCommand(verb, conditional, name, newName, List.of());
		}
		List<Clause> clauses = new ArrayList<>();
		while (!tokens.isAtEnd()) {
			clauses.add(clause(sql, tokens));
		}
		return new SequenceCommand(verb, conditional, name, null, clauses);
	}

	private static String name(SqlTokens tokens) throws SQLException {
		String name = tokens.takeQualifiedName();
		if (name.isEmpty()) {
			throw malformed("The name of the sequence is missing");
		}
		return name;
	}

	private static Clause clause(String sql, SqlTokens tokens) throws SQLException {
		String written = tokens.text();
		String word = takeWord(tokens);
		return switch (word) {
			case "START", "INCREMENT", "MINVALUE", "MAXVALUE" ->
				new Clause(Option.valueOf(word), value(sql, tokens, word));
			case "RESTART" -> restart(sql, tokens);
			case "AS" -> new Clause(Option.AS, Long.toString(largestValue(takeWord(tokens))));
			case "CYCLE" -> new Clause(Option.CYCLE, "1");
			case "NO" -> without(takeWord(tokens));
			case "NOMINVALUE", "NOMAXVALUE", "NOCYCLE", "NOCACHE" -> without(word.substring(2));
			case "CACHE" -> new Clause(Option.WITHOUT_EFFECT, hasValue(tokens) ? value(sql, tokens, word) : null);
			case "CASCADE", "RESTRICT", "ORDER", "NOORDER", "BELONGS_TO_TABLE" ->
				new Clause(Option.WITHOUT_EFFECT, null);
			default -> throw malformed("Unknown sequence option '" + written
					+ "': use AS, START WITH, INCREMENT BY, MINVALUE, MAXVALUE, CYCLE or RESTART WITH");
		};
	}

	private static Clause restart(String sql, SqlTokens tokens) throws SQLException {
		if (tokens.skip("AFTER")) {
			return new Clause(Option.RESTART_AFTER, value(sql, tokens, "RESTART AFTER"));
		}
		return new Clause(Option.RESTART,
				(tokens.skip("WITH") || hasValue(tokens)) ? value(sql, tokens, "RESTART WITH") : null);
	}

	private static Clause without(String word) {
		return switch (word) {
			case "MINVALUE", "MAXVALUE" -> new Clause(Option.valueOf(word), null);
			case "CYCLE" -> new Clause(Option.CYCLE, "0");
			default -> new Clause(Option.WITHOUT_EFFECT, null);
		};
	}

	private static long largestValue(String type) {
		return switch (type) {
			case "SMALLINT", "INT2" -> Short.MAX_VALUE;
			case "INTEGER", "INT", "INT4" -> Integer.MAX_VALUE;
			default -> Long.MAX_VALUE;
		};
	}

	private static boolean hasValue(SqlTokens tokens) {
		return !tokens.isAtEnd() && tokens.type() != SqlToken.Type.WORD;
	}

	/**
	 * Take a number, a parameter or an expression in parentheses.
	 */
	private static String value(String sql, SqlTokens tokens, String option) throws SQLException {
		if (!tokens.skip("WITH")) {
			tokens.skip("BY");
		}
		tokens.skip('=');
		int start = tokens.start();
		if (!tokens.skip('-')) {
			tokens.skip('+');
		}
		if (!hasValue(tokens)) {
			throw malformed(option + " needs a number, a parameter or an expression in parentheses"
					+ (tokens.isAtEnd() ? "" : ", not '" + tokens.text() + "'"));
		}
		tokens.skipOne();
		return sql.substring(start, tokens.previousEnd());
	}

	private static String takeWord(SqlTokens tokens) {
		String word = tokens.text().toUpperCase(Locale.ROOT);
		tokens.next();
		return word;
	}

	private static SQLException malformed(String message) {
		return SqlExceptions.syntax(message, "42601");
	}

	/**
	 * What a command does.
	 */
	enum Verb {

		CREATE, ALTER, DROP

	}

	/**
	 * What a clause sets. The value of {@code AS} is the largest number of the type, and
	 * that of {@code CYCLE} is 1 or 0.
	 */
	enum Option {

		AS, START, INCREMENT, MINVALUE, MAXVALUE, CYCLE, RESTART, RESTART_AFTER, WITHOUT_EFFECT

	}

	/**
	 * An option with its value.
	 *
	 * @param option the option
	 * @param value the value as SQL, or {@code null} for the default
	 */
	record Clause(Option option, @Nullable String value) {

	}

}
