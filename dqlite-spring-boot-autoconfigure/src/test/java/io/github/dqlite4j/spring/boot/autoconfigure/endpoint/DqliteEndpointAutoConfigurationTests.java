package io.github.dqlite4j.spring.boot.autoconfigure.endpoint;

import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Instant;
import java.util.List;

import io.github.dqlite4j.client.internal.Build;
import io.github.dqlite4j.client.tls.KeyMaterial;
import io.github.dqlite4j.client.tls.Password;
import io.github.dqlite4j.client.tls.RenewableSslContext;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.backup.DqliteBackupAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.DqliteClusterAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.endpoint.DqliteEndpoint.CertificateDescriptor;
import io.github.dqlite4j.spring.boot.autoconfigure.endpoint.DqliteEndpoint.ClusterDescriptor;
import io.github.dqlite4j.spring.boot.autoconfigure.endpoint.DqliteEndpoint.NodeDescriptor;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.EarlierEngineProxy;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TestCertificates;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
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
			this.contextRunner.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class))
				.withPropertyValues("spring.datasource.url=jdbc:dqlite://" + node.address() + "/orders")
				.run((context) -> {
					ClusterDescriptor cluster = context.getBean(DqliteEndpoint.class).cluster();
					assertThat(cluster.database()).isEqualTo("orders");
					assertThat(cluster.leader()).isEqualTo(node.address());
					assertThat(cluster.sqliteVersion()).startsWith("3.");
					assertThat(cluster.driverVersion()).isNotBlank();
					assertThat(cluster.buildCommit()).isEqualTo(Build.commit());
					assertThat(cluster.problem()).isNull();
					DqliteEndpoint endpoint = context.getBean(DqliteEndpoint.class);
					Awaiting.until("the member is checked",
							() -> endpoint.cluster()
								.nodes()
								.equals(List.of(new NodeDescriptor(node.id(), node.address(), "voter", true, "ok"))));
					assertThat(endpoint.cluster().warning()).isNull();
					assertThat(cluster.backup()).isNull();
					assertThat(cluster.certificate()).isNull();
				});
		}
	}

	@Test
	void showsTheNewestBackup(@TempDir Path directory) {
		Instant start = Instant.now().minusSeconds(1);
		this.contextRunner.withConfiguration(AutoConfigurations.of(DqliteBackupAutoConfiguration.class))
			.withPropertyValues("spring.datasource.dqlite.node.data-dir=" + directory.resolve("data"),
					"spring.datasource.dqlite.backup.directory=" + directory.resolve("backups"),
					"spring.datasource.dqlite.backup.schedule=1s")
			.run((context) -> {
				DqliteEndpoint endpoint = context.getBean(DqliteEndpoint.class);
				Awaiting.until("there is a leader", () -> endpoint.cluster().leader() != null);
				Sql.execute("jdbc:dqlite://" + endpoint.cluster().leader() + "/app", "CREATE TABLE note (text TEXT)");
				Awaiting.until("there is a backup", () -> endpoint.cluster().backup().newest() != null);
				assertThat(Instant.parse(endpoint.cluster().backup().newest())).isBetween(start, Instant.now());
			});
	}

	@Test
	void findsTheFirstCertificateToExpire(@TempDir Path directory) throws Exception {
		TestCertificates made = new TestCertificates(directory).authority("root")
			.issue("old", "root", "expired")
			.issue("late", "root", "early");
		CertificateDescriptor own = CertificateDescriptor
			.firstToExpire(TlsOptions.of(made.cert("root"), made.cert("old"), made.key("old")));
		assertThat(own.subject()).isEqualTo("CN=old");
		assertThat(Instant.parse(own.expires())).isBefore(Instant.now());
		assertThat(CertificateDescriptor
			.firstToExpire(TlsOptions.of(made.cert("old"), made.cert("late"), made.key("late")))).isEqualTo(own);
		assertThat(CertificateDescriptor.firstToExpire(TlsOptions.builder()
			.keyStore(made.store())
			.keyStorePassword(new Password(new String(made.password())))
			.build())).isEqualTo(own);
		X509Certificate old = (X509Certificate) made.keys().getCertificate("old");
		KeyMaterial bundle = new KeyMaterial((PrivateKey) made.keys().getKey("old", made.password()), List.of(old),
				List.of());
		assertThat(CertificateDescriptor.firstToExpire(TlsOptions.of(new RenewableSslContext(bundle)))).isEqualTo(own);
		assertThat(CertificateDescriptor.firstToExpire(TlsOptions.builder().rootCert(directory.resolve("none")).build())
			.problem()).contains("none");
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
					assertThat(listed.lock()).isEqualTo("rows");
					assertThat(listed.ageMillis()).isGreaterThanOrEqualTo(listed.lockMillis());
					assertThat(listed.statement()).isEqualTo("INSERT INTO account VALUES (?)");
				});
			});
		}
	}

	@Test
	void saysThatAnotherEngineCannotListConnections(@TempDir Path directory) throws Exception {
		String listen = FreePort.address();
		try (EarlierEngineProxy earlier = new EarlierEngineProxy(listen);
				DqliteNode node = DqliteNode.builder(directory).address(earlier.address()).bind(listen).start()) {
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
