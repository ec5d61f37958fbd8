package io.github.dqlite4j.jdbc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.OptionKey;
import io.github.dqlite4j.client.net.NodeAddress;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the documentation lists all URL options.
 */
class DocumentationTests {

	private static final Path PAGE = Path.of("..", "..", "docs", "properties.md");

	private static final Pattern ROW = Pattern.compile("\\| [^|]+ \\| `([a-zA-Z]+)` \\| ([^|]+) \\| .+ \\|");

	private static final String HEADER = "| property | URL key | default | meaning |";

	/**
	 * Return the documented keys with their defaults.
	 */
	private static Map<String, String> documented() throws IOException {
		Map<String, String> keys = new LinkedHashMap<>();
		boolean inTable = false;
		for (String line : Files.readAllLines(PAGE)) {
			inTable = line.equals(HEADER) || inTable && line.startsWith("|");
			Matcher row = ROW.matcher(line);
			if (inTable && row.matches()) {
				assertThat(keys.put(row.group(1), row.group(2))).as(line).isNull();
			}
		}
		return keys;
	}

	@Test
	void everyKeyIsDocumentedInOrder() throws IOException {
		assertThat(documented().keySet())
			.containsExactlyElementsOf(Arrays.stream(OptionKey.values()).map(OptionKey::key).toList());
	}

	@Test
	void everyDefaultIsDocumented() throws IOException {
		ConnectionOptions defaults = ConnectionOptions.builder()
			.nodes(List.of(new NodeAddress("db1", 9001)))
			.database("app")
			.build();
		Map<String, String> documented = documented();
		for (OptionKey key : OptionKey.values()) {
			String value = documented.get(key.key());
			if (value.equals("–")) {
				assertThat(key.get(defaults)).as(key.key()).isNull();
			}
			else {
				ConnectionOptions.Builder builder = defaults.toBuilder();
				if (key == OptionKey.SSL_VERIFY_HOST_NAME) {
					builder.set(OptionKey.SSL, "true");
				}
				builder.set(key, value);
				assertThat(key.get(defaults)).as(key.key()).isEqualTo(key.get(builder.build()));
			}
		}
	}

}
