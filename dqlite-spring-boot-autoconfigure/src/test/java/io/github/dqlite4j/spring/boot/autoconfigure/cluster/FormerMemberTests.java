package io.github.dqlite4j.spring.boot.autoconfigure.cluster;

import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;

import javax.sql.DataSource;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An address to join belongs to a node that has founded a cluster of its own.
 */
class FormerMemberTests {

	@TempDir
	private Path directory;

	@Test
	void applicationStaysWithTheClusterOfItsNode() throws Exception {
		try (DqliteNode own = start("own"); DqliteNode former = start("former")) {
			ApplicationContextRunner instance = new ApplicationContextRunner()
				.withConfiguration(AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class,
						DataSourceAutoConfiguration.class))
				.withPropertyValues("spring.datasource.dqlite.node.data-dir=" + this.directory.resolve("instance"),
						"spring.datasource.dqlite.node.address=" + FreePort.address(),
						"spring.datasource.dqlite.database=app");
			assertUsesOwnCluster(instance, own.address());
			// each order has its own URL, so that nothing is known from the previous one
			assertUsesOwnCluster(instance, former.address() + "," + own.address());
			assertUsesOwnCluster(instance, own.address() + "," + former.address());
		}
	}

	private DqliteNode start(String name) throws Exception {
		DqliteNode node = DqliteNode.builder(this.directory.resolve(name)).address(FreePort.address()).start();
		Sql.execute("jdbc:dqlite://" + node.address() + "/app", "CREATE TABLE t AS SELECT '" + name + "' AS name");
		return node;
	}

	private static void assertUsesOwnCluster(ApplicationContextRunner instance, String join) {
		instance.withPropertyValues("spring.datasource.dqlite.node.join=" + join).run((context) -> {
			try (Connection connection = context.getBean(DataSource.class).getConnection()) {
				assertThat(Sql.rows(connection, "SELECT name FROM t")).isEqualTo(List.of("own"));
			}
		});
	}

}
