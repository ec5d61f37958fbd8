package io.github.dqlite4j.reactive;

import java.util.List;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.r2dbc.DqliteR2dbcAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.DqliteVersionsAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.VersionCommit;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.VersionsEndpoint;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.VersionsEndpoint.BranchDescriptor;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.VersionsTemplate;
import io.github.dqlite4j.testing.SharedNode;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.Option;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.liquibase.autoconfigure.LiquibaseAutoConfiguration;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcConnectionDetails;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;

import static io.github.dqlite4j.reactive.ApplicationTests.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for versions of the data in an application without a data source.
 */
@Tag("slow")
class VersionsTests {

	private static final String PREFIX = "spring.datasource.dqlite.versions.";

	private static final String INSERT = "insert into product (name, price, version) values ('tea', 1, 0)";

	private final ApplicationContextRunner plain = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class,
				DqliteR2dbcAutoConfiguration.class, DqliteVersionsAutoConfiguration.class, R2dbcAutoConfiguration.class,
				DataSourceAutoConfiguration.class, R2dbcTransactionManagerAutoConfiguration.class,
				TransactionAutoConfiguration.class, AopAutoConfiguration.class))
		.withPropertyValues("spring.datasource.url=" + SharedNode.createDatabase(), PREFIX + "enabled=true");

	private final ApplicationContextRunner flyway = this.plain
		.withConfiguration(AutoConfigurations.of(FlywayAutoConfiguration.class));

	@Test
	void applicationWithoutVersionsDropsNoTableThatHasThem() {
		this.flyway.run((context) -> assertThat(context).hasNotFailed());
		this.plain.withPropertyValues(PREFIX + "enabled=false")
			.run((context) -> assertThatThrownBy(
					() -> await(context.getBean(DatabaseClient.class).sql("drop table product cascade").then()))
				.hasStackTraceContaining(PREFIX + "enabled=true"));
	}

	@Test
	void migrationsAndTransactionsAreCommitted() {
		this.flyway.run((context) -> {
			DatabaseClient client = context.getBean(DatabaseClient.class);
			Mono<Void> commit = client.sql("call dolt_commit('-Am', :message)").bind("message", "Add tea").then();
			await(context.getBean(TransactionalOperator.class).transactional(client.sql(INSERT).then().then(commit)));
			assertThat(texts(context, "select message from dolt_log")).startsWith("Add tea",
					"Migrations up to V2 sample");
		});
	}

	@Test
	void changeSetsAreCommitted() {
		this.plain.withConfiguration(AutoConfigurations.of(LiquibaseAutoConfiguration.class))
			.withPropertyValues("spring.liquibase.analytics-enabled=false")
			.run((context) -> assertThat(texts(context, "select committer from dolt_log")).startsWith("Liquibase"));
	}

	@Test
	void branchHasConnectionsOfItsOwn() {
		this.flyway.run((context) -> {
			DatabaseClient client = context.getBean(DatabaseClient.class);
			await(client.sql("call dolt_branch('spring')").then());
			assertThatThrownBy(() -> await(client.sql("call dolt_checkout('spring')").then()))
				.hasMessageContaining("fixed to the branch 'main'");
			DatabaseClient spring = onBranch(context.getBean(R2dbcConnectionDetails.class), "spring");
			await(spring.sql(INSERT).then().then(spring.sql("call dolt_commit('-am', 'Add tea')").then()));
			assertThat(texts(context, "select name from product")).isEmpty();
			await(client.sql("call dolt_merge('spring')").then());
			assertThat(texts(context, "select name from product")).containsExactly("tea");
		});
	}

	@Test
	void firstInsertOnABranchStepsAside() {
		this.flyway.run((context) -> {
			await(context.getBean(DatabaseClient.class).sql("call dolt_branch('spring')").then());
			DatabaseClient spring = onBranch(context.getBean(R2dbcConnectionDetails.class), "spring");
			R2dbcTransactionManager transactions = new R2dbcTransactionManager(spring.getConnectionFactory());
			Mono<Void> inner = TransactionalOperator
				.create(transactions, new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW))
				.transactional(spring.sql(INSERT.replace("tea", "rum")).then());
			await(TransactionalOperator.create(transactions).transactional(spring.sql(INSERT).then().then(inner)));
			assertThat(await(
					spring.sql("select name from product order by id").mapValue(String.class).all().collectList()))
				.containsExactly("tea", "rum");
		});
	}

	private static DatabaseClient onBranch(R2dbcConnectionDetails details, String branch) {
		return DatabaseClient.create(ConnectionFactories
			.get(details.getConnectionFactoryOptions().mutate().option(Option.valueOf("branch"), branch).build()));
	}

	@Test
	void endpointListsTheBranches() {
		this.flyway
			.withPropertyValues("spring.jmx.enabled=true", "management.endpoints.jmx.exposure.include=dqliteversions")
			.run((context) -> {
				await(context.getBean(DatabaseClient.class).sql("call dolt_branch('spring')").then());
				assertThat(context.getBean(VersionsEndpoint.class).versions().branches())
					.extracting(BranchDescriptor::name)
					.containsExactly("main", "spring");
			});
	}

	@ParameterizedTest
	@ValueSource(strings = { "branch-header", "branch-parameter" })
	void branchOfARequestIsRefused(String key) {
		this.plain.withPropertyValues(PREFIX + key + "=Branch")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOf(DqliteConfigurationException.class)
				.hasMessageContainingAll(PREFIX + key + "=Branch", "R2DBC", "Remove the property"));
	}

	@Test
	void templateAndAnnotationAreRefused() {
		this.plain.withBean(Importer.class).run((context) -> {
			assertThatThrownBy(() -> context.getBean(VersionsTemplate.class)).rootCause()
				.hasMessageContainingAll("VersionsTemplate", "R2DBC", "dolt_commit");
			assertThatThrownBy(() -> context.getBean(Importer.class).run()).rootCause()
				.hasMessageContainingAll("@VersionCommit", "R2DBC", "dolt_commit");
		});
	}

	private static List<String> texts(ApplicationContext context, String sql) {
		return await(context.getBean(DatabaseClient.class)
			.sql(sql)
			.map((row) -> row.get(0, String.class))
			.all()
			.collectList());
	}

	static class Importer {

		@VersionCommit("Import")
		Mono<Void> run() {
			return Mono.empty();
		}

	}

}
