package io.github.dqlite4j.spring.boot.autoconfigure.endpoint;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.DqliteClusterAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.endpoint.DqliteEndpoint.ClusterDescriptor;
import io.github.dqlite4j.spring.boot.autoconfigure.endpoint.DqliteEndpoint.NodeDescriptor;
import io.github.dqlite4j.testing.EarlierEngineProxy;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DqliteEndpointAutoConfiguration}, on the real engine.
 */
class DqliteEndpointAutoConfigurationTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withPropertyValues("management.endpoints.web.exposure.include=dqlite")
		.withConfiguration(AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class,
				DqliteClusterAutoConfiguration.class, DqliteEndpointAutoConfiguration.class));

	@Test
	void showsLeaderAndMembers(@TempDir Path directory) throws Exception {
		try (DqliteNode node = DqliteNode.builder(directory).start()) {
			this.contextRunner.withPropertyValues("spring.datasource.url=jdbc:dqlite://" + node.address() + "/orders")
				.run((context) -> {
					ClusterDescriptor cluster = context.getBean(DqliteEndpoint.class).cluster();
					assertThat(cluster.database()).isEqualTo("orders");
					assertThat(cluster.leader()).isEqualTo(node.address());
					assertThat(cluster.sqliteVersion()).startsWith("3.");
					assertThat(cluster.driverVersion()).isNotBlank();
					assertThat(cluster.nodes())
						.containsExactly(new NodeDescriptor(node.id(), node.address(), "voter", true));
					assertThat(cluster.problem()).isNull();
				});
		}
	}

	@Test
	void listsConnectionsWithoutTheirValues(@TempDir Path directory) throws Exception {
		try (DqliteNode node = DqliteNode.builder(directory).start();
				Connection holder = DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/orders")) {
			Sql.execute(holder, "CREATE TABLE account (pin TEXT)");
			holder.setAutoCommit(false);
			Sql.execute(holder, "INSERT INTO account VALUES ('secret')");
			this.contextRunner.withPropertyValues("spring.datasource.dqlite.nodes=" + node.address()).run((context) -> {
				ClusterDescriptor cluster = context.getBean(DqliteEndpoint.class).cluster();
				assertThat(cluster.connectionsProblem()).isNull();
				assertThat(cluster.connections()).singleElement().satisfies((listed) -> {
					assertThat(listed.database()).isEqualTo("orders");
					assertThat(listed.state()).isEqualTo("idle in transaction");
					assertThat(listed.lock()).isEqualTo("write");
					assertThat(listed.ageMillis()).isGreaterThanOrEqualTo(listed.lockMillis());
					assertThat(listed.statement()).isEqualTo("INSERT INTO account VALUES (?)");
				});
			});
		}
	}

	@Test
	void saysThatAnotherEngineCannotListConnections(@TempDir Path directory) throws Exception {
		try (DqliteNode node = DqliteNode.builder(directory).start();
				EarlierEngineProxy earlier = new EarlierEngineProxy(node.address())) {
			this.contextRunner.withPropertyValues("spring.datasource.dqlite.nodes=" + earlier.address())
				.run((context) -> {
					ClusterDescriptor cluster = context.getBean(DqliteEndpoint.class).cluster();
					assertThat(cluster.leader()).isEqualTo(node.address());
					assertThat(cluster.problem()).isNull();
					assertThat(cluster.connections()).isNull();
					assertThat(cluster.connectionsProblem()).contains("can't list or end connections");
				});
		}
	}

	@Test
	void showsTheProblemIfTheClusterDoesNotRespond() throws Exception {
		String address = FreePort.address();
		this.contextRunner.withPropertyValues("spring.datasource.dqlite.nodes=" + address).run((context) -> {
			ClusterDescriptor cluster = context.getBean(DqliteEndpoint.class).cluster();
			assertThat(cluster.leader()).isNull();
			assertThat(cluster.nodes()).isEmpty();
			assertThat(cluster.problem()).contains(address);
		});
	}

	@Test
	void isAbsentUnlessExposed() {
		this.contextRunner
			.withPropertyValues("spring.datasource.dqlite.nodes=10.0.0.1", "management.endpoints.web.exposure.include=")
			.run((context) -> assertThat(context).doesNotHaveBean(DqliteEndpoint.class));
	}

	@Test
	void backsOffForAnotherDatabase() {
		this.contextRunner.withPropertyValues("spring.datasource.url=jdbc:h2:mem:test")
			.run((context) -> assertThat(context).doesNotHaveBean(DqliteEndpoint.class));
	}

	@Test
	void backsOffWithoutActuator() {
		this.contextRunner.withPropertyValues("spring.datasource.dqlite.nodes=10.0.0.1")
			.withClassLoader(new FilteredClassLoader(Endpoint.class))
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean("dqliteEndpoint"));
	}

}
