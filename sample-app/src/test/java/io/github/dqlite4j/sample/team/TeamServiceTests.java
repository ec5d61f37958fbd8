package io.github.dqlite4j.sample.team;

import java.util.UUID;

import io.github.dqlite4j.sample.employee.EmployeeService;
import io.github.dqlite4j.sample.live.Changes;
import org.flywaydb.core.api.callback.Callback;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;
import org.springframework.context.annotation.ComponentScan.Filter;
import org.springframework.context.annotation.FilterType;
import org.springframework.boot.validation.autoconfigure.ValidationAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

// other tests use the database that this one may be the first to migrate
@DataJpaTest(includeFilters = @Filter(type = FilterType.ASSIGNABLE_TYPE, classes = Callback.class))
@ImportAutoConfiguration(ValidationAutoConfiguration.class)
@Import({ TeamService.class, EmployeeService.class, Changes.class })
@Transactional(propagation = Propagation.NOT_SUPPORTED)
@Tag("slow")
class TeamServiceTests {

	@Autowired
	private TeamService service;

	@Autowired
	private JdbcClient jdbc;

	@Test
	void duplicateNameKeepsTheExceptionOfTheDatabase() {
		String name = "Taken " + UUID.randomUUID();
		this.service.create(name);
		assertThatExceptionOfType(DuplicateTeamNameException.class).isThrownBy(() -> this.service.create(name))
			.withMessage("There is already a team named '" + name + "'")
			.withCauseInstanceOf(DataIntegrityViolationException.class);
		assertThat(this.jdbc.sql("select count(*) from team where name = ?").param(name).query(Long.class).single())
			.isEqualTo(1);
	}

	@Test
	void missingNameIsNotReportedAsDuplicate() {
		assertThatExceptionOfType(DataIntegrityViolationException.class).isThrownBy(() -> this.service.create(null));
	}

}
