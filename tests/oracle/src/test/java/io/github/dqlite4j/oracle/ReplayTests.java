package io.github.dqlite4j.oracle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.oracle.Verdict.Outcome;
import io.github.dqlite4j.testing.RestoresTimeZone;
import io.github.dqlite4j.testing.SharedNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Asks both of our nodes the cases whose answers were recorded from PostgreSQL.
 */
@RestoresTimeZone
class ReplayTests {

	@Test
	void theEngineGivesTheRecordedAnswers() throws Exception {
		replay(Recording.SQL, SharedNode.createDatabase());
	}

	@Test
	void theDevelopmentNodeGivesTheRecordedAnswers(@TempDir Path directory) throws Exception {
		try (DevelopmentNode node = DevelopmentNode.start(directory)) {
			replay(Recording.SQL, "jdbc:dqlite://" + node.address() + "/oracle");
		}
	}

	@Test
	@Tag("slow")
	void bothNodesGiveTheRecordedAnswersToHql(@TempDir Path directory) throws Exception {
		replay(Recording.HQL, SharedNode.createDatabase());
		try (DevelopmentNode node = DevelopmentNode.start(directory)) {
			replay(Recording.HQL, "jdbc:dqlite://" + node.address() + "/oracle");
		}
	}

	private static void replay(Recording recording, String url) throws IOException, SQLException {
		Iterator<String> lines = Files.readAllLines(recording.file()).iterator();
		List<String> failures = new ArrayList<>();
		try (Database database = new Database(url)) {
			for (int number : recording.scenarios) {
				Scenario scenario = recording.enter(number);
				try (Session session = scenario.open(database)) {
					assertThat(session.prepare(scenario).message()).as(scenario.name()).isNull();
					for (Case question : scenario.cases()) {
						String[] recorded = lines.next().split("\t");
						assertThat(question.describe())
							.as("the generator has changed: record again with -Poracle -Doracle.record")
							.isEqualTo(recorded[1]);
						Answer answer = session.answer(question, List.of());
						Outcome outcome = Verdict.of(scenario, question, Answer.parse(recorded[2]), answer).outcome();
						if (outcome == Outcome.DIFFERENT
								|| outcome == Outcome.REFUSED && Outcome.valueOf(recorded[0]) != outcome) {
							failures.add("%n%s: %s%nPostgreSQL: %s%nhere:       %s".formatted(scenario.name(),
									recorded[1], recorded[2], answer.format()));
						}
					}
				}
			}
		}
		assertThat(lines).isExhausted();
		assertThat(failures).isEmpty();
	}

}
