package io.github.dqlite4j.spring.boot.autoconfigure.failover;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Relay;
import io.github.dqlite4j.testing.Sql;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.TransientDataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.resilience.retry.MethodRetryEvent;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the documented {@code @Retryable} with the starter's pool, when the process
 * of the leader is killed under a transaction that is not replayed.
 */
@Timeout(180)
@Tag("slow")
class KilledLeaderTests {

	private static final ClusterProcesses nodes = new ClusterProcesses();

	private static final AtomicInteger databases = new AtomicInteger();

	private final List<Integer> attempts = new ArrayList<>();

	private ConfigurableApplicationContext context;

	private String url;

	private Access access;

	@BeforeAll
	static void startNodes(@TempDir Path directory) throws Exception {
		nodes.start(1, directory);
		for (String name : List.of("b", "c")) {
			nodes.launch(NodeProcess.Program.NODE, directory.resolve(name));
		}
		nodes.forEach(NodeProcess::awaitReady);
	}

	@AfterAll
	static void stopNodes() {
		nodes.close();
		nodes.clear();
	}

	@AfterEach
	void stopApplication() {
		if (this.context != null) {
			this.context.close();
		}
	}

	@Test
	void repeatsATransactionOfJpa() throws Exception {
		repeatsATransactionThatHasWritten(Access.JPA, "com.zaxxer.hikari.HikariDataSource");
	}

	@ParameterizedTest
	@CsvSource({ "JDBC, com.zaxxer.hikari.HikariDataSource", "JDBC, org.apache.tomcat.jdbc.pool.DataSource",
			"JPA, org.apache.commons.dbcp2.BasicDataSource" })
	void repeatsATransactionThatHasWritten(Access access, String pool) throws Exception {
		start(access, "spring.datasource.type=" + pool).transact((attempt) -> {
			addCoin();
			killLeaderIn(attempt);
			addCoin();
		});
		assertOutcome(2, 2);
	}

	@ParameterizedTest
	@EnumSource
	void repeatsATransactionThatOnlyHadToCommit(Access access) throws Exception {
		start(access).transact((attempt) -> {
			addCoin();
			killLeaderIn(attempt);
			// as another client, which needs another thread
			CompletableFuture.runAsync(() -> Awaiting.until("there is a leader again", () -> coins() == 0)).join();
		});
		assertOutcome(2, 1);
	}

	@Test
	void repeatsATransactionWhoseFailureSpringDoesNotTranslate() throws Exception {
		Till till = start(Access.JPA);
		EntityManager entities = SharedEntityManagerCreator
			.createSharedEntityManager(this.context.getBean(EntityManagerFactory.class));
		till.transactWithoutRepository((attempt) -> {
			addCoin();
			killLeaderIn(attempt);
			entities.createQuery("from Wallet", Purse.class).getResultList();
		});
		assertOutcome(2, 1);
	}

	@Test
	void repeatsATransactionThatFailsInANestedOne() throws Exception {
		Till till = start(Access.JDBC);
		till.transact((attempt) -> till.nested(() -> {
			addCoin();
			killLeaderIn(attempt);
			addCoin();
		}));
		assertOutcome(2, 2);
	}

	@Test
	void doesNotNoticeAfterABulkUpdateAndKeepsTheSettingsOfThePool() throws Exception {
		Till till = start(Access.JPA, "spring.datasource.hikari.maximum-pool-size=1",
				"spring.datasource.hikari.connection-init-sql=pragma recursive_triggers = on");
		till.transact((attempt) -> purses().fillWallets());
		this.attempts.clear();
		till.transact((attempt) -> {
			purses().findById(1L);
			killLeaderIn(attempt);
			purses().fillWallets();
			assertThat(jdbc().queryForObject("pragma recursive_triggers", Integer.class)).isOne();
		});
		assertOutcome(1, 2);
	}

	@ParameterizedTest
	@EnumSource
	void repeatsATransactionThatGotNoConnection(Access access) throws Exception {
		Till till = start(access, "spring.datasource.dqlite.leader-timeout=1s",
				"spring.datasource.hikari.connection-timeout=2500", "spring.datasource.hikari.maximum-pool-size=1");
		nodes.forEach(NodeProcess::kill);
		this.context.getBean(HikariDataSource.class).getHikariPoolMXBean().softEvictConnections();
		this.context.addApplicationListener((event) -> {
			if (event instanceof MethodRetryEvent) {
				nodes.heal();
			}
		});
		till.transact((attempt) -> addCoin());
		assertOutcome(1, 1);
	}

