package io.github.dqlite4j.reactive;

import java.io.IOException;
import java.sql.SQLException;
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

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * A transaction has read with the write lock and decides to roll back, and the answer is
 * lost. Its caller learns of that decision, and of nothing else.
 */
@Tag("slow")
@Tag("boot-4.0")
class TransactionManagerTests {

	private static final String READ = "select id from payment for update";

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
		assertIsTheDecision(failure, byException);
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
			assertIsTheDecision(failure, byException);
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

	private static void assertIsTheDecision(Throwable failure, boolean byException) {
		if (byException) {
			assertThat(failure).isInstanceOf(IllegalStateException.class).hasMessage("already paid");
		}
		else {
			assertThat(failure).isNull();
		}
	}

}
