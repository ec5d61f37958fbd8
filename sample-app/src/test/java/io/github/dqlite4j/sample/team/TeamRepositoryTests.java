package io.github.dqlite4j.sample.team;

import java.util.List;

import jakarta.persistence.EntityManagerFactory;
import org.hibernate.SessionFactory;
import org.hibernate.stat.Statistics;
import org.flywaydb.core.api.callback.Callback;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;
import org.springframework.context.annotation.ComponentScan.Filter;
import org.springframework.context.annotation.FilterType;
import org.springframework.boot.jpa.test.autoconfigure.TestEntityManager;
import org.springframework.jdbc.core.simple.JdbcClient;

import static org.assertj.core.api.Assertions.assertThat;

// other tests use the database that this one may be the first to migrate
@DataJpaTest(includeFilters = @Filter(type = FilterType.ASSIGNABLE_TYPE, classes = Callback.class),
		properties = "spring.jpa.properties.hibernate.generate_statistics=true")
@Tag("slow")
class TeamRepositoryTests {

	@Autowired
	private TeamRepository teams;

	@Autowired
	private TestEntityManager entities;

	@Autowired
	private JdbcClient jdbc;

	private Statistics statistics;

	@BeforeEach
	void clearStatistics(@Autowired EntityManagerFactory factory) {
		this.statistics = factory.unwrap(SessionFactory.class).getStatistics();
		this.statistics.clear();
	}

	@Test
	void loadsTeamsWithMembersInOneStatement() {
		List<Team> all = this.teams.findAllWithMembersByOrderByName();
		assertThat(all).hasSizeGreaterThanOrEqualTo(4).doesNotHaveDuplicates();
		assertThat(all).filteredOn((team) -> !team.getMembers().isEmpty()).hasSizeGreaterThanOrEqualTo(4);
		assertThat(this.statistics.getPrepareStatementCount()).isEqualTo(1);
	}

	@Test
	void loadsTeamsWithoutMembersInOneStatement() {
		assertThat(this.teams.findAllByOrderByName()).hasSizeGreaterThanOrEqualTo(4);
		assertThat(this.statistics.getPrepareStatementCount()).isEqualTo(1);
	}

	@Test
	void deletedTeamLosesItsMemberships() {
		Team platform = this.teams.findById(1L).orElseThrow();
		this.statistics.clear();
		this.teams.delete(platform);
		this.entities.flush();
		assertThat(this.statistics.getPrepareStatementCount()).isEqualTo(1);
		assertThat(memberships("team_id")).isZero();
	}

	@Test
	void deletedEmployeeLosesItsMemberships() {
		assertThat(memberships("employee_id")).isPositive();
		this.jdbc.sql("delete from employee where id = 1").update();
		assertThat(memberships("employee_id")).isZero();
	}

	private long memberships(String column) {
		return this.jdbc.sql("select count(*) from team_member where " + column + " = 1").query(Long.class).single();
	}

}
