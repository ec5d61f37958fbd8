package io.github.dqlite4j.spring.boot.autoconfigure.data;

import java.time.Duration;
import java.time.OffsetTime;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.data.convert.ConverterBuilder;
import org.springframework.data.jdbc.repository.config.AbstractJdbcConfiguration;
import org.springframework.jdbc.core.simple.JdbcClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for applications that configure Spring Data JDBC themselves.
 */
@DataJdbcSlice
@Tag("slow")
@Tag("boot-4.0")
class UserConfigurationTests {

	@Test
	void userConvertersTakePrecedence(@Autowired MeasurementRepository measurements, @Autowired JdbcClient jdbc) {
		Measurement saved = measurements.save(ValueMappingTests.measurement());
		assertThat(jdbc.sql("SELECT lasted || ' ' || opening FROM measurement").query(String.class).single())
			.isEqualTo("5400 09:30+05:30");
		assertThat(measurements.findAll().get(0)).usingRecursiveComparison().isEqualTo(saved);
	}

	@Test
	void statementsAreStillCorrected(@Autowired CustomerRepository customers) {
		customers.saveAll(List.of(Customer.of("a_b", 1), Customer.of("aXb", 1)));
		assertThat(customers.findByNameStartingWith("a_")).extracting(Customer::name).containsExactly("a_b");
	}

	@TestConfiguration(proxyBeanMethods = false)
	static class Conversions extends AbstractJdbcConfiguration {

		@Override
		protected List<?> userConverters() {
			return List.of(ConverterBuilder.writing(OffsetTime.class, String.class, OffsetTime::toString),
					ConverterBuilder.writing(Duration.class, Long.class, Duration::toSeconds), ConverterBuilder.reading(
							String.class, Duration.class, (seconds) -> Duration.ofSeconds(Long.parseLong(seconds))));
		}

	}

}
