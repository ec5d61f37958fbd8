package io.github.dqlite4j.libraries;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import javax.sql.DataSource;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.test.context.TestPropertySource;

import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Spring Session with {@code strict}, in which {@code INTEGER} can't hold its times.
 */
@TestPropertySource(properties = "spring.datasource.dqlite.strict=true")
@Tag("slow")
class StrictSessionTests extends SessionTests {

	@Test
	void tablesFromTheScriptForSqliteCanBeWidenedAsTheManualSays(@Autowired DataSource dataSource) throws IOException {
		String scripts = "org/springframework/session/jdbc/schema-";
		new ResourceDatabasePopulator(new ClassPathResource(scripts + "drop-sqlite.sql"),
				new ClassPathResource(scripts + "sqlite.sql"))
			.execute(dataSource);
		assertThatRuntimeException().isThrownBy(this::keepsChangesAndExpiresSessions).withMessageContaining("32 bits");
		new JdbcTemplate(dataSource)
			.execute(Files.readString(Path.of("../../docs/libraries.md")).split("```sql")[1].split("```")[0]);
		keepsChangesAndExpiresSessions();
	}

}
