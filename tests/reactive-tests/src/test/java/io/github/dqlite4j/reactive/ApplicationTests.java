package io.github.dqlite4j.reactive;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.List;
import java.util.TimeZone;
import java.util.UUID;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.RestoresTimeZone;
import io.micrometer.core.instrument.MeterRegistry;
import io.r2dbc.pool.ConnectionPool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.reactivestreams.Publisher;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.data.annotation.Id;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;
import org.springframework.data.r2dbc.core.R2dbcEntityTemplate;
import org.springframework.data.relational.core.mapping.Sequence;
import org.springframework.data.relational.core.query.Criteria;
import org.springframework.data.relational.core.query.Query;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for an application with the embedded node, Flyway and Boot's pool.
 */
@SpringBootTest(properties = { "management.endpoints.web.exposure.include=health",
		"management.endpoint.health.show-details=always" })
@RestoresTimeZone
class ApplicationTests {

	@Autowired
	private ApplicationContext context;

	@Autowired
	private ProductRepository products;

	@Autowired
	private Catalog catalog;

	@Autowired
	private R2dbcEntityTemplate template;

	@Autowired
	private ConnectionPool pool;

	@BeforeEach
	void deleteProducts() {
		await(this.products.deleteAll());
	}

	@Test
	void exampleOfThePageRuns() throws IOException {
		String page = words(Files.readString(Path.of("../../docs/reactive.md")));
		for (String type : List.of("Product", "ProductRepository", "Prices")) {
			String source = Files.readString(Path.of("src/test/java/io/github/dqlite4j/reactive", type + ".java"));
			assertThat(page).contains(words(source.replaceAll("(?m)^(package|import) .*", "")));
		}
		assertThat(page).contains(words(Files.readString(Path.of("src/test/resources/db/migration/V1__product.sql"))));
		Product tea = await(save("tea", "1.5"));
		await(this.context.getBean(Prices.class).raise(tea.id(), BigDecimal.ONE));
		assertThat(await(this.products.findById(tea.id())))
			.isEqualTo(new Product(tea.id(), "tea", new BigDecimal("2.50"), tea.version() + 1));
	}

	@Test
	void derivedQueriesAndPages() {
		await(Flux.concat(save("a_b", "1"), save("axb", "2"), save("A_B", "3"), save("50%*", "10.10")));
		assertThat(names(this.catalog.findByNameContaining("_b"))).containsExactly("a_b");
		assertThat(names(this.catalog.findByNameContaining("%*"))).containsExactly("50%*");
		assertThat(names(this.catalog.findByNameNotContaining("b"))).containsExactlyInAnyOrder("A_B", "50%*");
		assertThat(names(this.catalog.findByNameEndingWithIgnoreCase("_b"))).containsExactlyInAnyOrder("a_b", "A_B");
		assertThat(names(this.catalog.findByNameLike("a_b"))).containsExactlyInAnyOrder("a_b", "axb");
		assertThat(names(this.products.findByNameStartingWith("a", PageRequest.of(1, 1, Sort.by("price")))))
			.containsExactly("axb");
		assertThat(names(this.template
			.select(Query.query(Criteria.where("name").like("a%")).sort(Sort.by("price")).offset(1), Product.class)))
			.containsExactly("axb");
		assertThat(names(this.catalog.findByPriceBetweenAndNameIn(BigDecimal.ONE, new BigDecimal("10.1"),
				List.of("axb", "50%*"), Sort.by("price").descending())))
			.containsExactly("50%*", "axb");
		assertThat(await(this.catalog.findFirstByOrderByPriceDesc()).name()).isEqualTo("50%*");
		assertThat(await(this.catalog.existsByName("AXB"))).isFalse();
		assertThat(await(this.catalog.countByPriceGreaterThan(new BigDecimal("2.00")))).isEqualTo(2);
		assertThat(await(this.catalog.sumWithout("a_b"))).isEqualTo("12.10");
		assertThat(await(this.catalog.reprice("axb", BigDecimal.TEN))).isEqualTo(1);
		assertThat(await(this.catalog.deleteByNameStartingWith("a_"))).isEqualTo(1);
	}

