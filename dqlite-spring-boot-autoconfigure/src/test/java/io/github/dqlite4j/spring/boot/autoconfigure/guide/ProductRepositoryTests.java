package io.github.dqlite4j.spring.boot.autoconfigure.guide;

import java.math.BigDecimal;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;
import org.springframework.boot.jpa.test.autoconfigure.TestEntityManager;
import org.springframework.test.context.TestPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The slice of the guide.
 */
@TestPropertySource(
		properties = { "spring.flyway.locations=classpath:db/guide", "spring.jpa.hibernate.ddl-auto=validate" })
@DataJpaTest
@Tag("slow")
@Tag("boot-4.0")
class ProductRepositoryTests {

	@Autowired
	ProductRepository products;

	@Autowired
	TestEntityManager entities;

	@Test
	void amountIsReadAsItWasWritten() {
		this.entities.persistAndFlush(new Product("pen", new BigDecimal("12345678.89")));
		this.entities.clear();
		assertThat(this.products.findByName("pen")).map(Product::getPrice).contains(new BigDecimal("12345678.89"));
	}

}
