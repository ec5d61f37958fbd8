package io.github.dqlite4j.upgrade;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes random statements by the rules of {@code earlier-statements.txt}, which explains
 * its form.
 */
final class Grammar {

	private static final Pattern SYMBOL = Pattern.compile("<([a-z][a-z ]*)>");

	private static final Pattern REFERENCE = Pattern.compile("\\$(\\d)");

	private final Map<String, List<String[]>> alternatives = new HashMap<>();

	private final Set<String> changes = new TreeSet<>();

	Grammar(List<String> lines) {
		List<String[]> current = new ArrayList<>();
		for (String line : lines) {
			if (line.endsWith(":")) {
				current = new ArrayList<>();
				this.alternatives.put(line.substring(0, line.length() - 1), current);
			}
			else if (!line.isEmpty() && !line.startsWith("#")) {
				String[] parts = line.split(" => | @ ");
				current.add(parts);
				if (parts.length > 1) {
					this.changes.add(parts[2]);
				}
			}
		}
	}

	/**
	 * Return the names of all changes.
	 */
	Set<String> changes() {
		return this.changes;
	}

	Text write(String symbol, Random random) {
		List<String[]> all = Objects.requireNonNull(this.alternatives.get(symbol), symbol);
		String[] chosen = all.get(random.nextInt(all.size()));
		List<Text> parts = SYMBOL.matcher(chosen[0]).results().map((each) -> write(each.group(1), random)).toList();
		Set<String> used = new TreeSet<>();
		parts.forEach((part) -> used.addAll(part.changes()));
		String sql = fill(chosen[0], parts.stream().map(Text::sql).toList());
		if (chosen.length == 1) {
			return new Text(sql, fill(chosen[0], parts.stream().map(Text::asToday).toList()), used);
		}
		used.add(chosen[2]);
		return new Text(sql, REFERENCE.matcher(chosen[1])
			.replaceAll((each) -> Matcher.quoteReplacement(parts.get(Integer.parseInt(each.group(1)) - 1).asToday())),
				used);
	}

	private static String fill(String alternative, List<String> parts) {
		List<String> rest = new ArrayList<>(parts);
		return SYMBOL.matcher(alternative).replaceAll((each) -> Matcher.quoteReplacement(rest.remove(0)));
	}

	/**
	 * Statements, or a part of one.
	 *
	 * @param sql as a program has them
	 * @param asToday with the documented changes spelled out for the earlier driver
	 * @param changes the names of those
	 */
	record Text(String sql, String asToday, Set<String> changes) {
	}

}
