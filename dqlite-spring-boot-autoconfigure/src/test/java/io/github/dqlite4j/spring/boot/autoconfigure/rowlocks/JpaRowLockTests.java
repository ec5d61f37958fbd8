package io.github.dqlite4j.spring.boot.autoconfigure.rowlocks;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.FailureOutcome;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.PausedWork;
import io.github.dqlite4j.testing.SharedNode;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.ForeignKey;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.LockModeType;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.QueryHint;
import jakarta.persistence.Timeout;
import jakarta.persistence.Version;
import org.hibernate.exception.ConstraintViolationException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.persistence.autoconfigure.PersistenceExceptionTranslationAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.QueryHints;
import org.springframework.data.jpa.repository.support.JpaRepositoryFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;
import org.springframework.jdbc.support.GeneratedKeyHolder;
import org.springframework.stereotype.Repository;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests for an application with JPA, Hikari and row locks. The busy timeout is as long as
 * the patience of the tests, so it can't resolve a wait.
 */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.NONE,
		properties = { "spring.datasource.dqlite.busy-timeout=4m", "spring.jpa.hibernate.ddl-auto=create",
				"spring.jpa.properties.hibernate.jdbc.batch_size=20",
				"spring.datasource.dqlite.rewrite-batched-inserts=true" })
@DirtiesContext
@Tag("slow")
class JpaRowLockTests {

	@Autowired
	Shop shop;

	@Autowired
	JdbcTemplate jdbc;

	@DynamicPropertySource
	static void database(DynamicPropertyRegistry properties) {
		String url = SharedNode.createDatabase();
		properties.add("spring.datasource.url", () -> url);
	}

	@BeforeEach
	void fill() {
		this.jdbc.execute("delete from line; delete from purchase; delete from stock");
		this.jdbc.update("insert into stock (id, sold, version) values (1, 0, 0), (2, 0, 0), (3, 0, 0)");
	}

	@Test
	void methodsThatSaveOtherRowsDoNotWaitForEachOther() {
		try (PausedWork first = PausedWork.start((pause) -> this.shop.buy(1, pause));
				PausedWork second = PausedWork.start((pause) -> this.shop.buy(2, pause))) {
			this.shop.buy(3, () -> assertThat(sold()).containsExactly(0, 0, 1));
			second.finish();
			assertThat(sold()).containsExactly(0, 1, 1);
			first.finish();
		}
		assertThat(this.jdbc.queryForList("select version from stock", Integer.class)).containsExactly(1, 1, 1);
		assertThat(this.jdbc
			.queryForList("select count(*) from line l join purchase p on p.id = l.purchase_id and p.stock = l.stock "
					+ "group by p.id", Integer.class))
			.containsExactly(2 * Shop.LINES, 2 * Shop.LINES, 2 * Shop.LINES);
	}

	@Test
	void batchesGetTheirOwnGeneratedKeys() {
		Map<Long, Integer> seen = new ConcurrentHashMap<>();
		try (PausedWork first = PausedWork.start((pause) -> insertAround(1, seen, pause));
				PausedWork second = PausedWork.start((pause) -> insertAround(2, seen, pause))) {
			second.finish();
			first.finish();
		}
		assertThat(seen).hasSize(12);
		assertThat(
				this.jdbc.query("select id, stock from purchase", (row, i) -> Map.entry(row.getLong(1), row.getInt(2))))
			.containsExactlyInAnyOrderElementsOf(seen.entrySet());
	}

	private void insertAround(int stock, Map<Long, Integer> seen, Runnable pause) {
		Runnable insert = () -> {
			GeneratedKeyHolder keys = new GeneratedKeyHolder();
			SqlParameterSource row = new MapSqlParameterSource("stock", stock);
			new NamedParameterJdbcTemplate(this.jdbc).batchUpdate("insert into purchase (stock) values (:stock)",
					new SqlParameterSource[] { row, row, row }, keys, new String[] { "id" });
			keys.getKeyList().forEach((key) -> seen.put(((Number) key.get("id")).longValue(), stock));
		};
		this.shop.run(insert, pause, insert);
	}

