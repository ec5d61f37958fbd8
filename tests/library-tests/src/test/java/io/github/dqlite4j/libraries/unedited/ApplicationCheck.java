package io.github.dqlite4j.libraries.unedited;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.github.dqlite4j.hibernate.DqliteDialect;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.UneditedCluster;
import jakarta.persistence.EntityManagerFactory;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * An application with the starter, Flyway and Spring Data JPA, whose property
 * {@code nodes} names a cluster of dqlite's own engine.
 */
class ApplicationCheck {

	private static final Instant NOON = Instant.parse("2024-02-29T12:00:00.123456Z");

	private static UneditedCluster cluster;

	private final String database = "db" + UUID.randomUUID();

	@BeforeAll
	static void startCluster(@TempDir Path directory) throws Exception {
		cluster = UneditedCluster.start(3, directory);
	}

	@AfterAll
	static void stopCluster() {
		cluster.close();
	}

	@Test
	void flywayMigratesFilledTablesAndUndoesAMigrationThatFails() {
		try (ConfigurableApplicationContext first = start("--spring.flyway.target=1",
				"--spring.jpa.hibernate.ddl-auto=none")) {
			JdbcTemplate jdbc = first.getBean(JdbcTemplate.class);
			jdbc.update("insert into invoice (id, version, code, total) values (-1, 0, 'old', 9.5)");
			jdbc.update("insert into invoice_line (invoice_id, article) values (-1, 'pen')");
		}
		assertThatException()
			.isThrownBy(() -> start("--spring.flyway.locations=classpath:db/unedited,classpath:db/unedited-failing"))
			.withStackTraceContaining("V3__duplicate_code.sql")
			.withStackTraceContaining("23505");
		try (ConfigurableApplicationContext second = start()) {
			assertThat(second.getBean(Flyway.class).info().applied()).extracting(MigrationInfo::getScript)
				.containsExactly("V1__invoices.sql", "V2__payments.sql");
			Invoice old = second.getBean(Invoices.class).findWithLinesByCode("old");
			assertThat(old.total).isEqualTo("9.50");
			assertThat(old.paid).isFalse();
			assertThat(old.lines).containsExactly("pen");
		}
	}

	@Test
	void entitiesAreStoredQueriedAndDeleted() {
		try (ConfigurableApplicationContext application = start()) {
			assertThat(application.getBean(EntityManagerFactory.class)
				.unwrap(SessionFactoryImplementor.class)
				.getJdbcServices()
				.getDialect()).isInstanceOf(DqliteDialect.class);
			Invoices invoices = application.getBean(Invoices.class);
			List<Invoice> saved = invoices.saveAll(IntStream.range(0, 60).mapToObj(ApplicationCheck::invoice).toList());
			assertThat(invoices.findWithLinesByCode("no. 7")).usingRecursiveComparison().isEqualTo(saved.get(7));

			Page<Invoice> page = invoices.findByIssuedAfterAndCodeStartingWithIgnoreCase(NOON.plusSeconds(49), "NO.",
					PageRequest.of(1, 3, Sort.by("total").descending()));
			assertThat(page.getTotalElements()).isEqualTo(10);
			assertThat(page).extracting((invoice) -> invoice.code).containsExactly("no. 56", "no. 55", "no. 54");
			assertThat(invoices.sumOfTotals()).isEqualTo("177.00");

			assertThatExceptionOfType(DataIntegrityViolationException.class)
				.isThrownBy(() -> invoices.saveAll(List.of(invoice(60), invoice(7))));
			invoices.deleteById(saved.get(0).id);
			assertThat(invoices.count()).isEqualTo(59);
		}
	}

	@Test
	void locksLoseNoUpdate() throws Exception {
		try (ConfigurableApplicationContext application = start("--spring.datasource.dqlite.busy-timeout=2m")) {
			Invoices invoices = application.getBean(Invoices.class);
			TransactionTemplate transaction = application.getBean(TransactionTemplate.class);
			Invoice stale = invoices.save(invoice(0));
			Runnable tenRaises = () -> IntStream.range(0, 10)
				.forEach((round) -> transaction.executeWithoutResult((status) -> {
					Invoice locked = invoices.findLockedByCode(stale.code);
					locked.total = locked.total.add(BigDecimal.ONE);
				}));
			CompletableFuture
				.allOf(IntStream.range(0, 4)
					.mapToObj((n) -> CompletableFuture.runAsync(tenRaises, (task) -> new Thread(task).start()))
					.toArray(CompletableFuture[]::new))
				.get(Awaiting.DEADLINE.toSeconds(), TimeUnit.SECONDS);
			stale.paid = true;
			assertThatExceptionOfType(OptimisticLockingFailureException.class).isThrownBy(() -> invoices.save(stale));
			assertThat(invoices.sumOfTotals()).isEqualTo("40.00");
		}
	}

	private static Invoice invoice(int number) {
		Invoice invoice = new Invoice();
		invoice.code = "no. " + number;
		invoice.total = BigDecimal.valueOf(number * 10L, 2);
		invoice.issued = NOON.plusSeconds(number);
		invoice.due = (number % 2 == 0) ? LocalDate.of(2024, 3, 31) : null;
		invoice.lines.addAll(List.of("pen", "ink"));
		return invoice;
	}

	private ConfigurableApplicationContext start(String... more) {
		List<String> arguments = new ArrayList<>(List.of("--libraries=hibernate,jpa,data.jpa,flyway,persistence",
				"--spring.main.web-application-type=none", "--spring.datasource.dqlite.nodes=" + cluster.addressList(),
				"--spring.datasource.dqlite.database=" + this.database));
		arguments.addAll(List.of(more));
		SpringApplication application = new SpringApplication(Application.class);
		application.setDefaultProperties(Map.of("spring.flyway.locations", "classpath:db/unedited",
				"spring.jpa.hibernate.ddl-auto", "validate"));
		return application.run(arguments.toArray(String[]::new));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
