package io.github.dqlite4j.spring.boot.autoconfigure;

import java.net.URL;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.DataVersion;
import io.github.dqlite4j.client.OptionKey;
import io.github.dqlite4j.client.net.NodeAddress;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.util.unit.DataSize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ConnectionOptionsFactory}.
 */
class ConnectionOptionsFactoryTests {

	private static final String URL = "jdbc:dqlite://10.0.0.1:9001,10.0.0.2:9001/app";

	private final DqliteProperties properties = new DqliteProperties();

	@Test
	void nodesUseTheDefaultDatabase() {
		this.properties.setNodes(List.of("10.0.0.1", "10.0.0.2:9002"));
		ConnectionOptions options = forCluster(null);
		assertThat(options.nodes()).containsExactly(new NodeAddress("10.0.0.1", 9001),
				new NodeAddress("10.0.0.2", 9002));
		assertThat(options.database().value()).isEqualTo("app");
	}

	@Test
	void unsetPropertiesUseTheDefaultsOfTheDriver() {
		this.properties.setNodes(List.of("10.0.0.1"));
		assertThat(forCluster(null)).isEqualTo(
				ConnectionOptions.builder().nodes(List.of(new NodeAddress("10.0.0.1", 9001))).database("app").build());
	}

	@Test
	void mapsAllPropertiesWithNodes() {
		this.properties.setNodes(List.of("10.0.0.1"));
		setEverything();
		this.properties.setDatabase("orders");
		assertThat(forCluster(null)).isEqualTo(everything("orders", new NodeAddress("10.0.0.1", 9001)));
	}

	@Test
	void mapsAllPropertiesWithAUrl() {
		setEverything();
		assertThat(forCluster(URL))
			.isEqualTo(everything("app", new NodeAddress("10.0.0.1", 9001), new NodeAddress("10.0.0.2", 9001)));
	}

	@Test
	void mapsThePropertiesOfReplay() {
		this.properties.setReplayLocked(true);
		assertThat(forCluster(URL)).returns(true, ConnectionOptions::replay)
			.returns(true, ConnectionOptions::replayLocked);
		this.properties.setReplay(false);
		assertThat(forCluster(URL).replay()).isFalse();
	}

	@Test
	void emptyListOfAllowedNodesAllowsNone() {
		this.properties.setNodes(List.of("10.0.0.1"));
		this.properties.setAllowedNodes(List.of());
		assertThat(forCluster(null).allowedNodes()).isEqualTo(List.of());
	}

	@Test
	void acceptsAUrlWithTheSameNodes() {
		this.properties.setNodes(List.of("10.0.0.2", "10.0.0.1"));
		this.properties.setDatabase("app");
		assertThat(forCluster(URL).nodes()).hasSize(2);
	}

	@Test
	void rejectsAUrlWithOtherNodes() {
		this.properties.setNodes(List.of("10.0.0.1", "10.0.0.3"));
		assertThatExceptionOfType(DqliteConfigurationException.class).isThrownBy(() -> forCluster(URL))
			.satisfies((ex) -> assertThat(ex.problem()).isEqualTo("Two databases are configured: "
					+ "spring.datasource.url is jdbc:dqlite://10.0.0.1:9001,10.0.0.2:9001/app, "
					+ "but spring.datasource.dqlite.nodes is [10.0.0.1, 10.0.0.3]."));
	}

	@Test
	void rejectsAUrlWithAnotherDatabase() {
		this.properties.setDatabase("orders");
		assertThatExceptionOfType(DqliteConfigurationException.class).isThrownBy(() -> forCluster(URL))
			.withMessageContaining("spring.datasource.url is " + URL)
			.withMessageContaining("spring.datasource.dqlite.database is orders");
	}

	@Test
	void rejectsTheUrlOfAnotherDatabaseWithNodes() {
		this.properties.setNodes(List.of("10.0.0.1"));
		assertThatExceptionOfType(DqliteConfigurationException.class).isThrownBy(() -> forCluster("jdbc:h2:mem:test"))
			.withMessageContaining("spring.datasource.url is jdbc:h2:mem:test")
			.withMessageContaining("spring.datasource.dqlite.nodes is [10.0.0.1]");
	}

	@Test
	void rejectsNodesWithANodeAddress() {
		this.properties.getNode().setAddress("10.0.0.1:9001");
		assertThatExceptionOfType(DqliteConfigurationException.class).isThrownBy(() -> forCluster(URL))
			.withMessageContaining("spring.datasource.dqlite.node.address is 10.0.0.1:9001");
	}