	@Test
	void staleVersionsAndDuplicatesAreSpringsExceptions() {
		Product tea = await(save("tea", "1"));
		await(this.products.save(tea));
		assertThatExceptionOfType(OptimisticLockingFailureException.class)
			.isThrownBy(() -> await(this.products.save(tea)));
		assertThatExceptionOfType(DuplicateKeyException.class).isThrownBy(() -> await(save("tea", "2")));
	}

	@Test
	void keysComeFromSequencesAndDefaults() {
		assertThat(await(this.template.insert(new Ticket(null, "first"))).id()).isEqualTo(100);
		assertThat(await(this.template.insert(new Token(null))).id()).isEqualTo(1);
	}

	@Test
	@Tag("boot-4.1")
	void upsertInsertsAndUpdates() {
		await(this.template.upsert(new Ticket(7L, "first")).then(this.template.upsert(new Ticket(7L, "second"))));
		assertThat(await(this.template.selectOne(Query.query(Criteria.where("id").is(7)), Ticket.class)))
			.isEqualTo(new Ticket(7L, "second"));
	}

	/**
	 * The local time does not exist in the zone, and that of the instant exists twice. A
	 * column without a zone gives back the first of these instants.
	 */
	@Test
	void allTypesComeBackUnchanged() {
		TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
		Instant instant = Instant.parse("2026-10-25T01:30:00.123456Z");
		Sample full = new Sample(null, true, (byte) -8, (short) 16, 32, Long.MAX_VALUE, BigInteger.TEN.pow(18), 0.1f,
				0.1, new BigDecimal("12345678.1200"), 'ä', "text 😀", new byte[] { 0, -1 },
				ByteBuffer.wrap(new byte[] { 7 }), new UUID(1, 2), DayOfWeek.MONDAY, LocalDate.of(2026, 3, 29),
				LocalTime.of(2, 30, 0, 1000), OffsetTime.parse("14:30+01:00"),
				LocalDateTime.parse("2026-03-29T02:30:00.000001"), new Date(1_700_000_000_123L), instant,
				instant.minusSeconds(3600), instant.atOffset(ZoneOffset.UTC), instant.atZone(ZoneOffset.UTC),
				Year.of(2026), YearMonth.of(2026, 11), MonthDay.of(11, 21), new Timestamp(1_700_000_000_123L),
				java.sql.Date.valueOf("2026-11-21"), java.sql.Time.valueOf("14:30:00"));
		Sample empty = new Sample(null, false, null, null, null, null, null, null, null, null, null, null, null, null,
				null, null, null, null, null, null, null, null, null, null, null, null, null, null, null, null, null);
		await(Flux.concat(this.template.insert(empty), this.template.insert(full).flatMap(this.template::update)));
		assertThat(await(this.template.select(Query.empty().sort(Sort.by("id")), Sample.class).collectList()))
			.usingRecursiveFieldByFieldElementComparatorIgnoringFields("id")
			.containsExactly(empty, full);
		Criteria same = Criteria.where("instant")
			.is(instant)
			.and("local")
			.is(full.local())
			.and("uuid")
			.is(full.uuid())
			.and("day")
			.is(full.day())
			.and("flag")
			.isTrue();
		assertThat(await(this.template.count(Query.query(same), Sample.class))).isEqualTo(1);
	}

	@Test
	void transactionSpansThreads() {
		Mono<Product> both = save("a", "1").publishOn(Schedulers.parallel())
			.then(save("b", "1"))
			.publishOn(Schedulers.boundedElastic());
		assertThatExceptionOfType(DuplicateKeyException.class)
			.isThrownBy(() -> await(in(Propagation.REQUIRED, both.then(save("a", "2")))));
		assertThat(names(this.products.findAll())).isEmpty();
		await(in(Propagation.REQUIRED, both));
		assertThat(names(this.products.findAll())).containsExactlyInAnyOrder("a", "b");
	}

