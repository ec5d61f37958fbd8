package io.github.dqlite4j.reactive;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.events.ClusterEvents;
import io.github.dqlite4j.spring.boot.autoconfigure.events.DqliteEventsAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.events.ImportClusterEvents;
import io.github.dqlite4j.spring.boot.autoconfigure.events.ReactiveClusterEvents;
import io.github.dqlite4j.spring.boot.autoconfigure.r2dbc.DqliteR2dbcAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.DqliteVersionsAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.ReactiveVersionsTemplate;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.SharedNode;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for events in an application without a data source or an embedded node.
 */
@Tag("slow")
class EventsTests {

	private static final Mono<Void> FAILURE = Mono.error(ArithmeticException::new);

	private final ConnectionFactory second = ConnectionFactories
		.get(SharedNode.createDatabase().replace("jdbc:", "r2dbc:"));

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class,
				DqliteR2dbcAutoConfiguration.class, DqliteVersionsAutoConfiguration.class,
				DqliteEventsAutoConfiguration.class, R2dbcAutoConfiguration.class, DataSourceAutoConfiguration.class,
				R2dbcTransactionManagerAutoConfiguration.class, TransactionAutoConfiguration.class))
		.withUserConfiguration(Notes.class)
		.withPropertyValues("spring.datasource.url=" + SharedNode.createDatabase(),
				"spring.datasource.dqlite.versions.enabled=true");

	private ApplicationContext context;

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void eventsFollowTheirTransaction(boolean readOnly) {
		DefaultTransactionDefinition definition = new DefaultTransactionDefinition();
		definition.setReadOnly(readOnly);
		assertThat(received(() -> Flux.concat(publish("alone"), rolledBack(definition),
				transaction(definition, publish("inside").then(publishInCallbacks())))))
			.containsExactly("alone", "inside", "after commit", "after completion");
	}

	@Test
	void innerTransactionsCommitFirstAndSavepointsUndo() {
		assertThat(received(() -> transaction(TransactionDefinition.withDefaults(),
				publish("outer")
					.then(rolledBack(new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_NESTED)))
					.then(transaction(new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW),
							publish("inner")))
					.then(transaction(new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_NOT_SUPPORTED),
							publish("suspended"))))))
			.containsExactly("inner", "suspended", "outer");
	}

	@Test
	void branchPublishesAfterItsCommit() {
		TransactionDefinition plain = TransactionDefinition.withDefaults();
		assertThat(received(() -> client().sql("call dolt_branch('draft')")
			.then()
			.then(this.context.getBean(ReactiveVersionsTemplate.class)
				.on("draft", publish("alone").then(rolledBack(plain)).then(transaction(plain, publish("draft")))))))
			.containsExactly("alone", "draft");
	}

	@Test
	void eventsFollowATransactionOfASecondDatabase() {
		TransactionDefinition plain = TransactionDefinition.withDefaults();
		TransactionDefinition separate = new DefaultTransactionDefinition(
				TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		assertThat(received(() -> Flux.concat(
				transaction(plain,
						publish("before").then(undone(inSecond(publish("rolled back").then(FAILURE))))
							.then(publish("after"))),
				undone(transaction(plain, publish("rolled back").then(inSecond(publish("second"))).then(FAILURE))),
				undone(transaction(plain,
						inSecond(transaction(separate, publish("third")).then(publish("resumed"))).then(FAILURE))))))
			.containsExactly("before", "after", "second", "third", "resumed");
	}

	/**
	 * Only an event that is in the transaction is undone with a savepoint.
	 */
	@Test
	void transactionHoldsItsEventsBesideASecondDatabase() {
		TransactionDefinition plain = TransactionDefinition.withDefaults();
		TransactionDefinition nested = new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_NESTED);
		assertThat(received(() -> Flux.concat(
				undone(inSecond(transaction(plain, rolledBack(nested).then(publish("inner"))).then(FAILURE))),
				transaction(plain,
						DatabaseClient.create(this.second).sql("select 1").then().then(rolledBack(nested))))))
			.containsExactly("inner");
	}

	@Test
	void eventWaitsForAnOuterTransactionThatCannotStepAside() {
		assertThat(received(() -> client().sql("create table former (n int)")
			.then()
			.then(undone(transaction(TransactionDefinition.withDefaults(),
					client().sql("drop table former").then().then(inSecond(publish("second"))).then(FAILURE))))
			.then(Mono
				.fromRunnable(() -> Awaiting.until("the event arrives",
						() -> this.context.getBean(Notes.class).received.contains("second")))
				.subscribeOn(Schedulers.boundedElastic())
				.then())))
			.containsExactly("second");
	}

	@Test
	void publishingOutsideATransactionNeedsNoConnectionOfThePool() {
		this.runner.withPropertyValues("spring.r2dbc.pool.initial-size=1", "spring.r2dbc.pool.max-size=1")
			.run((publisher) -> {
				this.context = publisher;
				ApplicationTests.await(client().inConnection((held) -> publish("alone")));
				Awaiting.until("the event arrives", () -> publisher.getBean(Notes.class).received.contains("alone"));
				assertThat(publisher.getBean(Notes.class).received).containsExactly("alone");
			});
	}

	private Mono<Void> inSecond(Mono<Void> work) {
		return TransactionalOperator.create(new R2dbcTransactionManager(this.second)).transactional(work);
	}

	private static Mono<Void> undone(Mono<Void> failing) {
		return failing.onErrorComplete(ArithmeticException.class);
	}

	/**
	 * Return what another instance gets.
	 */
	private List<String> received(Supplier<Publisher<Void>> work) {
		List<String> texts = new ArrayList<>();
		this.runner.run((other) -> {
			this.context = other;
			Awaiting.until("the log is read", () -> ApplicationTests
				.await(client().sql("select token from vc_dqlite_event").fetch().all()) != null);
			this.runner.run((publisher) -> {
				// it could not join a transaction
				assertThat(publisher).doesNotHaveBean(ClusterEvents.class);
				this.context = publisher;
				ApplicationTests.await(Flux.concat(work.get(), publish("end")));
			});
			Queue<String> received = other.getBean(Notes.class).received;
			Awaiting.until("the last event arrives", () -> received.remove("end"));
			texts.addAll(received);
		});
		return texts;
	}

	private DatabaseClient client() {
		return DatabaseClient.create(this.context.getBean(ConnectionFactory.class));
	}

	private Mono<Void> publish(String text) {
		return this.context.getBean(ReactiveClusterEvents.class).publish(new Note(text));
	}

	private Mono<Void> transaction(TransactionDefinition definition, Mono<Void> work) {
		return TransactionalOperator.create(this.context.getBean(ReactiveTransactionManager.class), definition)
			.transactional(work);
	}

	private Mono<Void> rolledBack(TransactionDefinition definition) {
		return undone(transaction(definition, publish("rolled back").then(FAILURE)));
	}

	private Mono<Void> publishInCallbacks() {
		TransactionSynchronization callbacks = new TransactionSynchronization() {

			@Override
			public Mono<Void> afterCommit() {
				return publish("after commit");
			}

			@Override
			public Mono<Void> afterCompletion(int status) {
				return publish("after completion");
			}

		};
		return TransactionSynchronizationManager.forCurrentTransaction()
			.doOnNext((manager) -> manager.registerSynchronization(callbacks))
			.then();
	}

	record Note(String text) {
	}

	@ImportClusterEvents(Note.class)
	static class Notes {

		final Queue<String> received = new ConcurrentLinkedQueue<>();

		@EventListener
		void note(Note note) {
			this.received.add(note.text());
		}

	}

}
