package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.text.DialectAdvice;

/**
 * A part of a statement for which the engine may not give PostgreSQL's answer.
 *
 * @param problem names the construct, without any value of the statement
 * @param place where it begins
 * @param remedy what to write instead, as the end of a sentence
 */
public record Doubt(String problem, Place place, String remedy) {

	/**
	 * What to write for a row that is used as a value.
	 */
	public static final String ROW_REMEDY = "name its columns, or build it with json_object";

	private static final int SHOWN = 40;

	private static final Pattern RESPELLED = Pattern
		.compile("\\bpg_(cast|substring|similar)\\(|(WITH |AS )?\\bdqlite_");

	private static final Pattern FIRST_OPERAND = Pattern
		.compile("[-(]*+(?:pg_(?:cast|substring|similar)\\([-(]*+)++('[^']*+'|[^,(]*+)");

	/**
	 * Return the refusal. Its SQLState is one after which pools keep the connection.
	 */
	public SQLException refusal() {
		return SqlErrors.syntax(message(), SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
	}

	/**
	 * Return the beginning of a text for a message. It ends where the text is no longer
	 * what the user wrote.
	 */
	public static String excerpt(String sql) {
		Matcher operand = FIRST_OPERAND.matcher(sql);
		String written = operand.lookingAt() ? operand.group(1) : sql;
		Matcher respelled = RESPELLED.matcher(written);
		int end = Math.min(SHOWN, respelled.find() ? respelled.start() : written.length());
		return written.substring(0, end) + ((end < sql.length()) ? "…" : "");
	}

	/**
	 * Return the problem, its place and the remedy.
	 */
	public String message() {
		String sql = this.place.sql();
		int start = this.place.start();
		long line = 1 + sql.chars().limit(start).filter((c) -> c == '\n').count();
		String shown = excerpt(sql.substring(start));
		return this.problem + " (line " + line + " of the statement, at "
				+ (shown.isEmpty() ? "its end" : shown.replaceAll("\\s+", " ")) + "). "
				+ DialectAdvice.sentence(this.remedy);
	}

}