	@Test
	void secondWriterOfAnEntityFailsByItsVersion() {
		try (PausedWork first = PausedWork.start((pause) -> this.shop.run(sale(1), pause));
				PausedWork second = PausedWork
					.start((pause) -> this.shop.run(() -> this.shop.load(1), pause, sale(1)))) {
			CompletableFuture<Void> end = second.resume();
			first.finish();
			assertThat(end).failsWithin(Awaiting.DEADLINE)
				.withThrowableThat()
				.withCauseInstanceOf(OptimisticLockingFailureException.class);
		}
		assertThat(sold()).containsExactly(1, 0, 0);
	}

	@Test
	void newTransactionCommitsBesideItsOuterOneAndOthers() {
		try (PausedWork other = PausedWork.start((pause) -> this.shop.buy(3, pause))) {
			assertThatExceptionOfType(ArithmeticException.class).isThrownBy(() -> this.shop.buy(1, () -> {
				this.shop.runAlone(() -> this.shop.buy(2, () -> assertThat(sold()).containsExactly(0, 1, 0)));
				throw new ArithmeticException("declined");
			}));
			other.finish();
		}
		assertThat(sold()).containsExactly(0, 1, 1);
	}

	@Test
	void newTransactionThatNeedsAnOuterRowIsRefused() {
		this.shop.run(sale(1),
				() -> assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> this.shop.runAlone(sale(1)))
					.withMessageContaining("REQUIRES_NEW"));
		assertThat(sold()).containsExactly(1, 0, 0);
	}

	@Test
	void newTransactionOfAHolderGetsAConnectionWhileOthersFillTheSparePool() {
		try (PausedWork others = PausedWork.start((pause) -> nest(22, pause))) {
			this.shop.run(sale(1), () -> this.shop.runAlone(sale(2)));
			others.finish();
		}
		assertThat(sold()).containsExactly(1, 1, 0);
	}

	private void nest(int depth, Runnable innermost) {
		this.shop.runAlone((depth > 1) ? () -> nest(depth - 1, innermost) : innermost);
	}

	@Test
	void violationInABatchHasItsNameAndWaitsForNobody() {
		try (PausedWork other = PausedWork.start((pause) -> this.shop.buy(3, pause))) {
			assertThatExceptionOfType(DataIntegrityViolationException.class)
				.isThrownBy(() -> this.shop.run(sale(1), () -> this.shop.addLinesTo(-1)))
				.havingCause()
				.isInstanceOfSatisfying(ConstraintViolationException.class,
						(ex) -> assertThat(ex.getConstraintName()).isEqualTo("known_purchase"));
			other.finish();
		}
		assertThat(sold()).containsExactly(0, 0, 1);
	}

	/**
	 * With JPA, the second write is also left to the flush of the commit.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "flush", "commit", "jdbc" })
	void deadlockFailsOneWithSpringsException(String how) {
		IntFunction<Runnable> write = (id) -> switch (how) {
			case "flush" -> sale(id);
			case "commit" -> () -> this.shop.load(id).sold++;
			default -> () -> this.jdbc.update("update stock set sold = sold + 1 where id = ?", id);
		};
		try (PausedWork first = PausedWork.start((pause) -> this.shop.run(sale(1), pause, write.apply(2)));
				PausedWork second = PausedWork.start((pause) -> this.shop.run(sale(2), pause, write.apply(1)))) {
			List<CompletableFuture<Void>> ends = List.of(first.resume(), second.resume());
			assertThat(ends.stream().map((end) -> catchThrowable(end::join)).filter(Objects::nonNull)).singleElement()
				.extracting(Throwable::getCause)
				.satisfies((ex) -> {
					assertThat(ex).isInstanceOf(how.equals("jdbc") ? PessimisticLockingFailureException.class
							: CannotAcquireLockException.class);
					SQLException cause = (SQLException) Stream.iterate(ex, Throwable::getCause)
						.filter(SQLException.class::isInstance)
						.findFirst()
						.orElseThrow();
					assertThat(cause.getSQLState()).isEqualTo("40P01");
					assertThat(FailureOutcome.of(cause)).isEqualTo(FailureOutcome.ROLLED_BACK);
				});
		}
		assertThat(sold()).containsExactly(1, 1, 0);
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 20 })
	void lockThatIsNotAvailableFailsWithSpringsException(int millis) {
		try (PausedWork holder = PausedWork.start((pause) -> this.shop.run(() -> this.shop.lock(1, -1), pause))) {
			assertThatExceptionOfType(CannotAcquireLockException.class).isThrownBy(() -> this.shop.lock(1, millis));
			String clause = (millis == 0) ? "nowait" : "wait " + millis / 1000.0;
			assertThatExceptionOfType(PessimisticLockingFailureException.class)
				.isThrownBy(() -> this.jdbc.queryForList("select id from stock for update " + clause))
				.havingCause()
				.isInstanceOfSatisfying(SQLException.class, (ex) -> assertThat(ex.getSQLState()).isEqualTo("55P03"));
			this.shop.buy(2, () -> assertThat(sold()).containsExactly(0, 1, 0));
			holder.finish();
		}
	}

	@Test
	void repositoryTakesTheFirstRowThatIsFree(@Autowired EntityManager entities) {
		Stocks stocks = new JpaRepositoryFactory(entities).getRepository(Stocks.class);
		Runnable take = () -> stocks.findFirstBySoldOrderById(0).sold++;
		try (PausedWork first = PausedWork.start((pause) -> this.shop.run(take, pause));
				PausedWork second = PausedWork.start((pause) -> this.shop.run(take, pause))) {
			this.shop.run(take);
			assertThat(sold()).containsExactly(0, 0, 1);
			first.finish();
			second.finish();
		}
		assertThat(sold()).containsExactly(1, 1, 1);
	}

	private Runnable sale(int id) {
		return () -> this.shop.sell(id);
	}

	private List<Integer> sold() {
		return this.jdbc.queryForList("select sold from stock order by id", Integer.class);
	}

	@Configuration(proxyBeanMethods = false)
	@AutoConfigurationPackage
	@ImportAutoConfiguration({ AopAutoConfiguration.class, DqliteDataSourceAutoConfiguration.class,
			DataSourceAutoConfiguration.class, JdbcTemplateAutoConfiguration.class, HibernateJpaAutoConfiguration.class,
			TransactionAutoConfiguration.class, PersistenceExceptionTranslationAutoConfiguration.class })
	@Import(Shop.class)
	static class Application {

	}

	@Repository
	@Transactional
	static class Shop {

		/**
		 * More than Hibernate takes from a sequence at once.
		 */
		static final int LINES = 60;

		@PersistenceContext
		private EntityManager entities;

		public void buy(int stock, Runnable payment) {
			Purchase purchase = new Purchase();
			purchase.stock = stock;
			this.entities.persist(purchase);
			addLines(purchase);
			sell(stock);
			payment.run();
			addLines(purchase);
		}

		public void addLinesTo(long purchase) {
			addLines(this.entities.getReference(Purchase.class, purchase));
		}

		private void addLines(Purchase purchase) {
			for (int i = 0; i < LINES; i++) {
				Line line = new Line();
				line.purchase = purchase;
				line.stock = purchase.stock;
				this.entities.persist(line);
			}
		}

		public Stock load(int id) {
			return this.entities.find(Stock.class, id);
		}

		public void lock(int id, int millis) {
			this.entities.find(Stock.class, id, LockModeType.PESSIMISTIC_WRITE, Timeout.ms(millis));
		}

		public void sell(int id) {
			load(id).sold++;
			this.entities.flush();
		}

		public void run(Runnable... steps) {
			Stream.of(steps).forEach(Runnable::run);
		}

		@Transactional(propagation = Propagation.REQUIRES_NEW)
		public void runAlone(Runnable work) {
			work.run();
		}

	}

	interface Stocks extends JpaRepository<Stock, Integer> {

		@Lock(LockModeType.PESSIMISTIC_WRITE)
		@QueryHints(@QueryHint(name = "jakarta.persistence.lock.timeout", value = "-2"))
		Stock findFirstBySoldOrderById(int sold);

	}

	@Entity(name = "stock")
	static class Stock {

		@Id
		int id;

		int sold;

		@Version
		int version;

	}

	@Entity(name = "purchase")
	static class Purchase {

		@Id
		@GeneratedValue(strategy = GenerationType.IDENTITY)
		Long id;

		int stock;

	}

	@Entity(name = "line")
	static class Line {

		@Id
		@GeneratedValue(strategy = GenerationType.SEQUENCE)
		Long id;

		@ManyToOne
		@JoinColumn(foreignKey = @ForeignKey(name = "known_purchase"))
		Purchase purchase;

		int stock;

	}

}
