package io.github.dqlite4j.sample;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.github.dqlite4j.sample.team.Team;
import io.github.dqlite4j.sample.team.TeamRepository;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.VersionsTemplate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the example of a branch in the README.
 */
@ApiTest
@DisabledIfSystemProperty(named = "spring.profiles.active", matches = "h2", disabledReason = "H2 has no versions")
class ReadmeBranchTests {

	@Test
	void othersSeeTheChangeOnlyAfterTheMerge(@Autowired JdbcTemplate jdbc, @Autowired VersionsTemplate versions,
			@Autowired TeamRepository teams) {
		versions.commit("What other tests have left");
		jdbc.execute("CALL dolt_branch('next-year')");
		versions.on("next-year", () -> {
			teams.save(new Team("Robotics"));
			return versions.commit("Plan a new team");
		});
		assertThat(teams.findAll()).extracting(Team::getName).doesNotContain("Robotics");
		jdbc.execute("CALL dolt_merge('next-year')");
		assertThat(teams.findAll()).extracting(Team::getName).contains("Robotics");
	}

	@Test
	void readmeHasTheLinesThatRunHere() throws IOException {
		String example = Files.readString(Path.of("../README.md")).split("```java\n")[1].split("```")[0];
		Path source = Path.of("src/test/java", getClass().getName().replace('.', '/') + ".java");
		assertThat(code(Files.readString(source))).containsSequence(code(example));
	}

	private static List<String> code(String java) {
		return java.lines()
			.map((line) -> line.replaceFirst("//.*", "").strip())
			.filter((line) -> !line.startsWith("assertThat"))
			.toList();
	}

}
