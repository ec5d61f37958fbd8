package io.github.dqlite4j.libraries.events;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The same in a schema.
 */
@TestPropertySource(properties = "spring.modulith.events.jdbc.schema=events")
@ContextConfiguration(classes = ModulithJdbcTests.Shipping.class)
class ModulithSchemaTests extends ModulithJdbcTests {

	@Test
	void theTableIsInTheSchema(@Autowired JdbcTemplate template) {
		assertThat(template.queryForList(
				"select table_schema from information_schema.tables where table_name = 'event_publication'",
				String.class))
			.containsExactly("events");
	}

}
