package io.github.dqlite4j.reactive;

import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import io.github.dqlite4j.spring.boot.autoconfigure.versions.BranchMergedEvent;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.ReactiveVersionsTemplate;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.VersionCommittedEvent;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.versions.MergeConflictException;
import io.github.dqlite4j.versions.MergeOptions;
import io.github.dqlite4j.versions.Versions;
import io.r2dbc.pool.ConnectionPool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;

import static io.github.dqlite4j.reactive.ApplicationTests.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link ReactiveVersionsTemplate} with a reactive repository.
 */
@Tag("slow")
@DirtiesContext
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.NONE,
		properties = { "spring.datasource.dqlite.versions.enabled=true", "spring.liquibase.enabled=false" })
class ReactiveVersionsTemplateTests {

	private final List<Object> events = new CopyOnWriteArrayList<>();

	private final String branch = "b" + UUID.randomUUID();

	@Autowired
	private ReactiveVersionsTemplate versions;

	@Autowired
	private ProductRepository products;

	@Autowired
	private TransactionalOperator transactions;

	@Autowired
	private ConnectionPool pool;

	@DynamicPropertySource
	static void database(DynamicPropertyRegistry properties) {
		String url = SharedNode.createDatabase();
		properties.add("spring.datasource.url", () -> url);
	}

	@BeforeEach
	void createBranch(@Autowired ConfigurableApplicationContext context) {
		await(this.products.deleteAll().then(save("tea")).then(this.versions.commit("Tea")));
		await(this.versions.execute((all) -> {
			all.createBranch(this.branch, "HEAD");
			return true;
		}));
		context.addApplicationListener(ApplicationListener.forPayload(this.events::add));
	}

	@Test
	void repositoriesFollowTheBranchAndThePast() {
		await(this.versions.on(this.branch,
				save("rum").then(this.versions.commit("Rum")).as(this.transactions::transactional)));
		assertThat(await(this.versions.onMany(this.branch, names()).collectList())).containsExactly("rum", "tea");
		assertThat(await(this.versions.on(this.branch, this.versions.at("HEAD", this.products.count())))).isEqualTo(2);
		assertThat(await(this.versions.onMany(this.branch, names()).then(this.products.count()))).isOne();
		await(this.versions.merge(this.branch, MergeOptions.DEFAULT));
		assertThat(await(names().collectList())).containsExactly("rum", "tea");
		assertThat(await(this.versions.atMany("HEAD~1", names()).collectList())).containsExactly("tea");
		assertThatThrownBy(() -> await(this.versions.at("HEAD~1", save("gin")))).hasStackTraceContaining("read-only");
		assertThatThrownBy(() -> await(this.versions.on("missing", save("gin")))).hasStackTraceContaining("'missing'");
		assertThat(this.events).filteredOn((event) -> event instanceof Record)
			.hasExactlyElementsOfTypes(VersionCommittedEvent.class, BranchMergedEvent.class);
	}

	@Test
	void commitIsAPartOfTheTransaction() {
		await(this.transactions
			.execute((status) -> save("rum").then(this.versions.commit("Rum"))
				.doOnNext((commit) -> status.setRollbackOnly()))
			.single());
		assertThat(await(this.versions.execute(Versions::log)).get(0).message()).isEqualTo("Tea");
		assertThat(await(this.versions.commit("Nothing").hasElement())).isFalse();
		assertThat(this.events).noneMatch(VersionCommittedEvent.class::isInstance);
	}

	@Test
	void transactionCanNeitherChangeItsBranchNorMergeAfterAWrite() {
		assertThatThrownBy(() -> await(this.versions.on(this.branch, save("rum")).as(this.transactions::transactional)))
			.hasMessageContaining("before the transaction begins");
		await(this.versions.on(this.branch, save("rum").then(this.versions.commit("Rum"))));
		assertThatThrownBy(() -> await(save("gin").then(this.versions.merge(this.branch, MergeOptions.DEFAULT))
			.as(this.transactions::transactional))).hasMessageContaining("transaction");
		assertThat(await(names().collectList())).containsExactly("tea");
	}

	@Test
	void innerTransactionStaysOnTheBranch() {
		TransactionalOperator inner = TransactionalOperator.create(new R2dbcTransactionManager(this.pool),
				new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW));
		await(this.versions.on(this.branch,
				save("rum").then(inner.transactional(save("gin"))).as(this.transactions::transactional)));
		assertThat(await(this.versions.onMany(this.branch, names()).collectList())).containsExactly("gin", "rum",
				"tea");
		assertThat(await(this.products.count())).isOne();
	}

	@Test
	void conflictIsTheCauseOfTheError() {
		await(this.versions.on(this.branch, this.products.deleteAll().then(this.versions.commit("None"))));
		await(this.products.findAll().single().flatMap((tea) -> this.products.save(tea.raisedBy(BigDecimal.ONE))));
		assertThatThrownBy(() -> await(this.versions.merge(this.branch, MergeOptions.DEFAULT)))
			.isInstanceOf(DataIntegrityViolationException.class)
			.hasCauseInstanceOf(MergeConflictException.class);
	}

	@Test
	void authorIsTheUserOfTheSubscriber() {
		Context ada = ReactiveSecurityContextHolder
			.withAuthentication(new TestingAuthenticationToken("ada", "", "EDITOR"));
		assertThat(await(save("rum").then(this.versions.commit("Rum")).contextWrite(ada)).author().name())
			.isEqualTo("ada");
		assertThat(await(this.versions.author()).name()).isEqualTo("application");
	}

	private Mono<Product> save(String name) {
		return this.products.save(Product.of(name, "1"));
	}

	private Flux<String> names() {
		return this.products.findAll().map(Product::name).sort();
	}

}