	@ParameterizedTest
	@CsvSource({ "REQUIRES_NEW, inner", "NOT_SUPPORTED, inner", "NESTED, ''" })
	void transactionInsideOneThatHasWritten(Propagation propagation, String survivor) {
		Mono<Product> work = save("before", "1").then(in(propagation, save("inner", "1"))).then(save("after", "1"));
		assertThatIllegalStateException()
			.isThrownBy(() -> await(in(Propagation.REQUIRED, work.then(Mono.error(new IllegalStateException("undo"))))))
			.withMessage("undo");
		assertThat(String.join("", names(this.products.findAll()))).isEqualTo(survivor);
		await(this.products.deleteAll().then(in(Propagation.REQUIRED, work)));
		assertThat(names(this.products.findAll())).containsExactlyInAnyOrder("before", "inner", "after");
	}

	@Test
	void cancelledTransactionReturnsItsConnectionAndTheLock() {
		Sinks.Empty<Void> written = Sinks.empty();
		Disposable transaction = in(Propagation.REQUIRED,
				save("lost", "1").doOnSuccess((saved) -> written.tryEmitEmpty()).then(Mono.never()))
			.subscribe();
		await(written.asMono());
		transaction.dispose();
		await(save("kept", "1"));
		assertThat(names(this.products.findAll())).containsExactly("kept");
		Awaiting.until("all connections are back", () -> this.pool.getMetrics().orElseThrow().acquiredSize() == 0);
	}

	@Test
	@Tag("slow")
	void hundredsOfTransactionsAtOnceLoseNoUpdate() {
		Product total = await(save("total", "0"));
		Mono<Product> raise = this.catalog.findFirstByName("total")
			.publishOn(Schedulers.parallel())
			.flatMap((product) -> this.products.save(product.raisedBy(new BigDecimal("0.01"))));
		await(Flux.range(0, 300).flatMap((i) -> in(Propagation.REQUIRED, raise.then(save("p" + i, "1"))), 300));
		assertThat(await(this.products.findById(total.id())).price()).isEqualTo("3.00");
		assertThat(await(this.products.count())).isEqualTo(301);
	}

	@Test
	void healthAndMetersCoverTheClusterAndThePool() {
		assertThat(this.context.getBeanNamesForType(DataSource.class)).isEmpty();
		HealthEndpoint health = this.context.getBean(HealthEndpoint.class);
		Awaiting.until("the cluster and the pool are up", () -> Stream.of("dqlite", "r2dbc")
			.allMatch((name) -> health.healthForPath(name).getStatus().equals(Status.UP)));
		assertThat(this.context.getBean(MeterRegistry.class).getMeters()).extracting((meter) -> meter.getId().getName())
			.contains("r2dbc.pool.acquired")
			.anyMatch((name) -> name.startsWith("dqlite."));
	}

	private Mono<Product> save(String name, String price) {
		return Mono.defer(() -> this.products.save(Product.of(name, price)));
	}

	private <T> Mono<T> in(Propagation propagation, Mono<T> work) {
		return TransactionalOperator
			.create(this.context.getBean(ReactiveTransactionManager.class),
					new DefaultTransactionDefinition(propagation.value()))
			.transactional(work);
	}

	static List<String> names(Flux<Product> found) {
		return await(found.map(Product::name).collectList());
	}

	static <T> T await(Publisher<T> publisher) {
		return Flux.from(publisher).blockLast(Awaiting.DEADLINE);
	}

	private static String words(String text) {
		return text.strip().replaceAll("\\s+", " ");
	}

	record Ticket(@Id @Sequence("ticket_seq") Long id, String note) {
	}

	record Token(@Id Integer id) {
	}

}
