package io.github.dqlite4j.node;

import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link NodeOptions}, {@link NodeKey} and the builder's use of them.
 */
public class NodeOptionsTests {

	private static final Path DIRECTORY = Path.of("data");

	private static final NodeOptions DEFAULTS = NodeOptions.of(DIRECTORY);

	/**
	 * Return a value that is allowed for a setting.
	 */
	public static String otherThanDefault(NodeKey key) {
		return switch (key.label()) {
			case "TIME" -> "7777ms";
			case "SIZE" -> "77777777B";
			case "NUMBER" -> "777";
			case "BOOLEAN" -> String.valueOf(NodeOptions.of(Path.of("x")).get(key).equals("false"));
			default -> key.isList() ? "a:1,b:2" : "a:1";
		};
	}

	@ParameterizedTest
	@EnumSource
	void builderTakesEverySetting(NodeKey key) {
		String value = otherThanDefault(key);
		NodeOptions options = DqliteNode.builder(DEFAULTS.with(key, value)).options();
		assertThat(options).isNotEqualTo(DEFAULTS);
		assertThat(options.get(key)).isEqualTo(value);
	}

	@ParameterizedTest
	@EnumSource(names = "LIBRARY", mode = EnumSource.Mode.EXCLUDE)
	void spacesAroundAValueAreIgnored(NodeKey key) {
		String value = otherThanDefault(key);
		assertThat(DEFAULTS.with(key, " \t" + value + " \r\n")).isEqualTo(DEFAULTS.with(key, value));
	}

	@ParameterizedTest
	@CsvSource({ "JOIN, 'a:1 , b:2,', 'a:1,b:2'", "JOIN, ',a:1,,', a:1", "JOIN_TIMEOUT, 10S, 10000ms",
			"JOIN_TIMEOUT, 2M, 120000ms", "JOIN_TIMEOUT, pt1h, 3600000ms", "NETWORK_LATENCY, 20, 20ms",
			"NETWORK_LATENCY, 20Ms, 20ms", "NETWORK_LATENCY, PT0.0015S, PT0.0015S", "DISK_RESERVE, 128, 128MB",
			"DISK_RESERVE, 1gb, 1024MB", "DISK_RESERVE, 65536Kb, 64MB", "WEIGHT, 9000000000, 9000000000" })
	void readsValuesAsTheyAreTyped(NodeKey key, String typed, String value) {
		assertThat(DEFAULTS.with(key, typed).get(key)).isEqualTo(value);
	}

	@ParameterizedTest
	@CsvSource({ "VOTERS, three, use a whole number", "VOTERS, 4294967299, at most 2147483647",
			"ROLES_INTERVAL, 1 0s, 'with ms, s, m, h or d'", "ROLES_INTERVAL, '', 'with ms, s, m, h or d'",
			"LIBRARY, 'a.so ', remove the spaces", "DISK_RESERVE, 1.5GB, 'with KB, MB or GB'",
			"DISK_RESERVE, 17592186044480, use a smaller size" })
	void namesTheSettingAndTheValueThatIsNotValid(NodeKey key, String value, String remedy) {
		assertThatIllegalArgumentException().isThrownBy(() -> DEFAULTS.with(key, value))
			.withMessageContainingAll("'" + value + "' of " + key.key(), remedy);
	}

	@Test
	void snapshotSettingsCanBeGivenInAnyOrder() {
		NodeOptions options = DEFAULTS.with(NodeKey.SNAPSHOT_THRESHOLD, "4096").with(NodeKey.SNAPSHOT_TRAILING, "8192");
		assertThat(DqliteNode.builder(options).options())
			.isEqualTo(DqliteNode.builder(DIRECTORY).snapshots(4096, 8192).options());
	}

	@Test
	void builderKeepsItsSettingsIfOneIsRefused() {
		DqliteNode.Builder builder = DqliteNode.builder(DIRECTORY);
		assertThatIllegalArgumentException().isThrownBy(() -> builder.voters(2));
		assertThat(builder.options()).isEqualTo(DEFAULTS);
	}

}
