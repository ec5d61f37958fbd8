package io.github.dqlite4j.reactive;

import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.concurrent.CompletableFuture;

import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.CuttingProxy;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

import org.springframework.core.retry.RetryPolicy;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.TransientDataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * A transaction has read with the write lock and decides to roll back, and the answer is
 * lost. Its caller must get a failure that it can retry, in place of that decision.
 */
@Tag("slow")
@Tag("boot-4.0")
class TransactionManagerTests {

	private static final String READ = "select count(*) from payment for update";

	/**
	 * As in the manual.
	 */
	private static final RetryPolicy RETRIES = RetryPolicy.builder()
		.includes(TransientDataAccessException.class, SQLTransientException.class)
		.build();

	@AutoClose
	private CuttingProxy proxy;

	private String url;

	@BeforeEach
	void startProxy() throws IOException, SQLException {
		String direct = SharedNode.createDatabase();
		String node = DqliteUrl.parse(direct).nodes().get(0).toString();
		this.proxy = new CuttingProxy(node);
		this.url = direct.replace(node, this.proxy.address()) + "?allowedNodes=";
		Sql.execute(direct, "create table payment (id integer primary key)", "insert into payment values (1)");
	}

	/**
	 * The plain manager translates nothing, so there the cause is what can be retried.
	 */
	@ParameterizedTest
	@CsvSource({ "true, true", "true, false", "false, true", "false, false" })
	void withJdbc(boolean plain, boolean byException) {
		DriverManagerDataSource source = new DriverManagerDataSource(this.url);
		TransactionTemplate transaction = new TransactionTemplate(
				plain ? new DataSourceTransactionManager(source) : new JdbcTransactionManager(source));
		Throwable failure = catchThrowable(() -> transaction.executeWithoutResult((status) -> {
			assertThat(new JdbcTemplate(source).queryForObject(READ, Long.class)).isOne();
			loseNextAnswer();
			if (byException) {
				throw new IllegalStateException("already paid");
			}
			status.setRollbackOnly();
		}));
		assertThat(failure).isInstanceOf(plain ? TransactionSystemException.class : CannotAcquireLockException.class);
		assertCanBeRetried(failure);
	}

	@ParameterizedTest
	@CsvSource({ "r2dbc:, true", "r2dbc:, false", "r2dbc:pool:, true", "r2dbc:pool:, false" })
	void withR2dbc(String scheme, boolean byException) {
		ConnectionFactory factory = ConnectionFactories
			.get(this.url.replace("jdbc:", scheme) + (scheme.contains("pool") ? "&initialSize=1&maxSize=1" : ""));
		TransactionalOperator transaction = TransactionalOperator.create(new R2dbcTransactionManager(factory));
		Mono<Long> read = DatabaseClient.create(factory).sql(READ).mapValue(Long.class).one();
		try {
			Throwable failure = catchThrowable(() -> transaction.execute((status) -> read.flatMap((count) -> {
				loseNextAnswer();
				status.setRollbackOnly();
				return byException ? Mono.error(new IllegalStateException("already paid")) : Mono.just(count);
			})).blockLast(Awaiting.DEADLINE));
			assertThat(failure).isInstanceOf(ConcurrencyFailureException.class);
			assertCanBeRetried(failure);
		}
		finally {
			if (factory instanceof Disposable pool) {
				pool.dispose();
			}
		}
	}

	private void loseNextAnswer() {
		this.proxy.loseResponses();
		CompletableFuture.runAsync(this.proxy::awaitLoss).thenRun(this.proxy::heal);
	}

	private static void assertCanBeRetried(Throwable failure) {
		assertThat(failure).hasStackTraceContaining("Do not act on it");
		assertThat(RETRIES.shouldRetry(failure)).isTrue();
	}

}
