package io.github.dqlite4j.spring.boot.autoconfigure.data;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.testing.InProcessNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jdbc.test.autoconfigure.DataJdbcTest;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.jdbc.Sql;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DataJdbcTest @DataJdbcTest} with a data source URL set by the test.
 */
@DataJdbcTest(properties = "spring.flyway.enabled=false")
@Sql("classpath:data/shop.sql")
@Tag("slow")
@Tag("boot-4.0")
class DataJdbcSliceWithUrlTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	@DynamicPropertySource
	static void useNode(DynamicPropertyRegistry registry) {
		registry.add("spring.datasource.url", () -> node.url("slice"));
	}

	/**
	 * Close the context before the node, because the pool would wait for new connections
	 * otherwise.
	 */
	@Test
	@DirtiesContext
	void usesTheNodeOfTheTest(@Autowired HikariDataSource dataSource, @Autowired CustomerRepository customers) {
		assertThat(dataSource.getJdbcUrl()).isEqualTo(node.url("slice"));
		customers.save(Customer.of("a_b", 1));
		assertThat(customers.findByNameStartingWith("a_")).hasSize(1);
	}

}
