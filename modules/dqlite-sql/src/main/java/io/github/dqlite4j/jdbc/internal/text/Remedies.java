package io.github.dqlite4j.jdbc.internal.text;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * A table that says what to write instead. Each line has a regular expression, then
 * {@code " => "} and a text. The first line that matches wins.
 */
public final class Remedies {

	/**
	 * What separates the cells of a line.
	 */
	public static final String ARROW = " => ";

	private final List<Map.Entry<Pattern, String>> rows;

	/**
	 * Read a table.
	 * @param compiler makes the pattern of a line's expression
	 */
	public Remedies(Function<String, Pattern> compiler, String lines) {
		this.rows = lines.lines()
			.map((line) -> line.split(ARROW, 2))
			.map((cells) -> Map.entry(compiler.apply(cells[0].strip()), cells[1]))
			.toList();
	}

	/**
	 * Return the text of the first line whose pattern occurs in a subject, or
	 * {@code null}.
	 */
	public @Nullable String find(String subject) {
		for (Map.Entry<Pattern, String> row : this.rows) {
			if (row.getKey().matcher(subject).find()) {
				return row.getValue();
			}
		}
		return null;
	}

}
