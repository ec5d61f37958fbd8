package io.github.dqlite4j.r2dbc;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

import io.github.dqlite4j.client.DataVersion;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.r2dbc.Transactions.Attributes;
import io.github.dqlite4j.r2dbc.internal.JdbcAccess;
import io.r2dbc.spi.Batch;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ConnectionMetadata;
import io.r2dbc.spi.IsolationLevel;
import io.r2dbc.spi.Lifecycle;
import io.r2dbc.spi.R2dbcNonTransientResourceException;
import io.r2dbc.spi.Statement;
import io.r2dbc.spi.TransactionDefinition;
import io.r2dbc.spi.ValidationDepth;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * A connection. Any thread may use it; its work is done in the order of the
 * subscriptions.
 */
final class DqliteConnection implements Connection, Lifecycle, JdbcAccess {

	private static final int VALIDATION_SECONDS = 5;

	/**
	 * How long closing waits for a statement, as in the JDBC driver.
	 */
	private static final Duration CLOSE_GRACE = Duration.ofSeconds(1);

	private final Link link;

	private final FactoryOptions options;

	private final Transactions transactions;

	private final ConnectionMetadata metadata;

	private final AtomicBoolean pooled = new AtomicBoolean();

	/**
	 * What each borrower of a pool gets.
	 */
	private @Nullable Loan loan;

	private volatile boolean closed;

	DqliteConnection(Link link, FactoryOptions options, String version) {
		this.link = link;
		this.options = options;
		this.transactions = link.transactions();
		this.metadata = new Product(version);
	}

	@Override
	public Statement createStatement(String sql) {
		return new DqliteStatement(this.link, SqlText.of(Errors.required(sql, "sql")));
	}

	@Override
	public <T> Mono<T> withJdbc(Function<java.sql.Connection, @Nullable T> work) {
		return this.link.call(() -> {
			this.transactions.requireUsable();
			return work.apply(this.link.jdbc());
		});
	}

	@Override
	public ConnectionFactory factoryFor(DataVersion version) {
		return new DqliteConnectionFactory(this.options.with(version));
	}

	@Override
	public Batch createBatch() {
		return new DqliteBatch(this.link);
	}

	@Override
	public Mono<Void> beginTransaction() {
		return begin(Attributes.NONE);
	}

	@Override
	public Mono<Void> beginTransaction(TransactionDefinition definition) {
		return begin(Attributes.of(Errors.required(definition, "definition")));
	}

	private Mono<Void> begin(Attributes attributes) {
		return Mono.deferContextual((context) -> {
			if (this.closed) {
				return Mono.error(new R2dbcNonTransientResourceException("The connection is closed",
						SqlState.CONNECTION_DOES_NOT_EXIST));
			}
			this.transactions.announce(attributes, OuterTransactions.scope(context));
			return Mono.empty();
		});
	}

	@Override
	public Mono<Void> commitTransaction() {
		return this.link.run(this.transactions::commit);
	}

	@Override
	public Mono<Void> rollbackTransaction() {
		return this.link.end(this.transactions::rollback);
	}

	@Override
	public Mono<Void> createSavepoint(String name) {
		Errors.required(name, "name");
		return this.link.run(() -> this.transactions.createSavepoint(name));
	}

	@Override
	public Mono<Void> releaseSavepoint(String name) {
		Errors.required(name, "name");
		return this.link.run(() -> this.transactions.leaveSavepoint("RELEASE", name));
	}

	@Override
	public Mono<Void> rollbackTransactionToSavepoint(String name) {
		Errors.required(name, "name");
		return this.link.run(() -> this.transactions.leaveSavepoint("ROLLBACK TO", name));
	}

	@Override
	public boolean isAutoCommit() {
		return this.transactions.isAutoCommit();
	}

	@Override
	public Mono<Void> setAutoCommit(boolean autoCommit) {
		return this.link.run(() -> this.transactions.setAutoCommit(autoCommit));
	}

	@Override
	public IsolationLevel getTransactionIsolationLevel() {
		return this.transactions.isolation();
	}

	@Override
	public Mono<Void> setTransactionIsolationLevel(IsolationLevel level) {
		Transactions.number(Errors.required(level, "isolationLevel"));
		return this.link.run(() -> this.transactions.setIsolation(level));
	}

	@Override
	public Mono<Void> setLockWaitTimeout(Duration timeout) {
		Errors.timeout(timeout);
		return this.link.run(() -> this.transactions.setLockWait(timeout));
	}

	@Override
	public Mono<Void> setStatementTimeout(Duration timeout) {
		Errors.timeout(timeout);
		return this.link.run(() -> this.link.setStatementTimeout(timeout));
	}

	@Override
	public ConnectionMetadata getMetadata() {
		return this.metadata;
	}

	@Override
	public Mono<Boolean> validate(ValidationDepth depth) {
		Errors.required(depth, "depth");
		return Mono.defer(() -> (this.closed || depth == ValidationDepth.LOCAL) ? Mono.just(!this.closed)
				: new Call<>(this.link.worker(), this::reachesLeader).onErrorReturn(false));
	}

	/**
	 * The first attempt fails if the leader has changed, and the second finds the new
	 * one.
	 */
	private Boolean reachesLeader() throws SQLException {
		return this.link.jdbc().isValid(VALIDATION_SECONDS) || this.link.jdbc().isValid(VALIDATION_SECONDS);
	}

	/**
	 * Completes at once, because the pool lends a connection again if its borrower
	 * cancels while it waits for this.
	 */
	@Override
	public Mono<Void> postAllocate() {
		return Mono.fromRunnable(() -> {
			if (!this.pooled.getAndSet(true)) {
				// if this fails, the connection is closed, and its next use says so
				this.link.run(this::keepSettings).onErrorComplete().subscribe();
			}
		});
	}

	private void keepSettings() throws SQLException {
		this.loan = new Loan(this.transactions.settings(), this.link.statementTimeout());
		this.link.jdbc().beginRequest();
	}

	@Override
	public Mono<Void> preRelease() {
		return this.link.end(() -> {
			this.link.discardResults();
			this.transactions.rollback();
			restoreSettings();
		});
	}

	private void restoreSettings() throws SQLException {
		Loan initial = this.loan;
		if (initial != null) {
			this.link.jdbc().endRequest();
			this.transactions.reset(initial.settings());
			this.link.setStatementTimeout(initial.statementTimeout());
			this.link.jdbc().beginRequest();
		}
	}

	@Override
	public Mono<Void> close() {
		return Mono.defer(() -> {
			this.closed = true;
			long grace = CLOSE_GRACE.toMillis();
			Disposable aborts = Schedulers.parallel()
				.schedulePeriodically(this.link::abortRunning, grace, grace, TimeUnit.MILLISECONDS);
			return this.link.end(() -> {
				aborts.dispose();
				this.link.worker().stop();
				this.link.discardResults();
				this.transactions.close();
			});
		});
	}

	private record Loan(Transactions.Settings settings, Duration statementTimeout) {
	}

	private record Product(String version) implements ConnectionMetadata {

		@Override
		public String getDatabaseProductName() {
			return DqliteConnectionFactoryProvider.DRIVER;
		}

		@Override
		public String getDatabaseVersion() {
			return this.version;
		}

	}

}
