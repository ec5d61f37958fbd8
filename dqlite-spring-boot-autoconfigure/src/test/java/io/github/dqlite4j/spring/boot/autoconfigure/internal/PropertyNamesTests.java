package io.github.dqlite4j.spring.boot.autoconfigure.internal;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteProperties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PropertyNames}.
 */
class PropertyNamesTests {

	private final PropertyNames names = PropertyNames.of("p", DqliteProperties.class);

	@Test
	void containsPropertiesOfNestedClasses() {
		assertThat(this.names.all()).contains("p.nodes", "p.busy-timeout", "p.node.data-dir")
			.doesNotContain("p.node", "p.class", "p.node.class");
	}

	@ParameterizedTest
	@CsvSource({ "databse, p.database", "node.adress, p.node.address", "address, p.node.address",
			"bussy-timeout, p.busy-timeout", "node.database, p.database", "nodse, p.nodes", "NODE, p.nodes",
			"node.data-dri, p.node.data-dir", "conection-timeout, p.connect-timeout", "DATA_DIR, p.node.data-dir",
			"NODE_DATA_DIRECTORY, p.node.data-dir", "BACKUP_DIR, p.backup.directory", "NODE_JION, p.node.join",
			"NODES_JOIN_0_, p.node.join", "NODE_PEERS, p.node.join", "JOIN_TIMEOUT, p.node.join-timeout",
			"NODE_JOIN_TIMOUT, p.node.join-timeout", "NODE_SSL_BUNDEL, p.node.ssl.bundle", "SSL_BUNDEL, p.ssl.bundle",
			"URL, spring.datasource.url" })
	void findsTheMostSimilarName(String misspelt, String nearest) {
		assertThat(this.names.nearest(misspelt)).contains(nearest);
	}

	@ParameterizedTest
	@ValueSource(strings = { "kubernetes", "node.kubernetes", "MODE", "NODE_ID", "NODE_NAME", "PORT", "PASSWORD", "" })
	void findsNothingIfAllNamesAreTooDifferent(String name) {
		assertThat(this.names.nearest(name)).isEmpty();
	}

}
