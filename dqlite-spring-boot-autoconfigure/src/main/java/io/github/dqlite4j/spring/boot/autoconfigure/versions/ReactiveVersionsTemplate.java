package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import java.sql.SQLException;

import io.github.dqlite4j.client.DataVersion;
import io.github.dqlite4j.r2dbc.internal.JdbcAccess;
import io.github.dqlite4j.spring.internal.versions.ConnectionFactoryRouting;
import io.github.dqlite4j.spring.internal.versions.ConnectionFactoryRouting.Selection;
import io.github.dqlite4j.spring.internal.versions.SelectedVersion;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.MergeOptions;
import io.github.dqlite4j.versions.MergeResult;
import io.github.dqlite4j.versions.Versions;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.Wrapped;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;

/**
 * The operations of {@link VersionsTemplate} for R2DBC, with the same events and
 * exceptions. They use the connection of the subscriber's transaction, if there is one.
 */
public class ReactiveVersionsTemplate {

	private final DatabaseClient client;

	private final TransactionalOperator transactions;

	private final Mono<Author> author;

	private final ApplicationEventPublisher publisher;

	/**
	 * Create a template.
	 * @param connectionFactory the connection factory of the application
	 * @param author provides the author for each subscriber
	 * @param publisher publishes the events
	 */
	public ReactiveVersionsTemplate(ConnectionFactory connectionFactory, Mono<Author> author,
			ApplicationEventPublisher publisher) {
		this.client = DatabaseClient.create(connectionFactory);
		this.transactions = TransactionalOperator.create(new R2dbcTransactionManager(connectionFactory));
		this.author = author.single();
		this.publisher = publisher;
	}

	/**
	 * Commit all changed tables, as a part of the current transaction or in a new one.
	 * @param message the message of the commit
	 * @return the commit, or nothing if nothing has changed
	 */
	public Mono<Commit> commit(String message) {
		return author().flatMap((user) -> execute((versions) -> versions.commit(user, message)
			.map((commit) -> new VersionCommittedEvent(versions.branch(), commit))).flatMap(Mono::justOrEmpty)
			.flatMap(this::publishAfterCommit)
			.as(this.transactions::transactional));
	}

	private Mono<Commit> publishAfterCommit(VersionCommittedEvent event) {
		Mono<Void> publish = Mono.fromRunnable(() -> this.publisher.publishEvent(event));
		return TransactionSynchronizationManager.forCurrentTransaction()
			.doOnNext((transaction) -> transaction.registerSynchronization(new TransactionSynchronization() {

				@Override
				public Mono<Void> afterCommit() {
					return publish;
				}

			}))
			.thenReturn(event.commit());
	}

	/**
	 * Merge a branch into the current one, outside of any transaction.
	 * @param branch the branch
	 * @param options the options; by default the author is the current one
	 * @return the result, or an error whose cause lists the conflicts
	 */
	public Mono<MergeResult> merge(String branch, MergeOptions options) {
		return author().map((user) -> (options.author() != null) ? options : options.withAuthor(user))
			.flatMap((complete) -> execute((versions) -> versions.merge(branch, complete)))
			.doOnNext((result) -> VersionsTemplate.publishMerge(this.publisher, branch, options, result));
	}

	/**
	 * Return the current author.
	 * @return the author of new commits
	 */
	public Mono<Author> author() {
		return this.author;
	}

	/**
	 * Let the repositories and clients in an operation read and write a branch.
	 * @param branch the branch
	 * @param work the operation, with its own transactions
	 * @return its result, or an {@link IllegalStateException} within a transaction
	 */
	public <T> Mono<T> on(String branch, Mono<T> work) {
		return select(new DataVersion(branch, null)).flatMap(work::contextWrite);
	}

	/**
	 * Let the repositories and clients in an operation read and write a branch.
	 * @param branch the branch
	 * @param work the operation, with its own transactions
	 * @return its results, or an {@link IllegalStateException} within a transaction
	 */
	public <T> Flux<T> onMany(String branch, Flux<T> work) {
		return select(new DataVersion(branch, null)).flatMapMany(work::contextWrite);
	}

	/**
	 * Let the repositories and clients in an operation read an earlier version.
	 * @param ref a commit, tag, branch or instant
	 * @param work the operation, with its own transactions
	 * @return its result, or an {@link IllegalStateException} within a transaction
	 */
	public <T> Mono<T> at(String ref, Mono<T> work) {
		return selectEarlier(ref).flatMap(work::contextWrite);
	}

	/**
	 * Let the repositories and clients in an operation read an earlier version.
	 * @param ref a commit, tag, branch or instant
	 * @param work the operation, with its own transactions
	 * @return its results, or an {@link IllegalStateException} within a transaction
	 */
	public <T> Flux<T> atMany(String ref, Flux<T> work) {
		return selectEarlier(ref).flatMapMany(work::contextWrite);
	}

	private Mono<Context> selectEarlier(String ref) {
		return Mono.deferContextual((context) -> select(new DataVersion(
				context.<Selection>getOrEmpty(Selection.class).map(Selection::branch).orElse(null), ref)));
	}

	private Mono<Context> select(DataVersion version) {
		if (!(this.client.getConnectionFactory() instanceof ConnectionFactoryRouting.Routed)) {
			return Mono.error(new IllegalStateException(
					"on(…) and at(…) need the bean named connectionFactory, with a URL of dqlite, but the template has "
							+ this.client.getConnectionFactory()));
		}
		Mono<Context> selected = this.client
			.inConnection((connection) -> Mono.just(driver(connection).factoryFor(version)))
			.map((connections) -> Context.of(Selection.class, new Selection(version.branch(), connections),
					SelectedVersion.class, version))
			.contextWrite((context) -> context.delete(Selection.class));
		return TransactionSynchronizationManager.forCurrentTransaction()
			.map(TransactionSynchronizationManager::isSynchronizationActive)
			.onErrorReturn(NoTransactionException.class, false)
			.flatMap((active) -> active ? Mono.error(VersionsTemplate.withinTransaction()) : selected);
	}

	/**
	 * Run an operation on the {@link Versions} of the data. It runs on the thread of the
	 * connection, where it may block, and cancelling does not stop it.
	 * @param callback the operation
	 * @return its result
	 */
	public <T> Mono<T> execute(VersionsCallback<T> callback) {
		return this.client.inConnection((connection) -> driver(connection).withJdbc((jdbc) -> {
			try {
				return callback.doWithVersions(jdbc.unwrap(Versions.class));
			}
			catch (SQLException ex) {
				throw VersionsTemplate.translate(ex);
			}
		}));
	}

	private static JdbcAccess driver(Object connection) {
		if (connection instanceof JdbcAccess driver) {
			return driver;
		}
		if (connection instanceof Wrapped<?> wrapper) {
			return driver(wrapper.unwrap());
		}
		throw new IllegalStateException("Versions need a URL that begins with r2dbc:dqlite:, but the connection is a "
				+ connection.getClass().getName());
	}

}
