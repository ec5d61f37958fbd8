package io.github.dqlite4j.libraries;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.context.annotation.Import;
import org.springframework.core.io.ClassPathResource;
import org.springframework.session.jdbc.PostgreSqlJdbcIndexedSessionRepositoryCustomizer;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/**
 * Spring Session as an application from PostgreSQL has it: with the library's script as a
 * migration, and its upsert of attributes.
 */
@LibraryTest({ "libraries=session,flyway", "spring.session.jdbc.platform=postgresql",
		"spring.session.jdbc.initialize-schema=never" })
@Import(PostgreSqlJdbcIndexedSessionRepositoryCustomizer.class)
@Tag("slow")
class MigratedSessionTests extends SessionTests {

	@TempDir
	private static Path migrations;

	@DynamicPropertySource
	static void copyScript(DynamicPropertyRegistry properties) throws IOException {
		Files.write(migrations.resolve("V1__sessions.sql"),
				new ClassPathResource("org/springframework/session/jdbc/schema-postgresql.sql")
					.getContentAsByteArray());
		properties.add("spring.flyway.locations", () -> "filesystem:" + migrations);
	}

}