	@ParameterizedTest
	@EnumSource
	void repeatsATransactionThatFoundNoLeader(Access access) throws Exception {
		start(access, "spring.datasource.dqlite.leader-timeout=2s").transact((attempt) -> {
			if (attempt == 1) {
				nodes.forEach(NodeProcess::kill);
			}
			else {
				nodes.heal();
			}
			addCoin();
		});
		assertOutcome(2, 1);
	}

	/**
	 * The connection ends with the COMMIT, and no leader can be asked what became of it.
	 */
	@ParameterizedTest
	@EnumSource
	void neverRepeatsACommitInDoubt(Access access) throws Exception {
		CommitCutter cutter = new CommitCutter();
		try (Relay<CommitCutter> relay = new Relay<>(Relay.socketAddress("127.0.0.1:0"),
				() -> Relay.socketAddress(nodes.leader().address()), () -> cutter)) {
			Till till = start(access, "spring.datasource.url=jdbc:dqlite://" + relay.address() + "/db"
					+ (databases.get() + 1) + "?allowedNodes=&leaderTimeout=2s");
			assertThatExceptionOfType(DataAccessResourceFailureException.class)
				.isThrownBy(() -> till.transact((attempt) -> {
					addCoin();
					cutter.armed = true;
				}))
				.satisfies(
						(ex) -> assertThat(Stream.<Throwable>iterate(ex, (cause) -> cause != null, Throwable::getCause))
							.anyMatch(
									(cause) -> cause instanceof SQLException sql && "08007".equals(sql.getSQLState())));
		}
		assertThat(this.attempts).containsExactly(1);
	}

	private Till start(Access access, String... properties) throws Exception {
		nodes.heal();
		this.access = access;
		this.url = nodes.url("db" + databases.incrementAndGet());
		Sql.execute(this.url, "create table purse (id integer primary key, coins integer)",
				"create table wallet (id integer primary key, notes integer)", "insert into purse values (1, 0)",
				"insert into wallet values (1, 0)");
		this.context = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.properties("spring.datasource.url=" + this.url, "spring.flyway.enabled=false",
					"spring.datasource.dqlite.replay=false", "spring.autoconfigure.exclude=" + access.excluded,
					"spring.data.jpa.repositories.enabled=" + (access == Access.JPA))
			.properties(properties)
			.run();
		Till till = this.context.getBean(Till.class);
		till.recordIn(this.attempts);
		return till;
	}

	private void addCoin() {
		if (this.access == Access.JPA) {
			purses().findById(1L).orElseThrow().coins++;
			purses().flush();
		}
		else {
			jdbc().update("update purse set coins = coins + 1");
		}
	}

	private PurseRepository purses() {
		return this.context.getBean(PurseRepository.class);
	}

	private JdbcTemplate jdbc() {
		return this.context.getBean(JdbcTemplate.class);
	}

	private long coins() throws SQLException {
		return Sql.number(this.url, "select coins from purse");
	}

	private void assertOutcome(int attempts, int coins) throws SQLException {
		assertThat(this.attempts).hasSize(attempts);
		assertThat(coins()).isEqualTo(coins);
	}

	private static void killLeaderIn(int attempt) {
		if (attempt == 1) {
			nodes.leader().kill();
		}
	}

	private static final class CommitCutter implements Relay.Link {

		private volatile boolean armed;

		private volatile boolean cut;

		@Override
		public void forwardRequests(InputStream client, OutputStream node) throws IOException {
			byte[] bytes = new byte[8192];
			for (int count = client.read(bytes); count > 0; count = client.read(bytes)) {
				if (this.cut
						|| this.armed && new String(bytes, 0, count, StandardCharsets.ISO_8859_1).contains("COMMIT")) {
					this.cut = true;
					return;
				}
				node.write(bytes, 0, count);
			}
		}

	}

	enum Access {

		JPA(""), JDBC("org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration");

		private final String excluded;

		Access(String excluded) {
			this.excluded = excluded;
		}

	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableResilientMethods
	@Import(Till.class)
	static class Application {

	}

	static class Till {

		private List<Integer> attempts;

		public void recordIn(List<Integer> attempts) {
			this.attempts = attempts;
		}

		@Retryable(includes = TransientDataAccessException.class, maxRetries = 3, delay = 10)
		@Transactional
		public void transact(IntConsumer work) {
			this.attempts.add(this.attempts.size() + 1);
			work.accept(this.attempts.size());
		}

		@Retryable(includes = { TransientDataAccessException.class, SQLTransientException.class }, delay = 10)
		@Transactional
		public void transactWithoutRepository(IntConsumer work) {
			transact(work);
		}

		@Transactional(propagation = Propagation.NESTED)
		public void nested(Runnable work) {
			work.run();
		}

	}

}
