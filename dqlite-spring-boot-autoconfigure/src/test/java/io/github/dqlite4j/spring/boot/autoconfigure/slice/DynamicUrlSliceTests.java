package io.github.dqlite4j.spring.boot.autoconfigure.slice;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.hibernate.DqliteDialect;
import io.github.dqlite4j.testing.InProcessNode;
import jakarta.persistence.EntityManagerFactory;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DataJpaTest @DataJpaTest} with a data source URL set by the test.
 */
@DataJpaTest
class DynamicUrlSliceTests {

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
	void usesTheNodeOfTheTest(@Autowired HikariDataSource dataSource, @Autowired EntityManagerFactory factory) {
		assertThat(dataSource.getJdbcUrl()).isEqualTo(node.url("slice"));
		assertThat(factory.unwrap(SessionFactoryImplementor.class).getJdbcServices().getDialect())
			.isInstanceOf(DqliteDialect.class);
	}

}
