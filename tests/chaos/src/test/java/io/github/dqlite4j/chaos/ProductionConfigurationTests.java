package io.github.dqlite4j.chaos;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.chaos.setup.Setup;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.testing.ProductionConfiguration;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares a run without options with the production checklist. {@code ChaosClusterTests}
 * checks that a setup takes effect.
 */
class ProductionConfigurationTests {

	@Test
	void defaultRunHasIt() throws IOException {
		ChaosOptions options = ChaosOptions.parse(new String[0], 1);
		Setup setup = options.setup();
		ConnectionOptions client = DqliteUrl.parse(setup.url(List.of("127.0.0.1:9001"), "app"));
		assertThat(client).isEqualTo(DqliteUrl.parse("jdbc:dqlite://127.0.0.1:9001/app"));
		Map<String, String> expected = ProductionConfiguration.read(Path.of("../../docs/production.md"));
		// the topology of each round chooses these
		expected.keySet().removeAll(List.of("node.address", "node.data-dir"));
		assertThat(expected.remove("node.join")).isEqualTo(options.sizes().get(0) + " members");
		Map<String, String> settings = Map.of("secret", setup.password(), "node.archive",
				setup.archive() ? "a directory" : "");
		assertThat(ProductionConfiguration.comparable(settings)).isEqualTo(expected);
	}

}
