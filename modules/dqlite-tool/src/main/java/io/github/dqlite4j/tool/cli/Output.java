package io.github.dqlite4j.tool.cli;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;
import tools.jackson.databind.json.JsonMapper;

/**
 * Prints results for people or, with {@code --json}, for programs.
 */
public final class Output {

	private static final Pattern COMMANDS = Pattern.compile("[\\p{Cc}\\u2028-\\u202e\\u2066-\\u2069]");

	@Spec(Target.MIXEE)
	private @Nullable CommandSpec spec;

	@Option(names = "--json", description = "Print JSON.")
	private boolean json;

	/**
	 * Return whether {@code --json} is set.
	 * @return whether to print JSON
	 */
	public boolean isJson() {
		return this.json;
	}

	/**
	 * Return the writer for results.
	 * @return the standard output
	 */
	public PrintWriter out() {
		return (this.spec != null) ? this.spec.commandLine().getOut() : new PrintWriter(System.out, true);
	}

	/**
	 * Return the writer for everything else.
	 * @return the standard error
	 */
	public PrintWriter err() {
		return (this.spec != null) ? this.spec.commandLine().getErr() : new PrintWriter(System.err, true);
	}

	/**
	 * Print several rows: an array of objects, or a table.
	 * @param rows the rows, all with the same keys in the same order
	 */
	public void rows(List<? extends Map<String, ?>> rows) {
		if (this.json) {
			out().println(printable(toJson(rows)));
		}
		else if (!rows.isEmpty()) {
			List<List<String>> lines = new ArrayList<>();
			lines.add(rows.get(0).keySet().stream().map((key) -> key.replace('_', ' ')).toList());
			rows.forEach((row) -> lines.add(row.values().stream().map(Output::text).toList()));
			print(lines);
		}
		out().flush();
	}

	/**
	 * Print one row: an object, or a line for each key.
	 * @param row the row
	 */
	public void row(Map<String, ?> row) {
		if (this.json) {
			out().println(printable(toJson(row)));
		}
		else {
			print(row.entrySet()
				.stream()
				.map((entry) -> List.of(entry.getKey() + ":", text(entry.getValue())))
				.toList());
		}
		out().flush();
	}

	/**
	 * Print a message, unless {@code --json} is set.
	 * @param sentence the message
	 */
	public void say(String sentence) {
		if (!this.json) {
			out().println(sentence);
			out().flush();
		}
	}

	/**
	 * Convert a value to JSON.
	 * @param value maps, lists, strings, numbers, booleans and {@code null}
	 * @return one line
	 */
	public static String toJson(@Nullable Object value) {
		return JsonMapper.shared().writeValueAsString(value);
	}

	/**
	 * Escape the characters that a terminal would obey: controls, and those that change
	 * the direction of text. JSON stays valid and keeps its meaning.
	 * @param text any text
	 * @return one line
	 */
	public static String printable(String text) {
		return COMMANDS.matcher(text).replaceAll((match) -> Matcher.quoteReplacement(switch (match.group()) {
			case "\n" -> "\\n";
			case "\t" -> "\\t";
			case "\r" -> "\\r";
			default -> String.format("\\u%04x", (int) match.group().charAt(0));
		}));
	}

	private static String text(@Nullable Object value) {
		return (value != null) ? printable(value.toString()) : "-";
	}

	private void print(List<List<String>> lines) {
		int columns = lines.stream().mapToInt(List::size).max().orElse(0);
		int[] widths = new int[columns];
		for (List<String> line : lines) {
			for (int i = 0; i < line.size(); i++) {
				widths[i] = Math.max(widths[i], line.get(i).length());
			}
		}
		for (List<String> line : lines) {
			StringBuilder text = new StringBuilder();
			for (int i = 0; i < line.size(); i++) {
				text.append(line.get(i)).append(" ".repeat(widths[i] - line.get(i).length() + 2));
			}
			out().println(text.toString().stripTrailing());
		}
	}

}
