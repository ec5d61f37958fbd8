package io.github.dqlite4j.oracle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Runs the {@link Schedule schedules} for what our messages and the manual advise, and
 * for the limits of locking queries. With {@code -Poracle}, PostgreSQL runs them too.
 */
@Tag("slow")
class ScheduleTests {

	static List<Schedule> schedules() throws IOException {
		return Stream.concat(Schedule.read("advice.txt").stream(), Schedule.read("limited-locks.txt").stream())
			.toList();
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("schedules")
	void engineGivesTheAnswers(Schedule schedule) throws Exception {
		try (Interleaving ours = Interleaving.onEngine(schedule.subject(true))) {
			schedule.check(ours, true);
		}
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("schedulesWithAdvice")
	void adviceHasItsWords(Schedule schedule) throws Exception {
		for (String line : schedule.labelled("manual")) {
			String[] parts = line.split(Schedule.ARROW, 2);
			assertThat(Files.readString(Path.of("../../docs", parts[0])).replaceAll("\\s+", " "))
				.withFailMessage("%s lacks %s", parts[0], parts[1])
				.contains(parts[1]);
		}
		try (Connection connection = DriverManager.getConnection(SharedNode.createDatabase())) {
			Sql.execute(connection, schedule.subject(true).schema().toArray(String[]::new));
			for (String line : schedule.labelled("refused")) {
				String[] parts = line.split(Schedule.ARROW, 2);
				assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.execute(connection, parts[0]))
					.withMessageContaining(parts[1]);
			}
		}
	}

	static Stream<Schedule> schedulesWithAdvice() throws IOException {
		return schedules().stream().filter((schedule) -> !schedule.labelled("refused|manual").isEmpty());
	}

	@Test
	void parametersLimitTheLocks() throws Exception {
		String url = SharedNode.createDatabase();
		try (Connection first = DriverManager.getConnection(url);
				Connection second = DriverManager.getConnection(url + "?applicationName=second")) {
			Sql.execute(first, "create table job (id int primary key)", "insert into job select generate_series(1, 6)");
			assertThat(claim(first, 1, 1)).containsExactly(2);
			assertThat(claim(second, 2, 0)).containsExactly(3, 4);
		}
	}

	private static List<Integer> claim(Connection worker, int limit, int offset) throws SQLException {
		worker.setAutoCommit(false);
		try (PreparedStatement claim = worker.prepareStatement(
				"""
						with free as (select id from job order by id for update skip locked) select id from free limit ? offset ?""")) {
			claim.setInt(1, limit);
			claim.setInt(2, offset);
			List<Integer> ids = new ArrayList<>();
			for (ResultSet rows = claim.executeQuery(); rows.next();) {
				ids.add(rows.getInt(1));
			}
			return ids;
		}
	}

	@TestFactory
	@EnabledIfSystemProperty(named = "oracle.cases", matches = "\\d+")
	Stream<DynamicTest> answersAreThoseOfPostgreSql() throws Exception {
		PostgreSql server = new PostgreSql();
		Database database = server.createDatabase();
		return DynamicTest.stream(schedules().stream().onClose(server::close), Schedule::name, (schedule) -> {
			try (Interleaving oracle = Interleaving.onPostgreSql(schedule.subject(false), database)) {
				schedule.check(oracle, false);
			}
		});
	}

}
