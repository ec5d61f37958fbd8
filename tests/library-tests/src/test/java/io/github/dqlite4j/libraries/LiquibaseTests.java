package io.github.dqlite4j.libraries;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.simple.JdbcClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@LibraryTest({ "libraries=liquibase", "spring.datasource.dqlite.versions.enabled=true" })
class LiquibaseTests {

	@Autowired
	private JdbcClient jdbc;

	@Test
	void updatesTheDatabaseAtStart() {
		this.jdbc.sql("insert into customer (name, email) values ('Ada', 'ada@example.org')").update();
		this.jdbc.sql("insert into invoice values (1)").update();
		assertThatExceptionOfType(DataIntegrityViolationException.class)
			.isThrownBy(() -> this.jdbc.sql("insert into invoice values (2)").update());
	}

	@Test
	void changeSetsAreAVersion() {
		assertThat(this.jdbc.sql("select message from dolt_log").query(String.class).list())
			.containsExactly("Change sets up to 2", "Initialize data repository");
	}

}
