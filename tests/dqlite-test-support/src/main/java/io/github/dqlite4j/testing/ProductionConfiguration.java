package io.github.dqlite4j.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Brings settings into a form in which they can be compared with those of the production
 * checklist. The keys are the properties below {@code spring.datasource.dqlite}.
 */
public final class ProductionConfiguration {

	private static final Pattern BLOCK = Pattern.compile("(?sm)^spring\\.datasource\\.dqlite:\n(.*?)^```");

	private static final Pattern SETTING = Pattern.compile("(?m)^ {2}( {2})?([a-z-]+): ([^\\s#]+)");

	private ProductionConfiguration() {
	}

	/**
	 * Read the settings that the checklist prints. A test in the sample checks that
	 * Spring Boot reads the same.
	 * @param checklist the page, which each test names itself, so that CI repeats the
	 * test when the page changes
	 */
	public static Map<String, String> read(Path checklist) throws IOException {
		Matcher block = BLOCK.matcher(Files.readString(checklist));
		if (!block.find()) {
			throw new IllegalStateException(checklist + " has no block with spring.datasource.dqlite");
		}
		Map<String, String> settings = new TreeMap<>();
		SETTING.matcher(block.group(1))
			.results()
			.forEach((line) -> settings.put(((line.group(1) != null) ? "node." : "") + line.group(2), line.group(3)));
		if (block.group(1).contains("DQLITE_SECRET")) {
			settings.put("secret", "the variable");
		}
		return comparable(settings);
	}

	/**
	 * Replace the values that each cluster chooses for itself. For example,
	 * {@code node.join=a:1,b:1,c:1} becomes {@code node.join=3 members}.
	 */
	public static Map<String, String> comparable(Map<String, String> settings) {
		Map<String, String> result = new TreeMap<>(settings);
		result.replaceAll((key, value) -> switch (key) {
			case "secret", "node.address", "node.data-dir", "node.archive" -> value.isBlank() ? "empty" : "set";
			case "node.join" -> Arrays.stream(value.split(",")).distinct().count() + " members";
			default -> value;
		});
		return result;
	}

}
