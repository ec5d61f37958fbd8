package io.github.dqlite4j.spring.boot.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.jdbc.DqliteDriver;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.NodeOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link DqliteProperties}.
 */
class DqlitePropertiesTests {

	@Test
	void bindsNodesFromText() {
		assertThat(bind(Map.of("nodes", "10.0.0.1:9001, 10.0.0.2")).getNodes()).containsExactly("10.0.0.1:9001",
				"10.0.0.2");
	}

	@Test
	void bindsNodesFromAList() {
		assertThat(bind(Map.of("nodes[0]", "10.0.0.1", "nodes[1]", "10.0.0.2")).getNodes()).containsExactly("10.0.0.1",
				"10.0.0.2");
	}

	@Test
	void bindsTheNode() {
		DqliteNodeProperties node = bind(Map.of("node.address", "10.0.0.1:9001", "node.join", "10.0.0.2,10.0.0.3",
				"node.join-timeout", "5m", "node.data-dir", "/var/lib/app", "node.network-latency", "20ms",
				"node.snapshot-threshold", "64", "node.snapshot-trailing", "128", "node.library", "/opt/libdqlite.so.0",
				"node.isolation", "process"))
			.getNode();
		assertThat(node.getAddress()).isEqualTo("10.0.0.1:9001");
		assertThat(node.getJoin()).containsExactly("10.0.0.2", "10.0.0.3");
		assertThat(node.getJoinTimeout()).hasMinutes(5);
		assertThat(node.getDataDir()).isEqualTo("/var/lib/app");
		assertThat(node.getNetworkLatency()).hasMillis(20);
		assertThat(node.getSnapshotThreshold()).isEqualTo(64);
		assertThat(node.getSnapshotTrailing()).isEqualTo(128);
		assertThat(node.getLibrary()).isEqualTo("/opt/libdqlite.so.0");
		assertThat(node.getIsolation()).isEqualTo(NodeIsolation.PROCESS);
	}

	@Test
	void bindsTheRoleSettings() {
		DqliteNodeProperties node = bind(
				Map.of("node.bind", "0.0.0.0:9001", "node.voters", "5", "node.standbys", "1", "node.failure-domain",
						"zone-a", "node.weight", "7", "node.roles-interval", "10s", "node.disk-reserve", "32MB"))
			.getNode();
		assertThat(EmbeddedNodeSettings.of(node, null).describe()).contains("bind: 0.0.0.0:9001", "voters: 5",
				"standbys: 1", "failure-domain: zone-a", "weight: 7", "roles-interval: 10000ms", "disk-reserve: 32MB");
	}

	@ParameterizedTest
	@EnumSource
	void everySettingOfANodeHasAProperty(NodeKey key) {
		String value = switch (key.label()) {
			case "TIME" -> "7777ms";
			case "SIZE" -> "77MB";
			case "BOOLEAN" -> String.valueOf(NodeOptions.of(Path.of("x")).get(key).equals("false"));
			default -> "777";
		};
		NodeOptions options = EmbeddedNodeSettings.of(bind(Map.of("node." + key.key(), value)).getNode(), null).node();
		assertThat(options).isEqualTo(NodeOptions.of(options.dataDirectory()).with(key, value));
	}

	@Test
	void defaultsAreThoseOfTheNode() {
		NodeOptions options = EmbeddedNodeSettings.of(new DqliteNodeProperties(), null).node();
		assertThat(options).isEqualTo(NodeOptions.of(options.dataDirectory()));
	}

	@Test
	void diskReserveCanBeDisabled() {
		assertThat(EmbeddedNodeSettings.of(bind(Map.of("node.disk-reserve", "0")).getNode(), null).describe())
			.contains("disk-reserve: 0MB");
	}

	@Test
	void emptyFailureDomainAndBindAddressAreIgnored() {
		DqliteNodeProperties node = bind(Map.of("node.bind", "", "node.failure-domain", "")).getNode();
		assertThat(EmbeddedNodeSettings.of(node, null))
			.isEqualTo(EmbeddedNodeSettings.of(new DqliteNodeProperties(), null));
	}

	@ParameterizedTest
	@CsvSource({ "voters, 2, odd and positive", "standbys, -1, must not be negative",
			"weight, -1, must not be negative", "roles-interval, 1ms, at least 100 ms",
			"disk-reserve, 1MB, at least 32 MB", "disk-reserve, -1, at least 32 MB" })
	void reportsInvalidValues(String property, String value, String why) {
		EmbeddedNodeSettings settings = EmbeddedNodeSettings.of(bind(Map.of("node." + property, value)).getNode(),
				null);
		assertThatExceptionOfType(DqliteConfigurationException.class).isThrownBy(settings::start)
			.withMessageContaining(why);
	}

