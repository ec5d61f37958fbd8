package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.testing.ProductionConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the default setup of the comparison with PostgreSQL with the production
 * checklist.
 */
class ProductionConfigurationTests {

	private static final Path CHECKLIST = Path.of("../../docs/production.md");

	private final ReplicatedOptions options = ReplicatedOptions.of(new Arguments(ReplicatedOptions.USAGE, List.of()));

	private final Setup setup = this.options.setups().get(0);

	@Test
	void applicationsRunIt(@TempDir Path directory) throws IOException {
		List<String> nodes = NodeProcess.addresses().subList(0, this.setup.servers());
		Map<String, String> settings = this.setup.nodeSettings(this.options.nodeSettings(), directory);
		assertThat(ProductionConfiguration.comparable(this.setup.properties(nodes, 0, directory, settings)))
			.isEqualTo(ProductionConfiguration.read(CHECKLIST));
	}

	@Test
	void clientsWithoutSpringRunIt() {
		String url = Database.url("127.0.0.1:9001") + this.setup.urlKeys();
		assertThat(Setup.secretFor(url)).isNotNull().isEqualTo(this.setup.secret());
	}

}