	@Test
	void rejectsNodesWithNodesToJoin() {
		this.properties.setNodes(List.of("10.0.0.1"));
		this.properties.getNode().setJoin(List.of("10.0.0.2"));
		assertThatExceptionOfType(DqliteConfigurationException.class).isThrownBy(() -> forCluster(null))
			.withMessageContaining("spring.datasource.dqlite.nodes is [10.0.0.1]")
			.withMessageContaining("spring.datasource.dqlite.node.join is [10.0.0.2]");
	}

	@Test
	void rejectsAPropertyThatIsAlsoInTheUrl() {
		this.properties.setBusyTimeout(Duration.ofSeconds(1));
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class)
			.isThrownBy(() -> forCluster(URL + "?busyTimeout=2s"))
			.satisfies((ex) -> assertThat(ex.getReason())
				.contains("the key busyTimeout is set both in the URL and as a property: remove one of them"));
	}

	@Test
	void usesTheBranchOfTheUrl() {
		this.properties.getVersions().setEnabled(true);
		assertThat(forCluster(URL).dataVersion()).isEqualTo(new DataVersion("main", null));
		assertThat(forCluster(URL + "?branch=rehearsal").dataVersion()).isEqualTo(new DataVersion("rehearsal", null));
		assertThat(forCluster(URL + "/rehearsal").dataVersion()).isEqualTo(new DataVersion("rehearsal", null));
		assertThat(forCluster(URL + "/").dataVersion()).isEqualTo(new DataVersion("main", null));
	}

	@Test
	void reportsAnInvalidUrl() {
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class)
			.isThrownBy(() -> forCluster(URL + "?busy=2s"))
			.satisfies((ex) -> assertThat(ex.getName()).isEqualTo("spring.datasource.url"))
			.satisfies((ex) -> assertThat(ex.getReason()).contains("the key busy is unknown"));
	}

	@Test
	void reportsAnInvalidNode() {
		this.properties.setNodes(List.of("10.0.0.1", "10.0.0.2:90o1"));
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class).isThrownBy(() -> forCluster(null))
			.satisfies((ex) -> assertThat(ex.getName()).isEqualTo("spring.datasource.dqlite.nodes"))
			.satisfies((ex) -> assertThat(ex.getReason()).contains("10.0.0.2:90o1"));
	}

	@Test
	void reportsAnInvalidPropertyWithoutAUrl() {
		this.properties.setNodes(List.of("10.0.0.1"));
		this.properties.setConnectTimeout(Duration.ZERO);
		assertThatExceptionOfType(DqliteConfigurationException.class).isThrownBy(() -> forCluster(null))
			.withMessageContaining("connectTimeout")
			.satisfies((ex) -> assertThat(ex.problem()).doesNotContain("jdbc:"));
	}

	@Test
	void connectsToTheEmbeddedNodeAndTheNodesItJoins() {
		this.properties.getNode().setJoin(List.of("10.0.0.2", "10.0.0.1:9001"));
		NodeAddress own = new NodeAddress("10.0.0.1", 9001);
		assertThat(new ConnectionOptionsFactory(this.properties).forEmbeddedNode(own, null).nodes())
			.containsExactly(own, new NodeAddress("10.0.0.2", 9001));
	}

	private ConnectionOptions forCluster(@Nullable String url) {
		return new ConnectionOptionsFactory(this.properties).forCluster(url, null);
	}

	private void setEverything() {
		this.properties.setConnectTimeout(Duration.ofSeconds(1));
		this.properties.setLeaderTimeout(Duration.ofSeconds(2));
		this.properties.setReadTimeout(Duration.ZERO);
		this.properties.setBusyTimeout(Duration.ofSeconds(4));
		this.properties.setStatementCacheSize(7);
		this.properties.setUnicodeOrder(true);
		this.properties.setAllowedNodes(List.of("10.0.0.2", "db1"));
		this.properties.setRewriteBatchedInserts(false);
		this.properties.setMaxMessageSize(DataSize.ofMegabytes(1));
		this.properties.setMaxBufferedResult(DataSize.ofMegabytes(2));
	}

	private static ConnectionOptions everything(String database, NodeAddress... nodes) {
		return ConnectionOptions.builder()
			.nodes(List.of(nodes))
			.database(database)
			.set(OptionKey.CONNECT_TIMEOUT, "1s")
			.set(OptionKey.LEADER_TIMEOUT, "2s")
			.set(OptionKey.READ_TIMEOUT, "0")
			.set(OptionKey.BUSY_TIMEOUT, "4s")
			.set(OptionKey.STATEMENT_CACHE_SIZE, "7")
			.set(OptionKey.UNICODE_ORDER, "true")
			.set(OptionKey.ALLOWED_NODES, "10.0.0.2,db1")
			.set(OptionKey.REWRITE_BATCHED_INSERTS, "false")
			.set(OptionKey.MAX_MESSAGE_SIZE, "1048576")
			.set(OptionKey.MAX_BUFFERED_RESULT, "2097152")
			.build();
	}

}
