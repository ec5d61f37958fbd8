package io.github.dqlite4j.reactive;

import java.io.IOException;
import java.nio.file.Path;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.ReaderId;
import io.github.dqlite4j.client.internal.ReaderTable;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.r2dbc.DqliteR2dbcAutoConfiguration;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TestCertificates;
import io.r2dbc.pool.ConnectionPool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.flyway.autoconfigure.FlywayConnectionDetails;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.liquibase.autoconfigure.LiquibaseAutoConfiguration;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcProperties;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionManagerCustomizationAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.TransientDataAccessException;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.reactive.TransactionalOperator;

import static io.github.dqlite4j.reactive.ApplicationTests.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for the ways to name the database.
 */
@Tag("slow")
class ConfigurationTests {

	private static final String PREFIX = "spring.datasource.dqlite.";

	private final ApplicationContextRunner plain = new ApplicationContextRunner().withConfiguration(
			AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class, DqliteR2dbcAutoConfiguration.class,
					R2dbcAutoConfiguration.class, DataSourceAutoConfiguration.class, SslAutoConfiguration.class));

	private final ApplicationContextRunner flyway = this.plain
		.withConfiguration(AutoConfigurations.of(FlywayAutoConfiguration.class));

	private final String url = SharedNode.createDatabase();

	@ParameterizedTest
	@CsvSource({ "spring.datasource.url, jdbc:, ''", "spring.r2dbc.url, r2dbc:, ?lockWaitTimeout=PT1M",
			"spring.r2dbc.url, r2dbc:pool:, ?maxSize=12&statementTimeout=PT5M" })
	void urlNamesTheClusterForMigrationsAndQueries(String property, String scheme, String query) {
		this.flyway.withBean(EarlyReader.class)
			.withPropertyValues(property + "=" + this.url.replace("jdbc:", scheme) + query)
			.run((context) -> {
				assertThat(context).hasSingleBean(ConnectionPool.class).doesNotHaveBean("dqliteEmbeddedNode");
				assertThat(Sql.number(this.url, "select count(*) from product")).isZero();
				assertThatExceptionOfType(DataIntegrityViolationException.class)
					.isThrownBy(() -> value(context, "select 1 / 0"));
				assertThat(context.getBean(ConnectionPool.class).getMetrics().orElseThrow().getMaxAllocatedSize())
					.isEqualTo(query.contains("maxSize") ? 12 : 10);
			});
	}

	@Test
	void propertiesOfR2dbcAreAdded() {
		this.plain
			.withPropertyValues("spring.datasource.url=" + this.url, "spring.r2dbc.properties.lockWaitTimeout=PT7S")
			.run((context) -> assertThat(value(context, "pragma busy_timeout")).isEqualTo(7000L));
	}

	@Test
	void theSparePoolTakesThePropertiesThatBootTakes() {
		this.plain.withBean("properties", R2dbcProperties.class)
			.withPropertyValues("spring.datasource.url=" + this.url)
			.run((context) -> {
				assertThat(value(context, "select 'up'")).isEqualTo("up");
				assertThat(context.getBean(ConnectionPool.class)).isNotExactlyInstanceOf(ConnectionPool.class);
			});
	}

	@Test
	void versionsWorkInSql() {
		this.plain.withPropertyValues("spring.r2dbc.url=" + this.url.replace("jdbc:", "r2dbc:") + "?versions=true")
			.run((context) -> {
				DatabaseClient client = context.getBean(DatabaseClient.class);
				await(client.sql("create table note (id integer primary key)").then());
				await(client.sql("call dolt_commit('-Am', :message)").bind("message", "Add notes").then());
				assertThat(value(context, "select count(*) from dolt_log where message = 'Add notes'")).isEqualTo(1L);
			});
	}

	@Test
	void liquibaseMigrates() {
		this.plain.withConfiguration(AutoConfigurations.of(LiquibaseAutoConfiguration.class))
			.withPropertyValues("spring.datasource.url=" + this.url, "spring.liquibase.analytics-enabled=false")
			.run((context) -> assertThat(value(context, "select count(*) from changed")).isEqualTo(1L));
	}

	@Test
	void urlOfFlywayIsKept() {
		String other = SharedNode.createDatabase();
		this.flyway.withPropertyValues("spring.datasource.url=" + this.url, "spring.flyway.url=" + other)
			.run((context) -> {
				assertThat(value(context, "select count(*) from sqlite_schema")).isEqualTo(0L);
				assertThat(Sql.number(other, "select count(*) from product")).isZero();
			});
	}

	@Test
	void sslBundleOfTheNodeServesMigrationsAndQueries(@TempDir Path directory) throws Exception {
		TestCertificates certificates = new TestCertificates(directory).authority("ca")
			.issue("node", "ca", "ip:127.0.0.1");
		String bundle = "spring.ssl.bundle.pem.node.";
		this.flyway
			.withPropertyValues(bundle + "keystore.certificate=file:" + certificates.cert("node"),
					bundle + "keystore.private-key=file:" + certificates.key("node"),
					bundle + "truststore.certificate=file:" + certificates.cert("ca"), PREFIX + "node.ssl.bundle=node",
					PREFIX + "node.address=" + FreePort.address(), PREFIX + "node.disk-reserve=0",
					PREFIX + "node.data-dir=" + directory.resolve("data"))
			.run((context) -> assertThat(value(context, "select count(*) from product")).isEqualTo(0L));
	}

	@Test
	void secretOrTokenInTheUrlServesMigrationsAndQueries(@TempDir Path directory) throws Exception {
		ClusterSecret secret = ClusterSecret.generate();
		try (DqliteNode node = DqliteNode.builder(directory).diskReserve(0).tls(secret.forNode(null)).start()) {
			String property = "spring.r2dbc.url=r2dbc:dqlite://any:%s@" + node.address() + "/app";
			this.flyway.withPropertyValues(property.formatted(secret.text()))
				.run((context) -> assertThat(value(context, "select count(*) from product")).isEqualTo(0L));
			this.flyway
				.withPropertyValues("spring.r2dbc.url=r2dbc:dqlite://" + node.address() + "/app",
						"DQLITE_SECRET=" + secret.text())
				.run((context) -> assertThat(value(context, "select count(*) from product")).isEqualTo(0L));
			ClientTls tls = new ClientTls(secret.forClient(null));
			ReaderId reader = ReaderId.random("ann");
			new ClusterAdministration(NodeAddress.parseList(node.address()), Awaiting.DEADLINE, tls)
				.readersAfter(ReaderTable.add(reader));
			this.plain.withPropertyValues(property.formatted(tls.tokenOf(reader))).run((context) -> {
				assertThat(value(context, "select count(*) from product")).isEqualTo(0L);
				assertThatThrownBy(() -> value(context, "delete from product"))
					.hasStackTraceContaining("the reader ann can only query");
			});
		}
	}

	@Test
	void urlOfAnotherDatabaseIsLeftToBoot() {
		String other = SharedNode.createDatabase();
		this.plain
			.withPropertyValues("spring.datasource.url=" + this.url,
					"spring.r2dbc.url=" + other.replace("jdbc:", "r2dbc:"))
			.run((context) -> {
				assertThat(context).doesNotHaveBean(FlywayConnectionDetails.class);
				await(context.getBean(DatabaseClient.class).sql("create table other (id integer)").then());
				assertThat(Sql.number(other, "select count(*) from other")).isZero();
			});
	}

	@Test
	void transactionThatFindsNoLeaderCanBeRepeated() throws IOException {
		this.plain
			.withConfiguration(AutoConfigurations.of(R2dbcTransactionManagerAutoConfiguration.class,
					TransactionAutoConfiguration.class, TransactionManagerCustomizationAutoConfiguration.class))
			.withPropertyValues(PREFIX + "nodes=" + FreePort.address(), PREFIX + "leader-timeout=1ms")
			.run((context) -> assertThatThrownBy(
					() -> await(context.getBean(TransactionalOperator.class).transactional(Mono.empty())))
				.hasCauseInstanceOf(TransientDataAccessException.class));
	}

	private static Object value(ApplicationContext context, String sql) {
		return await(context.getBean(DatabaseClient.class).sql(sql).map((row) -> row.get(0)).one());
	}

	/**
	 * Is created before Boot's beans.
	 */
	static class EarlyReader {

		EarlyReader(DatabaseClient client) {
			await(client.sql("select count(*) from product").then());
		}

	}

}
