package io.github.dqlite4j.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The tables of {@code docs/api.md}, which are the only list of the Java API.
 *
 * @param wholeTypes the types of which everything is API
 * @param partialTypes the other types, with the names of their members that are API
 */
record ApiPage(Set<String> wholeTypes, Map<String, List<String>> partialTypes) {

	static final String BASE = "io.github.dqlite4j.";

	private static final Pattern CODE = Pattern.compile("`([^`]+)`");

	static ApiPage read() throws IOException {
		ApiPage page = new ApiPage(new TreeSet<>(), new TreeMap<>());
		String heading = "";
		for (String line : Files.readAllLines(Path.of("../../docs/api.md"))) {
			if (line.startsWith("## ")) {
				heading = line;
			}
			else if (line.startsWith("| `")) {
				List<String> words = CODE.matcher(line).results().map((word) -> word.group(1)).toList();
				page.addRow(heading, BASE + words.get(0), words.subList(1, words.size()));
			}
		}
		return page;
	}

	private void addRow(String heading, String owner, List<String> names) {
		switch (heading) {
			case "## Types" -> names.forEach((name) -> this.wholeTypes.add(owner + "." + name));
			case "## Members" -> this.partialTypes.put(owner, names);
			case "## Names" -> names.forEach((name) -> this.partialTypes.put(owner + "." + name, List.of()));
			default -> throw new IllegalStateException("docs/api.md has an unknown table below " + heading);
		}
	}

	/**
	 * Whether a type is API, provided that it is public.
	 */
	boolean hasType(String type) {
		return isWhole(type) || this.partialTypes.containsKey(type);
	}

	/**
	 * Whether a member is API, provided that it is public or protected.
	 */
	boolean hasMember(String type, String member) {
		return isWhole(type)
				|| this.partialTypes.getOrDefault(type, List.of()).contains(member.replace("<init>", "new"));
	}

	boolean isWhole(String type) {
		return this.wholeTypes.contains(type.replaceFirst("\\$.*", ""));
	}

}
