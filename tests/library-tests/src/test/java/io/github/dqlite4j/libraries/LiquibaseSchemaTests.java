package io.github.dqlite4j.libraries;

import liquibase.exception.LiquibaseException;
import liquibase.integration.spring.SpringLiquibase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

import static org.assertj.core.api.Assertions.assertThat;

@LibraryTest({ "libraries=liquibase", "spring.liquibase.default-schema=sales",
		"spring.liquibase.change-log=db/changelog/schemas.yaml", "spring.datasource.dqlite.versions.enabled=true",
		"spring.liquibase.parameters.dqlite.dbms=postgresql" })
@Tag("slow")
class LiquibaseSchemaTests {

	@Test
	void tablesAreInTheirSchemas(@Autowired JdbcClient jdbc, @Autowired SpringLiquibase liquibase)
			throws LiquibaseException {
		liquibase.afterPropertiesSet();
		assertThat(jdbc.sql("select count(*) from sales.sale s join audit.note n on n.sale_id = s.id, note")
			.query(Long.class)
			.single()).isOne();
		jdbc.sql("drop schema audit cascade").update();
		jdbc.sql("call dolt_reset('--hard')").query().listOfRows();
		assertThat(jdbc.sql("select sale_id from audit.note").query(Long.class).single()).isOne();
	}

}
