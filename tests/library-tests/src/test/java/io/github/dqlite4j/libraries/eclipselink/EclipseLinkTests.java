package io.github.dqlite4j.libraries.eclipselink;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;

import javax.sql.DataSource;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import io.github.dqlite4j.testing.SharedNode;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.LockModeType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jpa.autoconfigure.JpaBaseConfiguration;
import org.springframework.boot.jpa.autoconfigure.JpaProperties;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.vendor.AbstractJpaVendorAdapter;
import org.springframework.orm.jpa.vendor.EclipseLinkJpaVendorAdapter;
import org.springframework.transaction.jta.JtaTransactionManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * EclipseLink works with its platform for PostgreSQL, and the starter advises no other.
 * Hibernate is on the class path too, as Boot's starter for JPA leaves it there.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class EclipseLinkTests {

	private static final String POSTGRESQL = "spring.jpa.database=POSTGRESQL";

	private static final String REMOVE_IT = "To use dqlite, remove spring.jpa.database";

	private static final String SET_IT = "Set spring.jpa.database=postgresql";

	@ParameterizedTest
	@ValueSource(strings = { "spring.jpa.show-sql=false", POSTGRESQL,
			"spring.jpa.properties.eclipselink.target-database=PostgreSQL" })
	void worksWithThePlatformForPostgreSql(String setting, CapturedOutput output) {
		try (ConfigurableApplicationContext context = start(WithEclipseLink.class, setting)) {
			EntityManagerFactory factory = createTable(context);
			for (long id = 1; id <= 3; id++) {
				Payment payment = new Payment();
				factory.runInTransaction((entities) -> entities.persist(payment));
				assertThat(payment.id).isEqualTo(id);
			}
			factory.runInTransaction(
					(entities) -> entities.find(Payment.class, 2L, LockModeType.PESSIMISTIC_WRITE).settled = true);
			assertThat(factory.getCache().contains(Payment.class, 2L)).as("another instance could change it").isFalse();
			factory.runInTransaction((entities) -> {
				assertThat(
						entities.createQuery("select sum(p.amount) from Payment p", BigDecimal.class).getSingleResult())
					.isEqualTo("0.30");
				Payment second = entities
					.createQuery("select p from Payment p where p.due <= :due order by p.id", Payment.class)
					.setParameter("due", LocalDate.of(2026, 3, 4))
					.setFirstResult(1)
					.setMaxResults(1)
					.getSingleResult();
				assertThat(second).extracting("id", "version", "settled", "made")
					.containsExactly(2L, 2, true, new Payment().made);
				assertThat(entities.createQuery("delete from Payment p where p.settled = false").executeUpdate())
					.isEqualTo(2);
			});
		}
		assertThat(output).doesNotContain(REMOVE_IT, SET_IT);
	}

	@Test
	void theStartWarnsIfEclipseLinkIsToldToDetectThePlatform(CapturedOutput output) {
		try (ConfigurableApplicationContext context = start(WithEclipseLink.class,
				"spring.jpa.properties.eclipselink.target-database=Auto")) {
			assertThat(output).containsOnlyOnce(SET_IT);
			EntityManagerFactory factory = createTable(context);
			assertThatException()
				.isThrownBy(() -> factory.runInTransaction((entities) -> entities.persist(new Payment())))
				.withStackTraceContaining("no such table: SEQUENCE");
		}
	}

	@Test
	void theReportOfALeftoverLeavesThePlatformOut(CapturedOutput output) {
		assertThatException().isThrownBy(() -> start(WithEclipseLink.class, POSTGRESQL,
				"spring.datasource.hikari.driver-class-name=org.example.RemovedDriver"));
		assertThat(output).contains("To use dqlite, remove spring.datasource.hikari.driver-class-name.");
	}

	@Test
	void hibernateKeepsItsAdviceBesideEclipseLink(CapturedOutput output) {
		assertThatExceptionOfType(DqliteConfigurationException.class)
			.isThrownBy(() -> start(WithHibernate.class, POSTGRESQL).close());
		assertThat(output).contains(REMOVE_IT).doesNotContain(SET_IT);
	}

	private static ConfigurableApplicationContext start(Class<?> application, String... settings) {
		return new SpringApplicationBuilder(application).web(WebApplicationType.NONE)
			.properties("libraries=hibernate", "spring.datasource.url=" + SharedNode.createDatabase())
			.properties(settings)
			.run();
	}

	private static EntityManagerFactory createTable(ConfigurableApplicationContext context) {
		context.getBean(JdbcTemplate.class).execute("""
				create table payment (id bigint generated by default as identity primary key, version int,
				amount numeric(10, 2), due date, made timestamp, settled boolean)""");
		return context.getBean(EntityManagerFactory.class);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class WithHibernate {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class WithEclipseLink extends JpaBaseConfiguration {

		WithEclipseLink(DataSource dataSource, JpaProperties properties, ObjectProvider<JtaTransactionManager> jta) {
			super(dataSource, properties, jta);
		}

		@Override
		protected AbstractJpaVendorAdapter createJpaVendorAdapter() {
			return new EclipseLinkJpaVendorAdapter();
		}

		@Override
		protected Map<String, Object> getVendorProperties(DataSource dataSource) {
			return new HashMap<>(Map.of("eclipselink.weaving", "false"));
		}

	}

}
