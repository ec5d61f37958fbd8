package io.github.dqlite4j.spring.boot.autoconfigure.container;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import io.github.dqlite4j.testing.CuttingProxy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.docker.compose.core.ConnectionPorts;
import org.springframework.boot.docker.compose.core.RunningService;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.testcontainers.containers.GenericContainer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for connections to a node in a container. There is no container: the node runs
 * here, behind another port.
 */
@JdbcTest(properties = "spring.flyway.enabled=false")
@ContextConfiguration(classes = ServiceConnectionTests.class)
@DirtiesContext
@Tag("slow")
class ServiceConnectionTests {

	static final ClusterSecret secret = ClusterSecret.generate();

	@ServiceConnection
	static final GenericContainer<?> container = mock(GenericContainer.class);

	static {
		given(container.getDockerImageName()).willReturn("dqlite4j/dqlite:0.1.0");
		given(container.getEnvMap()).willReturn(Map.of("DQLITE_SECRET", secret.text()));
		given(container.isRunning()).willReturn(true);
		given(container.getHost()).willReturn("127.0.0.1");
	}

	@TempDir
	static Path directory;

	static DqliteNode node;

	static CuttingProxy port;

	@BeforeAll
	static void start() throws IOException {
		node = DqliteNode.builder(directory).tls(secret.forNode(null)).start();
		port = new CuttingProxy(node.address());
		given(container.getMappedPort(9001)).willReturn(NodeAddress.parse(port.address()).port());
	}

	@AfterAll
	static void stop() throws IOException {
		port.close();
		node.close();
	}

	@Test
	void testcontainersProvidesTheDatabase(@Autowired HikariDataSource dataSource, @Autowired JdbcClient jdbc) {
		assertThat(dataSource.getJdbcUrl()).startsWith("jdbc:dqlite://" + port.address() + "/app");
		assertThat(jdbc.sql("SELECT 6 * 7").query(Integer.class).single()).isEqualTo(42);
	}

	@Test
	@SuppressWarnings("removal")
	void dockerComposeProvidesTheDatabase() {
		RunningService service = mock(RunningService.class);
		ConnectionPorts ports = mock(ConnectionPorts.class);
		given(service.labels()).willReturn(Map.of());
		given(service.env()).willReturn(Map.of("DQLITE_SECRET", secret.text()));
		given(service.host()).willReturn("127.0.0.1");
		given(service.ports()).willReturn(ports);
		given(ports.get(9001)).willReturn(30001);
		DqliteConnectionDetails details = new DqliteDockerComposeConnectionDetailsFactory.DqliteDockerComposeConnectionDetails(
				service);
		assertThat(details.getJdbcUrl()).startsWith("jdbc:dqlite://127.0.0.1:30001/app");
		assertThat(details.getConnectionOptions().tls()).isEqualTo(secret.forClient(null));
	}

}