	/**
	 * {@code META-INF} exists on the class path.
	 */
	@Test
	void dataDirectoryIsNotResolvedOnTheClassPath() {
		EmbeddedNodeSettings settings = EmbeddedNodeSettings.of(bind(Map.of("node.data-dir", "META-INF")).getNode(),
				null);
		assertThat(settings.node().dataDirectory()).isEqualTo(EmbeddedNodeSettings.realPath(Path.of("META-INF")));
		assertThat(settings.node().dataDirectory().getParent()).isEqualTo(Path.of("").toAbsolutePath());
	}

	@Test
	void documentedDefaultsMatchTheDriver() {
		DqliteProperties documented = new DqliteProperties();
		ConnectionOptions options = new ConnectionOptionsFactory(documented)
			.forEmbeddedNode(new NodeAddress("127.0.0.1", 9001), null);
		Map<String, Object> defaults = ConfigurationMetadata.load().defaults();
		assertThat(defaults).containsEntry("database", options.database().value())
			.containsEntry("connect-timeout", options.connectTimeout().toSeconds() + "s")
			.containsEntry("leader-timeout", options.leaderTimeout().toSeconds() + "s")
			.containsEntry("read-timeout", options.readTimeout().toSeconds() + "s")
			.containsEntry("busy-timeout", options.busyTimeout().toSeconds() + "s")
			.containsEntry("statement-cache-size", options.statementCacheSize())
			.containsEntry("abort-on-error", options.abortOnError())
			.containsEntry("replay", options.replay())
			.containsEntry("replay-locked", options.replayLocked())
			.containsEntry("row-locks", options.rowLocks())
			.containsEntry("verbatim", options.verbatim())
			.containsEntry("rewrite-batched-inserts", options.rewriteBatchedInserts())
			.containsEntry("max-message-size", options.maxMessageSize() / 1024 / 1024 + "MB")
			.containsEntry("max-buffered-result", options.maxBufferedResult() / 1024 / 1024 + "MB");
	}

	@Test
	void pageListsExactlyThePropertiesWithTheirDefaults() throws IOException {
		Map<String, String> defaults = new TreeMap<>();
		ConfigurationMetadata.load()
			.defaults()
			.forEach((name, value) -> defaults.put(name, Objects.toString(value, "–")));
		Map<String, String> documented = Files.readString(Path.of("..", "docs", "properties.md"))
			.lines()
			.filter((line) -> line.startsWith("| `"))
			.map((line) -> line.replace("`", "").split(" ?\\| "))
			.collect(Collectors.toMap((cells) -> cells[1], (cells) -> cells[cells.length - 2]));
		assertThat(documented).containsExactlyInAnyOrderEntriesOf(defaults);
	}

	@Test
	void everyPropertyHasADescription() {
		ConfigurationMetadata metadata = ConfigurationMetadata.load();
		assertThat(metadata.descriptions().keySet()).contains("nodes", "node.data-dir", "versions.enabled");
		assertThat(metadata.descriptions().values()).allSatisfy(
				(description) -> assertThat(description).endsWith(".").doesNotStartWith("The ").doesNotStartWith("A "));
	}

	/**
	 * TLS files are configured by properties with other names. So are versions, whose
	 * branch is chosen by the code.
	 */
	@Test
	void everyUrlKeyHasAProperty() throws SQLException {
		List<String> keys = Arrays
			.stream(new DqliteDriver().getPropertyInfo("jdbc:dqlite://10.0.0.1/app", new Properties()))
			.map((info) -> info.name)
			.filter((key) -> !key.startsWith("ssl")
					&& !List.of("versions", "branch", "at", "transactionMode").contains(key))
			.map((key) -> key.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT))
			.toList();
		assertThat(keys).hasSizeGreaterThan(9);
		assertThat(ConfigurationMetadata.load().descriptions().keySet()).containsAll(keys);
	}

	private static DqliteProperties bind(Map<String, String> values) {
		MapConfigurationPropertySource source = new MapConfigurationPropertySource();
		values.forEach((name, value) -> source.put("spring.datasource.dqlite." + name, value));
		return new Binder(source).bind(DqliteProperties.PREFIX, DqliteProperties.class).get();
	}

}
