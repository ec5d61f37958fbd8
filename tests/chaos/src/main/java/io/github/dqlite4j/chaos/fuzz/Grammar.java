package io.github.dqlite4j.chaos.fuzz;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

import io.github.dqlite4j.chaos.fuzz.Scope.Place;

/**
 * The rules of {@code grammar.txt}. A rule is a line {@code [name]}, and a line for each
 * alternative. In these, <code>{name}</code> stands for a rule or for a part that
 * {@link Generator} writes, and <code>{a|b}</code> for one of the texts. An alternative
 * is marked with {@code @foreign} if only the driver understands it, and with
 * {@code @volatile} if a table's definition can't have it.
 */
final class Grammar {

	private static final Map<String, List<String>> RULES = read();

	private Grammar() {
	}

	private static Map<String, List<String>> read() {
		Map<String, List<String>> rules = new HashMap<>();
		try (InputStream in = Objects.requireNonNull(Grammar.class.getResourceAsStream("grammar.txt"))) {
			List<String> alternatives = new ArrayList<>();
			for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n")) {
				if (line.startsWith("[")) {
					alternatives = new ArrayList<>();
					rules.put(line.substring(1, line.length() - 1), alternatives);
				}
				else if (!line.isEmpty() && !line.startsWith("#")) {
					alternatives.add(line);
				}
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return rules;
	}

	/**
	 * Choose an alternative of a rule that is possible in a place.
	 */
	static String choose(Dice dice, String rule, Place place, boolean translated) {
		List<String> alternatives = Objects.requireNonNull(RULES.get(rule), () -> "The grammar has no rule " + rule);
		while (true) {
			String line = dice.oneOf(alternatives);
			boolean impossible = !translated && line.contains("@foreign")
					|| place.compareTo(Place.PROGRAM) >= 0 && line.contains("dqlite_")
					|| place == Place.TABLE && (line.contains("@volatile") || line.contains("{query."));
			if (!impossible) {
				return line.replace("@foreign ", "").replace("@volatile ", "");
			}
		}
	}

	/**
	 * Replace the braces of a template.
	 * @param parts returns the text for a name
	 */
	static String fill(Dice dice, String template, UnaryOperator<String> parts) {
		StringBuilder text = new StringBuilder();
		for (int at = 0; at < template.length(); at++) {
			if (template.charAt(at) != '{') {
				text.append(template.charAt(at));
				continue;
			}
			List<String> options = new ArrayList<>();
			int start = at + 1;
			for (int level = 1; level > 0;) {
				char next = template.charAt(++at);
				level += (next == '{') ? 1 : (next == '}') ? -1 : 0;
				if (level == 0 || level == 1 && next == '|') {
					options.add(template.substring(start, at));
					start = at + 1;
				}
			}
			text.append((options.size() == 1) ? parts.apply(options.get(0)) : fill(dice, dice.oneOf(options), parts));
		}
		return text.toString();
	}

}
